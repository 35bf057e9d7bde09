package backlog

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Explain returns the spans of a read incident with one measured cause in place of all that only say that a consumer is
// busy. all are the incidents of the run.
func (w *Work) Explain(in *result.Incident, all []result.Incident, lanes []sample.Lane, spans []sample.Span) (out []sample.Span) {
	switch in.Kind { // a backlog and the messages that it overtakes are incidents of their own, but share their samples
	case result.Lagging:
		spans = w.ofBacklog(in, lanes, spans)
	case result.Degraded:
		spans = ofOvertaken(in, all, spans)
	}
	isBusy := func(x span) bool {
		return x.Kind == blocker.SlowConsumer && (x.Setting == "" || in.Kind != result.Down) && w.ev.Consumer(x.Host) >= 0
	}
	busy := slices.DeleteFunc(slices.Clone(spans), func(x span) bool { return !isBusy(x) })
	if len(busy) == 0 {
		return spans
	}
	sampled := slices.MaxFunc(busy, func(x, y span) int { return cmp.Compare(x.Length(), y.Length()) }).Cause
	l := &lag{Work: w, in: in, all: all, busy: busy, from: busy[0].From, to: busy[len(busy)-1].To}
	cause := cmp.Or(l.cause(lanes, w.ev.Consumer(sampled.Host)), sampled)
	for _, x := range spans {
		if isBusy(x) {
			x.Cause = cause
		}
		out = sample.Extend(out, x)
	}
	return out
}

// ofBacklog gives the spans of a lag to the saturated consumers where their cause holds only some messages back.
func (w *Work) ofBacklog(in *result.Incident, lanes []lane, spans []span) []span {
	if len(lanes) == 0 {
		return spans
	}
	spans = slices.Clone(spans)
	for i, x := range spans {
		partial := x.Kind == blocker.DeadMember || (x.Kind == blocker.SplitBrain && !in.Open)
		if partial && !slices.ContainsFunc(lanes, func(k lane) bool { return !w.bottleneck(k, x).Found() }) {
			spans[i].Cause = w.bottleneck(lanes[0], x)
		}
	}
	return spans
}

// ofOvertaken lets the cause that holds single messages back go on while the samples see only the backlog of a lag.
func ofOvertaken(in *result.Incident, all []result.Incident, spans []span) (out []span) {
	var holder blocker.Cause
	for _, x := range spans {
		lags := func(o result.Incident) bool {
			during := x.Overlap(sim.Time(o.From.Nanoseconds()), sim.Time(o.To.Nanoseconds()))
			return o.Kind == result.Lagging && o.Subscriber == in.Subscriber && sample.Most(during, x.Length())
		}
		switch {
		case x.Has(blocker.Selective) || x.Kind == blocker.DeadMember:
			holder = x.Cause
		case x.Kind == blocker.SlowConsumer && slices.ContainsFunc(all, lags):
			x.Cause = cmp.Or(holder, x.Cause)
		}
		out = sample.Extend(out, x)
	}
	return out
}

// lag is the period in which the consumers of some lanes work off a backlog.
type lag struct {
	*Work
	in       *result.Incident
	all      []result.Incident
	busy     []span // in which samples found the consumers busy
	from, to sim.Time
	lanes    []lane // all that these consumers worked on
	workers  []int  // the consumers, the busiest first
}

// cause returns the first of these that holds: the consumers did other work, they could not use their time, or they had
// more than they could process. named is the consumer that the samples blame.
func (l *lag) cause(lanes []lane, named int) blocker.Cause {
	if l.in.Kind == result.Down {
		return cmp.Or(l.crashLoop(named), l.otherWork(append([]int{named}, l.readers(lanes, l.from, l.to+sample.Recent)...)))
	}
	l.connect(lanes)
	if len(l.workers) == 0 || l.h.Consumers[l.workers[0]].Process == 0 {
		return blocker.Cause{}
	}
	if c := &l.h.Consumers[named]; l.in.Kind == result.Degraded && !slices.Contains(l.workers, named) && !l.isSaturated(l.workers[0], l.from, l.to) {
		return slowHolder.On(c.Name, blocker.Named(c.Name), c.ProcessAt((l.from+l.to)/2))
	}
	return cmp.Or(l.otherWork(l.workers), l.hoarding(), l.withUnused(l.origin()))
}

// connect finds the consumers of some lanes, and all lanes on which those worked. Lanes without messages are left out.
func (l *lag) connect(lanes []lane) {
	if l.flows == nil {
		l.flows = flowsOf(l.h, l.ev.Index())
	}
	l.lanes = slices.DeleteFunc(slices.Clone(lanes), func(k lane) bool { return l.flows[k] == nil })
	l.workers = l.readers(l.lanes, l.from, l.to)
	for _, c := range l.workers {
		for _, a := range endingIn(l.byConsumer[c], l.from, l.to) {
			if k := laneOf(l.h.Consumers[c].Group, a.Part); a.Part != workload.NoPart && !slices.Contains(l.lanes, k) && l.flows[k] != nil {
				l.lanes = append(l.lanes, k)
			}
		}
	}
}

// crashLoop says that a consumer finished little, and died more than once with the same message in hand.
func (l *lag) crashLoop(consumer int) blocker.Cause {
	c, abandoned := &l.h.Consumers[consumer], map[sim.MsgID]int{}
	if sample.Most(l.spent(consumer, l.from, l.to), sample.Covered(l.busy, l.from, l.to)) {
		return blocker.Cause{}
	}
	for _, d := range l.h.Abandoned {
		if int(d.Consumer) == consumer && d.At >= l.from-c.Process && d.At <= l.to {
			abandoned[d.ID]++
			if abandoned[d.ID] > 1 {
				return startsOver.On(c.Name, c.Process)
			}
		}
	}
	return blocker.Cause{}
}

// otherWork says what most of the work of some consumers was, if it was not the waiting messages.
func (l *lag) otherWork(consumers []int) blocker.Cause {
	first := &l.h.Consumers[consumers[0]]
	var all []attempt
	for _, c := range sliceutil.SortedSet(consumers) {
		for _, x := range l.busy {
			all = append(all, endingIn(l.byConsumer[c], x.From, x.To-1)...)
		}
	}
	failed, fresh := count(all, func(a attempt) bool { return a.failed }), count(all, attempt.advances)
	var rule *blocker.Rule
	switch {
	case sample.Most(failed, len(all)):
		rule = failing
	case sample.Most(len(all)-failed-fresh, len(all)):
		rule = repeating
	case sample.Most(fresh, len(all)) && l.in.Kind == result.Down && len(l.h.Streams[first.Stream].Partitions) > 1:
		rule = otherPartitions
	}
	return rule.On(first.Name, first.Process)
}
