package advice

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file decides with which seeds a mitigation is tried.

// screeningSeeds is how many seeds every candidate has to pass. Only one that is about to be advised is run with the rest.
const screeningSeeds = 3

// screening returns the seeds that screen the candidates, the run's own, and those that have most of a problem.
func (s *search) screening(problem outcome) []uint64 {
	size := func(seed uint64) result.Number {
		if r := s.runUncounted(Trial{Seed: seed}); r != nil {
			return problem.of(r)
		}
		return 0
	}
	list := append([]uint64{s.Result.Seed}, s.OtherSeeds...)
	slices.SortStableFunc(list[1:], func(a, b uint64) int { return size(b).Cmp(size(a)) })
	for next := s.Result.Seed + 1; len(list) < screeningSeeds; next++ {
		// No mitigation can shorten a downtime that a seed does not have, so a few such seeds are passed over.
		isUseless := problem.isTime() && next <= s.Result.Seed+screeningSeeds && size(next) <= problem.noise
		if !slices.Contains(list, next) && !isUseless {
			list = append(list, next)
		}
	}
	return list[:screeningSeeds]
}

// withAllSeeds returns the runs of a screened mitigation with every seed of the report, at the full load; nil if it fails there.
func (s *search) withAllSeeds(m models.Cure, screened pairs, problem outcome) pairs {
	if len(s.OtherSeeds) == 0 {
		return screened
	}
	var trials []Trial
	for _, seed := range s.OtherSeeds {
		trials = append(trials, Trial{Seed: seed}, Trial{Set: m.Set, Seed: seed})
	}
	if s.Prepare != nil {
		s.Prepare(trials)
	}
	runs := slices.DeleteFunc(slices.Clone(screened), func(p pair) bool { return slices.Contains(s.OtherSeeds, p.seed) })
	for _, seed := range s.OtherSeeds {
		p := screened[0]
		p.seed, p.before, p.after = seed, s.runUncounted(Trial{Seed: seed}), s.runUncounted(Trial{Set: m.Set, Seed: seed})
		if p.before == nil || p.after == nil {
			return nil
		}
		runs = append(runs, p)
	}
	if !runs.helpOverall(problem) || runs.addLoss(problem) || runs.mean().harms(problem) {
		return nil
	}
	return runs
}

// runUncounted returns the result of a trial that the number of seeds bounds, and not the budget of the search.
func (s *search) runUncounted(t Trial) *result.Result {
	defer func(spent uint64) { s.spent = spent }(s.spent)
	return s.runAtAnyCost(t)
}

// worstOfSeeds returns the worst value of each outcome with any other seed, without a mitigation. Any change of timing moves
// such a value to other seeds, so that a single pair of runs cannot blame a mitigation for it.
func (s *search) worstOfSeeds() result.Metrics {
	most := result.Metrics{}
	for _, seed := range s.OtherSeeds {
		r := s.runUncounted(Trial{Seed: seed})
		for _, o := range outcomes {
			if r != nil {
				most[o.metric] = max(most[o.metric], o.of(r))
			}
		}
	}
	return most
}

// estimateChance returns what chance does without a mitigation. An audit has no other seeds, so the downtimes of the
// seeds that have screened the mitigation stand in for them.
func (s *search) estimateChance(screened pairs) result.Metrics {
	if !s.OneProblem {
		return s.chance
	}

	most := result.Metrics{}
	for _, p := range screened {
		for _, metric := range []string{"write_downtime", "read_downtime"} {
			most[metric] = max(most[metric], p.before.Metrics[metric])
		}
	}
	return most
}

// isChance reports whether an outcome is no worse with the mitigation than chance makes it without.
func (p pair) isChance(o outcome) bool {
	if o.rank == rankLoss {
		return o.of(p.after) <= chanceRise.of(p.chance[o.metric])
	}
	return o.of(p.after) <= clearlyMore.of(p.chance[o.metric])
}

// mean returns a pair with the mean of each outcome other than loss, in which chance has evened out.
func (ps pairs) mean() pair {
	mean := pair{before: &result.Result{Metrics: result.Metrics{}}, after: &result.Result{Metrics: result.Metrics{}}}
	for _, p := range ps {
		for _, o := range outcomes {
			if o.rank != rankLoss {
				mean.before.Metrics[o.metric] += o.of(p.before) / result.Number(len(ps))
				mean.after.Metrics[o.metric] += o.of(p.after) / result.Number(len(ps))
			}
		}
	}
	return mean
}

