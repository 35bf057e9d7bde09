package backlog

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// growth counts the messages of a backlog by the way in which they entered it.
type growth struct {
	initial int    // they were there when the run began
	early   int    // no consumer had started
	heldUp  int    // their sends had waited, and then arrived together
	down    int    // their partition could not be read
	steady  []step // all others, and the messages that were processed
}

// origin names the largest contribution to the backlog, with the capacity of the consumers that work it off.
func (l *lag) origin() blocker.Cause {
	start := workload.Never
	for _, c := range l.readers(l.lanes, -1, l.to) {
		start = min(start, l.h.Consumers[c].Start)
	}
	g, busiest := l.growth(start), l.spent(l.workers[0], l.from, l.to)
	busy := slices.DeleteFunc(slices.Clone(l.workers), func(c int) bool { return !sample.Most(l.spent(c, l.from, l.to), busiest) })
	pace := l.capacity(busy, l.from, l.to)
	throttled, mostly := l.throttled()
	if mostly && throttled.Found() {
		return throttled
	}
	from, to, excess := largestRise(g.steady)
	switch max(g.initial, g.early, g.heldUp, g.down, excess) {
	case excess:
		return cmp.Or(throttled, l.withImpaired(l.overload(from, to), from, to), l.withWaste(pace, from, to))
	case g.initial:
		return initialBacklog.Because(pace)
	case g.early:
		return lateStart.Because(pace, instant(start))
	case g.heldUp:
		return burst.Because(pace)
	}
	return afterDowntime.Because(pace)
}

// growth counts each message since the onset of the backlog once. start is when the first consumer started.
func (l *lag) growth(start sim.Time) (g growth) {
	var both int
	onset := l.onset(l.lanes, l.from)
	for _, k := range l.lanes {
		f := l.flows[k]
		down := slices.DeleteFunc(l.downtime(k), func(x span) bool { return x.From > l.from }) // these did not start the backlog
		for _, a := range f.arriving(onset, l.to) {
			stalled, heldUp := isWithin(down, a.at) || isWithin(down, a.due), a.at-a.due > l.ev.SLO
			var counter *int
			switch {
			case a.initial:
				counter = &g.initial
			case a.at < start:
				counter = &g.early
			case stalled && heldUp:
				counter = &both
			case stalled:
				counter = &g.down
			case heldUp:
				counter = &g.heldUp
			default:
				g.steady = append(g.steady, step{a.at, 1})
				continue
			}
			if !a.dropped && a.done-a.at > l.ev.Patience() {
				*counter++
			}
		}
		for _, t := range f.done[upTo(f.done, onset):upTo(f.done, l.to)] {
			g.steady = append(g.steady, step{t, -1})
		}
	}

	// A message that was both held up and due during downtime would have waited for either. The other messages decide between the two.
	if g.down > g.heldUp {
		g.down += both
	} else {
		g.heldUp += both
	}
	return g
}

func isWithin(spans []span, t sim.Time) bool {
	return slices.ContainsFunc(spans, func(x span) bool { return x.From <= t && t <= x.To })
}

// downtime returns the read downtime of a lane that was over before the end of the lag.
func (l *lag) downtime(k lane) (down []span) {
	for _, o := range l.all {
		x := span{From: sim.Time(o.From.Nanoseconds()), To: sim.Time(o.To.Nanoseconds())}
		own := o.Side == result.ReadSide && o.Subscriber == l.in.Subscriber && slices.Contains(o.Partitions, l.h.Parts()[k.Part].Name)
		if own && o.Kind == result.Down && x.To < l.to {
			down = append(down, x)
		}
	}
	return down
}

// overload says that in a period more messages arrived for some consumers than they can process. It returns zero unless
// the rates show that.
func (l *lag) overload(from, to sim.Time) blocker.Cause {
	readers := l.readers(l.lanes, from, to)
	if len(readers) == 0 || to-from < l.ev.SLO {
		return blocker.Cause{}
	}
	full := slices.DeleteFunc(slices.Clone(readers), func(c int) bool { return !l.isSaturated(c, from, to) })
	return cmp.Or(l.overloadOf(readers, from, to), l.overloadOf(full, from, to))
}

