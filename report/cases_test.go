package report

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// Each file of testdata/cases is a scenario with the phrases that its timeline must and must not have, and those
// that -v must have. x-reruns turns the reruns on.
func TestFirstScreens(t *testing.T) {
	files, err := filepath.Glob("testdata/cases/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, path := range files {
		t.Run(filepath.Base(path), func(t *testing.T) {
			testflag.OneIn(t, 4)
			t.Parallel()
			data, err := os.ReadFile(path)
			require.NoError(t, err)
			var want struct {
				Says    []string `yaml:"x-says"`
				Never   []string `yaml:"x-never"`
				Details []string `yaml:"x-details"`
				Reruns  bool     `yaml:"x-reruns"`
			}
			require.NoError(t, yaml.Unmarshal(data, &want))
			sc, problems := scenarios.Load(path, data)
			require.Empty(t, problems)
			f, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Ablate: want.Reruns})
			require.NoError(t, err)

			screen := strings.Join(strings.Fields(string(render(t, "table", f, Options{Timeline: true}))), " ")
			for _, phrase := range want.Says {
				require.Contains(t, screen, phrase)
			}
			for _, phrase := range want.Never {
				require.NotContains(t, screen, phrase)
			}
			for _, phrase := range want.Details {
				require.Contains(t, strings.Join(strings.Fields(string(render(t, "table", f, Options{Verbose: true}))), " "), phrase)
			}
			requireCauses(t, f.Results[0])
			for _, lang := range []string{"en", "zh"} {
				both := append(render(t, "table", f, Options{Lang: lang}), render(t, "table", f, Options{Lang: lang, Timeline: true})...)
				for line := range strings.SplitSeq(string(both), "\n") {
					require.True(t, Columns(line) <= 80 || strings.Contains(line, "mqsim run "), line)
				}
			}
		})
	}
}

func TestLibraryScreensShowTheirLesson(t *testing.T) {
	for _, c := range []struct{ scenario, system, says, never string }{
		{"primary-isolated", "rabbitmq-ignore", "reads are degraded for at least", "1 message was affected"},
		{"primary-isolated", "rabbitmq-ignore", "mark the unresponsive master's node, n1, as down", "cannot tell"},
		{"hot-partition", "one-key", "all messages go to 1 of 4 partitions or queues, so the other consumers are idle", "cannot tell"},
		{"throttled-reassignment", "kafka", "to orders-0 (1 of 2 partitions) are degraded for 17.8 s", "of downtime"},
		{"log-compaction", "compact", "as configured: log compaction", "are lost"},
		{"replica-crash", "rocketmq", "get a weak acknowledgement without delay", "wait up to 1 ms"},
		{"returned-with-an-empty-disk", "kafka-by-id", "quirk stale-alter-partition forced on", "forced off"},
		{"poison-message", "rocketmq", "its next retry has not come when the run ends", "skipped"},
		{"unsynced-mirror", "rabbitmq-when-synced", "ha-sync-mode=manual", "ha-sync-mode=automatic"},
	} {
		e, _, ok := scenarios.Find(c.scenario)
		require.True(t, ok, c.scenario)
		sc, problems := e.Load()
		require.Empty(t, problems)
		f, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{c.system}, Advice: runner.NoAdvice})
		require.NoError(t, err)
		f.Scenarios[0].Lesson = result.Text{} // the run itself has to show it
		screen := strings.Join(strings.Fields(string(render(t, "table", f, Options{Timeline: true}))), " ")
		require.Contains(t, screen, c.says)
		require.NotContains(t, screen, c.never)
	}
}

// requireCauses checks that the timeline has a cause for every incident and every loss.
func requireCauses(t *testing.T, r *result.Result) {
	t.Helper()
	for _, m := range r.Story {
		if m.Kind == result.MomentLost || (m.Kind != result.MomentPause && (entry{kind: m.Kind}).isIncident()) {
			require.NotEmpty(t, m.Because.En, m.Text.En)
		}
	}
}
