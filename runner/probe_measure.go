package runner

import (
	"slices"

	"github.com/mqsim/mqsim/internal/explain/usage"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Measurement is what a Probe saw. Rates are in messages per second.
type Measurement struct {
	Window sim.Time
	// Short says that the window had too few messages or round trips to be sure of a steady state.
	Short bool
	// Unsteady says that the window still worked off an earlier backlog when the probe had to end.
	Unsteady bool
	// Acked, Delivered and Failed are the rates of acknowledgements, deliveries to any group and failed sends.
	Acked, Delivered, Failed float64
	// Lasting is the rate of acknowledgements in the long run: the offered one, unless their backlog grows.
	Lasting float64
	// Unacked, Unconsumed and Unreplicated are the rates at which these backlogs grew; 0 if they only swung.
	Unacked, Unconsumed, Unreplicated float64
	// P50 and P99 are the latencies of acknowledgements, and EndToEnd is the p99 of deliveries; -1 without messages.
	P50, P99, EndToEnd sim.Time
	// SendDelay and DeliveryDelay are the parts of them that clients are configured to wait or work.
	SendDelay, DeliveryDelay sim.Time
	// Refusal is the error of the last failed send, and WeakStatus that of an acknowledgement without its guarantee.
	Refusal, WeakStatus string

	// Events is what the probe cost the simulator.
	Events uint64

	// Resources has the load that the links and disks of servers have at the rate Lasting, and the window's of all else.
	Resources  result.Resources
	Brokers    []string // the servers that can hold messages
	Partitions []Partition
	Storage    []Storage // at the rate Lasting
	Config     result.Config
	TraceHash  string
}

// Partition is a partition or queue at the end of a probe.
type Partition struct {
	Leader   string   // "" if it has none
	Replicas []string // those that run, the leader included
	// Growth is the bytes of message bodies per second by which it grows in the long run; 0 for a queue, which deletes consumed messages.
	Growth float64
}

// measurement evaluates the window of a probe that offered a rate.
func (x *execution) measurement(w window, offered float64) *Measurement {
	h, first, last := x.driver.History(), w.first(), w.last()
	m := &Measurement{
		Window: w.length(), Short: w.short, Unsteady: w.catchesUp(offered), Config: x.config(), TraceHash: x.hash(),
		Acked:     w.slope(func(s probeSample) int { return s.acked }),
		Delivered: w.slope(func(s probeSample) int { return s.delivered }),
		Failed:    w.slope(func(s probeSample) int { return s.failed }),
		Unacked:   w.trend(unacked), Unconsumed: w.trend(unconsumed), Unreplicated: w.replicaTrend(),
	}
	scale := 1.0
	m.Lasting = m.Acked
	if m.Unacked <= Tolerance*offered && m.Acked > 0 && offered > 0 {
		scale, m.Lasting = offered/m.Acked, offered
	}
	m.Partitions, m.Resources = x.partitions(w, scale), usage.Between(first.meters, last.meters)
	x.lasting(m.Resources, w, m.Partitions)
	acks, deliveries := x.latencies(first.meters.At, last.meters.At-m.Window/10)
	m.P50, m.P99, m.EndToEnd = percentile(acks, 50), percentile(acks, 99), percentile(deliveries, 99)
	var deferral sim.Time
	for _, p := range h.Producers {
		m.SendDelay, deferral = max(m.SendDelay, p.Delay), max(deferral, p.Deferral)
	}
	for _, c := range h.Consumers {
		m.DeliveryDelay = max(m.DeliveryDelay, m.SendDelay+deferral+c.Delay+c.Process)
	}
	if n := len(h.Refusals); n > 0 && last.failed > first.failed {
		m.Refusal = h.Reasons[h.Refusals[n-1].Reason]
	}
	for _, id := range h.Acked[first.acked:] {
		if status := h.Send(id).Status; status > models.StatusOK {
			m.WeakStatus = h.Statuses[status]
		}
	}
	for _, host := range x.cluster.Servers() {
		if host.Service(models.ServerService) != nil {
			m.Brokers = append(m.Brokers, host.Name)
		}
	}
	return m
}

// latencies returns, in ascending order, how long the messages that fell due in a period took until their
// acknowledgements and deliveries. One that is still on its way counts with its age.
func (x *execution) latencies(from, to sim.Time) (acks, deliveries []sim.Time) {
	h, now := x.driver.History(), x.w.Now()-x.origin
	for p := range h.Producers {
		for seq, s := range h.Sends(p) {
			if due := x.origin + s.Due; due < from || due >= to {
				continue
			}
			acks = append(acks, min(s.Done, now)-s.Due)
			id := sim.NewMsgID(uint32(p), uint32(seq))
			for _, group := range h.Audience(id) {
				at := now
				if n := h.Received(group, id); n > 0 {
					at = h.Deliveries[n-1].At
				}
				deliveries = append(deliveries, at-s.Due)
			}
		}
	}
	slices.Sort(acks)
	slices.Sort(deliveries)
	return acks, deliveries
}

func percentile(sorted []sim.Time, percent int) sim.Time {
	if len(sorted) == 0 {
		return -1
	}
	return sorted[(len(sorted)-1)*percent/100]
}
