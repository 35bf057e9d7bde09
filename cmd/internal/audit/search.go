package audit

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file searches for fixes. It takes the problems in the order of sortProblems, and tests each candidate on top of the fixes that
// it has already accepted, so a report must list them in that order. If no single change prevents a loss, it tries the safest settings together.

// maxFixes bounds the fixes and migrations of one cluster.
const maxFixes = 12

// study is the state of the audit of one cluster.
type study struct {
	player     *player
	maxFixes   int
	plans      []*plan // the cluster as it is, and with each further fix
	fixes      []*fix  // fixes[i] turns plans[i] into plans[i+1]
	migrations []*fix
	failures   []*failure // the healthy run first
	// before and after are the outcomes of the failures without any fix and with all.
	before, after []outcome
	open          []problem // to be searched for a fix
	unsolved      []problem
	rejected      []rejection
	shorter       auditrecord.Advice
}

// problem is an intolerable effect of a failure.
type problem struct {
	failure int
	effect
	impact
	fixes int // how many were applied when the impact was measured
}

// fix is a verified mitigation with what it does to the problems.
type fix struct {
	*mitigation
	solved    []solved
	remaining []problem // with their impact afterwards
	caused    []problem // the cluster has them only with this fix
	attached  []problem // see study.attach
}

func (p problem) isSolvedBy(x *fix) bool {
	return slices.ContainsFunc(x.solved, func(one solved) bool { return one.failure == p.failure && one.effect == p.effect })
}

// solved is a problem that a fix removed or reduced, with the outcome of its failure afterwards.
type solved struct {
	problem
	after outcome
}

func (x *fix) problems() (list []problem) {
	for _, one := range x.solved {
		list = append(list, one.problem)
	}
	return list
}

func (s *study) latest() *plan { return s.plans[len(s.plans)-1] }

// newStudy returns a study in which nothing is simulated yet.
func newStudy(player *player, p *plan, maxFixes int) *study {
	s := &study{player: player, maxFixes: maxFixes, plans: []*plan{p}}
	for _, f := range p.failures() {
		if p.opt.only == nil || slices.Contains(p.opt.only, f.id) {
			s.failures = append(s.failures, &f)
		}
	}
	return s
}

// examine runs the healthy cluster and its failures, and looks for up to maxFixes fixes and migrations.
func examine(ctx context.Context, player *player, p *plan, maxFixes int) (*study, error) {
	s := newStudy(player, p, maxFixes)
	var err error
	if s.before, err = s.playAll(ctx); err != nil {
		return nil, err
	}

	if player.opt.Extent == auditrecord.Unfixed { // the problems still become findings, by which the gate knows a broken cluster
		s.after = s.before
		s.collectProblems()
		s.open, s.unsolved = nil, s.open
		return s, nil
	}

	// Each round solves the known problems, and then looks for those that they hid.
	for s.after = s.before; s.collectProblems(); {
		for len(s.open) > 0 {
			if err := s.solveNext(ctx); err != nil {
				return nil, err
			}
		}
		if s.after, err = s.playAll(ctx); err != nil {
			return nil, err
		}
	}

	if player.opt.Extent == auditrecord.Baseline {
		return s, nil
	}
	if !player.opt.Brief {
		err = s.shorten(ctx)
	}
	return s, cmp.Or(err, s.blameFixes(ctx), s.findMigrations(ctx))
}

// playAll runs the latest plan without a fault and, if clients can use it at all, with every failure.
func (s *study) playAll(ctx context.Context) ([]outcome, error) {
	healthy, err := s.player.play(ctx, s.latest(), s.failures[0])
	if err != nil {
		return nil, err
	}
	if healthy[0].unplayed.IsZero() {
		return s.player.play(ctx, s.latest(), s.failures...)
	}
	blocked := outcome{unplayed: i18n.T("the cluster does not work even without a failure")}
	return append(healthy, slices.Repeat([]outcome{blocked}, len(s.failures)-1)...), nil
}

// listProblems returns the problems of the latest outcomes.
func (s *study) listProblems() (list []problem) {
	for i, o := range s.after {
		for _, e := range s.failures[i].problemsIn(&o) {
			list = append(list, problem{i, e, o.effects[e], len(s.fixes)})
		}
	}
	return list
}

