package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// duplicates returns the function that finds the cause of one duplicate of a harm. rule is the harm's line of the
// guarantee table, which the checker chose by the message's own evidence if it was stored twice.
func (f *facts) duplicates(h *result.Harm, victims []ledger.Victim, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	group := f.h.Consumers[f.h.Deliveries[victims[0].Delivery].Consumer].Group
	repeats := map[sim.MsgID][]int{} // the deliveries after the first
	for k := range f.h.Deliveries {
		if d := &f.h.Deliveries[k]; d.Flags&(workload.First|workload.Corrupted) == 0 && f.h.Consumers[d.Consumer].Group == group {
			repeats[d.ID] = append(repeats[d.ID], k)
		}
	}
	return func(v ledger.Victim) blocker.Blocker {
		again, first := f.receiptAt(int(v.Delivery)), f.h.Received(group, v.ID)-1
		n, _ := slices.BinarySearch(repeats[v.ID], int(v.Delivery))
		earlier := repeats[v.ID][:n]
		for i := len(earlier); i >= 0; i-- {
			k := first
			if i > 0 {
				k = earlier[i-1]
			}
			if d := &f.h.Deliveries[k]; d.Part == again.Part && d.Offset == again.Offset && d.Part != workload.NoPart {
				if b := f.repeated(f.receiptAt(k), again, h); b.Found() {
					return b
				}
				break
			}
		}
		if a := f.receiptAt(first); a.Part == workload.NoPart || again.Part == workload.NoPart {
			if b := f.throughRetryTopic(a, again, group, h); b.Found() || f.model == "rocketmq" && h.By != "popInvisibleTime" {
				return cmp.Or(b, f.sentAgain(v.ID))
			}
			return rule
		}
		if h.By == "resend" || h.Class == result.Known || h.By == "transactionOpBatchInterval" {
			return rule
		}
		if h.By == "enable.idempotence=false" {
			return f.appendedTwice(int(v.Delivery), rule)
		}
		return cmp.Or(f.sentAgain(v.ID), rule)
	}
}

// appendedTwice says how Kafka's log got the second copy of a message, which delivery k returned.
func (f *facts) appendedTwice(k int, rule blocker.Blocker) blocker.Blocker {
	const lookBack = 256 // deliveries
	again := &f.h.Deliveries[k]
	send := f.h.Send(again.ID)
	// A copy that lies after a message which was sent after the acknowledgement is not the acknowledged one.
	if send.Outcome() == models.Acked && slices.ContainsFunc(f.h.Deliveries[max(0, k-lookBack):k], func(d workload.Delivery) bool {
		other := f.h.Send(d.ID)
		return other != nil && d.Part == again.Part && d.Offset < again.Offset && other.Due > send.Done
	}) {
		rule.Text = i18n.T("a request that the producer had given up reached the log after its retry; without idempotence, the broker keeps both copies")
	} else {
		rule.Text = i18n.T("a request timed out or failed, but reached the log, and so did its retry; without idempotence, the broker keeps both copies")
	}
	return rule
}

// sentAgain says why RocketMQ's library stored a message more than once.
func (f *facts) sentAgain(id sim.MsgID) blocker.Blocker {
	marks := f.marks[id]
	if f.model != "rocketmq" || f.Settings.Str(models.Topology, "mode") != "dledger" { // other brokers return that error before they store anything
		marks = slices.DeleteFunc(slices.Clone(marks), func(m *sim.Mark) bool { return m.What == sim.RetriedError })
	}
	if len(marks) == 0 {
		return blocker.Blocker{}
	}
	switch m := marks[0]; m.What {
	case sim.RetriedError:
		return blocker.New(blocker.NotGuaranteed, nil,
			"the DLedger leader returned %s because no majority had acknowledged the message within 2.5 s, so the producer retried, but the first attempt was committed too",
			m.Text).Cite("DLedgerEntryPusher.java")
	case sim.RetriedWeak:
		return blocker.New(blocker.NotGuaranteed, nil,
			"the broker had stored the message but returned %s, so the producer sent it again, and the broker does not deduplicate messages", m.Text).
			Set(f.Driver.SettingsOf(m.Host.Name), models.ProducerSection, "retryAnotherBrokerWhenNotStoreOK").Cite("DefaultMQProducerImpl.java")
	case sim.RetriedInDoubt:
		b := blocker.New(blocker.NotGuaranteed, nil,
			"the producer retried sends that got no response, and the unanswered attempts were stored too").Cite("DefaultMQProducerImpl.java")
		if f.hastyRetries {
			return b.Within("%s; this client sends a retry even if sendMsgTimeout leaves no time for its response")
		}
		return b
	}
	return blocker.Blocker{}
}

// repeated returns why a message was delivered twice from the same place.
func (f *facts) repeated(a, b receipt, h *result.Harm) blocker.Blocker {
	if c, ok := f.finder.(blocker.Competition); ok && !c.Competes(f.h.Parts()[b.Part].Name) {
		if a.Consumer != b.Consumer {
			return blocker.New(blocker.NotGuaranteed, nil, "the consumers of a stream do not compete: each of them receives every message").Cite("streams.md")
		}
		rule := blocker.New(blocker.NotGuaranteed, nil,
			"a stream keeps no position for its consumers, so a consumer that subscribes again reads from the offset that it asks for").Cite("streams.md")
		if a.reading != nil && a.reading != b.reading {
			return followedBy(f.endOf(a.reading).Blocker, rule)
		}
		return rule
	}
	switch {
	case (a.reading == nil || b.reading == nil) && f.model == "rocketmq":
		return f.poppedTwice(a, b)
	case a.reading == nil || b.reading == nil:
		return blocker.Blocker{}
	case a.Offset < 0:
		if h.By != "ack: after" { // stored twice, or in both halves of a split cluster
			return blocker.Blocker{}
		}
		if x, y := a.Flags&workload.Redelivered, b.Flags&workload.Redelivered; x > y || x == y && b.taken < a.taken {
			a, b = b, a
		}
		return f.unacknowledged(a, b)
	case a.reading == b.reading:
		return blocker.Blocker{}
	case b.reading.From < a.reading.From:
		a, b = b, a
	}
	return f.uncommitted(a, b)
}

