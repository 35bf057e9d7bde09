package harm

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Faults has the periods, on the clock of the trace, in which faults impaired the links and disks of brokers.
type Faults struct {
	brokers    []*sim.Host
	cuts, slow map[link][]Share
	diskErrors map[*sim.Host][]Share
}

// link leads from any host to a broker.
type link struct{ from, broker *sim.Host }

// Watch records the faults of a world from now on. Its servers must exist.
func Watch(w *sim.World) *Faults {
	f := &Faults{cuts: map[link][]Share{}, slow: map[link][]Share{}, diskErrors: map[*sim.Host][]Share{}}
	for _, h := range w.Hosts {
		if h.Service(models.ServerService) != nil {
			f.brokers = append(f.brokers, h)
		}
	}
	w.OnEmit(func(e sim.DomainEvent) {
		if e.Kind == "fault-start" || e.Kind == "fault-end" {
			f.note(w.Hosts, e.At)
		}
	})
	return f
}

func (f *Faults) note(hosts []*sim.Host, at sim.Time) {
	for _, broker := range f.brokers {
		disk := blocker.Disk(broker)
		record(f.diskErrors, broker, disk, disk.Kind == blocker.DiskFailed, at)
		for _, h := range hosts {
			class := sim.PortClient
			if h.Service(models.ServerService) != nil {
				class = sim.PortReplication
			}
			slow := blocker.Impaired(h, broker, class)
			record(f.slow, link{h, broker}, slow, slow.Found(), at)
			record(f.cuts, link{h, broker}, ruleSeparated.At(broker, h, broker), !blocker.Reachable(h, broker, class), at)
		}
	}
}

// record notes whether a cause holds from a time on.
func record[K comparable](periods map[K][]Share, k K, c blocker.Cause, holds bool, at sim.Time) {
	if list := periods[k]; len(list) > 0 && list[len(list)-1].To == workload.Never {
		if holds && list[len(list)-1].Cause == c {
			return
		}
		list[len(list)-1].To = at
	}
	if holds {
		periods[k] = append(periods[k], Share{Cause: c, From: at, To: workload.Never})
	}
}
