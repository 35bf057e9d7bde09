package runner

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file counts what replicas owe their disks: the messages that were acknowledged in the window, and that they have not
// stored. Without those, a cluster would seem the faster the further its followers fall behind.

// replicaID identifies the replica of a partition on a host.
type replicaID struct {
	part uint32
	host *sim.Host
}

// replicaStates are the running replicas at a moment.
type replicaStates map[replicaID]models.Holding

func (x *execution) readReplicas() replicaStates {
	states := replicaStates{}
	x.holdings(func(part uint32, replica models.Holding) { states[replicaID{part, replica.Host}] = replica })
	return states
}

// countAcked returns the messages of each partition that the window's throughput amounts to in the metered time, which can
// begin a step later than the window. Delayed messages do not count, because they reach their partition only when they are due.
func (x *execution) countAcked() []int64 {
	h, end := x.driver.History(), x.metering.last.At-x.origin
	acked := make([]int64, len(h.Parts()))
	for _, id := range h.Acked {
		if s := h.Send(id); s.Done >= x.load.Warmup && s.Done < end && s.Part < uint32(len(acked)) && h.Producers[id.Producer()].Deferral == 0 {
			acked[s.Part]++
		}
	}

	metered := result.Percent(int64(x.metering.last.At-x.metering.first.At), int64(max(1, end-x.load.Warmup)))
	for part, n := range acked {
		acked[part] = result.Int(n).Share(metered).Whole()
	}
	return acked
}

// countOwed returns the bytes of message bodies by which each host fell behind in the metered time, and those that all hosts
// stored. It counts the replicas that ran at both ends.
func (x *execution) countOwed() (owed map[string]int64, stored int64) {
	h, acked, from, to := x.driver.History(), x.countAcked(), x.metering.from, x.metering.to
	mostEntries := make([]int64, len(acked))
	for id, before := range from { //mqsim:unordered a maximum
		mostEntries[id.part] = max(mostEntries[id.part], to[id].Entries-before.Entries)
	}

	owed = map[string]int64{}
	for id, before := range from { //mqsim:unordered sums of integers
		after, runs := to[id]
		if !runs {
			continue
		}

		messages := max(0, after.End-before.End)
		if after.Queue { // its depth does not count what it stored; a classic queue confirms only what all mirrors have
			messages = acked[id.part]
			if most := mostEntries[id.part]; most > 0 {
				messages = messages * max(0, after.Entries-before.Entries) / most
			}
		}
		size := int64(h.Streams[after.Stream].MessageSize)
		owed[id.host.Name] += (acked[id.part] - messages) * size
		stored += messages * size
	}
	return owed, stored
}

// addOwed adds what its replicas owe to the demand on each disk that has no room for it. A byte that is owed costs as much as
// one that was stored, with its headers, indexes and compression.
func (x *execution) addOwed(resources result.Resources) {
	owed, stored := x.countOwed()
	if stored == 0 {
		return
	}

	var demand result.Number
	for _, r := range resources {
		if _, holds := owed[r.Host]; holds && r.Kind == result.Disk {
			demand += result.Int(r.Demand)
		}
	}

	for i, r := range resources {
		if r.Kind != result.Disk || r.Capacity == 0 || owed[r.Host] <= 0 {
			continue
		}
		if needed := r.Demand + demand.Share(result.Percent(owed[r.Host], stored)).Whole(); needed > r.Capacity {
			resources[i].Demand = needed
		}
	}
}
