package ledger

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// The reasons for which a message is no longer owed: the keys of result.ReadOutcomes.Released.
const (
	filtered     = "filtered"
	retention    = "retention" // expired, purged, or dropped at a queue's length limit
	compacted    = "compacted"
	deadLettered = "dead-lettered"
)

// reader accounts for the messages that one subscriber is owed.
type reader struct {
	*Ledger
	*evidence
	group int
	out   *result.ReadOutcomes
	limit sim.Time     // that of its fastest consumer
	until sim.Time     // when the subscriber stopped waiting
	live  map[int]bool // the streams that it reads during the load
	lanes *laneSet

	unrouted dealer
	inHand   map[sim.MsgID]int32 // the consumers of those that were still being processed when the run ended
	failed   map[sim.MsgID]int   // how often the application failed to process a message
	retries  int                 // see workload.ConsumerInfo.Retries
	newest   map[uint32]sim.Time // by partition: the latest acknowledgement among the messages that it received
}

// evidence is what all subscribers' accounts need to know about undelivered and repeated messages.
type evidence struct {
	missing  map[missed]*Finding // lost or skipped
	repeated []bool              // by the index of the first delivery; nil if no message was delivered twice
	offsets  []bool              // by partition: it is a log, which consumers read by offset, not a queue

	// These describe the subscriber whose turn it is.
	start []sim.Time // by producer: when it began to read its messages; workload.Never if it does not
	reads []bool     // by stream
}

// missed is a message that a group did not receive. The group of a lost message is -1.
type missed struct {
	id    sim.MsgID
	group int
}

func (l *Ledger) accountReads() {
	e := l.gatherEvidence()
	l.outcomes.Reads = make([]result.ReadOutcomes, len(l.h.Groups))
	failures := make([][]*workload.Delivery, len(l.h.Groups))
	for i := range l.h.Failures {
		g := l.h.Consumers[l.h.Failures[i].Consumer].Group
		failures[g] = append(failures[g], &l.h.Failures[i])
	}
	for g := range l.h.Groups {
		r, streams := l.newReader(g, e), l.index.Streams(g)
		for _, d := range failures[g] {
			r.failed[d.ID]++
			if d.Part != workload.NoPart {
				n := r.lanes.of(d.Part)
				n.failures = append(n.failures, d.At)
			}
		}
		producers := l.index.Writers(streams...)
		for _, id := range l.index.Acked(producers) {
			r.account(id)
		}
		r.lanes.openStalled(g)
		r.lanes.close(func(n *lane) { n.close(n.endsUnserved()) })
		r.lanes.equalise()
		r.lanes.markAbsent(-1, l.h.Groups[g].AbsentSince)
		for _, p := range producers {
			e.start[p] = workload.Never
		}
		for _, stream := range streams {
			e.reads[stream] = false
		}
	}
}

// equalise counts a stall as lag if the same stall, or a longer one with the same end, is a mere pause in the lag of another lane of the subscriber.
func (s *laneSet) equalise() {
	lanes := slices.DeleteFunc(slices.Clone(s.list), func(n *lane) bool { return len(n.spans) == 0 })
	if !slices.ContainsFunc(lanes, func(n *lane) bool { return len(n.pauses) > 0 }) {
		return
	}
	for _, n := range lanes {
		for i := range n.spans {
			x := &n.spans[i]
			same := func(o span) bool {
				return max(o.from-x.from, o.to-x.to, x.to-o.to) < n.limit/2
			}
			if x.kind == result.Down && x.to-x.from < longStall*n.limit &&
				slices.ContainsFunc(lanes, func(o *lane) bool { return slices.ContainsFunc(o.pauses, same) }) {
				x.kind = result.Lagging
			}
		}
	}
}

