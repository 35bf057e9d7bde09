package random

import (
	"cmp"
	"slices"
)

// zones spreads some clusters over zones, with links between them, clients in them and the failure of one.
func (w *wide) zones() {
	p := w.p
	if !w.chance(1, 6) {
		return
	}
	if names := w.pick("[a, b]", "[a, b, c]", "[a, b, c]"); w.chance(1, 2) {
		p.put("", "zones", names)
	} else {
		p.Keys = append(p.Keys, Pair{"zones", names})
	}
	w.sometimes(&p.Keys, 2, "network", "{betweenZones: {latency: 2ms, jitter: 1ms}}",
		"{betweenZones: {bandwidth: 5MB}, links: [{between: [a, b], latency: 30ms}]}")
	for _, s := range p.Streams {
		for _, groups := range [][][]Pair{s.Producers, s.Consumers} {
			for i := range groups {
				w.sometimes(&groups[i], 2, "zone", "a", "b")
			}
		}
	}
	if len(w.d.Faults) == 0 && w.chance(1, 2) {
		p.Faults = append(p.Faults, Fault{
			Action: w.pick("kill", "power-loss", "partition"), At: w.moment(), Length: w.between(2000, 20_000),
			Keys: []Pair{{"selector", w.pick("zone(a)", "zone(b)")}},
		})
	}
}

// hazards adds poison messages, load balancers, rolling deployments and routine operations to some scenarios.
func (w *wide) hazards() {
	p := w.p
	first := &p.Streams[0]
	w.sometimes(&first.Producers[0], 15, "idleTimeout", "3s", "20s")
	operate := func(verb string, keys ...Pair) {
		p.Operations = append(p.Operations, Operation{Do: verb, At: w.moment(), Keys: keys})
	}
	if len(first.Consumers) > 0 {
		keys := &first.Consumers[0]
		w.sometimes(keys, 20, "idleTimeout", "10s", "20s") // longer than a first rebalance
		// Without a processing time, a requeue loop would be most of the cost of a run.
		if w.sometimes(keys, 12, "poison", "2%", "[p0-3]") && valueOf(*keys, "process") == "" {
			*keys = withPair(*keys, "process", "20ms")
		}
		if w.chance(1, 15) {
			operate("restart-client", Pair{"selector", "consumers"}, Pair{"took", w.pick("0s", "2s")}, Pair{"pause", "3s"})
		}
	}
	if p.Model == "kafka" && w.chance(1, 10) {
		operate("add-partitions", Pair{"topic", "t0"}, Pair{"partitions", w.pick("4", "6")})
		p.put("producer", "metadata.max.age.ms", "3000")
		p.put("consumer", "metadata.max.age.ms", w.pick("3000", "20000"))
	}
	if p.Model == "rocketmq" && w.chance(1, 10) {
		operate("add-partitions", Pair{"topic", "t0"}, Pair{"partitions", w.pick("4", "6")})
		p.put("producer", "pollNameServerInterval", "3000")
	}
	for i, o := range p.Operations {
		if o.Do == "reassign" {
			w.sometimes(&p.Operations[i].Keys, 2, "throttle", "5kB", "1MB")
		}
	}
	slices.SortStableFunc(p.Operations, func(a, b Operation) int { return cmp.Compare(a.At, b.At) })
}
