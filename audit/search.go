package audit

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// maxFixes ends a search in which fixes keep causing new problems.
const maxFixes = 12

// study is the state of the audit of one cluster.
type study struct {
	player   *player
	maxFixes int
	plans    []*plan    // the cluster as it is, and with each further fix
	fixes    []fix      // fixes[i] turns plans[i] into plans[i+1]
	failures []*failure // the healthy run first
	// before and after are the outcomes of the failures without any fix and with all. A failure that only the fixed
	// cluster can have has none before.
	before, after []outcome
	open          []problem // to be searched for a fix
	unsolved      []problem
	shorter       Advice
	restarts      int // see startOver
}

// problem is an intolerable effect of a failure.
type problem struct {
	failure int
	effect
	impact
	fixes int // how many were applied when the impact was measured
}

// fix is a verified mitigation.
type fix struct {
	id      string
	edits   []edit
	advice  result.Advice
	solved  []solved
	latency [2]result.Number // the median of the healthy run without and with it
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

// examine runs the healthy cluster and its failures, and looks for up to maxFixes fixes.
func examine(ctx context.Context, player *player, p *plan, maxFixes int) (*study, error) {
	s := &study{player: player, maxFixes: maxFixes, plans: []*plan{p}}
	s.addFailures(p)
	var err error
	if s.before, err = s.playAll(ctx); err != nil {
		return nil, err
	}
	// Each round solves the known problems, and then looks for those that they hid or that their fixes caused.
	for s.after = s.before; s.collectProblems(); {
		for len(s.open) > 0 {
			if err := s.solveNext(ctx); err != nil {
				return nil, err
			}
		}
		s.addFailures(s.latest())
		if s.after, err = s.playAll(ctx); err != nil {
			return nil, err
		}
	}
	if player.opt.Brief {
		return s, nil
	}
	return s, s.shorten(ctx)
}

// addFailures adds the failures of a plan that the study does not have yet.
func (s *study) addFailures(p *plan) {
	for _, f := range p.failures() {
		if p.opt.only != nil && !slices.Contains(p.opt.only, f.id) {
			continue
		}
		if !slices.ContainsFunc(s.failures, func(known *failure) bool { return known.id == f.id }) {
			s.failures = append(s.failures, &f)
		}
	}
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

// collectProblems opens the problems of the latest outcomes, and reports whether there are any.
func (s *study) collectProblems() bool {
	for i, o := range s.after {
		for _, e := range o.sorted() {
			p := problem{i, e, o.effects[e], len(s.fixes)}
			known := func(u problem) bool { return u.effect == e && (u.failure == i || u.failure == 0) }
			if s.failures[i].intolerable(e.symptom, p.impact) && !slices.ContainsFunc(s.unsolved, known) {
				s.open = append(s.open, p)
			}
		}
	}
	return len(s.open) > 0
}

// sortProblems puts those of the healthy cluster first, then losses, then outages that last until repair, then
// other outages, each by how common the failure is.
// Loss through a lost disk precedes other loss: the replicas that it requires usually prevent both.
// Lagging followers come last, because min.insync.replicas can be raised only when all topics have enough replicas.
func (s *study) sortProblems(list []problem) {
	rank := func(p problem) int {
		switch {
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
	var found *mitigation
	if len(s.fixes) < s.maxFixes && !s.isHopeless(p) {
		var err error
		if found, err = s.findMitigation(ctx, p, false); err != nil {
			return err
		}
	}
	if found == nil {
		s.open, s.unsolved = s.open[1:], append(s.unsolved, p)
		return nil
	}
	if s.replacesAFix(found) && s.restarts < maxRestarts {
		s.restarts++
		if done, err := s.startOver(ctx, *found); done || err != nil {
			return err
		}
	}
	return s.adopt(ctx, found)
}

// maxRestarts allows for a change of architecture that replaces an earlier one.
const maxRestarts = 3

// replacesAFix reports whether a mitigation may make an earlier fix pointless: it changes the architecture, or the same key.
func (s *study) replacesAFix(m *mitigation) bool {
	for _, x := range s.fixes {
		for _, earlier := range x.edits {
			if slices.ContainsFunc(m.edits, func(e edit) bool { return e.name == "mode" || e.repeats(earlier) }) {
				return true
			}
		}
	}
	return false
}

// startOver drops all fixes and begins with a mitigation, so that only those are found again that are still needed. It
// changes nothing and returns false if the mitigation solves no problem of the cluster as it is.
func (s *study) startOver(ctx context.Context, m mitigation) (done bool, err error) {
	if slaves := s.latest().topology("slaves"); slaves != s.plans[0].topology("slaves") && m.plan.topology("slaves") == slaves {
		m.set = append([]string{"slaves=" + slaves}, m.set...) // a mode relies on them
	}
	m.plan, m.edits = s.plans[0].apply(m.set, m.kind)
	if m.plan == nil {
		return false, nil
	}
	fresh := &study{
		player: s.player, maxFixes: s.maxFixes, restarts: s.restarts,
		plans: []*plan{s.plans[0]}, failures: s.failures[:len(s.before):len(s.before)], before: s.before, after: s.before,
	}
	fresh.collectProblems()
	if err := fresh.adopt(ctx, &m); err != nil || len(fresh.fixes[0].solved) == 0 {
		return false, err
	}
	*s = *fresh
	return true, nil
}

// adopt makes a mitigation the next fix.
func (s *study) adopt(ctx context.Context, found *mitigation) error {
	f := fix{id: found.id(), edits: found.edits, advice: found.advice}
	for i, plan := range []*plan{s.latest(), found.plan} {
		healthy, err := s.player.play(ctx, plan, s.failures[0])
		if err != nil {
			return err
		}
		f.latency[i] = healthy[0].runs[0].Metrics["p50"]
	}
	s.plans, s.fixes = append(s.plans, found.plan), append(s.fixes, f)
	s.open, s.unsolved = append(s.open, s.unsolved...), nil // the fix may solve these too, or make another one work
	return s.remeasure(ctx)
}

// isHopeless reports whether the search has just failed for the same effect with the same cause.
func (s *study) isHopeless(p problem) bool {
	return slices.ContainsFunc(s.unsolved, func(u problem) bool {
		a, b := s.failures[u.failure], s.failures[p.failure]
		return u.effect == p.effect && u.cause().Blocker == p.cause().Blocker && a.zone == b.zone && a.losesDisk() == b.losesDisk() &&
			a.takesSeveral() == b.takesSeveral() && a.lagging == b.lagging
	})
}

// remeasure runs the failures of the open problems with the latest fix, and credits the fix with those that it solved.
func (s *study) remeasure(ctx context.Context) error {
	var open []problem
	var failures []*failure
	for _, p := range s.open {
		failures = append(failures, s.failures[p.failure])
	}
	outcomes, err := s.player.play(ctx, s.latest(), failures...)
	if err != nil {
		return err
	}
	last := &s.fixes[len(s.fixes)-1]
	for i, p := range s.open {
		o := outcomes[i]
		now := o.effects[p.effect]
		remains := s.failures[p.failure].intolerable(p.symptom, now)
		if !o.unplayed.IsZero() && !remains { // the run proves nothing, so the problem stands as it was
			p.fixes = len(s.fixes)
			s.unsolved = append(s.unsolved, p)
			continue
		}
		shorter := !p.symptom.isLoss() && !now.size.IsNever() && (p.size.IsNever() || 3*now.size <= 2*p.size)
		if !remains || shorter {
			last.solved = append(last.solved, solved{p, o})
		}
		if remains {
			open = append(open, problem{p.failure, p.effect, now, len(s.fixes)})
		}
	}
	s.open = open
	return nil
}

// shorten looks for a setting that shortens the longest outage that is no problem, if it lasts more than ten seconds.
func (s *study) shorten(ctx context.Context) error {
	worst := problem{impact: impact{size: result.Int(10)}}
	for i, o := range s.after {
		f := s.failures[i]
		if f.inherent || f.planned || f.lossOnly || slices.ContainsFunc(s.unsolved, func(p problem) bool { return p.failure == i }) {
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
	found, err := s.findMitigation(ctx, worst, true)
	if found == nil {
		return err
	}
	format := i18n.Msg("cuts the read downtime from %s to %s %s. Trade-off: %s")
	if worst.symptom == writes {
		format = "cuts the write downtime from %s to %s %s. Trade-off: %s"
	}
	s.shorter = Advice{
		Change: i18n.List(spelt(found.edits)), At: found.edits[0].current[0].At,
		Why: i18n.Textf(format, duration(worst.size), duration(found.advice.Worst), s.latest().like(s.failures[worst.failure]).condition(), found.advice.TradeOff),
	}
	s.shorter.Why = i18n.Join(appendNew([]result.Text{s.shorter.Why}, found.advice.Note), ". ")
	return nil
}