func (l *Ledger) gatherEvidence() *evidence {
	e := &evidence{
		missing: map[missed]*Finding{}, offsets: make([]bool, len(l.h.Parts())),
		start: slices.Repeat([]sim.Time{workload.Never}, len(l.h.Producers)), reads: make([]bool, len(l.h.Streams)),
	}
	for i := range l.run.Findings {
		switch f := &l.run.Findings[i]; f.Kind {
		case result.HarmLost:
			e.missing[missed{f.ID, -1}] = f
		case result.HarmSkipped:
			e.missing[missed{f.ID, f.Group}] = f
		}
	}
	for i := range l.h.Deliveries {
		d := &l.h.Deliveries[i]
		if d.Offset >= 0 && d.Part != workload.NoPart {
			e.offsets[d.Part] = true
		}
		if d.Flags&(workload.First|workload.Corrupted) == 0 {
			if e.repeated == nil {
				e.repeated = make([]bool, len(l.h.Deliveries))
			}
			e.repeated[l.h.Received(l.h.Consumers[d.Consumer].Group, d.ID)-1] = true
		}
	}
	return e
}

func (l *Ledger) newReader(group int, e *evidence) *reader {
	info := &l.h.Groups[group]
	r := &reader{
		Ledger: l, evidence: e, group: group, out: &l.outcomes.Reads[group], limit: distantFuture, until: l.run.Ended,
		inHand: map[sim.MsgID]int32{}, failed: map[sim.MsgID]int{}, live: map[int]bool{},
	}
	r.out.Subscriber = info.Name
	if info.Until > 0 {
		r.until = min(r.until, info.Until)
	}
	blank := lane{side: result.ReadSide, owner: group, joined: distantFuture, loadEnd: min(r.until, l.run.Duration), unreachable: l.run.Unreachable}
	limits := map[int]sim.Time{} // of the fastest consumer of each stream
	starts := map[int]sim.Time{} // of its first one
	for _, i := range l.index.Members(group) {
		c := &l.h.Consumers[i]
		if first, known := starts[c.Stream]; !known || c.Start < first {
			starts[c.Stream] = c.Start
		}
		r.limit, r.reads[c.Stream], blank.joined = min(r.limit, l.limitOf(c)), true, min(blank.joined, c.Start)
		r.live[c.Stream] = r.live[c.Stream] || c.Start < l.run.Duration
		limits[c.Stream] = min(cmp.Or(limits[c.Stream], distantFuture), l.limitOf(c))
		r.retries = max(r.retries, c.Retries)
		if c.Process > 0 {
			blank.busy = r.busyOrAll
		}
		for _, id := range c.InHand {
			r.inHand[id] = int32(i)
		}
	}
	streams := l.index.Streams(group)
	for _, stream := range streams {
		for _, p := range l.index.Writers(stream) {
			r.start[p] = min(r.start[p], max(starts[stream], 0))
		}
	}
	blank.limit = r.limit
	r.lanes = l.newLaneSet(blank)
	r.lanes.limits = limits
	r.unrouted.parts = l.index.PartsOf(streams...)
	return r
}

// limitOf is how long a message may take to be processed by a consumer. A processing time that outlasts the run is no
// excuse, because no message could ever be late.
func (l *Ledger) limitOf(c *workload.ConsumerInfo) sim.Time {
	if c.Process >= l.run.Ended {
		return l.run.SLO + c.Delay
	}
	return l.run.SLO + c.Delay + c.Process
}

