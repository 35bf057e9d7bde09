package gate

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

type values = []float64

func TestBudgetIsANamedMetricWithAFiniteAmount(t *testing.T) {
	for text, want := range map[string]string{"lost": "expected METRIC=", "nothing=1": "unknown metric", "lost=never": "not a number"} {
		_, err := ParseBudget(text)
		require.ErrorContains(t, err, want)
	}
	_, err := ParseBudget("lost=0")
	require.NoError(t, err)
}

func TestSustainableThroughputHasTheBudgetOfThroughputUnlessItHasItsOwn(t *testing.T) {
	given := Budget{Metric: "throughput", Percent: result.Int(9)}
	own := Budget{Metric: sustainable, Percent: result.Int(9)}
	require.Contains(t, Budgets(0, []Budget{given}), own)
	require.Contains(t, Budgets(0, []Budget{own}), own)
}

func TestEvidence(t *testing.T) {
	for name, c := range map[string]struct {
		s    shift
		want evidence
	}{
		"as large as the known noise":   {shift{before: values{0}, after: values{2}, noise: 2}, weak},
		"beyond two standard errors":    {shift{before: values{0, 2}, after: values{3.5, 3.5}}, weak},
		"two standard errors":           {shift{before: values{0, 2}, after: values{3, 3}}, absent},
		"beyond two, but tolerated":     {shift{before: values{0, 2}, after: values{3.5, 3.5}, tolerance: 3}, absent},
		"one seed before has no spread": {shift{before: values{1}, after: values{0, 4}}, strong},
		"nor has one seed after":        {shift{before: values{0, 4}, after: values{3}}, strong},
		"four pairs are too few":        {shift{before: values{0, 10, 20, 30}, after: values{1, 11, 21, 31}, paired: true}, absent},
		"five pairs are enough":         {shift{before: values{0, 10, 20, 30, 40}, after: values{1, 11, 21, 31, 41}, paired: true}, strong},
		"the worst of a hundred":        {shift{before: append(make(values, 98), 99), after: values{100}, tolerance: 0.5, noise: 0.5}, strong},
		"a chance of exactly 1 %":       {shift{before: make(values, 198), after: values{0, 4}}, strong},
	} {
		require.Equal(t, c.want, c.s.evidence(), name)
	}
}

func TestMoveMustExceedItsTolerance(t *testing.T) {
	for after, want := range map[float64]direction{-2: improved, -1: 0, 1: 0, 2: regressed} {
		require.Equal(t, want, shift{before: values{0}, after: values{after}, tolerance: 1}.direction())
	}
}

func TestClassOfARow(t *testing.T) {
	const both, floor = improved | regressed, float64(second / 2)
	fell := shift{before: values{9}, after: values{0}}
	rose := func(by float64) shift { return shift{before: values{0}, after: values{by}, noise: by} } // weak evidence
	for name, c := range map[string]struct {
		row      Row
		s        shift
		move     direction
		class    Class
		doubtful bool
	}{
		"a shorter outage":          {Row{Metric: "write_outage", byDefault: true}, fell, both, Improvement, false},
		"better only with the load": {Row{Metric: "failed_sends"}, fell, 0, "", false},
		"at a given budget":         {Row{Metric: "p99"}, shift{before: values{0}, after: values{1}, tolerance: 1}, both, Within, false},
		"above the floor":           {Row{Metric: "write_downtime", byDefault: true}, rose(floor + 1), both, Within, true},
		"at the floor":              {Row{Metric: "write_downtime", byDefault: true}, rose(floor), both, Within, false},
		"worse only with the load":  {Row{Metric: "write_downtime", byDefault: true}, rose(floor + 1), 0, Within, false},
	} {
		c.row.classify(c.s, c.move)
		require.Equal(t, []any{c.class, c.doubtful}, []any{c.row.Class, c.row.doubtful}, name)
	}
}

