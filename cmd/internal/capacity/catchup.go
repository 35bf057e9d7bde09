package capacity

import (
	"math"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// absence is the seconds for which a broker was away.
const absence = 600

// CatchUp is how long a broker needs to copy what it missed in ten minutes, while the load goes on. It is the
// backlog divided by the spare bandwidth, and so a lower bound.
type CatchUp struct {
	Host    string        `json:"host,omitempty"`
	Backlog int64         `json:"backlog_bytes"`
	Time    result.Number `json:"seconds"` // null: never
	Basis   Basis         `json:"basis"`
	Why     i18n.Text     `json:"why"`
}

// catchUp derives the catch-up at a rate from the runs at capacity. It returns nil if these cannot tell.
func (c *cluster) catchUp(healthy *trial, down *search, rate float64) *CatchUp {
	replicated := slices.DeleteFunc(slices.Clone(healthy.Partitions), func(p runner.Partition) bool { return len(p.Replicas) < 2 })
	switch {
	case len(replicated) == 0:
		return &CatchUp{Basis: byCalculation, Why: i18n.T("Nothing is replicated, so a returning broker has nothing to copy.")}
	case rate > healthy.offered:
		return &CatchUp{Basis: byCalculation, Time: result.Never, Why: i18n.T("Even the healthy cluster does not sustain the scenario's rate.")}
	case c.load.Consumers > 0 && !slices.ContainsFunc(replicated, func(p runner.Partition) bool { return p.Growth > 0 }):
		return &CatchUp{Basis: byCalculation, Why: i18n.T("Queues delete consumed messages, so a returning node has no backlog to copy while consumers keep up.")}
	}
	if down.best != nil {
		if out := c.catchUpOf(down.down[0], healthy, down.best, rate); out != nil {
			return out
		}
	}
	// Nothing is written in the place of that broker, as with a RocketMQ master. The absence of a mere follower moves no load.
	for _, host := range healthy.Brokers {
		if p := placementOf(healthy.Measurement, host); p.leads == 0 && p.holds > 0 {
			return c.catchUpOf(host, healthy, healthy, rate)
		}
	}
	return nil
}

// stored is the bytes of message bodies per second that a host appends to its logs.
func (t *trial) stored(host string) (bytes float64) {
	for _, p := range t.Partitions {
		if slices.Contains(p.Replicas, host) {
			bytes += p.Growth
		}
	}
	return bytes
}

// resource returns a link or the busiest disk of a host. An idle one limits nothing.
func (t *trial) resource(host string, kind result.ResourceKind) result.Resource {
	if i := slices.IndexFunc(t.Resources, func(r result.Resource) bool { return r.Host == host && r.Kind == kind }); i >= 0 {
		return t.Resources[i]
	}
	return result.Resource{Capacity: math.MaxInt64}
}

// catchUpOf returns the catch-up of a host from the leaders that the trial away has, or nil if it misses nothing.
func (c *cluster) catchUpOf(host string, healthy, away *trial, rate float64) *CatchUp {
	spec, scale := c.sc.Config(c.sys).Host, rate/away.offered
	link, disk, disks := healthy.resource(host, result.NetworkIn), healthy.resource(host, result.Disk), float64(max(1, spec.Disks))
	// Headers are copied too. The disk also has indexes, and the link requests, so the smaller figure is the closer one.
	overhead := max(1, min(float64(disk.Demand)*disks, float64(link.Demand))/max(1, healthy.stored(host)))
	missed, from := 0.0, map[string]float64{} // bytes per second, in all and by leader
	for i, p := range away.Partitions {
		if slices.Contains(healthy.Partitions[i].Replicas, host) {
			flow := float64(p.Growth * overhead * scale)
			missed, from[p.Leader] = missed+flow, from[p.Leader]+flow
		}
	}
	if missed <= 0 {
		return nil
	}
	var limit result.Resource
	var seconds float64
	pass := func(r result.Resource, flow, demand float64) {
		if took := flow * absence / max(0, float64(r.Capacity)-demand); flow > 0 && took > seconds {
			limit, seconds = r, took
		}
	}
	pass(link, missed, missed)
	pass(disk, missed/disks, missed/disks)
	for _, peer := range away.Brokers {
		link, disk := away.resource(peer, result.NetworkOut), away.resource(peer, result.Disk)
		demand := float64(float64(link.Demand) * scale)
		if away != healthy { // new messages go to one more follower
			demand += from[peer]
		}
		pass(link, from[peer], demand)
		if written := away.stored(peer) * overhead * scale * absence; written > float64(spec.Memory) { // the rest has left the page cache
			pass(disk, from[peer]*(1-float64(spec.Memory)/written)/disks, float64(disk.Demand)*scale)
		}
	}
	out := &CatchUp{Host: host, Backlog: int64(round(missed * absence)), Basis: byCalculation, Time: result.Never}
	if math.IsInf(seconds, 1) {
		out.Why = i18n.Textf("After 10 minutes away, %s cannot catch up without slowing the clients: the %s has no bandwidth to spare.", host, limit.Label())
		return out
	}
	out.Time = number(round(seconds))
	out.Why = i18n.Textf("After 10 minutes away, %s needs at least %s to copy %s MB, limited by the %s (derived).",
		host, span(seconds), megabytes(float64(out.Backlog)), limit.Label())
	return out
}
