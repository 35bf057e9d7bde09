package advice

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file compares two runs of one seed, without and with a change.

// pair is a run with and without a mitigation.
type pair struct {
	seed          uint64
	before, after *result.Result
	light         bool           // see Trial.Light
	drops         bool           // see models.Cure.Drops
	processing    result.Number  // see Subject.Processing
	chance        result.Metrics // see search.worstOfSeeds
}

// improves reports whether little enough remains of an outcome.
func (p pair) improves(o outcome) bool {
	remains := curedCount.of(o.of(p.before))
	switch {
	case o.rank == rankLoss:
		remains = curedLoss.of(o.of(p.before))
	case o.isTime():
		remains = curedTime.of(o.of(p.before))
	}
	if (o.isTime() && (p.relabels(o) || p.rejectsAsMany(o))) || (o.metric == "failed_sends" && p.failsMoreSlowly()) {
		return false
	}
	return p.leavesOnlyOther(o) || (!o.open(p.after) && p.left(o) <= max(remains, min(o.noise, o.of(p.before))))
}

// failsMoreSlowly reports whether a fifth of the failed sends remains, in write downtime that is no shorter. A producer
// that waits longer for each send only makes fewer attempts.
func (p pair) failsMoreSlowly() bool {
	failed, downtime := outcomeOf("failed_sends"), outcomeOf("write_downtime")
	return downtime.matters(p.before) && downtime.of(p.after) >= downtime.of(p.before) && failed.of(p.after) > noticeable.of(failed.of(p.before))
}

// leavesLongerDowntime reports whether a mitigation addresses only a minor incident: it shortens slow service and leaves
// downtime that is longer, or shortens downtime and leaves another that is four times as long.
func (p pair) leavesLongerDowntime(problem outcome) bool {
	least := problem.of(p.before)
	if problem.rank == rankDowntime {
		least = dwarfing.of(least)
	}
	return problem.isTime() && slices.ContainsFunc(outcomes, func(o outcome) bool {
		return o.rank == rankDowntime && o.isTime() && o.of(p.before) > least && o.of(p.after) > curedTime.of(o.of(p.before))
	})
}

// left returns what remains of an outcome with the mitigation.
func (p pair) left(o outcome) result.Number {
	gap := p.gap(o)
	switch {
	case gap == nil:
		return o.of(p.after)
	case gap.After > curedTime.of(gap.Before): // the stall is the same in both runs
		return max(gap.After, o.of(p.before))
	}
	return gap.After
}

// gap returns the longest gap between two successes if it is clearly longer than the downtime that remains, or nil. The
// ledger counts a stall within a long period of slow service as part of that period.
func (p pair) gap(o outcome) *result.Change {
	metric := string(o.side()) + "_outage_partial"
	gap := p.after.Metrics[metric]
	if o.rank != rankDowntime || !o.isTime() || impaired(p.after, o.side()) == 0 || gap <= farMore.of(max(o.of(p.after), o.noise)) {
		return nil
	}
	if exceeds(gap, o.of(p.before)) || (o.side() == result.ReadSide && !exceeds(gap, p.processing)) { // it was no downtime before either
		return nil
	}
	return &result.Change{Metric: metric, Before: p.before.Metrics[metric], After: gap}
}

// change returns the figures of an outcome. A backlog counts as lag or as delayed deliveries depending on the order in
// which it is read, so a period that has only changed its kind is compared with what it was.
func (p pair) change(o outcome) result.Change {
	c := result.Change{Metric: o.metric, Before: o.of(p.before), After: o.of(p.after), Better: -1, Open: o.open(p.after)}
	for _, other := range outcomes {
		if o.rank == rankDegraded && o.isTime() && other.rank == o.rank && other.side() == o.side() && other.of(p.after) < most.of(other.of(p.before)) {
			c.Before = max(c.Before, other.of(p.before))
		}
	}
	return c
}

// widens lists the sides whose downtime reaches a larger share of the partitions with the mitigation.
func (p pair) widens() (list []result.Widening) {
	for _, o := range []outcome{outcomeOf("write_downtime"), outcomeOf("read_downtime")} {
		down := func(r *result.Result, least result.Number) (n, of int) {
			names := map[string]bool{}
			for _, in := range r.Incidents {
				if in.Side == o.side() && in.Kind == result.Down && in.Length() >= least {
					for _, name := range in.Partitions {
						names[name], of = true, max(of, in.PartitionsOf)
					}
				}
			}
			return len(names), max(of, len(names))
		}
		s := result.Widening{Metric: o.metric}
		s.Before, s.BeforeOf = down(p.before, 0)
		s.After, s.AfterOf = down(p.after, most.of(o.of(p.before)))
		if o.matters(p.after) && s.After*s.BeforeOf > s.Before*s.AfterOf {
			list = append(list, s)
		}
	}
	return list
}

