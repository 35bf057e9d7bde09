// Package outage has the one rule for availability and downtime, as docs/internals/measurement.md states it. It knows messages
// and clients, but no history, broker or fault.
//
// A pass over the successes finds the silences of each lane, and only late messages are kept and matched against those.
// The time is therefore linear in the messages, apart from a binary search for each late one.
package outage

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Anywhere stands for an unknown partition, and for all partitions of a client together.
const Anywhere = workload.NoPart

// Nobody stands for an unknown consumer, and for all clients together.
const Nobody = -1

// Message is a message as one client awaits it.
type Message struct {
	ID sim.MsgID
	// Due is its place in the schedule, and Weight is its part of the load. A backlog weighs nothing.
	Due    sim.Time
	Weight int64
	// It waits from Since until it is served or given up at End. Sent is when it began to wait on its partition.
	Since, Sent, End sim.Time
	// Stored is from when on a consumer could have had it, so that the consumer's own time does not count; workload.Never if never.
	Stored sim.Time
	// Client is the producer or the subscriber, and Consumer the member of the latter that processed it.
	Client, Consumer int32
	// Part is the partition of its first attempt, and ServedBy that of its success.
	Part, ServedBy uint32
	Served         bool
	// WasRequeued says that another consumer may have had it before.
	WasRequeued bool
	// Resumed says of one that was not served that its client is known to have worked again at End.
	Resumed bool
	// IsWaiting says of one that was not served that End is only the end of the run.
	IsWaiting bool
}

// Traffic is all that the rule reads of writes or of reads.
type Traffic struct {
	// Messages yields the served messages in order of their End, and the others in any order. It may reuse the pointer.
	Messages iter.Seq[*Message]
	SLO      sim.Time
	// Delays are the waits that each client asks for, such as linger.ms.
	Delays []sim.Time
	// Poisson says, by producer, that its sends fall due at random.
	Poisson []bool
	// An outage counts if it outlasts Warmup, and its wait has lasted for the SLO by LoadEnd. After the load, no later message could
	// overtake one that is stuck, so that a working partition would seem to be down.
	Warmup, LoadEnd sim.Time
	// OwnTime is nil for writes.
	OwnTime OwnTime
}

// Limit returns how long a message of a client may wait.
func (t *Traffic) Limit(client int32) sim.Time { return t.SLO + t.Delays[client] }

// Late is a message that was not served within its limit, if own time is included.
type Late struct {
	Message
	// Overtaken says that its lane had served a message which was due a whole limit later.
	Overtaken bool
	// IsExcused says that it was in time without own time.
	IsExcused bool

	own sim.Time
}

// Outage is a period in which some lane was down.
type Outage struct {
	From, To sim.Time
	// Unseen is how much longer it may have lasted, because nothing was due. It is workload.Never if no success ended it.
	Unseen sim.Time
	Spans  []*Span
}

// IsOpen reports whether no success ended the outage.
func (o *Outage) IsOpen() bool { return o.Unseen == workload.Never }

// FindEnding returns the success that ended the outage, or nil.
func (o *Outage) FindEnding() *Message {
	for _, s := range o.Spans {
		if s.To == o.To && s.Ending != nil {
			return s.Ending
		}
	}
	return nil
}

// Figures are what the rule finds.
type Figures struct {
	Traffic
	// Outages are those of any client on any partition, and Stops those of all of them together. Both are in order of time.
	Outages, Stops []Outage
	// Trailing are the outages that began too late to count, and that no success ended. Stops have none, since everybody
	// seems to be down when only the clients that are down have anything left to do.
	Trailing []Outage
	Late     []*Late

	spare     []Late // they are allocated in blocks, since a long backlog makes nearly every message late
	everybody lane
	clients   []client
	lanes     []*lane
	found     [3]*lane // see lanesOf
}

// client has the lanes of one producer or subscriber.
type client struct {
	anywhere *lane
	byPart   map[uint32]*lane
}

