package client

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// askRoute asks the NameServer for a topic's route unless that is under way (updateTopicRouteInfo-
// FromNameServer; lockNamesrv lets one thread at a time).
func (n *instance) askRoute(t int) {
	if !n.topics[t].asking {
		n.queryRoute(t, 0)
	}
}

func (n *instance) queryRoute(t int, tries uint8) {
	n.topics[t].asking = true
	r := n.nameserver()
	req := &wire.RouteRequest{Topic: n.topics[t].name}
	if n.topics[t].template {
		req.Topic = wire.TemplateTopic
	}
	n.opaque++
	req.Opaque = n.opaque
	n.start(r, &waiter{c: call{opaque: n.opaque, kind: callRoute, waits: true, tries: tries, begun: n.p.Now(),
		timeout: apiTimeout, arg: uint32(t)}, req: req})
}

// nameserver is the chosen NameServer while its connection holds, else the next one of the list
// (NettyRemotingClient.getAndCreateNameserverChannel).
func (n *instance) nameserver() *remote {
	r := n.namesrv[n.chosen%len(n.namesrv)]
	if r.state == remoteDown {
		if r.lost || r.dialBy > 0 {
			n.chosen++
		}
		r = n.namesrv[n.chosen%len(n.namesrv)]
	}
	return r
}

// routeAnswered takes a route over. Without one the client keeps what it has.
func (n *instance) routeAnswered(t int, resp wire.Response) {
	tp := &n.topics[t]
	tp.asking = false
	tp.lost = LostPoll{}
	m, ok := resp.(*wire.RouteResponse)
	if tp.creates {
		if ok && m.Code == wire.TopicNotExist && tp.route == nil && !tp.template {
			tp.template = true
			n.queryRoute(t, 0)
			return
		}
		if tp.template && ok {
			m = inherited(m)
		}
		tp.template = false
	}
	if !ok || m.Code != wire.Success {
		n.endQuery(t, false, false)
		return
	}
	changed := tp.route == nil || !sameRoute(tp.route, m)
	if _, sends := n.lib.(*Producer); changed && (!sends || tp.route == nil || !sameMasters(tp.route, m)) {
		n.p.Learnt("")
	}
	if changed || n.lib.wantsRoute(t) {
		changed = true
		for i := range m.Brokers {
			n.setGroup(&m.Brokers[i])
		}
		tp.route = m
	}
	n.endQuery(t, true, changed)
}

// endQuery tells the library, and the scheduler if that waits, that a query for a route has ended.
func (n *instance) endQuery(t int, known, changed bool) {
	n.lib.routeTaken(t, known, changed)
	if n.topics[t].polled {
		n.topics[t].polled = false
		n.releaseScheduler()
	}
}

// inherited is the route of a topic that does not exist yet, made from that of the template.
func inherited(template *wire.RouteResponse) *wire.RouteResponse {
	m := *template
	m.Queues = slices.Clone(m.Queues)
	for i := range m.Queues {
		q := &m.Queues[i]
		q.ReadQueues = min(defaultTopicQueueNums, q.ReadQueues)
		q.WriteQueues = q.ReadQueues
	}
	return &m
}

// sameRoute is topicRouteDataIsChange; both lists come in order.
func sameRoute(a, b *wire.RouteResponse) bool {
	return slices.Equal(a.Queues, b.Queues) && slices.EqualFunc(a.Brokers, b.Brokers, func(x, y wire.BrokerData) bool {
		return x.Broker == y.Broker && slices.Equal(x.Addrs, y.Addrs)
	})
}

// sameMasters says that a route is another one for readers at most.
func sameMasters(a, b *wire.RouteResponse) bool {
	master := func(d *wire.BrokerData) string {
		if len(d.Addrs) > 0 && d.Addrs[0].ID == 0 {
			return d.Addrs[0].Addr
		}
		return ""
	}
	return slices.Equal(a.Queues, b.Queues) && slices.EqualFunc(a.Brokers, b.Brokers, func(x, y wire.BrokerData) bool {
		return x.Broker == y.Broker && master(&x) == master(&y)
	})
}

// brokerGroup is a group of brokers with the channels to its members, in order of id.
type brokerGroup struct {
	name    string
	members []member
}

