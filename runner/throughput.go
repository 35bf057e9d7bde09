package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file measures the use of resources in the window and in its phases, and finds the limit of a run.

// The phases of a run, as result.Phases has them.
const (
	steadyPhase = iota
	faultPhase
	recoveryPhase
)

var phaseNames = [...]string{steadyPhase: "steady", faultPhase: "fault", recoveryPhase: "recovery"}

// metering adds up the use of resources from the end of the warm-up.
type metering struct {
	first, last *usage.Reading // nil during the warm-up
	phase       int            // since last
	byPhase     [len(phaseNames)]usage.Total
	from, to    replicaStates // at first and at last

	// The last period between two readings, in which no fault began or ended: the replicas at its start, its length, and the sends
	// without an outcome at its end.
	lately   replicaStates
	period   sim.Time
	inFlight int
	changes  int // the starts and ends of faults until last
}

// meter is called between the steps of the load. It takes a reading where the window or a fault begins or ends.
func (x *execution) meter() {
	m, now, phase, changes := &x.metering, x.w.Now()-x.origin, x.phase(), x.countFaultChanges()
	switch ends := now >= x.load.Duration; {
	case now < x.load.Warmup || x.repeats:
	case m.first == nil && !ends:
		m.first = usage.Read(x.w)
		m.last, m.phase, m.changes = m.first, phase, changes
		m.from = x.readReplicas()
		m.to = m.from
	case m.first != nil && (ends || changes != m.changes):
		reading := usage.Read(x.w)
		m.byPhase[m.phase].Add(m.last, reading)
		m.lately, m.period, m.inFlight = m.to, reading.At-m.last.At, x.driver.History().Open()
		m.last, m.phase, m.changes, m.to = reading, phase, changes, x.readReplicas()
	}
}

func (x *execution) countFaultChanges() (n int) {
	for _, f := range x.inject.Windows {
		n++
		if f.To >= 0 {
			n++
		}
	}
	return n
}

func (x *execution) phase() int {
	phase := steadyPhase
	for _, f := range x.inject.Windows {
		switch {
		case f.From < x.origin:
		case f.To < 0:
			return faultPhase
		default:
			phase = recoveryPhase
		}
	}
	return phase
}

// resources returns the use of the resources in the measurement window.
func (x *execution) resources() result.Resources {
	switch {
	case x.atEnd.meters == nil || x.atStart.meters == nil: // the load never began
		return nil
	case x.metering.first == nil: // a served session, or a window of less than one step
		return usage.Between(x.atStart.meters, x.atEnd.meters)
	}

	window := usage.Between(x.metering.first, x.atEnd.meters)
	x.addOwed(window)
	return window
}

// limit returns the resource that was saturated throughout the window, or else in one of its phases; nil if none was.
func (x *execution) limit(window result.Resources) *result.Limit {
	if resource, saturated := window.Limit(); saturated {
		_, cached := window.PageCacheOnly()
		return &result.Limit{Resource: resource, PageCacheOnly: cached}
	}
	for phase, total := range x.metering.byPhase {
		if resource, saturated := total.Resources().Limit(); saturated && total.Span > x.load.SLO {
			return &result.Limit{Resource: resource, Phase: phaseNames[phase]}
		}
	}
	return nil
}

// unpaced reports whether a producer has the rate max at some time in the window.
func (x *execution) unpaced() bool {
	inWindow := func(steps []models.RateStep, start sim.Time) bool {
		for i, step := range steps {
			if step.Max && start+step.From < x.load.Duration && (i+1 == len(steps) || start+steps[i+1].From > x.load.Warmup) {
				return true
			}
		}
		return false
	}
	for _, o := range x.sc.OperationsOf(x.sys.Name) {
		if inWindow(o.Rate, o.At.Min) {
			return true
		}
	}
	return slices.ContainsFunc(x.sys.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Producers, func(g models.ProducerGroup) bool { return inWindow(g.Rate, 0) })
	})
}

// busiest is the highest utilization of the servers' resources of some kinds, in millionths of a percent.
func busiest(resources result.Resources, kinds ...result.ResourceKind) (most int64) {
	for _, r := range resources {
		if !r.Client && slices.Contains(kinds, r.Kind) {
			most = max(most, int64(r.Utilization))
		}
	}
	return most
}
