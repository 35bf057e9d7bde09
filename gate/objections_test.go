package gate

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// objectOn returns a baseline of ten seeds, whose last n have a kind of objection.
func objectOn(n int, kind result.ObjectionKind, lost int64) *result.File {
	list := func(seed int) []result.Objection {
		if seed < 10-n {
			return []result.Objection{}
		}
		return []result.Objection{{Kind: kind, Text: result.Text{En: "its words"}}}
	}

	return file(func(r *result.Result) {
		r.Objections, r.Metrics["lost"] = list(0), result.Int(lost)
		for seed := 1; seed < 10; seed++ {
			r.OtherSeeds = append(r.OtherSeeds, result.SeedRun{Seed: r.Seed + uint64(seed), Verdict: result.Pass, Objections: list(seed)})
		}
	})
}

func TestAnObjectionIsJudgedLikeALoss(t *testing.T) {
	for name, c := range map[string]struct {
		base, now *result.File
		budget    string
		want      map[string]Class
	}{
		"new on one seed":     {objectOn(0, "", 0), objectOn(1, "stuck", 0), "", map[string]Class{"objection.stuck": Regression}},
		"as before":           {objectOn(10, "stuck", 0), objectOn(10, "stuck", 0), "", map[string]Class{}},
		"within chance":       {objectOn(1, "stuck", 0), objectOn(2, "stuck", 0), "", map[string]Class{"objection.stuck": Within}},
		"beyond chance":       {objectOn(1, "stuck", 0), objectOn(10, "stuck", 0), "", map[string]Class{"objection.stuck": Regression}},
		"gone":                {objectOn(10, "stuck", 0), objectOn(0, "", 0), "", map[string]Class{"objection.stuck": Improvement}},
		"a loss is told once": {objectOn(0, "", 0), objectOn(10, "lost", 3), "", map[string]Class{"lost": Regression}},
		"beside another loss": {objectOn(0, "", 0), objectOn(10, "skipped", 3), "", map[string]Class{"lost": Regression, "objection.skipped": Regression}},
		"a loss in budget":    {objectOn(0, "", 0), objectOn(10, "lost", 3), "lost=5", map[string]Class{"lost": Within}},
		"erased in budget":    {objectOn(0, "", 0), objectOn(9, "discarded", 0), "lost=5", map[string]Class{}},
		"more in percent":     {objectOn(1, "lost", 3), objectOn(10, "lost", 3), "lost=500%", map[string]Class{}},
		"new in percent":      {objectOn(0, "", 0), objectOn(9, "discarded", 0), "lost=5%", map[string]Class{"objection.discarded": Regression}},
		"another's budget":    {objectOn(0, "", 0), objectOn(1, "exited", 0), "lost=5", map[string]Class{"objection.exited": Regression}},
		"lost, not expired":   {objectOn(10, "expired", 9), objectOn(10, "lost", 3), "lost=0", map[string]Class{"lost": Improvement, "objection.lost": Regression}},
	} {
		var own []Budget
		if c.budget != "" {
			budget, err := ParseBudget(c.budget)
			require.NoError(t, err)
			own = append(own, budget)
		}

		got := map[string]Class{}
		for _, row := range Compare(c.base, c.now, Budgets(result.Int(5), own), false).Rows {
			got[row.Metric] = row.Class
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestANewObjectionHasItsSeedAndCanBeAccepted(t *testing.T) {
	c := Compare(objectOn(0, "", 0), objectOn(3, "stuck", 0), Budgets(result.Int(5), nil), false)
	require.Equal(t, "regression", c.Verdict)
	require.Equal(t, []string{"crash kafka: the cluster does not fully recover: 0 of 10 seeds -> 3 of 10 seeds"}, c.Problems("en"))
	require.Contains(t, text(t, c), "· crash kafka seed 49: its words\n")

	c.Enforce(c.acceptances(), true)
	require.Equal(t, "ok", c.Verdict)
	require.Equal(t, Waived, c.Rows[0].Class)
}

func TestAnOlderBaselineIsNotJudgedOnObjections(t *testing.T) {
	budgets := Budgets(result.Int(5), nil)
	c := Compare(file(nil), objectOn(10, "stuck", 0), budgets, false)
	require.Equal(t, "ok", c.Verdict)
	require.Len(t, c.Warnings("en"), 1)
	require.Equal(t, NotRecorded, c.NotJudged[0].Reason)

	sameTrace := file(func(*result.Result) {})
	require.Empty(t, Compare(sameTrace, objectOn(10, "stuck", 0), budgets, false).NotJudged)
	require.Empty(t, Compare(file(nil), objectOn(0, "", 0), budgets, false).NotJudged)
	require.Empty(t, Compare(objectOn(10, "stuck", 0), file(nil), budgets, false).Rows, "what a file lacks is no gain either")
	require.Equal(t, "regression", Compare(file(nil), objectOn(10, "lost", 1), budgets, false).Verdict, "it has its metrics")
}

func TestOnlyWhatABaselineCannotTellIsNotRecorded(t *testing.T) {
	recent, invalid := objectOn(10, "stuck", 0), file(nil)
	recent.Results[0].TraceHash, invalid.Results[0].Verdict = "a", result.Invalid

	for name, sides := range map[string][2]*result.File{
		"it has objections":   {recent, objectOn(10, "stuck", 0)},
		"it has the metric":   {file(nil), objectOn(10, "lost", 1)},
		"it has no valid run": {invalid, objectOn(10, "stuck", 0)},
	} {
		require.Zero(t, Compare(sides[0], sides[1], Budgets(result.Int(5), nil), false).countDoubts(NotRecorded), name)
	}
}

func TestExactComparesRecordedObjections(t *testing.T) {
	older, stuck := file(func(*result.Result) {}), objectOn(10, "stuck", 0)
	require.Equal(t, "different", CompareExact(objectOn(0, "", 0), stuck, false).Verdict)
	require.Equal(t, "ok", CompareExact(stuck, stuck, false).Verdict)
	require.Equal(t, "ok", CompareExact(older, stuck, false).Verdict)
	require.Equal(t, "ok", CompareExact(stuck, older, false).Verdict)
}