// relabels reports whether an incident goes on for about as long as before, as another kind of incident.
func (p pair) relabels(o outcome) bool {
	c := p.becomes(o)
	if c == nil || o.open(p.before) || p.leavesShortWaits(o) {
		return false
	}
	gain := impaired(p.before, o.side()) - impaired(p.after, o.side())
	return c.After-c.Before > curedTime.of(o.of(p.before)) ||
		(o.rank == rankDegraded && len(p.after.Incidents) > 0 && o.of(p.before)-gain > curedTime.of(o.of(p.before)))
}

// leavesShortWaits reports whether an outcome is write downtime, and with the mitigation every send succeeds in a fraction of that time.
func (p pair) leavesShortWaits(o outcome) bool {
	return o.metric == "write_downtime" && len(p.after.Incidents) > 0 && !slices.ContainsFunc(p.after.Incidents, func(in result.Incident) bool {
		return in.Side == result.WriteSide && (in.Failed+in.Weak > 0 || in.LongestWait > jitter.of(o.of(p.before)))
	})
}

// rejectsAsMany reports whether an outcome is a period in which sends fail, and about as many fail with the mitigation:
// they then only fall into other incidents.
func (p pair) rejectsAsMany(o outcome) bool {
	var failed, affected int64
	for _, in := range p.before.Incidents {
		if in.Side == result.WriteSide && result.IncidentMetric(in.Side, in.Kind) == o.metric {
			failed, affected = failed+in.Failed, affected+in.Messages
		}
	}
	before, after := p.before.Metrics["failed_sends"], p.after.Metrics["failed_sends"]
	own := min(before, result.Int(failed))
	return failed > affected-failed && outcomeOf("failed_sends").matters(p.before) && own-(before-after) > clearlyLess.of(own)
}

// leavesOnlyOther reports whether a mitigation removes the longest incident, and what remains is another problem: an
// incident on some of the partitions that is the same without the mitigation, and does not end in either run.
func (p pair) leavesOnlyOther(o outcome) bool {
	var lasting result.Number
	for _, in := range p.after.Incidents {
		if result.IncidentMetric(in.Side, in.Kind) != o.metric {
			continue
		}
		same := func(was result.Incident) bool {
			return was.Open && was.Side == in.Side && was.Kind == in.Kind && slices.Equal(was.Partitions, in.Partitions) &&
				in.To-in.From <= was.To-was.From+o.noise
		}
		switch {
		case in.Open && len(in.Partitions) < in.PartitionsOf && slices.ContainsFunc(p.before.Incidents, same):
			lasting = max(lasting, in.To-in.From)
		case in.Open || in.To-in.From > jitter.of(o.of(p.before)):
			return false
		}
	}
	return lasting > 0 && o.of(p.before) > clearlyMore.of(lasting)
}

// worsens reports whether an outcome rises by more than its noise.
func (p pair) worsens(o outcome) bool {
	c := p.change(o)
	return !p.onlyRegroups(o) && c.After-c.Before > o.noise && (o.rank == rankLoss || c.After-c.Before > jitter.of(c.Before))
}

// onlyRegroups reports whether an outcome is slow service whose side is impaired no longer than before: without downtime
// in between, two periods of lag are one long one.
func (p pair) onlyRegroups(o outcome) bool {
	return o.rank == rankDegraded && o.isTime() && len(p.after.Incidents) > 0 && !exceeds(impaired(p.after, o.side()), impaired(p.before, o.side()))
}

// impaired returns for how long a side of a run had any incident.
func impaired(r *result.Result, side result.Side) result.Number {
	return ledger.TimeIn(r.Incidents, func(in *result.Incident) bool { return in.Side == side })
}

// becomes returns the slow service that grows in the place of the incident that a mitigation shortens, or nil.
func (p pair) becomes(o outcome) *result.Change {
	for _, milder := range outcomes {
		before, after := milder.of(p.before), milder.of(p.after)
		if o.isTime() && milder.metric != o.metric && milder.rank == rankDegraded && milder.side() == o.side() &&
			after > o.of(p.after) && after-before > min(jitter.of(before)+whole, before) {
			return &result.Change{Metric: milder.metric, Before: before, After: after, Open: milder.open(p.after)}
		}
	}
	return nil
}

