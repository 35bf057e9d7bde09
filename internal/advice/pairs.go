package advice

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file judges a change over all seeds on which it was tried.

// pairs are the pairs of all seeds, the run's own first.
type pairs []pair

// credits reports whether a mitigation is against an outcome, and improves it.
func (ps pairs) credits(m models.Cure, o outcome) bool {
	return slices.Contains(m.Against, o.metric) && ps.improve(o)
}

// matchedBy reports whether a run with a part of a mitigation, and the seed of pair i, has all that the whole is credited
// with, no further harm, and no longer downtime on either side. A change is thus never kept for a gain that the advice does not state.
func (ps pairs) matchedBy(r *result.Result, i int, m models.Cure) bool {
	againstDowntime := slices.Contains(m.Against, "write_downtime") || slices.Contains(m.Against, "read_downtime")
	var worst result.Number // of all seeds, since a timer's phase decides that of one
	for _, p := range ps {
		worst = max(worst, measureDowntime(p.after))
	}
	if againstDowntime && measureDowntime(r) > farMore.of(worst)+impact.BriefStop {
		return false
	}

	return !slices.ContainsFunc(outcomes, func(o outcome) bool {
		return pair{before: ps[i].after, after: r}.worsens(o) && (ps.credits(m, o) || pair{before: ps[i].before, after: r}.worsens(o))
	})
}

// improve reports whether an outcome improves with every seed, and by at least two fifths over all. What remains with
// any seed has to be clearly less than the figure in the report.
func (ps pairs) improve(o outcome) bool {
	if own := ps[0]; o.isTime() && !own.leavesOnlyOther(o) && own.left(o) > clearlyLess.of(o.of(own.before)) { // it has only slipped below the noise
		return false
	}
	var before, after result.Number
	for _, p := range ps {
		if !p.improves(o) || (!p.leavesOnlyOther(o) && p.left(o) > max(o.noise, clearlyLess.of(o.of(ps[0].before)))) {
			return false
		}
		before, after = before+o.of(p.before), after+p.left(o)
	}
	return o.matters(ps[0].before) && ((after <= curedMeanTime.of(before) && (o.isTime() || after <= curedMeanCount.of(before))) || ps[0].leavesOnlyOther(o))
}

// price lists every outcome that got worse with the run's own seed, however few messages it concerns, and the costs with
// that seed. It adds the outcomes that got worse only with another seed and then exceed the figure in the report.
func (ps pairs) price() (list []result.Change) {
	for _, o := range outcomes {
		exact := o
		if !o.isTime() {
			exact.noise = 0
		}
		for i, p := range ps {
			if p.light {
				continue
			}
			change := p.change(o)
			if idle := idleBefore(o, ps[0].before); idle > change.Before {
				change.Before = idle
				if !exceeds(change.After, idle) {
					continue
				}
			}
			if i > 0 {
				change.Seed = p.seed
			}
			if (i == 0 && (p.worsens(exact) || (o.rank == rankDowntime && change.After-change.Before > o.noise))) ||
				(p.worsens(o) && (pair{before: ps[0].before, after: p.after}).worsens(o)) {
				list = append(list, change)
				break
			}
		}
	}
	return append(list, ps[0].price()...)
}

// adds reports whether the pair i shows something that the pairs of other seeds do not: an outcome that gets worse, or a
// problem of which a quarter more remains.
func (ps pairs) adds(i int, others []int, problems []outcome) bool {
	return slices.ContainsFunc(outcomes, func(o outcome) bool {
		return ps[i].worsens(o) && !slices.ContainsFunc(others, func(k int) bool { return ps[k].worsens(o) })
	}) || slices.ContainsFunc(problems, func(o outcome) bool {
		return !slices.ContainsFunc(others, func(k int) bool { return o.of(ps[i].after) <= clearlyMore.of(o.of(ps[k].after)) })
	})
}

// effect completes an advice with the figures of one outcome.
func (ps pairs) effect(a result.Advice, o outcome) result.Advice {
	a.For, a.Before, a.After, a.Open = o.metric, o.of(ps[0].before), o.of(ps[0].after), o.open(ps[0].before)
	a.Becomes, a.Gap = ps[0].becomes(o), ps[0].gap(o)
	if a.Becomes != nil && !ps.confirmCost(*a.Becomes) {
		a.Becomes = nil
	}
	for _, p := range ps {
		a.Seeds = append(a.Seeds, p.seed)
		if p.light {
			a.LightSeeds = append(a.LightSeeds, p.seed)
		} else {
			a.Worst = max(a.Worst, p.left(o))
		}
	}
	return a
}

// idleBefore returns for how long consumers received nothing without a mitigation. They may have been idle because writes
// were down, so read downtime with the mitigation is compared with that, not with zero. It returns 0 for any other outcome.
func idleBefore(o outcome, before *result.Result) result.Number {
	if o.metric != "read_downtime" {
		return 0
	}
	return before.Metrics["delivery_downtime"]
}

// sideEffects returns what a mitigation makes worse and what it leaves, apart from the outcomes that are reported as its
// effects. A change with Seed 0 is one of the run's own seed.
func (ps pairs) sideEffects(problem outcome, reported func(metric string) bool) (tradeOffs, remains []result.Change) {
	own := ps[0]
	tradeOffs = slices.DeleteFunc(ps.price(), func(c result.Change) bool { return (c.Seed == 0 && reported(c.Metric)) || !ps.confirmCost(c) })
	for _, o := range outcomes {
		if reported(o.metric) {
			continue
		}
		gap := own.gap(o)
		if gap != nil {
			remains = append(remains, *gap)
			continue
		}
		c := own.change(o)
		c.Before = max(c.Before, idleBefore(o, own.before))
		c.Worst = ps.worseWithOthers(o)

		// Slow service is negligible if it is brief, unless it takes the place of the problem, or if a longer kind covers it.
		sameSide := problem.isTime() && o.side() == problem.side()
		replacesProblem := sameSide && c.After > max(problem.of(own.after), most.of(problem.of(own.before)))
		negligible := (o.isFringe(own.after) && !replacesProblem) || o.isShorterKind(own.after)
		listed := slices.ContainsFunc(tradeOffs, func(other result.Change) bool { return other.Metric == o.metric && other.Seed == 0 })
		switch {
		case c.After == 0:
			remains = append(remains, ps.movedLoss(o)...)
		case negligible || listed: // nothing to add
		case exceeds(c.After, c.Before) && !own.onlyRegroups(o) && ps.confirmCost(c):
			tradeOffs = slices.Insert(tradeOffs, 0, c)
		default:
			c.Before = cmp.Or(o.of(own.before), c.Before) // the figure in the report, if that has this kind of slow service
			remains = append(remains, c)
		}
	}
	return tradeOffs, remains
}
