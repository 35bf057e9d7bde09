package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// draw is what one seed gives: seconds of downtime, and lost messages.
type draw struct{ writes, reads, lost int64 }

func (d draw) result(seed uint64) *result.Result {
	r := &result.Result{
		Scenario: "s", System: "rocketmq", Model: "rocketmq", Seed: seed, Verdict: result.Pass, Ledger: &result.Ledger{},
		Window: [2]result.Number{0, result.Int(90)}, Config: result.Config{Set: map[string]string{"version": "5.3.3"}},
		Metrics: result.Metrics{
			"attempted": result.Int(9000), "lost": result.Int(d.lost), "write_downtime": result.Int(d.writes), "read_downtime": result.Int(d.reads),
			"write_outage": result.Int(d.writes), "read_outage": result.Int(d.reads), "writes_stopped": result.Int(d.writes), "reads_stopped": result.Int(d.reads),
		},
	}
	for i, length := range []int64{d.writes, d.reads} {
		if length > 0 {
			r.Incidents = append(r.Incidents, result.Incident{
				Side: []result.Side{result.WriteSide, result.ReadSide}[i], Kind: result.Down, To: result.Int(length),
				Reasons: []result.Reason{{To: result.Int(length), Text: result.Text{En: "the master is down"}}},
			})
		}
	}
	if d.lost > 0 {
		r.Harms = []result.Harm{{Kind: result.HarmLost, Count: d.lost, Reasons: []result.Reason{{Text: result.Text{En: "the slave lacked them"}}}}}
	}
	return r
}

// withSeeds returns the result of the first draw, with the others as seeds 2, 3 and so on.
func withSeeds(draws ...draw) *result.Result {
	r := draws[0].result(1)
	r.Spread = &result.SeedSpread{}
	for i, d := range draws[1:] {
		o := d.result(uint64(i + 2))
		r.Spread.Runs = append(r.Spread.Runs, result.SeedRun{Seed: o.Seed, Verdict: o.Verdict, Metrics: o.Metrics, Incidents: o.Incidents, Harms: o.Harms})
		if r.Missing() == 0 && d.lost > 0 && (r.Spread.Loss == nil || d.lost > r.Spread.Loss.Missing()) {
			r.Spread.Loss = o
		}
	}
	return r
}

func screenOf(t *testing.T, results ...*result.Result) string {
	t.Helper()
	return oneLine(render(t, "table", &result.File{Results: results}, Options{}))
}

func TestACellIsTheRangeOverAllSeeds(t *testing.T) {
	for _, c := range []struct {
		draws        []draw
		row, heading string
	}{
		{
			[]draw{{writes: 20}, {writes: 21}, {writes: 20}}, "0 0 - writes 20–21 s reads 0 s",
			"no message was lost; writes were down for 20 s 0–20 s The master is down. Details",
		},
		{[]draw{{writes: 9}, {writes: 7}, {writes: 8}}, "0 0 - writes 7.0–9.0 s reads 0 s", "no message was lost; writes were down for 9.0 s 0–9 s"},
		{
			[]draw{{writes: 6}, {writes: 3}, {writes: 28}}, "0 0 - writes 3–28 s reads 0 s",
			"no message was lost; writes were down for 6.0 s 0–6 s The master is down. --seed 3 Writes were down for 28 s. Details",
		},
		{
			[]draw{{}, {lost: 97}, {}}, "0–97 0",
			"97 messages were lost with --seed 2; there was no downtime --seed 2 0.0 s, 97 messages were lost (acknowledged then): the slave lacked them.",
		},
		{[]draw{{lost: 5}, {}, {}}, "0–5 0",
			"5 messages were lost; there was no downtime 0.0 s 5 messages were lost (acknowledged then): the slave lacked them. Details"},
		{
			[]draw{{lost: 5}, {lost: 80}}, "5–80 0",
			"5 messages were lost; there was no downtime 0.0 s 5 messages were lost (acknowledged then): the slave lacked them. --seed 2 80 messages were lost. Details",
		},
	} {
		text := screenOf(t, withSeeds(c.draws...))
		require.Contains(t, text, "rocketmq "+c.row)
		require.Contains(t, text, "rocketmq: "+c.heading)
	}
}

func TestALossDoesNotHideTheOutage(t *testing.T) {
	require.Regexp(t, `7 messages were lost with --seed 2; writes were down for 25 s.*7 messages were lost`,
		screenOf(t, withSeeds(draw{writes: 25}, draw{writes: 25, lost: 7})))
}

