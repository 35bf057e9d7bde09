package runner

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file counts what replicas owe: the messages that were acknowledged in the window, and that they have not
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

// countStored returns the messages that each replica has stored since a reading, if it ran both then and at the end of the metered time.
func (x *execution) countStored(from replicaStates, acked []int64) map[replicaID]int64 {
	to, mostEntries := x.metering.to, make([]int64, len(acked))
	for id, before := range from { //mqsim:unordered a maximum
		mostEntries[id.part] = max(mostEntries[id.part], to[id].Entries-before.Entries)
	}

	stored := map[replicaID]int64{}
	for id, before := range from { //mqsim:unordered fills a map
		switch after, runs := to[id]; {
		case !runs:
		case !after.Queue:
			stored[id] = max(0, after.End-before.End)
		case mostEntries[id.part] > 0: // a queue's depth does not count what it stored, but its Raft log does
			stored[id] = acked[id.part] * max(0, after.Entries-before.Entries) / mostEntries[id.part]
		default: // a classic queue confirms only what all mirrors have
			stored[id] = acked[id.part]
		}
	}
	return stored
}

// lagSwing is how much the lag of a replica that keeps up can vary: RocketMQ's master sleeps for 100 ms between its transfers.
const lagSwing = 150 * sim.Millisecond

// measureUnreplicated returns the percentage of the throughput by which the slowest replica of each partition has fallen behind its
// leader, since a fault last began or ended. One that has stored nothing is cut off or frozen, and counts as little as one that is down.
func (x *execution) measureUnreplicated() result.Number {
	if x.metering.lately == nil {
		return 0
	}

	m, acked := &x.metering, x.countAcked()
	stored, leaders := x.countStored(m.lately, acked), make([]int64, len(acked))
	for id, messages := range stored { //mqsim:unordered a partition has one leader
		if m.to[id].Leads {
			leaders[id.part] = messages
		}
	}

	behind := make([]int64, len(acked))
	for id, messages := range stored { //mqsim:unordered a maximum
		if lacks := leaders[id.part] - messages - 1; messages > 0 && lacks > 0 { // one message can be on its way
			behind[id.part] = max(behind[id.part], acked[id.part]*lacks/leaders[id.part])
		}
	}

	var all, lacking int64
	for part, n := range acked {
		all, lacking = all+n, lacking+behind[part]
	}
	if lacking == 0 {
		return 0
	}

	// Replicas store in batches, so even one for which every send waits swings by the sends in flight.
	share, swing := result.Percent(lacking, all), lagSwing+(m.last.At-m.first.At)*sim.Time(m.inFlight)/sim.Time(all)
	if share <= result.Percent(int64(swing), int64(max(1, m.period))) {
		return 0
	}
	return share
}

// countOwed returns the bytes of message bodies by which each host fell behind in the metered time, and those that all hosts stored.
func (x *execution) countOwed() (owed map[string]int64, stored int64) {
	h, acked := x.driver.History(), x.countAcked()
	owed = map[string]int64{}
	for id, messages := range x.countStored(x.metering.from, acked) { //mqsim:unordered sums of integers
		size := int64(h.Streams[x.metering.to[id].Stream].MessageSize)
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
