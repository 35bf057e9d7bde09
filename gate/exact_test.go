package gate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestExactFailsOnAnyDifference(t *testing.T) {
	for want, edit := range map[string]func(*result.Result){
		"the trace changed":            func(r *result.Result) { r.TraceHash = "b" },
		"pass became fail":             func(r *result.Result) { r.Verdict = result.Fail },
		"duplicates 2 -> 1":            set("duplicates", result.Int(1)), // an improvement
		"busy_cpu 5 -> 6":              set("busy_cpu", result.Int(6)),   // it has no budget
		"skipped not recorded -> 0":    set("skipped", 0),
		"lost 0 -> not recorded":       func(r *result.Result) { delete(r.Metrics, "lost") },
		"not recorded, 4 more metrics": func(r *result.Result) { r.Metrics = nil },
		"missing: crash kafka seed 42": func(r *result.Result) { r.Seed++ },
		"new: crash rocketmq seed 42":  func(r *result.Result) { r.System = "rocketmq" },
	} {
		now := file(nil)
		edit(now.Results[0])
		c := CompareExact(file(nil), now, false)
		require.Equal(t, "different", c.Verdict, want)
		require.Contains(t, strings.Join(c.Problems("en"), "\n"), want)
		for _, format := range []string{"table", "markdown"} {
			var out strings.Builder
			require.NoError(t, c.Write(&out, format, "en", false))
			require.Contains(t, out.String(), "DIFFERENT")
			require.Contains(t, strings.ReplaceAll(out.String(), `\`, ""), strings.Fields(want)[0])
		}
	}
}

func TestExactVerdicts(t *testing.T) {
	base, now := file(nil), file(nil)
	now.Version, now.Engine = "2", "other"
	require.Equal(t, "ok", CompareExact(base, now, false).Verdict, "another build may give the same results")

	now.Results[0].Digest = "9876543210"
	require.Equal(t, "incomparable", CompareExact(base, now, false).Verdict)
	require.Equal(t, "ok", CompareExact(base, now, true).Verdict, "the changed scenario runs in the same way")

	now = file(nil)
	now.Results = append(now.Results, &result.Result{Scenario: "crash", System: "rocketmq"})
	require.Equal(t, "different", CompareExact(base, now, false).Verdict, "the baseline lacks a run")
}
