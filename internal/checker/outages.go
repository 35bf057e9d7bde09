package checker

import (
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// service is the gaps of writing or reading: of everything together and of single streams.
type service struct {
	full    [][]gap // writing: one list; reading: one for each group that reads before the drain
	streams [][]gap
	groups  []int      // reading: which groups
	scopes  []gapScope // of streams
	numbers []int      // of streams: of writing, or of the lane that is read
}

// gapScope says whose traffic a gap interrupts. The name labels it for a reader; client and partition are those of an Ending.
type gapScope struct{ name, client, partition string }

// writeWatch finds write gaps: those of everything that is selected, and of each single stream, which is a
// producer and what it addresses.
type writeWatch struct {
	*facts
	full    gapFinder
	streams []gapFinder
	used    []bool // something was due
}

func newWriteWatch(f *facts) *writeWatch {
	w := &writeWatch{facts: f, full: newGapFinder(f.Warmup, f.Duration, f.OutageThreshold)}
	w.streams, w.used = make([]gapFinder, len(f.writeScopes)), make([]bool, len(f.writeScopes))
	for k := range w.streams {
		w.streams[k] = w.full
	}
	return w
}

// stream is the write stream of a message that goes to a partition.
func (w *writeWatch) stream(id sim.MsgID, part uint32) int32 {
	return w.writeStreamOf(int(id.Producer()), part)
}

// event is an ack.
func (w *writeWatch) event(stream int32, at sim.Time) {
	w.full.event(at)
	w.streams[stream].event(at)
}

func (w *writeWatch) finish() {
	w.full.finish()
	for k := range w.streams {
		w.streams[k].finish()
	}
}

// want is a send that is due and has no answer. stream is -1 if it never began and so was addressed nowhere.
func (w *writeWatch) want(stream int32, from, to sim.Time) {
	w.full.want(from, to)
	if stream >= 0 {
		w.streams[stream].want(from, to)
		w.used[stream] = true
	}
}

func (w *writeWatch) service() service {
	out := service{full: [][]gap{w.full.gaps()}}
	for k := range w.streams {
		if w.used[k] {
			out.streams, out.scopes = append(out.streams, w.streams[k].gaps()), append(out.scopes, w.writeScopes[k])
			out.numbers = append(out.numbers, k)
		}
	}
	return out
}

// readWatch finds read gaps: those of each group that has a consumer before the drain, and of each single
// stream, which is a group and a partition. Of all groups it also finds the lag.
type readWatch struct {
	*facts
	groups  []groupWatch
	streams []gapFinder // by slot
	next    []int       // by slot: the first passing that may still be later
}

type groupWatch struct {
	on      bool // it reads before the drain and is selected
	full    gapFinder
	changes []int64 // of the lag, by cell
	to      finger
}

func newReadWatch(f *facts, sel *selection) *readWatch {
	r := &readWatch{facts: f, groups: make([]groupWatch, len(f.h.Groups))}
	r.streams, r.next = make([]gapFinder, len(f.progress)), make([]int, len(f.progress))
	blank := newGapFinder(f.Warmup, f.Duration, f.OutageThreshold)
	ends := func(group int) gapFinder { // nobody misses anything who has left
		own := blank
		if left := f.h.Groups[group].Until; left > 0 {
			own.to = min(own.to, left)
		}
		return own
	}
	for g := range r.groups {
		r.groups[g] = groupWatch{
			on: f.groupStart[g] < f.Duration && sel.reads(f, g), full: ends(g),
			changes: make([]int64, len(f.cells.from)), to: f.cells.finger(),
		}
	}
	for k := 1; k < len(r.streams); k++ {
		r.streams[k] = ends(f.progress[k].group)
	}
	return r
}

// event is a delivery to a group.
func (r *readWatch) event(group, slot int, at sim.Time) {
	r.groups[group].full.event(at)
	r.streams[slot].event(at)
}

func (r *readWatch) finish() {
	for g := range r.groups {
		r.groups[g].full.finish()
	}
	for k := 1; k < len(r.streams); k++ {
		r.streams[k].finish()
	}
}

// want lets an acked message wait for a group: from its ack until the group first receives it or one of the
// same partition that was acked later. The second half lets a lost message stop waiting as soon as the group
// has passed it. Calls come in order of the acks; cell is that of the ack.
func (r *readWatch) want(group int, id sim.MsgID, s *workload.Send, cell *finger, t *tally) {
	if !r.owed(group, id, r.subEver) {
		return
	}
	g, got := &r.groups[group], r.h.Received(group, id)
	until, part := never, uint32(0)
	if got == 0 {
		part = r.partOf(id, s)
	} else {
		d := &r.h.Deliveries[got-1]
		until, part = d.At, d.Part
	}
	since := r.h.WaitsSince(group, id)
	on := g.on && (r.simple[group] || r.reaches(id, r.subscribed[group]))
	if on {
		t.owed++
		t.received += flag(got != 0 && until-since <= r.SLO)
	}
	slot := r.slot(group, part)
	if part != workload.NoPart {
		until = min(until, r.passed(slot, s.Done, got))
	}
	if left := r.h.Groups[group].Until; left > 0 {
		until = min(until, left)
	}
	if s.Done >= until {
		return
	}
	if until >= cell.to {
		g.changes[cell.cell]++
		if until != never {
			g.changes[g.to.at(until)]--
		}
	}
	// Nobody is kept waiting who has not begun to read.
	if from := max(since, r.groupStart[group]); on && from < until {
		g.full.want(from, until)
		if slot > 0 {
			r.streams[slot].want(from, until)
		}
	}
}

// passed is when a group first received a message of a partition that was acked later than ack; never if it
// did not, and whatever if the message itself, in delivery got, was the first.
func (r *readWatch) passed(slot int, ack sim.Time, got int) sim.Time {
	passings, next := r.progress[slot].passings, &r.next[slot]
	for ; *next < len(passings); *next++ {
		k := int(passings[*next])
		if k == got-1 {
			*next++
			return never
		}
		if d := &r.h.Deliveries[k]; r.h.Send(d.ID).Done > ack {
			return d.At
		}
	}
	return never
}

func (r *readWatch) service(sel *selection) service {
	var out service
	for g := range r.groups {
		if !r.groups[g].on {
			continue
		}
		group := r.h.Groups[g].Name
		out.full, out.groups = append(out.full, r.groups[g].full.gaps()), append(out.groups, g)
		for _, part := range r.index.PartsOf(r.index.Streams(g)...) {
			if p := r.parts[part]; r.subscribed[g][p.Stream] && sel.holds(part) {
				out.streams = append(out.streams, r.streams[r.slot(g, part)].gaps())
				out.scopes = append(out.scopes, gapScope{name: group + " from " + p.Name, client: group, partition: p.Name})
				out.numbers = append(out.numbers, r.lane(g, part))
			}
		}
	}
	return out
}

// lag is, at the end of each cell, the number of messages that wait for the group that lags most.
func (r *readWatch) lag() []int64 {
	lag := make([]int64, len(r.cells.from))
	for g := range r.groups {
		sum := int64(0)
		for cell, change := range r.groups[g].changes {
			sum += change
			lag[cell] = max(lag[cell], sum)
		}
	}
	return lag
}
