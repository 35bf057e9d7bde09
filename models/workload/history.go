package workload

import (
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// History is the compact record of a run: what the applications asked for, what they were told and
// what they received. The driver fills it while the world runs, the judge reads it afterwards; it
// holds nothing that an application or a fresh reader outside the cluster could not know, except the
// marks of Scanned, which the audit sets after the end.
//
// A message on its way costs 72 bytes: a Send, its place among the acks, and a Delivery. Times are relative to
// the start of the load; what belongs to setup (backlogs) is negative.
type History struct {
	// What every message touches lies together.

	// Acked are the acked messages in order of their acks, Deliveries stand in order of time.
	Acked      []sim.MsgID
	Deliveries []Delivery

	sends  [][]Send // by producer, then sequence number
	first  []uint32 // first part of each stream, and the end of the last one
	open   int
	owed   int
	simple bool // there is one group of consumers, which is owed every message
	// audience lists, by producer and in ascending order, the groups that its messages reach or have reached.
	audience [][]int
	// got is what Send.got is, for the groups after the first: by producer, place in its audience and sequence number.
	// A row ends with the last message that the group has received.
	got [][][]int32
	// details by producer and sequence number; nil unless somebody wants to know.
	details [][]Detail

	Streams   []StreamInfo
	Producers []ProducerInfo
	Consumers []ConsumerInfo
	Groups    []GroupInfo
	Statuses  []string // names of Send.Status; index 0 is ""

	// Failures are the deliveries that the application failed to process (fail:), in order of time.
	Failures []Delivery

	// Abandoned are the messages that an application had received and never finished, because it died or its library
	// dropped them. At is when it had received them.
	Abandoned []Delivery

	Audit []AuditRun
	// Missed are sends that fell due and never began: not attempted.
	Missed []Miss
	// FinalSends test whether writes work after the drain. A served session and an interrupted run have none.
	FinalSends []FinalSend
	// Stalls are the waits of a served session that no send or delivery shows.
	Stalls []Stall
	// Resent says that the application sent some message more than once.
	Resent bool
	// Repeated are the answers of further tries of a message that the application sent again.
	Repeated []RepeatedAnswer
	// Refusals are the answers, in order of time, with which libraries gave messages up; a later try may have done better.
	Refusals []Refusal
	// Reasons are the words of Refusal.Reason.
	Reasons []string
	// External is set for a served session, before anything is recorded.
	External External

	taken []sim.Time // by delivery, up to the last one that took time; see Taken
	parts []Part
	reach [][]bool // by group and producer: the group subscribes to what the producer sends
	every []int    // the numbers of all groups
}

// NewHistory makes an empty record. Streams, partitions and clients are fixed for the whole run.
func NewHistory(streams []StreamInfo, producers []ProducerInfo, groups []GroupInfo, consumers []ConsumerInfo, statuses []string) *History {
	h := &History{Streams: streams, Producers: producers, Groups: groups, Consumers: consumers, Statuses: statuses}
	for i, s := range streams {
		h.first = append(h.first, uint32(len(h.parts)))
		for _, name := range s.Partitions {
			h.parts = append(h.parts, Part{Stream: i, Name: name})
		}
	}
	h.first = append(h.first, uint32(len(h.parts)))
	h.sends = make([][]Send, len(producers))
	h.audience, h.got = make([][]int, len(producers)), make([][][]int32, len(producers))
	h.simple = len(groups) == 1
	reads := make([][]int, len(groups)) // the streams of each group
	for _, c := range consumers {
		reads[c.Group] = append(reads[c.Group], c.Stream)
	}
	writers := map[int][]int{} // the producers that reach each stream
	for p, info := range producers {
		if info.Reaches == nil {
			writers[info.Stream] = append(writers[info.Stream], p)
		}
		for _, stream := range info.Reaches {
			writers[stream] = append(writers[stream], p)
		}
	}
	for g, info := range groups {
		reach := make([]bool, len(producers))
		slices.Sort(reads[g])
		for _, stream := range slices.Compact(reads[g]) {
			for _, p := range writers[stream] {
				if !reach[p] {
					reach[p] = true
					h.audience[p], h.got[p] = append(h.audience[p], g), append(h.got[p], nil)
				}
			}
		}
		h.reach, h.every = append(h.reach, reach), append(h.every, g)
		h.simple = h.simple && !info.Fresh && !slices.Contains(reach, false)
	}
	return h
}

// Reserve makes room for so many messages of each producer, so that a run of known length does not copy.
func (h *History) Reserve(expected []int) {
	all := 0
	for p, n := range expected {
		all += n
		h.sends[p] = make([]Send, 0, n)
		for i, g := range h.audience[p] {
			if g > 0 {
				h.got[p][i] = make([]int32, 0, n)
			}
		}
	}
	h.Acked = make([]sim.MsgID, 0, all)
	if len(h.Consumers) > 0 {
		h.Deliveries = make([]Delivery, 0, all)
	}
}

// KeepDetails lets the record also keep details.
func (h *History) KeepDetails() { h.details = make([][]Detail, len(h.Producers)) }

// Detail is that of a message; KeepDetails was called before the run.
func (h *History) Detail(id sim.MsgID) Detail { return h.details[id.Producer()][id.Seq()] }

// Part is the number of a stream's partition; NoPart for one that is not known (-1).
func (h *History) Part(stream int, partition int32) uint32 {
	if from := h.first[stream]; uint32(partition) < h.first[stream+1]-from {
		return from + uint32(partition)
	}
	return NoPart
}

// Parts are all partitions and queues, by number.
func (h *History) Parts() []Part { return h.parts }

// Sends are the messages of a producer, by sequence number. The caller must not change them.
func (h *History) Sends(producer int) []Send { return h.sends[producer] }

// Messages is the number of messages whose send began.
func (h *History) Messages() int {
	n := 0
	for _, s := range h.sends {
		n += len(s)
	}
	return n
}

// Send finds a message; nil if no send of that id ever began.
func (h *History) Send(id sim.MsgID) *Send {
	p, seq := int(id.Producer()), int(id.Seq())
	if p >= len(h.sends) || seq >= len(h.sends[p]) {
		return nil
	}
	return &h.sends[p][seq]
}

// NextID is the id of the next message that the producer begins.
func (h *History) NextID(producer int) sim.MsgID {
	return sim.NewMsgID(uint32(producer), uint32(len(h.sends[producer])))
}

// reborn: a new incarnation of the producer sends from now on.
func (h *History) reborn(producer int) {
	p := &h.Producers[producer]
	p.Sessions = append(p.Sessions, h.NextID(producer).Seq())
}

// BeginSend records that a library took a message, which must be the producer's next. due is when
// the schedule wanted it sent (in a closed loop: now); partition is -1 if the library chooses.
func (h *History) BeginSend(id sim.MsgID, now, due sim.Time, stream int, partition int32, backlog bool) {
	p := id.Producer()
	if id != h.NextID(int(p)) {
		panic(fmt.Sprintf("workload: %v begins, but %v is next", id, h.NextID(int(p))))
	}
	if due > now {
		panic(fmt.Sprintf("workload: %v begins at %v, before it is due at %v", id, now, due))
	}
	s := Send{Due: due, Done: Never, Part: h.Part(stream, partition), Stream: uint16(stream)}
	if backlog {
		s.bits |= backlogBit
	}
	h.sends[p] = append(withRoom(h.sends[p]), s)
	h.open++
	if h.details != nil {
		h.details[p] = append(h.details[p], Detail{Begun: now, Offset: -1})
	}
}

// withdraw takes back the message that began last: the library refused it at once.
func (h *History) withdraw(id sim.MsgID) {
	p, seq := id.Producer(), id.Seq()
	if int(seq)+1 != len(h.sends[p]) || h.Send(id).Outcome() != models.Pending {
		panic(fmt.Sprintf("workload: %v is withdrawn, but was answered or is not the last one", id))
	}
	h.sends[p] = h.sends[p][:seq]
	if h.details != nil {
		h.details[p] = h.details[p][:seq]
	}
	h.open--
}

// Resend records that the application sends a message again whose last try was not acked.
func (h *History) Resend(id sim.MsgID) {
	s := h.Send(id)
	h.Resent = true
	switch s.Outcome() {
	case models.Unknown:
		s.bits |= maybeKeptBit
	case models.Rejected:
	default:
		panic(fmt.Sprintf("workload: %v is sent again while %v", id, s.Outcome()))
	}
	s.setOutcome(models.Pending)
	s.Done = Never
	h.open++
}

// EndSend records the answer to the open try of a message. An answer to a message that is not open
// is ignored unless it says acked, which then holds.
func (h *History) EndSend(id sim.MsgID, now sim.Time, a models.Answer) {
	s := h.Send(id)
	if a.Outcome != models.Acked || a.Nacked || a.Returned || s.bits&^backlogBit != 0 || s.Status != 0 {
		if !h.answer(id, s, now, a) {
			return
		}
	} else {
		s.bits |= uint8(models.Acked)
		h.open--
	}
	s.Done, s.Status = now, a.Status
	if part := h.Part(int(s.Stream), a.Partition); part != NoPart {
		s.Part = part
	}
	if s.first == 0 && a.FirstTry > 0 {
		s.first = h.Part(int(s.Stream), a.FirstTry-1) + 1 // NoPart becomes 0
	}
	if s.Outcome() == models.Acked {
		h.acked(id, s, a.Offset)
	}
}

func (h *History) acked(id sim.MsgID, s *Send, offset int64) {
	h.Acked = append(withRoom(h.Acked), id)
	if !h.simple {
		h.owed += h.lacking(id)
	} else if s.got == 0 {
		h.owed++
	}
	if h.details != nil {
		h.details[id.Producer()][id.Seq()].Offset = offset
	}
}

// answer notes any answer, and says whether it counts.
func (h *History) answer(id sim.MsgID, s *Send, now sim.Time, a models.Answer) bool {
	was := s.Outcome()
	if was == models.Acked || was != models.Pending && a.Outcome != models.Acked {
		return false
	}
	if a.Reason != "" {
		h.refuse(id, a.Reason)
	}
	if was == models.Pending {
		h.open--
	}
	if s.bits&(nackedBit|returnedBit) == 0 && s.Status == 0 && was == models.Pending {
		s.markAnswer(a)
	} else {
		h.Repeated = append(h.Repeated, RepeatedAnswer{At: now, ID: id, Nacked: a.Nacked, Returned: a.Returned})
	}
	if a.Outcome == models.Rejected && s.bits&maybeKeptBit != 0 {
		a.Outcome = models.Unknown
	}
	s.setOutcome(a.Outcome)
	return true
}

func (h *History) refuse(id sim.MsgID, reason string) {
	at := slices.Index(h.Reasons, reason)
	if at < 0 {
		at, h.Reasons = len(h.Reasons), append(h.Reasons, reason)
	}
	h.Refusals = append(h.Refusals, Refusal{ID: id, Reason: uint16(at)})
}

func (s *Send) markAnswer(a models.Answer) {
	if a.Nacked {
		s.bits |= nackedBit
	}
	if a.Returned {
		s.bits |= returnedBit
	}
}

// lacking is how many groups are owed an acked message that they have not received.
func (h *History) lacking(id sim.MsgID) int {
	n := 0
	for _, g := range h.Audience(id) {
		if h.Received(g, id) == 0 && h.Owes(g, id) {
			n++
		}
	}
	return n
}

// Miss records a send that fell due and was given up before it began.
func (h *History) Miss(producer int, due, until sim.Time, partition int32) {
	part := h.Part(h.Producers[producer].Stream, partition)
	h.Missed = append(h.Missed, Miss{Due: due, Until: until, Part: part, Producer: uint16(producer)})
}

// Deliver records that a consumer's application finished processing a message. ok is false if the
// bytes were not the body of a message; then id means nothing. Calls come in order of time.
func (h *History) Deliver(now sim.Time, consumer, stream int, partition int32, offset int64, id sim.MsgID, ok, redelivered bool) {
	if n := len(h.Deliveries); n > 0 && h.Deliveries[n-1].At > now {
		panic(fmt.Sprintf("workload: delivery of %v at %v after one at %v", id, now, h.Deliveries[n-1].At))
	}
	var flags DeliveryFlags
	switch s := h.Send(id); {
	case !ok:
		flags = Corrupted
	case s != nil:
		flags = h.receive(id, s, h.Consumers[consumer].Group)
	default: // the body of a message that nobody sent
		flags = First | FirstOfAll
	}
	if redelivered {
		flags |= Redelivered
	}
	h.Deliveries = append(withRoom(h.Deliveries), Delivery{
		At: now, ID: id, Offset: offset, Part: h.Part(stream, partition), Consumer: uint16(consumer), Flags: flags,
	})
}

// took records when the application had received the message of the last delivery.
func (h *History) took(at sim.Time) {
	for k := len(h.taken); k < len(h.Deliveries)-1; k++ {
		h.taken = append(h.taken, h.Deliveries[k].At)
	}
	h.taken = append(h.taken, at)
}

// Taken returns when the application received the message of delivery k from its library.
func (h *History) Taken(k int) sim.Time {
	if k < len(h.taken) {
		return h.taken[k]
	}
	return h.Deliveries[k].At
}

// fail records that a consumer's application failed to process a message.
func (h *History) fail(now sim.Time, consumer int, d models.Delivery, id sim.MsgID, flags DeliveryFlags) {
	h.Failures = append(h.Failures, Delivery{
		At: now, ID: id, Offset: d.Offset, Part: h.Part(d.Stream, d.Partition), Consumer: uint16(consumer), Flags: flags,
	})
}

// receive notes that a group received a message in the next delivery, and says which first that is.
func (h *History) receive(id sim.MsgID, s *Send, group int) DeliveryFlags {
	got, flags := &s.got, First|FirstOfAll
	if !h.simple {
		got = h.receipt(id, s, group)
	}
	if *got != 0 {
		return 0
	}
	if len(h.Groups) > 1 && h.ReceivedByAny(id) {
		flags = First
	}
	*got = int32(len(h.Deliveries)) + 1
	if s.Outcome() == models.Acked && h.Owes(group, id) {
		h.owed--
	}
	return flags
}

// receipt returns where a group's first delivery of a message is recorded. A group that receives a message which was
// not routed to it, such as a dead letter, joins the producer's audience.
func (h *History) receipt(id sim.MsgID, s *Send, group int) *int32 {
	p := id.Producer()
	i, found := slices.BinarySearch(h.audience[p], group)
	if !found {
		h.audience[p], h.got[p] = slices.Insert(h.audience[p], i, group), slices.Insert(h.got[p], i, nil)
	}
	if group == 0 {
		return &s.got
	}
	row := &h.got[p][i]
	for len(*row) <= int(id.Seq()) {
		*row = append(*row, 0)
	}
	return &(*row)[id.Seq()]
}

// Audience returns, in ascending order, the groups that can be owed a message or can have received it. In a run with
// many topics these are few of all groups. The caller must not change the list.
func (h *History) Audience(id sim.MsgID) []int {
	if h.External != nil {
		return h.every
	}
	return h.audience[id.Producer()]
}

// Owes says whether a group is to receive a message: one of its consumers subscribes to a stream
// that the message reaches and, if the group is a fresh one, did so before the message was acked.
func (h *History) Owes(group int, id sim.MsgID) bool {
	return h.simple || h.owesThis(group, id)
}

func (h *History) owesThis(group int, id sim.MsgID) bool {
	if h.External != nil {
		return h.External.Claim(group, id).Kind == Owed
	}
	g := &h.Groups[group]
	if !h.reach[group][id.Producer()] {
		return false
	}
	if !g.Fresh {
		return true
	}
	s, p := h.Send(id), &h.Producers[id.Producer()]
	if until := g.Until; until > 0 && s.Done > until {
		return false
	}
	return slices.ContainsFunc(h.Consumers, func(c ConsumerInfo) bool {
		return c.Group == group && c.Start <= s.Done && p.Reached(c.Stream)
	})
}

// Reached says whether the producer's messages are for the consumers of a stream.
func (p *ProducerInfo) Reached(stream int) bool {
	if p.Reaches == nil {
		return stream == p.Stream
	}
	return slices.Contains(p.Reaches, stream)
}

// Received is the number of the delivery, from 1, in which a group first received a message; 0 if it did not.
func (h *History) Received(group int, id sim.MsgID) int {
	if group > 0 {
		return h.receivedByFurther(group, id)
	}
	return int(h.sends[id.Producer()][id.Seq()].got)
}

// receivedByFurther is Received for a group other than the first.
func (h *History) receivedByFurther(group int, id sim.MsgID) int {
	p := id.Producer()
	if i, found := slices.BinarySearch(h.audience[p], group); found && int(id.Seq()) < len(h.got[p][i]) {
		return int(h.got[p][i][id.Seq()])
	}
	return 0
}

// ReceivedByAny says whether any consumer of the workload received a message.
func (h *History) ReceivedByAny(id sim.MsgID) bool {
	if h.sends[id.Producer()][id.Seq()].got != 0 {
		return true
	}
	for _, row := range h.got[id.Producer()] {
		if int(id.Seq()) < len(row) && row[id.Seq()] != 0 {
			return true
		}
	}
	return false
}

// ReceivedFrom says whether any group received a message from one of some streams, which are marked by index.
func (h *History) ReceivedFrom(id sim.MsgID, streams []bool) bool {
	return slices.ContainsFunc(h.Audience(id), func(group int) bool {
		k := h.Received(group, id)
		return k > 0 && streams[h.Consumers[h.Deliveries[k-1].Consumer].Stream]
	})
}

// Open is the number of sends without an answer.
func (h *History) Open() int { return h.open }

// Unreceived is the number of acked messages that groups are still owed, summed over groups. The
// drain ends when it and Open are 0.
func (h *History) Unreceived() int { return h.owed }

// AuditRead records one message that the fresh reader received; ok is as in Deliver.
func (h *History) AuditRead(stream int, partition int32, offset int64, id sim.MsgID, ok bool) {
	if s := h.Send(id); ok && s != nil {
		s.bits |= servedBit
	}
	part := h.Part(stream, partition)
	if n := len(h.Audit); ok && n > 0 {
		run := &h.Audit[n-1]
		if run.Part == part && run.At(len(run.IDs)) == offset && !run.Corrupted {
			run.IDs = append(run.IDs, id)
			return
		}
	}
	h.auditRun(AuditRun{Part: part, Corrupted: !ok, Offset: offset}, id)
}

// auditRun begins a run behind the last one, in the same memory.
func (h *History) auditRun(run AuditRun, first sim.MsgID) {
	if n := len(h.Audit); n > 0 {
		run.IDs = h.Audit[n-1].IDs[len(h.Audit[n-1].IDs):]
	} else {
		run.IDs = make([]sim.MsgID, 0, h.Messages())
	}
	run.IDs = append(run.IDs, first)
	h.Audit = append(h.Audit, run)
}

// Scanned records that the scan of a replica's disk found a message whole.
func (h *History) Scanned(id sim.MsgID) {
	if s := h.Send(id); s != nil {
		s.bits |= onDiskBit
	}
}

// Lost are the messages that were acked and that nobody received, neither a consumer nor the audit,
// in order of producer and sequence: the watch list of the second run.
func (h *History) Lost() []sim.MsgID {
	if h.simple && h.owed == 0 {
		return nil
	}
	var lost []sim.MsgID
	for p := range h.sends {
		for seq := range h.sends[p] {
			if s := &h.sends[p][seq]; ((s.got != 0 || s.Served()) && h.External == nil) || s.Outcome() != models.Acked {
				continue
			}
			if id := sim.NewMsgID(uint32(p), uint32(seq)); h.IsLost(id) {
				lost = append(lost, id)
			}
		}
	}
	return lost
}

// Vanished returns the acknowledged messages that some group has read from a log, that the audit did not find there, and
// that another group is still owed.
func (h *History) Vanished() (ids []sim.MsgID) {
	if h.owed == 0 || h.External != nil {
		return nil
	}
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		isFromLog := d.Offset >= 0 || d.Part == NoPart // a retry topic is a log too, although its offsets are not recorded
		if s := h.Send(d.ID); s != nil && d.Flags&First != 0 && isFromLog && s.Outcome() == models.Acked && !s.Served() &&
			slices.ContainsFunc(h.Audience(d.ID), func(g int) bool { return h.Received(g, d.ID) == 0 && h.Owes(g, d.ID) }) {
			ids = append(ids, d.ID)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// Close ends the record: sends that are still open are unknown.
func (h *History) Close(now sim.Time) {
	for p := 0; p < len(h.sends) && h.open > 0; p++ {
		for seq := range h.sends[p] {
			if s := &h.sends[p][seq]; s.Outcome() == models.Pending {
				h.EndSend(sim.NewMsgID(uint32(p), uint32(seq)), now, models.Answer{Outcome: models.Unknown, Partition: -1, Offset: -1})
			}
		}
	}
}

// withRoom doubles the capacity of a full list. At rate: max nothing can be reserved, and append alone would copy each
// entry five times.
func withRoom[T any](list []T) []T {
	if len(list) < cap(list) {
		return list
	}
	return append(make([]T, 0, 2*len(list)+1), list...)
}
