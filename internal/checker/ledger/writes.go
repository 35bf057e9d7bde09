package ledger

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Unanswered is the status of a send that had no response when its producer died or the run ended.
const Unanswered = "unanswered"

// writer accounts for the sends of one producer.
type writer struct {
	*Ledger
	producer int
	limit    sim.Time
	lull     sim.Time // see measureLull
	lanes    *laneSet
	serial   *lane // all of the traffic of a serial producer; otherwise nil
	unrouted dealer
	// lastServed is when the latest of the sends so far that were acknowledged was due.
	lastServed sim.Time
	// lastRepaired is the same for those that ended the failures of their partition.
	lastRepaired sim.Time
	// blackout is the first and last sequence number of the latest series of failed sends without a partition.
	blackout [2]int
	acked    []*workload.Send // in order of acknowledgement; see nextAck
	// lastAcked is, by session and partition, when the last acknowledged send was due; see partOf.
	lastAcked map[[2]int]sim.Time
}

// accountWrites goes through everything that fell due for a producer, sent or not, in order of due time.
func (l *Ledger) accountWrites(producer int) {
	info := &l.h.Producers[producer]
	w := writer{Ledger: l, producer: producer, limit: l.run.SLO + info.Delay, blackout: [2]int{-1, -1}}
	w.lastServed, w.lastRepaired = distantPast, distantPast
	w.lanes = l.newLaneSet(lane{side: result.WriteSide, owner: producer, limit: w.limit, queued: w.queued, nextDue: w.nextDue, isBreak: w.isBreak})
	w.lull = w.measureLull()
	if info.Serial {
		all := w.lanes.blank
		w.serial = &all
	}
	w.unrouted.parts = l.index.PartsOf(info.Stream)
	w.unrouted.parts = w.unrouted.parts[:len(w.unrouted.parts)-l.h.Streams[info.Stream].Added] // until the producer uses them
	missed, sends := l.missedBy(producer), l.h.Sends(producer)
	if info.Keyed {
		w.unrouted.keepUsed(sliceutil.Set(l.index.FirstParts(producer)))
	}
	for seq := range sends {
		s := &sends[seq]
		for ; len(missed) > 0 && missed[0].Due < s.Due; missed = missed[1:] {
			w.miss(missed[0])
		}
		if part := s.FirstPart(); part != workload.NoPart && l.h.Streams[info.Stream].Added > 0 && !slices.Contains(w.unrouted.parts, part) {
			w.unrouted.parts = append(w.unrouted.parts, part)
		}
		w.send(sim.NewMsgID(uint32(producer), uint32(seq)), s)
		if s.Outcome() == models.Acked {
			w.lastServed = s.Due
		}
	}
	for _, m := range missed {
		w.miss(m)
	}
	w.lanes.close(w.closeLane)
	if w.serial != nil {
		w.closeSerial()
	}
	for _, n := range w.lanes.list {
		n.closeRecovered()
	}
	w.lanes.markAbsent(int32(producer), info.AbsentSince)
}

// queued reports whether the producer's messages from before a due time were still being acknowledged throughout a period.
func (w *writer) queued(due, from, to sim.Time) bool {
	pause, last := max(w.limit, (to-from)/smallPart), from
	w.nextAck(from)
	for _, s := range w.acked[sort.Search(len(w.acked), func(i int) bool { return w.acked[i].Done > from }):] {
		if s.Done > to || s.Done-last > pause {
			break
		}
		if s.Due < due {
			last = s.Done
		}
	}
	return to-last <= min(pause, (to-from)/2) && to-from > pause
}

// nextDue returns when the producer's first message after an instant was due; distantFuture if none was.
func (w *writer) nextDue(after sim.Time) sim.Time {
	sends, missed, next := w.h.Sends(w.producer), w.missedBy(w.producer), distantFuture
	if i := sort.Search(len(sends), func(i int) bool { return sends[i].Due > after }); i < len(sends) {
		next = sends[i].Due
	}
	if i := sort.Search(len(missed), func(i int) bool { return missed[i].Due > after }); i < len(missed) {
		next = min(next, missed[i].Due)
	}
	return next
}