// collectProblems opens the problems of the present cluster that the latest outcomes show, and reports whether there are any.
func (s *study) collectProblems() bool {
	for _, p := range s.listProblems() {
		known := func(u problem) bool { return u.effect == p.effect && (u.failure == p.failure || u.failure == 0) }
		if s.existsNow(p) && !slices.ContainsFunc(s.unsolved, known) {
			s.open = append(s.open, p)
		}
		if p.symptom == skipped || (!p.symptom.isOutage() && p.run.Seed > 1) {
			s.latest().unsteady[course{s.failures[p.failure].id, p.timing}] = true
		}
	}
	return len(s.open) > 0
}

// blameFixes charges each problem that only the fixed cluster has to the first fix with which three seeds have it.
func (s *study) blameFixes(ctx context.Context) error {
	for _, p := range slices.DeleteFunc(s.listProblems(), s.existsNow) {
		for _, x := range s.fixes {
			f := x.plan.like(s.failures[p.failure]).timed(p.timing)
			outcomes, err := s.player.run(ctx, trial{x.plan, f, 1}, trial{x.plan, f, 2}, trial{x.plan, f, 3})
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(outcomes, func(o outcome) bool { return !f.intolerable(p.symptom, o.effects[p.effect]) }) {
				x.caused = append(x.caused, p)
				break
			}
		}
	}
	return nil
}

// sortProblems puts those of the healthy cluster first, then losses, then outages that last until repair, then
// other outages, then objections, each by how common the failure is.
// Loss through a lost disk precedes other loss: the replicas that it requires usually prevent both.
// Lagging followers follow the outages, because min.insync.replicas can be raised only when all topics have enough replicas.
func (s *study) sortProblems(list []problem) {
	rank := func(p problem) int {
		switch {
		case p.symptom.isObjection():
			return 6
		case p.failure == 0:
			return 0
		case s.failures[p.failure].lagging:
			return 5
		case p.symptom.isLoss() && s.failures[p.failure].losesDisk():
			return 1
		case p.symptom.isLoss():
			return 2
		case p.size.IsNever():
			return 3
		}
		return 4
	}
	slices.SortStableFunc(list, func(a, b problem) int { return cmp.Or(rank(a)-rank(b), a.failure-b.failure) })
}

// solveNext takes the most important open problem, and either applies a fix for it or gives it up.
func (s *study) solveNext(ctx context.Context) error {
	s.sortProblems(s.open)
	p := s.open[0]
	if len(s.fixes) < s.maxFixes && !s.isHopeless(p) {
		// The fix may also solve what was given up, or make another one work.
		found, err := s.findSolution(ctx, p, slices.Concat(s.open, s.unsolved), fixScope)
		if err != nil {
			return err
		}
		if found != nil {
			s.plans, s.fixes = append(s.plans, found.plan), append(s.fixes, found)
			s.open, s.unsolved = found.remaining, nil
			return nil
		}
	}
	s.open, s.unsolved = s.open[1:], append(s.unsolved, p)
	return nil
}

// findSolution returns the first mitigation that helps against a problem, measured against some problems; nil if there is none.
func (s *study) findSolution(ctx context.Context, p problem, all []problem, within scope) (*fix, error) {
	candidates, safest, err := s.latest().mitigations(p, s.failures[p.failure], within)
	if err != nil {
		return nil, err
	}

	tried := map[string]bool{}
	solve := func(list ...models.Cure) (*mitigation, error) { return s.findMitigation(ctx, p, list, within, tried) }
	found, err := solve(candidates...)
	for i := 0; i < len(safest) && found == nil && err == nil; i++ {
		found, err = findSafest(safest[i], solve)
	}
	if found == nil || err != nil {
		return nil, err
	}
	return s.remeasure(ctx, found, all)
}

// findSafest solves a problem with the safest settings, and drops each one that is not needed, except the first.
func findSafest(m models.Cure, solve func(...models.Cure) (*mitigation, error)) (*mitigation, error) {
	found, err := solve(m)
	for i := len(m.Set) - 1; i > 0 && found != nil && err == nil && !m.Together; i-- {
		var smaller *mitigation
		rest := m.Only(slices.Delete(slices.Clone(m.Set), i, i+1))
		smaller, err = solve(rest)
		if smaller != nil {
			m, found = rest, smaller
		}
	}
	return found, err
}