func TestChangeFromZeroOrOfWhatNeverEndedHasNoPercentage(t *testing.T) {
	for _, c := range [][2]result.Number{{0, one}, {result.Never, one}, {one, result.Never}} {
		require.True(t, changeOf(c[0], c[1]).IsNever())
	}
	require.Equal(t, Improvement, classOf(compared(seeds(1, "write_downtime", math.Inf(1)), seeds(1, "write_downtime", 9)), "write_downtime"))
}

func pairOf(base, now *result.File) pair { return pair{sampleOf(base.Results), sampleOf(now.Results)} }

func TestSidesAreIdenticalByEveryTraceAndFigureThatTheyShare(t *testing.T) {
	runs := func(edit func(first, second *result.Result)) *result.File {
		f := file(nil)
		f.Results = append(f.Results, file(nil).Results...)
		f.Results[1].Seed++
		edit(f.Results[0], f.Results[1])
		return f
	}
	base := runs(func(_, _ *result.Result) {})
	require.True(t, pairOf(base, runs(func(r, _ *result.Result) { delete(r.Metrics, "lost") })).identical(), "a missing figure is 0")
	require.False(t, pairOf(base, runs(func(r, _ *result.Result) { r.TraceHash = "b" })).identical())
	require.False(t, pairOf(base, runs(func(r, _ *result.Result) { r.Metrics["duplicates"] = one })).identical())
	require.False(t, pairOf(base, runs(func(a, b *result.Result) { a.Seed, b.Seed = 1, 2 })).identical())
	require.False(t, sameTrace(base.Results[0], base.Results[1]))
	require.False(t, sameTrace(&result.Result{}, &result.Result{}))
}

func TestSystemIsJudgedOnceHoweverManyResultsItHas(t *testing.T) {
	f := seeds(1, "lost", 0)
	f.Results = append(f.Results, seeds(2, "lost", 0).Results...)
	require.Len(t, compared(f, f).Samples, 1)
}

func TestOnlySamplesOnBothSidesAreComparedAsAWhole(t *testing.T) {
	base := seeds(1, "p99", 1, 2, 3)
	require.Equal(t, result.Int(1), compared(base, seeds(1, "p99", 9)).Rows[0].Base)
	require.Equal(t, result.Int(2), compared(base, seeds(3, "p99", 9, 9)).Rows[0].Base)
	require.Empty(t, compared(base, seeds(1, "p50", 9)).Rows)
}

func TestFigureIsRelatedToTheLoadOnlyIfBothSidesHaveIt(t *testing.T) {
	for _, side := range []int{0, 1} {
		files := []*result.File{seeds(1, "failed_sends", 100), seeds(1, "failed_sends", 200)}
		files[side].Results[0].Metrics["attempted"] = result.Int(1000)
		require.Equal(t, Regression, classOf(compared(files[0], files[1]), "failed_sends"))
	}
}

func TestLatencyIsExcusedOnlyIfBothSidesAreSaturatedAndNoBudgetIsGiven(t *testing.T) {
	at := func(rate result.Number, latency float64) *result.File {
		f := seeds(1, "p99", latency)
		f.Results[0].Metrics["offered_rate"] = rate
		return f
	}
	require.Equal(t, Within, classOf(compared(at(result.Never, 1), at(result.Never, 1.5)), "p99"))
	for _, c := range []*Comparison{
		compared(at(one, 1), at(result.Never, 1.5)), compared(at(result.Never, 1), at(one, 1.5)),
		compared(at(result.Never, 1), at(result.Never, 1.5), Budget{Metric: "p99"}),
	} {
		require.Equal(t, Regression, classOf(c, "p99"))
	}
}

