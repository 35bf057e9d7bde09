package impact

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/result"
)

// This file reduces a run to the values of a cell in the matrix.

// Reach says how many clients or partitions something affects.
type Reach int

// The reaches.
const (
	None Reach = iota
	Some
	All
)

// Downtime is the worst that the clients of a run suffered.
type Downtime struct {
	// Longest is the longest outage.
	Longest result.Extent
	// Total is the downtime of the worse side.
	Total result.Number
	// Stopped is the longest time in which all producers, or all consumers, were down.
	Stopped result.Number
	// StoppedAtEnd says that they still were when a run ended.
	StoppedAtEnd bool
	// Writes and Reads say who was stuck: down until a long fault ended. That claims no cause.
	Writes, Reads Reach
	// OpenWrites and OpenReads say who of these was still down when a run ended.
	OpenWrites, OpenReads Reach
}

// LongFault is from when on a fault outlasts an ordinary failover. Service that returns after a shorter one may not have waited for it.
var LongFault = result.Int(30)

// MeasureDowntime returns the worst of some runs, by each measure.
func MeasureDowntime(runs ...*result.Result) (d Downtime) {
	for _, r := range runs {
		writes, _ := MeasureService(r, result.WriteSide)
		reads, _ := MeasureService(r, result.ReadSide)
		for _, s := range []result.Service{writes, reads} {
			d.Longest = result.Extent{Length: max(d.Longest.Length, s.Outage.Length), Open: d.Longest.Open || s.Outage.Open}
			d.Total, d.Stopped = max(d.Total, s.Down.Length), max(d.Stopped, s.Stopped.Length)
			d.StoppedAtEnd = d.StoppedAtEnd || (s.Stopped.Open && s.Stopped.Length > 0)
		}

		all := slices.Concat(r.Incidents, listReadOutages(r, writes.Unrecovered || reads.Unrecovered))
		d.Writes = max(d.Writes, measureStuck(r, all, result.WriteSide))
		d.Reads = max(d.Reads, measureStuck(r, all, result.ReadSide))
		open := slices.DeleteFunc(all, func(in result.Incident) bool { return !in.Open })
		d.OpenWrites = max(d.OpenWrites, measureStuck(r, open, result.WriteSide))
		d.OpenReads = max(d.OpenReads, measureStuck(r, open, result.ReadSide))
	}
	return d
}

// IsStuck reports whether any client was stuck.
func (d Downtime) IsStuck() bool { return d.Writes+d.Reads > None }

// Compare orders downtimes from the mildest to the worst.
func (d Downtime) Compare(o Downtime) int {
	return cmp.Or(cmp.Compare(d.Writes+d.Reads, o.Writes+o.Reads), d.Total.Cmp(o.Total))
}

// FindMostDown returns the first of some runs with the worst downtime.
func FindMostDown(runs []*result.Result) *result.Result {
	return slices.MaxFunc(runs, func(a, b *result.Result) int { return MeasureDowntime(a).Compare(MeasureDowntime(b)) })
}

func measureStuck(r *result.Result, incidents []result.Incident, side result.Side) (reach Reach) {
	s, measured := MeasureService(r, side)
	for i := range incidents {
		in := &incidents[i]
		if !measured || in.Kind != result.Down || in.Side != side {
			continue
		}

		switch waited := measureWaitForRepair(r, in); {
		case Exceeds(LongFault, waited): // the first message waits from a little after the fault
		case s.Stopped.Length+result.Int(1) >= waited:
			return All
		default:
			reach = Some
		}
	}
	return reach
}

// listReadOutages returns the outages of reads as incidents. Reads have none of their own while nothing is written.
func listReadOutages(r *result.Result, isUnrecovered bool) (list []result.Incident) {
	for _, o := range ListOutages(r, result.ReadSide) {
		list = append(list, result.Incident{Side: result.ReadSide, Kind: result.Down, From: o.From, To: o.To, Open: o.Open && isUnrecovered})
	}
	return list
}

// measureWaitForRepair returns for how long an incident had lasted when the faults with which it began, or the run, ended.
// It is 0 unless the incident outlasted each of them, so a fault that only coincides with it cannot make it seem stuck.
func measureWaitForRepair(r *result.Result, in *result.Incident) (longest result.Number) {
	for _, p := range ListPeriods(in) {
		var waits []result.Number
		for _, f := range listOnsetFaults(r, p[0]-in.Idle, p[0]) {
			end := f.To
			if (in.Open || in.Quiet > 0) && (end.IsNever() || end > in.To) {
				end = in.To
			}

			if end.IsNever() || end > p[1] || end-f.From < LongFault {
				waits = append(waits, 0)
			} else {
				waits = append(waits, end-max(p[0], f.From))
			}
		}
		if len(waits) > 0 {
			longest = max(longest, slices.Min(waits))
		}
	}
	return longest
}

// listOnsetFaults returns the faults that began between the last success before an incident and its first wait. If none
// did, it returns all that were in force by then, since a fault can take effect late.
func listOnsetFaults(r *result.Result, worked, failed result.Number) []result.Fault {
	margin := result.Int(1) // a message that is under way begins to wait before the fault
	inForce := slices.DeleteFunc(slices.Clone(r.Faults), func(f result.Fault) bool {
		return f.From > failed+margin || (!f.To.IsNever() && f.To < worked-margin)
	})

	if recent := slices.DeleteFunc(slices.Clone(inForce), func(f result.Fault) bool { return f.From < worked-margin }); len(recent) > 0 {
		return recent
	}
	return inForce
}

// Undelivered are the harms by which an acknowledged message never arrives.
var Undelivered = []result.HarmKind{result.HarmLost, Expired, result.HarmSkipped}

// CountUndelivered counts the messages with these harms.
func CountUndelivered(r *result.Result) (n int64) {
	for _, kind := range Undelivered {
		n += Count(r, kind)
	}
	return n
}