// isBreak reports whether the producer had no use for a partition during a period in which it sent nothing there. Either it had
// nothing to send, or it got so many messages through elsewhere that it cannot have missed the partition by chance.
func (w *writer) isBreak(from, to sim.Time) bool {
	if min(to, w.nextDue(from))-from > w.lull {
		return true
	}

	w.nextAck(from)
	countAcked := func(until sim.Time) int {
		return sort.Search(len(w.acked), func(i int) bool { return w.acked[i].Done > until })
	}
	return countAcked(to)-countAcked(from) >= trickle*max(1, len(w.unrouted.parts))
}

// measureLull returns how long the producer must have nothing to send for that to be a break, not its usual rhythm.
func (w *writer) measureLull() sim.Time {
	const samples = 32
	sends := w.h.Sends(w.producer)
	gaps := []sim.Time{0}
	for i := 1; i < len(sends); i += len(sends)/samples + 1 {
		gaps = append(gaps, sends[i].Due-sends[i-1].Due)
	}
	slices.Sort(gaps)
	return longStall * max(w.limit, gaps[len(gaps)/2])
}

// missedBy lists the sends of a producer that never began.
func (l *Ledger) missedBy(producer int) []*workload.Miss {
	if l.missed == nil {
		l.missed = make([][]*workload.Miss, len(l.h.Producers))
		for i := range l.h.Missed {
			m := &l.h.Missed[i]
			l.missed[m.Producer] = append(l.missed[m.Producer], m)
		}
	}
	return l.missed[producer]
}

func (w *writer) send(id sim.MsgID, s *workload.Send) {
	out := &w.outcomes.Writes
	op := operation{id: id, client: int32(w.producer), begin: s.Due, end: min(s.Done, w.run.Ended)}
	op.served = s.Outcome() == models.Acked
	op.bad = !op.served || (!s.Backlog() && op.end-op.begin > w.limit)
	switch {
	case w.h.Withdrawn(id):
		out.Withdrawn++
	case s.Outcome() == models.Rejected:
		out.Failed++
		w.harm(result.HarmFailed, w.lastError(id), &op, op.end, s.FirstPart())
	case !op.served:
		out.Unknown++
		status, at := w.lastError(id), op.end
		if status == Unanswered || (s.Done >= w.run.Ended && w.h.Resent) { // in the latter case it was resent after an error
			at = op.begin
			if from := &w.h.Producers[w.producer]; from.Session(id.Seq()) < len(from.Sessions) {
				op.end, op.dropped = op.begin, true // the producer died, and its successor does not wait for this message
			}
		}
		w.harm(result.HarmUnknown, status, &op, at, s.FirstPart())
	case s.Status > models.StatusOK:
		out.Weak++
		op.bad, op.weak = true, !op.bad
		w.harm(result.HarmWeak, w.h.Statuses[s.Status], &op, op.end, s.Part)
	case op.bad:
		out.Late++
	default:
		out.InTime++
	}
	if s.Backlog() {
		return
	}
	own := w.lane(w.partOf(id, s))
	if op.served && w.h.Producers[w.producer].Unconfirmed && w.run.BlockedUntil != nil { // it may only have reached a socket buffer
		op.end = w.run.BlockedUntil(w.producer, own.part, op.end)
		op.bad = op.end-op.begin > w.limit
		op.served = !op.bad || op.end == s.Done || op.end < w.run.Ended-sim.Second // else the alarm has never cleared
	}
	if w.serial != nil {
		w.serial.add(op)
	}
	if op.served && own.failing {
		w.lastRepaired = s.Due
	}
	own.add(op)
	if !op.served && w.boundsBlackout(int(id.Seq())) {
		op.echo = true
		for _, part := range w.unrouted.parts {
			if n := w.lanes.of(part); n != own {
				n.add(op)
			}
		}
	}
}

// partOf returns the partition of a send. One that never got a response was not in a partition that acknowledged later
// sends of the same process.
func (w *writer) partOf(id sim.MsgID, s *workload.Send) uint32 {
	if s.FirstPart() != workload.NoPart || s.Outcome() == models.Acked || w.lastError(id) != Unanswered {
		return s.FirstPart()
	}
	info := &w.h.Producers[w.producer]
	if w.lastAcked == nil {
		w.lastAcked = map[[2]int]sim.Time{}
		for seq, o := range w.h.Sends(w.producer) {
			if o.Outcome() == models.Acked {
				w.lastAcked[[2]int{info.Session(uint32(seq)), int(o.Part)}] = o.Due
			}
		}
	}
	for range w.unrouted.parts {
		if part := w.unrouted.deal(); w.lastAcked[[2]int{info.Session(id.Seq()), int(part)}] <= s.Due {
			return part
		}
	}
	return workload.NoPart
}

