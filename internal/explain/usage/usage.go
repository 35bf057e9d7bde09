// Package usage measures how busy the links, disks, CPUs and threads of a world are. Reading changes nothing.
package usage

import (
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// Reading is the state of the cumulative counters of all resources at one moment.
type Reading struct {
	At     sim.Time
	meters []meter
}

// meter holds the counters of one resource.
type meter struct {
	meterID
	name            string
	threads         int // of a pool
	busy            sim.Time
	bytes, capacity int64
}

type meterID struct {
	host    *sim.Host
	kind    result.ResourceKind
	service *sim.Service // of a lane
	pool    *sim.Pool
	index   int // of a disk, a lane, or a thread of a pool
}

// Read reads the resources that have been used so far.
func Read(w *sim.World) *Reading {
	r := &Reading{}
	r.Renew(w)
	return r
}

// Renew replaces a reading with the present one, in the same memory.
func (r *Reading) Renew(w *sim.World) {
	r.At, r.meters = w.Now(), r.meters[:0]
	add := func(m meter) {
		if m.busy > 0 || m.bytes > 0 {
			r.meters = append(r.meters, m)
		}
	}
	for _, h := range w.Hosts {
		in, out := h.NICBytes()
		add(meter{meterID: meterID{host: h, kind: result.NetworkIn}, busy: h.InboundBusy(), bytes: in, capacity: h.Bandwidth()})
		add(meter{meterID: meterID{host: h, kind: result.NetworkOut}, busy: h.NICBusy(), bytes: out, capacity: h.Bandwidth()})
		for i, d := range h.Disks {
			if h.Spec.Server { // a client's disk has no properties
				id := meterID{host: h, kind: result.Disk, index: i}
				add(meter{meterID: id, busy: d.Busy(), bytes: d.Stats.Written + d.Stats.Read, capacity: d.Spec.Bandwidth})
			}
		}
		add(meter{meterID: meterID{host: h, kind: result.CPU}, busy: h.CPUBusy()})
		for l := range h.Lanes() {
			add(meter{meterID: meterID{host: h, kind: result.Thread, service: l.Service, index: l.Lane}, name: l.Name, busy: l.Busy})
		}
		for _, p := range h.Pools() {
			readPool(h, p, add)
		}
	}
}

// readPool has a meter for each thread to which connections are bound, and otherwise one for the whole pool.
func readPool(h *sim.Host, p sim.PoolUse, add func(meter)) {
	m := meter{meterID: meterID{host: h, kind: result.Thread, pool: p.Pool}, name: p.Name, threads: p.Size()}
	for i, busy := range p.Busy {
		if !p.Bound {
			m.busy += busy
			continue
		}
		m.index, m.busy = i, busy
		add(m)
	}
	if !p.Bound {
		add(m)
	}
}

// Total is the use of resources over some periods. The zero value is empty.
type Total struct {
	Span   sim.Time
	meters []meter
	index  map[meterID]int
}

// Add adds the period between two readings.
func (t *Total) Add(from, to *Reading) {
	t.Span += to.At - from.At
	if t.index == nil {
		t.index = make(map[meterID]int, len(to.meters))
		t.meters = make([]meter, 0, len(to.meters))
	}
	for _, m := range to.meters {
		if i, ok := t.index[m.meterID]; ok {
			t.meters[i].busy += m.busy
			t.meters[i].bytes += m.bytes
			t.meters[i].threads = m.threads
		} else {
			t.index[m.meterID], t.meters = len(t.meters), append(t.meters, m)
		}
	}
	for _, m := range from.meters {
		if i, ok := t.index[m.meterID]; ok {
			t.meters[i].busy -= m.busy
			t.meters[i].bytes -= m.bytes
		}
	}
}

// Resources returns the averages over the periods: of each kind, the busiest resource of each server and the busiest of all clients.
func (t *Total) Resources() result.Resources { return t.busiest(true) }

// ByHost is Resources with the busiest resources of each client.
func (t *Total) ByHost() result.Resources { return t.busiest(false) }

func (t *Total) busiest(ofAllClients bool) (out result.Resources) {
	places := map[meterID]int{}
	for _, m := range t.meters {
		if t.Span <= 0 || (m.busy <= 0 && m.bytes <= 0) {
			continue
		}
		use, place := m.over(int64(t.Span)), meterID{host: m.host, kind: m.kind}
		if use.Client && ofAllClients {
			place.host = nil
		}
		if rival, ok := places[place]; !ok {
			places[place], out = len(out), append(out, use)
		} else if use.Load() > out[rival].Load() {
			out[rival] = use
		}
	}
	return out
}

// over returns the average of what a meter has counted in a span of time.
func (m meter) over(span int64) result.Resource {
	use := result.Resource{
		Host: m.host.Name, Client: !m.host.Spec.Server, Kind: m.kind, Name: m.name, Capacity: m.capacity, Demand: result.PerSecond(m.bytes, span).Whole(),
	}
	busy := int64(m.busy)
	if m.pool != nil && (m.threads > 1 || m.pool.Setting != "") {
		use.Threads, use.Setting = m.threads, m.pool.Setting
		if !m.pool.Bound {
			busy /= int64(m.threads)
		}
	}
	use.Utilization = result.Percent(max(0, min(busy, span)), span)
	return use
}

// Between returns the use of resources between two readings.
func Between(from, to *Reading) result.Resources {
	var t Total
	t.Add(from, to)
	return t.Resources()
}
