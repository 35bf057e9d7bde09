package rocketmq

import (
	"cmp"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why an orderly consumer lacks the lock of a queue.

// lockBlocker returns why an orderly consumer would not get the queue's lock if it asked now.
func (p *pull) lockBlocker(cl blocker.Client) blocker.Cause {
	source, s := blocker.Library[client.Consumer](cl).Source(p.names[p.brokers]), p.survivor()
	switch {
	case p.leader == nil && p.switching():
		return p.headless
	case p.leader == nil && p.mode() == "classic" && p.cfg.Set.Quirk("orderly-needs-master"):
		return ruleLockNeedsMaster.Because(p.masterDown())
	case p.leader == nil && source != s.host:
		return p.sourceBlocker(cl, source)
	case source != s.host:
		return p.staleRoute(cl, models.ConsumerSection, s, source)
	}
	link := blocker.Link(cl.Host, s.host, sim.PortClient)
	switch {
	case link.RoundTrip > 0 && link.RoundTrip < sim.Second: // within the timeout of the request
		return p.lockedByOther(cl, s)
	case link.RoundTrip > 0:
		return cmp.Or(p.lockedByOther(cl, s), ruleLockTimeout.Because(link))
	case link.OnlyDelays():
		return cmp.Or(p.lockedByOther(cl, s), link)
	}
	return cmp.Or(link, p.lockedByOther(cl, s))
}

// lockedByOther returns why a broker keeps the queue locked for another consumer than cl.
func (p *pull) lockedByOther(cl blocker.Client, s *server) blocker.Cause {
	holder := s.program().LockHolder(p.group, p.queue)
	if holder == "" || holder == blocker.Library[client.Consumer](cl).ID() {
		return blocker.Cause{}
	}
	for _, h := range p.w.Hosts {
		lib := blocker.Library[client.Consumer](blocker.Client{Service: h.Service(models.ClientService)})
		if lib != nil && lib.ID() == holder && client.Broadcasts(cl.Set) {
			return ruleBroadcastLock.At(h, h)
		}
	}
	b := ruleLockOfPreviousOwner.At(s.host)
	if client.UniqueID(cl.Set) {
		b = ruleLockOfStoppedConsumer.At(s.host)
	}
	for _, other := range p.consumers {
		switch lib := blocker.Library[client.Consumer](other); {
		case lib == nil || lib.ID() != holder:
		case lib.DelaysUnlock(p.names[p.brokers], p.queue) && !other.Down().Found():
			return ruleDelayedUnlock.At(other.Host, other.Host)
		default:
			b = ruleLockOfPreviousOwner.At(s.host)
		}
	}
	return b.Set(s.set, models.Broker, "rebalanceLockMaxLiveTime")
}

func notRenewed(cl blocker.Client) blocker.Cause {
	return ruleLockNotRenewed.At(cl.Host, cl.Host).Set(cl.Set, models.ConsumerSection, "rebalanceLockInterval")
}
