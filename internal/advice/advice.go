// Package advice finds the mitigations that would have helped a run, by running them. A mitigation is advised only if
// it improves the ledger with three seeds, holds with all seeds of the report, and trades nothing more important for that.
//
// The package reads scenarios and results only. The caller runs the trials.
//
// It may import internal/explain and scenarios, and what stands below those in the tree of docs/architecture.md.
package advice

import (
	"iter"
	"slices"

	"github.com/mqsim/mqsim/internal/advice/migration"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// quickEvents bounds a quick search, in simulated events for one system.
	quickEvents = 16_000_000
	// maxMitigations is how many a full search reports for one problem in each of its two passes; see solve.
	maxMitigations = 3
)

// Trial is one rerun of the scenario.
type Trial struct {
	Set   []string // changes as in models.Cure; none for the baseline
	Seed  uint64
	Light bool // with the load lowered to Subject.LightRate
}

// Subject is a finished run and the means to repeat it.
type Subject struct {
	Result      *result.Result
	Mitigations []models.Cure // in order of preference
	// Safest is what models.Hardener returns. It is tried against a loss that the Mitigations leave.
	Safest []models.Cure
	// OtherSeeds are the further seeds of the report, on which a mitigation is judged too.
	OtherSeeds []uint64
	// Only, if set, limits the search to mitigations against these harms.
	Only []impact.Figure
	// OneProblem says that the caller pursues each side and each size of a downtime itself, as an audit does.
	OneProblem bool
	// Changes reports whether the overrides in set are valid and actually change the system's configuration.
	Changes func(set []string) bool
	// Same, if set, reports whether two sets of changes give the same system. Without it no mitigation is reduced.
	Same func(a, b []string) bool
	// Run returns the metrics and incidents of a trial, or nil if it was invalid or interrupted.
	Run func(Trial) *result.Result
	// LosesInPause reports whether the system, with changes that Changes has accepted, loses messages if its only fault is a pause of the primary.
	LosesInPause func(set []string, length sim.Time, seed uint64) bool
	// Prepare, if set, receives trials ahead of their calls of Run, so that it can run them in parallel.
	Prepare func([]Trial)
	// FallsBehind, if set, reports whether messages waited longer and longer up to the end of the load of a trial that has run.
	FallsBehind func(Trial) bool
	// OnLimit, if set, is called when a quick search leaves out a trial because its budget is spent.
	OnLimit func()
	// LightRate is the number of messages per second in a light trial, and LightShare its percentage of the full load.
	// Both are 0 if the load cannot be lowered.
	LightRate, LightShare result.Number
	// Processing is the longest time that a consumer needs for one message. A gap of that length is no stall.
	Processing result.Number
}

// search holds the state of one call of Find.
type search struct {
	Subject
	full     bool                        // try every candidate, without a budget
	spent    uint64                      // simulated events so far; see quickEvents
	trials   map[trialKey]*result.Result // the trials that have run; nil for an invalid one
	chance   result.Metrics              // see worstOfSeeds
	accepted map[string]bool             // see changes
	// mustRecover rejects the mitigations with which the cluster does not recover.
	mustRecover bool
}

// IsNeeded reports whether a run has a problem that deserves advice.
func IsNeeded(r *result.Result) bool {
	return r.Verdict != result.Invalid && (len(problems(r)) > 0 || erased.matters(r))
}

// Find returns the verified mitigations, those for the worst problem first. A quick search ends with the first one; a
// full search tries them all. One that only postpones its problem comes after all others, and a quick search returns
// one for a minor incident only if it finds no other. Each kind of loss gets a search of its own, and so do
// the longest outage and an outcome on which an expectation fails.
func Find(subject Subject, full bool) []result.Advice {
	r := subject.Result
	if r.Verdict == result.Invalid {
		return nil
	}
	s := &search{Subject: subject, full: full, trials: map[trialKey]*result.Result{{seed: r.Seed}: r}, accepted: map[string]bool{}}
	s.chance = s.worstOfSeeds()
	if len(s.Only) == 0 {
		return s.addForOutage(s.addForLosses(s.solveWorst()))
	}

	var out []result.Advice
	for _, harm := range s.Only {
		if !harm.IsLoss() {
			out = append(out, s.solve(slices.DeleteFunc(problems(r), func(o outcome) bool { return !harm.IsHelpedBy(o.metric) }))...)
		}
	}
	return s.addForLosses(out)
}

