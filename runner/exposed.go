package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file spares the replay for the losses of a crash. A killed process mostly loses only what was sent just before, and
// the schedule says when that is. So the first run traces those messages, until consumers have received them.

const (
	// exposure is how long before a crash the tracing begins, at the latest.
	exposure = 50 * sim.Millisecond
	// mostExposed bounds the traces of one run, at about a kilobyte each.
	mostExposed = 1 << 15
)

// exposed is what a first run knows of the messages that crashes may take.
type exposed struct {
	crashes []sim.Time  // those that are still to come, in order
	last    sim.Time    // the one before them
	unsafe  []sim.MsgID // traced messages that may yet be lost
	traced  int
}

// expectCrashes notes the crashes of a run that has no other fault. Others take older messages too, and what an engine
// notes about a power loss depends on which messages are traced.
func (x *execution) expectCrashes() {
	if x.how.autopsy && !x.how.picture && !x.w.Watching() {
		x.exposed.crashes = x.inject.OnlyKills()
	}
}

// traceExposed is called between events, before the load goes on to next.
func (x *execution) traceExposed(next sim.Time) {
	e, h, now := &x.exposed, x.driver.History(), x.w.Now()
	if len(e.unsafe) > 0 && now >= e.last {
		for len(e.unsafe) > 0 && isSafe(h, e.unsafe[0]) {
			e.unsafe = e.unsafe[1:]
		}
		if len(e.unsafe) == 0 {
			x.w.Unwatch()
		}
	}
	for len(e.crashes) > 0 && e.crashes[0]-exposure < next {
		e.last, e.crashes = e.crashes[0], e.crashes[1:]
		if ids := expectedSends(h, now-x.origin, e.last-now, mostExposed-e.traced); len(ids) > 0 {
			x.w.WatchAlso(ids)
			e.unsafe, e.traced = append(e.unsafe, ids...), e.traced+len(ids)
		}
	}
}

// isSafe reports whether a crash in the past has not lost a message: it was sent later, has failed or was received.
func isSafe(h *workload.History, id sim.MsgID) bool {
	s := h.Send(id)
	return s == nil || (s.Outcome() != models.Acked && s.Outcome() != models.Pending) || h.ReceivedByAny(id)
}

// expectedSends returns the next messages of each producer: those of a period at its rate so far, and half as many again.
// It returns none if they are more than most.
func expectedSends(h *workload.History, elapsed, within sim.Time, most int) (ids []sim.MsgID) {
	for p := range h.Producers {
		sent := len(h.Sends(p))
		n := 2 + 3*int64(sent)*int64(within/sim.Microsecond)/int64(2*max(elapsed, exposure)/sim.Microsecond)
		if int64(len(ids))+n > int64(most) {
			return nil
		}
		for seq := range int(n) {
			ids = append(ids, sim.NewMsgID(uint32(p), uint32(sent+seq)))
		}
	}
	return ids
}

// hasTraced reports whether the first run has the traces that a replay would write for some messages.
func (x *execution) hasTraced(ids []sim.MsgID) bool {
	return len(x.exposed.unsafe) > 0 && !slices.ContainsFunc(ids, func(id sim.MsgID) bool { return !x.w.Watched(id) || x.w.WhyDropped(id) != "" })
}

// placeOf is where the producer of a watched message was told that it is.
func (x *execution) placeOf(id sim.MsgID) autopsy.Place {
	h := x.driver.History()
	s := h.Send(id)
	if s == nil || s.Part == workload.NoPart {
		return autopsy.Place{Offset: -1}
	}
	if len(x.exposed.unsafe) > 0 { // a first run keeps no details
		return autopsy.Place{Part: h.Parts()[s.Part].Name, Offset: x.driver.AckedOffset(id)}
	}
	return autopsy.Place{Part: h.Parts()[s.Part].Name, Offset: h.Detail(id).Offset}
}
