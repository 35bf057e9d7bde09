package ledger

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file measures the time in which a consumer was occupied with itself, and so did not wait for its broker.

// work is a period in which a consumer was starting or processing.
type work struct {
	from, to sim.Time
	before   sim.Time // the length of all earlier ones
}

// reading is one partition as one subscriber reads it.
type reading struct {
	group int
	part  uint32
}

// busyStint is a stint with the work of all earlier ones.
type busyStint struct {
	workload.Stint
	before sim.Time
}

// measureOwnTime is outage.Traffic.OwnTime. Work on other messages is no excuse while a failure keeps the partition from being
// read, or else a busy consumer would hide a dead partition.
func (l *Ledger) measureOwnTime(group, consumer int32, part uint32, from, to sim.Time) (own sim.Time) {
	if consumer == outage.Nobody {
		if group != outage.Nobody {
			for _, member := range l.index.Members(int(group)) {
				own = max(own, l.measureOwnTime(group, int32(member), part, from, to))
			}
		}
		return own
	}

	c := &l.h.Consumers[consumer]
	own = l.measureBusyTime(consumer, part, from, to)
	if last := c.ProcessAt(to); own > last && l.run.Unreachable != nil && part != workload.NoPart {
		own = min(own, max(last, to-from-l.run.Unreachable(c.Group, part, from, to)))
	}
	return own
}

// measureBusyTime is outage.Traffic.BusyTime. A partition that changes hands has also waited for its former holders.
func (l *Ledger) measureBusyTime(consumer int32, part uint32, from, to sim.Time) sim.Time {
	stints := l.listStints(reading{l.h.Consumers[consumer].Group, part})
	ofHolders := l.measureHolders(stints, to) - l.measureHolders(stints, from)
	return max(ofHolders, l.measureWork(consumer, to)-l.measureWork(consumer, from))
}

func (l *Ledger) listStints(k reading) []busyStint {
	list, isKnown := l.stints[k]
	if isKnown || l.run.Stints == nil || k.part == workload.NoPart {
		return list
	}

	for _, s := range l.run.Stints(k.group, k.part) {
		list = append(list, busyStint{Stint: s, before: l.measureHolders(list, s.From)})
	}
	l.stints[k] = list
	return list
}

// measureHolders returns for how long the holders of a partition have worked until an instant. That includes the message in hand
// at the end of a stint, which no delivery shows if the consumer has crashed.
func (l *Ledger) measureHolders(stints []busyStint, until sim.Time) sim.Time {
	i := sort.Search(len(stints), func(i int) bool { return stints[i].From >= until })
	if i == 0 {
		return 0
	}

	s := stints[i-1]
	holder, lastBegan := int32(s.Consumer), max(s.From, s.To-l.findProcessTime(s.Consumer, s.To))
	finished := l.measureWork(holder, min(until, lastBegan)) - l.measureWork(holder, s.From)
	return s.before + finished + max(0, min(until, s.To)-lastBegan)
}

// findProcessTime returns how long a consumer needs for a message at an instant. It is 0 for one that hangs, since that is no work.
func (l *Ledger) findProcessTime(consumer int, at sim.Time) sim.Time {
	if took := l.h.Consumers[consumer].ProcessAt(at); took < l.run.Ended {
		return took
	}
	return 0
}

// measureWork returns for how long a consumer has worked until an instant.
func (l *Ledger) measureWork(consumer int32, until sim.Time) sim.Time {
	if l.work == nil {
		l.work = l.listWork()
	}

	list := l.work[consumer]
	i := sort.Search(len(list), func(i int) bool { return list[i].from >= until })
	if i == 0 {
		return 0
	}
	w := list[i-1]
	return w.before + min(w.to, until) - w.from
}

// listWork returns the disjoint periods of each consumer in order of time. Work that brings its subscriber no further, such as that
// on duplicates or on a message that always fails, does not count.
func (l *Ledger) listWork() [][]work {
	all := make([][]work, len(l.h.Consumers))
	process := func(consumer int, until sim.Time) {
		if took := l.findProcessTime(consumer, until); took > 0 {
			all[consumer] = append(all[consumer], work{from: until - took, to: until})
		}
	}

	hasBegun := make([]bool, len(l.h.Groups))
	for _, d := range l.h.Deliveries {
		c := &l.h.Consumers[d.Consumer]
		if !hasBegun[c.Group] && c.Start > 0 && l.h.External == nil { // the others have joined before the load
			for _, member := range l.index.Members(c.Group) {
				all[member] = append(all[member], work{from: c.Start, to: d.At})
			}
		}
		hasBegun[c.Group] = true
		if d.Flags&workload.First != 0 {
			process(int(d.Consumer), d.At)
		}
	}
	for _, d := range l.h.Failures {
		if l.h.Send(d.ID) != nil && l.h.Received(l.h.Consumers[d.Consumer].Group, d.ID) > 0 {
			process(int(d.Consumer), d.At)
		}
	}

	for i, c := range l.h.Consumers {
		if len(c.InHand) > 0 {
			process(i, l.run.Ended)
		}
		all[i] = unite(all[i])
	}
	return all
}

func unite(list []work) (united []work) {
	slices.SortFunc(list, func(a, b work) int { return cmp.Compare(a.from, b.from) })
	for _, w := range list {
		if n := len(united); n > 0 {
			last := &united[n-1]
			if w.from <= last.to {
				last.to = max(last.to, w.to)
				continue
			}
			w.before = last.before + last.to - last.from
		}
		united = append(united, w)
	}
	return united
}
