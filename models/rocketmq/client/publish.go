package client

import "github.com/mqsim/mqsim/models/rocketmq/wire"

// target names a message queue.
type target struct {
	group string
	queue int32
}

// outlet is a message queue to send to.
type outlet struct {
	*brokerGroup
	queue int32
}

// publish is TopicPublishInfo: the queues that a topic can be sent to, and where the next send goes. A
// send keeps the list that it began with.
type publish struct {
	queues []outlet
	next   uint32
	peeks  bool // see netConfig
}

// publish is topicRouteData2TopicPublishInfo: writable queues of groups that have a master.
func (n *instance) publish(m *wire.RouteResponse) *publish {
	p := &publish{next: uint32(n.rnd.Below(1 << 31)), peeks: n.cfg.Peeks}
	for _, o := range m.Order { // an order topic keeps its queues, alive or not
		for k := range o.Queues {
			p.queues = append(p.queues, outlet{n.named(o.Broker), k})
		}
	}
	if len(m.Order) > 0 {
		return p
	}
	for i := range m.Queues {
		q := &m.Queues[i]
		if q.Perm&wire.PermWrite == 0 || !hasMaster(m, q.Broker) {
			continue
		}
		for k := range q.WriteQueues {
			p.queues = append(p.queues, outlet{n.named(q.Broker), k})
		}
	}
	return p
}

func hasMaster(m *wire.RouteResponse, broker string) bool {
	for i := range m.Brokers {
		if b := &m.Brokers[i]; b.Broker == broker {
			return len(b.Addrs) > 0 && b.Addrs[0].ID == 0
		}
	}
	return false
}

func (p *publish) ok() bool { return p != nil && len(p.queues) > 0 }

// one is TopicPublishInfo.selectOneMessageQueue: in turn, after a group that just failed one of another
// group if there is any.
func (p *publish) one(last *brokerGroup) outlet {
	if last != nil {
		search := p
		if p.peeks {
			search = new(*p)
			p.next++
		}
		for range p.queues {
			if t := search.inTurn(); t.brokerGroup != last {
				return t
			}
		}
	}
	return p.inTurn()
}

func (p *publish) inTurn() outlet {
	p.next++
	return p.queues[int(p.next&^(1<<31))%len(p.queues)]
}

// Choices implements models.Chooser. It includes the queues of an isolated broker, which is tried again sooner or later.
func (p *Producer) Choices(keys int) (partitions []int32) {
	if !p.pub.ok() {
		return nil
	}
	for i, q := range p.pub.queues {
		if keys == 0 || i < keys {
			partitions = append(partitions, p.cluster.Partition(p.spec.Stream, q.name, q.queue))
		}
	}
	return partitions
}

// choose is MQFaultStrategy.selectOneMessageQueue.
func (p *Producer) choose(pub *publish, last *brokerGroup) outlet {
	now := p.proc.Now()
	switch {
	case !p.cfg.LatencyFaults:
		return pub.one(last)
	case p.cfg.isolation.levels:
		return p.faults.choose(pub, last, now)
	}
	pub.next++
	at := pub.next
	for range pub.queues {
		t := pub.queues[int(at&^(1<<31))%len(pub.queues)]
		at++
		if p.faults.available(t.name, now) {
			return t
		}
	}
	best := p.faults.pick(now)
	if n := pub.writeQueues(best); n > 0 {
		pub.next++
		return outlet{p.net.named(best), int32(pub.next&^(1<<31)) % n}
	}
	p.faults.remove(best)
	return pub.one(nil)
}

// writeQueues is getQueueIdByBroker.
func (p *publish) writeQueues(group string) (n int32) {
	for _, t := range p.queues {
		if t.name == group {
			n++
		}
	}
	return n
}