// boundsBlackout reports whether a send is the first or the last of a series that lasts longer than the limit, and in
// which every send fails without a partition. Spread over many partitions, such a series would show on none of them.
func (w *writer) boundsBlackout(seq int) bool {
	sends := w.h.Sends(w.producer)
	unrouted := func(i int) bool {
		return i < len(sends) && sends[i].Outcome() != models.Acked && sends[i].FirstPart() == workload.NoPart &&
			sends[i].Due-sends[max(seq, i-1)].Due <= longStall*w.limit
	}
	if seq > w.blackout[1] && unrouted(seq) {
		for w.blackout = [2]int{seq, seq}; unrouted(w.blackout[1] + 1); {
			w.blackout[1]++
		}
	}
	first, last := w.blackout[0], w.blackout[1]
	return (seq == first || seq == last) && sends[last].Due-sends[first].Due > w.limit
}

func (w *writer) miss(m *workload.Miss) {
	w.outcomes.Writes.Failed++
	w.outcomes.Writes.Unsent++
	op := operation{id: noMessage, client: int32(w.producer), begin: m.Due, end: m.Until, bad: true}
	w.harm(result.HarmFailed, result.Unsent, &op, m.Due, m.Part)
	if w.serial != nil {
		w.serial.add(op)
	}
	part := w.overloaded(m, &op)
	w.lane(part).add(op)
}

// overloaded returns the partition of an unsent message. If its producer was getting others through when it fell due,
// its wait says nothing about the partitions that the producer was not using, unless no send ever succeeded again.
func (w *writer) overloaded(m *workload.Miss, op *operation) uint32 {
	next := w.nextAck(m.Due)
	if m.Part != workload.NoPart || next == nil || next.Done-m.Due > w.limit {
		return m.Part
	}
	if last := w.acked[len(w.acked)-1].Done; m.Until-last > w.limit {
		op.begin = last
		return m.Part
	}
	op.end = op.begin
	return next.FirstPart()
}

// nextAck returns the producer's first send that was acknowledged at or after an instant, or nil.
func (w *writer) nextAck(at sim.Time) *workload.Send {
	if w.acked == nil {
		w.acked = make([]*workload.Send, 0, len(w.h.Sends(w.producer)))
		for sends, i := w.h.Sends(w.producer), 0; i < len(sends); i++ {
			if sends[i].Outcome() == models.Acked {
				w.acked = append(w.acked, &sends[i])
			}
		}
		slices.SortStableFunc(w.acked, func(a, b *workload.Send) int { return cmp.Compare(a.Done, b.Done) })
	}
	if i := sort.Search(len(w.acked), func(i int) bool { return w.acked[i].Done >= at }); i < len(w.acked) {
		return w.acked[i]
	}
	return nil
}

// lane returns the lane of a partition. A send without a partition belongs to its whole topic.
func (w *writer) lane(part uint32) *lane {
	if part == workload.NoPart {
		part = w.unrouted.deal()
	}
	return w.lanes.of(part)
}

func (w *writer) harm(kind result.HarmKind, status string, op *operation, at sim.Time, part uint32) {
	w.harms.add(harmKey{kind: kind, status: status, group: -1}, op.id, at, part, w.h.Producers[w.producer].Name)
	if op.id != noMessage {
		w.harms.keep(&Finding{}, op.id, part)
	}
}

// lastError is the last error that the producer of a message was given.
func (l *Ledger) lastError(id sim.MsgID) string {
	if l.errors == nil {
		l.errors = make(map[sim.MsgID]uint16, len(l.h.Refusals))
		for _, r := range l.h.Refusals {
			l.errors[r.ID] = r.Reason
		}
	}
	if reason, ok := l.errors[id]; ok {
		return l.h.Reasons[reason]
	}
	return Unanswered
}
