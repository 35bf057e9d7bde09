package capacity

import (
	"cmp"
	"context"
	"slices"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/sim"
)

// Brokers are tried as the one that fails until there have been maxCandidates, or they have cost candidateEvents.
const (
	maxCandidates   = 9
	candidateEvents = 600_000
)

// failoverTimes are tried in turn. The first outlasts the default session timeouts and route refreshes.
var failoverTimes = []sim.Time{sim.Minute, 6 * sim.Minute}

// lightRate is a rate that a cluster of some capacity sustains after any failure that it survives.
func lightRate(capacity float64) float64 { return round(max(lowestRate, min(capacity/10, 200))) }

// failures returns the worst of each kind that listFailures gives.
func (c *cluster) failures(ctx context.Context, healthy *runner.Measurement, capacity float64) (worst []*search, err error) {
	for _, candidates := range c.listFailures(healthy, capacity) {
		s, err := worstOf(ctx, candidates, lightRate(capacity))
		if err != nil {
			return nil, err
		}
		worst = append(worst, s)
	}
	return worst, nil
}

// listFailures returns the searches for the loss of a broker, and those for the loss of a zone if there are zones. It returns
// none if the healthy cluster has no capacity.
func (c *cluster) listFailures(healthy *runner.Measurement, capacity float64) [][]*search {
	var zones []*search
	for _, zone := range c.sys.ZoneNames() {
		down := slices.DeleteFunc(slices.Clone(c.sys.Hosts), func(host string) bool { return c.sys.ZoneOf(host) != zone })
		zones = append(zones, &search{cluster: c, failure: zoneDown, zone: zone, down: down})
	}
	return slices.DeleteFunc([][]*search{c.listBrokerFailures(healthy), zones}, func(kind []*search) bool { return len(kind) == 0 || capacity == 0 })
}

// chooseFailure returns the worst of some failures of the healthy cluster that s has measured, and the rate at which to begin its search.
func (s *search) chooseFailure(ctx context.Context, candidates []*search) (worst *search, guess float64, err error) {
	worst, err = worstOf(ctx, candidates, lightRate(s.rate()))
	if err == nil {
		guess, err = worst.guessAfterFailure(ctx, s.rate())
	}
	return worst, guess, err
}

// listBrokerFailures returns a search for the loss of each candidate, the one with the most leaders first.
func (c *cluster) listBrokerFailures(healthy *runner.Measurement) (list []*search) {
	names := slices.Clone(healthy.Brokers)
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Compare(placementOf(healthy, b).leads, placementOf(healthy, a).leads)
	})

	for _, name := range names[:min(len(names), maxCandidates)] {
		list = append(list, &search{cluster: c, failure: brokerDown, down: []string{name}})
	}
	return list
}

// worstOf runs failures under a light load. It returns the first that is an outage, or else the first of those that leave
// one broker with the largest share of the leaders.
func worstOf(ctx context.Context, candidates []*search, light float64) (*search, error) {
	var events uint64
	for n, s := range candidates {
		if s.failure == brokerDown && events > candidateEvents { // any zone may hold a majority of the controllers
			candidates = candidates[:n]
			break
		}
		for i := 0; i < len(failoverTimes) && s.best == nil; i++ {
			s.failover, s.trials, s.above = failoverTimes[i], nil, nil
			if err := s.try(ctx, light); err != nil {
				return nil, err
			}
		}
		s.outage = s.best == nil
		if s.outage {
			return s, nil
		}
		events += s.best.Events
	}
	worst := slices.MaxFunc(candidates, func(a, b *search) int { return cmp.Compare(a.best.skew(), b.best.skew()) })
	worst.among = len(candidates)
	return worst, nil
}

// countOffline returns how many partitions could be neither written nor read at the highest sustained rate. A RocketMQ queue without a
// master is not offline while a slave runs: consumers read from that, and producers use the queues of the other groups.
func (s *search) countOffline() (n int) {
	if s.best == nil {
		return 0
	}
	for _, p := range s.best.Partitions {
		isReadable := s.sys.Model == "rocketmq" && len(p.Replicas) > 0
		if p.Leader == "" && !isReadable {
			n++
		}
	}
	return n
}

// skew is the largest share of the leaders that one broker has.
func (t *trial) skew() (most float64) {
	for _, broker := range t.Brokers {
		p := placementOf(t.Measurement, broker)
		most = max(most, float64(p.leads)/float64(max(1, p.led)))
	}
	return most
}

// placement counts the partitions that have a leader.
type placement struct {
	leads, holds  int // of one host
	led, replicas int // of the cluster
}

func placementOf(m *runner.Measurement, host string) (p placement) {
	for _, part := range m.Partitions {
		if part.Leader == "" {
			continue
		}
		p.led++
		p.replicas += len(part.Replicas)
		if part.Leader == host {
			p.leads++
		}
		if slices.Contains(part.Replicas, host) {
			p.holds++
		}
	}
	return p
}
