package reasons

import (
	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
)

// maxFanout is how many of the queues that a message is routed to are examined.
const maxFanout = 8

// writeBlocker asks the model about a producer's partition. If an exchange routes each message to the queues of several
// streams, all of them have to confirm it, so one that is blocked is the blocker of all, and is named.
func (s *Sampler) writeBlocker(k key, producer blocker.Client) blocker.Blocker {
	parts := s.h.Parts()
	own := s.finder.WriteBlocker(parts[k.part].Name, producer)
	if len(s.h.Producers[k.client].Reaches) < 2 {
		return own
	}
	culprit, at, differ, asked := own, k.part, false, 0
	for _, part := range s.partsOf(k.client) {
		if parts[part].Stream == parts[k.part].Stream || asked == maxFanout {
			continue
		}
		asked++
		b := s.finder.WriteBlocker(parts[part].Name, producer)
		if b.Kind == blocker.Unroutable { // a deleted queue has no binding, so no confirm waits for it
			continue
		}
		if differ = differ || b.Text != own.Text; !culprit.Found() || culprit.Kind == blocker.Unroutable || culprit.OnlyDelays() && b.Found() && !b.OnlyDelays() {
			culprit, at = b, part
		}
	}
	if !differ {
		return own
	}
	if culprit.Kind == blocker.Reconnecting || culprit.Kind == blocker.DeadConnection {
		return culprit // it does not concern one queue
	}
	if set := producer.Set; set != nil && !set.Bool(models.ProducerSection, "confirms") && !set.Bool(models.ProducerSection, "tx") {
		return culprit.Within("a message is routed to several queues; for %[2]s, %[1]s", parts[at].Name)
	}
	return culprit.Within("every queue that a message is routed to has to confirm it; for %[2]s, %[1]s", parts[at].Name)
}
