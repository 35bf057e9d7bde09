package ledger

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file measures the time in which a subscriber was occupied with itself, and so did not wait for its broker.

// ownTime is the outage.OwnTime of a run. Work on other partitions is no excuse while a failure keeps a partition from being read,
// or else a busy consumer would hide a dead partition.
type ownTime struct {
	*Ledger
	// These are built when they are first needed.
	work          []timeSet // by consumer: when it was starting or processing
	held, blocked map[reading]timeSet
	lastConsumer  map[reading]int
	fetched       map[reading][]workload.Period // the work on the messages of a partition while it was unreachable
}

// Measure implements outage.OwnTime.
func (o *ownTime) Measure(m *outage.Message, from, to sim.Time) sim.Time {
	k := reading{int(m.Client), m.ServedBy}
	consumer, heldUntil := o.findConsumer(m, from, to)
	heldUntil = max(from, min(to, heldUntil))
	work := max(o.work[consumer].measure(from, heldUntil), o.findHeld(k).measure(from, heldUntil)) + o.work[consumer].measure(heldUntil, to)
	return min(work, to-from-o.findBlocked(k).measure(from, to))
}

// ListRest implements outage.OwnTime.
func (o *ownTime) ListRest(m *outage.Message, from, to sim.Time) []workload.Period {
	k := reading{int(m.Client), m.ServedBy}
	consumer, heldUntil := o.findConsumer(m, from, to)
	work := unite(slices.Concat(o.work[consumer].listWithin(from, to), o.findHeld(k).listWithin(from, min(to, heldUntil))))
	return unite(slices.Concat(work.listOutside(from, to), o.findBlocked(k).listWithin(from, to))).periods
}

// findBlocked returns when a partition was unreachable, and none of its messages was being processed.
func (o *ownTime) findBlocked(k reading) timeSet {
	blocked, isKnown := o.blocked[k]
	if isKnown {
		return blocked
	}

	var list []workload.Period
	fetched := unite(o.fetched[k])
	for _, p := range o.findAccess(k).unreachable.periods {
		list = append(list, fetched.listOutside(p.From, p.To)...)
	}
	o.blocked[k] = unite(list)
	return o.blocked[k]
}

// findConsumer returns the consumer for which a message waited, and until when it may have waited for other holders of its partition.
// A queue has no single holder, so a message that was not requeued may have been with the consumer ever since that started.
func (o *ownTime) findConsumer(m *outage.Message, from, to sim.Time) (consumer int, heldUntil sim.Time) {
	if o.work == nil {
		o.listWork()
	}

	if m.Consumer == outage.Nobody {
		if last, ok := o.lastConsumer[reading{int(m.Client), m.ServedBy}]; ok {
			return last, to
		}
		byWork := func(a, b int) int { return cmp.Compare(o.work[a].measure(from, to), o.work[b].measure(from, to)) }
		return slices.MaxFunc(o.index.Members(int(m.Client)), byWork), to
	}

	if isLog := m.ServedBy != workload.NoPart && o.readers[m.Client].offsets[m.ServedBy]; isLog || m.WasRequeued {
		return int(m.Consumer), to
	}
	return int(m.Consumer), o.h.Consumers[m.Consumer].FindStart(m.End)
}

// findHeld returns when the holders of a partition were working. That includes the message that one had in hand when it lost
// the partition, which no delivery shows after a crash. A holder that starts over with its message gets no such excuse.
func (o *ownTime) findHeld(k reading) timeSet {
	held, isKnown := o.held[k]
	if isKnown {
		return held
	}

	var list []workload.Period
	stints := o.findAccess(k).stints
	for i, s := range stints {
		list = append(list, o.work[s.Consumer].listWithin(s.From, s.To)...)
		if isLast := i+1 == len(stints) || stints[i+1].Consumer != s.Consumer; isLast {
			list = append(list, workload.Period{From: max(s.From, s.To-o.findProcessTime(s.Consumer, s.To)), To: s.To})
		}
	}
	o.held[k] = unite(list)
	return o.held[k]
}

// findProcessTime returns how long a consumer needs for a message that ends at an instant. It is 0 for one that hangs, since that is no work.
func (o *ownTime) findProcessTime(consumer int, at sim.Time) sim.Time {
	if took := o.h.Consumers[consumer].MeasureProcessing(at); took < o.run.Ended {
		return took
	}
	return 0
}

// isUnhindered reports whether no failure has prolonged the time in which a group joined. Otherwise, nothing tells which part was its own.
func (o *ownTime) isUnhindered(k reading, from, to sim.Time) bool {
	a := o.findAccess(k)
	return a.unreachable.measure(from, to)+a.slowed.measure(from, to) <= o.run.SLO
}

// listWork reads the work of each consumer from the history. Work that brings its subscriber no further, such as that
// on duplicates or on a message that always fails, does not count.
func (o *ownTime) listWork() {
	o.held, o.blocked = map[reading]timeSet{}, map[reading]timeSet{}
	o.lastConsumer, o.fetched = map[reading]int{}, map[reading][]workload.Period{}
	all := make([][]workload.Period, len(o.h.Consumers))
	process := func(consumer int, part uint32, until sim.Time) {
		p := workload.Period{From: until - o.findProcessTime(consumer, until), To: until}
		if p.From == p.To {
			return
		}
		all[consumer] = append(all[consumer], p)
		if k := (reading{o.h.Consumers[consumer].Group, part}); o.findAccess(k).unreachable.measure(p.From, p.To) > 0 {
			o.fetched[k] = append(o.fetched[k], p)
		}
	}

	hasBegun := make([]bool, len(o.h.Groups))
	for _, d := range o.h.Deliveries {
		c := &o.h.Consumers[d.Consumer]
		k := reading{c.Group, d.Part}
		joinsLate := c.Start > 0 && o.h.External == nil // the others have joined before the load
		if !hasBegun[c.Group] && joinsLate && o.isUnhindered(k, c.Start, d.At) {
			for _, member := range o.index.Members(c.Group) {
				all[member] = append(all[member], workload.Period{From: c.Start, To: d.At})
			}
		}
		hasBegun[c.Group] = true
		if d.Flags&workload.First != 0 {
			process(int(d.Consumer), d.Part, d.At)
			o.lastConsumer[k] = int(d.Consumer)
		}
	}
	for _, d := range o.h.Failures {
		if o.h.Send(d.ID) != nil && o.h.Received(o.h.Consumers[d.Consumer].Group, d.ID) > 0 {
			process(int(d.Consumer), d.Part, d.At)
		}
	}

	for i, c := range o.h.Consumers {
		if len(c.InHand) > 0 && o.h.Send(c.InHand[0]) != nil && o.h.Received(c.Group, c.InHand[0]) == 0 {
			process(i, workload.NoPart, o.run.Ended)
		}
		o.work = append(o.work, unite(all[i]))
	}
}
