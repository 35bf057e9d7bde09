package checker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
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

// downtimeMetrics are those that impact.MeasureUnseen knows.
var downtimeMetrics = []string{"write_downtime", "read_downtime", "delivery_downtime", "writes_stopped", "deliveries_stopped", "read_idle"}

// gapMetrics have the side of each metric that measures the gaps between two successes.
var gapMetrics = map[string]result.Side{
	"write_outage": result.WriteSide, "write_outage_partial": result.WriteSide, "write_unavailable": result.WriteSide,
	"read_outage": result.ReadSide, "read_outage_partial": result.ReadSide, "read_unavailable": result.ReadSide,
}

// measureUnseen is impact.MeasureUnseen for the clients and the phases that a check selects.
func (j *Judgement) measureUnseen(ref Ref, during, after string) result.Number {
	metric := ref.Metric.Name
	side, measuresGaps := gapMetrics[metric]
	if !measuresGaps && !slices.Contains(downtimeMetrics, metric) {
		return 0
	}

	var sel *selection
	incidents := j.incidents()
	switch {
	case ref.Scope.Kind == "fault":
		during = cmp.Or(during, ref.Scope.Name)
	case ref.Scope.Name != "":
		sel, _ = j.f.selectScope(ref.Scope)
		incidents = j.f.ledger.IncidentsOf(sel.scope())
	}

	when, _ := j.in.within(during, after)
	edges := j.in.edges()
	isInOtherPhase := func(in result.Incident) bool {
		return !hitsPhase(gap{sim.Time(in.From) * sim.Microsecond, sim.Time(in.To) * sim.Microsecond, in.Open}, when, edges)
	}
	selected := &result.Result{
		Metrics: j.metrics, Ledger: j.f.ledger.Outcomes(), Window: [2]result.Number{seconds(j.in.Warmup), seconds(j.in.Duration)},
		Incidents: slices.DeleteFunc(slices.Clone(incidents), isInOtherPhase),
	}
	if !measuresGaps {
		return impact.MeasureUnseen(selected, metric)
	}

	// A gap is open if it outlasts the load. Only the incidents tell whether it ended after that.
	isOpen := func(g gap) bool { return g.open && hitsPhase(g, when, edges) }
	if impact.FindOpen(selected, side) != nil && slices.ContainsFunc(j.listGaps(metric, sel), isOpen) {
		return result.Never
	}
	return 0
}

// listGaps returns the gaps of some clients that one of gapMetrics measures.
func (j *Judgement) listGaps(metric string, sel *selection) []gap {
	counted := j.all
	if !sel.all() {
		counted = j.f.count(j.found, sel)
	}

	of := counted.writes
	if gapMetrics[metric] == result.ReadSide {
		of = counted.reads
	}
	if strings.HasSuffix(metric, "_partial") {
		return slices.Concat(of.streams...)
	}
	return slices.Concat(of.full...)
}

// hitsPhase reports whether an outage lasted in some periods. It begins no earlier than its fault, although a message that was
// under way waits from before.
func hitsPhase(outage gap, when periods, edges []edge) bool {
	if outage.open {
		outage.to = never
	}
	if cause, ok := causeOf(outage, edges); ok && cause.at-outage.from <= reach {
		outage.from = max(outage.from, cause.at)
	}
	return when == nil || len(when.clip(outage.from, outage.to)) > 0
}
