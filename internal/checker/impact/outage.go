package impact

import "github.com/mqsim/mqsim/result"

// This file decides which outage of a run gets a fix, and whether it has one.

// BriefStop is the downtime of a second or two that any failover has.
const BriefStop result.Number = 3_000_000 // 3 s

// FindOutage returns the downtime that a heading names: that of the writes, unless the reads are down for clearly longer.
// ok is false if the run has none, or only a brief one.
func FindOutage(r *result.Result) (outage Figure, ok bool) {
	for _, f := range figures {
		isLong := f.Rank == RankDown && f.Measure(r) >= BriefStop && f.IsNotable(r)
		if isLong && (!ok || Exceeds(f.Measure(r), outage.Measure(r))) {
			outage, ok = f, true
		}
	}
	return outage, ok
}

// isShortenedBy reports whether the worst seed has less of a downtime with some advice. Advice for another harm has to
// remove a third of it, which is more than the phase of a timer can.
func (f Figure) isShortenedBy(a *result.Advice) bool {
	without, with := a.Without.Writes, a.With.Writes
	if f.Side == result.ReadSide {
		without, with = a.Without.Reads, a.With.Reads
	}
	before, after := max(without.Stopped.Length, without.Down.Length), max(with.Stopped.Length, with.Down.Length)

	if a.For == f.Metric { // an earlier release did not record the worst seed
		return before == 0 || Exceeds(before, after) || Exceeds(without.Stopped.Length, with.Stopped.Length)
	}
	return after < before/3*2
}