// poppedTwice returns why RocketMQ's consumers popped the same offset twice.
func (f *facts) poppedTwice(a, b receipt) blocker.Blocker {
	if a.reading != nil || b.reading != nil {
		return blocker.New(blocker.NotGuaranteed, nil, "the group read the same queue both by pulling and by POP, and each way delivered these messages")
	}
	// Only a POP offset that went back hands an offset out twice. A message may have waited in its consumer since it was stored.
	h := f.newMaster(a.Part, f.Origin+f.h.Send(a.ID).Due, max(a.taken, b.taken))
	if h == nil {
		e := f.masterDeath(a.Part, f.Origin+f.h.Send(a.ID).Due, max(a.taken, b.taken))
		if e == nil {
			brokers := slices.DeleteFunc(slices.Clone(f.poppedFrom[a.ID]), func(name string) bool { return !strings.HasPrefix(name, f.brokersOf(a.Part)) })
			if len(brokers) > 1 {
				return blocker.New(blocker.NotGuaranteed, nil,
					"as their routes changed, the consumers popped the queue from %s; each broker keeps its own POP offset, so each handed these messages out", i18n.Names(slices.Sorted(slices.Values(brokers)))).
					Cite("SlaveSynchronize.java")
			}
			return blocker.New(blocker.Unknown, nil, "mqsim cannot tell")
		}
		// The master was down and had no successor, so a slave served the queue.
		return followedBy(describeDeath(e), blocker.New(blocker.NotGuaranteed, nil,
			"another broker of the group served the queue from an older POP offset, since offsets are copied only periodically, and handed these messages out again").
			Cite("SlaveSynchronize.java"))
	}
	return blocker.New(blocker.NotGuaranteed, h,
		"%s took up the role of master with an older POP offset, since offsets are saved and copied only periodically, and handed these messages out again", h.Name).
		Cite("SlaveSynchronize.java")
}

// followedBy joins an event, if one was found, and the rule that made it harmful.
func followedBy(event, rule blocker.Blocker) blocker.Blocker {
	if event.Found() {
		rule.Text = i18n.Textf("%s; %s", event.Text, rule.Text)
	}
	return rule
}

// unacknowledged returns why a queue delivered a message as b that it had delivered as a.
func (f *facts) unacknowledged(a, b receipt) blocker.Blocker {
	r, end := a.reading, f.endOf(a.reading)
	from := max(r.From, min(a.taken, end.at)-inFlight)
	if e := f.first(r.Part, from, b.taken, "promoted"); e != nil && (e.At < end.at || a.done < end.at-inFlight || end.Kind == blocker.QueueDown) {
		if f.separated(b.reading.Server, e.Host, b.taken, b.taken).Found() { // the new master cannot have delivered it
			return blocker.New(blocker.SplitBrain, nil, "the queue had a master on each side of the network partition, and both delivered these messages").Cite("partitions.md")
		}
		return blocker.New(blocker.Redelivery, e.Host,
			"the mirror on %s was promoted, and requeued all messages whose acknowledgement it had not seen", e.Host.Name).Cite("ha.md")
	}
	if e := f.first(r.Part, from, b.taken, "process-died"); e != nil && e.At <= end.at {
		return blocker.New(blocker.QueueDown, e.Host, "the process of the queue crashed, and the queue then redelivered what was still unacknowledged")
	}
	leader := f.latest(r.Part, b.taken, "leader-elected") // only the queue's own view of a node takes its messages away
	if slices.ContainsFunc(f.events(r.Server.Name, from, max(from, min(b.taken, end.at-inFlight))), func(e *sim.DomainEvent) bool {
		return e.Kind == "node-down" && (leader == nil || leader.Host == e.Host)
	}) && (end.Kind != blocker.Eviction || b.taken < end.at-inFlight) {
		return blocker.New(blocker.Redelivery, r.Server,
			"%s was connected to %s, which the other nodes marked as down, so the queue requeued its unacknowledged messages", a.host.Name, r.Server.Name)
	}
	cutOff := f.unreachable(a.host, r.Server, a.done, a.done+inFlight)
	if end.at <= b.taken+inFlight && (a.done >= end.at-inFlight || cutOff.Found() || f.paused(a.host, a.done, a.done+inFlight).Found()) {
		return end.Within("%s, and the queue redelivered what was still unacknowledged")
	}
	// The acknowledgement had left the consumer in time.
	if e := f.death(a.taken-f.Origin-inFlight, b.taken-f.Origin, isBroker); e != nil {
		for later := e; later != nil; later = f.death(e.At-f.Origin+1, b.taken-f.Origin, isBroker) {
			e = later // the queue outlived the earlier ones without a redelivery
		}
		return describeDeath(e).Within("%s before the queue had stored the consumer's last acknowledgements")
	}
	if end.at <= b.taken+inFlight {
		return end.Within("%s, and the queue redelivered what was still unacknowledged")
	}
	return blocker.Blocker{}
}
