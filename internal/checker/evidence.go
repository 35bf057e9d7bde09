package checker

import (
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// evidence tells what the run shows about an anomaly, in the words of models.Promise.Needs.
type evidence struct {
	*facts
	words []string // by bit of a mask

	failed  map[groupMessage]bool // the application failed to process it at least once
	blocked map[int]int64         // by lane: the lowest offset that failed, was to be retried and was never processed
	audited map[sim.MsgID][]int   // the streams in which the final read found a message; built on demand
	resent  map[sim.MsgID]bool    // the library gave it up at least once; built on demand
	late    []bool                // by delivery: see queuedLate; built on demand
	ordered []bool                // by delivery: see inOwnOrder; built on demand
	filters map[[3]int]mask       // by group, producer and the number of members that had started: what ofFilters has found
}

func newEvidence(f *facts) *evidence {
	e := &evidence{facts: f, failed: map[groupMessage]bool{}, blocked: map[int]int64{}, filters: map[[3]int]mask{}}
	for i := range slices.Backward(f.h.Failures) { // a message's last failure says whether it is retried
		d := &f.h.Failures[i]
		group := f.h.Consumers[d.Consumer].Group
		if e.failed[groupMessage{group, d.ID}] {
			continue
		}
		e.failed[groupMessage{group, d.ID}] = true
		if f.h.Send(d.ID) == nil || f.h.Received(group, d.ID) != 0 || d.Flags&workload.NotRetried != 0 {
			continue
		}
		if lowest, ok := e.blocked[f.lane(group, d.Part)]; !ok || d.Offset < lowest {
			e.blocked[f.lane(group, d.Part)] = d.Offset
		}
	}
	return e
}

// mask are words of evidence, each a bit. A run says few different ones.
type mask uint64

func (e *evidence) word(w string) mask {
	at := slices.Index(e.words, w)
	if at < 0 {
		at = len(e.words)
		e.words = append(e.words, w)
	}
	return 1 << min(at, 63)
}

func (e *evidence) list(m mask) (out []string) {
	for i, w := range e.words {
		if m&(1<<min(i, 63)) != 0 {
			out = append(out, w)
		}
	}
	return out
}

// of is what the run shows about one occurrence.
func (e *evidence) of(kind anomaly, o *occurrence) mask {
	seen, group, offset := mask(0), workload.GroupInfo{}, o.offset
	if o.delivery >= 0 {
		d := &e.h.Deliveries[o.delivery]
		group, offset = e.h.Groups[e.h.Consumers[d.Consumer].Group], d.Offset
		seen = e.ofDelivery(kind, o, d)
	}
	if kind == skipped {
		group = e.h.Groups[o.group]
		seen |= e.ofSkipped(o)
	}
	for _, w := range o.seen {
		seen |= e.word(w)
	}
	for i := range e.Mishaps {
		if m := &e.Mishaps[i]; (m.Group == "" || m.Group == group.Name || m.Group == group.Of) && e.concerns(m, kind, o, offset) {
			seen |= e.word(m.What)
		}
	}
	return seen
}

// ofDelivery is what the history shows about the delivery of an occurrence.
func (e *evidence) ofDelivery(kind anomaly, o *occurrence, d *workload.Delivery) (seen mask) {
	note := func(word string, holds bool) {
		if holds {
			seen |= e.word(word)
		}
	}
	note(models.ProcessingFailed, e.failed[groupMessage{e.h.Consumers[d.Consumer].Group, d.ID}])
	switch kind {
	case duplicate:
		note(models.StoredTwice, e.elsewhere(d))
		note(models.OtherQueue, d.Part != e.first(d).Part)
		seen |= e.ofRepeat(d) | e.ofRepeat(e.first(d)) // the redelivered copy may have been finished first
		note(models.AfterPartition, slices.ContainsFunc(e.Faults, func(f FaultWindow) bool { return f.Action == "partition" && f.From <= d.At }))
	case offsetBackwards:
		note(models.Removed, o.sent && !e.h.Send(d.ID).Served())
		note(models.OvertakenByPeer, e.inOwnOrder(int(o.delivery)))
	case reordered:
		seen |= e.ofRepeat(d)
		note(models.InDoubt, o.sent && e.h.Send(d.ID).Outcome() == models.Unknown)
		if e.h.Resent && d.Offset < 0 && !e.queuedLate(int(o.delivery)) {
			seen &^= e.word(models.Resent)
		}
	}
	return seen
}

// ofSkipped is what the history shows about a message that a group never processed.
func (e *evidence) ofSkipped(o *occurrence) (seen mask) {
	if e.failed[groupMessage{o.group, o.id}] {
		seen |= e.word(models.ProcessingFailed)
	}
	if lowest, ok := e.blocked[e.lane(o.group, o.part)]; ok && lowest <= o.offset {
		seen |= e.word(models.AfterFailure)
	}
	if !e.served(o.group, o.id) {
		seen |= e.word(models.Removed)
	}
	if e.CutShort != "" {
		seen |= e.word(models.CutShort)
	}
	if e.h.ReceivedFrom(o.id, e.subEver[o.group]) {
		seen |= e.word(models.TakenByRival)
	}
	return seen | e.ofFilters(o.group, int(o.id.Producer()), o.passed)
}

// ofRepeat says whether the message of a delivery was resent or redelivered.
func (e *evidence) ofRepeat(d *workload.Delivery) (seen mask) {
	if e.resent == nil {
		e.resent = map[sim.MsgID]bool{}
		for _, r := range e.h.Refusals {
			e.resent[r.ID] = true
		}
		for _, r := range e.h.Repeated {
			e.resent[r.ID] = true
		}
	}
	if e.h.Resent && e.resent[d.ID] {
		seen |= e.word(models.Resent)
	}
	if d.Flags&workload.Redelivered != 0 {
		seen |= e.word(models.Redelivered)
	}
	return seen
}

// queuedLate reports whether a queue may have held the message of a delivery after a later one of its producer: the later
// one was confirmed first, or the same consumer received it first. Otherwise another consumer has overtaken this one.
func (e *evidence) queuedLate(delivery int) bool {
	if e.late == nil {
		e.late = make([]bool, len(e.h.Deliveries))
		confirmed := make([][]sim.Time, len(e.h.Producers)) // by sequence number: the first confirm of any later message
		for p := range confirmed {
			sends, first := e.h.Sends(p), workload.Never
			confirmed[p] = make([]sim.Time, len(sends))
			for i := len(sends) - 1; i >= 0; i-- {
				confirmed[p][i] = first
				if sends[i].Outcome() == models.Acked {
					first = min(first, sends[i].Done)
				}
			}
		}
		newest := map[[2]uint32]uint32{} // by consumer and producer
		for k := range e.h.Deliveries {
			d := &e.h.Deliveries[k]
			if s := e.h.Send(d.ID); s != nil && d.Flags&workload.Corrupted == 0 {
				key := [2]uint32{uint32(d.Consumer), d.ID.Producer()}
				e.late[k] = d.ID.Seq() < newest[key] || s.Done > confirmed[d.ID.Producer()][d.ID.Seq()]
				newest[key] = max(newest[key], d.ID.Seq())
			}
		}
	}
	return e.late[delivery]
}

// inOwnOrder reports whether the consumer of a delivery had not finished a later offset of its partition.
func (e *evidence) inOwnOrder(delivery int) bool {
	if e.ordered == nil {
		e.ordered = make([]bool, len(e.h.Deliveries))
		highest := map[[2]uint32]int64{} // by consumer and partition
		for k := range e.h.Deliveries {
			d := &e.h.Deliveries[k]
			key := [2]uint32{uint32(d.Consumer), d.Part}
			e.ordered[k], highest[key] = d.Offset >= highest[key], max(highest[key], d.Offset)
		}
	}
	return e.ordered[delivery]
}

// ofFilters says whether all or some members of a group filter out the messages of a producer. Members that
// started after the group had passed the message do not count.
func (e *evidence) ofFilters(group, producer int, passed sim.Time) mask {
	if e.Subscribes == nil {
		return 0
	}
	member := func(c *workload.ConsumerInfo) bool { return c.Group == group && (passed == 0 || c.Start <= passed) }
	key := [3]int{group, producer, 0}
	for i := range e.h.Consumers {
		if member(&e.h.Consumers[i]) {
			key[2]++
		}
	}
	seen, known := e.filters[key]
	if known {
		return seen
	}
	from := &e.h.Producers[producer]
	wanted, unwanted := false, false
	for i := range e.h.Consumers {
		if c := &e.h.Consumers[i]; member(c) && from.Reached(c.Stream) {
			wants := e.Subscribes(c.Name, from.Name)
			wanted, unwanted = wanted || wants, unwanted || !wants
		}
	}
	switch {
	case unwanted && wanted:
		seen = e.word(models.PartlySubscribed)
	case unwanted:
		seen = e.word(models.Unsubscribed)
	}
	e.filters[key] = seen
	return seen
}

// served reports whether the final read found a message in a stream that a group subscribes to.
func (e *evidence) served(group int, id sim.MsgID) bool {
	single := len(e.h.Producers[id.Producer()].Reaches) < 2
	if single && (!e.h.Send(id).Served() || len(e.h.Streams) < 2) {
		return e.h.Send(id).Served()
	}
	if e.audited == nil {
		e.audited = map[sim.MsgID][]int{}
		for _, run := range e.h.Audit {
			if run.Part != workload.NoPart && !run.Corrupted {
				for _, id := range run.IDs {
					e.audited[id] = append(e.audited[id], e.parts[run.Part].Stream)
				}
			}
		}
	}
	if single { // unless it lies only in a dead-letter queue that has no consumer
		return len(e.audited[id]) == 0 || slices.ContainsFunc(e.audited[id], func(stream int) bool {
			return slices.ContainsFunc(e.h.Consumers, func(c workload.ConsumerInfo) bool { return c.Stream == stream }) || e.subEver[group][stream]
		})
	}
	return slices.ContainsFunc(e.audited[id], func(stream int) bool { return e.subEver[group][stream] })
}

// concerns says whether a mishap befell the place of an occurrence. What a group missed in queues without offsets was for
// one of those that it reads.
func (e *evidence) concerns(m *sim.Mishap, kind anomaly, o *occurrence, offset int64) bool {
	if m.SentBy > 0 {
		part := ""
		if o.part != workload.NoPart {
			part = e.parts[o.part].Name
		}
		return o.sent && m.CoversSent(part, e.Origin+e.h.Send(o.id).Due)
	}
	if kind == skipped && offset < 0 {
		return m.To == sim.Whole && slices.ContainsFunc(e.parts, func(p workload.Part) bool { return p.Name == m.Part && e.subEver[o.group][p.Stream] })
	}
	if o.part != workload.NoPart {
		return m.Covers(e.parts[o.part].Name, offset)
	}
	// The history does not tell apart the queues of a topic that the scenario does not declare.
	return kind == skipped && m.Covers(m.Part, offset) && strings.Contains(m.Part, "/"+e.h.Streams[e.h.Send(o.id).Stream].Name+"-") &&
		!slices.ContainsFunc(e.parts, func(p workload.Part) bool { return p.Name == m.Part })
}

// first returns the first delivery of a message to the group that has received it again.
func (e *evidence) first(d *workload.Delivery) *workload.Delivery {
	return &e.h.Deliveries[e.h.Received(e.h.Consumers[d.Consumer].Group, d.ID)-1]
}

// elsewhere says whether a group received a message again from another place than the first time: somebody has stored
// it twice. Queues without offsets flag what they deliver again.
func (e *evidence) elsewhere(d *workload.Delivery) bool {
	first := e.first(d)
	if d.Offset < 0 {
		return d.Flags&workload.Redelivered == 0
	}
	return d.Offset != first.Offset || d.Part != first.Part
}

// advance is how a group came forward in a partition: each delivery that was further than all before it.
type advance struct {
	offsets []int64
	at      []sim.Time
}

// placeSkipped finds out where the messages lie that groups skipped, and whether their groups came past them.
func (f *facts) placeSkipped(list []occurrence) {
	if len(list) == 0 {
		return
	}
	where := f.offsets(list)
	lanes := map[int]*advance{}
	taken := map[[2]int64][]sim.MsgID{} // by lane and offset of a skipped message: those that the group was given there
	for i := range list {
		o := &list[i]
		o.offset = where[o.id]
		if o.offset >= 0 && o.part != workload.NoPart {
			lane := f.lane(o.group, o.part)
			lanes[lane], taken[[2]int64{int64(lane), o.offset}] = &advance{}, nil
		}
	}
	corrupt := map[[2]int64]bool{} // by lane and offset
	take := func(lane int, d *workload.Delivery) {
		at := [2]int64{int64(lane), d.Offset}
		if ids, wanted := taken[at]; wanted && !slices.Contains(ids, d.ID) {
			taken[at] = append(ids, d.ID)
		}
	}
	for k := range f.h.Deliveries {
		d := &f.h.Deliveries[k]
		lane := f.lane(f.h.Consumers[d.Consumer].Group, d.Part)
		if d.Flags&workload.Corrupted != 0 {
			corrupt[[2]int64{int64(lane), d.Offset}] = true
		} else if r := lanes[lane]; r != nil {
			take(lane, d)
			if n := len(r.offsets); n == 0 || d.Offset > r.offsets[n-1] {
				r.offsets, r.at = append(r.offsets, d.Offset), append(r.at, d.At)
			}
		}
	}
	failed := map[int]*workload.Delivery{} // by lane: the failure with the highest offset
	for k := range f.h.Failures {
		d := &f.h.Failures[k]
		lane := f.lane(f.h.Consumers[d.Consumer].Group, d.Part)
		if failed[lane] == nil || d.Offset >= failed[lane].Offset {
			failed[lane] = d
		}
		take(lane, d)
	}
	for i := range list {
		o := &list[i]
		word, lane := models.NotReached, f.lane(o.group, o.part) // a queue without offsets still holds it
		if r := lanes[lane]; r != nil && o.offset >= 0 {
			if len(r.offsets) == 0 || o.offset < r.offsets[0] {
				o.seen = append(o.seen, models.BeforeFirstRead)
			}
			if corrupt[[2]int64{int64(lane), o.offset}] {
				o.seen = append(o.seen, models.ReceivedCorrupt)
			}
			if k, _ := slices.BinarySearch(r.offsets, o.offset); k < len(r.at) {
				o.passed = r.at[k]
			}
			other := func(id sim.MsgID) bool { return id != o.id }
			word = r.past(o.offset, o.at)
			if slices.ContainsFunc(taken[[2]int64{int64(lane), o.offset}], other) {
				word = models.OffsetReused
			}
			if d := failed[lane]; word == models.NotReached && d != nil && d.Offset > o.offset {
				word = models.PassedOver
			}
		}
		o.seen = append(o.seen, word)
	}
}

// past says how the group and a message that was acked at a time passed each other.
func (r *advance) past(offset int64, acked sim.Time) string {
	i := sort.Search(len(r.offsets), func(i int) bool { return r.offsets[i] >= offset })
	switch {
	case i == len(r.offsets):
		return models.NotReached
	case r.at[i] < acked:
		return models.OffsetReused
	}
	return models.PassedOver
}

// offsets are those of messages as the audit, or else another group, found them; -1 where there are none.
func (f *facts) offsets(list []occurrence) map[sim.MsgID]int64 {
	out := make(map[sim.MsgID]int64, len(list))
	for i := range list {
		out[list[i].id] = -1
	}
	for r := range f.h.Audit {
		run := &f.h.Audit[r]
		for k, id := range run.IDs {
			if at, ok := out[id]; ok && at < 0 && !run.Corrupted {
				out[id] = run.At(k)
			}
		}
	}
	for k := range f.h.Deliveries {
		d := &f.h.Deliveries[k]
		if at, ok := out[d.ID]; ok && at < 0 && d.Flags&workload.Corrupted == 0 {
			out[d.ID] = d.Offset
		}
	}
	return out
}
