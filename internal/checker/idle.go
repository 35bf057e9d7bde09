package checker

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// idlePeriod is a period in which the consumers of a partition had nothing to read.
type idlePeriod struct {
	period
	partition string
	stray     bool // the incident behind it is; see impact.IsStray
}

// measureIdleReads adds the longest idle period, and the longest time without deliveries from a partition.
func (f *facts) measureIdleReads(m result.Metrics, incidents []result.Incident) {
	var longestIdle, longestDowntime sim.Time
	idle := map[string][]period{} // by partition, without the stray ones
	for _, p := range f.idlePeriods(incidents) {
		longestIdle = max(longestIdle, p.to-p.from)
		if !p.stray {
			longestDowntime = max(longestDowntime, p.to-p.from)
			idle[p.partition] = append(idle[p.partition], p.period)
		}
	}

	var deliveries map[string][]period
	for i := range incidents {
		if in := &incidents[i]; in.Side == result.ReadSide && in.Kind == result.Down {
			if deliveries == nil && len(idle) > 0 {
				deliveries = readActivity(f.h, nil)
			}
			longestDowntime = max(longestDowntime, f.withIdleTime(in, idle, deliveries))
		}
	}
	m["read_idle"], m["delivery_downtime"] = seconds(longestIdle), seconds(longestDowntime)
}

// withIdleTime returns the length of read downtime together with the idle periods that adjoin it; 0 if it is stray and none does.
// A delivery separates the two, however close they are.
func (f *facts) withIdleTime(in *result.Incident, idle, deliveries map[string][]period) sim.Time {
	down := periodOf(in.From, in.To)
	joined := down
	for _, partition := range slices.Concat(in.Partitions, []string{anyPartition}) {
		for _, p := range idle[partition] {
			near := p.from <= down.to+f.OutageThreshold && down.from <= p.to+f.OutageThreshold
			between := period{min(p.to, down.from) - 1, max(p.from, down.from) + 1} // an idle period can begin or end with a delivery
			if near && isQuiet(deliveries[partition], between) {
				joined = period{min(joined.from, p.from), max(joined.to, p.to)}
			}
		}
	}
	if joined == down && impact.IsStray(in) {
		return 0
	}
	return joined.to - joined.from
}

// idlePeriods returns the periods in which a partition's consumers had nothing to read while its writes were down or were
// dropped. Gaps within the SLO do not count.
func (f *facts) idlePeriods(incidents []result.Incident) (idle []idlePeriod) {
	var consumed map[string][]period
	activityOf := func(partition string) []period {
		if consumed == nil {
			consumed = readActivity(f.h, incidents)
		}
		if activity, read := consumed[partition]; read {
			return activity
		}
		return consumed[anyPartition] // its consumers are unknown, as behind an exchange, so all must have been idle
	}
	add := func(gaps []period, partition string, stray bool) {
		for _, p := range gaps {
			if p.to-p.from > f.SLO {
				idle = append(idle, idlePeriod{p, partition, stray})
			}
		}
	}
	for i := range incidents {
		in := &incidents[i]
		if in.Side != result.WriteSide || in.Kind != result.Down {
			continue
		}
		partitions := in.Partitions
		if len(partitions) == 0 { // the messages reached no partition
			partitions = []string{anyPartition}
		}
		for _, name := range partitions {
			add(gapsIn(activityOf(name), periodOf(in.From, in.To)), name, impact.IsStray(in))
		}
	}
	for name, times := range lossTimes(f.h, f.ledger) { //mqsim:unordered the callers take maxima
		add(lossPeriods(activityOf(name), times), name, false)
	}
	return idle
}

// lossTimes returns, by partition, when the lost messages were acknowledged, in order. Expired messages do not count.
func lossTimes(h *workload.History, book *ledger.Ledger) map[string][]sim.Time {
	times, parts, victims := map[string][]sim.Time{}, h.Parts(), book.Victims()
	for i, harm := range book.Harms() {
		if harm.Kind != result.HarmLost || harm.Expired() {
			continue
		}
		for _, v := range victims[i] {
			name := anyPartition
			if v.Part != workload.NoPart {
				name = parts[v.Part].Name
			}
			times[name] = append(times[name], h.Send(v.ID).Done)
		}
	}
	for _, list := range times { //mqsim:unordered each list is sorted by itself
		slices.Sort(list)
	}
	return times
}