// isHopeless reports whether the search has just failed for the same effect with the same cause. The cause of an objection
// says too little for that: pause_minority can end the split after a network partition, and not that after a freeze.
func (s *study) isHopeless(p problem) bool {
	return !p.symptom.isObjection() && slices.ContainsFunc(s.unsolved, func(u problem) bool { return s.isAlike(u, p) })
}

// isAlike reports whether two problems are the same effect with the same cause, in failures of the same sort.
func (s *study) isAlike(p, other problem) bool {
	a, b := s.failures[p.failure], s.failures[other.failure]
	return p.effect == other.effect && p.cause().Blocker == other.cause().Blocker && a.zone == b.zone && a.losesDisk() == b.losesDisk() &&
		a.takesSeveral() == b.takesSeveral() && a.lagging == b.lagging
}

// remeasure runs the failures of some problems with a mitigation, and credits it with those that it solves or shortens.
func (s *study) remeasure(ctx context.Context, m *mitigation, problems []problem) (*fix, error) {
	var failures []*failure
	for _, p := range problems {
		failures = append(failures, s.failures[p.failure])
	}
	outcomes, err := s.player.play(ctx, m.plan, failures...)
	if err != nil {
		return nil, err
	}

	x := &fix{mitigation: m}
	for i, p := range problems {
		o := outcomes[i]
		now := o.effects[p.effect]
		if !o.unplayed.IsZero() && now.run == nil { // the run proves nothing, so the problem stands as it was
			now = p.impact
		}

		remains := s.failures[p.failure].intolerable(p.symptom, now)
		shorter := p.symptom.isOutage() && isClearlyShorter(now.size, p.size)
		if !remains || shorter {
			x.solved = append(x.solved, solved{p, o})
		}
		if remains {
			x.remaining = append(x.remaining, problem{p.failure, p.effect, now, len(s.fixes) + 1})
		}
	}
	return x, nil
}

// shorten looks for a setting that shortens the longest outage that is no problem, if it lasts more than ten seconds.
func (s *study) shorten(ctx context.Context) error {
	worst := problem{impact: impact{size: result.Int(10)}}
	for i, o := range s.after {
		f := s.failures[i]
		isUnsolved := slices.ContainsFunc(s.unsolved, func(p problem) bool { return p.failure == i && !p.symptom.isObjection() })
		if f.inherent || f.planned || f.lossOnly || isUnsolved {
			continue
		}
		for _, e := range o.sorted() {
			if x := o.effects[e]; e.symptom != joins && x.size.Whole() > worst.size.Whole()+1 { // among equals, the most common failure
				worst = problem{i, e, x, len(s.fixes)}
			}
		}
	}
	if worst.run == nil || len(s.fixes) == s.maxFixes {
		return nil
	}
	candidates, _, err := s.latest().mitigations(worst, s.failures[worst.failure], tuningScope)
	if err != nil {
		return err
	}
	found, err := s.findMitigation(ctx, worst, candidates, tuningScope, map[string]bool{})
	if found == nil {
		return err
	}
	format := i18n.Msg("cuts the wait of messages for their consumers from %s to %s %s. Trade-off: %s")
	measure := func(o outcome) result.Number { return o.effects[worst.effect].size }
	if worst.symptom == writes {
		format = "cuts the write downtime from %s to %s %s. Trade-off: %s"
		measure = func(o outcome) result.Number { return o.downtime.Writes }
	}

	before := measure(s.after[worst.failure])
	var left result.Number
	for _, o := range found.after {
		left = max(left, measure(o))
	}
	s.shorter = auditrecord.Advice{
		Change: i18n.List(spelt(found.edits)), At: found.edits[0].current[0].At,
		Why: i18n.Textf(format, duration(before), duration(left), s.latest().like(s.failures[worst.failure]).condition(), found.tradeOff),
	}
	s.shorter.Why = i18n.Join(sliceutil.AppendNew([]result.Text{s.shorter.Why}, found.declared.Note), ". ")
	return nil
}
