package checker

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/sim"
)

// maxPartial is how many outages of single streams a result lists: the longest.
const maxPartial = 50

// interruption is a gap that a result lists, with the service that was missing.
type interruption struct {
	gap
	kind   string
	scope  gapScope
	all    bool // of a group's reading: from all partitions
	number int  // of the stream that is written, -1: of all; of the lane or the group that reads
}

// interruptions are the full gaps, then, where there are several streams, those of single ones.
func (j *Judgement) interruptions() []interruption {
	var out []interruption
	for _, g := range j.all.writes.full[0] {
		out = append(out, interruption{gap: g, kind: "write", scope: gapScope{name: "full"}, number: -1})
	}
	worst := 0
	for k := range j.all.reads.full {
		if longest(j.all.reads.full[k]) > longest(j.all.reads.full[worst]) {
			worst = k
		}
	}
	for k, gaps := range j.all.reads.full {
		group := j.all.reads.groups[k]
		scope := gapScope{name: "full", client: j.f.h.Groups[group].Name}
		if k != worst {
			scope.name = scope.client
		}
		for _, g := range gaps {
			out = append(out, interruption{gap: g, kind: "read", scope: scope, all: true, number: group})
		}
	}
	out = append(out, partial("write", j.all.writes)...)
	return append(out, partial("read", j.all.reads)...)
}

func partial(kind string, s service) []interruption {
	if len(s.streams) < 2 {
		return nil
	}
	var list []interruption
	for k, gaps := range s.streams {
		for _, g := range gaps {
			list = append(list, interruption{gap: g, kind: kind, scope: s.scopes[k], number: s.numbers[k]})
		}
	}
	slices.SortStableFunc(list, func(a, b interruption) int { return cmp.Compare(b.to-b.from, a.to-a.from) })
	list = list[:min(len(list), maxPartial)]
	slices.SortStableFunc(list, func(a, b interruption) int { return cmp.Compare(a.from, b.from) })
	return list
}

// Ending is an outage of a result, to the nanosecond, and what ended it.
type Ending struct {
	From, To sim.Time
	Open     bool
	Read     bool
	Ack      sim.MsgID // the acknowledged message that ended an outage of writing
	Delivery int       // and the delivery that ended one of reading
	// Client is the producer or the subscriber that waited, and Partition what it waited for. Either is empty if it
	// stands for all.
	Client, Partition string
}

// Endings are those of the outages of a result, in their order.
func (j *Judgement) Endings() []Ending {
	var out []Ending
	for _, x := range j.interruptions() {
		e := Ending{From: x.from, To: x.to, Client: x.scope.client, Partition: x.scope.partition, Open: x.open, Read: x.kind == "read"}
		if e.Read {
			e.Delivery = j.deliveryAt(&x)
		} else {
			e.Ack = j.ackAt(&x)
		}
		out = append(out, e)
	}
	return out
}

func (j *Judgement) ackAt(x *interruption) sim.MsgID {
	h := j.f.h
	k := sort.Search(len(h.Acked), func(k int) bool { return h.Send(h.Acked[k]).Done >= x.to })
	for ; k < len(h.Acked); k++ {
		if x.number < 0 || j.f.writeStreamOf(int(h.Acked[k].Producer()), h.Send(h.Acked[k]).Part) == int32(x.number) {
			return h.Acked[k]
		}
	}
	return 0
}

func (j *Judgement) deliveryAt(x *interruption) int {
	list := j.f.h.Deliveries
	ends := func(k int) bool {
		group := j.f.h.Consumers[list[k].Consumer].Group
		if x.all {
			return group == x.number
		}
		return j.f.lane(group, list[k].Part) == x.number
	}
	k := sort.Search(len(list), func(k int) bool { return list[k].At >= x.to })
	for ; k < len(list); k++ {
		if ends(k) {
			return k
		}
	}
	return 0
}