// account gives an acknowledged message its read outcome. Calls come in order of acknowledgement.
func (r *reader) account(id sim.MsgID) {
	start := r.start[id.Producer()]
	if start == workload.Never {
		return
	}
	if !r.h.Owes(r.group, id) {
		r.unowed(id)
		return
	}
	r.out.Owed++
	s := r.h.Send(id)
	op := operation{id: id, client: -1, begin: max(r.h.WaitsSince(r.group, id), start), end: r.until}
	timed := start < r.run.Duration // a subscriber that starts in the drain only checks what is there
	var part uint32
	if k := r.h.Received(r.group, id); k > 0 {
		d := &r.h.Deliveries[k-1]
		op.begin = max(op.begin, r.leftProducer(id, r.h.WaitsSince(r.group, id), d.At))
		part, op.client, op.end, op.served = d.Part, int32(d.Consumer), max(d.At, op.begin), true
		if len(r.live) > 1 && r.failed[id] > 0 { // so does such a consumer of its dead letters
			timed = timed && r.live[r.h.Consumers[d.Consumer].Stream]
		}
		op.bad = timed && op.end-op.begin > r.limitOf(&r.h.Consumers[d.Consumer])
		if part == workload.NoPart { // from a retry topic, or a queue that the scenario does not declare
			part, timed = r.partOf(s), timed && (op.bad || s.Part != workload.NoPart || d.Offset < 0)
			op.delayed = r.failed[id] > 0
			op.aside = op.delayed && r.run.Unreachable != nil && r.run.Unreachable(r.group, part, d.At-1, d.At) > 0
		}
		switch {
		case r.repeated != nil && r.repeated[k-1]:
			r.out.Duplicated++
		case op.bad:
			r.out.Late++
		default:
			r.out.InTime++
		}
		if own := r.partOf(s); timed && op.bad && r.expiredIn(own, part, &op) {
			n := r.lanes.of(own)
			n.vanished = append(n.vanished, op.begin)
			return
		}
	} else {
		part, op.bad = r.partOf(s), true
		if consumer, ok := r.inHand[id]; ok {
			op.client = consumer
		}
		if !r.undelivered(id, s, part) || op.end-op.begin <= r.limit {
			return // only a message that has been waiting too long is part of an incident
		}
	}
	if part == workload.NoPart {
		part = r.unrouted.deal()
	}
	if timed {
		r.addTo(part, &op)
	}
}

// addTo adds the wait for a message to the lane of a partition.
func (r *reader) addTo(part uint32, op *operation) {
	n := r.lanes.of(part)
	op.retried = op.bad && r.failed[op.id] > 0
	op.parked = op.retried && !op.served && r.retries > 0
	n.add(*op)
	if op.served && (len(r.missing) > 0 || len(r.h.Streams) > 1) {
		n.served = append(n.served, op.end)
	}
}

// unowed accounts for a message that the subscriber was not waiting for.
func (r *reader) unowed(id sim.MsgID) {
	if r.h.External != nil {
		r.settle(r.h.External.Claim(r.group, id))
	}
	if k := r.h.Received(r.group, id); k > 0 && r.h.Deliveries[k-1].Part != workload.NoPart {
		n := r.lanes.of(r.h.Deliveries[k-1].Part)
		n.unowed = append(n.unowed, r.h.Deliveries[k-1].At)
	}
}

// expiredIn reports whether a message that was delivered from a dead-letter queue had begun its wait in its own queue,
// which could not be read. When it moved is not known.
func (r *reader) expiredIn(own, from uint32, op *operation) bool {
	return own != workload.NoPart && from != workload.NoPart && !r.h.Producers[op.id.Producer()].Reached(r.h.Parts()[from].Stream) &&
		r.failed[op.id] == 0 && r.run.Unreachable != nil &&
		r.run.Unreachable(r.group, own, op.begin, op.end) >= min(mostOf(op.end-op.begin), clearStall*r.limit)
}

// leftProducer returns when a delivered message began to wait for its subscriber. One that counted as sent without a
// response, just as its producer was blocked, was still in the producer's connection until the end of that stall.
func (r *reader) leftProducer(id sim.MsgID, sent, delivered sim.Time) sim.Time {
	if !r.h.Producers[id.Producer()].Unconfirmed || delivered-sent <= r.limit {
		return sent
	}
	stalls := r.writeStalls(int(id.Producer()))
	for i := sort.Search(len(stalls), func(i int) bool { return stalls[i].to > sent }); i < len(stalls); i++ {
		switch s := stalls[i]; {
		case delivered < s.to-s.lane.limit:
			return sent
		case s.from <= sent+s.lane.limit:
			return min(s.to, delivered)
		}
	}
	return sent
}

// writeStalls returns the downtime of a producer's lanes, in the order in which it ended.
func (l *Ledger) writeStalls(producer int) []*span {
	if l.stalls == nil {
		l.stalls = make([][]*span, len(l.h.Producers))
		for _, n := range l.lanes {
			for i := range n.spans {
				if s := &n.spans[i]; n.side == result.WriteSide && s.kind == result.Down {
					l.stalls[n.owner] = append(l.stalls[n.owner], s)
				}
			}
		}
		for _, list := range l.stalls {
			slices.SortStableFunc(list, func(a, b *span) int { return cmp.Compare(a.to, b.to) })
		}
	}
	return l.stalls[producer]
}

