package compare

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

func TestASummaryLeavesOutAReportThatDoesNotFit(t *testing.T) {
	render := func(length int) string {
		problem := gate.Problem{Scenario: "shop", System: "kafka", Class: gate.Regression, Why: i18n.Raw(strings.Repeat("x", length))}
		o := &Outcome{
			Comparison: &gate.Comparison{Verdict: "regression", Audited: []gate.Problem{problem}},
			Results:    &result.File{Results: []*result.Result{{Scenario: "pay", System: "kafka", Verdict: result.Pass}}},
			audit:      &audit.Report{},
		}
		var summary strings.Builder
		require.NoError(t, o.Render(&summary, "markdown", report.Options{Lang: "en"}, false))
		return summary.String()
	}

	short := render(1)
	require.Contains(t, short, "pay")

	verdict, _, _ := strings.Cut(short, "\n<details><summary>The runs")
	long := render(gate.SummaryLimit - len(verdict))
	require.Greater(t, len(long), gate.SummaryLimit, "the verdict is whole")
	require.Less(t, len(long), 1<<20)

	_, runs, _ := strings.Cut(long, "The runs of the work tree")
	require.Equal(t, "</summary>\n\nThis report is too long for a job's summary. Write it with `--out run-html=FILE`.\n\n</details>\n", runs)
}