type member struct {
	id int64 // 0: the master
	r  *remote
}

// named is the group of that name.
func (n *instance) named(broker string) *brokerGroup {
	i, found := slices.BinarySearchFunc(n.groups, broker, func(g *brokerGroup, name string) int { return cmp.Compare(g.name, name) })
	if !found {
		n.groups = slices.Insert(n.groups, i, &brokerGroup{name: broker})
	}
	return n.groups[i]
}

// setGroup replaces a group's addresses in brokerAddrTable.
func (n *instance) setGroup(d *wire.BrokerData) {
	g := n.named(d.Broker)
	g.members = g.members[:0]
	for _, a := range d.Addrs {
		g.members = append(g.members, member{a.ID, n.remote(a.Addr)})
	}
}

// master is findBrokerAddressInPublish: the broker with id 0, nil if there is none.
func (g *brokerGroup) master() *remote {
	if len(g.members) > 0 && g.members[0].id == 0 {
		return g.members[0].r
	}
	return nil
}

// reader is findBrokerAddressInSubscribe: the broker with that id; for a slave also the next id; else,
// unless only this one will do, whatever broker the group has left. nil: there is none.
func (g *brokerGroup) reader(id int64, only bool) (r *remote, slave bool) {
	i := slices.IndexFunc(g.members, func(m member) bool { return m.id == id })
	if i < 0 && id != 0 {
		i = slices.IndexFunc(g.members, func(m member) bool { return m.id == id+1 })
	}
	if i < 0 {
		if only || len(g.members) == 0 {
			return nil, false
		}
		i = 0
	}
	return g.members[i].r, g.members[i].id != 0
}

// cleanOffline drops addresses that no cached route has (cleanOfflineBroker).
func (n *instance) cleanOffline() {
	for i := range n.groups {
		n.groups[i].members = slices.DeleteFunc(n.groups[i].members, func(m member) bool { return !n.routed(m.r.host.Name) })
	}
}

func (n *instance) routed(addr string) bool {
	for t := range n.topics {
		if n.topics[t].route == nil {
			continue
		}
		for i := range n.topics[t].route.Brokers {
			for _, a := range n.topics[t].route.Brokers[i].Addrs {
				if a.Addr == addr {
					return true
				}
			}
		}
	}
	return false
}

// The occasions of a heartbeat, as the arg of its call.
const (
	beatFirst uint32 = iota
	beatConnected
	beatPeriodic
	beatReassigned
)

// heartbeat greets every broker; a client without consumers greets masters only. It returns how many
// answers will come (MQClientInstance.sendHeartbeatToAllBrokerWithLock).
func (n *instance) heartbeat(occasion uint32) int {
	if n.beats > 0 {
		return 0
	}

	for i := range n.groups {
		for _, m := range n.groups[i].members {
			if n.group == "" && m.id != 0 {
				continue
			}
			n.greet(m.r, occasion)
		}
	}
	return n.beats
}

// greetConnected sends a heartbeat on a new connection to a broker (MQClientInstance.onChannelActive@5.2.0), so a restarted broker
// knows a group before its next pull. If the broker is frozen, the timeout closes this connection too, and the asynchronous sends
// on it are retried while they still have time.
func (n *instance) greetConnected(r *remote) {
	if n.cfg.Greets && n.beats == 0 && n.addressed(r) {
		n.greet(r, beatConnected)
	}
}

// greet sends one heartbeat.
func (n *instance) greet(r *remote, arg uint32) {
	m := &wire.HeartbeatRequest{ClientID: n.id}
	if n.producer != "" {
		m.Producers = []string{n.producer}
	}
	if n.group != "" {
		d := wire.ConsumerData{Group: n.group, Expression: n.filter}
		for t := range n.topics {
			d.Topics = append(d.Topics, n.topics[t].name)
		}
		m.Consumers = []wire.ConsumerData{d}
	}
	n.beats++
	n.invoke(r, callHeartbeat, m, apiTimeout, true, arg)
}

// addressed says whether some group has the broker.
func (n *instance) addressed(r *remote) bool {
	for i := range n.groups {
		for _, m := range n.groups[i].members {
			if m.r == r {
				return true
			}
		}
	}
	return false
}
