package capacity

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file has the load that every command assumes where the files state none. The light load of an imported scenario only keeps its
// runs quick, and would measure its single producer. In its place, all partitions get equal shares, from clients that are not the limit.
//
// If the files name no topics or queues, capacity and compare run the same probes. Otherwise they divide the replicas and clients differently,
// and usually agree within Failure.noise. They can differ by more where the imported scenario is incomplete: it has at most 12 kinds of
// topics or queues, and a stream that stands for more partitions than it has is measured without its assignment.

const (
	// firstClients is the number of producers, and of consumers in each group, with which an assumed load begins.
	firstClients = 12
	// mostClients bounds their doubling, which ends once it gains less than clientGain.
	mostClients, clientGain = 200, 1.15
)

// assumeLoad returns the system of a scenario with the load that is measured: its own, unless that is a guess.
func (c *cluster) assumeLoad(sc *scenarios.Scenario, written *scenarios.System) *scenarios.System {
	if !sc.Assumed.Load {
		return written
	}

	sys := *written
	sys.Streams = slices.Clone(sys.Streams)
	weights := c.stated.Weights
	if weights == nil {
		weights = expand(&sys, sc.StandsFor(written))
	}
	for i, weight := range weights {
		weigh(&sys.Streams[i], weight)
		sys.Streams[i].MessageSize = cmp.Or(c.stated.MessageSize, sys.Streams[i].MessageSize)
	}

	producers, consumers := sc.AssumesClients()
	guess := max(firstClients, c.clients)
	if consumers {
		spreadConsumers(&sys, cmp.Or(c.stated.Consumers, guess))
	}
	if producers {
		spreadProducers(&sys, cmp.Or(c.stated.Producers, guess))
	}
	return &sys
}

// expand gives the streams the partitions that they stand for, or equal parts of them if a system cannot have all, and returns their weights.
// If none that has producers stands for any, they stand for themselves.
func expand(sys *scenarios.System, standsFor []int) (weights []int) {
	total, loaded := 0, 0
	for i, n := range standsFor {
		total += n
		loaded += n * len(sys.Streams[i].Producers)
	}

	for i, n := range standsFor {
		s := &sys.Streams[i]
		if loaded == 0 {
			n = s.Partitions
		}
		weights = append(weights, n)

		if total > scenarios.MaxSystemPartitions {
			n = int(int64(n) * scenarios.MaxSystemPartitions / int64(total))
		}
		if n > 0 && n != s.Partitions {
			s.Partitions, s.Assignment = n, nil
		}
	}
	return weights
}

// weigh has the producers of a stream send as many messages per second as its weight, in their own proportions. Only the streams' proportions count.
func weigh(s *models.Stream, weight int) {
	own := (&scenarios.System{Streams: []models.Stream{*s}}).PeakLoad()
	s.Producers, s.Consumers = slices.Clone(s.Producers), slices.Clone(s.Consumers)
	for k := range s.Producers {
		g := &s.Producers[k]
		g.Rate = []models.RateStep{{Milli: int64(math.Round(1000 * float64(weight) * own.Share(g)))}}
	}
	if weight == 0 {
		s.Producers, s.Consumers = nil, nil
	}
}

// countClients returns the part of some clients that a group of producers gets by its share of the load.
func countClients(load scenarios.PeakLoad, g *models.ProducerGroup, total int) int {
	return max(g.Count, int(math.Ceil(float64(total)*load.Share(g))))
}

// spreadProducers divides some producers among the streams.
func spreadProducers(sys *scenarios.System, total int) {
	load := sys.PeakLoad()
	for _, s := range sys.Streams {
		for k := range s.Producers {
			s.Producers[k].Count = countClients(load, &s.Producers[k], total)
		}
	}
}

// spreadConsumers divides some consumers for each group among the streams.
func spreadConsumers(sys *scenarios.System, total int) {
	load := sys.PeakLoad()
	for _, s := range sys.Streams {
		share := 0
		for k := range s.Producers {
			share += countClients(load, &s.Producers[k], total)
		}
		for k := range s.Consumers {
			s.Consumers[k].Count = max(s.Consumers[k].Count, share)
		}
	}
}

// findAssumedClients reports whether the number of producers, and that of consumers, is a guess.
func (c *cluster) findAssumedClients() (producers, consumers bool) {
	producers, consumers = c.sc.AssumesClients()
	return producers && c.stated.Producers == 0, consumers && c.stated.Consumers == 0
}

func (c *cluster) assumesClients() bool {
	producers, consumers := c.findAssumedClients()
	return producers || consumers
}

// saturate returns the search of the healthy cluster, and its run at the highest rate. It doubles assumed clients until they are not the limit.
func (c *cluster) saturate(ctx context.Context) (*search, *trial, error) {
	best := &search{cluster: c, failure: noFailure}
	saturated, err := best.survey(ctx, 0)

	for clients := 2 * firstClients; err == nil && c.assumesClients() && clients <= mostClients && !saturated.fillsServer(); clients *= 2 {
		crowded := *c
		crowded.clients = clients
		more := &search{cluster: crowded.of(c.sc, c.written()), failure: noFailure}
		t, err := more.survey(ctx, 0)
		if err != nil || t.Acked <= clientGain*saturated.Acked {
			return best, saturated, err
		}
		best, saturated = more, t
	}
	return best, saturated, err
}

// fillsServer reports whether a resource of a server is saturated.
func (t *trial) fillsServer() bool {
	limit, isSaturated := t.suspects().Limit()
	return isSaturated && !limit.Client
}
