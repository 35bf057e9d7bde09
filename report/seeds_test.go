package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestTheRowIsTheWorstSeedAndTheTextTellsThatRun(t *testing.T) {
	draws := []draw{{writes: 40}, {writes: 12, lost: 97}, {writes: 20}}
	separate := &result.File{}
	for i, d := range draws {
		separate.Results = append(separate.Results, d.result(uint64(i+1)))
	}

	for seeds, f := range map[string]*result.File{"worst of 3 seeds": file(withWorstSeed(2, draws...)), "worst of seeds 1..3": separate} {
		for format := range tableReaders {
			row := readResults(t, format, f, Options{})["rocketmq"]
			assert.Equal(t, []string{"12 s", "97"}, []string{row["downtime write"], row["lost"]}, format)

			text := oneLine(markup.ReplaceAll(render(t, format, f, Options{}), []byte(" ")))
			assert.Contains(t, text, seeds, format)
			assert.Regexp(t, `97 messages were lost; writes were down for 12 s\..*seed 2.*0–12 s:? Writes are down: the master is down\.`, text, format)
			assert.NotContains(t, text, "0–40 s", format)
		}
	}
}

func TestTheTableOfPerformanceHasTheShownSeedToo(t *testing.T) {
	f := file(withWorstSeed(2, draw{writes: 9}, draw{writes: 12}))
	require.Regexp(t, `longest outage.* rocketmq - 12.0 s / 0 ms `, oneLine(render(t, "table", f, Options{Verbose: true})))
}

func TestAChosenSeedIsShownHoweverTheOthersFared(t *testing.T) {
	for _, c := range []struct {
		draws              []draw
		downtime, lost     string
		answer, afterTable string
	}{
		{
			[]draw{{writes: 6}, {writes: 3}, {writes: 28}}, "6.0 s", "0", "No message was lost; writes were down for 6.0 s.",
			"0–6 s Writes are down: the master is down. 3 seeds Write downtime 3.0–28 s.",
		},
		{[]draw{{}, {writes: 12}, {writes: 30}}, "0 s", "0", "No message was lost; there was no downtime.", "3 seeds Write downtime 0–30 s."},
		{
			[]draw{{}, {lost: 97}, {}}, "0 s", "0", "97 messages were lost with --seed 2; there was no downtime.",
			"--seed 2 0.0 s, 97 messages were lost (acknowledged in this period): the slave lacked them. 3 seeds Lost 0–97.",
		},
		{ // the larger loss may have another cause, so it does not borrow this one
			[]draw{{lost: 5}, {lost: 80}}, "0 s", "5", "5 messages were lost; there was no downtime.",
			"0.0 s 5 messages were lost (acknowledged in this period): the slave lacked them. 2 seeds Lost 5–80.",
		},
	} {
		r := withSeeds(c.draws...)
		row := readResults(t, "table", file(r), Options{})["rocketmq"]
		assert.Equal(t, []string{c.downtime, c.lost}, []string{row["downtime write"], row["lost"]})

		text := screenOf(t, r)
		assert.Contains(t, text, "; seed 1; mqsim "+c.answer)
		assert.Contains(t, text, "rocketmq "+c.afterTable+" Details")
	}
}

func TestOneLineHasTheRangesOverTheSeeds(t *testing.T) {
	fail := func(n int64) []result.Harm { return []result.Harm{{Kind: result.HarmFailed, Count: n}} }
	for _, c := range []struct {
		want   string
		draws  []draw
		change func(r *result.Result)
	}{
		{want: "", draws: []draw{{writes: 20}, {writes: 20}}},
		{want: "3 seeds Write downtime 20–21 s. ", draws: []draw{{writes: 21}, {writes: 20}, {writes: 20}}},
		{want: "2 seeds Write downtime 7.0–9.0 s, read downtime 0–4.0 s, lost 0–5. ", draws: []draw{{9, 4, 5}, {7, 0, 0}}},
		{"", []draw{{}, {}}, func(r *result.Result) { r.Harms, r.Spread.Runs[0].Harms = fail(100), fail(104) }},
		{"2 seeds Failed sends 100–900. ", []draw{{}, {}}, func(r *result.Result) { r.Harms, r.Spread.Runs[0].Harms = fail(100), fail(900) }},
	} {
		r := withWorstSeed(1, c.draws...)
		if c.change != nil {
			c.change(r)
		}
		assert.Equal(t, c.want+"Details", regexp.MustCompile(`(\d seeds [A-Z].*)?Details`).FindString(screenOf(t, r)))
	}

	text := screenOf(t, draw{writes: 30}.result(1), draw{writes: 10}.result(2), draw{writes: 12}.result(3))
	assert.Contains(t, text, "3 seeds Write downtime 10–30 s (median 12 s).", "--seeds asks for statistics")
}

func TestALossDoesNotHideTheOutage(t *testing.T) {
	require.Regexp(t, `7 messages were lost with --seed 2; writes were down for 25 s.*7 messages were lost`,
		screenOf(t, withSeeds(draw{writes: 25}, draw{writes: 25, lost: 7})))
}

func TestNoLossIsClaimedOnlyIfItWasChecked(t *testing.T) {
	const unchecked = "A loss cannot be ruled out"
	for name, c := range map[string]struct {
		change func(*result.Result)
		want   string
	}{
		"healthy":         {func(*result.Result) {}, "No message was lost; there was no downtime"},
		"an invalid seed": {func(r *result.Result) { r.Spread.Runs[0] = result.SeedRun{Seed: 2, Verdict: result.Invalid} }, unchecked},
		"a lower bound":   {func(r *result.Result) { r.LowerBounds = []string{"lost"} }, unchecked},
		"not measured":    {func(r *result.Result) { delete(r.Metrics, "lost") }, unchecked},
		"a miss":          {func(r *result.Result) { r.Missed = []result.Miss{{Count: 3}} }, "A subscriber missed messages"},
		"a purge":         {func(r *result.Result) { r.Ledger.Released = map[string]int64{"purged": 3} }, "Some messages were not delivered"},
		"a filter":        {func(r *result.Result) { r.Ledger.Released = map[string]int64{"filtered": 3} }, "No message was lost"},
		"a skip elsewhere": {
			func(r *result.Result) { r.Spread.Runs[0].Harms = []result.Harm{{Kind: result.HarmSkipped, Count: 1}} }, "1 message was skipped with --seed 2",
		},
	} {
		r := withSeeds(draw{}, draw{})
		c.change(r)
		require.Contains(t, screenOf(t, r), c.want, name)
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
	ten := slices.Repeat([]draw{{}}, 10)
	light, heavy := withWorstSeed(1, ten...), withSeeds(draw{})
	heavy.System = "big"
	require.Contains(t, screenOf(t, light), "; worst of 10 seeds;")
	require.Contains(t, screenOf(t, heavy), "; seed 1 (the run is too heavy for more, unless --other-seeds N asks for them);")
	require.Regexp(t, `; worst of 10 seeds \(only 1 for big\);.*More seeds: --other-seeds 9 or --seeds`, screenOf(t, light, heavy))
	require.Regexp(t, `; seed 1; .*More seeds: --seeds`, screenOf(t, draw{}.result(1)))
	require.NotContains(t, screenOf(t, withSeeds(ten...)), "worst")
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
	require.Contains(t, screenOf(t, r), "3 seeds Write downtime 9.0–12 s.", "an invalid run has no figures")
}
