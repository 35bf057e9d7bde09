package runner

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// This file derives the lasting load of links and disks. In a window of a few hundred batches, chance gives some hosts
// a third more messages than others. The window does show the bytes that each message costs a host, and the placement
// says how many messages the host gets in the long run.

// partitions returns the partitions with their growth in the long run, which is the window's multiplied by scale.
func (x *execution) partitions(w window, scale float64) []Partition {
	h := x.driver.History()
	parts := make([]Partition, len(h.Parts()))
	total, led := make([]float64, len(h.Streams)), make([]float64, len(h.Streams))
	x.holdings(func(part uint32, replica models.Holding) {
		p := &parts[part]
		p.Replicas = append(p.Replicas, replica.Host.Name)
		if replica.Leads {
			p.Leader = replica.Host.Name
		}
		if replica.Leads && !replica.Queue {
			p.Growth = w.slope(func(s probeSample) int { return int(s.ends[part]) }) * float64(h.Streams[replica.Stream].MessageSize) * scale
			total[replica.Stream] += p.Growth
			led[replica.Stream]++
		}
	})
	for stream := range h.Streams {
		if led[stream] == 0 || !x.driver.Scatters(stream) {
			continue
		}
		for i := range h.Streams[stream].Partitions {
			if p := &parts[h.Part(stream, int32(i))]; p.Leader != "" {
				p.Growth = total[stream] / led[stream]
			}
		}
	}
	return parts
}

// flow is the bytes of message bodies per second that pass one resource: in the window, and in the long run.
type flow struct{ seen, lasting float64 }

// flows returns, by host ID, what the host stores, and what it sends as a leader to followers and consumer groups.
func (x *execution) flows(w window, parts []Partition) (stored, sent []flow) {
	h, first, last := x.driver.History(), w.first(), w.last()
	seconds := float64(last.meters.At-first.meters.At) / float64(sim.Second)
	groups := make([]map[int]bool, len(h.Streams))
	for _, c := range h.Consumers {
		if groups[c.Stream] == nil {
			groups[c.Stream] = map[int]bool{}
		}
		groups[c.Stream][c.Group] = true
	}
	stored, sent = make([]flow, len(x.w.Hosts)), make([]flow, len(x.w.Hosts))
	x.holdings(func(part uint32, replica models.Holding) {
		id, p := replica.Host.ID, parts[part]
		stored[id].seen = float64(last.stored[id]-first.stored[id]) / seconds
		stored[id].lasting += p.Growth
		if replica.Leads {
			copies := float64(len(p.Replicas) - 1 + len(groups[replica.Stream]))
			sent[id].seen += float64((last.ends[part]-first.ends[part])*int64(h.Streams[replica.Stream].MessageSize)) * copies / seconds
			sent[id].lasting += float64(p.Growth * copies)
		}
	})
	return stored, sent
}

// lasting replaces the window's load of the servers' links and disks by that of the long run. It leaves a cluster alone
// that has queues, whose depth does not count their messages. Those are sent in turn, so chance plays no part.
func (x *execution) lasting(resources result.Resources, w window, parts []Partition) {
	queues := false
	x.holdings(func(_ uint32, replica models.Holding) { queues = queues || replica.Queue })
	if queues {
		return
	}
	stored, sent := x.flows(w, parts)
	for i := range resources {
		r := &resources[i]
		f := stored[x.w.HostNamed(r.Host).ID]
		if r.Kind == result.NetworkOut {
			f = sent[x.w.HostNamed(r.Host).ID]
		}
		if r.Capacity == 0 || f.seen <= 0 || f.lasting <= 0 {
			continue
		}
		r.Demand = int64(float64(r.Demand) * f.lasting / f.seen)
		if r.Kind != result.Disk {
			r.Utilization = min(result.Int(100), result.Number(float64(r.Utilization)*f.lasting/f.seen))
		}
	}
}
