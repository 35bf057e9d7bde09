package ledger

import (
	"slices"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// This file decides which write incidents are open, from the final sends of the run.

// finalSends are the outcomes of those of one producer.
type finalSends struct {
	failed    map[uint32]bool // by partition; nil if it made none
	anyPassed bool
}

func groupFinalSends(h *workload.History) []finalSends {
	all := make([]finalSends, len(h.Producers))
	for _, s := range h.FinalSends {
		own := &all[s.Producer]
		if own.failed == nil {
			own.failed = map[uint32]bool{}
		}
		own.failed[s.Part] = own.failed[s.Part] || s.Failed
		own.anyPassed = own.anyPassed || !s.Failed
	}
	return all
}

// closeLane ends a write lane. Its last span is open if its last send failed and writes have not recovered.
func (w *writer) closeLane(n *lane) {
	n.unrecovered = w.isUnrecovered(n)
	isDead := n.unrecovered && n.endsUnserved()
	n.close(isDead)
	if isDead && w.hasComeBack(n) {
		n.joinLastDowntime()
	}
}

// isUnrecovered reports whether the final send of a lane has failed. If its producer made none, as in a served session, its
// last send to the partition stands in for that, unless the producer has left the partition or seen another one recover since.
func (w *writer) isUnrecovered(n *lane) bool {
	if own := w.finalSends[w.producer]; own.failed != nil {
		return own.failed[n.part] || !own.anyPassed
	}

	keepsReturning := w.hasComeBack(n) && !w.isBreak(n.waited, w.lastServed)
	return w.lastServed <= n.lastBad || (keepsReturning && w.lastRepaired < n.lastBad)
}

// hasComeBack reports whether the producer has succeeded elsewhere between the failures with which a lane ends.
func (w *writer) hasComeBack(n *lane) bool {
	if !n.failing {
		return false
	}
	next := w.nextAck(n.failingSince)
	return next != nil && next.Done < n.lastBad
}

// closeRecovered ends the spans that other rules have left open on a lane that has recovered.
func (n *lane) closeRecovered() {
	for i := range n.spans {
		n.spans[i].open = n.spans[i].open && n.unrecovered
	}
}

// joinLastDowntime makes one open span of the downtime since the last success of a lane. The breaks in which the producer was
// elsewhere have ended nothing.
func (n *lane) joinLastDowntime() {
	belongs := func(s *span) bool { return s.kind == result.Down && s.to >= n.failingSince }
	k := len(n.spans) - 1
	for ; k > 0 && belongs(&n.spans[k]) && belongs(&n.spans[k-1]); k-- {
		whole, last := &n.spans[k-1], &n.spans[k]
		whole.to, whole.after = max(whole.to, last.to), last.after
		whole.add(last.impact)
	}

	n.spans = n.spans[:k+1]
	if k >= 0 {
		n.spans[k].open = true
	}
}

// addFailedFinalSends makes sure that some incident is open if a final send has failed. If the load shows none, it adds
// downtime without messages and without a length, at the end of the run.
func (l *Ledger) addFailedFinalSends(list []result.Incident) []result.Incident {
	isOpen := func(in result.Incident) bool {
		return in.Side == result.WriteSide && in.Open && (in.Kind == result.Down || in.Failed > 0)
	}
	if slices.ContainsFunc(list, isOpen) {
		return list
	}

	end := result.Seconds(l.run.Ended)
	in := result.Incident{Side: result.WriteSide, Kind: result.Down, From: end, To: end, Open: true}
	failed, tested := map[uint32]bool{}, map[uint32]bool{}
	for p, own := range l.finalSends {
		info := &l.h.Producers[p]
		hasFailed := false
		for _, part := range l.index.PartsOf(info.Stream) {
			if _, wasSent := own.failed[part]; wasSent || own.failed[workload.NoPart] {
				tested[part] = true
			}
			if own.failed[part] || own.failed[workload.NoPart] {
				failed[part], hasFailed = true, true
			}
		}
		if hasFailed {
			in.Clients = append(in.Clients, info.Name)
		}
		if own.failed != nil {
			in.ClientsOf++
		}
	}

	in.Partitions, in.PartitionsOf = partNames(l.h, failed), len(tested)
	in.Share = result.Percent(int64(len(failed)), int64(len(tested)))
	return append(list, in)
}
