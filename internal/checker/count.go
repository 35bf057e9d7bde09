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
	inTime    int64           // ... and were acked within slo
	missed    int64           // sends that fell due and never began
	answered  [outcomes]int64 // sends that ended
	nacked    int64
	returned  int64
	givenUp   int64 // not acked, and not there in the end
	ackedBody int64 // bytes of the bodies of what was acked

	delivered   int64 // first deliveries: to anybody, of a selected group to that group
	duplicates  int64
	redelivered int64

	// Of messages that were acked, over all groups that read before the drain: those that a group is owed,
	// and those that it received within slo of their ack.
	owed, received int64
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

	writes, reads service
	flow          *flow // of the whole run; nil with a selection
}

// countAll counts the whole run and finds what is wrong with it. It comes before any other count.
func (f *facts) countAll() *gauge {
	found := &findings{causes: f.lossCauses()}
	g := f.count(found, nil)
	f.find(found)
	f.ledger = ledger.New(ledger.Run{
		History: f.h, Warmup: f.Warmup, Duration: f.Duration, Ended: f.Ended, SLO: f.SLO, Findings: found.labelled,
		Unreachable: f.Unreachable, BlockedUntil: f.BlockedUntil,
	})
	return g
}

// count goes once over the deliveries, the acks and the sends. Without a selection it also inspects the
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
	reads, writes := newReadWatch(f, sel), newWriteWatch(f)
	g.countDeliveries(reads)
	g.countAcks(reads, writes)
	g.countSends(writes)
	g.countAbsences(reads, writes)
	g.writes, g.reads, g.lag = writes.service(), reads.service(sel), reads.lag()
	return g
}

func (g *gauge) countDeliveries(reads *readWatch) {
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
		reads.event(group, slot, d.At)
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
		if !s.Backlog() {
			g.e2e.add(d.At-s.Due, due.at(s.Due))
		}
	}
	reads.finish()
	if inspect != nil {
		inspect.finish()
	}
}

func (g *gauge) countAcks(reads *readWatch, writes *writeWatch) {
	at := g.cells.finger()
	for _, id := range g.h.Acked {
		s := g.h.Send(id)
		if !g.sel.sent(id, s) {
			continue
		}
		writes.event(writes.stream(id, s.Part), s.Done)
		t := &g.tallies[at.at(s.Done)]
		for _, group := range g.h.Audience(id) {
			reads.want(group, id, s, &at, t)
		}
	}
	writes.finish()
}

func (g *gauge) countSends(writes *writeWatch) {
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
					t.inTime += flag(s.Done-s.Due <= g.SLO)
					g.latency.add(s.Done-s.Due, cell)
				}
				writes.want(writes.stream(id, s.Part), s.Due, s.Done)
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
			writes.want(writes.stream(sim.NewMsgID(uint32(m.Producer), 0), m.Part), m.Due, m.Until)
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

// countAbsences makes a gap of the time for which a fault has stopped a client of a served session.
func (g *gauge) countAbsences(reads *readWatch, writes *writeWatch) {
	for _, s := range g.h.Stalls {
		if s.Read {
			reads.groups[s.Client].full.want(s.From, s.To)
		} else if s.Part == workload.NoPart && g.sel.missed(&workload.Miss{Producer: uint16(s.Client), Part: s.Part}) {
			writes.want(writes.writeStreamOf(s.Client, s.Part), s.From, s.To)
		}
	}
	for p := range g.h.Producers {
		if since := g.h.Producers[p].AbsentSince; since > 0 {
			last := g.h.NextID(p) - 1
			if s := g.h.Send(last); g.sel.sent(last, s) {
				writes.want(writes.stream(last, s.Part), since, never)
			}
		}
	}
	for group := range g.h.Groups {
		since := g.h.Groups[group].AbsentSince
		if since == 0 {
			continue
		}
		reads.groups[group].full.want(since, never)
		for part, p := range g.parts {
			if g.subscribed[group][p.Stream] {
				reads.streams[g.slot(group, uint32(part))].want(since, never)
			}
		}
	}
}

func flag(b bool) int64 {
	if b {
		return 1
	}
	return 0
}
