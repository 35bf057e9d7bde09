package broker

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// The slave with the smallest id of a group without a master delivers its delayed messages to the master of another group
// (enableRemoteEscape, EscapeBridge.java@5.3.3).

// How often a slave asks who lives of its group (syncBrokerMemberGroupPeriod), how often routes are asked for again
// (loadBalancePollNameServerInterval), and how long a message may take (EscapeBridge.SEND_TIMEOUT).
const (
	membersEvery = sim.Second
	routesEvery  = 30 * sim.Second
	escapeWait   = 3 * sim.Second
)

// escape is the bridge of one broker.
type escape struct {
	acting  bool // this broker has the smallest id
	ns      int  // NameServer that is asked
	members []*link
	routes  []*link
	queues  map[string][]target // by topic: where a message may go, as last heard
	known   []string            // topics of queues
	asks    []string            // topics to ask for, the one under way first
	next    int                 // round robin over queues
	links   map[route]*link
}

// target is a queue of another group.
type target struct {
	addr  string
	queue int32
}

// route is the connection of a delay level to a broker: levels wait for nobody else.
type route struct {
	level int
	addr  string
}

func (b *Broker) startEscape() {
	e := &escape{queues: map[string][]target{}, links: map[route]*link{}}
	b.escape = e
	for _, h := range b.cfg.Namesrv {
		m, r := b.newLink(h, wire.RegistryPort, syncWait), b.newLink(h, wire.RegistryPort, syncWait)
		m.Failed, r.Failed = e.another, func() {
			e.another()
			e.asks = e.asks[:0]
		}
		m.Answer = func(m wire.Response) {
			if r, ok := m.(*wire.MemberGroupResponse); ok {
				b.act(r.Addrs)
			}
		}
		r.Answer = func(m wire.Response) {
			if r, ok := m.(*wire.RouteResponse); ok {
				b.routed(r)
			}
		}
		e.members, e.routes = append(e.members, m), append(e.routes, r)
	}
	b.p.Every(membersEvery, timerMembers, 0)
	b.p.Every(routesEvery, timerRoutes, 0)
}

// another turns to the next NameServer.
func (e *escape) another() { e.ns = (e.ns + 1) % len(e.members) }

func (b *Broker) askMembers() {
	if l := b.escape.members[b.escape.ns]; b.phase == serving && !l.Busy() {
		l.send(&wire.MemberGroupRequest{Broker: b.cfg.Name})
	}
}

// act begins or ends the delivery of delayed messages (changeScheduleServiceStatus).
func (b *Broker) act(addrs []wire.BrokerAddr) {
	acting := len(addrs) > 0 && addrs[0].ID == b.cfg.ID
	if acting == b.escape.acting {
		return
	}
	b.escape.acting = acting
	if acting {
		b.p.Probe("rocketmq-slave-delivers")
		b.resumeDelays()
	}
}

// delivers says whether this broker's delayed messages are its own business.
func (b *Broker) delivers() bool {
	return b.cfg.isMaster() || b.escape != nil && b.escape.acting
}

// askRoute asks for the route of a topic, one after the other.
func (b *Broker) askRoute(topic string) {
	e := b.escape
	if slices.Contains(e.asks, topic) {
		return
	}
	if e.asks = append(e.asks, topic); len(e.asks) == 1 {
		e.routes[e.ns].send(&wire.RouteRequest{Topic: topic})
	}
}

// routed takes a route: the queues that may be written of groups with a master.
func (b *Broker) routed(r *wire.RouteResponse) {
	e := b.escape
	if len(e.asks) == 0 {
		return
	}
	topic := e.asks[0]
	e.asks = e.asks[1:]
	if r.Code == wire.Success {
		var out []target
		for _, q := range r.Queues {
			i := slices.IndexFunc(r.Brokers, func(d wire.BrokerData) bool { return d.Broker == q.Broker })
			if i < 0 || q.Perm&wire.PermWrite == 0 || len(r.Brokers[i].Addrs) == 0 || r.Brokers[i].Addrs[0].ID != 0 {
				continue
			}
			for id := range q.WriteQueues {
				out = append(out, target{r.Brokers[i].Addrs[0].Addr, id})
			}
		}
		if !slices.Contains(e.known, topic) {
			e.known = append(e.known, topic)
		}
		e.queues[topic] = out
	}
	if len(e.asks) > 0 {
		e.routes[e.ns].send(&wire.RouteRequest{Topic: e.asks[0]})
	}
}

// escapeOne sends a due message to another group, and the level waits for that. The broker of the group that was master
// when the route was heard may be dead (#7923): the next queue is tried 100 ms later.
func (b *Broker) escapeOne(level int, msg *store.Message) {
	e := b.escape
	queues := e.queues[msg.Topic]
	if len(queues) == 0 {
		b.askRoute(msg.Topic)
		b.armDelay(level, delayLook)
		return
	}
	to := queues[e.next%len(queues)]
	e.next++
	l := e.links[route{level, to.addr}]
	if l == nil {
		l = b.newLink(b.p.W.HostNamed(to.addr), wire.ClientPort, escapeWait)
		l.Answer = func(m wire.Response) { b.escaped(level, m.Result() == wire.Success) }
		l.Failed = func() { b.escaped(level, false) }
		e.links[route{level, to.addr}] = l
	}
	m := b.pool.Send.Get()
	m.Group, m.Topic, m.QueueID, m.DefaultTopicNums = "InnerProducerGroup_"+b.cfg.Name, msg.Topic, to.queue, 4
	m.SysFlag, m.Flag, m.BornTimestamp, m.Reconsume, m.MaxReconsumeTimes = msg.SysFlag, msg.Flag, msg.BornTimestamp, msg.Reconsume, -1
	m.Properties, m.Body = append(m.Properties[:0], store.WithoutProperty(msg.Properties, store.PropDelay)...), msg.Body
	b.delays.armed[level] = true
	b.p.Compute(costDeliver)
	l.send(m)
}

func (b *Broker) escaped(level int, ok bool) {
	b.delays.armed[level] = false
	if !ok {
		b.p.Probe("rocketmq-escape-failed")
		b.armDelay(level, delayLook)
		return
	}
	b.p.Probe("rocketmq-escaped")
	b.delivered(level)
	b.deliver(level)
}
