package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func down(seconds, availability int64) result.Service {
	return result.Service{Down: result.Extent{Length: result.Int(seconds)}, Unavailable: result.Int(100 - availability)}
}

func harmed(key string, n int64) result.WorstSeed {
	return result.WorstSeed{Harms: result.Metrics{key: result.Int(n)}}
}

func withRerun(a result.Advice) *result.Result {
	r := draw{writes: 50}.result(1)
	r.Metrics["write_availability"], r.Metrics["read_availability"] = result.Int(44), result.Int(100)
	r.Metrics["peak_lag"] = 0
	a.Set = []string{"rocketmq.x=1"}
	if a.For == "" {
		r.Rejected = []result.Advice{a}
	} else {
		r.Advice = []result.Advice{a}
	}
	return r
}

func TestTheTableOfReruns(t *testing.T) {
	outage, forEver := result.WorstSeed{Writes: down(50, 44)}, result.WorstSeed{Writes: down(50, 44)}
	forEver.Writes.Down.Open, forEver.Writes.Unrecovered = true, true
	lost := harmed("lost", 9)
	with := func(s result.WorstSeed, problem result.ObjectionKind) result.WorstSeed {
		s.Problems = []result.ObjectionKind{problem}
		return s
	}
	change := func(metric string, before, after result.Number) []result.Change {
		return []result.Change{{Metric: metric, Before: before, After: after, Better: before.Cmp(after)}}
	}

	for want, a := range map[string]result.Advice{
		"what if write read write read lost sends rocketmq as it is 44% 100% 50 s 0 s 0 0 x=1 75% 100% 25 s 0 s 0 0 Details": {
			For: "write_downtime", Seeds: []uint64{1, 2, 3}, Without: outage, With: result.WorstSeed{Writes: down(25, 75)},
		},
		"what if write read write read lost sends rocketmq as it is 44% 100% ≥50 s 0 s 0 0 x=1 44% 100% 50 s": {
			For: "write_downtime", Seeds: []uint64{1}, Without: forEver, With: outage,
		},
		"0 s 0 s 1,300 0 x=1 100% 100% 0 s 0 s 85 0": {For: "lost", Without: harmed("lost", 1300), With: harmed("lost", 85)},
		"lost sends duplicated rocketmq":             {For: "duplicates", Without: harmed("duplicates", 90)},
		"0 0 Cost: it is slower; it is larger.":      {For: "lost", Without: lost, TradeOff: result.Text{En: "it is slower; it is larger"}},
		"0 0 Cost: throughput 900/s → 40/s.":         {For: "lost", Without: lost, Price: change("throughput", result.Int(900), result.Int(40))},
		"0 0 Cost: median latency 1.0 ms → 4.0 ms.":  {For: "lost", Without: lost, Price: change("p50", ms(1), ms(4))},

		"0 0 -v has a note. Details":             {For: "lost", Without: lost, Note: result.Text{En: "Mind the clients."}},
		"0 0 The cluster then recovers. Details": {For: "problems", Without: with(outage, impact.Stuck)},
		"0 0 It leaves a problem: ":              {For: "write_downtime", Without: with(outage, impact.Exited), With: with(result.WorstSeed{}, impact.Exited)},
		"0 0 It is less safe: it can acknowledge a message that only 1 replica has, instead of 2.": {
			For: "write_downtime", Without: outage, AckReplicas: [2]int{2, 1},
		},

		// An early release recorded only one metric.
		"x=1 (write_downtime: 50.0 s → 7.0 s) - - - - - -": {For: "write_downtime", Before: result.Int(50), Worst: result.Int(7)},
	} {
		assert.Contains(t, screenOf(t, withRerun(a)), want)
	}
}

func TestARerunFromBeforeTheMeasureHasNoAvailability(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: result.WorstSeed{Writes: result.Service{Stopped: result.Extent{Length: 2 * second}}}})
	r.Metrics = result.Metrics{"write_served": result.Int(90), "writes_stopped": result.Int(2), "writes_resumed": result.Int(1)}
	require.Contains(t, screenOf(t, r), "rocketmq as it is - - 2.0 s ")
}

func TestOnlyVerboseHasTheChangesThatAreNoFix(t *testing.T) {
	outage := result.WorstSeed{Writes: down(50, 44)}
	for want, a := range map[string]result.Advice{
		"Not recommended: it is odd (seed 4).": {Without: outage, With: outage, Rejection: result.Text{En: "it is odd"}, Seeds: []uint64{4}},

		// Earlier releases recorded no reason, and offered changes that do not recover.
		"Not recommended: it brings a new or larger loss.":           {Without: outage, With: harmed("skipped", 7)},
		"Not recommended: it does not clearly help.":                 {Without: outage, With: outage},
		"Not recommended: the cluster or its clients do not recover": {For: "write_downtime", Without: outage, Stuck: true},
	} {
		f := file(withRerun(a))
		for format := range tableReaders {
			brief, verbose := oneLine(render(t, format, f, Options{})), oneLine(render(t, format, f, Options{Verbose: true}))
			assert.Contains(t, brief, "No fix was found for rocketmq. -v shows what was tried", format)
			assert.NotRegexp(t, `\bx=1\b`, brief, format)
			assert.Contains(t, verbose, want, format)
			assert.NotContains(t, verbose, "--set rocketmq.x=1", "%s: it is nothing to try", format)
		}
	}
}

