package client

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// isolation is a table of MQFaultStrategy.java: a latency of at least max[i] keeps a broker group out of
// the choice for out[i]; an exception counts as failed.
type isolation struct {
	max, out [7]sim.Time
	failed   sim.Time
	levels   bool // a group that is isolated may still count as reachable
}

const ms, sec = sim.Millisecond, sim.Second

// The tables of versions up to 5.1.3, and since.
var (
	slowIsolation = isolation{
		max:    [7]sim.Time{50 * ms, 100 * ms, 550 * ms, 1000 * ms, 2000 * ms, 3000 * ms, 15000 * ms},
		out:    [7]sim.Time{0, 0, 30 * sec, 60 * sec, 120 * sec, 180 * sec, 600 * sec},
		failed: 30 * sec,
	}
	quickIsolation = isolation{
		max:    [7]sim.Time{50 * ms, 100 * ms, 550 * ms, 1800 * ms, 3000 * ms, 5000 * ms, 15000 * ms},
		out:    [7]sim.Time{0, 0, 2 * sec, 5 * sec, 6 * sec, 10 * sec, 30 * sec},
		failed: 10 * sec,
		levels: true,
	}
)

// of is computeNotAvailableDuration.
func (x *isolation) of(latency sim.Time) (out sim.Time) {
	for i := 0; i < len(x.max) && latency >= x.max[i]; i++ {
		out = x.out[i]
	}
	return out
}

// faultItem is LatencyFaultToleranceImpl.FaultItem.
type faultItem struct {
	group   string
	latency sim.Time
	until   sim.Time // it is available from then on
	refused bool     // its last answer to a synchronous send was an error: it counts as not reachable
}

// faultTable is LatencyFaultToleranceImpl.
type faultTable struct {
	rules *isolation
	items []faultItem // in order of appearance
	worst uint32
}

// update notes the latency of one send; failed counts it as an exception, refused says that the broker answered with one.
func (t *faultTable) update(group string, latency sim.Time, failed, refused bool, now sim.Time) {
	by := latency
	if failed {
		by = t.rules.failed
	}
	out := t.rules.of(by)
	i := slices.IndexFunc(t.items, func(x faultItem) bool { return x.group == group })
	if i < 0 {
		i = len(t.items)
		t.items = append(t.items, faultItem{group: group})
	}
	x := &t.items[i]
	x.latency, x.refused = latency, refused
	if !t.rules.levels {
		x.until = now + out
	} else if out > 0 { // a success ends no isolation (updateNotAvailableDuration)
		x.until = max(x.until, now+out)
	}
}

// choose is MQFaultStrategy.selectOneMessageQueue@5.1.4: in turn a queue of a group that is available, else of one that is
// reachable, in both cases not of the group that failed last; else the next.
func (t *faultTable) choose(pub *publish, last *brokerGroup, now sim.Time) outlet {
	for range pub.queues {
		if to := pub.inTurn(); to.brokerGroup != last && t.available(to.name, now) {
			return to
		}
	}
	for range pub.queues {
		if to := pub.inTurn(); to.brokerGroup != last && t.reachable(to.name) {
			return to
		}
	}
	return pub.inTurn()
}

func (t *faultTable) reachable(group string) bool {
	return !slices.ContainsFunc(t.items, func(x faultItem) bool { return x.group == group && x.refused })
}

func (t *faultTable) available(group string, now sim.Time) bool {
	for i := range t.items {
		if t.items[i].group == group {
			return now >= t.items[i].until
		}
	}
	return true
}

// pick is pickOneAtLeast: one of the better half of those known, in turn; "" if none is.
func (t *faultTable) pick(now sim.Time) string {
	if len(t.items) == 0 {
		return ""
	}
	list := slices.Clone(t.items)
	slices.SortStableFunc(list, func(a, b faultItem) int {
		if x, y := now >= a.until, now >= b.until; x != y {
			if x {
				return -1
			}
			return 1
		}
		return cmp.Or(cmp.Compare(a.latency, b.latency), cmp.Compare(a.until, b.until))
	})
	half := len(list) / 2
	if half == 0 {
		return list[0].group
	}
	t.worst++
	return list[int(t.worst)%half].group
}

func (t *faultTable) remove(group string) {
	t.items = slices.DeleteFunc(t.items, func(x faultItem) bool { return x.group == group })
}
