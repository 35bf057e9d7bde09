package sample

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Evidence is what a run has shown about its waits, as plain data. All times are on the clock of the history.
type Evidence struct {
	History *workload.History
	// SLO is the wait beyond which the ledger counts a message as late.
	SLO sim.Time
	// End is the time of the last sample.
	End sim.Time
	// Log has the main cause of each wait, and Concurrent an independent one that held besides it.
	Log, Concurrent Log
	// Failures has the causes at the instants at which sends failed.
	Failures Log
	// Final has the causes of final sends that failed. With many of them, it has those of the first.
	Final     map[Lane]blocker.Cause
	Producers []Producer
	// Retries has the further attempts of the sends that went to another partition.
	Retries map[sim.MsgID][]Retry
	// Lagged has, by follower, when a leader stopped waiting for it because it was too far behind.
	Lagged map[string][]sim.Time
	// Pauses has, by host, the periods in which its process was frozen.
	Pauses map[string][]Span
	// Faults has, by host, the periods of its faults. They may overlap.
	Faults map[string][]Span

	// These are made when they are first needed.
	index  *workload.Index
	waited map[Lane][]Lane // the lanes of Log, by their client with Part 0
}

// Index returns that of the history.
func (e *Evidence) Index() *workload.Index {
	if e.index == nil {
		e.index = workload.NewIndex(e.History)
	}
	return e.index
}

// WithLog returns the same evidence with another log.
func (e *Evidence) WithLog(log Log) *Evidence {
	out := *e
	out.Log, out.waited = log, nil
	return &out
}

// Producer is what the samples have shown of one producer.
type Producer struct {
	// Parts are the partitions that its messages reach; nil if it never waited.
	Parts []uint32
	// Held are the periods in which due messages waited because it had reached its Limit of unanswered sends.
	Held  []Span
	Limit int
	// Stalls are the parts of Held in which it began no send.
	Stalls []Stall
}

// Stall is a period in which a producer was at its limit and began no send.
type Stall struct {
	From, To sim.Time
	Sent     int // sends begun before it
	// Open counts the unanswered sends by partition; nil if that is not known.
	Open map[uint32]int
}

// Retry is an attempt to send a message to a partition.
type Retry struct {
	At   sim.Time
	Part uint32
}

// hold records that the producer, which has begun so many sends, has been at its limit since the previous sample.
func (p *Producer) hold(limit, sent int, previous, now sim.Time) {
	p.Held, p.Limit = Extend(p.Held, Span{From: previous, To: now}), limit
	n := len(p.Stalls) - 1
	if n >= 0 && p.Stalls[n].Sent == sent && p.Stalls[n].To == previous {
		p.Stalls[n].To = now
		return
	}
	if n >= 0 && p.Stalls[n].To-p.Stalls[n].From < Resolution {
		p.Stalls = p.Stalls[:n]
	}
	p.Stalls = append(p.Stalls, Stall{From: previous, To: now, Sent: sent})
}

// countOpen finds the partitions of the unanswered sends. Older ones than the limit allows belong to a process that has died.
func (x *Stall) countOpen(sends []workload.Send, limit int) {
	open := map[uint32]int{}
	for seq := min(x.Sent, len(sends)) - 1; seq >= 0 && limit > 0; seq-- {
		if send := &sends[seq]; send.Done >= x.To {
			part := send.FirstPart()
			if part == workload.NoPart || (send.Part != part && send.Part != workload.NoPart) {
				return // it may have been waiting for any partition
			}
			open[part]++
			limit--
		}
	}
	if limit == 0 {
		x.Open = open
	}
}

// Patience returns the age from which a message counts as waiting.
func (e *Evidence) Patience() sim.Time { return min(Interval, e.SLO/2) }

// Scope selects lanes. An empty field selects all.
type Scope struct {
	Read       bool
	Group      string
	Producers  []string
	Partitions []string // or topics
}