// settle accounts for a message that the subscriber of a served session was not waiting for.
func (r *reader) settle(c workload.Claim) {
	switch c.Kind {
	case workload.Backlog:
		r.out.Waiting++
	case workload.Released:
		r.release(c.Reason)
	case workload.Passed:
		r.out.Skipped++
	case workload.Missing:
		r.out.Lost++
	default:
		return
	}
	r.out.Owed++
}

// partOf is the partition from which the subscriber would have received a message; workload.NoPart if unknown.
func (r *reader) partOf(s *workload.Send) uint32 {
	switch {
	case s.Part != workload.NoPart && r.reads[r.h.Parts()[s.Part].Stream]:
		return s.Part
	case len(r.unrouted.parts) == 1:
		return r.unrouted.parts[0]
	}
	return workload.NoPart
}

// gone accounts for a message that no subscriber has received and no broker serves. If it is timed, its lane learns of it.
func (r *reader) gone(id sim.MsgID, f *Finding, part uint32, timed bool) {
	if timed {
		n, since := r.lanes.of(part), max(r.h.Deliverable(id), r.start[id.Producer()])
		switch harm := (result.Harm{Kind: f.Kind, Cause: f.Cause, By: f.By}); {
		case harm.DroppedAtOnce():
			n.unstored = append(n.unstored, since)
		case f.Cause == autopsy.Compaction: // a later record of its key waits in its place
		case f.Cause == autopsy.Retention:
			n.vanished, n.expired = append(n.vanished, since), append(n.expired, since)
		case f.Cause == autopsy.DiscardedBySplit:
			n.splitOff = append(n.splitOff, since)
			fallthrough
		default:
			n.vanished, n.lost = append(n.vanished, since), append(n.lost, since)
		}
	}
	switch f.Cause {
	case autopsy.Retention:
		r.release(retention)
	case autopsy.Compaction:
		r.release(compacted)
	default:
		r.out.Lost++
	}
}

// undelivered accounts for a message that the subscriber never received, and reports whether it is still waiting in its partition.
func (r *reader) undelivered(id sim.MsgID, s *workload.Send, part uint32) (waiting bool) {
	var f Finding
	if known := cmp.Or(r.missing[missed{id, -1}], r.missing[missed{id, r.group}]); known != nil {
		f = *known
	}
	if f.Filtered {
		r.release(filtered)
		return false
	}
	timed := part != workload.NoPart && len(r.missing) > 0 && r.start[id.Producer()] < r.run.Duration
	if !s.Served() && !r.h.ReceivedByAny(id) {
		r.gone(id, &f, part, timed)
		return false
	}
	kind, retry := result.HarmSkipped, f.By == "fail" && r.failed[id] > 0 && r.failed[id] <= r.retries
	switch _, inHand := r.inHand[id]; {
	case retry || inHand || (s.Served() && !f.Passed && !r.passed(part, s.Done)):
		r.out.Waiting++
		kind = result.HarmWaiting
	case r.diverted(id) || (s.Served() && strings.HasSuffix(f.By, "dead-letter-exchange")): // the latter has no consumer
		if timed && r.failed[id] == 0 { // it expired while it waited
			n := r.lanes.of(part)
			n.vanished = append(n.vanished, max(s.Done, r.start[id.Producer()]))
		}
		r.release(deadLettered)
		return false
	default:
		// The message of a queue that a competing group has taken did not wait.
		r.out.Skipped++
		if timed && (r.offsets[part] || !r.h.ReceivedFrom(id, r.reads)) {
			n := r.lanes.of(part)
			since := max(r.h.Deliverable(id), r.start[id.Producer()])
			n.expired = append(n.expired, since)
			if !r.offsets[part] { // its queue has dropped it
				n.vanished = append(n.vanished, since)
			}
		}
	}
	status := ""
	if retry {
		status = result.Retrying
	}
	r.harms.add(harmKey{kind: kind, status: status, group: r.group, Label: f.Label}, id, s.Done, part, "")
	r.harms.share(id)
	if kind == result.HarmSkipped {
		r.harms.keep(&f, id, part)
	}
	return kind == result.HarmWaiting && (!retry || !r.passed(part, s.Done)) // else its partition has gone on
}

