package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func TestTheCellOfASide(t *testing.T) {
	lagging := []result.Incident{{Side: result.ReadSide, Kind: result.Lagging, To: result.Int(40)}}
	for want, c := range map[string]result.Result{
		"0 s":                   {Metrics: result.Metrics{"read_downtime": 0, "read_availability": result.Int(100)}},
		"-":                     {Metrics: result.Metrics{"write_downtime": 0}},
		"0 s\n34% available":    {Metrics: result.Metrics{"read_downtime": 0, "read_availability": result.Int(34)}},
		"0 s\n99.99% available": {Metrics: result.Metrics{"read_downtime": 0, "read_availability": result.Int(100) - 1}},
		"0 s\npeak lag 2,027":   {Metrics: result.Metrics{"read_downtime": 0, "peak_lag": result.Int(2027)}, Incidents: lagging},
		"38.0 s":                {Metrics: result.Metrics{"read_downtime": result.Int(38), "read_outage": result.Int(10), "peak_lag": result.Int(500)}},
		"35+ s":                 {Metrics: result.Metrics{"read_downtime": result.Int(35)}, Outages: []result.Outage{{Kind: "read", Open: true}}},
		"did not recover":       {Metrics: result.Metrics{"read_downtime": 0}, Incidents: []result.Incident{{Side: result.ReadSide, Kind: result.Down, Open: true}}},
		"30.0 s\n80% available": {Metrics: result.Metrics{ // before 0.9.0
			"write_served": 0, "read_served": result.Int(80), "read_availability": result.Int(100),
			"delivery_downtime": result.Int(30), "deliveries_stopped": result.Int(9), "deliveries_resumed": result.Int(1),
		}},
	} {
		tab := &table{language: "en", st: newStyle(Options{}), s: &section{}}
		y := row{system: &system{runs: []*result.Result{&c}, everySeed: []*result.Result{&c}}}
		require.Equal(t, want, released(tab.serviceCell(y, result.ReadSide).text))
	}
}

// Every kind of harm is shown on 80 columns, even if all of them occur at once.
func TestEveryHarmIsVisible(t *testing.T) {
	f := crash()
	f.Results[4].Harms = nil
	for i, h := range harmColumns {
		harm := result.Harm{Kind: h.Harm, Count: int64(771_000 + i), Reasons: []result.Reason{{Host: "n1"}}}
		if h.Harm == impact.Expired {
			harm.Kind, harm.Cause, harm.By = result.HarmLost, "retention", "x-message-ttl"
		}
		f.Results[4].Harms = append(f.Results[4].Harms, harm)
	}
	for _, lang := range []string{"en", "zh"} {
		text := string(render(t, "table", f, Options{Lang: lang}))
		for i := range harmColumns {
			require.Contains(t, text, plainNumber(result.Int(int64(771_000+i)), 0))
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
