package checker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file keeps a downtime whose end the run has not seen from meeting an upper bound.

// evalAtWorst answers a check that holds for the measured values again, with each downtime as long as it may have lasted.
func (e Expectation) evalAtWorst(measured checkResult, lookup lookupFunc, judgementOf func(Ref) *Judgement) checkResult {
	for _, downtime := range e.Refs() {
		unseen := judgementOf(downtime).measureUnseen(downtime, e.During, e.After)
		raised := func(ref Ref, during, after string) (result.Number, bool, i18n.Text) {
			value, ok, why := lookup(ref, during, after)
			switch {
			case ref != downtime:
			case unseen.IsNever():
				value = result.Never
			default:
				value += unseen
			}
			return value, ok, why
		}

		switch {
		case unseen == 0 || e.eval(raised).pass:
		case downtime == e.Left:
			return checkResult{actual: i18n.Textf("at least %s", measured.actual.En)}
		default:
			return checkResult{actual: i18n.Textf("%s or more", measured.actual.En)}
		}
	}
	return measured
}

// measureUnseen returns for how much longer than a metric says its outages may have lasted, for the clients and the phases that a
// check selects. It is Never if no success ended one of them.
func (j *Judgement) measureUnseen(ref Ref, during, after string) result.Number {
	side, ok := findSide(ref.Metric)
	if !ok {
		return 0
	}

	g := j.all
	switch {
	case ref.Scope.Kind == "fault":
		during = cmp.Or(during, ref.Scope.Name)
	case ref.Scope.Name != "":
		g = j.byScope[ref.Scope]
	}
	when, _ := j.in.within(during, after)

	s := g.serviceOf(side)
	failed, passed := g.countFinalSends()
	outages, isUnrecovered := slices.Concat(s.Outages, s.Trailing), failed > 0
	if strings.HasSuffix(ref.Metric.Name, "_stopped") {
		outages, isUnrecovered = s.Stops, failed > 0 && passed == 0
	}
	if side == result.WriteSide && isUnrecovered && when.has(j.in.Ended) {
		return result.Never
	}

	var unseen sim.Time
	edges := j.in.edges()
	for _, o := range outages {
		if hitsPhase(&o, when, edges) {
			unseen = max(unseen, o.Unseen)
		}
	}
	return seconds(unseen)
}

// countFinalSends counts the sends of the selection after the drain.
func (g *gauge) countFinalSends() (failed, passed int64) {
	for _, s := range g.h.FinalSends {
		if g.sel.missed(&workload.Miss{Producer: uint16(s.Producer), Part: s.Part}) {
			failed += flag(s.Failed)
			passed += flag(!s.Failed)
		}
	}
	return failed, passed
}

// hitsPhase reports whether an outage lasted in some periods. It begins no earlier than its fault, although a message that was
// under way waits from before.
func hitsPhase(o *outage.Outage, when periods, edges []edge) bool {
	lasted := period{o.From, o.To}
	if o.IsOpen() {
		lasted.to = never
	}
	if cause, ok := causeOf(lasted, edges); ok && cause.at-lasted.from <= reach {
		lasted.from = max(lasted.from, cause.at)
	}
	return when == nil || len(when.clip(lasted.from, lasted.to)) > 0
}
