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

// addFailedFinalSends makes sure that some incident is open if a final send has failed. If the load shows none, it adds
// downtime without messages and without a length, at the end of the run.
func (l *Ledger) addFailedFinalSends(list []result.Incident) []result.Incident {
	hasFailed := slices.ContainsFunc(l.h.FinalSends, func(s workload.FinalSend) bool { return s.Failed })
	if !hasFailed || slices.ContainsFunc(list, func(in result.Incident) bool { return in.Open }) {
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
