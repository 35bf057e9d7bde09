package advice

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file turns the rows of a table into the entries of a result.

// describe returns a row as a result keeps it.
func (t *table) describe(r row) result.Advice {
	version := t.Result.Config.Set["version"]
	a := result.Advice{
		Action: r.Action, TradeOff: r.TradeOff, Note: r.Note, Plan: migration.Describe(t.Result.Model, r.Cure),
		Without: t.unchanged.worst, With: r.worst, Price: t.measurePrice(r), Rejection: r.rejection,
	}
	if a.Plan != nil {
		a.Label = cmp.Or(a.Action, migration.Label(r.Cure))
		a.Action = cmp.Or(a.Action, migration.Word(version, r.Cure))
		a.TradeOff = r.Leading(migration.Select(r.Set)).TradeOff
	}
	for _, change := range r.Set {
		a.Set = append(a.Set, models.ChangePath(t.Result.System, change))
	}
	for _, run := range r.runs {
		a.Seeds = append(a.Seeds, run.Seed)
		if run.Seed == t.Result.Shown().Seed {
			a.Shown = new(impact.MeasureHighest(run))
		}
	}
	if before, after := t.CountAckReplicas(nil), t.CountAckReplicas(r.Set); after < before {
		a.AckReplicas = [2]int{before, after}
	}
	return a
}

// measurePrice compares a row with the unchanged run of the shown seed, or else of its first.
func (t *table) measurePrice(r row) (price []result.Change) {
	after := r.runs[max(0, slices.IndexFunc(r.runs, func(run *result.Result) bool { return run.Seed == t.Result.Shown().Seed }))]
	before := t.unchanged.runs[slices.Index(t.listSeeds(), after.Seed)]

	was, is := before.Phases["steady"]["p50"], after.Phases["steady"]["p50"]
	if isMeasured := was > 0 && is > 0; isMeasured && (impact.Exceeds(is, was) || impact.Exceeds(was, is)) {
		price = append(price, result.Change{Metric: "p50", Before: was, After: is, Better: -1})
	}

	// The table has no column for a lower throughput, unless it comes from failed sends.
	isLower := func(metric string) bool { return impact.IsClearlyLess(after.Metrics[metric], before.Metrics[metric]) }
	if isLower("throughput") && isLower("attempted") {
		price = append(price, result.Change{Metric: "throughput", Before: before.Metrics["throughput"], After: after.Metrics["throughput"], Better: 1})
	}
	return price
}

// listEffects returns an entry for each metric that a row improves.
func (t *table) listEffects(r row) (list []result.Advice) {
	common := t.describe(r)
	if common.Plan != nil { // the notes of its settings are steps on a running cluster
		common.Note = r.Only(migration.Select(r.Set)).Note
	}
	for _, f := range t.figures {
		isListed := slices.ContainsFunc(list, func(a result.Advice) bool { return a.For == f.Target() })
		if isListed || !r.improves(t.unchanged, f) {
			continue
		}

		shown := 0 // the run that stands for the figure
		if f.Measure(t.Result) == 0 {
			shown = slices.Index(t.unchanged.runs, f.FindWorst(t.unchanged.runs))
		}

		a := common
		a.For = f.Target()
		a.Seeds = slices.Concat(common.Seeds[shown:], common.Seeds[:shown])
		a.Before, a.After = f.Value(t.unchanged.runs[shown]), f.Value(r.runs[shown])
		a.Worst = f.Value(f.FindWorst(r.runs))
		if in := impact.FindLongest(t.unchanged.runs[shown], f.Side, f.Kind); in != nil {
			a.Open = in.Open
		}
		list = append(list, a)
	}
	return list
}