func TestNoLossIsClaimedOnlyIfItWasChecked(t *testing.T) {
	const unchecked = "a loss cannot be ruled out"
	for name, c := range map[string]struct {
		change func(*result.Result)
		want   string
	}{
		"healthy":         {func(*result.Result) {}, "no message was lost; there was no downtime"},
		"an invalid seed": {func(r *result.Result) { r.Spread.Runs[0] = result.SeedRun{Seed: 2, Verdict: result.Invalid} }, unchecked},
		"a lower bound":   {func(r *result.Result) { r.LowerBounds = []string{"lost"} }, unchecked},
		"not measured":    {func(r *result.Result) { delete(r.Metrics, "lost") }, unchecked},
		"a miss":          {func(r *result.Result) { r.Missed = []result.Miss{{Count: 3}} }, "a subscriber missed messages"},
		"a purge":         {func(r *result.Result) { r.Ledger.Released = map[string]int64{"purged": 3} }, "some messages were not delivered"},
		"a filter":        {func(r *result.Result) { r.Ledger.Released = map[string]int64{"filtered": 3} }, "no message was lost"},
		"a skip elsewhere": {
			func(r *result.Result) { r.Spread.Runs[0].Harms = []result.Harm{{Kind: result.HarmSkipped, Count: 1}} }, "1 message was skipped with --seed 2",
		},
	} {
		r := withSeeds(draw{}, draw{})
		c.change(r)
		require.Contains(t, screenOf(t, r), "rocketmq: "+c.want, name)
	}
}

func TestALossOnAnotherSeedIsInEveryFormat(t *testing.T) {
	r, calm := withSeeds(draw{9, 0, 0}, draw{9, 0, 12}, draw{9, 0, 97}), withSeeds(draw{}, draw{})
	r.Advice = []result.Advice{{For: "lost", Set: []string{"rocketmq.broker.sync=true"}, Without: harmed("lost", 97), Seeds: []uint64{3, 2, 1}}}
	calm.Scenario = "calm"
	f := &result.File{Results: []*result.Result{r, calm}, Scenarios: []result.Scenario{{Name: "s", Library: true, Lesson: result.Text{En: "Nothing is lost."}}}}
	for _, format := range []string{"table", "markdown", "html"} {
		for _, o := range []Options{{}, {Timeline: true}} {
			text := oneLine(render(t, format, f, o))
			for _, want := range []string{"0–97", "the slave lacked them", "sync=true on the brokers",
				"With seed 1: Nothing is lost."} {
				require.Contains(t, text, want, format)
			}
			require.Contains(t, text, "97 messages were lost with --seed 3", format)
		}
	}
	require.Contains(t, string(render(t, "markdown", f, Options{})), "### 🔶 s\n")
	require.NotContains(t, string(render(t, "html", f, Options{})), `class="badge`, "neither has an expectation")
	r.Expectations = []result.Expectation{{Check: "acked > 0", Pass: true, Line: 3}}
	calm.Expectations = r.Expectations
	require.Equal(t, 2, strings.Count(string(render(t, "html", f, Options{})), `class="badge met"`), "only the scenario that loses")

	found := FindingsOfSeeds(f)
	require.Len(t, found, 1)
	require.True(t, found[0].NewLoss)
	require.Contains(t, found[0].Lines[0].En, "over 3 seeds: lost 0–97")
	require.Contains(t, found[0].Lines[0].Zh, "种子")
}

func TestTheHeadingCountsTheSeeds(t *testing.T) {
	light, heavy, once := withSeeds(slices.Repeat([]draw{{}}, 10)...), withSeeds(draw{}), draw{}.result(1)
	heavy.System = "big"
	require.Contains(t, screenOf(t, light), "Ranges cover 10 seeds; the explanations show seed 1.")
	require.Contains(t, screenOf(t, heavy), "describe seed 1. The run is too heavy for more, unless --other-seeds N asks for them.")
	require.Regexp(t, `cover 10 seeds \(only 1 for big\);.*More seeds: --other-seeds 9 or --seeds`, screenOf(t, light, heavy))
	require.Regexp(t, `The table and the text describe seed 1\. .*More seeds: --seeds`, screenOf(t, once))
}

func TestFailuresOfOtherSeedsCount(t *testing.T) {
	r := withSeeds(draw{writes: 9}, draw{writes: 12}, draw{writes: 9}, draw{})
	r.Expectations = []result.Expectation{{Check: "write_downtime < 10s", Pass: true, Line: 7}}
	runs := r.Spread.Runs
	runs[0].Verdict, runs[0].Failed = result.Fail, []result.Expectation{{Check: "write_downtime < 10s", Actual: "12s", Line: 7}}
	runs[1].Verdict, runs[1].Failed, runs[1].Metrics["violations"] = result.Fail, []result.Expectation{{Check: "violations == 0"}}, result.Int(1)
	runs[2] = result.SeedRun{Seed: 4, Verdict: result.Invalid}
	for _, format := range []string{"table", "markdown", "html"} {
		text := oneLine(render(t, format, &result.File{Results: []*result.Result{r}}, Options{}))
		for _, want := range []string{"was 12s with seed 2, fails with 1 of 3 seeds", "VIOLATION with 1 of 3 seeds (--seed 3)",
			"INVALID with 1 of 4 seeds (--seed 4)", "mqsim run s --seed 2"} {
			require.Contains(t, text, want, format)
		}
		require.NotContains(t, text, "seed: 1}", "a check that is limited to one seed would hide the failure")
	}
	require.Contains(t, screenOf(t, r), "0 met, 2 FAILED")
	require.Contains(t, screenOf(t, r), "writes 9–12 s", "an invalid run has no figures")
}
