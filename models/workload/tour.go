package workload

import "slices"

// scatters reports whether the producer's library draws a random partition for each batch.
func (p *producer) scatters() bool { return p.buffers() && !p.apart }

// Scatters reports whether all producers of a stream draw its partitions at random. Over a long time, those that have a
// leader then get equal shares.
func (d *Driver) Scatters(stream int) bool {
	return !slices.ContainsFunc(d.producers, func(p *producer) bool { return p.spec.Stream == stream && !p.scatters() })
}

// Tour makes the next messages of a stream's scattering producers go to the given partitions, one to each. It replaces
// an earlier tour.
func (d *Driver) Tour(stream int, partitions []int32) {
	guides := slices.DeleteFunc(slices.Clone(d.producers), func(p *producer) bool { return p.spec.Stream != stream || !p.scatters() })
	for i, p := range guides {
		p.tour = partitions[i*len(partitions)/len(guides) : (i+1)*len(partitions)/len(guides)]
	}
}

// Touring reports whether a partition of a tour has not had its message yet.
func (d *Driver) Touring() bool {
	return slices.ContainsFunc(d.producers, func(p *producer) bool { return len(p.tour) > 0 })
}
