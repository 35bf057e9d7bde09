package runner

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// found is what a file of testdata/found says, beside its expectations, about what a report says of each system: all
// groups of losses and anomalies ("disk-lost allowed inSyncReplicas=1") and of messages that were given up ("given up
// SYSTEM_BUSY"). Cures are changes (SYSTEM.PATH=VALUE) after which nothing of that is left.
type found struct {
	Found map[string][]string `yaml:"x-found"`
	Cures []string            `yaml:"x-cures"`
}

// TestFound plays small failures and compares what is said about them.
func TestFound(t *testing.T) {
	eachCase(t, "found", func(t *testing.T, file string, data []byte, want found) {
		require.NotEmpty(t, want.Found)
		for _, r := range play(t, file, data, "") {
			require.ElementsMatch(t, want.Found[r.System], foundIn(r), "%s: %s", r.System, r.Verdict)
			require.Equal(t, result.Pass, r.Verdict, "%s: %v %v", r.System, r.Invalid, r.Expectations)
		}
		for _, cure := range want.Cures {
			system, _, _ := strings.Cut(cure, ".")
			for _, r := range play(t, file, data, cure) {
				if r.System == system || want.Found[system] == nil { // a change of the faults is one for all systems
					require.Empty(t, foundIn(r), "%s does not help %s", cure, r.System)
				}
			}
		}
	})
}

// eachCase is a subtest for each scenario in a folder of testdata, with what the file wants beside its expectations.
func eachCase[W any](t *testing.T, folder string, test func(t *testing.T, file string, data []byte, want W)) {
	files, err := filepath.Glob("testdata/" + folder + "/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range testflag.Sample(files, 3) {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".yaml"), func(t *testing.T) {
			data, err := os.ReadFile(file)
			require.NoError(t, err)
			var want W
			require.NoError(t, yaml.Unmarshal(data, &want))
			test(t, file, data, want)
		})
	}
}

func play(t *testing.T, file string, data []byte, change string) []*result.Result {
	sc, problems := scenarios.Load(file, data)
	require.Empty(t, problems, problems.String())
	opt := Options{Scenarios: []*scenarios.Scenario{sc}}
	if path, value, ok := strings.Cut(change, "="); ok {
		require.NoError(t, sc.Set(path, value))
		if system, _, _ := strings.Cut(change, "."); sc.System(system) != nil {
			opt.Systems = []string{system}
		}
	}
	f, err := Run(context.Background(), opt)
	require.NoError(t, err)
	return f.Results
}

func foundIn(r *result.Result) (out []string) {
	for _, l := range append(slices.Clone(r.Losses), r.Anomalies...) {
		out = append(out, strings.TrimSpace(fmt.Sprintf("%s %s %s", l.Cause, l.Class, l.By)))
	}
	for _, g := range r.GivenUp {
		out = append(out, "given up "+g.Status)
	}
	return out
}
