package rocketmq

import (
	"cmp"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq/client"
	"github.com/mqsim/mqsim/sim"
)

// This file finds why an orderly consumer lacks the lock of a queue.

// lockBlocker returns why an orderly consumer would not get the queue's lock if it asked now.
func (p *pull) lockBlocker(cl blocker.Client) blocker.Blocker {
	source, s := blocker.Library[client.Consumer](cl).Source(p.names[p.brokers]), p.survivor()
	switch {
	case p.leader == nil && p.switching():
		return p.headless
	case p.leader == nil && p.mode() == "classic" && p.cfg.Set.Quirk("orderly-needs-master"):
		return p.masterDown().Within("%s, and orderly consumers need the master to lock a queue")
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
		return cmp.Or(p.lockedByOther(cl, s), link.Within("%s, so its requests for the queue's lock time out after 1 s, and an orderly consumer stops without the lock"))
	case link.OnlyDelays():
		return cmp.Or(p.lockedByOther(cl, s), link)
	}
	return cmp.Or(link, p.lockedByOther(cl, s))
}

// lockedByOther returns why a broker keeps the queue locked for another consumer than cl.
func (p *pull) lockedByOther(cl blocker.Client, s *server) blocker.Blocker {
	holder := s.program().LockHolder(p.group, p.queue)
	if holder == "" || holder == blocker.Library[client.Consumer](cl).ID() {
		return blocker.Blocker{}
	}
	for _, h := range p.w.Hosts {
		lib := blocker.Library[client.Consumer](blocker.Client{Service: h.Service(models.ClientService)})
		if lib != nil && lib.ID() == holder && client.Broadcasts(cl.Set) {
			return blocker.New(blocker.KnownDefect, h, "orderly consumers lock their queues even in broadcasting mode, and %s holds the lock", h.Name).
				Cite("RebalanceImpl.rebalanceByTopic, #8772")
		}
	}
	b := blocker.New(blocker.DeadMember, s.host, "the queue is still locked by its previous orderly consumer, until the lock expires or that consumer returns")
	if client.UniqueID(cl.Set) {
		b = blocker.New(blocker.DeadMember, s.host,
			"the queue stays locked by the orderly consumer that has stopped, until the lock expires; a new process would have another client ID and could not take it over")
	}
	for _, other := range p.consumers {
		switch lib := blocker.Library[client.Consumer](other); {
		case lib == nil || lib.ID() != holder:
		case lib.DelaysUnlock(p.names[p.brokers], p.queue) && !other.Down().Found():
			return blocker.New(blocker.Rebalance, other.Host,
				"%s had unprocessed messages when it gave up the queue; before 5.2, an orderly consumer then keeps the lock for another 20 s",
				other.Host.Name).Cite("RebalancePushImpl.java")
		default:
			b = blocker.New(blocker.DeadMember, s.host, "%s has not released its lock on the queue", other.Host.Name)
		}
	}
	return b.Set(s.set, models.Broker, "rebalanceLockMaxLiveTime")
}

func notRenewed(cl blocker.Client) blocker.Blocker {
	return blocker.New(blocker.Rebalance, cl.Host, "the orderly consumer %s has not renewed its lock on the queue yet", cl.Host.Name).
		Set(cl.Set, models.ConsumerSection, "rebalanceLockInterval")
}
