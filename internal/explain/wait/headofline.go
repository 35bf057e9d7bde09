package wait

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Widen gives a write incident all partitions of its producers if they could begin no send during it, and says why healthy
// partitions waited. The ledger knows only where the waiting messages were sent in the end. ev is as it was sampled, before
// Follow, and all are the incidents of the run.
func Widen(ev *sample.Evidence, in *result.Incident, all []result.Incident) {
	if in.Side != result.WriteSide || len(in.Clients) == 0 {
		return
	}
	limit := reachedLimit(ev, in)
	if limit > 0 {
		widen(ev, in, all, limit)
	}
	healthy, buffer := bystanders(ev, in)
	switch {
	case in.Kind == result.Down && (!healthy || in.PartitionsOf <= 1):
	case limit > 1:
		in.HeadOfLine = i18n.Textf(
			"the producer has reached its limit of %s unanswered sends (maxInFlight), so all of its later messages wait, whatever their partition or queue",
			i18n.Number(limit))
	case limit == 1 && in.Kind == result.Down:
		in.HeadOfLine = i18n.T("the producer sends synchronously, so one blocked send delays all of its later messages, whatever their partition or queue")
	case limit == 1:
		in.HeadOfLine = i18n.T("the producer sends synchronously, so each message waits for all earlier ones and the delays add up")
	case buffer.Found():
		in.HeadOfLine = i18n.Textf("%s, which also stops its writes to healthy partitions", buffer.Message())
	}
}

// reachedLimit returns the limit of unanswered sends at which all producers of an incident were throughout, or 0.
func reachedLimit(ev *sample.Evidence, in *result.Incident) (limit int) {
	from, to := period(in)
	through := acknowledged(ev.History, from+retryLag, to-retryLag)
	for _, p := range ev.Clients(scopeOf(in)) {
		if free := to - from - sample.Covered(ev.Producers[p].Held, from, to); !sample.Minor(free-sample.Gap, to-from) {
			return 0
		}
		if in.Kind == result.Down && !sample.Minor(through[p], in.Messages) {
			return 0
		}
		limit = max(limit, ev.Producers[p].Limit)
	}
	return limit
}

// AddAvoided gives write downtime all partitions of its producers if so many sends failed, and so few succeeded, that no
// partition can have had its share. The producers have avoided the others, which therefore have no say in the cause.
func AddAvoided(ev *sample.Evidence, in *result.Incident, all []result.Incident) {
	if in.Side != result.WriteSide || in.Kind != result.Down || len(in.Clients) == 0 || len(in.ByPartition) > 0 {
		return
	}
	from, to := period(in)
	through, acked := int64(1), acknowledged(ev.History, from, to-sample.Resolution)
	for _, p := range ev.Clients(scopeOf(in)) {
		through += acked[p]
	}
	if sample.Minor(through*int64(in.PartitionsOf), in.Failed) {
		widen(ev, in, all, 0)
	}
}

// acknowledged counts, by producer, the sends that succeeded within a period.
func acknowledged(h *workload.History, from, to sim.Time) []int64 {
	counts := make([]int64, len(h.Producers))
	first, end := sample.Between(h.Acked, func(id sim.MsgID) sim.Time { return h.Send(id).Done }, from, to-1)
	for _, id := range h.Acked[first:end] {
		counts[id.Producer()]++
	}
	return counts
}

// widen adds to an incident the other partitions of its producers, unless those have longer downtime.
func widen(ev *sample.Evidence, in *result.Incident, all []result.Incident, limit int) {
	var names []string
	used := make([]bool, len(ev.History.Parts()))
	for _, p := range ev.Clients(scopeOf(in)) {
		for _, part := range ev.Index().FirstParts(p) {
			used[part] = true
		}
	}
	var own span
	own.From, own.To = period(in)
	longer := sliceutil.Filter(all, func(o result.Incident) bool {
		from, to := period(&o)
		alike := o.Side == in.Side && o.Kind == result.Down && in.Kind == result.Down && sample.Most(own.Overlap(from, to), own.Length())
		return alike && (from < own.From-retryLag || (limit != 1 && to > own.To+retryLag)) && slices.Contains(o.Clients, in.Clients[0])
	})
	for _, o := range longer { // their partitions are told there
		for _, part := range ev.Index().Parts(o.Partitions...) {
			used[part] = false
		}
	}
	named := sliceutil.Set(in.Partitions)
	for i, part := range ev.History.Parts() {
		if used[i] || named[part.Name] {
			names = append(names, part.Name)
		}
	}
	in.Partitions = names
}

// bystanders reports whether a lane of an incident mostly had no cause of its own. If others had one, it also returns the
// full buffer that such a lane waited for.
func bystanders(ev *sample.Evidence, in *result.Incident) (found bool, buffer blocker.Cause) {
	from, to := period(in)
	lanes, others := ev.Lanes(scopeOf(in))
	blocked := func(k lane) bool {
		return sample.Most(sample.Covered(sliceutil.Filter(sample.Within(ev.Log[k], from, to), isPrimary), from, to), to-from)
	}
	culprit := slices.ContainsFunc(slices.Concat(lanes, others), blocked)
	for _, k := range slices.DeleteFunc(lanes, blocked) {
		found = true
		for _, x := range sample.Within(ev.Log[k], from, to) {
			if culprit && x.Kind == blocker.InFlightLimit && x.Setting != "" {
				return true, x.Cause
			}
		}
	}
	return found, buffer
}