// price lists the costs that rise by half, fewer writes in time, and a throughput that falls by a fifth although no more sends fail.
func (p pair) price() (list []result.Change) {
	alike := func(a, b result.Number) bool { return max(a-b, b-a) <= jitter.of(b) }
	rise := func(metric string) result.Number { return p.after.Metrics[metric] - p.before.Metrics[metric] }
	for _, o := range costs {
		before, after := o.of(p.before), o.of(p.after)
		switch {
		case before == 0 || after < farMore.of(before) || after-before <= o.noise:
		case o.metric == "amplification" && !alike(kept(p.after), kept(p.before)): // messages that were lost caused no traffic
		case o.metric == "p50" && kept(p.before) < most.of(p.before.Metrics["acked"]): // the median was that of a dropped message
		case o.metric == "e2e_p99" && rise("p99") > most.of(after-before): // the write latency is part of it
		case o.metric == "e2e_p99" && longestRead(p.after) > 0 && longestRead(p.after) < curedTime.of(longestRead(p.before)): // it leaves out an initial backlog
		case o.metric == "e2e_p50" && len(list) > 0: // another latency has said so
		default:
			list = append(list, result.Change{Metric: o.metric, Before: before, After: after, Better: -1})
		}
	}
	if downtime := outcomeOf("write_downtime"); p.servesFewer() && !p.worsens(downtime) {
		list = append(list, result.Change{Metric: served, Before: p.before.Metrics[served], After: p.after.Metrics[served], Better: 1})
	}
	if before := p.before.Metrics["throughput"]; -rise("throughput") > noticeable.of(before) && rise("failed_sends") < -most.of(rise("acked")) {
		list = append(list, result.Change{Metric: "throughput", Before: before, After: p.after.Metrics["throughput"], Better: 1})
	}
	return list
}

// longestRead returns the longest wait for a delivery in any incident of a run.
func longestRead(r *result.Result) (wait result.Number) {
	for _, in := range r.Incidents {
		if in.Side == result.ReadSide {
			wait = max(wait, in.LongestWait)
		}
	}
	return wait
}

const served = "write_served"

// servesFewer reports whether the share of writes that are acknowledged in time falls by five points. The length of the
// longest incident does not show that downtime has spread to more partitions.
func (p pair) servesFewer() bool {
	before, after := p.before.Metrics[served], p.after.Metrics[served]
	return before >= 0 && after >= 0 && before-after > servedDrop // a negative value stands for none
}

// kept counts the messages that were acknowledged and not lost.
func kept(r *result.Result) result.Number { return r.Metrics["acked"] - r.Metrics["lost"] }

// harms reports whether a mitigation pays too much for its effect on a problem: with more loss, with something of a
// higher rank, with downtime as long as the one that it removes, or by accepting few messages at all.
func (p pair) harms(problem outcome) bool {
	if (problem.rank == rankDelivery || problem.side() == result.ReadSide) && p.servesFewer() { // what is not written cannot be late
		return true
	}
	useful := kept(p.before)
	if problem.metric == "skipped" { // rejecting a message is no worse than accepting and skipping it
		useful = max(useful-problem.of(p.before), most.of(useful))
	}
	return (!p.drops && kept(p.after) < most.of(useful)) || slices.ContainsFunc(outcomes, func(o outcome) bool {
		if p.tolerates(o, problem) {
			return false
		}
		removed := problem
		if problem.metric == "failed_sends" && o.isTime() {
			removed = outcome{metric: "write_downtime"} // the period in which they failed
		}
		remains := most
		if o.side() == result.ReadSide && problem.side() == result.WriteSide { // the consumers had been idle for as long
			remains = curedTime
		}
		moved := o.rank == problem.rank && o.isTime() == removed.isTime() && o.of(p.after) > remains.of(removed.of(p.before))
		return p.worsens(o) && (o.rank == rankLoss || o.rank < problem.rank || moved)
	})
}

// tolerates reports whether a rise of an outcome is only a price of solving a problem, and no objection.
func (p pair) tolerates(o, problem outcome) bool {
	gain, rise := problem.of(p.before)-problem.of(p.after), o.of(p.after)-o.of(p.before)
	switch {
	case o.metric != problem.metric && ((o.rank == rankLoss && p.drops) || p.isChance(o)):
		return true
	case o.rank == rankLoss: // another loss of the same run varies a little
		return problem.rank == rankLoss && (rise <= newLossDrift.of(gain) || (o.matters(p.before) && rise <= knownLossDrift.of(gain)))
	case o.rank != rankDowntime || !o.isTime():
		return false
	case o.isMarginal(p.after) && (problem.rank == rankDelivery || (problem.isTime() && o.of(p.after) < jitter.of(problem.of(p.before)))):
		return true
	}
	// A rebalance takes a little longer with more members.
	return o.metric == "read_downtime" && problem.metric == "read_lagging" && o.matters(p.before) && o.of(p.after) < min(jitter.of(gain), longestRebalance)
}

// movesWait reports whether a mitigation against read downtime only withholds the acknowledgements, so that the messages
// wait in the producer instead.
func (p pair) movesWait(m models.Cure, problem outcome) bool {
	return problem.metric == "read_downtime" && slices.Contains(m.Set, "producer.acks=all") &&
		p.after.Metrics["write_downtime"] > curedTime.of(problem.of(p.before))
}

// isComplete reports whether both trials have a result, which every comparison of the two requires.
func (p pair) isComplete() bool { return p.before != nil && p.after != nil }

// solves reports whether the pair is complete, and shows that the mitigation improves a problem at an acceptable trade-off.
func (p pair) solves(problem outcome) bool {
	return p.isComplete() && p.improves(problem) && !p.harms(problem)
}