// withWaste adds to the capacity of the consumers that much of it went into failures and repetitions in a period.
func (l *lag) withWaste(capacity blocker.Cause, from, to sim.Time) blocker.Cause {
	var all []attempt
	for _, c := range l.workers {
		all = append(all, endingIn(l.byConsumer[c], from, to)...)
	}
	wasted := count(all, func(a attempt) bool { // a retry may come from a partition of its own
		return !a.advances() || (a.Part == workload.NoPart && l.h.Send(a.ID) != nil && l.h.Send(a.ID).Part != workload.NoPart)
	})
	if wasted == 0 || sample.Minor(wasted, len(all)) {
		return capacity
	}
	return waste.Because(capacity, wasted, len(all), instant(from), instant(to))
}

// overloadOf compares the capacity of some consumers with the demand on the lanes that hardly any other one read.
func (l *lag) overloadOf(consumers []int, from, to sim.Time) blocker.Cause {
	theirs := func(all []attempt) bool {
		return sample.Minor(count(all, func(a attempt) bool { return !slices.Contains(consumers, int(a.Consumer)) }), len(all))
	}
	var all []attempt
	for _, k := range l.lanes {
		all = append(all, endingIn(l.byLane[k], from, to)...)
	}
	lanes, arrived, alone := 0, 0, theirs(all)
	for _, k := range l.lanes {
		down := slices.ContainsFunc(l.downtime(k), func(x span) bool { return sample.Most(x.Overlap(from, to), to-from) })
		if !down && (alone || theirs(endingIn(l.byLane[k], from, to))) {
			lanes, arrived = lanes+1, arrived+len(l.flows[k].arriving(from, to))
		}
	}
	demand, most := rateOf(arrived, to-from), l.rate(consumers, from, to)
	switch {
	case most == 0 || demand.rounded() <= most.rounded():
		return blocker.Cause{}
	case lanes < l.lanesInUse(&l.h.Consumers[consumers[0]]):
		return localOverload.Because(l.capacity(consumers, from, to), demand.String(), instant(from), instant(to), lanes)
	}
	return overload.Because(l.capacity(consumers, from, to), demand.String(), instant(from), instant(to))
}

// capacity says how fast some consumers, the busiest first, are without a break in the middle of a period.
func (l *lag) capacity(consumers []int, from, to sim.Time) blocker.Cause {
	switch first, most := &l.h.Consumers[consumers[0]], l.rate(consumers, from, to).String(); {
	case l.takeTurns():
		return capacityOfActive.On(first.Name, most)
	case len(consumers) == 1:
		return capacityOfOne.On(first.Name, blocker.Named(first.Name), most, first.ProcessAt((from+to)/2))
	default:
		return capacityOfAll.On(first.Name, len(consumers), most)
	}
}

// rate is the capacity of some consumers in the middle of a period; 0 if one of them takes no time.
func (l *lag) rate(consumers []int, from, to sim.Time) (total rate) {
	for _, c := range consumers {
		process := l.h.Consumers[c].ProcessAt((from + to) / 2)
		if process == 0 {
			return 0
		}
		total += max(1, rateOf(max(1, l.h.Consumers[c].Threads), process))
		if l.takeTurns() {
			break
		}
	}
	return total
}

// rate is a number of messages per 1,000 s.
type rate int64

const onePerSecond rate = 1000

func rateOf(messages int, length sim.Time) rate {
	return rate(messages) * onePerSecond * rate(sim.Second/sim.Microsecond) / rate(max(length/sim.Microsecond, 1))
}

// rounded keeps whole messages per second, and at least two significant digits.
func (r rate) rounded() rate {
	unit := rate(1)
	for unit < onePerSecond && r >= 100*unit {
		unit *= 10
	}
	return (r + unit/2) / unit * unit
}

// String gives the rate per second.
func (r rate) String() string {
	r = r.rounded()
	switch {
	case r == onePerSecond:
		return "1.0" // the sentences have a plural
	case r%onePerSecond == 0:
		return i18n.Number(r / onePerSecond)
	}
	return blocker.Thousandths(int64(r))
}

func instant(t sim.Time) string { return result.Seconds(int64(t)).Fixed(1) }