// overSeeds has a letter for each seed: Pass, Fail or Invalid. The first is the chosen seed.
func overSeeds(letters string, lost float64) *result.File {
	f := seeds(1, "lost", append(values{lost}, make(values, len(letters)-1)...)...)
	of := map[rune]result.Verdict{'P': result.Pass, 'F': result.Fail, 'I': result.Invalid}
	for i, letter := range letters {
		if i == 0 {
			f.Results[0].Verdict = of[letter]
		} else {
			f.Results[0].Spread.Runs[i-1].Verdict = of[letter]
		}
	}
	return f
}

func TestWorseVerdictIsARegressionOrInDoubt(t *testing.T) {
	for _, c := range []struct {
		base, now, text string
		doubtful        bool
	}{
		{"P", "F", "pass became fail", false},
		{"PF", "IF", "pass became invalid on 1 of 2 seeds", false},
		{"PPPP", "PPPF", "pass became fail on 1 of 4 seeds", true},
		{"PPPP", "PPFI", "pass became invalid on 1 of 4 seeds", true},
		{"P", "PFFF", "pass became fail on 3 of 4 seeds", true},
		{"PPPPPF", "PFFFFF", "pass became fail on 5 of 6 seeds", true},
		{"PPPF", "PPFF", "", false},
	} {
		change, doubtful := pairOf(overSeeds(c.base, 0), overSeeds(c.now, 0)).worseVerdict()
		require.Equal(t, c.doubtful, doubtful, "%+v", c)
		require.Equal(t, c.text == "", change == nil, "%+v", c)
		if change != nil {
			require.Equal(t, c.text, change.text().En)
		}
	}
}

func TestFigureThatRegressesSettlesADoubtButNotAFailure(t *testing.T) {
	require.Empty(t, doubts(compared(overSeeds("PPPP", 0), overSeeds("PPPF", 1))))
	require.Len(t, compared(overSeeds("P", 0), overSeeds("F", 1)).Failed, 1)
}

func TestChangedVerdictGivesItsFirstReason(t *testing.T) {
	v := verdictChange{was: result.Pass, run: result.SeedRun{Verdict: result.Fail, Failed: []result.Expectation{{Check: "lost == 0", Actual: "3"}}}}
	require.Equal(t, "pass became fail: lost == 0 was 3", v.text().En)
	v.result = &result.Result{Invalid: []string{"no effect"}}
	require.Equal(t, "pass became fail: no effect", v.text().En)
	v.result.InvalidZH = []string{"无效果"}
	require.Contains(t, v.text().Zh, "无效果")
}

func TestNoiseIsADoubtUnlessNeitherTheBuildNorTheScenarioChanged(t *testing.T) {
	for _, c := range []struct {
		engine string
		keys   []Difference
		named  bool
	}{{"a", nil, false}, {"b", nil, true}, {"a", []Difference{{}}, true}} {
		got := &Comparison{BaseEngine: "a", NewEngine: c.engine}
		got.judge(pairOf(seeds(1, "write_downtime", 0, 2), seeds(1, "write_downtime", 3.5, 3.5)), Budgets(0, nil), c.keys)
		require.Equal(t, c.named, slices.Contains(doubts(got), Unsteady), "%+v", c)
	}
}

func TestThreeChangedMetricsAreAllNamed(t *testing.T) {
	require.Len(t, runDifferences(&result.Result{}, &result.Result{Metrics: result.Metrics{"lost": 1, "p50": 1, "p99": 1}}, false), 3)
}

func TestVerdictInDoubtDoesNotVouchForAChangedKey(t *testing.T) {
	var c Comparison
	c.judge(pairOf(overSeeds("PPPP", 0), overSeeds("PPPF", 0)), Budgets(0, nil), []Difference{{Key: "kafka.topic.flush.ms"}})
	require.Equal(t, []Doubt{Unsteady, NotExercised}, doubts(&c))
}

func TestDowntimeRegressesOnItsWorstSeedsThoughItsMeanFalls(t *testing.T) {
	base := seeds(1, "write_downtime", slices.Repeat(values{100}, 10)...)
	now := seeds(1, "write_downtime", 110, 110, 110, 110, 110, 110, 80, 80, 80, 80)
	require.Equal(t, Regression, classOf(compared(base, now), "write_downtime"))
}

