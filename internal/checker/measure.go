package checker

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// measure computes every metric that exists for a part of a run, from what was counted in the cells of
// some periods (nil: all time). A send belongs to the period of its due time; an ack, a delivery or a loss
// to that of the ack or delivery; a latency to that of the due time; outages are cut at the borders.
func (g *gauge) measure(when periods) result.Metrics {
	m := result.Metrics{}
	window := when.clip(g.Warmup, g.Duration)
	marked, inWindow := g.cells.in(when), g.cells.in(window)
	g.measureSends(m, marked, inWindow, window)
	g.measureLosses(m, when)
	g.measureDeliveries(m, marked, inWindow, window.length())
	g.measureAnomalies(m, when)
	g.latency.measure(m, "", inWindow)
	g.e2e.measure(m, "e2e_", inWindow)
	g.measureServices(m, when, inWindow)
	return m
}

func (g *gauge) measureSends(m result.Metrics, marked, inWindow []bool, window periods) {
	var attempted, acked, rejected, unknown, missed, givenUp, nacked, returned, due, throughput, bytes int64
	for cell := range g.tallies {
		t := &g.tallies[cell]
		if inWindow[cell] {
			due += t.load + t.missed
			bytes += t.ackedBody
			throughput += t.answered[models.Acked]
		}
		if !marked[cell] {
			continue
		}
		for _, n := range t.due {
			attempted += n
		}
		acked += t.answered[models.Acked]
		rejected += t.due[models.Rejected]
		unknown += t.due[models.Unknown]
		missed += t.missed
		givenUp += t.givenUp
		nacked += t.nacked
		returned += t.returned
	}
	m["attempted"], m["acked"] = result.Int(attempted), result.Int(acked)
	m["rejected"], m["unknown"] = result.Int(rejected), result.Int(unknown)
	m["not_attempted"], m["given_up"] = result.Int(missed), result.Int(givenUp)
	m["throughput"] = result.PerSecond(throughput, int64(window.length()))
	m["throughput_bytes"] = result.PerSecond(bytes, int64(window.length()))
	m["offered_rate"] = result.PerSecond(due, int64(window.length()))
	if g.Unpaced {
		m["offered_rate"] = result.Never
	}
	m["kept_throughput"] = result.PerSecond(throughput-g.lostIn(window), int64(window.length()))
	g.answers(m, "nacked", nacked)
	g.answers(m, "returned", returned)
	for status, counts := range g.statuses {
		n := int64(0)
		for cell, k := range counts {
			n += k * flag(marked[cell])
		}
		if n > 0 && status > 0 {
			m["send_status."+g.h.Statuses[status]] = result.Int(n)
		}
	}
}

// lostIn counts the lost messages that were acknowledged within a window. Compaction keeps what it promises to keep.
func (g *gauge) lostIn(window periods) (n int64) {
	for k, id := range g.lost {
		s := g.h.Send(id)
		n += flag(len(window) > 0 && window.has(s.Done) && g.sel.sent(id, s) && g.found.causes[k] != autopsy.Compaction)
	}
	return n
}

// answers reports an answer that only some products give.
func (g *gauge) answers(m result.Metrics, name string, n int64) {
	if n > 0 || g.has(name) {
		m[name] = result.Int(n)
	}
}

func (in *Input) has(own string) bool {
	return slices.ContainsFunc(in.Own, func(w models.Word) bool { return w.Name == own })
}

// measureLosses counts what is lost, by cause and by the status of its ack.
func (g *gauge) measureLosses(m result.Metrics, when periods) {
	var lost, stranded int64
	why, status := map[string]int64{}, make([]int64, max(len(g.h.Statuses), 1))
	for k, id := range g.lost {
		s := g.h.Send(id)
		if !g.sel.sent(id, s) || !when.has(s.Done) {
			continue
		}
		lost++
		stranded += flag(s.OnDisk())
		why[g.found.causes[k]]++
		status[s.Status]++
	}
	for cause, n := range why { //mqsim:unordered each adds to a metric of its own
		m["lost."+cause] += result.Int(n)
	}
	for i, n := range status {
		if i > 0 && n > 0 {
			m["lost."+g.h.Statuses[i]] += result.Int(n)
		}
	}
	m["lost"], m["stranded"] = result.Int(lost), result.Int(stranded)
}

// measureDeliveries counts messages: what several groups receive counts once, unless the selection is
// one of them.
func (g *gauge) measureDeliveries(m result.Metrics, marked, inWindow []bool, window sim.Time) {
	var delivered, late, duplicates, redelivered, rate int64
	for cell := range g.tallies {
		t := &g.tallies[cell]
		if inWindow[cell] {
			rate += t.delivered
		}
		if !marked[cell] {
			continue
		}
		delivered += t.delivered
		if g.cells.from[cell] >= g.Duration {
			late += t.delivered
		}
		duplicates += t.duplicates
		redelivered += t.redelivered
	}
	m["delivered"], m["late"] = result.Int(delivered), result.Int(late)
	m["duplicates"], m["redelivered"] = result.Int(duplicates), result.Int(redelivered)
	m["delivered_rate"] = result.PerSecond(rate, int64(window))
}

// measureAnomalies counts what is wrong beside losses.
func (g *gauge) measureAnomalies(m result.Metrics, when periods) {
	for _, kind := range []anomaly{reordered, phantom, corrupted, skipped} {
		n := int64(0)
		for _, o := range g.found.by[kind] {
			if when.has(o.at) && g.selected(o) {
				n++
			}
		}
		m[metricOf[kind]] = result.Int(n)
	}
}

func (g *gauge) selected(o occurrence) bool {
	switch {
	case g.sel.all():
		return true
	case o.delivery >= 0:
		return g.sel.delivered(&g.h.Deliveries[o.delivery])
	case o.sent:
		return g.sel.sent(o.id, g.h.Send(o.id))
	}
	return g.sel.parts != nil && g.sel.parts[g.partSlot(o.part)]
}

// seconds keeps null for what does not end.
func seconds(t sim.Time) result.Number {
	if t == never {
		return result.Never
	}
	return result.Seconds(int64(t))
}