// addLoss reports whether a mitigation adds to a kind of loss that is not its problem: with some seed beyond what chance
// does, or by doubling it over all seeds.
func (ps pairs) addLoss(problem outcome) bool {
	return slices.ContainsFunc(outcomes, func(o outcome) bool {
		if o.rank != rankLoss || o.metric == problem.metric || ps[0].drops {
			return false
		}
		var before, after result.Number
		for _, p := range ps {
			if p.worsens(o) && !p.tolerates(o, problem) {
				return true
			}
			before, after = before+o.of(p.before), after+o.of(p.after)
		}
		return before > 0 && after > chanceRise.of(before)
	})
}

// raiseWorseHarm reports whether a mitigation clearly raises a harm that a report would name before its problem, both on the
// worst seed and over all. Chance can do either, but seldom both.
func (ps pairs) raiseWorseHarm(problem outcome) bool {
	return slices.ContainsFunc(targetable, func(o outcome) bool {
		var before, after, worstBefore, worstAfter result.Number
		for _, p := range ps {
			before, after = before+o.of(p.before), after+o.of(p.after)
			worstBefore, worstAfter = max(worstBefore, o.of(p.before)), max(worstAfter, o.of(p.after))
		}
		return before > 0 && ps[0].outweighs(o, problem) && after > clearlyMore.of(before) && worstAfter > clearlyMore.of(worstBefore)
	})
}

// outweighs reports whether an outcome matters at least as much as a problem: it is a loss, or lasts several times as long.
func (p pair) outweighs(o, problem outcome) bool {
	switch {
	case o == erased:
		return problem.rank != rankLoss
	case o.rank == rankLoss:
		return !p.drops
	}
	return o.isTime() && problem.isTime() && o.of(p.before) > dwarfing.of(problem.of(p.before))
}

// helpOverall reports whether a problem is clearly smaller over all seeds together. A single seed may gain nothing, since
// a change also moves the moments at which timers fire; the advice then states the worst value that remains.
func (ps pairs) helpOverall(problem outcome) bool {
	var before, after result.Number
	for _, p := range ps {
		before, after = before+problem.of(p.before), after+p.left(problem)
	}
	switch {
	case ps[0].leavesOnlyOther(problem):
		return true
	case problem.rank == rankLoss:
		return after <= curedLoss.of(before)
	case problem.isTime():
		return after <= curedTime.of(before)
	}
	return after <= curedMeanCount.of(before)
}

// creditsOverall reports whether a mitigation is credited with a further outcome. Beyond the seeds that screen it, that
// takes a gain with the run's own seed and over all. A loss that every seed has, and none with the mitigation, has not gone
// by chance, so it counts even if the mitigation is not meant for it.
func (ps pairs) creditsOverall(m models.Cure, o outcome) bool {
	if len(ps) == screeningSeeds {
		return ps.credits(m, o)
	}

	removesLoss := o.rank == rankLoss && !slices.ContainsFunc(ps, func(p pair) bool { return !o.matters(p.before) || o.matters(p.after) })
	return removesLoss || (ps[:1].credits(m, o) && ps.helpOverall(o))
}

// worseWithOthers returns the most that any seed has of an outcome with a mitigation, if that is clearly more than the
// run's own seed has; otherwise 0.
func (ps pairs) worseWithOthers(o outcome) (worst result.Number) {
	for _, p := range ps {
		if after := o.of(p.after); !p.light && after > clearlyMore.of(o.of(ps[0].after)) {
			worst = max(worst, after)
		}
	}
	return worst
}

// movedLoss returns the figures of the seed that has most of a loss with a mitigation, if the run's own seed had that loss
// without it.
func (ps pairs) movedLoss(o outcome) []result.Change {
	worst := ps.worseWithOthers(o)
	if o.rank != rankLoss || worst == 0 || !o.matters(ps[0].before) {
		return nil
	}
	p := ps[slices.IndexFunc(ps, func(p pair) bool { return !p.light && o.of(p.after) == worst })]
	c := p.change(o)
	c.Seed = p.seed
	return []result.Change{c}
}

// confirmCost reports whether a figure is worse over all seeds together, and clearly better with none. A change also moves
// the moments at which timers fire, so a single pair of runs cannot tell a cost from chance.
func (ps pairs) confirmCost(c result.Change) bool {
	var rise result.Number
	for _, p := range ps {
		before, after := max(p.before.Metrics[c.Metric], 0), max(p.after.Metrics[c.Metric], 0)
		if c.Better > 0 {
			before, after = after, before
		}

		if exceeds(before, after) {
			return false
		}
		rise += after - before
	}
	return rise > 0
}
