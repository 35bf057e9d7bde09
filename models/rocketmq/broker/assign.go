package broker

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// assignments is QueryAssignmentProcessor with its TopicRouteInfoManager: the broker divides the queues of a topic among
// the clients that ask, by the routes that it has from the NameServers. Nothing exists before the first question.
type assignments struct {
	b       *Broker
	ns      int // NameServer that is asked
	links   []*link
	topics  []string // to ask for, in order of the first question
	asking  int      // topics before this one have been asked for in this round
	routes  map[string]*wire.RouteResponse
	waiting []question
}

// question is a client that waits for a route.
type question struct {
	c *sim.Conn
	m *wire.AssignmentRequest
}

func (b *Broker) assign(c *sim.Conn, m *wire.AssignmentRequest) {
	a := b.assignments
	if a == nil {
		a = &assignments{b: b, routes: map[string]*wire.RouteResponse{}}
		for _, h := range b.cfg.Namesrv {
			l := b.newLink(h, wire.RegistryPort, syncWait)
			l.Answer = a.routed
			l.Failed = func() {
				a.ns = (a.ns + 1) % len(a.links)
				a.routed(nil)
			}
			a.links = append(a.links, l)
		}
		b.assignments = a
		b.p.After(routesEvery, timerAssign, 0)
	}
	if r, known := a.routes[m.Topic]; known {
		if m.Options != nil && !usable(r) && a.asking == len(a.topics) {
			a.waiting, a.asking = append(a.waiting, question{c, m}), slices.Index(a.topics, m.Topic)
			a.ask()
			return
		}
		a.answer(c, m)
		return
	}
	a.waiting = append(a.waiting, question{c, m})
	if !slices.Contains(a.topics, m.Topic) {
		a.topics = append(a.topics, m.Topic)
		if a.asking == len(a.topics)-1 {
			a.ask()
		}
	}
}

func usable(r *wire.RouteResponse) bool { return r != nil && r.Code == wire.Success }

// refreshRoutes asks for all routes again (loadBalancePollNameServerInterval).
func (b *Broker) refreshRoutes() {
	a := b.assignments
	if a.asking == len(a.topics) {
		a.asking = 0
		a.ask()
	}
	b.p.After(routesEvery, timerAssign, 0)
}

func (a *assignments) ask() {
	if a.asking < len(a.topics) {
		a.links[a.ns].send(&wire.RouteRequest{Topic: a.topics[a.asking]})
	}
}

// routed takes the answer to a question for a route; a topic that is unknown keeps what it had.
func (a *assignments) routed(m wire.Response) {
	topic := a.topics[a.asking]
	a.asking++
	if r, ok := m.(*wire.RouteResponse); ok && r.Code == wire.Success || a.routes[topic] == nil {
		a.routes[topic] = r
	}
	a.waiting = slices.DeleteFunc(a.waiting, func(q question) bool {
		if q.m.Topic == topic {
			a.answer(q.c, q.m)
		}
		return q.m.Topic == topic
	})
	a.ask()
}

// answer divides the readable queues (doLoadBalance): who pops gets all of them, or with defaultPopShareQueueNum its
// own and those of some others behind it. Messages that were sent back are pulled.
func (a *assignments) answer(c *sim.Conn, m *wire.AssignmentRequest) {
	o := cmp.Or(m.Options, &wire.AssignmentOptions{Pop: a.b.cfg.Pop.Mode, Share: a.b.cfg.Pop.Share})
	r := &wire.AssignmentResponse{RespHeader: wire.RespHeader{Opaque: m.Opaque}, Pop: o.Pop && !isRetry(m.Topic)}
	all, ids := a.readable(m.Topic), a.b.consumers.get(m.Group).list()
	members, self := ids.Len(), ids.Place(m.ClientID)
	switch share := o.Share; {
	case o.Broadcast && len(all) > 0:
		r.Queues = all
	case a.routes[m.Topic] == nil || members == 0 || (m.Options != nil && !usable(a.routes[m.Topic])):
		r.Code, r.Remark = wire.SystemError, "no assignment" // of the topic or the group nothing is known
	case r.Pop && (share <= 0 || share >= members-1):
		for _, q := range all {
			if q.ID == 0 {
				r.Queues = append(r.Queues, wire.Assigned{Broker: q.Broker, ID: -1})
			}
		}
	case self < 0 || len(all) == 0:
	case r.Pop && members > len(all):
		r.Queues = []wire.Assigned{all[self%len(all)]}
	default:
		if !r.Pop {
			share = 0
		}
		for i := range share + 1 {
			if o.Circle {
				for k := (self + i) % members; k < len(all); k += members {
					r.Queues = append(r.Queues, all[k])
				}
				continue
			}
			from, to := wire.Averagely(len(all), members, (self+i)%members)
			r.Queues = append(r.Queues, all[from:to]...)
		}
	}
	a.b.reply(c, r)
}

// readable are the queues of a topic by broker group and number.
func (a *assignments) readable(topic string) []wire.Assigned {
	var out []wire.Assigned
	if r := a.routes[topic]; r != nil {
		for i := range r.Queues {
			if q := &r.Queues[i]; q.Perm&wire.PermRead != 0 {
				for id := range q.ReadQueues {
					out = append(out, wire.Assigned{Broker: q.Broker, ID: id})
				}
			}
		}
	}
	return out
}
