package stored_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/result"
)

// This file tests what was written for the measure of availability that 0.9.0 has replaced.

// listFormerMetrics returns the metrics of 0.8.0 that no longer exist.
func listFormerMetrics(t *testing.T) (names []string) {
	for _, name := range readBaseline(t, old+eleventh+"baseline.json").Results[0].Metrics.Names() {
		if _, exists := result.LookupMetric(name); !exists {
			names = append(names, name)
		}
	}
	require.Len(t, names, 17)
	return names
}

func TestScenarioWithFormerNamesOpensWithWarnings(t *testing.T) {
	text := "name: former\nduration: 20s\noutageThreshold: 500ms\n" +
		"systems: {rabbitmq: {nodes: 1}}\nstreams: [{name: q, producers: [{rate: 10}], consumers: [{}]}]\nexpect:\n  all:\n"
	want := []string{`former.yaml:3:1: .*outageThreshold.*slo`}
	for _, name := range listFormerMetrics(t) {
		bound := "< 5s"
		switch {
		case strings.HasSuffix(name, "_resumed"):
			bound = "== 1"
		case strings.HasSuffix(name, "_served") || strings.Contains(name, "availability"):
			bound = "> 99%"
		}

		successor, _ := result.FindSuccessor(name)
		require.NotEmpty(t, successor, name)
		text += fmt.Sprintf("    - %s %s\n", name, bound)
		want = append(want, fmt.Sprintf(`former.yaml:%d:7: .* %s no longer exists.*\b%s `, strings.Count(text, "\n"), name, successor))
	}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "former.yaml"), []byte(text), 0o600))

	warnings := mqsimWithWarnings(t, dir, "run former.yaml --other-seeds 0")
	for _, line := range want {
		require.Regexp(t, "warning: "+line, warnings)
	}
}

func TestBudgetsWithFormerNamesAreReadWithWarnings(t *testing.T) {
	const files = eleventh + "baseline.json " + eleventh + "baseline.json"
	names := listFormerMetrics(t)

	warnings := mqsimWithWarnings(t, old, "compare "+files+" --budget "+strings.Join(names, "=5% --budget ")+"=5%")
	for _, name := range names {
		successor, _ := result.FindSuccessor(name)
		require.Regexp(t, fmt.Sprintf(`warning: --budget %s=5%%: the metric %[1]s no longer exists.* %s\b`, name, successor), warnings)
	}
}

func TestEarlierBaselineIsComparedWithoutItsAvailability(t *testing.T) {
	dir, base := t.TempDir(), readBaseline(t, old+eleventh+"baseline.json")
	base.Results = base.Results[:1] // Kafka
	data, err := base.Bytes()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(dir+"/base.json", data, 0o600))
	files := dir + "/base.json " + dir + "/new.json "

	compare := func(set, flags string) (c gate.Comparison, code int) {
		out, code := mqsim(t, "run leader-dies.yaml --systems kafka -q --other-seeds 0 -f baseline -o "+dir+"/new.json "+set)
		require.Less(t, code, 2, out)
		_, code = mqsim(t, "compare "+files+"-f json -o "+dir+"/compare.json "+flags)
		data, err := os.ReadFile(dir + "/compare.json")
		require.NoError(t, err)
		require.NoError(t, json.Unmarshal(data, &c))

		require.Contains(t, string(data), `"other-measure"`)
		for _, row := range c.Rows {
			require.False(t, result.IsRedefined(row.Metric), row.Metric)
		}
		return c, code
	}

	c, code := compare("", "")
	require.Equal(t, []any{"incomplete", 1}, []any{c.Verdict, code})
	out, code := mqsim(t, compareWithNew+files)
	require.Zero(t, code, out)
	require.Equal(t, 1, strings.Count(out, "were not compared"), out)

	const unclean = "--set kafka.topic.unclean.leader.election.enable=true"
	c, _ = compare(unclean, "--changed")
	require.Equal(t, "regression", c.Verdict, "a setting that allows a loss is still judged")
	c, _ = compare(unclean, "--changed --accept "+sixth+"accepted.txt")
	require.Equal(t, "incomplete", c.Verdict, "the stored file accepts the setting, and nothing else")
}

// mqsimWithWarnings runs a command that has to succeed, and also returns its standard error.
func mqsimWithWarnings(t *testing.T, dir, line string) string {
	cmd := exec.Command("mqsim", strings.Fields(line)...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}
