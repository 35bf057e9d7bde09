package ledger

import (
	"math"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file says which messages each client awaited, from when and until when.

const (
	// unsentSeq stands for the sequence number of a send that never began.
	unsentSeq = math.MaxUint32
	// noMessage is the ID of a wait that no message shows.
	noMessage = ^sim.MsgID(0)
)

// Traffic returns the waits of all producers, or of the subscribers that read during the load.
func (l *Ledger) Traffic(side result.Side) outage.Traffic {
	t := outage.Traffic{SLO: l.run.SLO, Warmup: l.run.Warmup, LoadEnd: l.run.Duration}
	for _, p := range l.h.Producers {
		t.Poisson = append(t.Poisson, p.Poisson)
	}
	if side == result.WriteSide {
		t.Messages = l.yieldWrites
		for _, p := range l.h.Producers {
			t.Delays = append(t.Delays, p.Delay)
		}
		return t
	}

	t.Messages = func(yield func(*outage.Message) bool) { l.yieldReads(false, yield) }
	t.OwnTime = &l.own
	for _, p := range l.h.Producers {
		t.LoadEnd = max(t.LoadEnd, min(l.run.Duration+p.Deferral, l.run.Ended))
	}
	for _, r := range l.readers {
		t.Delays = append(t.Delays, r.delay)
	}
	return t
}

// FindScheduled returns when a message of the Traffic was due to be sent. One with a delay is due for its subscribers only later.
func (l *Ledger) FindScheduled(side result.Side, m *outage.Message) sim.Time {
	if producer, ok := ProducerOf(m); ok && side == result.ReadSide {
		return m.Due - l.h.Producers[producer].Deferral
	}
	return m.Due
}

// ProducerOf returns the producer of a message of the Traffic. ok is false for the wait of an absent client.
func ProducerOf(m *outage.Message) (producer int, ok bool) {
	return int(m.ID.Producer()), m.ID != noMessage
}

func yieldAll(list []outage.Message, yield func(*outage.Message) bool) bool {
	for i := range list {
		if !yield(&list[i]) {
			return false
		}
	}
	return true
}

func (l *Ledger) yieldWrites(yield func(*outage.Message) bool) {
	var m outage.Message
	for _, id := range l.h.Acked {
		s := l.h.Send(id)
		if s.Backlog() {
			continue
		}
		l.describeSend(&m, id, s)
		if until := l.findRelease(id, s); until > s.Done+l.run.SLO {
			m.End, m.Served = until, false
			m.Resumed = until < l.run.Ended-sim.Second // else the alarm has never cleared
		}
		if !yield(&m) {
			return
		}
	}

	for _, list := range l.failures {
		if !yieldAll(list, yield) {
			return
		}
	}
}

// findRelease returns when the broker took an acknowledged message. One that needs no response may only have reached a socket buffer.
func (l *Ledger) findRelease(id sim.MsgID, s *workload.Send) sim.Time {
	p := int(id.Producer())
	if !l.h.Producers[p].Unconfirmed || l.run.BlockedUntil == nil {
		return s.Done
	}

	part := s.FirstPart()
	if parts := l.h.Streams[s.Stream].Partitions; part == workload.NoPart && len(parts) > 0 { // an alarm blocks the whole connection
		part = l.h.Part(int(s.Stream), 0)
	}
	return l.run.BlockedUntil(p, part, s.Done)
}

// yieldReads yields the waits of subscribers. With storedOnly, a message waits only once a broker has stored it.
func (l *Ledger) yieldReads(storedOnly bool, yield func(*outage.Message) bool) {
	var m outage.Message
	emit := func() bool {
		if m.Due > l.run.Ended { // its delay outlasts the run
			return true
		}
		if storedOnly && m.Stored == workload.Never && !m.Served {
			return true
		}
		if storedOnly {
			m.Since = min(max(m.Since, m.Stored), m.End)
			m.Sent, m.Part = m.Since, m.ServedBy
		}
		return yield(&m)
	}

	for k := range l.h.Deliveries {
		d := &l.h.Deliveries[k]
		if l.readers[l.h.Consumers[d.Consumer].Group].describeDelivery(&m, d) && !emit() {
			return
		}
	}
	for _, r := range l.readers {
		for _, m = range r.unserved {
			if !emit() {
				return
			}
		}
		if !yieldAll(l.listAbsences(true, r.group, l.h.Groups[r.group].AbsentSince), yield) {
			return
		}
	}
}

// describeDelivery fills in how the subscriber awaited a delivery. It reports false for one that is no success, such as a duplicate.
func (r *reader) describeDelivery(m *outage.Message, d *workload.Delivery) bool {
	s := r.h.Send(d.ID)
	if s == nil || d.Flags&workload.First == 0 || !r.live[r.h.Consumers[d.Consumer].Stream] {
		return false
	}

	isAcked := s.Outcome() == models.Acked
	if r.start[d.ID.Producer()] < r.run.Duration && (!isAcked || r.h.Owes(r.group, d.ID)) {
		r.describeWait(m, d.ID, s, d.At)
	} else { // it was not awaited, but shows that the partition works
		*m = outage.Message{ID: d.ID, Due: s.Due, Since: d.At, Sent: d.At, End: d.At, Client: int32(r.group), Part: d.Part, ServedBy: d.Part}
	}
	m.Served, m.Consumer = true, int32(d.Consumer)
	m.WasRequeued = d.Flags&workload.Redelivered != 0
	if d.Part != workload.NoPart { // else it came from a retry topic, or from a queue that the scenario does not declare
		m.ServedBy = d.Part
	}
	if m.Part == workload.NoPart {
		m.Part = m.ServedBy
	}
	return true
}

// describeWait fills in how the subscriber awaited a message until some time.
func (r *reader) describeWait(m *outage.Message, id sim.MsgID, s *workload.Send, end sim.Time) {
	start := r.start[id.Producer()]
	r.describeSend(m, id, s)
	r.adopt(m, start)
	m.End = max(end, m.Since)
	m.Sent = min(m.Sent, m.End)
	m.ServedBy = r.partOf(s.Part)

	if s.Outcome() == models.Acked {
		if isInTime := s.Done-s.Due <= r.run.SLO; isInTime { // it has not waited for the partition of a failed first attempt
			m.Part = m.ServedBy
		}
		m.Stored = max(r.h.WaitsSince(r.group, id), start)
		if r.h.External != nil && m.Stored > r.h.Deliverable(id) { // a real consumer began to ask for it only then
			m.Since = min(m.Stored, m.End)
			m.Sent = m.Since
		}
		m.Stored = max(m.Stored, r.findRelease(id, s))
	}
}

// adopt turns the wait of a producer into that of the subscriber, which began to read the producer's messages at start.
func (r *reader) adopt(m *outage.Message, start sim.Time) {
	deferral := r.h.Producers[m.Client].Deferral
	m.Due += deferral
	m.Since, m.Sent = max(m.Since+deferral, start), max(m.Sent+deferral, start)
	m.End += deferral
	m.Client, m.Part = int32(r.group), r.partOf(m.Part)
	m.Served = false
	if m.Due < start { // a backlog can wait in an outage, but is no load
		m.Weight = 0
	}
}

// addFailedSends lets the subscriber miss the messages that their producer could not send.
func (r *reader) addFailedSends(producer int) {
	start := r.start[producer]
	wants := func(member int) bool {
		return r.run.Subscribes(r.h.Consumers[member].Name, r.h.Producers[producer].Name)
	}
	if len(r.failures[producer]) == 0 || (r.run.Subscribes != nil && !slices.ContainsFunc(r.index.Members(r.group), wants)) {
		return
	}

	parts := r.listOwnParts(producer)
	for i, m := range r.failures[producer] {
		isDelivered := m.ID.Seq() != unsentSeq && r.h.Received(r.group, m.ID) > 0
		if start < r.run.Duration && !isDelivered && m.End >= start && m.Since < r.until {
			r.adopt(&m, start)
			m.End = max(m.Since, min(m.End, r.until))
			if m.Part == workload.NoPart && len(parts) > 0 {
				m.Part = parts[i%len(parts)]
			}
			r.unserved = append(r.unserved, m)
		}
	}
}

// listOwnParts returns the partitions that a producer writes to, unless they are all that the subscriber reads. Its messages that reached
// no partition are missed there in turn, or else the deliveries from the other partitions would hide them.
func (r *reader) listOwnParts(producer int) []uint32 {
	parts := sliceutil.Filter(r.index.FirstParts(producer), func(part uint32) bool { return r.partOf(part) == part })
	if len(parts) == len(r.parts) {
		return nil
	}
	return parts
}

// addAbsences notes the waits of a served session that no message shows, because a fault kept their producer away.
func (l *Ledger) addAbsences(producer int) {
	for _, m := range l.listAbsences(false, producer, l.h.Producers[producer].AbsentSince) {
		if m.Resumed {
			m.Weight = l.estimateUnsent(&m)
		}
		l.failures[producer] = append(l.failures[producer], m)
	}
}

// estimateUnsent returns how many messages a stalled producer would have sent, at the rate of an equally long time before.
func (l *Ledger) estimateUnsent(stall *outage.Message) int64 {
	sends, length := l.h.Sends(int(stall.Client)), stall.End-stall.Due
	from := max(stall.Due-length, sends[0].Due)

	var count int64
	for i := sort.Search(len(sends), func(i int) bool { return sends[i].Due >= from }); i < len(sends) && sends[i].Due < stall.Due; i++ {
		if stall.Part == workload.NoPart || sends[i].FirstPart() == stall.Part {
			count++
		}
	}
	window := max(1, int64((stall.Due-from)/sim.Millisecond))
	return (count*int64(length/sim.Millisecond) + window/2) / window
}

// listAbsences returns the stalls of a producer or a subscriber, and its wait until the end if it has been absent since some time.
func (l *Ledger) listAbsences(read bool, client int, since sim.Time) (list []outage.Message) {
	for _, s := range l.h.Stalls {
		if s.Read == read && s.Client == client {
			m := newAbsence(client, s.Part, s.From, s.To)
			m.Resumed = true
			list = append(list, m)
		}
	}
	if since > 0 {
		m := newAbsence(client, workload.NoPart, since, l.run.Ended)
		m.Due = l.run.Ended // no message overtakes it
		list = append(list, m)
	}
	return list
}

func newAbsence(client int, part uint32, from, to sim.Time) outage.Message {
	return outage.Message{
		ID: noMessage, Due: from, Since: from, Sent: from, End: to, Stored: workload.Never,
		Client: int32(client), Consumer: outage.Nobody, Part: part, ServedBy: part,
	}
}
