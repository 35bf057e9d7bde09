package ledger

import (
	"sort"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// This file deals with the rate max. Such a producer sends nothing while it is blocked, so a count of messages would hide its
// outages. In a run that has one, each message weighs as much as the time that it stands for.

// weigh returns a message's part of the load.
func (l *Ledger) weigh(id sim.MsgID, s *workload.Send) int64 {
	switch {
	case s.Backlog():
		return 0
	case !l.run.Unpaced:
		return 1
	}

	producer := int(id.Producer())
	next := l.findNextDue(producer, s.Due, int(id.Seq())+1)
	if end := l.findEnd(id, s); next-end > l.run.SLO {
		next = end // the rest is a standstill, or a pause of the load
		if !l.isAtFullSpeed(producer, end) {
			next = max(end, s.Due+l.run.SLO)
		}
	}
	return int64(max(0, next-s.Due))
}

func (l *Ledger) weighMiss(m *workload.Miss) int64 {
	if !l.run.Unpaced {
		return 1
	}

	sends := l.h.Sends(int(m.Producer))
	next := l.findNextDue(int(m.Producer), m.Due, sort.Search(len(sends), func(i int) bool { return sends[i].Due > m.Due }))
	return int64(max(0, min(next-m.Due, l.run.SLO)))
}

// findNextDue returns when a producer's next message after an instant was due, or when the load ended. seq is the number of its next send.
func (l *Ledger) findNextDue(producer int, after sim.Time, seq int) sim.Time {
	sends, missed := l.h.Sends(producer), l.missed[producer]
	next := l.run.Duration
	if seq < len(sends) {
		next = min(next, sends[seq].Due)
	}
	if i := sort.Search(len(missed), func(i int) bool { return missed[i].Due > after }); i < len(missed) {
		next = min(next, missed[i].Due)
	}
	return next
}

func (l *Ledger) isAtFullSpeed(producer int, at sim.Time) bool {
	for _, p := range l.h.Producers[producer].FullSpeed {
		if p[0] <= at && at < p[1] {
			return true
		}
	}
	return false
}

// addStandstills lets a producer at full speed wait while it could not even begin a send, because it was dead or had no connection.
func (l *Ledger) addStandstills(producer int) {
	sends := l.h.Sends(producer)
	for _, p := range l.h.Producers[producer].FullSpeed {
		since, end := p[0], min(p[1], l.run.Duration)
		wait := func(until sim.Time) {
			if until-since > l.run.SLO {
				m := newAbsence(producer, workload.NoPart, since, until)
				m.Weight = int64(until - since)
				l.failures[producer] = append(l.failures[producer], m)
			}
		}

		for i := sort.Search(len(sends), func(i int) bool { return sends[i].Due >= p[0] }); i < len(sends) && sends[i].Due < end; i++ {
			wait(sends[i].Due)
			since = l.findEnd(sim.NewMsgID(uint32(producer), uint32(i)), &sends[i])
		}
		wait(end)
	}
}
