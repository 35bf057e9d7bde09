package ledger

import (
	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Unanswered is the status of a send that had no response when its producer died or the run ended.
const Unanswered = "unanswered"

// accountWrites goes through everything that fell due for a producer, sent or not, in order of due time.
func (l *Ledger) accountWrites(producer int) {
	missed, sends := l.missed[producer], l.h.Sends(producer)
	for seq := range sends {
		s := &sends[seq]
		for ; len(missed) > 0 && missed[0].Due < s.Due; missed = missed[1:] {
			l.accountMiss(missed[0])
		}
		l.accountSend(sim.NewMsgID(uint32(producer), uint32(seq)), s)
	}
	for _, m := range missed {
		l.accountMiss(m)
	}
}

func (l *Ledger) accountSend(id sim.MsgID, s *workload.Send) {
	out, from := &l.outcomes.Writes, &l.h.Producers[id.Producer()]
	end := l.findEnd(id, s)
	switch {
	case l.h.Withdrawn(id):
		out.Withdrawn++
	case s.Outcome() == models.Rejected:
		out.Failed++
		l.addWriteHarm(result.HarmFailed, l.lastError(id), id, end, s.FirstPart())
		l.addFailure(id, s, end)
	case s.Outcome() != models.Acked:
		out.Unknown++
		status, at := l.lastError(id), end
		if l.isUnanswered(id, s) {
			at = s.Due
		}
		l.addWriteHarm(result.HarmUnknown, status, id, at, s.FirstPart())
		l.addFailure(id, s, end)
	case s.Status > models.StatusOK:
		out.Weak++
		l.addWriteHarm(result.HarmWeak, l.h.Statuses[s.Status], id, end, s.Part)
	case !s.Backlog() && end-s.Due > l.run.SLO+from.Delay:
		out.Late++
	default:
		out.InTime++
	}
}

// isUnanswered reports whether the last attempt of a send got no response.
func (l *Ledger) isUnanswered(id sim.MsgID, s *workload.Send) bool {
	wasResent := s.Done >= l.run.Ended && l.h.Resent
	return s.Outcome() == models.Unknown && (wasResent || l.lastError(id) == Unanswered)
}

// findEnd returns until when a producer waited for a message. If it died meanwhile, its successor does not wait for that.
func (l *Ledger) findEnd(id sim.MsgID, s *workload.Send) sim.Time {
	if from := &l.h.Producers[id.Producer()]; l.isUnanswered(id, s) && from.Session(id.Seq()) < len(from.Sessions) {
		return s.Due
	}
	return min(s.Done, l.run.Ended)
}

func (l *Ledger) addWriteHarm(kind result.HarmKind, status string, id sim.MsgID, at sim.Time, part uint32) {
	l.harms.add(harmKey{kind: kind, status: status, group: -1}, id, at, part, l.h.Producers[id.Producer()].Name)
	l.harms.keep(&Finding{}, id, part)
}

// addFailure notes that a producer has waited in vain for a message of its load.
func (l *Ledger) addFailure(id sim.MsgID, s *workload.Send, end sim.Time) {
	if !s.Backlog() {
		var m outage.Message
		l.describeSend(&m, id, s)
		m.End, m.Sent = end, min(m.Sent, end)
		l.failures[m.Client] = append(l.failures[m.Client], m)
	}
}

func (l *Ledger) accountMiss(miss *workload.Miss) {
	p := int(miss.Producer)
	l.outcomes.Writes.Failed++
	l.outcomes.Writes.Unsent++
	l.harms.add(harmKey{kind: result.HarmFailed, status: result.Unsent, group: -1}, noMessage, miss.Due, miss.Part, l.h.Producers[p].Name)

	m := newAbsence(p, miss.Part, miss.Due, miss.Until)
	m.ID, m.Weight = sim.NewMsgID(uint32(p), unsentSeq), l.weighMiss(miss)
	l.failures[p] = append(l.failures[p], m)
}

// describeSend fills in how a producer awaited a message.
func (l *Ledger) describeSend(m *outage.Message, id sim.MsgID, s *workload.Send) {
	*m = outage.Message{
		ID: id, Due: s.Due, Weight: l.weigh(id, s), Since: s.Due, Sent: s.Due, End: s.Done, Stored: workload.Never,
		Client: int32(id.Producer()), Consumer: outage.Nobody, Part: s.FirstPart(), ServedBy: s.Part, Served: s.Outcome() == models.Acked,
	}
	if l.h.Producers[m.Client].Serial && id.Seq() > 0 { // until the previous response it waited in its producer
		m.Sent = min(max(s.Due, l.h.Send(id-1).Done), s.Done)
	}
}

// lastError is the last error that the producer of a message was given.
func (l *Ledger) lastError(id sim.MsgID) string {
	if l.errors == nil {
		l.errors = make(map[sim.MsgID]uint16, len(l.h.Refusals))
		for _, r := range l.h.Refusals {
			l.errors[r.ID] = r.Reason
		}
	}
	if reason, ok := l.errors[id]; ok {
		return l.h.Reasons[reason]
	}
	return Unanswered
}
