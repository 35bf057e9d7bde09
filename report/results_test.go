package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

func TestTheCellsOfASide(t *testing.T) {
	all := result.Int(100)
	for _, c := range []struct {
		availability, downtime, lag string
		run                         result.Result
	}{
		{"100%", "0 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": 0, "read_availability": all}}},
		{"-", "-", "-", result.Result{Metrics: result.Metrics{"write_downtime": 0}}},
		{"34%", "0 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": 0, "read_availability": result.Int(34)}}},
		{"99.99%", "0 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": 0, "read_availability": all - 1}}},
		{"0.01%", "0 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": 0, "read_availability": 1}}},
		{"-", "0 s", "2,027", result.Result{Metrics: result.Metrics{"read_downtime": 0, "peak_lag": result.Int(2027)}}},
		{"-", "38 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": result.Int(38), "read_outage": result.Int(10)}}},
		{"-", "≥35 s", "-", result.Result{Metrics: result.Metrics{"read_downtime": result.Int(35)}, Outages: []result.Outage{{Kind: "read", Open: true}}}},
		{"80%", "30 s", "-", result.Result{Metrics: result.Metrics{ // before 0.9.0
			"write_served": 0, "read_served": result.Int(80), "read_availability": all, "peak_lag": result.Int(500),
			"delivery_downtime": result.Int(30), "deliveries_stopped": result.Int(9), "deliveries_resumed": result.Int(1),
		}}},
	} {
		c.run.System = "x"
		c.run.Verdict = result.Pass
		for format := range tableReaders {
			row := readResults(t, format, file(&c.run), Options{})["x"]
			assert.Equal(t, []string{c.availability, c.downtime, c.lag}, []string{row["availability read"], row["downtime read"], row["peak lag"]}, format)
		}
	}
}

// No message waited, so the table has no downtime to show.
func TestTheAnswerHasASideThatFailsOnlyAtTheEnd(t *testing.T) {
	r := crashShapes()[5].run(1, 0)
	r.Incidents = []result.Incident{{Side: result.ReadSide, Kind: result.Down, From: r.Window[1], To: r.Window[1], Open: true}}
	require.Contains(t, string(render(t, "table", file(r), Options{})), "reads did not fully recover")
}

// Even if all harms occur at once, each has its column on a narrow terminal.
func TestAWideTableIsSplitAndLosesNoColumn(t *testing.T) {
	f := crash()
	for _, r := range f.Results {
		r.Expectations = nil // one on lost would rename that column
	}
	harmed := f.Results[4]
	harmed.Harms = nil
	counts := printedRow{}
	for i, c := range sliceutil.Filter(summary.Columns, func(c summary.Column) bool { return c.Harm.Harm != "" }) {
		harm := result.Harm{Kind: c.Harm.Harm, Count: int64(771_000 + i), Reasons: []result.Reason{{Host: "n1"}}}
		if harm.Kind == impact.Expired {
			harm = result.Harm{Kind: result.HarmLost, Count: harm.Count, Cause: "retention", By: "x-message-ttl"}
		}
		harmed.Harms = append(harmed.Harms, harm)
		counts[strings.ReplaceAll(string(c.Title), "\n", " ")] = i18n.Number(harm.Count)
	}

	narrow := readResults(t, "table", f, Options{})
	require.Len(t, narrow, len(f.Results))
	require.Subset(t, narrow[harmed.System], counts)
	require.Equal(t, readResults(t, "markdown", f, Options{}), narrow)

	for lang, corner := range map[string]string{"en": "\nsystem ", "zh": "\n系统 "} {
		text := string(render(t, "table", f, Options{Lang: lang}))
		require.Greater(t, strings.Count(text, corner), 1, "each part names its rows")
		for _, count := range counts {
			require.Regexp(t, `(?m)^`+harmed.System+` .* `+count+`( |$)`, text)
		}
		for line := range strings.Lines(text) {
			require.True(t, layout.Columns(strings.TrimSuffix(line, "\n")) <= 80 || strings.Contains(line, "mqsim run "), line)
		}
	}
}

// Expectations that are met do not read as an all-clear above lost messages.
func TestNoAllClearAboveLosses(t *testing.T) {
	f := file(crashShapes()[4].run(1, 0))
	f.Scenarios[0].Lesson = result.Text{En: "The lesson."}
	page := string(render(t, "html", f, Options{}))
	require.NotContains(t, page, `class="badge pass"`)
	require.Contains(t, page, "12,740 messages lost")
	require.Less(t, strings.Index(page, `<table class="stack facts">`), strings.Index(page, `class="lanes"`))
	require.Less(t, strings.Index(page, "The lesson."), strings.Index(page, `<table class="stack facts">`))
	require.NotContains(t, string(render(t, "markdown", f, Options{})), "✅")

	healthy := file(crashShapes()[5].run(1, 0))
	require.Contains(t, string(render(t, "html", healthy, Options{})), `class="badge pass"`)
	require.Contains(t, string(render(t, "markdown", healthy, Options{})), "✅")
}
