package playback

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// waitingAfter is how long a client may go without a success before it counts as waiting.
const waitingAfter = 300 * sim.Millisecond

// clients follows the simulated producers and consumers.
type clients struct {
	*samples
	h    *workload.History
	list []*client // the producers, then the consumers
	// How much of the history has been read.
	acked, refused, delivered int
}

// client is a producer or a consumer, over all its restarts.
type client struct {
	host    *sim.Host
	service *sim.Service
	streams []int
	ran     bool

	succeeded sim.Time
	rejected  sim.Time
	rejection string   // the state that the last rejection means
	used      []uint32 // the partitions that it wrote or read since the last sample
	// assigned holds, by partition, the broker that a consumer fetches from; its own host if it knows none.
	assigned []periods[*sim.Host]
	activity
}

// activity is the history of a client's state and of the brokers that it uses.
type activity struct {
	state   string
	brokers []*sim.Host
	since   sim.Time
	spans   []result.PictureSpan
}

func newClients(s *samples) *clients {
	h := s.Driver.History()
	c := &clients{samples: s, h: h}
	add := func(name string, streams []int) {
		host := s.World.HostNamed(name)
		c.list = append(c.list, &client{host: host, service: host.Service(models.ClientService), streams: streams})
	}
	for i := range h.Producers {
		var streams []int
		for stream := range h.Streams {
			if h.Producers[i].Reached(stream) {
				streams = append(streams, stream)
			}
		}
		add(h.Producers[i].Name, streams)
	}
	for i := range h.Consumers {
		add(h.Consumers[i].Name, []int{h.Consumers[i].Stream})
		c.list[len(c.list)-1].assigned = make([]periods[*sim.Host], min(len(h.Parts()), maxPartitions))
	}
	return c
}

func (c *clients) sample() {
	c.readHistory()
	for i, k := range c.list {
		state, brokers := c.stateOf(i)
		k.used = k.used[:0]
		k.set(&c.Run, c.now(), state, brokers)
		c.sampleAssignment(k)
	}
}

func (c *clients) sampleAssignment(k *client) {
	cluster, ok := c.Cluster.(models.Inspectable)
	for i := range k.assigned {
		if stream := c.h.Parts()[i].Stream; ok && stream == k.streams[0] {
			broker, assigned := cluster.Assignment(k.service, stream, int32(i)-int32(c.h.Part(stream, 0)))
			if assigned && broker == nil {
				broker = k.host
			}
			k.assigned[i].set(c.now(), broker)
		}
	}
}

// readHistory takes in what the applications were told since the last sample.
func (c *clients) readHistory() {
	h, now := c.h, c.now()
	succeed := func(k *client, partition uint32) {
		k.succeeded = now
		if partition != workload.NoPart && !slices.Contains(k.used, partition) {
			k.used = append(k.used, partition)
		}
	}
	for ; c.acked < len(h.Acked); c.acked++ {
		id := h.Acked[c.acked]
		succeed(c.list[id.Producer()], h.Send(id).Part)
	}
	for ; c.refused < len(h.Refusals); c.refused++ {
		r := h.Refusals[c.refused]
		k := c.list[r.ID.Producer()]
		k.rejected, k.rejection = now, "refused"
		if strings.Contains(strings.ToLower(h.Reasons[r.Reason]), "route") {
			k.rejection = "no-route"
		}
	}
	for ; c.delivered < len(h.Deliveries); c.delivered++ {
		d := &h.Deliveries[c.delivered]
		succeed(c.list[len(h.Producers)+int(d.Consumer)], d.Part)
	}
}

// stateOf returns the state of a client, and the brokers that it uses.
func (c *clients) stateOf(i int) (state string, brokers []*sim.Host) {
	k, now := c.list[i], c.now()
	if !k.service.Running() || k.service.Paused() {
		return "down", nil
	}
	k.ran = true
	brokers = connectedBrokers(k.host)
	if !c.proxied() {
		brokers = slices.DeleteFunc(brokers, func(h *sim.Host) bool { return !c.uses(k, h) })
	}
	switch {
	case now == k.succeeded && len(brokers) == 0: // the leader has failed since
		return "connected", k.brokers
	case now == k.succeeded:
		return "connected", brokers
	case k.rejected > k.succeeded && now-k.rejected < sim.Second:
		return k.rejection, nil
	case len(brokers) == 0:
		return "looking", nil
	case now-max(k.succeeded, c.times[0]) < waitingAfter || !c.pending(i):
		return "connected", brokers
	}
	return "waiting", brokers
}