// addForLosses seeks a fix for each kind of loss that some advice leaves. Such a fix comes before those for other problems,
// unless consumers have received the messages.
func (s *search) addForLosses(out []result.Advice) []result.Advice {
	s.mustRecover = false
	for _, loss := range impact.ListLosses(s.Result) {
		isWanted := !s.OneProblem && (len(s.Only) == 0 || slices.Contains(s.Only, loss))
		if !isWanted || slices.ContainsFunc(out, loss.IsFixedBy) {
			continue
		}

		at := slices.IndexFunc(out, func(a result.Advice) bool { return !impact.IsAgainstLoss(&a) })
		if at < 0 || loss.Rank == impact.RankErased {
			at = len(out)
		}
		out = slices.Insert(out, at, s.solve([]outcome{outcomeOf(loss.Target())})...)
	}
	return out
}

// addForOutage seeks a fix for the longest outage, unless some advice shortens it. The search for a loss does not use up its budget.
func (s *search) addForOutage(out []result.Advice) []result.Advice {
	outage, ok := impact.FindOutage(s.Result)
	if !ok || s.OneProblem || slices.ContainsFunc(out, outage.IsFixedBy) {
		return out
	}

	if len(impact.ListLosses(s.Result)) > 0 {
		s.spent = 0
	}
	for _, a := range s.solve([]outcome{outcomeOf(outage.Metric)}) {
		if !slices.ContainsFunc(out, func(known result.Advice) bool { return known.For == a.For && slices.Equal(known.Set, a.Set) }) {
			out = append(out, a)
		}
	}
	return out
}

// solveWorst returns the mitigations for the worst problem that has any, and for those on which an expectation fails.
func (s *search) solveWorst() []result.Advice {
	r := s.Result

	// A cluster that never recovers is worse than any downtime. Only if no mitigation makes it recover are the others accepted.
	s.mustRecover = r.Stuck != ""
	out := s.solve(problems(r))
	if len(out) == 0 && s.mustRecover {
		s.mustRecover = false
		out = s.solve(problems(r))
	}
	for _, o := range unmet(r) {
		if !slices.ContainsFunc(out, func(a result.Advice) bool { return a.For == o.metric }) {
			out = append(out, s.solve([]outcome{o})...)
		}
	}
	return out
}

// solution is what one call of solve has found so far.
type solution struct {
	advised    [][]string      // the changes of the candidates that were accepted and are not minor
	best       []result.Advice // what solves a problem
	postponing []result.Advice // what only raises a limit that a growing backlog will reach again
	minor      []result.Advice // the fallback of a quick search; see isMinor
}

// covers reports whether a mitigation includes one that is advised already, which makes it redundant.
func (found *solution) covers(m models.Cure) bool {
	return slices.ContainsFunc(found.advised, func(set []string) bool { return includes(m.Set, set) })
}

// fixes reports whether a fix leaves nothing of a problem, so that it needs no plan.
func (found *solution) fixes(problem outcome) bool {
	return slices.ContainsFunc(found.best, func(a result.Advice) bool {
		return a.Plan == nil && a.For == problem.metric && a.Worst <= problem.noise
	})
}

// solve returns the mitigations for a list of problems, which must be in order of importance. It makes two passes over the
// list: the first tries the ordinary mitigations, the second the last resorts.
func (s *search) solve(list []outcome) []result.Advice {
	found := &solution{}
	for i, problem := range slices.Concat(list, list) {
		lastResorts := i >= len(list)
		count := 0
		for m := range s.candidates(problem, lastResorts) {
			if count == maxMitigations || (migration.IsPlan(m) && found.fixes(problem)) {
				break
			}
			solved := s.try(m, problem, found)
			if !solved {
				continue
			}
			if !s.full {
				return found.best
			}
			count++
		}
		// If no ordinary mitigation prevents the whole loss, preventing one of its causes comes before the lesser problems.
		if i == 0 && problem.metric == "lost" && len(found.advised) == 0 {
			found.best = s.againstOneCause(problem)
			if found.best != nil && !s.full {
				return found.best
			}
		}
	}
	out := slices.Concat(found.best, found.postponing)
	if len(out) == 0 {
		return found.minor
	}
	return out
}

