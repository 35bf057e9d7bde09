package workload

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// External is what a served session knows about its messages beyond sends and deliveries. A real application purges,
// deletes and aborts, and a message in several queues can be lost in one of them.
type External interface {
	// Lost reports whether an acknowledged message is missing from a queue or partition that was to store it.
	Lost(id sim.MsgID) bool
	// Cause is the cause of a loss if the message's trace cannot show it, else "". Seen adds to the evidence.
	Cause(id sim.MsgID) (cause string, seen []string)
	// Released says why the application does not expect a message to be stored any more, or returns "".
	Released(id sim.MsgID) string
	// Claim says what a group is owed of an acknowledged message.
	Claim(group int, id sim.MsgID) Claim
}

// Claim says whether a real subscriber of mqsim serve should have received a message.
type Claim struct {
	Kind ClaimKind
	// Since is when the subscriber began to wait for an owed message.
	Since sim.Time
	// Reason says why a message was released.
	Reason string
}

// ClaimKind is the state of a claim.
type ClaimKind uint8

// The kinds of claims.
const (
	NotOwed  ClaimKind = iota
	Owed               // it was delivered, or should have been
	Backlog            // it is stored, and nothing shows that the subscriber was waiting for it
	Released           // the application asked for it not to be delivered
	Missing            // it is lost
	Passed             // the subscriber missed it while a fault kept it away
)

// Stall is a period in which a client that a fault had interrupted waited in vain. How many messages it held up is not known.
type Stall struct {
	Read bool
	// Client is a group if Read is set, and otherwise a producer.
	Client int
	// Part is NoPart for all partitions that the client uses.
	Part     uint32
	From, To sim.Time
}

// IsStalled reports whether a group or a producer has a Stall that overlaps a period.
func (h *History) IsStalled(read bool, client int, from, to sim.Time) bool {
	return slices.ContainsFunc(h.Stalls, func(s Stall) bool { return s.Read == read && s.Client == client && s.From <= to && from < s.To })
}

// IsLost reports whether an acknowledged message is lost.
func (h *History) IsLost(id sim.MsgID) bool {
	if h.External != nil {
		return h.External.Lost(id)
	}
	return !h.Send(id).Served() && !h.ReceivedByAny(id)
}

// HasAbsentClient reports whether a fault has stopped a producer or a group of a served session for good.
func (h *History) HasAbsentClient() bool {
	return slices.ContainsFunc(h.Producers, func(p ProducerInfo) bool { return p.AbsentSince > 0 }) ||
		slices.ContainsFunc(h.Groups, func(g GroupInfo) bool { return g.AbsentSince > 0 })
}

// Withdrawn reports whether a send was not acknowledged because the application wanted it so: it aborted the
// transaction, or asked for unroutable messages to be returned.
func (h *History) Withdrawn(id sim.MsgID) bool {
	return h.External != nil && h.Send(id).Outcome() != models.Acked && h.External.Released(id) != ""
}

// WaitsSince is when a group began to wait for a message that it is owed, at the earliest.
func (h *History) WaitsSince(group int, id sim.MsgID) sim.Time {
	if h.External != nil {
		return h.External.Claim(group, id).Since
	}
	return h.Deliverable(id)
}

// Deliverable is when an acknowledged message is due for consumers: at once, unless its producer asked for a delay.
func (h *History) Deliverable(id sim.MsgID) sim.Time {
	done := h.Send(id).Done
	if done == Never {
		return Never
	}
	return done + h.Producers[id.Producer()].Deferral
}
