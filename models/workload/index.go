package workload

import (
	"iter"
	"maps"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/sim"
)

// Index finds the clients, partitions and messages of a history without a search. Code that runs once for each incident,
// client or topic asks it, so that its cost does not grow with the square of their number.
//
// It belongs to one history. Its lists are in ascending order, and callers must not change them. What concerns
// messages is indexed when it is first asked for, so the history must be complete by then.
type Index struct {
	h                            *History
	producers, consumers, groups map[string][]int // by name
	parts                        map[string][]uint32
	partsOf                      [][]uint32 // by stream
	writers                      [][]int    // by stream
	members                      [][]int    // by group

	deliveries [][]int32 // by group
	acks       [][]int32 // by producer, into History.Acked
	firstParts map[int][]uint32
}

// NewIndex indexes the clients and partitions of a history.
func NewIndex(h *History) *Index {
	x := &Index{
		h: h, producers: map[string][]int{}, consumers: map[string][]int{}, groups: map[string][]int{}, parts: map[string][]uint32{},
		partsOf: make([][]uint32, len(h.Streams)), writers: make([][]int, len(h.Streams)), members: make([][]int, len(h.Groups)),
		firstParts: map[int][]uint32{},
	}
	for i, p := range h.Parts() {
		x.parts[p.Name], x.partsOf[p.Stream] = append(x.parts[p.Name], uint32(i)), append(x.partsOf[p.Stream], uint32(i))
	}
	for i, p := range h.Producers {
		x.producers[p.Name] = append(x.producers[p.Name], i)
		if p.Reaches == nil {
			x.writers[p.Stream] = append(x.writers[p.Stream], i)
		}
		for _, stream := range p.Reaches {
			x.writers[stream] = append(x.writers[stream], i)
		}
	}
	for i, c := range h.Consumers {
		x.consumers[c.Name], x.members[c.Group] = append(x.consumers[c.Name], i), append(x.members[c.Group], i)
	}
	for i, g := range h.Groups {
		x.groups[g.Name] = append(x.groups[g.Name], i)
	}
	return x
}

// union returns the elements of the lists that belong to some keys, each once and in ascending order.
func union[K any, N int | int32 | uint32](keys []K, list func(K) []N) (all []N) {
	for _, k := range keys {
		all = append(all, list(k)...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// Producers returns the producers that have one of some names.
func (x *Index) Producers(names ...string) []int {
	return union(names, func(name string) []int { return x.producers[name] })
}

// Consumer returns the first consumer of a name, or -1.
func (x *Index) Consumer(name string) int {
	if list := x.consumers[name]; len(list) > 0 {
		return list[0]
	}
	return -1
}

// IsClient reports whether a producer or a consumer has a name.
func (x *Index) IsClient(name string) bool { return len(x.consumers[name])+len(x.producers[name]) > 0 }

// Groups returns the groups of a name.
func (x *Index) Groups(name string) []int { return x.groups[name] }

// Members returns the consumers of a group.
func (x *Index) Members(group int) []int { return x.members[group] }

// Streams returns the streams that a group reads.
func (x *Index) Streams(group int) []int {
	return union(x.members[group], func(c int) []int { return []int{x.h.Consumers[c].Stream} })
}

// Parts returns the partitions that have one of some names.
func (x *Index) Parts(names ...string) []uint32 {
	return union(names, func(name string) []uint32 { return x.parts[name] })
}

// PartsOf returns the partitions of some streams, in a list of the caller's own.
func (x *Index) PartsOf(streams ...int) []uint32 {
	return union(streams, func(stream int) []uint32 { return x.partsOf[stream] })
}

// Writers returns the producers whose messages reach one of some streams.
func (x *Index) Writers(streams ...int) []int {
	return union(streams, func(stream int) []int { return x.writers[stream] })
}

// FirstParts returns the partitions to which a producer has made the first attempt of a send.
func (x *Index) FirstParts(producer int) []uint32 {
	if _, known := x.firstParts[producer]; !known {
		used, sends := map[uint32]bool{}, x.h.Sends(producer)
		for i := range sends {
			used[sends[i].FirstPart()] = true
		}
		delete(used, NoPart)
		x.firstParts[producer] = slices.Sorted(maps.Keys(used)) //mqsim:unordered they are sorted
	}
	return x.firstParts[producer]
}

// Deliveries yields the numbers of the deliveries to a group in (from, to], in order.
func (x *Index) Deliveries(group int, from, to sim.Time) iter.Seq[int] {
	all := x.h.Deliveries
	n, number := len(all), func(i int) int { return i }
	if len(x.h.Groups) > 1 {
		own := x.deliveriesByGroup()[group]
		n, number = len(own), func(i int) int { return int(own[i]) }
	}
	return func(yield func(int) bool) {
		i := sort.Search(n, func(i int) bool { return all[number(i)].At > from })
		for i < n && all[number(i)].At <= to && yield(number(i)) {
			i++
		}
	}
}

func (x *Index) deliveriesByGroup() [][]int32 {
	if x.deliveries == nil {
		x.deliveries = make([][]int32, len(x.h.Groups))
		for i := range x.h.Deliveries {
			g := x.h.Consumers[x.h.Deliveries[i].Consumer].Group
			x.deliveries[g] = append(x.deliveries[g], int32(i))
		}
	}
	return x.deliveries
}

// mergedShare is the share of all producers, one in so many, from which it is cheaper to skip the messages of the others
// than to merge those of these.
const mergedShare = 8

// Acked returns the acknowledged messages of some producers in the order of History.Acked. Those of others may be among them.
func (x *Index) Acked(producers []int) []sim.MsgID {
	if len(producers)*mergedShare >= len(x.h.Producers) {
		return x.h.Acked
	}
	if x.acks == nil {
		x.acks = make([][]int32, len(x.h.Producers))
		for i, id := range x.h.Acked {
			x.acks[id.Producer()] = append(x.acks[id.Producer()], int32(i))
		}
	}
	var ids []sim.MsgID
	for _, i := range union(producers, func(p int) []int32 { return x.acks[p] }) {
		ids = append(ids, x.h.Acked[i])
	}
	return ids
}
