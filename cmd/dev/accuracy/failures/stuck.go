package main

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file finds the clients that were stuck: down until a long fault ended. The rule of agreement compares that in place of their seconds.

// reach says how many clients something affects. The stored runs have these numbers.
type reach int

const (
	noTraffic reach = iota
	someTraffic
	allTraffic
)

// longFault is from when on a fault outlasts an ordinary failover. Service that returns after a shorter one may not have waited for it.
var longFault = result.Int(30)

func measureStuck(r *result.Result, isUnrecovered bool) reach {
	incidents := slices.Concat(r.Incidents, listReadOutages(r, isUnrecovered))
	return max(measureStuckSide(r, incidents, result.WriteSide), measureStuckSide(r, incidents, result.ReadSide))
}

func measureStuckSide(r *result.Result, incidents []result.Incident, side result.Side) (worst reach) {
	s, measured := impact.MeasureService(r, side)
	for i := range incidents {
		in := &incidents[i]
		if !measured || in.Kind != result.Down || in.Side != side {
			continue
		}

		switch waited := measureWaitForRepair(r, in); {
		case impact.Exceeds(longFault, waited): // the first message waits from a little after the fault
		case s.Stopped.Length+result.Int(1) >= waited:
			return allTraffic
		default:
			worst = someTraffic
		}
	}
	return worst
}

// listReadOutages returns the outages of reads as incidents. Reads have none of their own while nothing is written.
func listReadOutages(r *result.Result, isUnrecovered bool) (list []result.Incident) {
	for _, o := range impact.ListOutages(r, result.ReadSide) {
		list = append(list, result.Incident{Side: result.ReadSide, Kind: result.Down, From: o.From, To: o.To, Open: o.Open && isUnrecovered})
	}
	return list
}

// measureWaitForRepair returns for how long an incident had lasted when the faults with which it began, or the run, ended.
// It is 0 unless the incident outlasted each of them, so a fault that only coincides with it cannot make it seem stuck.
func measureWaitForRepair(r *result.Result, in *result.Incident) (longest result.Number) {
	for _, p := range impact.ListPeriods(in) {
		var waits []result.Number
		for _, f := range listOnsetFaults(r, p[0]-in.Idle, p[0]) {
			end := f.To
			if (in.Open || in.Quiet > 0) && (end.IsNever() || end > in.To) {
				end = in.To
			}

			if end.IsNever() || end > p[1] || end-f.From < longFault {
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
