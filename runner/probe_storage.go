package runner

import (
	"slices"

	"github.com/mqsim/mqsim/models/retention"
	"github.com/mqsim/mqsim/sim"
)

// This file measures how fast the logs of each broker grow.

// Storage is what a broker keeps, with the growth of each of its Logs in bytes on disk per second.
type Storage struct {
	retention.Storage // without its Host, which would keep the cluster in memory
	Name              string
	Disks             int
	Growth            []float64
}

// storageSample is the storage of the brokers at one moment.
type storageSample struct {
	brokers []retention.Storage
	bodies  []int64 // see probeSample.stored
}

func (x *execution) sampleStorage() (s storageSample) {
	if c, ok := x.cluster.(retention.Describer); ok {
		s = storageSample{c.Storage(), x.probeSample().stored}
	}
	return s
}

// overheadSince returns by which factor the messages that a host has stored since an earlier sample exceed their bodies.
func (s storageSample) overheadSince(earlier storageSample, host *sim.Host) float64 {
	written := func(s storageSample) int64 {
		if i := slices.IndexFunc(s.brokers, func(b retention.Storage) bool { return b.Host == host }); i >= 0 {
			return s.brokers[i].Written
		}
		return 0
	}

	bodies := s.bodies[host.ID] - earlier.bodies[host.ID]
	if bodies <= 0 {
		return 1
	}
	return max(1, float64(written(s)-written(earlier))/float64(bodies)) // a very short retention has already deleted some
}

// measureStorage returns the storage at the end of a probe that began with a sample.
func (x *execution) measureStorage(first storageSample, w window, parts []Partition) (all []Storage) {
	h, last := x.driver.History(), x.sampleStorage()
	growthOf := func(p retention.Partition) float64 {
		part := h.Part(p.Stream, p.Index)
		switch {
		case int(part) >= len(parts):
			return 0
		case parts[part].Growth > 0:
			return parts[part].Growth
		}
		deepening := w.slope(func(s probeSample) int { return int(s.ends[part]) }) // of a queue
		return max(0, deepening) * float64(h.Streams[p.Stream].MessageSize)
	}

	for _, broker := range last.brokers {
		s := Storage{Storage: broker, Name: broker.Host.Name, Disks: len(broker.Host.Disks)}
		s.Host = nil
		overhead := last.overheadSince(first, broker.Host)
		for _, log := range broker.Logs {
			bodies := 0.0
			for _, p := range log.Partitions {
				bodies += growthOf(p)
			}
			s.Growth = append(s.Growth, bodies*overhead)
		}
		all = append(all, s)
	}
	return all
}
