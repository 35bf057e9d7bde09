package blocker

import (
	"slices"

	"github.com/mqsim/mqsim/sim"
)

// zoneLink returns what slows the link between the zones of two hosts.
func zoneLink(a, b *sim.Host) Cause {
	latency, there := a.W.Net.BetweenZones(a, b)
	_, back := a.W.Net.BetweenZones(b, a)
	switch {
	case max(there, back) >= minLatency:
		return ruleZoneLinkSaturated.At(b, min(a.Zone, b.Zone), max(a.Zone, b.Zone))
	case 2*latency >= minLatency:
		return ruleZoneLatency.At(b, min(a.Zone, b.Zone), max(a.Zone, b.Zone), 2*latency).costing(2 * latency)
	}
	return Cause{}
}

// InZone adds to the text that several failed hosts share a zone, if they do.
func (c Cause) InZone(w *sim.World, failed []string) Cause {
	if len(failed) < 2 {
		return c
	}
	zone := w.HostNamed(failed[0]).Zone
	if zone == "" || slices.ContainsFunc(failed, func(host string) bool { return w.HostNamed(host).Zone != zone }) {
		return c
	}
	return ruleSameZone.Because(c, zone)
}