func TestRerunsShowTheLagOnlyForItsOwnFix(t *testing.T) {
	lag := func(n int64) result.WorstSeed { return result.WorstSeed{Reads: result.Service{PeakLag: result.Int(n)}} }
	r := withRerun(result.Advice{For: "read_downtime", Without: lag(2027), With: lag(12)})
	require.NotContains(t, screenOf(t, r), "2,027")

	r.Advice[0].For = "peak_lag"
	require.Contains(t, screenOf(t, r), "lag rocketmq as it is 100% 100% 0 s 0 s 0 0 2,027 x=1 100% 100% 0 s 0 s 0 0 12")
}

func TestWideFiguresDoNotBreakTheTitle(t *testing.T) {
	without := harmed("duplicates", 90)
	without.Writes, without.Reads = down(25, 75), down(25, 75)
	r := withRerun(result.Advice{For: "duplicates", Seeds: []uint64{1, 2, 3}, Without: without})
	require.Regexp(t, `\nwhat if( \(worst of 3 seeds\))? +write +read +write +read +lost +sends +duplicated\n`, string(render(t, "table", file(r), Options{})))
}

func TestReadsWithoutAConsumerHaveNoFigure(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: harmed("lost", 9)})
	delete(r.Metrics, "read_downtime")
	delete(r.Metrics, "read_availability")
	require.Contains(t, screenOf(t, r), "as it is 100% - 0 s - 9 0 x=1 100% - 0 s - 0 0")
}

func TestALowerLatencyIsNoCost(t *testing.T) {
	price := []result.Change{{Metric: "p50", Before: ms(3900), After: ms(3), Better: -1}}
	require.NotContains(t, screenOf(t, withRerun(result.Advice{For: "lost", Without: harmed("lost", 9), Price: price})), "Cost")
}

func TestACostIsPrintedOnce(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: harmed("lost", 9), TradeOff: result.Text{En: "it is slower"}})
	both := result.Text{En: "it is larger; it is slower"}
	r.Advice = append(r.Advice, result.Advice{For: "lost", Set: []string{"y=1"}, Without: harmed("lost", 9), TradeOff: both})
	require.Contains(t, screenOf(t, r), "Cost: it is slower. y=1 100% 100% 0 s 0 s 0 0 Cost: it is larger; the costs above.")
}

func TestEveryFormatHasTheRerunsOnce(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: harmed("lost", 1300), With: harmed("lost", 85), TradeOff: result.Text{En: "a <b> cost", Zh: "某种代价"}})
	r.Advice = append(r.Advice, r.Advice[0]) // the entry of a second metric
	f := &result.File{Results: []*result.Result{r}}
	for _, format := range []string{"table", "markdown", "html"} {
		for _, o := range []Options{{}, {Timeline: true}, {Lang: "zh"}} {
			text := string(render(t, format, f, o))
			require.Equal(t, 1, strings.Count(text, "1,300"), text)
			require.Regexp(t, `x=1[^\n]*\b85\b`, text)
			require.Equal(t, o.Lang == "zh", strings.Contains(text, "某种代价"), text)
			require.Equal(t, format == "table" && o.Lang == "", strings.Contains(text, "a <b> cost"), text)
		}
	}
}

func TestOnlyVerboseHasTheNotes(t *testing.T) {
	const link, note = "https://example.org/migration", "Mind the clients."
	f := &result.File{Results: []*result.Result{withRerun(result.Advice{
		For: "lost", Without: harmed("lost", 9), TradeOff: result.Text{En: "it is slower; it is larger"}, Note: result.Text{En: note},
		Plan: &result.Plan{Goal: result.Text{En: "another mode"}, Links: []string{link}},
	})}}

	brief := oneLine(render(t, "table", f, Options{}))
	require.Contains(t, brief, "another mode 100% 100% 0 s 0 s 0 0 Cost: a migration; it is slower.")
	require.Equal(t, 1, strings.Count(brief, string(migration.Caveat)), brief)
	for _, format := range []string{"table", "markdown", "html"} {
		brief, verbose := oneLine(render(t, format, f, Options{})), oneLine(render(t, format, f, Options{Verbose: true}))
		for _, part := range []string{"--set rocketmq.x=1", "example.org/migration", note, "it is slower; it is larger"} {
			require.NotContains(t, brief, part, format)
			require.Contains(t, verbose, part, format)
		}
	}
}

func TestEarlierReleasesKeptAFixWithAnotherSeed(t *testing.T) {
	r := withSeeds(draw{}, draw{lost: 97}, draw{})
	r.Spread.Loss.Advice = []result.Advice{{For: "lost", Set: []string{"x=1"}, Without: harmed("lost", 97), Seeds: []uint64{1, 2, 3}, LightSeeds: []uint64{1, 3}}}
	require.Contains(t, screenOf(t, r), "what if write read write read lost sends rocketmq as it is - - 0 s 0 s 97 0 x=1 - - 0 s 0 s 0 0")
}

func TestARerunShowsTheSeedOfTheReportAndTellsWorseOnes(t *testing.T) {
	a := result.Advice{For: "write_downtime", Without: result.WorstSeed{Writes: down(70, 20)}, Shown: &result.WorstSeed{Writes: down(5, 94)}}
	a.With = result.WorstSeed{Writes: down(6, 93)}
	require.Contains(t, screenOf(t, withRerun(a)), "rocketmq as it is 44% 100% 50 s 0 s 0 0 x=1 94% 100% 5.0 s 0 s 0 0 Details")

	a.With = result.WorstSeed{Writes: down(30, 66), Harms: result.Metrics{"lost": result.Int(1)}}
	require.Contains(t, screenOf(t, withRerun(a)), "With other seeds, at worst: write availability 66%, write downtime 30 s, lost 1.")
}