// Measure applies the rule. It reports each message of the load to count, if that is set. The availability of any period follows from those.
func Measure(t Traffic, count func(m *Message, isInTime bool)) *Figures {
	f := &Figures{Traffic: t, clients: make([]client, len(t.Delays))}
	f.everybody = newLane(Nobody, Anywhere, t.SLO+slices.Max(append(slices.Clone(t.Delays), 0)))
	for m := range t.Messages {
		isLate := f.add(m)
		if !isLate && count != nil {
			count(m, true)
		}
	}

	if len(f.Late) > 0 {
		f.findOutages()
	}
	for i := 0; count != nil && i < len(f.Late); i++ {
		m := f.Late[i]
		count(&m.Message, m.IsExcused || f.isOnlyBehind(m))
	}
	return f
}

// add enters a message in its lanes, and keeps it if it is late, whether by own time or not.
func (f *Figures) add(m *Message) (isLate bool) {
	lanes, limit := f.lanesOf(m, m.Part), f.Limit(m.Client)
	isLate = !m.Served || m.End-m.Since > limit
	if isLate {
		own := f.measureOwnTime(m)
		isExcused := own > 0 && m.End-m.Since-own <= limit
		*f.addLate() = Late{Message: *m, Overtaken: lanes[len(lanes)-1].newest > m.Due+limit, IsExcused: isExcused, own: own}
	}
	if m.Weight > 0 {
		for _, n := range lanes {
			n.load++
		}
	}

	if m.Served {
		if m.ServedBy != m.Part {
			lanes = f.lanesOf(m, m.ServedBy)
		}
		for _, n := range lanes {
			n.serve(m)
		}
	}
	return isLate
}

func (f *Figures) addLate() *Late {
	const block = 256
	if len(f.spare) == 0 {
		f.spare = make([]Late, block)
	}
	m := &f.spare[0]
	f.spare, f.Late = f.spare[1:], append(f.Late, m)
	return m
}

// laneOf returns the lane of a client on a partition, or on all of them.
func (f *Figures) laneOf(owner int32, part uint32) *lane {
	c := &f.clients[owner]
	if c.anywhere == nil {
		c.anywhere, c.byPart = f.addLane(owner, Anywhere), map[uint32]*lane{}
	}
	if part == Anywhere {
		return c.anywhere
	}

	n := c.byPart[part]
	if n == nil {
		n = f.addLane(owner, part)
		c.byPart[part] = n
	}
	return n
}

func (f *Figures) addLane(owner int32, part uint32) *lane {
	n := new(newLane(owner, part, f.Limit(owner)))
	f.lanes = append(f.lanes, n)
	return n
}

// lanesOf returns the lanes to which a message on a partition belongs: everybody's, its client's, and that on the partition if it is known.
// The list is valid until the next call.
func (f *Figures) lanesOf(m *Message, part uint32) []*lane {
	own := f.laneOf(m.Client, part)
	f.found = [3]*lane{&f.everybody, f.clients[m.Client].anywhere, own}
	if part == Anywhere {
		return f.found[:2]
	}
	return f.found[:]
}

func (f *Figures) findOutages() {
	all := append(slices.Clone(f.lanes), &f.everybody)
	for _, n := range all {
		n.close()
	}
	for _, m := range f.Late {
		if m.IsExcused {
			continue
		}
		for _, n := range f.lanesOf(&m.Message, m.Part) {
			n.wait(&m.Message)
		}
	}

	var spans []*Span
	for _, n := range all {
		usual, longest := f.findBreaks(n)
		n.findSpans(n.listWaits(f.OwnTime, longest), usual)
		for _, s := range n.spans {
			s.Unseen = f.measureUnseen(s)
		}
		spans = append(spans, n.spans...)
	}
	f.Outages, f.Trailing = f.selectCounted(f.join(spans))
	f.Stops, _ = f.selectCounted(f.join(f.everybody.spans))

	counts := map[*Span]bool{}
	for _, o := range f.Outages {
		for _, s := range o.Spans {
			counts[s] = true
		}
	}
	for _, n := range all {
		n.spans = slices.DeleteFunc(n.spans, func(s *Span) bool { return !counts[s] })
	}
}

// selectCounted returns the outages that count, and the open ones after those.
func (f *Figures) selectCounted(list []Outage) (counted, trailing []Outage) {
	isOfLoad := func(s *Span) bool { return max(s.since, 0)+f.SLO < f.LoadEnd }
	for _, o := range list {
		switch {
		case o.To <= f.Warmup:
		case slices.ContainsFunc(o.Spans, isOfLoad):
			counted = append(counted, o)
		case o.IsOpen():
			trailing = append(trailing, o)
		}
	}
	return counted, trailing
}

