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
	if c.Start > from { // a partition that it takes over may have been waiting for another busy member
		for _, member := range l.index.Members(c.Group) {
			own = max(own, l.measureWork(int32(member), min(to, c.Start))-l.measureWork(int32(member), from))
		}
	}

	own += l.measureWork(consumer, to) - l.measureWork(consumer, from)
	if last := c.ProcessAt(to); own > last && l.run.Unreachable != nil && part != workload.NoPart {
		own = min(own, max(last, to-from-l.run.Unreachable(c.Group, part, from, to)))
	}
	return own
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
		if took := l.h.Consumers[consumer].ProcessAt(until); took > 0 && took < l.run.Ended {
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
