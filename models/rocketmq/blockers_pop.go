package rocketmq

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers of consumers that pop.

// popBlocker returns what keeps the consumers from popping messages. One that pops is enough.
func (p *pull) popBlocker(consumers []blocker.Client) blocker.Cause {
	if p.leader == nil && p.mode() == "classic" {
		return rulePopNeedsMaster.Because(p.masterDown())
	}
	if p.headless.Found() {
		return p.headless
	}
	var cl blocker.Client
	var blocked blocker.Cause
	unassigned := true
	for _, member := range consumers {
		lib := blocker.Library[client.Consumer](member)
		if lib == nil || member.Down().Found() {
			continue
		}
		b, assigned := p.notPopping(member, lib)
		cl, unassigned = member, unassigned && !assigned
		if assigned && !b.Found() {
			blocked = b
			break
		}
		if b.Kind == blocker.Reconnecting || !blocked.Found() { // a back-off is the last wait before a pop
			blocked = b
		}
	}
	if blocked.Found() {
		return blocked
	}
	if unassigned {
		return rulePopUnassigned.At(nil)
	}
	return p.popped(cl, consumers)
}

// popped returns what messages wait for although cl pops from their queue.
func (p *pull) popped(cl blocker.Client, consumers []blocker.Client) blocker.Cause {
	source := p.leader.host
	work := func(c blocker.Client) sim.Time {
		lib := blocker.Library[client.Consumer](c)
		if lib == nil || c.Down().Found() {
			return 0
		}
		return c.TimeFor(c.Unprocessed + lib.Popped())
	}
	busiest := slices.MaxFunc(consumers, func(a, b blocker.Client) int { return cmp.Compare(work(a), work(b)) })
	const revival = 6 * sim.Second // after its invisible time, until a message is popped again
	invisible := cl.Set.Time(models.ConsumerSection, "popInvisibleTime") + revival
	if work(busiest) <= sim.Second && slices.ContainsFunc(consumers, func(c blocker.Client) bool {
		return c.FailedWithin(invisible) || !blocker.Reachable(c.Host, source, sim.PortClient)
	}) {
		b := rulePoppedByFailedConsumer.At(nil).Set(cl.Set, models.ConsumerSection, "popInvisibleTime")
		return cmp.Or(blocker.Cut(cl.Host, source, sim.PortClient), b)
	}
	if work(busiest) == 0 {
		busiest = cl
	}
	var failing blocker.Cause
	for _, member := range consumers {
		failing = cmp.Or(failing, p.retrying(member))
	}
	return cmp.Or(busiest.BusyOr(failing), blocker.Path(cl.Host, source, sim.PortClient), halfOpen(cl, source), p.halfMessages())
}

// awaitsRevival returns what messages wait for that the group has popped, and that no consumer holds.
func (p *pull) awaitsRevival(cl blocker.Client) (b blocker.Cause) {
	switch master := p.survivor().program(); {
	case master.HasUnread(p.group, wire.Queue{Topic: broker.PopRetryTopic(p.queue.Topic, p.group)}):
		b = ruleRevivedAwaitPop.At(nil)
	case master.HasUnread(p.group, p.queue):
		return b
	default:
		b = ruleInvisibleTime.At(nil).Set(cl.Set, models.ConsumerSection, "popInvisibleTime")
	}
	return b
}

// notPopping returns why a running consumer does not ask the master for the queue's messages, and whether it should.
func (p *pull) notPopping(cl blocker.Client, lib *client.Consumer) (b blocker.Cause, assigned bool) {
	state, assigned := lib.Popping(p.names[p.brokers], p.queue.ID)
	// A pop request carries its own subscription, and asks for a new route at once if the old one has no master.
	b = p.sourceBlocker(cl, lib.Source(p.names[p.brokers]))
	if b.Kind == blocker.Subscription || (b.Setting == "consumer.pollNameServerInterval" && !lib.HasMaster(p.names[p.brokers])) {
		b = blocker.Cause{}
	}
	switch pending := state.Pending; {
	case b.Found() || !assigned:
	case pending != nil && pending != p.leader.host:
		b = rulePopToFormerMaster.At(cl.Host, cl.Host, pending)
	case pending != nil || cl.Unprocessed+lib.Popped() > 0:
	case state.Orphaned:
		b = rulePopOnClosedConnection.At(cl.Host, cl.Host).Defect("fin-not-failed-fast")
	case state.Failed:
		b = backingOff(cl)
	case cl.Set.Int(models.ConsumerSection, "pullInterval") > 0:
		b = resting(cl)
	default:
		b = ruleFirstPop.At(cl.Host, cl.Host)
	}
	return b, assigned
}
