package kafka

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

var _ gateway.Watched = (*Gateway)(nil)

// Work visits what each client does, in order of their coming.
func (g *Gateway) Work(visit func(gateway.Work)) {
	for _, m := range g.account.makers {
		waits := sim.Time(-1)
		for i := len(m.batches) - 1; i >= max(0, len(m.batches)-remembered); i-- {
			if m.batches[i].done == workload.Never {
				waits = m.batches[i].due
			}
		}
		visit(gateway.Work{Client: m.client, Writes: true, Stream: m.stream, Waits: waits})
	}
	g.eachRead(func(k *gateway.Client, tp wire.TopicPartition, stream int, _ int64) {
		visit(gateway.Work{Client: k, Stream: stream, Group: g.account.reading(k, tp).reader.Group, Waits: -1})
	})
}

// Positions visits how far each group has read: up to where its clients ask for what follows.
func (g *Gateway) Positions(visit func(gateway.Position)) {
	g.eachRead(func(k *gateway.Client, tp wire.TopicPartition, stream int, next int64) {
		visit(gateway.Position{Group: g.account.reading(k, tp).reader.Group, Stream: stream, Partition: tp.Partition, Next: next})
	})
}

// eachRead visits what clients read.
func (g *Gateway) eachRead(visit func(k *gateway.Client, tp wire.TopicPartition, stream int, next int64)) {
	clients := slices.SortedFunc(maps.Keys(g.account.clients), func(a, b *gateway.Client) int {
		return cmp.Or(cmp.Compare(a.Came, b.Came), cmp.Compare(a.Name, b.Name))
	})
	for _, k := range clients {
		from := g.account.clients[k].partitions
		for _, tp := range slices.SortedFunc(maps.Keys(from), comparePartitions) {
			if at := from[tp]; at.reader != nil {
				visit(k, tp, at.reader.Stream, at.from)
			}
		}
	}
}
