package reasons

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/blocker"
	"github.com/mqsim/mqsim/internal/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// skips returns the function that finds the cause of one skipped message of a harm. rule is the harm's line of the
// guarantee table.
func (f *facts) skips(h *result.Harm, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	group := slices.IndexFunc(f.h.Groups, func(g workload.GroupInfo) bool { return g.Name == h.Subscriber })
	return func(v ledger.Victim) (b blocker.Blocker) {
		switch h.By {
		case "inconsistent subscriptions":
			b = f.filtered(v, group)
		case "fail":
			b = f.deadLettered(v, group)
		case "ack: before":
			b = followedBy(f.abandonedBy(v.ID, group), rule)
		case "auto.offset.reset=latest":
			b = f.jumpedOver(v, group, rule)
		}
		return cmp.Or(b, rule)
	}
}

// passedBy returns the reading that took a group past a message of a log: the last one that began at or before it.
// next is the first later one, which began after it. Either may be nil.
func (f *facts) passedBy(v ledger.Victim, group int) (r, next *sim.Reading) {
	if v.Part == workload.NoPart || v.Offset < 0 {
		return nil, nil
	}
	for _, x := range f.readings[holding{nil, group, f.h.Parts()[v.Part].Name}] {
		if x.Offset <= v.Offset {
			r, next = x, nil
		} else if next == nil {
			next = x
		}
	}
	return r, next
}

// filtered says whose subscription excluded a message that a member of its group asks for.
func (f *facts) filtered(v ledger.Victim, group int) blocker.Blocker {
	filter, ok := f.Cluster.(models.Filter)
	sender := f.Driver.SettingsOf(f.h.Producers[v.ID.Producer()].Name)
	r, _ := f.passedBy(v, group)
	if !ok || r == nil || sender == nil {
		return blocker.Blocker{}
	}
	tag, own := sender.Str(models.ProducerSection, "tags"), f.Driver.SettingsOf(r.Consumer.Name)
	if !filter.Subscribes(own, sender) {
		return blocker.New(blocker.Inconsistent, r.Consumer,
			"their queue was assigned to %s, which subscribes to %q and so drops the messages with tag %q that another member of the group asks for; each subscription needs a group of its own",
			r.Consumer.Name, own.Str(models.ConsumerSection, "subExpression"), tag).Cite("docs/en/best_practice.md")
	}
	since := max(r.From, f.Origin+f.h.Send(v.ID).Due)
	replaced := f.events(r.Server.Name, since, workload.Never)
	if e := f.latest(r.Server.Name, since, "subscription-replaced"); e != nil {
		replaced = append([]*sim.DomainEvent{e}, replaced...)
	}
	for _, e := range replaced {
		if e.Kind != "subscription-replaced" || e.Part != f.h.Groups[group].Name {
			continue
		}
		if other := f.Driver.SettingsOf(e.About[0]); other != nil && !filter.Subscribes(other, sender) {
			return blocker.New(blocker.Inconsistent, r.Consumer,
				"the broker filtered out tag %q although their consumer subscribes to it: a group has only one subscription, and a heartbeat of %s had set it to %q, which holds until the next heartbeat of another member",
				tag, e.About[0], e.Text).Cite("ConsumerGroupInfo.java")
		}
	}
	return blocker.Blocker{}
}

// deadLettered says that a RocketMQ consumer gave a message up after its last retry.
func (f *facts) deadLettered(v ledger.Victim, group int) blocker.Blocker {
	failures := f.ofGroup(f.failed[v.ID], group, workload.Never)
	if len(failures) == 0 {
		return blocker.Blocker{}
	}
	consumer := f.receiptOf(failures[len(failures)-1], 0).host
	b := f.consumerSetting(blocker.New(blocker.Redelivery, nil,
		"the application failed at every attempt, so the message went to the group's dead-letter queue after its last retry"), consumer, "maxReconsumeTimes")
	if most, err := strconv.Atoi(b.Value); err != nil || most < 0 || len(failures) <= most {
		return blocker.Blocker{}
	}
	return b
}

// jumpedOver says why a Kafka consumer had no position when it jumped over a message.
func (f *facts) jumpedOver(v ledger.Victim, group int, rule blocker.Blocker) blocker.Blocker {
	before, r := f.passedBy(v, group)
	if r == nil || r.Start != sim.NoCommit {
		return blocker.Blocker{}
	}
	text := blocker.New(rule.Kind, nil, "the group had no committed offset for the partition when it first began to read it, so it started at the end of the log")
	if before != nil {
		text = blocker.New(rule.Kind, nil, "the group had no committed offset for the partition when it was assigned again, so it jumped to the end of the log")
	}
	rule.Text = text.Text
	return rule
}

// abandonedBy returns the event that kept a consumer of a group, or with -1 of any group, from finishing a message that
// it had received.
func (f *facts) abandonedBy(id sim.MsgID, group int) blocker.Blocker {
	for _, d := range slices.Backward(f.dropped[id]) {
		if r := f.receiptOf(d, d.At).reading; r != nil && (group < 0 || f.h.Consumers[d.Consumer].Group == group) {
			return f.endOf(r).Blocker
		}
	}
	return blocker.Blocker{}
}