// isMinor reports whether a quick search should go on after a mitigation, because it leaves a longer downtime.
func (s *search) isMinor(runs pairs, problem outcome) bool {
	return !s.full && runs[0].leavesLongerDowntime(problem)
}

// try takes a candidate through all checks, the cheapest first, and adds its final form to the solution if it passes them.
// It reports whether found.best has grown.
func (s *search) try(m models.Cure, problem outcome, found *solution) bool {
	if found.covers(m) {
		return false
	}
	runs := s.verify(m, problem)
	if runs == nil {
		return false
	}
	// One minor mitigation is enough, and a problem that comes and goes with the seed needs none.
	haveMinor := found.minor != nil
	if s.isMinor(runs, problem) && (haveMinor || problem.isMarginal(s.Result)) {
		return false
	}
	// With fewer changes, the mitigation may turn out to be redundant or minor after all.
	m, runs = s.reduce(m, runs, problem)
	if found.covers(m) || (haveMinor && s.isMinor(runs, problem)) {
		return false
	}
	m, runs = s.addCompanion(m, runs, problem)
	m, runs = s.guardAgainstPause(m, runs, problem)
	if runs == nil {
		return false
	}
	runs = s.confirm(m, runs, problem)
	if runs == nil {
		return false
	}
	runs = s.withAllSeeds(m, runs, problem)
	if runs == nil || runs.raiseWorseHarm(problem) {
		return false
	}
	return s.add(m, runs, problem, found)
}

// add files a mitigation that has passed all checks as best, postponing or minor. It reports whether it is among the best.
func (s *search) add(m models.Cure, runs pairs, problem outcome, found *solution) bool {
	minor := s.isMinor(runs, problem)
	if !minor {
		found.advised = append(found.advised, m.Set)
	}
	if m.RaisesLimit {
		if s.FallsBehind != nil && s.FallsBehind(Trial{Set: m.Set, Seed: s.Result.Seed}) {
			m = m.Noting("This only postpones the problem: the backlog is still growing when the load ends, so a longer run reaches the new limit too.")
			found.postponing = append(found.postponing, s.advise(m, runs, problem)...)
			return false
		}
		m = m.Noting("This only raises a limit: a longer fault or a larger backlog reaches the new limit too.")
	}
	advice := s.advise(m, runs, problem)
	if minor {
		found.minor = advice
		return false
	}
	found.best = append(found.best, advice...)
	return true
}

// candidates yields the ordinary mitigations, or the last resorts, that target a problem: the fixes, and then the plans.
// A brief disruption is worth no migration.
func (s *search) candidates(problem outcome, lastResorts bool) iter.Seq[models.Cure] {
	all := slices.DeleteFunc(slices.Clone(s.Mitigations), func(m models.Cure) bool { return m.LastResort != lastResorts || !s.targets(m, problem) })
	fixes := slices.DeleteFunc(slices.Clone(all), migration.IsPlan)
	plans := slices.DeleteFunc(all, func(m models.Cure) bool { return !migration.IsPlan(m) || s.isBrief(problem) })

	return func(yield func(models.Cure) bool) {
		for i, list := range [][]models.Cure{fixes, plans} {
			for m := range s.putBothSidesFirst(list, problem) {
				if !yield(m) {
					return
				}
			}
			if m, ok := s.combine(slices.Concat(fixes, list), problem); ok && !yield(m) {
				return
			}

			for _, m := range s.listSafest(problem) {
				// A change that the screening seeds do not need may be needed on another, so a second attempt keeps them all.
				if !lastResorts && migration.IsPlan(m) == (i > 0) && (!yield(m) || !yield(m.Whole())) {
					return
				}
			}
		}
	}
}

