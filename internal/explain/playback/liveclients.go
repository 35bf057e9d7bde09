package playback

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// ExternalClient is a real client's use of one stream.
type ExternalClient struct {
	Host   *sim.Host
	Writes bool // otherwise it reads
	Here   bool // it has a connection
	Stream int
	Group  string
	// Waits is the due time of its oldest unanswered message, relative to the start of the load; -1 if it has none.
	Waits sim.Time
}

// liveClient is an external client as a producer, or as a member of one group.
type liveClient struct {
	ExternalClient
	streams []int
	left    sim.Time // when it was first seen without a connection; 0 while it has one
	activity
}

// maxLiveClients is how many producers, and how many consumers, a picture shows.
const maxLiveClients = 16

func (l *LiveRecorder) sampleClients(g Gateway, from sim.Time) {
	for _, k := range l.clients {
		k.streams, k.Here, k.Waits = k.streams[:0], false, -1
	}
	g.Clients(func(c ExternalClient) {
		i := slices.IndexFunc(l.clients, func(k *liveClient) bool {
			return k.Host == c.Host && k.Writes == c.Writes && k.Group == c.Group
		})
		if i < 0 {
			if !c.Here {
				return
			}
			i, l.clients = len(l.clients), append(l.clients, &liveClient{ExternalClient: c})
		}
		k := l.clients[i]
		k.streams, k.Here = append(k.streams, c.Stream), c.Here
		if c.Waits >= 0 && (k.Waits < 0 || c.Waits < k.Waits) {
			k.Waits = c.Waits
		}
	})
	for _, k := range l.clients {
		state, brokers := l.stateOf(k)
		k.set(&l.Run, l.now(), state, brokers)
		if k.Here {
			k.left = 0
		} else if k.left == 0 {
			k.left = l.now()
		}
	}
	l.clients = slices.DeleteFunc(l.clients, func(k *liveClient) bool { return k.left > 0 && k.left <= from })
}

// stateOf returns the state of a client, and the brokers that it uses.
func (l *LiveRecorder) stateOf(k *liveClient) (state string, brokers []*sim.Host) {
	if !k.Here {
		return "down", nil
	}
	brokers = slices.DeleteFunc(connectedBrokers(k.Host), func(h *sim.Host) bool {
		for i, p := range l.partitions {
			if l.leaders[i] == h && slices.Contains(k.streams, p.stream) {
				return false
			}
		}
		return !l.proxied()
	})
	switch {
	case len(brokers) == 0:
		return "looking", nil
	case !l.servesAny(brokers, k.Host) || (k.Waits >= 0 && l.now()-l.Origin-k.Waits > waitingAfter):
		return "waiting", brokers
	}
	return "connected", brokers
}

// servesAny reports whether one of the hosts runs a broker that the client can reach.
func (r *Run) servesAny(hosts []*sim.Host, client *sim.Host) bool {
	return slices.ContainsFunc(hosts, func(h *sim.Host) bool {
		s := h.Service(models.ServerService)
		return s != nil && h.Up && s.Running() && !s.Paused() &&
			!r.World.Net.WouldDrop(client, h, sim.PortClient) && !r.World.Net.WouldDrop(h, client, sim.PortClient)
	})
}

// clientList returns the clients. If there are too many, it prefers those that are connected, and then the newest.
func (l *LiveRecorder) clientList(from sim.Time) []result.PictureClient {
	out, listed := []result.PictureClient{}, map[bool]int{}
	for _, connected := range []bool{true, false} {
		for _, k := range slices.Backward(l.clients) {
			if k.Here != connected || listed[k.Writes] == maxLiveClients {
				continue
			}
			listed[k.Writes]++
			c := result.PictureClient{Host: k.Host.Name, Does: "reads", Group: k.Group, Streams: []string{}}
			if k.Writes {
				c.Does = "writes"
			}
			for i, p := range l.partitions {
				if slices.Contains(k.streams, p.stream) && i < maxPartitions {
					c.Streams = append(c.Streams, p.Partition)
				}
			}
			k.spans = slices.DeleteFunc(k.spans, func(s result.PictureSpan) bool { return s.To <= l.seconds(from) })
			c.Spans = slices.Concat(k.spans, k.current(&l.Run, result.Never))
			out = append(out, c)
		}
	}
	slices.Reverse(out)
	return out
}
