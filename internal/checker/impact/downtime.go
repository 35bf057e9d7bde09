package impact

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models/blocker"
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
	// Longest is the longest downtime of any client.
	Longest result.Extent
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
		for _, side := range []result.Side{result.WriteSide, result.ReadSide} {
			s, _ := MeasureService(r, side)
			d.Longest.Length = max(d.Longest.Length, s.Stopped.Length, s.Down.Length)
			d.StoppedAtEnd = d.StoppedAtEnd || (s.Stopped.Open && s.Stopped.Length > 0)
			d.Longest.Open = d.Longest.Open || s.Down.Open || d.StoppedAtEnd
			d.Stopped = max(d.Stopped, s.Stopped.Length)
		}

		all := slices.Concat(r.Incidents, listLostReads(r))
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
	return cmp.Or(cmp.Compare(d.Writes+d.Reads, o.Writes+o.Reads), d.Longest.Length.Cmp(o.Longest.Length))
}

// FindMostDown returns the first of some runs with the worst downtime.
func FindMostDown(runs []*result.Result) *result.Result {
	return slices.MaxFunc(runs, func(a, b *result.Result) int { return MeasureDowntime(a).Compare(MeasureDowntime(b)) })
}

func measureStuck(r *result.Result, incidents []result.Incident, side result.Side) (reach Reach) {
	stopped, measured := r.Metrics[stopMetrics[side]+"_stopped"]
	for i := range incidents {
		in := &incidents[i]
		if !measured || in.Kind != result.Down || IsStray(in) || (in.Side != side && !isOffline(in)) {
			continue
		}

		switch waited := measureWaitForRepair(r, in); {
		case Exceeds(LongFault, waited): // the first message waits from a little after the fault
		case stopped+result.Int(1) >= waited:
			return All
		default:
			reach = Some
		}
	}
	return reach
}

// listLostReads returns as downtime the periods in which consumers got nothing because all that was acknowledged was lost later.
// Without them, a setup that loses those messages would seem more available than one that keeps them waiting.
func listLostReads(r *result.Result) (list []result.Incident) {
	for _, h := range r.Harms {
		if KindOf(&h) == result.HarmLost && !Exceeds(h.Last-h.First, r.Metrics["read_idle"]) {
			list = append(list, result.Incident{Side: result.ReadSide, Kind: result.Down, From: h.First, To: h.Last + result.Int(1)}) // up to the next message
		}
	}
	return list
}

// OfflineRules say that no replica can serve a partition or queue. They are listed by ID, because a stored result is read without the models.
var OfflineRules = []string{
	"kafka.only-replica", "kafka.no-replica-left", "kafka.none-in-isr", "kafka.last-replica-empty", "rocketmq.only-broker", "rocketmq.no-broker-left",
	"rabbitmq.only-node", "rabbitmq.no-node-left", "rabbitmq.all-nodes-down", "rabbitmq.unreplicated-queue", "rabbitmq.no-mirror",
	"rabbitmq.no-synchronised-mirror", "rabbitmq.only-member", "rabbitmq.no-majority",
}

// isOffline reports whether no client could use the partitions of an incident for most of its time. Their consumers have no incident
// of their own if nothing is written, and would pass for idle.
func isOffline(in *result.Incident) bool {
	var periods Periods
	for _, why := range in.Reasons {
		rules := strings.Fields(why.Rule + " " + why.Because)
		cutOff := why.Blocker == string(blocker.Partitioned) // such a replica can still have consumers
		if !cutOff && sliceutil.Overlap(rules, OfflineRules) {
			periods = append(periods, [2]result.Number{why.From, why.To})
		}
	}
	return in.Side == result.WriteSide && periods.Total() > in.Length()/2
}

// measureWaitForRepair returns for how long an incident had lasted when the faults with which it began, or the run, ended.
// It is 0 unless the incident outlasted each of them, so a fault that only coincides with it cannot make it seem stuck.
func measureWaitForRepair(r *result.Result, in *result.Incident) (longest result.Number) {
	for _, p := range ListPeriods(in) {
		var waits []result.Number
		for _, f := range listOnsetFaults(r, p[0]-in.Idle, p[0]) {
			end := f.To
			if isLowerBound(in) && (end.IsNever() || end > in.To) {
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