// lossPeriods returns the periods from one lost message to another without activity between them. The rest of a gap
// in the activity has another reason: a producer may have written to other partitions meanwhile.
func lossPeriods(activity []period, times []sim.Time) (list []period) {
	for i, at := range times {
		if i > 0 && isQuiet(activity, period{times[i-1], at}) {
			list[len(list)-1].to = at
		} else {
			list = append(list, period{at, at})
		}
	}
	return list
}

// anyPartition stands for all partitions together.
const anyPartition = ""

// continuous is the longest gap between two deliveries that belong to one period of activity. It only bounds memory.
const continuous = 10 * sim.Millisecond

// readActivity returns, by partition, the disjoint periods in which messages were delivered or were waiting, in order.
// Messages also wait until their first consumer starts.
func readActivity(h *workload.History, incidents []result.Incident) map[string][]period {
	parts := h.Parts()
	all := len(parts)
	lists := make([][]period, all+1)
	for i := range h.Deliveries {
		d := &h.Deliveries[i]
		lists[all] = extended(lists[all], period{d.At, d.At})
		if d.Part != workload.NoPart {
			lists[d.Part] = extended(lists[d.Part], period{d.At, d.At})
		}
	}
	activity, starts, waits := map[string][]period{}, firstStarts(h), map[string][]period{}
	for k := range incidents {
		if in := &incidents[k]; in.Side == result.ReadSide {
			own := []period{periodOf(in.From, in.To)}
			for _, o := range in.Occurrences {
				own = append(own, periodOf(o[0], o[1]))
			}
			for _, name := range append(slices.Clip(in.Partitions), anyPartition) {
				waits[name] = append(waits[name], own...)
			}
		}
	}
	for i, list := range lists {
		name, stream := anyPartition, anyStream
		if i < all {
			name, stream = parts[i].Name, parts[i].Stream
		}
		if len(list) > 0 {
			list = append(list, period{0, starts[stream]})
		}
		list = append(list, waits[name]...)
		slices.SortFunc(list, func(a, b period) int { return cmp.Compare(a.from, b.from) })
		var joined []period
		for _, p := range list {
			joined = extended(joined, p)
		}
		if len(joined) > 0 {
			activity[name] = joined
		}
	}
	return activity
}

// anyStream is the key of all streams together.
const anyStream = -1

// firstStarts returns when the first consumer of each stream starts.
func firstStarts(h *workload.History) map[int]sim.Time {
	starts := map[int]sim.Time{}
	for _, c := range h.Consumers {
		for _, stream := range []int{c.Stream, anyStream} {
			if first, known := starts[stream]; !known || c.Start < first {
				starts[stream] = c.Start
			}
		}
	}
	return starts
}

// extended adds a period that begins no earlier than the last one of a list.
func extended(list []period, p period) []period {
	if last := len(list) - 1; last >= 0 && p.from <= list[last].to+continuous {
		list[last].to = max(list[last].to, p.to)
		return list
	}
	return append(list, p)
}

// gapsIn returns the parts of a period that have no activity.
func gapsIn(activity []period, within period) (gaps []period) {
	since := within.from
	for _, p := range activity[sort.Search(len(activity), func(i int) bool { return activity[i].to >= within.from }):] {
		if p.from >= within.to {
			break
		}
		gaps = append(gaps, period{since, p.from})
		since = p.to
	}
	return append(gaps, period{since, within.to})
}

// isQuiet reports whether there is no activity within a period.
func isQuiet(activity []period, within period) bool {
	next := sort.Search(len(activity), func(i int) bool { return activity[i].to > within.from })
	return within.from == within.to || next == len(activity) || activity[next].from >= within.to
}

func periodOf(from, to result.Number) period {
	return period{sim.Time(from.Nanoseconds()), sim.Time(to.Nanoseconds())}
}
