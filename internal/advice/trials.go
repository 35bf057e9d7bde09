package advice

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file runs the trials of a search, on the seeds that screen and then confirm a mitigation.

// trialKey is a Trial in comparable form.
type trialKey struct {
	set   string // the changes, one a line; empty for the baseline
	seed  uint64
	light bool
}

func (t Trial) key() trialKey { return trialKey{strings.Join(t.Set, "\n"), t.Seed, t.Light} }

// run returns the result of a trial. It returns nil if the trial is invalid, or if it has not run yet and a quick search
// has spent its budget.
func (s *search) run(t Trial) *result.Result {
	_, cached := s.trials[t.key()]
	if cached || s.full || s.spent < quickEvents {
		return s.runAtAnyCost(t)
	}
	if s.OnLimit != nil {
		s.OnLimit()
	}
	return nil
}

// runAtAnyCost is run without the limit. A trial is simulated once at most, and its events are then added to s.spent.
func (s *search) runAtAnyCost(t Trial) *result.Result {
	r, cached := s.trials[t.key()]
	if !cached {
		r = s.Run(t)
		s.trials[t.key()] = r
		if r != nil {
			s.spent += r.EventsTotal
		}
	}
	return r
}

// lightLoadSuffices reports whether a light load shows a problem as the full load does, so that the cheaper trials can
// screen its mitigations. The first call runs the light baseline.
func (s *search) lightLoadSuffices(problem outcome) bool {
	if s.LightRate == 0 {
		return false
	}
	r := s.run(Trial{Seed: s.Result.Seed, Light: true})
	if r == nil {
		return false
	}
	got := problem.of(r)
	want := problem.of(s.Result)
	if !problem.isTime() { // a count shrinks with the load
		want = want.Share(s.LightShare)
	}
	return problem.matters(r) && got >= clearlyLess.of(want) && got <= clearlyMore.of(want)
}

// verify runs a mitigation with each screening seed, and returns the pairs, that of the run's own seed first. They may be
// light; see confirm. It returns nil as soon as a trial is missing or shows that the mitigation is no advice against the problem.
//
// If m is a part of a larger mitigation, larger has the pairs of that one, and m has to do as well with each seed.
func (s *search) verify(m models.Cure, problem outcome, larger ...pair) (runs pairs) {
	if !s.changes(m.Set) {
		return nil
	}
	light := s.lightLoadSuffices(problem)
	for i, seed := range s.screening(problem) {
		p := pair{seed: seed, light: light, drops: m.Drops, processing: s.Processing, chance: s.estimateChance(runs)}
		// The mitigation runs first: if that trial rules it out, the baseline need not run.
		p.after = s.run(Trial{m.Set, seed, light})
		if p.after == nil {
			return nil
		}
		worseThanLarger := len(larger) > 0 && !pairs(larger).matchedBy(p.after, i, m)
		if worseThanLarger || (s.mustRecover && p.after.Stuck != "") {
			return nil
		}
		p.before = s.run(Trial{nil, seed, light})
		if !p.solves(problem) || p.movesWait(m, problem) {
			return nil
		}
		runs = append(runs, p)
	}
	if !runs.improve(problem) {
		return nil
	}
	return runs
}

// changes is Subject.Changes, which may accept the same edits only once. A candidate can be verified twice.
func (s *search) changes(set []string) bool {
	key := strings.Join(set, "\n")
	if _, asked := s.accepted[key]; !asked {
		s.accepted[key] = s.Changes(set)
	}
	return s.accepted[key]
}

// confirm repeats at the full load the light pairs that a report would quote: that of the run's own seed, and those that
// show more than the pairs repeated before them. It ignores the budget, and returns nil if the mitigation fails there.
// Pairs at the full load are returned as they are.
func (s *search) confirm(m models.Cure, screened pairs, problem outcome) pairs {
	if !screened[0].light {
		return screened
	}
	helped := slices.DeleteFunc(problems(s.Result), func(o outcome) bool { return !screened.credits(m, o) })
	// After the run's own seed come those with the most left of the problem, which may make the others unnecessary.
	order := make([]int, len(screened))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order[1:], func(a, b int) int { return problem.of(screened[b].after).Cmp(problem.of(screened[a].after)) })
	runs := slices.Clone(screened)
	var repeated []int
	for _, i := range order {
		if i > 0 && !screened.adds(i, repeated, helped) {
			continue
		}
		p := &runs[i]
		p.light = false
		p.after = s.runAtAnyCost(Trial{Set: m.Set, Seed: p.seed})
		p.before = s.runAtAnyCost(Trial{Seed: p.seed})
		if !p.solves(problem) {
			return nil
		}
		repeated = append(repeated, i)
	}
	if !runs.improve(problem) {
		return nil
	}
	return runs
}