// listSafest returns the safest settings if a problem is a loss. Unread messages are none, although the metric skipped counts them.
func (s *search) listSafest(problem outcome) (list []models.Cure) {
	if !slices.ContainsFunc(impact.ListLosses(s.Result), func(f impact.Figure) bool { return f.Target() == problem.metric }) {
		return nil
	}

	for _, m := range s.Safest {
		m.Against = []string{problem.metric}
		list = append(list, m)
	}
	return list
}

// combine joins the mitigations that have each removed a part of a loss, which can have several causes. They must have been
// tried, because that part is read from their trials.
func (s *search) combine(tried []models.Cure, problem outcome) (models.Cure, bool) {
	var partial []models.Cure
	for _, m := range tried {
		combinable := s.Same != nil && problem.rank == rankLoss && m.Action.IsZero()
		hasMainChangeOf := func(other models.Cure) bool { return slices.Contains(m.Set, other.Set[0]) }
		if combinable && s.helpsInPart(m, problem) && !slices.ContainsFunc(partial, hasMainChangeOf) {
			partial = append(partial, m)
		}
	}

	if len(partial) < 2 {
		return models.Cure{}, false
	}
	return partial[0].Plus(partial[1:]...), true
}

// againstOneCause returns the effects of a mitigation that prevents one of several causes of a loss, or nil. With every
// seed it has to save about as many messages as were lost to the causes that it targets. Only mitigations that have been
// tried against the loss can qualify; see helpsInPart.
func (s *search) againstOneCause(loss outcome) []result.Advice {
	for _, m := range s.Mitigations {
		var targeted result.Number // messages
		for _, h := range s.Result.Harms {
			if h.Kind == result.HarmLost && slices.Contains(m.Needs, h.Cause) {
				targeted += result.Int(h.Count)
			}
		}
		eligible := s.Same != nil && targeted != 0 && !m.RaisesLimit && s.targets(m, loss)
		if !eligible || !s.helpsInPart(m, loss) {
			continue
		}
		var runs pairs
		for _, seed := range s.screening(loss) {
			p := pair{seed: seed, processing: s.Processing}
			p.before = s.run(Trial{Seed: seed})
			p.after = s.run(Trial{Set: m.Set, Seed: seed})
			if !p.isComplete() {
				break
			}
			saved := loss.of(p.before) - loss.of(p.after)
			if saved < nearlyAll(targeted) || p.harms(loss) {
				break
			}
			runs = append(runs, p)
		}
		if len(runs) == screeningSeeds {
			return s.advise(m.Noting("The remaining messages are lost for another reason."), runs, loss)
		}
	}
	return nil
}

// targets reports whether a mitigation is meant for an outcome, and the run shows one of the causes that it addresses.
func (s *search) targets(m models.Cure, o outcome) bool {
	if o == erased { // they are the consumed part of a loss
		o = outcomeOf("lost")
	}
	return len(m.Set) > 0 && slices.Contains(m.Against, o.metric) && (len(m.Needs) == 0 || shows(s.Result, o, m.Needs))
}

// helpsInPart reports whether a mitigation removed a tenth of a problem with the run's own seed, but not enough of it.
// It only looks that trial up, so it is false unless verify has run the mitigation.
func (s *search) helpsInPart(m models.Cure, problem outcome) bool {
	seed := s.Result.Seed
	light := s.lightLoadSuffices(problem)
	p := pair{
		before: s.trials[Trial{nil, seed, light}.key()],
		after:  s.trials[Trial{m.Set, seed, light}.key()],
	}
	return p.isComplete() && !p.improves(problem) && problem.of(p.after) < nearlyAll(problem.of(p.before))
}