// Lanes returns the lanes of a scope that ever waited, and the other lanes of the same producers. The log must be complete.
func (e *Evidence) Lanes(of Scope) (own, others []Lane) {
	named := sliceutil.Set(of.Partitions)
	for _, k := range e.waitingLanes(of) {
		part, list := e.History.Parts()[k.Part], &others
		if len(named) == 0 || named[part.Name] || named[e.History.Streams[part.Stream].Name] {
			list = &own
		}
		if len(*list) < maxLanes {
			*list = append(*list, k)
		}
	}
	if len(own) == 0 { // the messages were routed to other queues than the ledger knows
		return others, nil
	}
	if of.Read {
		return own, nil
	}
	return own, others
}

// waitingLanes returns the lanes of a scope's clients that ever waited, in the order of their partitions and clients.
func (e *Evidence) waitingLanes(of Scope) (lanes []Lane) {
	inOrder := func(a, b Lane) int { return cmp.Or(cmp.Compare(a.Part, b.Part), a.Client-b.Client) }
	if e.waited == nil {
		e.waited = map[Lane][]Lane{}
		for _, k := range slices.SortedFunc(maps.Keys(e.Log), inOrder) { //mqsim:unordered those of each client are sorted
			if client := (Lane{Read: k.Read, Client: k.Client}); len(e.Log[k]) > 0 && k.Part != workload.NoPart {
				e.waited[client] = append(e.waited[client], k)
			}
		}
	}
	for _, c := range e.Clients(of) {
		lanes = append(lanes, e.waited[Lane{Read: of.Read, Client: c}]...)
	}
	slices.SortFunc(lanes, inOrder)
	return lanes
}

// Clients returns the groups or the producers of a scope. The caller must not change the list.
func (e *Evidence) Clients(of Scope) (clients []int) {
	n := len(e.History.Producers)
	switch {
	case of.Read && of.Group != "":
		return e.Index().Groups(of.Group)
	case of.Read:
		n = len(e.History.Groups)
	case len(of.Producers) > 0:
		return e.Index().Producers(of.Producers...)
	}
	for i := range n {
		clients = append(clients, i)
	}
	return clients
}

// Consumer returns the index of the consumer on a host, or -1.
func (e *Evidence) Consumer(host string) int { return e.Index().Consumer(host) }

// IsClient reports whether a host is that of a producer or a consumer.
func (e *Evidence) IsClient(host string) bool { return e.Index().IsClient(host) }

// Between returns the bounds of the elements of a list in order of time that lie in (from, to].
func Between[T any](list []T, at func(T) sim.Time, from, to sim.Time) (first, end int) {
	first = sort.Search(len(list), func(i int) bool { return at(list[i]) > from })
	return first, max(first, sort.Search(len(list), func(i int) bool { return at(list[i]) > to }))
}

// Message returns the message that a result names as an example.
func Message(h *workload.History, name string) (sim.MsgID, bool) {
	var producer, seq uint32
	_, err := fmt.Sscanf(name, "p%d-%d", &producer, &seq)
	id := sim.NewMsgID(producer, seq)
	return id, err == nil && h.Send(id) != nil
}

// Begun returns the earliest time at which a send can have been handed to the client library.
func Begun(h *workload.History, producer, seq int) sim.Time {
	sends := h.Sends(producer)
	if seq == 0 || !h.Producers[producer].Serial || sends[seq-1].Done > sends[seq].Done {
		return sends[seq].Due
	}
	return max(sends[seq].Due, sends[seq-1].Done)
}

// Blamed returns the partition that explains the outcome of a send: for a weak acknowledgement the one that gave it,
// and otherwise that of the first attempt.
func Blamed(send *workload.Send) uint32 {
	if send.Outcome() == models.Acked {
		return send.Part
	}
	return send.FirstPart()
}

// Succeeded reports whether a send was acknowledged with a status that withholds no guarantee.
func Succeeded(send *workload.Send) bool {
	const ok = 1 // the index in History.Statuses
	return send.Outcome() == models.Acked && send.Status <= ok
}
