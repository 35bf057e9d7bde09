package sample

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Lane is one partition as one producer, or one consumer group, uses it.
type Lane struct {
	Read   bool
	Client int // the producer or the group, by its index in the history
	Part   uint32
}

// Span is a period in which a lane waited with one cause, which is zero if none was found.
type Span struct {
	blocker.Cause
	From, To sim.Time
	Seen     sim.Time // the first sample that found it; From is only an estimate
}

// Length returns the duration of the span.
func (s Span) Length() sim.Time { return s.To - s.From }

// Overlap returns how much of a period lies in the span.
func (s Span) Overlap(from, to sim.Time) sim.Time { return max(0, min(s.To, to)-max(s.From, from)) }

// Within returns those of consecutive spans that overlap a period.
func Within(spans []Span, from, to sim.Time) []Span {
	spans = spans[sort.Search(len(spans), func(i int) bool { return spans[i].To > from }):]
	return spans[:sort.Search(len(spans), func(i int) bool { return spans[i].From >= to })]
}

// Covered returns how much of a period lies in consecutive spans.
func Covered(spans []Span, from, to sim.Time) (total sim.Time) {
	for _, s := range Within(spans, from, to) {
		total += s.Overlap(from, to)
	}
	return total
}

// Extend appends a span, or lengthens the last one if that has the same cause and touches it.
func Extend(spans []Span, s Span) []Span {
	if n := len(spans) - 1; n >= 0 && spans[n].To == s.From && spans[n].Cause == s.Cause {
		spans[n].To = s.To
		return spans
	}
	return append(spans, s)
}

// Overlay returns spans with those of top in place of whatever they overlap.
func Overlay(spans, top []Span) []Span {
	if len(top) == 0 {
		return spans
	}
	out := slices.Clone(top)
	for _, x := range spans {
		end := x.To
		for _, t := range Within(top, x.From, end) {
			x.To = t.From
			if x.To > x.From {
				out = append(out, x)
			}
			x.From = t.To
		}
		x.To = end
		if x.To > x.From {
			out = append(out, x)
		}
	}
	slices.SortStableFunc(out, func(a, b Span) int { return cmp.Compare(a.From, b.From) })
	return out
}

// Log holds the spans of each lane in order of time.
type Log map[Lane][]Span

// current returns the last span of a lane if it reaches the previous sample, and otherwise nil.
func (l Log) current(k Lane, previous sim.Time) *Span {
	if spans := l[k]; len(spans) > 0 && spans[len(spans)-1].To == previous {
		return &spans[len(spans)-1]
	}
	return nil
}

// begin adds a span. The one before it ends where this one begins, if they touch.
func (l Log) begin(k Lane, c blocker.Cause, from, to sim.Time) {
	if spans := l[k]; len(spans) > 0 {
		last := &spans[len(spans)-1]
		from = max(from, last.To)
		if from-last.To <= Interval {
			last.To = from
		}
	}
	l[k] = append(l[k], Span{Cause: c, From: from, To: to, Seen: to})
}

// At returns the cause of a lane at an instant.
func (l Log) At(k Lane, t sim.Time) blocker.Cause {
	if spans := Within(l[k], t, t+1); len(spans) > 0 {
		return spans[0].Cause
	}
	return blocker.Cause{}
}

// Secondary reports whether a cause is missing, or only the consequence of another one.
func Secondary(c blocker.Cause) bool {
	return !c.Found() || c.Kind == blocker.CatchingUp || c.Kind == blocker.InFlightLimit
}

// readable are the kinds that say nothing about whether a partition could be read.
var readable = []blocker.Kind{
	blocker.SlowConsumer, blocker.Eviction, blocker.Rebalance, blocker.CatchingUp, blocker.Polling, blocker.Redelivery,
	blocker.SlowNetwork, blocker.Overloaded, blocker.DiskSlow, blocker.SplitBrain, blocker.Inconsistent,
}

// StopsReads reports whether a cause keeps a group from reading a partition at all.
func StopsReads(c blocker.Cause) bool {
	return c.Has(blocker.Unowned) || (c.Found() && !c.Has(blocker.Selective) && !slices.Contains(readable, c.Kind))
}

// FindAccess returns how a group could read a partition.
func (e *Evidence) FindAccess(group int, part uint32) (a workload.Access) {
	for _, s := range e.Log[Lane{true, group, part}] {
		period := workload.Period{From: s.From, To: s.To}
		switch {
		case StopsReads(s.Cause):
			a.Unreachable = append(a.Unreachable, period)
		case s.Kind == blocker.SlowNetwork:
			a.Slowed = append(a.Slowed, period)
		case s.IsNewWork() && e.Consumer(s.Host) >= 0:
			a.Stints = append(a.Stints, workload.Stint{Period: period, Consumer: e.Consumer(s.Host)})
		}
	}
	return a
}

// BlockedUntil returns until when a resource alarm keeps the broker from reading what a producer writes at an instant; that
// instant if there is no alarm. Other causes, such as a reconnection, may come in between.
func (l Log) BlockedUntil(producer int, part uint32, at sim.Time) sim.Time {
	until, reached := at, at
	for _, s := range Within(l[Lane{Client: producer, Part: part}], at, workload.Never) {
		free := (!s.Found() && s.Length() > Resolution) || s.From > reached+Resolution
		if free || (until == at && s.From > at+Gap) {
			break
		}
		reached = s.To
		if s.Kind == blocker.MemoryAlarm || s.Kind == blocker.DiskAlarm {
			until = s.To
		}
	}
	return until
}