// addCompanion adds its companion to a verified mitigation, if that prevents or clearly shortens a side effect of the
// mitigation. Otherwise it returns m and runs as they are.
func (s *search) addCompanion(m models.Cure, runs pairs, problem outcome) (models.Cure, pairs) {
	if m.Companion == nil || len(m.Companion.Set) == 0 || s.Same == nil {
		return m, runs
	}
	for _, metric := range m.Companion.Against {
		o := outcomeOf(metric)
		hasSideEffect := func(p pair) bool { return p.worsens(o) || (metric == "write_downtime" && p.servesFewer()) }
		if !hasSideEffect(runs[0]) {
			continue
		}
		both := m.Plus(*m.Companion)
		bothRuns := s.verify(both, problem)
		if bothRuns == nil {
			continue
		}
		shortened := o.isTime() && o.of(bothRuns[0].after) < curedTime.of(o.of(runs[0].after))
		if !hasSideEffect(bothRuns[0]) || shortened {
			return s.reduce(both, bothRuns, problem)
		}
	}
	return m, runs
}

// includes reports whether a set has all elements of another.
func includes(set, other []string) bool {
	return !slices.ContainsFunc(other, func(change string) bool { return !slices.Contains(set, change) })
}

// reduce drops each change of a verified mitigation that is in force already or is not needed, and returns the rest with
// its pairs. The first change is the main one: unless it is in force, it is dropped only if the rest is listed as a
// mitigation of its own against the problem.
func (s *search) reduce(m models.Cure, runs pairs, problem outcome) (models.Cure, pairs) {
	if s.Same == nil {
		return m, runs
	}
	for i := len(m.Set) - 1; i >= 0 && len(m.Set) > 1; i-- {
		rest := m.Only(slices.Delete(slices.Clone(m.Set), i, i+1))
		listed := slices.ContainsFunc(s.Mitigations, func(other models.Cure) bool {
			return slices.Equal(other.Set, rest.Set) && slices.Contains(other.Against, problem.metric)
		})
		inForce := s.Same(m.Set[i:i+1], nil) && s.Same(m.Set, rest.Set)
		if inForce {
			m = rest
		} else if (i > 0 || listed) && !m.Together {
			restRuns := s.verify(rest, problem, runs...)
			if restRuns != nil {
				m = rest
				runs = restRuns
			}
		}
	}
	return m, runs
}

// advise returns one entry for each outcome that a verified mitigation improves, that for the problem first. All entries
// carry the same trade-offs (Price) and remaining problems (Remains). It runs no trial.
func (s *search) advise(m models.Cure, runs pairs, problem outcome) []result.Advice {
	common := result.Advice{
		Action:   m.Action,
		TradeOff: m.TradeOff,
		Note:     m.Note,
		Plan:     migration.Describe(s.Result.Model, m),
		Widens:   runs[0].widens(),
		Stuck:    runs[0].after.Stuck != "",
	}
	common.Without, common.With = runs.measureWorst(s.Result)
	if common.Plan != nil { // the notes of its settings are steps on a running cluster
		own := m.Only(migration.Select(m.Set))
		common.Note = own.Note
	}
	for _, change := range m.Set {
		common.Set = append(common.Set, models.ChangePath(s.Result.System, change))
	}
	if slices.ContainsFunc(runs, func(p pair) bool { return p.light }) {
		common.Rate = s.LightRate
	}
	list := []result.Advice{runs.effect(common, problem)}
	for _, o := range problems(s.Result) {
		// A fault may meet other events with any change of timing, and do less harm by chance. Only what a mitigation
		// targets is credited to it.
		briefDowntime := o.isTime() && o.isMarginal(s.Result) && o.rank == rankDowntime
		marginal := o.isFringe(s.Result) || briefDowntime
		if o.metric != problem.metric && !marginal && runs.creditsOverall(m, o) {
			list = append(list, runs.effect(common, o))
		}
	}
	reported := func(metric string) bool {
		return slices.ContainsFunc(list, func(a result.Advice) bool { return a.For == metric || (a.Becomes != nil && a.Becomes.Metric == metric) })
	}
	tradeOffs, remains := runs.sideEffects(problem, reported)
	for i := range list {
		list[i].Price = tradeOffs
		list[i].Remains = remains
	}
	return list
}
