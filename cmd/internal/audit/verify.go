package audit

import (
	"context"
	"errors"
	"slices"

	"github.com/mqsim/mqsim/internal/advice"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// This file decides whether a candidate is recommended.

// rejection is a mitigation that helps against a problem, and the new loss for which it is not recommended.
type rejection struct {
	problem    problem
	mitigation *mitigation
	loss       result.Text
}

// findMitigation returns the first of some candidates that helps against a problem and brings no new loss, or nil. One with which
// the cluster does not recover is taken only if no other helps. It passes over those whose edits were tried, and adds to them.
func (s *study) findMitigation(ctx context.Context, p problem, candidates []models.Cure, within scope, tried map[string]bool) (*mitigation, error) {
	var fallback *mitigation
	for queue := candidates; len(queue) > 0; {
		c := queue[0]
		queue = queue[1:]
		m := s.newMitigation(p, c, candidates, within, tried)
		if m == nil {
			continue
		}
		helps, err := s.helps(ctx, p, m, hasBolder(candidates, c.Set))
		if _, refused := errors.AsType[scenarios.Problems](err); err != nil && !refused {
			return nil, err
		}
		if !helps || (fallback != nil && !m.recovers()) {
			continue
		}

		loss, err := s.findNewLoss(ctx, p, m)
		switch {
		case err != nil:
			return nil, err
		case !loss.IsZero():
			s.rejected = append(s.rejected, rejection{p, m, loss})
			if c.Companion != nil { // it may prevent that loss
				queue = slices.Concat([]models.Cure{c.Plus(*c.Companion)}, queue)
			}
		case m.recovers():
			return m, nil
		default:
			fallback = m
		}
	}
	return fallback, nil
}

// recovers reports whether the cluster recovers from the failure with every seed that has tested a mitigation.
func (m *mitigation) recovers() bool {
	return !slices.ContainsFunc(m.after, func(o outcome) bool { return o.runs[0].Stuck != "" })
}

// helps reports whether a mitigation improves a problem with three seeds, and then with all timings of its failure.
// With mustEnd, it is not enough that the problem gets shorter.
func (s *study) helps(ctx context.Context, p problem, m *mitigation, mustEnd bool) (bool, error) {
	f, first := s.failures[p.failure], p.run.Seed
	for _, seeds := range [][]uint64{{first}, {first + 1, first + 2}} { // most candidates fail with the first
		var trials []trial
		for _, seed := range seeds {
			trials = append(trials, trial{s.latest(), s.latest().like(f).timed(p.timing), seed}, trial{m.plan, m.plan.like(f).timed(p.timing), seed})
		}
		outcomes, err := s.player.run(ctx, trials...)
		if err != nil {
			return false, err
		}

		for pair := range slices.Chunk(outcomes, 2) {
			before, after := &pair[0], &pair[1]
			remains := f.intolerable(p.symptom, after.effects[p.effect])
			if !p.improves(before, after) || p.worsensService(before, after) || (mustEnd && remains) {
				return false, nil
			}
			m.before, m.after = append(m.before, *before), append(m.after, *after)
		}
	}

	x, err := s.remeasure(ctx, m, []problem{p})
	return err == nil && len(x.solved) > 0, err
}

// improves reports whether a problem is gone after a change, or is an outage that is clearly shorter. Losing fewer messages is no fix.
func (p problem) improves(before, after *outcome) bool {
	was, is := before.effects[p.effect].size, after.effects[p.effect].size
	if was == 0 { // this seed does not have the problem
		was = p.size
	}
	return after.unplayed.IsZero() && (is == 0 || (p.symptom.isOutage() && isClearlyShorter(is, was)))
}

// isClearlyShorter reports whether an outage is at least a third shorter than another. The phase of a timer changes less.
func isClearlyShorter(outage, other result.Number) bool {
	return !outage.IsNever() && (other.IsNever() || 3*outage <= 2*other)
}

// worsensService reports whether a change only moves an outage to other clients, or keeps fewer than half as many messages.
// Short of that, a longer outage is a cost of preventing a loss.
func (p problem) worsensService(before, after *outcome) bool {
	if !before.unplayed.IsZero() {
		return false
	}

	isMovedTo := func(clients ...symptom) bool {
		is := after.worst(clients...)
		return is != 0 && isClearlyShorter(before.worst(clients...), is) && !isClearlyShorter(is, p.size)
	}
	if p.symptom.isOutage() && (isMovedTo(writes) || isMovedTo(reads, joins)) {
		return true
	}
	return 2*measureKeptRate(after.runs[0]) < measureKeptRate(before.runs[0])
}

// measureKeptRate returns how many messages per second were acknowledged and not lost. Runs differ in their length.
func measureKeptRate(r *result.Result) result.Number {
	return (r.Metrics["acked"] - r.Metrics["lost"]) / result.Number(max(r.Window[1].Whole(), 1))
}

// listNewLosses returns the losses of those kinds of topics that lost no message before a change. An expiry excuses no other loss.
func (o *outcome) listNewLosses(before *outcome) []effect {
	return slices.DeleteFunc(o.sorted(), func(e effect) bool {
		had := func(s symptom) bool { return before.effects[effect{e.kind, s}].size > 0 }
		return !before.unplayed.IsZero() || !e.symptom.isLoss() || had(e.symptom) || had(lost) || had(skipped)
	})
}

// findNewLoss describes a loss that a mitigation brings in any failure of the audit, and returns the zero Text if it brings none.
func (s *study) findNewLoss(ctx context.Context, p problem, m *mitigation) (result.Text, error) {
	if p.failure == 0 && p.symptom.isOutage() { // a cluster that does not work has nothing to lose
		return result.Text{}, nil
	}

	failures := slices.DeleteFunc(slices.Clone(s.failures), func(f *failure) bool { return f.inherent })
	for _, detection := range m.declared.Detections {
		failures = append(failures, m.plan.briefFreeze(detection+advice.FailoverTime))
	}
	with, err := s.player.play(ctx, m.plan, failures...)
	if err != nil {
		return result.Text{}, err
	}

	for i, f := range failures {
		if f == s.failures[p.failure] {
			for _, o := range m.after {
				with[i].merge(o)
			}
		}
		losses, err := s.selectNewLosses(ctx, f, &with[i])
		if err != nil {
			return result.Text{}, err
		}
		if len(losses) > 0 {
			loss := problem{effect: losses[0], impact: with[i].effects[losses[0]]}
			return i18n.Textf(clauses, f.condition(), loss.sentence(m.plan)), nil
		}
	}
	return result.Text{}, nil
}

// selectNewLosses returns the losses of an outcome that the latest plan does not have in a failure.
func (s *study) selectNewLosses(ctx context.Context, f *failure, with *outcome) ([]effect, error) {
	if !f.loses(with) {
		return nil, nil
	}
	played, err := s.player.play(ctx, s.latest(), f)
	if err != nil {
		return nil, err
	}
	without := &played[0]
	losses := with.listNewLosses(without)
	if len(losses) == 0 {
		return nil, nil
	}

	// Any change of timing moves a loss from one seed to another.
	f = s.latest().like(f).timed(with.effects[losses[0]].timing)
	others, err := s.player.run(ctx, trial{s.latest(), f, 2}, trial{s.latest(), f, 3})
	for _, o := range others {
		without.merge(o)
	}
	return with.listNewLosses(without), err
}

// wordNoFix says why some problems have neither a fix nor a migration.
func (s *study) wordNoFix(problems []problem) result.Text {
	for _, r := range slices.Backward(s.rejected) { // the last was tested with the most fixes
		if slices.ContainsFunc(problems, func(p problem) bool { return s.isAlike(p, r.problem) }) {
			change := i18n.List(spelt(r.mitigation.edits))
			if migration := s.plans[0].describeMigration(r.mitigation.declared); migration != nil {
				change = migration.Goal
			}
			return i18n.Textf("A change that would help (%s) is not recommended, because it brings a new loss: %s.", change, r.loss)
		}
	}
	return i18n.T("None of the simulated changes helps.")
}
