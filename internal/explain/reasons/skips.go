package reasons

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/evidence/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// skips returns the function that finds the cause of one skipped message of a harm. rule is the harm's line of the
// guarantee table.
func (f *facts) skips(h *result.Harm, rule blocker.Blocker) func(ledger.Victim) blocker.Blocker {
	group := slices.IndexFunc(f.h.Groups, func(g workload.GroupInfo) bool { return g.Name == h.Subscriber })
	newest := map[*sim.Reading]sim.Time{} // see newestBefore
	return func(v ledger.Victim) (b blocker.Blocker) {
		switch h.By {
		case "KIP-966", "unclean-election", "unclean.leader.election.enable=true":
			if _, r := f.passedBy(v, group); r != nil && r.Start == sim.NoCommit {
				if newest[r] == 0 {
					newest[r] = f.newestBefore(r, group, v.Part)
				}
				if sent := f.h.Send(v.ID).Done; sent > newest[r] && f.Origin+sent < r.From+inFlight { // the group never read on in the new log
					b = f.jumpedOver(v, group, f.consumerSetting(blocker.Blocker{Kind: blocker.NotGuaranteed}, r.Consumer, "auto.offset.reset"))
				}
			} else if r != nil && r.Start == sim.OutOfRange && f.Origin+f.h.Send(v.ID).Due < r.From {
				b = f.consumerSetting(blocker.New(blocker.NotGuaranteed, nil,
					"the new leader's log was shorter than the group's position, so the consumer jumped to its end, past the messages that had just been appended"),
					r.Consumer, "auto.offset.reset")
			}
		case "inconsistent subscriptions":
			b = f.filtered(v, group)
		case "fail":
			b = f.notRetried(v, group)
		case "messageModel=BROADCASTING": // the guarantee table does not tell the groups of a run apart
			if slices.ContainsFunc(f.h.Consumers, func(c workload.ConsumerInfo) bool { return c.Group == group && !f.broadcasts(c.Name) }) {
				b = cmp.Or(f.notRetried(v, group), blocker.New(blocker.Redelivery, nil, "the application failed to process the message, and no further retry arrived"))
			}
		case "ack: before":
			b = followedBy(f.abandonedBy(v.ID, group), rule)
		case "auto.offset.reset=latest":
			b = f.jumpedOver(v, group, rule)
		}
		return cmp.Or(b, rule)
	}
}

// broadcasts reports whether a RocketMQ consumer is in broadcasting mode, or may be.
func (f *facts) broadcasts(consumer string) bool {
	set := f.Driver.SettingsOf(consumer)
	return set == nil || set.Str(models.ConsumerSection, "messageModel") == "BROADCASTING"
}

// newestBefore returns the latest acknowledgement among the messages of a partition that a group had got before a reading.
func (f *facts) newestBefore(r *sim.Reading, group int, part uint32) sim.Time {
	newest := -workload.Never
	for _, d := range f.h.Deliveries {
		if s := f.h.Send(d.ID); s != nil && d.Part == part && f.h.Consumers[d.Consumer].Group == group && f.Origin+d.At < r.From {
			newest = max(newest, s.Done)
		}
	}
	return newest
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
	if !filter.Subscribes(f.Driver.SettingsOf(r.Consumer.Name), sender) {
		return blocker.New(blocker.Inconsistent, r.Consumer,
			"the members of the group subscribe to different tags, and their queue was assigned to %s, which does not ask for theirs", r.Consumer.Name).Cite("docs/en/best_practice.md")
	}
	if r.Server == nil { // a broadcasting consumer that has received nothing
		return blocker.Blocker{}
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
				"their consumer asks for their tag, but the broker filtered them out: it keeps one subscription per group, and that of %s held until the next heartbeat of another member",
				e.About[0]).Cite("ConsumerGroupInfo.java")
		}
	}
	return blocker.Blocker{}
}

// notRetried says what became of a message on which a consumer failed at every attempt.
func (f *facts) notRetried(v ledger.Victim, group int) blocker.Blocker {
	failures := f.ofGroup(f.failed[v.ID], group, workload.Never)
	if len(failures) == 0 || f.model == "rabbitmq" {
		return blocker.Blocker{}
	}
	if f.model == "kafka" {
		b := f.consumerSetting(blocker.New(blocker.Redelivery, nil,
			"the application failed at every attempt, so its error handler gave the message up after the last retry and committed a later offset"),
			f.receiptOf(failures[0], 0).host, "error.handler.max.retries")
		if most, _ := strconv.Atoi(b.Value); most <= 0 || len(failures) <= most {
			return blocker.Blocker{}
		}
		return b
	}
	first, last := f.receiptOf(failures[0], failures[0].At), failures[len(failures)-1]
	b := blocker.New(blocker.Redelivery, nil, "the application failed at every attempt, so the message went to the group's dead-letter queue after its last retry")
	if first.reading == nil && first.Part != workload.NoPart {
		b = blocker.New(blocker.Redelivery, nil, "the application failed at every attempt, so the POP consumer dropped the message after its last retry")
	}
	b = f.consumerSetting(b, first.host, "maxReconsumeTimes")
	c := &f.h.Consumers[last.Consumer]
	if !c.Orderly {
		b.Value = strconv.Itoa(c.Retries)
	}
	if most, _ := strconv.Atoi(b.Value); most < 0 || len(failures) <= most {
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

// missingRetries tells the messages whose broker failed just after it had taken them for a retry from those that have the
// usual cause. It returns nil if there are none, or if the failures do not identify the messages of the harm.
func (f *facts) missingRetries(h *result.Harm, usual blocker.Blocker) []span {
	var causes attribution
	var count int64
	for i := range f.h.Failures {
		d := &f.h.Failures[i]
		group, send := f.h.Consumers[d.Consumer].Group, f.h.Send(d.ID)
		if send == nil || f.h.Groups[group].Name != h.Subscriber || f.h.Received(group, d.ID) > 0 || seconds(send.Done) < h.First || seconds(send.Done) > h.Last {
			continue
		}
		if own := f.ofGroup(f.failed[d.ID], group, workload.Never); own[len(own)-1] != d || len(own) > f.h.Consumers[d.Consumer].Retries {
			continue
		}
		b := usual
		if e := f.death(d.At, d.At+sim.Second, func(h *sim.Host) bool { return h == f.lastMaster(f.brokersOf(send.Part), f.Origin+d.At) }); e != nil && !wasShutDown(e) {
			b = describeDeath(e).Within("%s just after the consumer had sent the message back for a retry, so that retry may have been lost for good")
		}
		causes.add(b, d.At)
		count++
	}
	if count != h.Count || !slices.ContainsFunc(causes, func(x span) bool { return x.Blocker != usual }) {
		return nil
	}
	return causes.spans()
}
