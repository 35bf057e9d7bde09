package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/advice/migration"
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
	a.Set = []string{"rocketmq.x=1"}
	if a.For == "" {
		r.Rejected = []result.Advice{a}
	} else {
		r.Advice = []result.Advice{a}
	}
	return r
}

func TestTheTableOfReruns(t *testing.T) {
	outage, forEver := result.WorstSeed{Writes: down(50, 100)}, result.WorstSeed{Writes: down(50, 100)}
	forEver.Writes.Down.Open, forEver.Writes.Unrecovered = true, true
	for want, a := range map[string]result.Advice{
		"what if (worst of 3 seeds) lost failed writes reads nothing changes 0 0 50 s 0 s x=1 0 0 25 s 0 s 75% available Details": {
			For: "write_downtime", Seeds: []uint64{1, 2, 3}, Without: outage, With: result.WorstSeed{Writes: down(25, 75)},
		},
		"what if (seed 4) lost failed writes reads nothing changes 0 0 50+ s 0 s did not recover x=1 0 0 50 s": {
			For: "write_downtime", Seeds: []uint64{4}, Without: forEver, With: outage,
		},
		"nothing changes 0 0 did not recover 0 s x=1 0 0 0 s 0 s": {
			For: "write_downtime", Without: result.WorstSeed{Writes: result.Service{Unrecovered: true}},
		},
		"x=1 0 0 did not recover 0 s":               {For: "lost", Without: harmed("lost", 9), With: result.WorstSeed{Writes: result.Service{Unrecovered: true}}},
		"nothing changes 1,300 0 0 s 0 s x=1 85 0":  {For: "lost", Without: harmed("lost", 1300), With: harmed("lost", 85)},
		"lost failed duplicated writes reads":       {For: "duplicates", Without: harmed("duplicates", 90)},
		"x=1 0 0 0 s 0 s Cost: it is slower; it is": {For: "lost", Without: harmed("lost", 9), TradeOff: result.Text{En: "it is slower; it is larger"}},
		"Cost: the cluster does not fully recover.": {For: "lost", Without: harmed("lost", 9), Stuck: true},
		"Cost: throughput 900/s → 40/s.": {
			For: "lost", Without: harmed("lost", 9), Price: []result.Change{{Metric: "throughput", Before: result.Int(900), After: result.Int(40)}},
		},
		"x=1 7 0 0 s 0 s Not recommended: it brings a new or larger loss.": {Without: outage, With: harmed("skipped", 7)},
		"x=1 0 0 50 s 0 s These recommended settings do not help here.":    {Without: outage, With: outage, TradeOff: result.Text{En: "it is slower"}},

		// A row from before 0.9.0 has no availability.
		"nothing changes 0 0 2.0 s 0 s degraded 40 s x=1": {
			For:     "write_degraded",
			Without: result.WorstSeed{Writes: result.Service{Stopped: result.Extent{Length: 2 * second}, Slow: result.Extent{Length: 40 * second}}},
		},
		// An early release recorded only one metric.
		"what if lost failed writes reads x=1 (write_downtime: 50.0 s → 7": {For: "write_downtime", Before: result.Int(50), Worst: result.Int(7)},
	} {
		require.Contains(t, screenOf(t, withRerun(a)), want)
	}
}

func TestRerunsShowTheLagThatTheTableShows(t *testing.T) {
	lag := func(n int64) result.WorstSeed { return result.WorstSeed{Reads: result.Service{PeakLag: result.Int(n)}} }
	r := withRerun(result.Advice{For: "peak_lag", Without: lag(2027), With: lag(12)})
	require.NotContains(t, screenOf(t, r), "peak lag")

	r.Incidents = append(r.Incidents, result.Incident{Side: result.ReadSide, Kind: result.Lagging, To: result.Int(80)})
	require.Contains(t, screenOf(t, r), "nothing changes 0 0 0 s 0 s peak lag 2,027 x=1 0 0 0 s 0 s peak lag 12")
}

func TestWideFiguresDoNotBreakTheTitle(t *testing.T) {
	without := harmed("duplicates", 90)
	without.Writes, without.Reads = down(25, 75), down(25, 75)
	r := withRerun(result.Advice{For: "duplicates", Seeds: []uint64{1, 2, 3}, Without: without})
	require.Contains(t, screenOf(t, r), "what if (worst of 3 seeds) lost failed duplicated writes reads")
}

func TestReadsWithoutAConsumerHaveNoFigure(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: harmed("lost", 9)})
	delete(r.Metrics, "read_downtime")
	require.Contains(t, screenOf(t, r), "nothing changes 9 0 0 s - x=1 0 0 0 s -")
}

func TestACostIsPrintedOnce(t *testing.T) {
	r := withRerun(result.Advice{For: "lost", Without: harmed("lost", 9), TradeOff: result.Text{En: "it is slower"}})
	both := result.Text{En: "it is larger; it is slower"}
	r.Advice = append(r.Advice, result.Advice{For: "lost", Set: []string{"y=1"}, Without: harmed("lost", 9), TradeOff: both})
	require.Contains(t, screenOf(t, r), "Cost: it is slower. y=1 0 0 0 s 0 s Cost: it is larger; the costs above.")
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
	require.Contains(t, brief, "another mode 0 0 0 s 0 s Cost: a migration; it is slower.")
	require.Equal(t, 1, strings.Count(brief, string(migration.Caveat)), brief)
	for _, format := range []string{"table", "markdown", "html"} {
		brief, verbose := oneLine(render(t, format, f, Options{})), oneLine(render(t, format, f, Options{Verbose: true}))
		for _, part := range []string{"--set rocketmq.x=1", "example.org/migration", note} {
			require.NotContains(t, brief, part, format)
			require.Contains(t, verbose, part, format)
		}
	}
}

func TestEarlierReleasesKeptAFixWithAnotherSeed(t *testing.T) {
	r := withSeeds(draw{}, draw{lost: 97}, draw{})
	r.Spread.Loss.Advice = []result.Advice{{For: "lost", Set: []string{"x=1"}, Without: harmed("lost", 97), Seeds: []uint64{1, 2, 3}, LightSeeds: []uint64{1, 3}}}
	require.Contains(t, screenOf(t, r), "what if (seed 2) lost failed writes reads nothing changes 97 0 0 s 0 s x=1 0 0")
}
