package reasons

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// key is one partition as one producer, or one consumer group, uses it.
type key struct {
	read   bool
	client int // the producer or the group, by its index in the history
	part   uint32
}

// span is a period in which a key waited with one blocker, which is zero if none was found.
type span struct {
	blocker.Blocker
	from, to sim.Time
	seen     sim.Time // the first sample that found it; from is only an estimate
	count    int64    // as the cause of a harm: how many messages it accounts for, if that is known
	end      waitEnd
}

func (s span) length() sim.Time { return s.to - s.from }

// log holds the spans of each key in order of time.
type log map[key][]span

// current returns the last span of a key if it reaches the previous sample, and otherwise nil.
func (l log) current(k key, previous sim.Time) *span {
	if spans := l[k]; len(spans) > 0 && spans[len(spans)-1].to == previous {
		return &spans[len(spans)-1]
	}
	return nil
}

// begin adds a span. The one before it ends where this one begins, if they touch.
func (l log) begin(k key, b blocker.Blocker, from, to sim.Time) {
	if spans := l[k]; len(spans) > 0 {
		last := &spans[len(spans)-1]
		if from = max(from, last.to); from-last.to <= Interval {
			last.to = from
		}
	}
	l[k] = append(l[k], span{Blocker: b, from: from, to: to, seen: to})
}

// at returns the blocker of a key at an instant.
func (l log) at(k key, t sim.Time) blocker.Blocker {
	if spans := within(l[k], t, t+1); len(spans) > 0 {
		return spans[0].Blocker
	}
	return blocker.Blocker{}
}

// within returns those of consecutive spans that overlap a period.
func within(spans []span, from, to sim.Time) []span {
	spans = spans[sort.Search(len(spans), func(i int) bool { return spans[i].to > from }):]
	return spans[:sort.Search(len(spans), func(i int) bool { return spans[i].from >= to })]
}

// overlap returns how much of a period lies in the span.
func (s span) overlap(from, to sim.Time) sim.Time { return max(0, min(s.to, to)-max(s.from, from)) }

// ofConsumers are the blockers that say nothing about whether a partition could be read.
var ofConsumers = []blocker.Kind{
	blocker.SlowConsumer, blocker.Eviction, blocker.Rebalance, blocker.CatchingUp, blocker.Polling, blocker.Redelivery,
	blocker.SlowNetwork, blocker.Overloaded, blocker.DiskSlow, blocker.SplitBrain, blocker.Inconsistent,
}

// stopsReads reports whether a blocker keeps a group from reading a partition at all.
func stopsReads(b blocker.Blocker) bool {
	unowned := b.Setting == "consumer.rebalanceWaitInterval"
	return unowned || b.Found() && !b.Selective && !slices.Contains(ofConsumers, b.Kind)
}

// Unreachable returns for how much of a period a failure kept a group from reading a partition.
func (l log) Unreachable(group int, part uint32, from, to sim.Time) (total sim.Time) {
	for _, s := range within(l[key{true, group, part}], from, to) {
		if stopsReads(s.Blocker) {
			total += s.overlap(from, to)
		}
	}
	return total
}

// BlockedUntil returns until when a resource alarm keeps the broker from reading what a producer writes at an instant; that
// instant if there is no alarm. Other blockers, such as a reconnection, may come in between.
func (l log) BlockedUntil(producer int, part uint32, at sim.Time) sim.Time {
	until, reached := at, at
	for _, s := range within(l[key{client: producer, part: part}], at, workload.Never) {
		if !s.Found() && s.length() > resolution || s.from > reached+resolution || until == at && s.from > at+2*resolution {
			break
		}
		if reached = s.to; s.Kind == blocker.MemoryAlarm || s.Kind == blocker.DiskAlarm {
			until = s.to
		}
	}
	return until
}

// borders returns from, to and the instants between them at which the blocker of one of the keys changes.
func (l log) borders(keys []key, from, to sim.Time) []sim.Time {
	times := []sim.Time{from, to}
	for _, k := range keys {
		for _, s := range within(l[k], from, to) {
			times = append(times, max(from, s.from), min(to, s.to))
		}
	}
	slices.Sort(times)
	return slices.Compact(times)
}

// secondary reports whether a blocker is only the consequence of another one.
func secondary(b blocker.Blocker) bool {
	return !b.Found() || b.Kind == blocker.CatchingUp || b.Kind == blocker.InFlightLimit
}

// sameOutage reports whether two blockers are stages of one condition.
func sameOutage(a, b blocker.Blocker) bool {
	return sameAbsence(a, b) || a.Host == b.Host && a.Kind == b.Kind && a.Setting == b.Setting && a.Setting != "" && !a.Core.IsZero()
}

// sameAbsence reports whether two blockers say that the same server is shutting down, down or starting.
func sameAbsence(a, b blocker.Blocker) bool { return a.Host == b.Host && isAbsence(a) && isAbsence(b) }

func isAbsence(b blocker.Blocker) bool {
	return b.Kind == blocker.ServerDown || b.Kind == blocker.ServerStarting || b.Kind == blocker.ServerStopping
}

// extend appends a span, or lengthens the last one if it has the same blocker.
func extend(spans []span, s span) []span {
	if n := len(spans); n > 0 && spans[n-1].Blocker == s.Blocker {
		spans[n-1].to = s.to
		return spans
	}
	return append(spans, s)
}

// resolution is the length below which a span may be an artefact of sampling.
const resolution = 5 * Interval / 2

// smooth adds the spans that are too short to tell apart to their neighbours. No blocker is dropped for a span without one.
func smooth(spans []span) (out []span) {
	for i, s := range spans {
		if s.length() < resolution {
			switch n := len(out); {
			case n > 0 && out[n-1].Found() && (!s.Found() || out[n-1].length() >= resolution):
				s.Blocker = out[n-1].Blocker
			case i+1 < len(spans) && spans[i+1].Found() && (!s.Found() || spans[i+1].length() >= resolution):
				s.Blocker = spans[i+1].Blocker
			}
		}
		out = extend(out, s)
	}
	return out
}

// longestFirst returns one span for each blocker, from its first occurrence to its last, ordered by total time. Those
// with less than an eighth of the first one's time are left out, as are secondary ones if there are others.
func longestFirst(spans []span) (out []span) {
	total := map[blocker.Blocker]sim.Time{}
	primary := hasPrimary(spans)
	for _, s := range spans {
		if !s.Found() || primary && secondary(s.Blocker) {
			continue
		}
		if i := slices.IndexFunc(out, func(o span) bool { return o.Blocker == s.Blocker || sameOutage(o.Blocker, s.Blocker) }); i >= 0 {
			out[i].to, s.Blocker = max(out[i].to, s.to), out[i].Blocker
		} else {
			out = append(out, s)
		}
		total[s.Blocker] += s.length()
	}
	slices.SortStableFunc(out, func(a, b span) int { return cmp.Compare(total[b.Blocker], total[a.Blocker]) })
	if len(out) == 0 {
		return nil
	}
	least := total[out[0].Blocker] / 8
	return slices.DeleteFunc(out, func(s span) bool { return total[s.Blocker] < least })
}