func TestMetricWithoutADirectionIsWorseWhenItRises(t *testing.T) {
	require.Equal(t, Regression, classOf(compared(seeds(1, "unlisted", 1), seeds(1, "unlisted", 2), Budget{Metric: "unlisted"}), "unlisted"))
}

func TestBytesAreTheCostOfMoreServersUnlessTheyPassAnywayOrHaveTheirOwnBudget(t *testing.T) {
	for name, c := range map[string]struct {
		now  values
		own  []Budget
		want Class
	}{
		"a regression":     {values{9000, 9000}, nil, Cost},
		"in doubt":         {values{4500, 4500}, nil, Cost},
		"within the noise": {values{1010, 3010}, nil, Within},
		"a given budget":   {values{9000, 9000}, []Budget{{Metric: "network_bytes"}}, Regression},
	} {
		var got Comparison
		p := pairOf(seeds(1, "network_bytes", 1000, 3000), seeds(1, "network_bytes", c.now...))
		got.judge(p, Budgets(0, c.own), []Difference{{Key: "kafka.brokers"}})
		require.Equal(t, c.want, classOf(&got, "network_bytes"), name)
	}
}

// A stored audit can claim that a problem was found on more seeds than it ran.
func TestMoreWorstRunsThanNewOnesHaveNoChance(t *testing.T) {
	require.Zero(t, chanceOfAllNew(9, 1, 2))
}

func TestOnlyANewSystemHasASampleWithoutABaseline(t *testing.T) {
	now := seeds(1, "lost", 0)
	for seed := range uint64(3) {
		added := seeds(seed, "lost", 0).Results[0]
		added.System = "rabbitmq"
		now.Results = append(now.Results, added)
	}

	var sizes [][2]int
	for _, p := range compared(seeds(1, "lost", 0), now).samples {
		sizes = append(sizes, [2]int{len(p.base.results), len(p.now.results)})
	}
	require.Equal(t, [][2]int{{1, 1}, {0, 3}}, sizes)
}

func TestKeysDecideWhetherAScenarioIsTheSameOnlyIfADigestMayCoverACredential(t *testing.T) {
	side := func(digest, duration string, hadCredentials bool) *result.File {
		f := file(func(r *result.Result) { r.Digest = digest })
		f.Scenarios = []result.Scenario{{Name: "crash", Keys: map[string]string{"duration": duration}, HadCredentials: hadCredentials}}
		return f
	}
	for name, c := range map[string]struct {
		base, now *result.File
		verdict   string
	}{
		"no credentials":     {side("a", "1s", false), side("b", "1s", false), "incomparable"},
		"in the baseline":    {side("a", "1s", true), side("b", "1s", false), "ok"},
		"in the new file":    {side("a", "1s", false), side("b", "1s", true), "ok"},
		"a key changed also": {side("a", "1s", true), side("b", "2s", true), "incomparable"},
	} {
		require.Equal(t, c.verdict, Compare(c.base, c.now, nil, false).Verdict, name)
	}
}

func TestRequiredPassIsMissedByTheWorstSeedOrABrokenInvariant(t *testing.T) {
	broken := overSeeds("P", 0)
	broken.Results[0].Broken = []result.Broken{{Invariant: "I2"}}
	for _, c := range []struct {
		now  *result.File
		seed uint64
		why  string
	}{{overSeeds("PFP", 0), 2, "fail"}, {overSeeds("PFI", 0), 3, "invalid"}, {broken, 1, "invalid"}} {
		var got Comparison
		got.RequirePass(c.now)
		require.Len(t, got.Unmet, 1)
		require.Equal(t, []any{c.seed, c.why}, []any{got.Unmet[0].Seed, got.Unmet[0].Why.En})
	}
}
