package ledger

import (
	"maps"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// CountTrickles makes downtime tell all that its clients achieved on its partitions. An incident that was merged or
// widened names more traffic, and a longer period, than any one of its stalls.
func CountTrickles(h *workload.History, incidents []result.Incident) {
	index := workload.NewIndex(h)
	for i := range incidents {
		in := &incidents[i]
		if in.Kind != result.Down {
			continue
		}
		in.Diverted = isDiverted(h, index, in)
		from, to, edge := extent(in)
		total, fewest := successes(h, index, in, from+edge, to-edge)
		if in.Uneven { // it says that some of its lanes worked for a part of the time
			total = fewest
		}
		if resumed := sim.Time(in.FirstResumed.Nanoseconds()); resumed > 0 && total == 0 {
			if early, _ := successes(h, index, in, from+sim.Second, resumed-sim.Millisecond); early == 0 {
				in.Trickle = 0 // all that got through had resumed
			}
		}
		if total > in.Trickle {
			in.Trickle, _ = successes(h, index, in, from+edge/10, to-edge/10)
		}
	}
}

// isDiverted reports whether the producers of write downtime got many messages stored around its end, and none of them in its partitions.
func isDiverted(h *workload.History, index *workload.Index, in *result.Incident) bool {
	if in.Side != result.WriteSide || in.Open || len(in.Partitions) >= in.PartitionsOf {
		return false
	}
	_, to, _ := extent(in)
	own := index.Parts(in.Partitions...)
	stream := h.Parts()[append(own, 0)[0]].Stream
	parts := sliceutil.Set(own)
	producers := sliceutil.Set(index.Producers(in.Clients...))
	elsewhere := 0
	for _, id := range h.Acked[sort.Search(len(h.Acked), func(i int) bool { return h.Send(h.Acked[i]).Done > to-sim.Second }):] {
		switch s := h.Send(id); {
		case s.Done > to+diversionWindow, in.Repeats > 0 && s.Done > to+sim.Second:
			return elsewhere >= divertedSends*in.PartitionsOf
		case !producers[int(id.Producer())]:
		case s.Part == workload.NoPart || parts[s.Part]:
			return false
		case h.Parts()[s.Part].Stream == stream:
			elsewhere++
		}
	}
	return false
}

// extent returns the period of an incident, and the time at each end in which its lanes go down and resume one after
// the other.
func extent(in *result.Incident) (from, to, edge sim.Time) {
	from, to = sim.Time(in.From.Nanoseconds()), sim.Time(in.To.Nanoseconds())
	return from, to, max(sim.Second, (to-from)/edgePart)
}

// mostlyServed reports whether more messages got through during an incident than it held up. That is degraded service,
// not downtime.
func mostlyServed(h *workload.History, index *workload.Index, in result.Incident) bool {
	from, to, edge := extent(&in)
	total, _ := successes(h, index, &in, from+edge, to-edge)
	return total > in.Messages
}

// successes counts the acknowledgements or first deliveries on the lanes of an incident between two instants: on all
// of them, and on the one with the fewest. A send that waits for no response counts only if it was also delivered by then.
func successes(h *workload.History, index *workload.Index, in *result.Incident, from, to sim.Time) (total, fewest int64) {
	type route struct {
		owner int
		part  uint32
	}
	owners := index.Groups(in.Subscriber)
	parts := sliceutil.Set(index.Parts(in.Partitions...))
	counts := map[route]int64{}
	count := func(owner int, part uint32) {
		if parts[part] {
			counts[route{owner, part}]++
			total++
		}
	}
	if in.Side == result.WriteSide {
		owners = index.Producers(in.Clients...)
		eachAck(h, sliceutil.Set(owners), from, to, count)
	} else {
		for _, g := range owners {
			eachFirstDelivery(h, index, g, from, to, count)
		}
	}
	if len(counts) == 0 || len(counts) < len(owners)*len(parts) {
		return total, 0
	}
	return total, slices.Min(slices.Collect(maps.Values(counts))) //mqsim:unordered a minimum
}

func eachAck(h *workload.History, producers map[int]bool, from, to sim.Time, visit func(producer int, part uint32)) {
	i := sort.Search(len(h.Acked), func(i int) bool { return h.Send(h.Acked[i]).Done > from })
	for ; i < len(h.Acked) && h.Send(h.Acked[i]).Done < to; i++ {
		id := h.Acked[i]
		delivered := func(g int) bool { k := h.Received(g, id); return k > 0 && h.Deliveries[k-1].At < to }
		if p := int(id.Producer()); producers[p] && (!h.Producers[p].Unconfirmed || slices.ContainsFunc(h.Audience(id), delivered)) {
			visit(p, h.Send(id).FirstPart())
		}
	}
}

func eachFirstDelivery(h *workload.History, index *workload.Index, group int, from, to sim.Time, visit func(group int, part uint32)) {
	for i := range index.Deliveries(group, from, to-1) {
		d := &h.Deliveries[i]
		switch s := h.Send(d.ID); {
		case s == nil || d.Flags&workload.First == 0:
		case d.Part == workload.NoPart: // from a retry topic
			visit(group, s.Part)
		default:
			visit(group, d.Part)
		}
	}
}

// outlastLastTrickle lets the sends of a run block their lane until they fail, if only a trickle has overtaken them and
// the producer has nothing further to send. It reports whether that is so.
func (n *lane) outlastLastTrickle() bool {
	last := distantPast
	for i := range n.run {
		if n.run[i].served {
			last = max(last, n.run[i].end)
		}
	}
	if n.nextDue == nil || last == distantPast || !n.run[len(n.run)-1].bad || n.nextDue(last) != distantFuture {
		return false
	}
	var through int
	var failing []*operation
	for i := range n.run {
		switch o := &n.run[i]; {
		case o.served && o.end > last-n.limit:
			through++
		case !o.served && o.id != noMessage && o.end > last+n.limit && o.blocked < o.end:
			failing = append(failing, o)
		}
	}
	if len(failing) <= trickle*through {
		return false
	}
	for _, o := range failing {
		o.blocked = o.end
	}
	return true
}
