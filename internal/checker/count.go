package checker

import (
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// outcomes is the number of different models.Outcome.
const outcomes = models.Unknown + 1

// tally is what happened in one cell of time.
type tally struct {
	due       [outcomes]int64 // sends that fell due, by what became of them
	load      int64           // those that are no backlog
	missed    int64           // sends that fell due and never began
	answered  [outcomes]int64 // sends that ended
	nacked    int64
	returned  int64
	givenUp   int64 // not acked, and not there in the end
	ackedBody int64 // bytes of the bodies of what was acked

	delivered   int64 // first deliveries: to anybody, of a selected group to that group
	duplicates  int64
	received    int64 // first deliveries to each group
	redelivered int64
}

// gauge holds everything that is counted about a selection, by cell.
type gauge struct {
	*facts
	found    *findings
	sel      *selection
	tallies  []tally
	statuses [][]int64 // by status of the answer, if it has one, then cell
	latency  spans     // of acked messages: due to ack, by the cell in which they were due
	e2e      spans     // of first deliveries to a group: due to delivery
	lag      []int64   // messages that wait for the group that lags most, at the end of each cell

	writes, reads *service
	flow          *flow // of the whole run; nil with a selection
}

// countAll counts the whole run and finds what is wrong with it. It comes before any other count.
func (f *facts) countAll() *gauge {
	found := &findings{causes: f.lossCauses()}
	g := f.count(found, nil)
	f.find(found)
	f.ledger = ledger.New(ledger.Run{
		History: f.h, Warmup: f.Warmup, Duration: f.Duration, Ended: f.Ended, SLO: f.SLO, Unpaced: f.Unpaced, Findings: found.labelled,
		Access: f.Access, Subscribes: f.Subscribes, BlockedUntil: f.BlockedUntil,
	})
	g.countServices()
	return g
}

// count goes once over the deliveries, the sends and the acks. Without a selection it also inspects the
// deliveries.
func (f *facts) count(found *findings, sel *selection) *gauge {
	n := len(f.cells.from)
	g := &gauge{
		facts: f, found: found, sel: sel, tallies: make([]tally, n), statuses: make([][]int64, max(len(f.h.Statuses), 1)),
		latency: newSpans(n, len(f.h.Acked)), e2e: newSpans(n, len(f.h.Deliveries)),
	}
	for i := range g.statuses {
		g.statuses[i] = make([]int64, n)
	}
	g.countDeliveries()
	g.countSends()
	g.lag = g.countLag()
	return g
}

func (g *gauge) countDeliveries() {
	at, due := g.cells.finger(), g.cells.finger()
	first := workload.FirstOfAll
	if g.sel.oneGroup() {
		first = workload.First
	}
	var inspect *inspector
	if g.sel.all() {
		inspect = newInspector(g.facts, g.found)
	}
	for k := range g.h.Deliveries {
		d := &g.h.Deliveries[k]
		if !g.sel.delivered(d) {
			continue
		}
		group := g.h.Consumers[d.Consumer].Group
		slot := g.slot(group, d.Part)
		if d.Flags&workload.Corrupted != 0 {
			if inspect != nil {
				inspect.corrupted(k, d)
			}
			continue
		}
		s := g.h.Send(d.ID)
		if inspect != nil {
			order := slot
			if d.Part == workload.NoPart && s != nil && s.Part != workload.NoPart && d.Flags&workload.First != 0 {
				order = g.slot(group, s.Part) // it returns through a retry topic, and belongs to its own partition
			}
			inspect.delivery(k, d, s, &g.progress[slot], &g.progress[order])
		}
		t := &g.tallies[at.at(d.At)]
		t.redelivered += flag(d.Flags&workload.Redelivered != 0)
		t.duplicates += flag(d.Flags&workload.First == 0)
		if s == nil || d.Flags&workload.First == 0 {
			continue
		}
		t.delivered += flag(d.Flags&first != 0)
		t.received++
		if !s.Backlog() {
			g.e2e.add(d.At-s.Due, due.at(s.Due))
		}
	}
	if inspect != nil {
		inspect.finish()
	}
}

func (g *gauge) countSends() {
	if g.sel.all() {
		g.flow = g.newFlow(g.found)
	}
	for p := range g.h.Producers {
		due, done, size := g.cells.finger(), g.cells.finger(), int64(g.h.Streams[g.h.Producers[p].Stream].MessageSize)
		sends := g.h.Sends(p)
		for seq := range sends {
			s, id := &sends[seq], sim.NewMsgID(uint32(p), uint32(seq))
			if !g.sel.sent(id, s) {
				continue
			}
			if g.flow != nil {
				g.flow.add(id, s)
			}
			outcome, cell := s.Outcome(), due.at(s.Due)
			t := &g.tallies[cell]
			t.due[outcome]++
			if outcome != models.Acked {
				t.givenUp += flag(g.nowhere(id, s))
			}
			if !s.Backlog() {
				t.load++
				if outcome == models.Acked {
					g.latency.add(s.Done-s.Due, cell)
				}
			}
			cell = done.at(s.Done)
			t = &g.tallies[cell]
			t.answered[outcome]++
			if outcome == models.Acked {
				t.ackedBody += size
			}
			t.nacked += flag(s.Nacked())
			t.returned += flag(s.Returned())
			if s.Status > 0 {
				g.statuses[s.Status][cell]++
			}
		}
	}
	for k := range g.h.Missed {
		if m := &g.h.Missed[k]; g.sel.missed(m) {
			g.tallies[g.cells.at(m.Due)].missed++
		}
	}
	for _, r := range g.h.Repeated {
		if g.sel.sent(r.ID, g.h.Send(r.ID)) {
			t := &g.tallies[g.cells.at(r.At)]
			t.nacked += flag(r.Nacked)
			t.returned += flag(r.Returned)
		}
	}
}

func flag(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
