package wait

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/sim"
)

// nature says how the causes of a kind act, and what can end them.
type nature uint8

const (
	absence   nature = 1 << iota // a server is shutting down, down or starting
	ofServers                    // it is the same for every client, so no client's timer ends it
	detection                    // it ends with a timeout, unless the failure ends first
	forecast                     // it names one of a client's timers, but another timer or client may be first
	refusal                      // a broker rejects sends at once
	closed                       // a broker takes the sends of no client
	effect                       // it is not a wait for an event, so its end needs no explanation
)

var natures = map[blocker.Kind]nature{
	blocker.ServerDown: absence, blocker.ServerStarting: absence, blocker.ServerStopping: absence,

	blocker.NoMajority: ofServers, blocker.NoController: ofServers, blocker.Election: ofServers, blocker.NoEligible: ofServers,
	blocker.TooFewInSync: ofServers | closed, blocker.FailedReplica: ofServers, blocker.NoCoordinator: ofServers,
	blocker.MemoryAlarm: ofServers | closed, blocker.DiskAlarm: ofServers | closed,

	blocker.Undetected: ofServers | detection, blocker.DeadMember: detection, blocker.DeadConnection: detection,

	blocker.StaleRoute: forecast, blocker.Subscription: forecast, blocker.Rebalance: forecast, blocker.Reconnecting: forecast,

	blocker.DiskFull: refusal | closed, blocker.Unroutable: refusal | ofServers | closed,

	blocker.Idle: effect, blocker.Waiting: effect, blocker.CatchingUp: effect, blocker.SlowConsumer: effect,
	blocker.QueueFull: effect, blocker.MirrorSync: effect, blocker.Eviction: effect, blocker.ClientRule: effect,
}

func is(c blocker.Cause, n nature) bool { return natures[c.Kind]&n != 0 }

// sameOutage reports whether two causes are the same, or stages of one condition.
func sameOutage(a, b blocker.Cause) bool {
	if a.Host != b.Host {
		return false
	}
	oneSetting := a.Kind == b.Kind && a.Setting == b.Setting && a.Setting != ""
	return a == b || oneSetting || (is(a, absence) && is(b, absence))
}

func isPrimary(x span) bool { return !sample.Secondary(x.Cause) }

// longestFirst returns one span for each cause, from its first occurrence to its last, ordered by total time. Minor ones
// are left out, as are secondary ones if there are others.
func longestFirst(spans []sample.Span) (out []sample.Span) {
	total := map[blocker.Cause]sim.Time{}
	primary := slices.ContainsFunc(spans, isPrimary)
	for _, s := range spans {
		if !s.Found() || (primary && !isPrimary(s)) {
			continue
		}
		if i := slices.IndexFunc(out, func(o span) bool { return sameOutage(o.Cause, s.Cause) }); i >= 0 {
			out[i].To, s.Cause = max(out[i].To, s.To), out[i].Cause
		} else {
			out = append(out, s)
		}
		total[s.Cause] += s.Length()
	}
	slices.SortStableFunc(out, func(a, b span) int { return cmp.Compare(total[b.Cause], total[a.Cause]) })
	return sliceutil.Filter(out, func(s span) bool { return !sample.Minor(total[s.Cause], total[out[0].Cause]) })
}

// mainCause returns the cause with the most time, or zero.
func mainCause(spans []span) blocker.Cause {
	if all := longestFirst(spans); len(all) > 0 {
		return all[0].Cause
	}
	return blocker.Cause{}
}

// smooth adds the spans that are too short to tell apart to their neighbours. No cause is dropped for a span without one.
func smooth(spans []span) (out []span) {
	spans = settle(spans)
	for i, s := range spans {
		absorbs := func(o span) bool { return o.Found() && (!s.Found() || o.Length() >= sample.Resolution) }
		switch n := len(out); {
		case n > 0 && !isPrimary(s) && out[n-1].RoundTrip > 0 && s.Length() <= out[n-1].RoundTrip+sample.Resolution:
			s.Cause = out[n-1].Cause // the last delayed packets are still under way
		case s.Length() >= sample.Resolution:
		case n > 0 && absorbs(out[n-1]):
			s.Cause = out[n-1].Cause
		case i+1 < len(spans) && absorbs(spans[i+1]):
			s.Cause = spans[i+1].Cause
		}
		out = sample.Extend(out, s)
	}
	return out
}

// settle joins a series of short spans that is too long to be an artefact, under its main cause. Causes that take turns
// would otherwise prolong the one before them, which is over.
func settle(spans []span) (out []span) {
	for len(spans) > 0 {
		n := 1
		for n < len(spans) && max(spans[0].Length(), spans[n].Length()) < sample.Resolution {
			n++
		}
		if most := mainCause(spans[:n]); n > 1 && most.Found() && spans[n-1].To-spans[0].From >= sample.Gap {
			out = append(out, span{Cause: most, From: spans[0].From, To: spans[n-1].To})
		} else {
			out = append(out, spans[:n]...)
		}
		spans = spans[n:]
	}
	return out
}

// near reports whether the samples cannot tell two times apart.
func near(a, b sim.Time) bool { return max(a-b, b-a) <= sample.Resolution }
