package blocker

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// zoneLink returns what slows the link between the zones of two hosts.
func zoneLink(a, b *sim.Host) Blocker {
	latency, there := a.W.Net.BetweenZones(a, b)
	_, back := a.W.Net.BetweenZones(b, a)
	switch {
	case max(there, back) >= minLatency:
		return New(SlowNetwork, b, "the link between zones %s and %s is saturated", min(a.Zone, b.Zone), max(a.Zone, b.Zone))
	case 2*latency >= minLatency:
		return New(SlowNetwork, b, "each round trip between zones %s and %s takes %s",
			min(a.Zone, b.Zone), max(a.Zone, b.Zone), Duration(2*latency)).costing(2 * latency)
	}
	return Blocker{}
}

// InZone adds to the text that several failed hosts share a zone, if they do.
func (b Blocker) InZone(w *sim.World, failed []string) Blocker {
	if len(failed) < 2 {
		return b
	}
	zone := w.HostNamed(failed[0]).Zone
	if zone == "" || slices.ContainsFunc(failed, func(host string) bool { return w.HostNamed(host).Zone != zone }) {
		return b
	}
	return b.Within("%s (all in zone %s)", zone)
}
