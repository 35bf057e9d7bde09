package scenarios

import "slices"

// formerThreshold is the key that had the shortest outage before 0.9.0. That is now the SLO.
const formerThreshold = "outageThreshold"

// dropFormerThreshold lets a scenario with that key open.
func (o *object) dropFormerThreshold() {
	i := slices.IndexFunc(o.n.pairs, func(p pair) bool { return p.key == formerThreshold })
	if i >= 0 {
		o.d.warn(o.n.pairs[i].at, join(o.path, formerThreshold), "this key no longer has any effect; slo is the only threshold for outages")
		o.n = new(*o.n)
		o.n.pairs = slices.Delete(slices.Clone(o.n.pairs), i, i+1)
	}
}

// withFormerThreshold adds that key to those of the language, for where it is passed on until it is dropped.
func withFormerThreshold(keys []string) []string {
	return append(slices.Clip(keys), formerThreshold)
}
