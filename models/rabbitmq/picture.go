package rabbitmq

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rabbitmq/client"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

var (
	_ models.Pictured    = (*Cluster)(nil)
	_ models.Inspectable = (*Cluster)(nil)
	_ models.Exchanging  = (*Cluster)(nil)
)

// Holdings visits every queue on each node that has a process for it.
func (c *Cluster) Holdings(visit func(models.Holding)) {
	for _, q := range c.queues {
		lead := c.leading(q)
		for i, s := range c.nodes {
			n := s.serving()
			if n == nil || n.Depth(q.name) < 0 {
				continue
			}
			v, known := n.View(q.name)
			h := models.Holding{
				Stream: q.stream, Partition: q.partition, Host: s.host, End: int64(n.Depth(q.name)), Queue: !v.Stream,
				Confirmed: -1, Written: -1, Durable: -1, Epoch: -1, Leads: i == lead,
				InSync: i == lead || slices.Contains(v.Synced, i),
			}
			leader := lead
			if r, ok := n.Ra(q.name); ok {
				h.Epoch, h.Entries = int64(r.Term), int64(r.Durable)
				if r.Leads {
					leader = i
				}
			} else if known && !v.Quorum {
				leader = v.Home
			}
			if leader >= 0 && leader < len(c.nodes) {
				h.Leader = c.nodes[leader].host
			}
			visit(h)
		}
	}
}

// Assignment reports whether a consumer is subscribed to a queue.
func (c *Cluster) Assignment(consumer *sim.Service, stream int, partition int32) (broker *sim.Host, assigned bool) {
	lib, ok := consumer.Program().(*client.Consumer)
	return nil, ok && lib.Subscribed(c.queueOf(stream, partition).name)
}

// CommittedOffset returns -1: consumers acknowledge single messages.
func (c *Cluster) CommittedOffset(string, int, int32) int64 { return -1 }

// SplitBrains returns the periods in which two masters confirmed messages for a queue.
func (c *Cluster) SplitBrains(stream int, partition int32) [][2]sim.Time {
	return c.queueOf(stream, partition).acks.Overlaps()
}

// ExchangeOf returns the exchange that a producer publishes to.
func (c *Cluster) ExchangeOf(producer int) models.Exchange {
	for stream := range c.cfg.Streams {
		for _, g := range c.cfg.Streams[stream].Producers {
			producer -= g.Count
			if producer < 0 {
				return c.exchangeOf(stream, &g)
			}
		}
	}
	return models.Exchange{Type: "direct"}
}

func (c *Cluster) exchangeOf(stream int, g *models.ProducerGroup) models.Exchange {
	s := &c.cfg.Streams[stream]
	if len(g.To) > 0 {
		x := models.Exchange{Name: "to-" + strings.Join(append([]string{s.Name}, g.To...), "+"), Type: "fanout"}
		for _, q := range c.queues {
			if q.stream == stream || slices.Contains(g.To, c.cfg.Streams[q.stream].Name) {
				x.Bindings = append(x.Bindings, models.Binding{Queue: q.name, Matches: true})
			}
		}
		return x
	}
	set := c.cfg.Set.ForStream(s).With(models.ProducerSection, g.Settings)
	x := models.Exchange{
		Name: set.Str(models.ProducerSection, "exchange"), Type: "direct",
		RoutingKey: set.Str(models.ProducerSection, "routing_key"),
	}
	if x.Name == "" {
		return x
	}
	for _, declared := range c.exchanges() {
		if declared.Name == x.Name {
			x.Type = declared.Type
		}
	}
	reached := c.routes().To(&wire.Published{Header: wire.NewHeader(x.Name, x.RoutingKey, 0, nil)})
	for _, q := range c.queues {
		for _, b := range bindings(c.cfg.Set.ForStream(&c.cfg.Streams[q.stream])) {
			if b.Exchange == x.Name {
				x.Bindings = append(x.Bindings, models.Binding{Key: b.Key, Queue: q.name, Matches: slices.Contains(reached, q.name)})
			}
		}
	}
	return x
}
