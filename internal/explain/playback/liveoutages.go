package playback

import (
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// tenth is the step in which a gateway counts messages.
	tenth = 100 * sim.Millisecond
	// lookBack is how many tenths of a second are searched for the start of an outage.
	lookBack = 10 * 60 * 10
	// minOutage is the length of the shortest outage, in tenths of a second.
	minOutage = 5
)

// outages tracks whether external clients can write. Client libraries keep the time at which the application gave
// them a message, so the counts show a past outage to a tenth of a second. A current one shows in messages that wait
// for a response, or in partitions without a leader.
type outages struct {
	all        []result.Outage
	partitions []result.Outage // past outages of single partitions
	leaderless periods[bool]   // when no partition that is written had a leader
}

// counts are the messages of one tenth of a second.
type counts struct {
	due, acked, failed int64
	leaderless         bool
}

func (l *LiveRecorder) sampleOutages(g Gateway) {
	o, now := &l.outages, l.now()
	written, unserved := 0, 0
	for i, p := range l.partitions {
		switch {
		case l.served(i):
			if p.unserved >= 0 && p.written > 0 {
				o.partitions = append(o.partitions,
					result.Outage{Kind: "write", Scope: p.Partition, From: l.seconds(p.unserved), To: l.seconds(now)})
			}
			p.unserved = -1
		case p.unserved < 0:
			p.unserved = l.changedAt()
		}
		switch {
		case p.written == 0:
		case p.unserved < 0 && now-p.written < LiveWindow:
			written++
		case p.unserved >= 0 && p.unserved-p.written < LiveWindow:
			written, unserved = written+1, unserved+1
		}
	}
	if unserved < written {
		o.leaderless.set(now, false)
	} else if written > 0 {
		o.leaderless.set(l.changedAt(), true)
	}
	o.leaderless.dropBefore(now - lookBack*tenth)
	o.partitions = slices.DeleteFunc(o.partitions, func(x result.Outage) bool { return x.To < l.seconds(now-LiveWindow) })

	last := int64((now - l.Origin) / tenth)
	first := max(0, last-lookBack)
	list := make([]counts, last-first+1)
	for i := range list {
		due, acked, rejected, unknown := g.Counts(first + int64(i))
		at := l.Origin + sim.Time(first+int64(i))*tenth
		list[i] = counts{due, acked, rejected + unknown, slices.ContainsFunc(o.leaderless, func(p period[bool]) bool {
			return p.from < at+tenth && (p.to < 0 || p.to > at)
		})}
	}
	waiting := slices.ContainsFunc(l.clients, func(k *liveClient) bool { return k.Writes && k.state == "waiting" })
	o.all = findOutages(list, first, waiting)
	if l.Model == "rocketmq" {
		return // its producers send to the other queues
	}
	o.all = append(o.all, o.partitions...)
	for _, p := range l.partitions {
		if p.unserved >= 0 && p.written > 0 {
			o.all = append(o.all,
				result.Outage{Kind: "write", Scope: p.Partition, From: l.seconds(p.unserved), To: result.Never, Open: true})
		}
	}
}

// served reports whether a partition has a leader that its producers reach. A producer that reaches no broker at all
// does not count.
func (l *LiveRecorder) served(partition int) bool {
	leader := l.leaders[partition]
	return leader != nil && !slices.ContainsFunc(l.clients, func(k *liveClient) bool {
		return k.Writes && k.Here && slices.Contains(k.streams, l.partitions[partition].stream) &&
			!l.servesAny([]*sim.Host{leader}, k.Host) && l.servesAny(l.Cluster.Servers(), k.Host)
	})
}

// changedAt estimates when a change took place that the current sample shows: at the first fault since the previous
// sample, or else now.
func (l *LiveRecorder) changedAt() sim.Time {
	at := l.now()
	for _, f := range l.Injector.Windows {
		if n := len(l.times); n > 1 && f.From > l.times[n-2] {
			at = min(at, f.From)
		}
	}
	return at
}

// findOutages returns the times between two acknowledgements in which messages were due and none was acknowledged.
// The last one is still open if a producer is waiting, a send has just failed, or there is no leader.
func findOutages(list []counts, first int64, waiting bool) []result.Outage {
	out := []result.Outage{}
	at := func(i int) result.Number { return result.Ratio(first+int64(i), 10) }
	start, served := -1, false
	for i, c := range list {
		switch {
		case c.acked > 0:
			if start >= 0 && i-start >= minOutage {
				out = append(out, result.Outage{Kind: "write", Scope: "full", From: at(start), To: at(i)})
			}
			start, served = -1, true
			if c.leaderless || c.due > c.acked+c.failed { // the next message began to wait in the same tenth
				start = i
			}
		case served && start < 0 && (c.due > 0 || c.leaderless):
			start = i
		}
	}
	n := len(list)
	if start < 0 || n-start < minOutage {
		return out
	}
	failing := slices.ContainsFunc(list[max(start, n-10):], func(c counts) bool { return c.failed > 0 })
	if waiting || failing || list[n-1].leaderless {
		out = append(out, result.Outage{Kind: "write", Scope: "full", From: at(start), To: result.Never, Open: true})
	}
	return out
}
