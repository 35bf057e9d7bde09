package runner

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/explain/reasons"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file decides which steps a run keeps for the critical paths of its outages. A first run keeps those of the periods
// in which a client waits. If the checker then finds an outage at another time, a replay records its steps.

const (
	// spareSteps is how many steps a run without faults records beyond one for each message. Load alone seldom causes an
	// outage, so it records only what is small beside its history.
	spareSteps = 1 << 18
	// mostSteps keeps the numbers of steps within 32 bits.
	mostSteps = 1<<31 - 1<<24
	// waitMargin is for how long before and after a wait the steps are kept.
	waitMargin = sim.Second
)

// wholeSteps is how many steps are kept without thinning, at 16 bytes each. Tests lower it.
var wholeSteps = 1 << 20

// period is a part of a run, on the clock of the history.
type period struct{ from, to sim.Time }

// expectsOutages reports whether the first run should record its steps. A picture needs a replay in any case.
func (x *execution) expectsOutages() bool {
	return !x.how.plain && !x.how.picture && (x.disturbed() || x.unpaced())
}

func (x *execution) disturbed() bool { return len(x.sc.Faults)+len(x.sc.Operations) > 0 }

// limitSteps frees the steps that no critical path is expected to need. It is called between events.
func (x *execution) limitSteps() {
	n := x.w.Steps()
	if n < x.limitedAt+len(sim.StepPiece{}) || x.live != nil {
		return
	}
	x.limitedAt = n
	switch {
	case n > mostSteps || (!x.repeats && !x.disturbed() && n > spareSteps+x.driver.History().Messages()):
		discardSteps(x.w)
	case n <= wholeSteps:
	case x.atStart.meters == nil: // no outage begins during the setup
		x.w.ThinSteps(x.w.Now()-waitMargin, func(_, _ sim.Time) bool { return false })
	case x.repeats:
		x.w.ThinSteps(x.w.Now(), func(from, to sim.Time) bool {
			return slices.ContainsFunc(x.walks, func(p period) bool { return x.origin+p.from-waitMargin <= to && from <= x.origin+p.to })
		})
	default:
		x.w.ThinSteps(x.origin+x.sampler.End-waitMargin, func(from, to sim.Time) bool {
			return x.sampler.Waited(from-x.origin-waitMargin, to-x.origin+waitMargin)
		})
	}
}

// missingSteps returns the periods whose steps a replay has to record, and how far it has to go; 0 if none is needed.
func (x *execution) missingSteps(judgement func() *checker.Judgement) (walks []period, until sim.Time) {
	if _, ok := x.cluster.(reasons.Waiter); !ok || x.how.plain {
		return nil, 0
	}
	for _, e := range judgement().Endings() {
		if !e.Open {
			walks = append(walks, period{e.From, e.To})
			until = max(until, e.To)
		}
	}
	for _, in := range judgement().Incidents() {
		if in.Kind == result.Lagging || in.IsFinalSend() {
			continue
		}
		walks = append(walks, x.walkOf(&in))
		if !in.Open {
			until = max(until, min(x.ended-x.origin, sim.Time(in.To.Nanoseconds())+3*sample.Interval))
		}
	}
	switch {
	case x.w.Steps() == 0:
		return walks, until
	case slices.ContainsFunc(walks, func(p period) bool { return !x.w.HasSteps(x.origin+p.from, x.origin+p.to) }):
		return walks, slices.MaxFunc(walks, func(a, b period) int { return cmp.Compare(a.to, b.to) }).to
	}
	return nil, 0
}

// walkOf returns the period that holds the critical paths of an incident; see wait.Endings.
func (x *execution) walkOf(in *result.Incident) period {
	h := x.driver.History()
	p := period{sim.Time(in.From.Nanoseconds()), sim.Time(in.To.Nanoseconds())}
	if id, known := sample.Message(h, in.Example); known && in.Kind == result.Degraded {
		since := h.Send(id).Due
		if in.Side == result.ReadSide {
			since = h.Deliverable(id)
		}
		p = period{since, since + sim.Time(in.LongestWait.Nanoseconds())}
	}
	return period{p.from - sample.Interval, p.to + 3*sample.Interval}
}
