package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func TestTheCellOfAStop(t *testing.T) {
	incident := func(kind result.IncidentKind, length, messages int64) result.Incident {
		return result.Incident{Side: result.WriteSide, Kind: kind, To: result.Int(length), Messages: messages, Partitions: []string{"t-0"}, PartitionsOf: 3}
	}
	for _, c := range []struct {
		want      string
		stopped   int64
		open      bool
		incidents []result.Incident
	}{
		{want: "0 s"},
		{want: "35+ s", stopped: 35, open: true},
		{want: "21.0 s", stopped: 20, incidents: []result.Incident{incident(result.Down, 21, 100)}},
		{want: "9.0 s\npartial 30.0 s", stopped: 9, incidents: []result.Incident{incident(result.Down, 30, 100)}},
		{want: "partial 55.0 s", incidents: []result.Incident{incident(result.Down, 55, 100)}},
		{want: "0 s", incidents: []result.Incident{incident(result.Down, 40, 5)}},
		{want: "2.0 s\nslow 40.0 s", stopped: 2, incidents: []result.Incident{incident(result.Degraded, 40, 100)}},
		{want: "40.0 s", stopped: 40, incidents: []result.Incident{incident(result.Degraded, 41, 100)}},
	} {
		r := draw{}.result(1)
		r.Incidents = c.incidents
		r.Metrics["writes_stopped"] = result.Int(c.stopped)
		if c.open {
			r.Metrics["writes_resumed"] = 0
		}
		tab := &table{language: "en", st: newStyle(Options{}), s: &section{}}
		y := row{system: &system{runs: []*result.Result{r}, everySeed: []*result.Result{r}}}
		require.Equal(t, c.want, released(tab.stopCell(y, result.WriteSide).text))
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
