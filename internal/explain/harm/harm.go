// Package harm says why messages were lost, repeated, reordered, skipped or not acknowledged.
//
// It reads the records of a finished run, and gives each message of a harm one cause. What the records show of that
// message comes first. Otherwise the cause is the line of the guarantee table to which the checker has attributed the
// harm, or the client library's rule for giving up. What is particular to a broker comes from its model's rules, by
// their blocker.Role.
package harm

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// The thresholds of the package.
const (
	// together is the time within which two hosts receive what a server hands to both at once.
	together = 50 * sim.Millisecond
	// inFlight is how long a message or a response may be under way in a network without faults.
	inFlight = 200 * sim.Millisecond
	// resolution is by how much the start or end of a sampled cause may be off.
	resolution = sample.Resolution
	// reaction is the time within which a program acts on an event.
	reaction = sample.Reaction
	// tailGap is the longest pause between two messages that one failure cuts off the end of a log together.
	tailGap = 2 * sim.Second
	// periodGap is the longest pause within one period of a loss. It allows for a light load that is spread over several partitions.
	periodGap = 10 * sim.Second
	// rejoin is the time within which a running consumer learns that it was removed: a few of its heartbeats.
	rejoin = 10 * sim.Second
	// lastPart is the divisor that gives the end of a wait. A cause that was over before then left no message waiting.
	lastPart = 4
)

// Run is what the package reads of a finished run. It changes none of it.
type Run struct {
	History *workload.History
	Trace   *sim.Trace
	Hosts   []*sim.Host
	// Origin is the history's t = 0 on the clock of the trace.
	Origin sim.Time
	Faults *Faults
	// Findings are the traces of the lost messages.
	Findings []autopsy.Finding
	// Rules is the model's table.
	Rules *blocker.Table
	// Settings are those of the system, and ClientSettings those of the simulated clients, by name.
	Settings       *models.Resolved
	ClientSettings map[string]*models.Resolved
	Samples        Samples
	// GivenUp has, by error, the rule by which the client library gives a send up.
	GivenUp map[string]result.Why
	// Only, if set, has the messages whose causes are wanted. The other victims still serve as evidence.
	Only []sim.MsgID
}

func (r *Run) wants(id sim.MsgID) bool { return r.Only == nil || slices.Contains(r.Only, id) }

// Samples are the causes that were observed while clients waited, in order of time. A producer's partition may be
// workload.NoPart, which stands for any.
type Samples interface {
	// Writes returns what held up the sends of a producer to a partition.
	Writes(producer int, part uint32) []Share
	// Failures returns what did so at the instants at which sends got an error or a weak status.
	Failures(producer int, part uint32) []Share
	// Besides returns an independent cause that held at an instant besides that of Writes.
	Besides(producer int, part uint32, at sim.Time) blocker.Cause
	// AtLimit reports whether a message that fell due at an instant had to wait for the end of earlier sends.
	AtLimit(producer int, at sim.Time) bool
	// Reads returns what kept a group from reading a partition.
	Reads(group int, part uint32) []Share
}

// Explain returns the causes of each harm of a result, the most frequent first. victims has the messages of each harm.
// A share with a zero cause stands for messages whose cause is unknown.
func Explain(run Run, r *result.Result, victims [][]ledger.Victim) [][]Share {
	if len(r.Harms) == 0 {
		return nil
	}
	f := newFacts(run)
	for i := range r.Harms {
		for _, v := range victims[i] {
			if v.Erased || r.Harms[i].Kind == result.HarmDiscarded {
				f.discarded = append(f.discarded, v)
			}
		}
	}
	all := make([][]Share, len(r.Harms))
	for i := range r.Harms {
		if run.Only != nil && !slices.ContainsFunc(victims[i], func(v ledger.Victim) bool { return run.wants(v.ID) }) {
			continue
		}
		h := &r.Harms[i]
		q := inquiry{facts: f, result: r, harm: h, victims: victims[i], line: f.lineOf(h, r)}
		q.group = slices.IndexFunc(f.History.Groups, func(g workload.GroupInfo) bool { return g.Name == h.Subscriber })
		all[i] = q.shares()
		if len(all[i]) == 0 {
			all[i] = []Share{{Cause: q.line, From: timeOf(h.First), To: timeOf(h.Last)}}
		}
	}
	return all
}

// inquiry is the search for the causes of one harm.
type inquiry struct {
	*facts
	result  *result.Result
	harm    *result.Harm
	victims []ledger.Victim
	group   int           // the subscriber; -1 if the harm has none
	line    blocker.Cause // see lineOf
}

// finder returns the cause of one message, or zero if the records add nothing to the line.
type finder func(ledger.Victim) blocker.Cause

// shares returns the causes of the harm, or nothing if the line is all that is known.
func (q *inquiry) shares() []Share {
	switch q.harm.Kind {
	case result.HarmFailed, result.HarmUnknown, result.HarmWeak:
		return q.sends()
	case result.HarmWaiting:
		return q.unread()
	case result.HarmLost:
		return q.count(q.losses())
	case result.HarmDiscarded:
		return q.count(q.discards())
	case result.HarmSkipped:
		return q.count(q.skips())
	case result.HarmDuplicate:
		return q.countDeliveries(q.duplicates)
	case result.HarmReordered:
		return q.countDeliveries(q.reorderings)
	}
	return nil
}

// count adds up the victims by cause, at the times of their acknowledgements. A failure that recurs has a share for each period.
func (q *inquiry) count(find finder) (all []Share) {
	var acked []sim.Time
	for _, v := range q.victims {
		acked = append(acked, q.History.Send(v.ID).Done)
	}
	starts := listStarts(acked)

	periods := make([]tally, len(starts))
	for i, v := range q.victims {
		if q.wants(v.ID) {
			next, _ := slices.BinarySearch(starts, acked[i]+1)
			periods[next-1].add(cmp.Or(q.wipedInSync(v), find(v), q.line), acked[i])
		}
	}

	for _, t := range periods {
		all = append(all, t.shares(q.isServer)...)
	}
	slices.SortStableFunc(all, func(a, b Share) int { return cmp.Compare(b.Count, a.Count) })
	return all
}

// listStarts returns the first of some times in each of their periods, in order.
func listStarts(times []sim.Time) (starts []sim.Time) {
	sorted := slices.Sorted(slices.Values(times))
	for i, at := range sorted {
		if i == 0 || at-sorted[i-1] > periodGap {
			starts = append(starts, at)
		}
	}
	return starts
}

// countDeliveries is count for victims that are deliveries.
func (q *inquiry) countDeliveries(newFinder func() finder) []Share {
	if q.History.External != nil || len(q.victims) == 0 { // real clients record no readings
		return nil
	}
	q.group = q.groupOf(&q.History.Deliveries[q.victims[0].Delivery])
	var t tally
	find := newFinder()
	for _, v := range q.victims {
		if q.wants(v.ID) {
			t.add(cmp.Or(find(v), q.line), q.History.Deliveries[v.Delivery].At)
		}
	}
	return t.shares(q.isServer)
}

// rule returns the model's rule for a role, or nil if it has none that can explain this harm.
func (q *inquiry) rule(role blocker.Role) *blocker.Rule {
	r := q.Rules.For(role)
	if r == nil || (len(r.Explains) > 0 && !slices.Contains(r.Explains, cmp.Or(q.harm.By, q.harm.Status))) {
		return nil
	}
	return r
}

func timeOf(n result.Number) sim.Time { return sim.Time(n.Nanoseconds()) }