// These are the longest breaks in the traffic of a lane, as multiples of the average one.
const (
	evenBreak   = 2  // for each producer, since several can send in step
	randomBreak = 10 // for all with Poisson arrivals together; one in 22,000 is longer
)

// findBreaks returns how far apart the messages of a lane usually are at most, and how far they can be by chance. After a longer break,
// its client has paused or has avoided the partition, so two failures do not show that it was down between them.
func (f *Figures) findBreaks(n *lane) (usual, longest sim.Time) {
	load, partitions := n.load, 1
	if n.part != Anywhere {
		c := &f.clients[n.client]
		load, partitions = c.anywhere.load, len(c.byPart)
	}
	average := f.LoadEnd / sim.Time(max(load, 1)) * sim.Time(partitions)
	usual = max(n.limit, evenBreak*sim.Time(len(n.producers))*average)

	for p := range n.producers { //mqsim:unordered any will do
		if int(p) < len(f.Poisson) && f.Poisson[p] {
			return usual, max(usual, randomBreak*average)
		}
	}
	return usual, usual
}

// measureUnseen returns for how long after a span nothing shows that its client worked again.
func (f *Figures) measureUnseen(s *Span) sim.Time {
	n := &f.everybody
	if s.Client != Nobody {
		n = f.clients[s.Client].anywhere
	}

	switch {
	case s.Ending != nil || s.hasResumed:
		return 0
	case s.IsLast() && s.To+s.UsualBreak >= n.newest: // its client has not given the partition up, but had no later messages
		return workload.Never
	}
	return n.measureSilenceAfter(s.To)
}

// join returns the outages that some spans form. A break that is shorter than the SLO does not end one.
func (f *Figures) join(spans []*Span) (list []Outage) {
	for _, s := range slices.SortedStableFunc(slices.Values(spans), func(a, b *Span) int { return cmp.Compare(a.From, b.From) }) {
		if len(list) == 0 || s.From-list[len(list)-1].To >= f.SLO {
			list = append(list, Outage{From: max(s.From, 0), To: s.To})
		}
		list[len(list)-1].Add(s)
	}
	return list
}

// Add makes a span part of the outage.
func (o *Outage) Add(s *Span) {
	latest := max(extend(o.To, o.Unseen), extend(s.To, s.Unseen))
	o.From, o.To = min(o.From, max(s.From, 0)), max(o.To, s.To)
	o.Unseen = extend(-o.To, latest)
	o.Spans = append(o.Spans, s)
}

// extend adds a length that may be endless.
func extend(t, length sim.Time) sim.Time {
	if length == workload.Never {
		return length
	}
	return t + length
}

// FindHolders returns the first and the last span in which a message waited on its partition, or else for all of its client's traffic.
// Both are nil if it waited in none.
func (f *Figures) FindHolders(m *Late) (first, last *Span) {
	lanes := f.lanesOf(&m.Message, m.Part)[1:]
	if m.IsExcused { // the rest of its client's traffic has not held it up
		lanes = lanes[len(lanes)-1:]
	}
	for _, n := range slices.Backward(lanes) {
		if within := n.spansWithin(m.Since, m.End); len(within) > 0 {
			return within[0], within[len(within)-1]
		}
	}
	return nil, nil
}

// ListByLane returns the outages of each client on each partition, and then those of each client as a whole.
func (f *Figures) ListByLane() (onPartitions, ofClients []Outage) {
	for _, n := range f.lanes {
		if n.part == Anywhere {
			ofClients = append(ofClients, f.join(n.spans)...)
		} else {
			onPartitions = append(onPartitions, f.join(n.spans)...)
		}
	}
	return onPartitions, ofClients
}

// HasTraffic reports whether a client has awaited or received any message.
func (f *Figures) HasTraffic(client int32) bool { return f.clients[client].anywhere != nil }

// ListPartitions returns those on which it has, in their order.
func (f *Figures) ListPartitions(client int32) []uint32 {
	return slices.Sorted(maps.Keys(f.clients[client].byPart)) //mqsim:unordered they are sorted
}