func connectedBrokers(client *sim.Host) (brokers []*sim.Host) {
	client.Peers(func(h *sim.Host) {
		if isBroker(h) && !slices.Contains(brokers, h) {
			brokers = append(brokers, h)
		}
	})
	slices.SortFunc(brokers, func(a, b *sim.Host) int { return cmp.Compare(a.ID, b.ID) })
	return brokers
}

// uses reports whether a broker acts as the leader of a partition that the client has just written or read. For a
// client that did neither, the brokers of the last sample count, or else the leaders of all its partitions.
func (c *clients) uses(k *client, broker *sim.Host) bool {
	was := slices.Contains(k.brokers, broker)
	if len(k.used) > 0 {
		return slices.ContainsFunc(k.used, func(partition uint32) bool {
			// Of two leaders, a client stays with the one that it used before.
			for _, h := range k.brokers {
				if r := c.replicaOn(int(partition), h); r != nil && r.leads() {
					return h == broker
				}
			}
			return c.leaders[partition] == broker
		})
	}
	if len(k.brokers) > 0 {
		return was
	}
	for partition, leader := range c.leaders {
		if leader == broker && slices.Contains(k.streams, c.h.Parts()[partition].Stream) {
			return true
		}
	}
	return false
}

// leads reports whether a replica acts as leader at the last sample.
func (r *replica) leads() bool { return len(r.leading) > 0 && r.leading[len(r.leading)-1].to < 0 }

// pending reports whether a client waits for an acknowledgement or for messages.
func (c *clients) pending(i int) bool {
	if i >= len(c.h.Producers) {
		return c.h.Unreceived() > 0
	}
	sends := c.h.Sends(i)
	return len(sends) > 0 && sends[len(sends)-1].Outcome() == models.Pending
}

// set records the state and the brokers from now on.
func (a *activity) set(r *Run, now sim.Time, state string, brokers []*sim.Host) {
	if state == a.state && slices.Equal(brokers, a.brokers) {
		return
	}
	if now > a.since {
		a.spans = append(a.spans, a.current(r, r.seconds(now))...)
	}
	a.state, a.brokers, a.since = state, brokers, now
}

// current returns the present state up to a time, with one span for each broker.
func (a *activity) current(r *Run, to result.Number) (spans []result.PictureSpan) {
	span := result.PictureSpan{From: r.seconds(a.since), To: to, State: a.state}
	if len(a.brokers) == 0 && a.state != "" {
		spans = append(spans, span)
	}
	for _, h := range a.brokers {
		span.At = h.Name
		spans = append(spans, span)
	}
	return spans
}

// result returns the clients that ran.
func (c *clients) result() []result.PictureClient {
	out := []result.PictureClient{}
	for i, k := range c.list {
		if !k.ran {
			continue
		}
		p := result.PictureClient{
			Host: k.host.Name, Does: "writes", Streams: []string{},
			Spans: append(k.spans, k.current(&c.Run, c.seconds(c.now()))...),
		}
		for _, s := range k.streams {
			p.Streams = append(p.Streams, c.h.Streams[s].Name)
		}
		if n := i - len(c.h.Producers); n >= 0 {
			p.Does, p.Group = "reads", c.h.Groups[c.h.Consumers[n].Group].Name
		} else if cluster, ok := c.Cluster.(models.Exchanging); ok {
			p.Exchange = exchange(cluster.ExchangeOf(i))
		}
		for partition, history := range k.assigned {
			for _, period := range history {
				span := period.span(&c.Run, "assigned")
				span.Stream = c.h.Parts()[partition].Name
				if period.value != k.host {
					span.At = period.value.Name
				}
				p.Assignments = append(p.Assignments, span)
			}
		}
		out = append(out, p)
	}
	return out
}

func exchange(x models.Exchange) *result.PictureExchange {
	out := &result.PictureExchange{Name: x.Name, Type: x.Type, RoutingKey: x.RoutingKey}
	for _, b := range x.Bindings {
		out.Bindings = append(out.Bindings, result.PictureBinding{Key: b.Key, Queue: b.Queue, Matches: b.Matches})
	}
	return out
}
