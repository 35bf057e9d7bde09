package ledger

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// This file decides which write incidents are open, from the final sends of the run.

// finalSends are the outcomes of those of one producer.
type finalSends struct {
	failed    map[uint32]bool // by partition; nil if it made none
	anyPassed bool
	standIn   *finalSends // see judgeLastSends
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

// isFailing reports whether a producer's writes to a partition had not recovered when the run ended.
func (l *Ledger) isFailing(producer int32, part uint32) bool {
	own := &l.finalSends[producer]
	if own.failed == nil && own.standIn == nil {
		own.standIn = new(l.judgeLastSends(int(producer)))
	}
	own = cmp.Or(own.standIn, own)
	return own.failed[part] || !own.anyPassed
}

// patience is after how many successes for each of its partitions a producer has given up the one that it no longer tries.
const patience = 10

// judgeLastSends lets the last sends of a producer stand in for final ones, which a served session and a dead producer lack. A partition still
// fails if the producer has come back to it in vain, unless it has since given the partition up or seen another one recover.
func (l *Ledger) judgeLastSends(producer int) finalSends {
	type failures struct{ first, last int } // as the number of successes before each
	failing := map[uint32]failures{}
	successes, repaired := 0, 0
	endsServed := false
	for _, s := range l.h.Sends(producer) {
		f, wasFailing := failing[s.FirstPart()]
		endsServed = s.Outcome() == models.Acked
		switch {
		case endsServed:
			successes++
			if wasFailing {
				repaired = successes
			}
			delete(failing, s.FirstPart())
		case wasFailing:
			failing[s.FirstPart()] = failures{f.first, successes}
		default:
			failing[s.FirstPart()] = failures{successes, successes}
		}
	}

	sends, missed := l.h.Sends(producer), l.missed[producer]
	isGone := l.h.Producers[producer].AbsentSince > 0 || (endsServed && len(missed) > 0 && missed[len(missed)-1].Due > sends[len(sends)-1].Due)
	out := finalSends{failed: map[uint32]bool{}, anyPassed: endsServed && !isGone}
	partitions := len(l.index.PartsOf(l.h.Producers[producer].Stream))
	for part, f := range failing { //mqsim:unordered into a map
		out.failed[part] = part != workload.NoPart && f.first < f.last && repaired <= f.last && successes-f.last < patience*partitions
	}
	return out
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