func (r *reader) release(reason string) {
	if r.out.Released == nil {
		r.out.Released = map[string]int64{}
	}
	r.out.Released[reason]++
}

// passed reports whether the subscriber has read a log beyond the messages that were acknowledged at a time. A queue
// has no position: whatever it still holds is waiting.
func (r *reader) passed(part uint32, acked sim.Time) bool {
	if part == workload.NoPart || !r.offsets[part] {
		return false
	}
	if r.newest == nil {
		r.newest = map[uint32]sim.Time{}
		for k := range r.index.Deliveries(r.group, distantPast, distantFuture) {
			d := &r.h.Deliveries[k]
			if s := r.h.Send(d.ID); s != nil && s.Outcome() == models.Acked && r.h.Received(r.group, d.ID) == k+1 {
				if newest, known := r.newest[d.Part]; !known || s.Done > newest {
					r.newest[d.Part] = s.Done
				}
			}
		}
	}
	newest, known := r.newest[part]
	return known && newest > acked
}

// diverted reports whether a message reached a subscriber to which it was not routed: that of a dead-letter queue.
func (r *reader) diverted(id sim.MsgID) bool {
	from := &r.h.Producers[id.Producer()]
	for _, g := range r.h.Audience(id) {
		if k := r.h.Received(g, id); k > 0 && !from.Reached(r.h.Consumers[r.h.Deliveries[k-1].Consumer].Stream) {
			return true
		}
	}
	return false
}

// busyOrAll is busy for one consumer of the subscriber, for all of them if consumer is -1, or for anyConsumer.
func (r *reader) busyOrAll(consumer int32, from, to sim.Time) bool {
	one := consumer == anyConsumer
	if consumer >= 0 {
		return r.busy(consumer, from, to)
	}
	for _, i := range r.index.Members(r.group) {
		if r.busy(int32(i), from, to) == one {
			return one
		}
	}
	return !one
}

// anyConsumer asks busyOrAll whether at least one consumer was busy.
const anyConsumer = -2

// busy reports whether a consumer spent nearly all of a period processing messages. A partition that waits for such a
// consumer is lagging, not down. One that only repeats messages makes no progress, so repeats count only briefly.
func (l *Ledger) busy(consumer int32, from, to sim.Time) bool {
	c := &l.h.Consumers[consumer]
	if c.Process == 0 {
		return false
	}
	if l.processed == nil {
		l.processed = make([][]processed, len(l.h.Consumers))
		for i := range l.h.Deliveries {
			d := &l.h.Deliveries[i]
			l.processed[d.Consumer] = append(l.processed[d.Consumer], processed{d.At, d.Flags&workload.First != 0})
		}
		for i := range l.h.Failures { // a failed attempt is work too, if the message gets through in the end
			d := &l.h.Failures[i]
			succeeds := l.h.Send(d.ID) != nil && l.h.Received(l.h.Consumers[d.Consumer].Group, d.ID) > 0
			l.processed[d.Consumer] = append(l.processed[d.Consumer], processed{d.At, succeeds})
		}
		for i := range l.h.Consumers {
			slices.SortStableFunc(l.processed[i], func(a, b processed) int { return cmp.Compare(a.at, b.at) })
			if len(l.h.Consumers[i].InHand) > 0 {
				l.processed[i] = append(l.processed[i], processed{l.run.Ended, true})
			}
		}
	}
	done := l.processed[consumer]
	var fresh, repeats sim.Time
	first := sort.Search(len(done), func(i int) bool { return done[i].at > from })
	began := func(i int) sim.Time { return done[i].at - c.ProcessAt(done[i].at) }
	for i, until := first, from; i < len(done) && began(i) < to; i++ {
		if spent := max(0, min(done[i].at, to)-max(began(i), until)); done[i].first {
			fresh += spent
		} else {
			repeats += spent
		}
		until = done[i].at
	}
	return fresh+min(repeats, fresh+settling*l.run.SLO) >= mostOf(to-from)
}

// processed is the end of a consumer's work on a message, which may bring its group closer to a first delivery.
type processed struct {
	at    sim.Time
	first bool
}
