package rabbitmq

import (
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/serve/gateway"
)

// A queue takes its bindings with it when a fault removes it, as the interruption of its consumer does to a temporary one.
// This file remembers them, so that the history learns which messages the queue would have got.

// bindings are those that such queues had, until a client renews or removes them.
type bindings struct {
	exchanges map[string]tables.Exchange
	severed   []tables.Binding
	links     []tables.Binding // between exchanges, which can lead to the severed ones
	routes    *tables.Routes   // of both; nil after a change
	standing  map[string]bool  // the queues that should exist
}

// noteTopology follows a method that the node has accepted.
func (ch *channel) noteTopology(method wire.Method) {
	g := ch.g
	switch m := method.(type) {
	case *wire.ExchangeDeclare:
		if !m.Passive {
			g.bindings.declare(tables.Exchange{Name: m.Exchange, Type: m.Type, AutoDelete: m.AutoDelete})
		}
	case *wire.ExchangeDelete:
		gone := func(b tables.Binding) bool { return b.Exchange == m.Exchange || b.To == m.Exchange }
		for _, q := range g.queues { //mqsim:unordered each on its own
			q.bindings = slices.DeleteFunc(q.bindings, gone)
		}
		g.bindings.forget(gone)
	case *wire.ExchangeBind:
		g.bindings.link(tables.Binding{Exchange: m.From, To: m.To, Key: m.Key, Args: m.Args})
	case *wire.ExchangeUnbind:
		gone := tables.Binding{Exchange: m.From, To: m.To, Key: m.Key, Args: m.Args}
		g.bindings.forget(func(b tables.Binding) bool { return b == gone })
	case *wire.QueueBind:
		g.bind(ch.c.Client, tables.Binding{Exchange: m.Exchange, Queue: ch.named(m.Queue), Key: m.Key, Args: m.Args})
	case *wire.QueueUnbind:
		gone := tables.Binding{Exchange: m.Exchange, Queue: ch.named(m.Queue), Key: m.Key, Args: m.Args}
		same, q := func(b tables.Binding) bool { return b == gone }, g.queue(gone.Queue)
		q.bindings = slices.DeleteFunc(q.bindings, same)
		g.bindings.forget(same)
	case *wire.QueueDelete:
		g.queue(ch.named(m.Queue)).bindings = nil
		g.bindings.forgetQueue(ch.named(m.Queue))
	}
}

func (s *bindings) declare(x tables.Exchange) { s.exchanges[x.Name], s.routes = x, nil }

// link notes a binding between exchanges, unless its destination goes with its subscriber, who may return with another one.
func (s *bindings) link(b tables.Binding) {
	if !s.exchanges[b.To].AutoDelete && !slices.Contains(s.links, b) {
		s.links, s.routes = append(s.links, b), nil
	}
}

func (s *bindings) forget(gone func(tables.Binding) bool) {
	s.severed, s.links, s.routes = slices.DeleteFunc(s.severed, gone), slices.DeleteFunc(s.links, gone), nil
}

func (s *bindings) forgetQueue(queue string) {
	s.forget(func(b tables.Binding) bool { return b.Queue == queue })
}

// bind notes a binding. If a new one is like that of a removed queue which was temporary or this client's, the subscriber has returned
// under a new name.
func (g *Gateway) bind(by *gateway.Client, fresh tables.Binding) {
	bound := g.queue(fresh.Queue)
	bound.binder = by
	if slices.Contains(bound.bindings, fresh) {
		g.bindings.forget(func(b tables.Binding) bool { return b == fresh })
		return
	}

	bound.bindings = append(bound.bindings, fresh)
	for _, old := range g.bindings.severed {
		if q := g.queue(old.Queue); (q.exclusive || q.autoDelete || q.binder == by) && g.bindings.isSameSubscription(old, fresh) {
			g.bindings.forget(func(b tables.Binding) bool { return b == old })
			g.account.NoteRead(nil, old.Queue, old.Queue)
			return
		}
	}
}

// isSameSubscription reports whether two bindings ask the same for their queues. Libraries such as pika use the queue's name as the default key.
func (s *bindings) isSameSubscription(a, b tables.Binding) bool {
	x, declared := s.exchanges[a.Exchange]
	if !declared {
		x, _ = new(tables.Tables).Exchange(a.Exchange)
	}
	isKeyedByName := func(b tables.Binding) bool {
		name, _, _ := strings.Cut(b.Queue, wire.InVHost)
		return b.Key == name
	}

	switch {
	case a.Exchange != b.Exchange:
		return false
	case x.Type == tables.ExchangeHeaders:
		return a.Args == b.Args
	}
	return x.Type == tables.ExchangeFanout || a.Key == b.Key || (isKeyedByName(a) && isKeyedByName(b))
}

// sever notes that a fault has removed a queue, or may do so. The binding without an exchange is the default one.
func (g *Gateway) sever(queue string) {
	q, s := g.queue(queue), &g.bindings
	delete(s.standing, queue)
	q.vanished = false
	if !q.dismissed {
		s.forgetQueue(queue)
		s.severed = append(append(s.severed, q.bindings...), tables.Binding{Queue: queue})
	}
}

// severVanished severs the queues that the connection's node lacks after a fault. A queue that dies with its node reports nothing.
func (c *conn) severVanished() {
	g := c.g
	epoch := g.c.Epoch(c.Door)
	if !g.Faulted() || epoch == 0 || epoch == c.epoch {
		return
	}

	c.epoch = epoch
	for _, queue := range slices.Sorted(maps.Keys(g.bindings.standing)) {
		if !g.c.Has(c.Door, queue) {
			g.sever(queue)
			g.queue(queue).vanished = true
		}
	}
}

// noteDeleted notes that a queue has deleted itself. That is the application's choice, unless a fault keeps its owner away.
func (g *Gateway) noteDeleted(queue string) {
	q, s := g.queue(queue), &g.bindings
	if q.owner != nil && q.owner.Stalled() {
		return
	}

	if q.vanished && (s.standing[queue] || q.dismissed) { // it was declared again, or only one node had lacked it
		s.forgetQueue(queue)
	}
	delete(s.standing, queue)
}

// findUnbound returns the streams to which severed bindings would lead a message.
func (g *Gateway) findUnbound(m *wire.Published) (streams []int32) {
	s := &g.bindings
	if len(s.severed) == 0 {
		return nil
	}
	if s.routes == nil {
		s.routes = tables.NewRoutes(slices.Collect(maps.Values(s.exchanges))) //mqsim:unordered they are found by name
		for _, b := range slices.Concat(s.links, s.severed) {
			s.routes.Bind(b)
		}
	}

	for _, queue := range s.routes.To(m) {
		stream, _, known := g.c.Queue(queue)
		if known && slices.Contains(s.severed, tables.Binding{Queue: queue}) {
			streams = append(streams, int32(stream))
		}
	}
	return streams
}
