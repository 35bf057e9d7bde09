package reasons

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

const unknownReason i18n.Msg = "for an unknown reason"

// Budgets gives the outages of a result the reasons that its incidents already have, in the form of Outage.Budget and
// Outage.Waits. Call it when those reasons are final. endings and paths are those of Explainer.EndOutages.
func Budgets(r *result.Result, endings []checker.Ending, paths [][]result.Part) {
	incidents := newIncidentIndex(r.Incidents)
	for i := range r.Outages {
		o := &r.Outages[i]
		lists := append([][]result.Reason{o.Reasons}, incidents.findReasons(o, &endings[i])...)
		if o.Open {
			o.Waits = findLastWait(lists, o)
			continue
		}

		// The critical path comes last, for the time that no incident explains, such as a wait that the clients ask for.
		o.Budget = divide(o.From, o.To, lists, paths[i])
	}
}

// incidentIndex finds incidents, and the reasons of a long one, by their time.
type incidentIndex struct {
	incidents *interval.Tree[*result.Incident, result.Number]
	reasons   map[reasonList]*interval.Tree[result.Reason, result.Number]
}

// reasonList identifies a slice of reasons.
type reasonList struct {
	first  *result.Reason
	length int
}

func newIncidentIndex(incidents []result.Incident) incidentIndex {
	var all []*result.Incident
	for i := range incidents {
		all = append(all, &incidents[i])
	}
	return incidentIndex{
		incidents: interval.NewTree(all, func(in *result.Incident) (result.Number, result.Number) { return in.From, in.To }),
		reasons:   map[reasonList]*interval.Tree[result.Reason, result.Number]{},
	}
}

// during returns those of a list of reasons that touch an outage.
func (x incidentIndex) during(o *result.Outage, reasons []result.Reason) []result.Reason {
	if len(reasons) == 0 {
		return nil
	}
	list := reasonList{&reasons[0], len(reasons)}
	if x.reasons[list] == nil {
		x.reasons[list] = interval.NewTree(reasons, func(why result.Reason) (result.Number, result.Number) { return why.From, why.To })
	}
	return x.reasons[list].Touching(o.From, o.To)
}

// findReasons returns the reasons of each incident that the clients of an outage had during it, beginning with the one that
// ended closest to it. Consumers that had no incident were idle, and waited for what the producers waited for.
func (x incidentIndex) findReasons(o *result.Outage, e *checker.Ending) (lists [][]result.Reason) {
	var own []*result.Incident
	for _, in := range x.incidents.Touching(o.From, o.To) {
		ofClient := e.Client == "" || e.Client == in.Subscriber || slices.Contains(in.Clients, e.Client)
		ofPartition := e.Partition == "" || slices.Contains(in.Partitions, e.Partition)
		overlaps := (in.Side == result.ReadSide) == e.Read && in.From < o.To && o.From < in.To
		if overlaps && ofClient && ofPartition {
			own = append(own, in)
		}
	}
	if len(own) == 0 && e.Read {
		return x.findReasons(o, &checker.Ending{Partition: e.Partition})
	}

	distance := func(in *result.Incident) result.Number { return max(in.To-o.To, o.To-in.To) }
	slices.SortStableFunc(own, func(a, b *result.Incident) int { return distance(a).Cmp(distance(b)) })

	for _, in := range own {
		reasons := in.Reasons
		for _, p := range in.ByPartition {
			if slices.Contains(p.Partitions, e.Partition) {
				reasons = p.Reasons
				break
			}
		}
		lists = append(lists, x.during(o, reasons))
	}
	return lists
}

// findLastWait returns what an outage that has not ended still waits for.
func findLastWait(lists [][]result.Reason, o *result.Outage) i18n.Text {
	for _, reasons := range lists {
		for _, why := range slices.Backward(reasons) {
			if why.From < o.To && o.From < why.To {
				return why.Text
			}
		}
	}
	return unknownReason.Text()
}

// divide returns parts that add up to a period. They come from the first list of reasons; what that leaves open comes from
// the next lists, and then from the critical path.
func divide(from, to result.Number, lists [][]result.Reason, path []result.Part) (parts []result.Part) {
	var known []result.Part
	switch {
	case len(lists) > 0:
		known, lists = convertReasons(lists[0], from, to), lists[1:]
	case len(path) > 0:
		known, path = path, nil
	default:
		return []result.Part{{From: from, To: to, Kind: result.PartUnexplained, Text: unknownReason.Text()}}
	}

	at := from
	fillTo := func(t result.Number) {
		if t-at > result.Seconds(sample.Resolution) || (t == to && parts == nil) { // a shorter gap goes to a neighbour
			parts, at = append(parts, divide(at, t, lists, path)...), t
		}
	}
	for _, p := range known {
		if max(at, p.From) < min(to, p.To) {
			fillTo(p.From)
			p.From, p.To = at, min(to, p.To)
			parts, at = append(parts, p), p.To
		}
	}

	fillTo(to)
	parts[len(parts)-1].To = to
	return parts
}

// convertReasons returns the known reasons that overlap a period as parts.
func convertReasons(reasons []result.Reason, from, to result.Number) (parts []result.Part) {
	for _, why := range reasons {
		if why.To <= from || why.From >= to || why.Blocker == string(blocker.Unknown) {
			continue
		}

		p := result.Part{From: why.From, To: why.To, Kind: partKind(&why), Host: why.Host, Text: i18n.Textf("while %s", why.Text)}
		if !why.Incidental && !why.Unexpired {
			p.Setting, p.Value = why.Setting, why.Value
		}
		parts = append(parts, p)
	}
	return parts
}

// partKinds has the kinds of those blockers that end without the help of the fault.
var partKinds = map[blocker.Kind]string{
	blocker.Undetected: result.PartSilence, blocker.FailedReplica: result.PartSilence,
	blocker.DeadMember: result.PartSilence, blocker.DeadConnection: result.PartSilence,

	blocker.Election: result.PartElection, blocker.NoController: result.PartElection, blocker.Rebalance: result.PartElection,

	blocker.ServerStarting: result.PartRecovery, blocker.AwaitingTables: result.PartRecovery,
	blocker.MirrorSync: result.PartRecovery, blocker.SlowReplica: result.PartRecovery,

	blocker.StaleRoute: result.PartAsk, blocker.Reconnecting: result.PartAsk, blocker.TCPBackoff: result.PartAsk,
	blocker.Subscription: result.PartAsk, blocker.Polling: result.PartAsk, blocker.Waiting: result.PartAsk,
}

func partKind(why *result.Reason) string {
	if kind, ok := partKinds[blocker.Kind(why.Blocker)]; ok {
		return kind
	}
	if blocker.StageOf(why) == blocker.Circumstance {
		return result.PartService
	}
	return result.PartFault
}
