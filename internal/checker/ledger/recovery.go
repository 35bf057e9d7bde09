package ledger

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file decides which write incidents are open, from the final sends of the run.

// finalSends are the outcomes of those of one producer.
type finalSends struct {
	failed    map[uint32]bool // by partition; nil if it made none
	anyPassed bool

	standIn *finalSends       // see judgeLastSends
	streaks map[uint32]streak // of a stand-in, by partition
}

// streak is the failures with which the sends to a partition end.
type streak struct {
	first, last int // as the number of successes before each
	count       int
	from, to    sim.Time // when the first was due, and when the last failed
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
	own := l.findFinalSends(producer)
	return own.failed[part] || !own.anyPassed
}

// findFinalSends returns those of a producer, or what stands in for them.
func (l *Ledger) findFinalSends(producer int32) *finalSends {
	own := &l.finalSends[producer]
	if own.failed == nil && own.standIn == nil {
		own.standIn = new(l.judgeLastSends(int(producer)))
	}
	return cmp.Or(own.standIn, own)
}

// findLastFailure returns the end of the streak to which a write belongs, if that stands in for a failed final send.
// One failure alone does not.
func (t *teller) findLastFailure(m *outage.Late) (at sim.Time, ok bool) {
	if t.side != result.WriteSide || m.Served {
		return 0, false
	}
	s := t.findFinalSends(m.Client).streaks[m.Part]
	return s.to, s.count > 1 && s.from <= m.Due && m.Due <= s.to && t.isFailing(m.Client, m.Part)
}

// endsFailing reports whether some messages show that writes have not recovered, although they may be too few for an outage.
func (t *teller) endsFailing(list []slowMessage) bool {
	return slices.ContainsFunc(list, func(m slowMessage) bool {
		_, ok := t.findLastFailure(m.Late)
		return ok
	})
}

// patience is after how many successes for each of its partitions a producer has given up the one that it no longer tries.
const patience = 10

// judgeLastSends lets the last sends of a producer stand in for final ones, which a served session and a dead producer lack. A partition still
// fails if the producer has come back to it in vain, unless it has since given the partition up or seen another one recover.
func (l *Ledger) judgeLastSends(producer int) finalSends {
	failing := map[uint32]streak{}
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
			delete(failing, workload.NoPart)
		case wasFailing:
			failing[s.FirstPart()] = streak{first: f.first, last: successes, count: f.count + 1, from: f.from, to: max(f.to, s.Done)}
		default:
			failing[s.FirstPart()] = streak{first: successes, last: successes, count: 1, from: s.Due, to: s.Done}
		}
	}

	sends, missed := l.h.Sends(producer), l.missed[producer]
	isGone := l.h.Producers[producer].AbsentSince > 0 || (endsServed && len(missed) > 0 && missed[len(missed)-1].Due > sends[len(sends)-1].Due)
	out := finalSends{failed: map[uint32]bool{}, anyPassed: endsServed && !isGone, streaks: failing}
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
