package checker

import (
	"cmp"
	"fmt"
	"iter"
	"math"
	"slices"
	"testing"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
	"pgregory.net/rapid"
)

// The oracles below are the definitions of the scenario language word for word, without a thought
// for speed.

// sortAcked puts the acks of a history that was written message by message into their order.
func sortAcked(h *workload.History) {
	slices.SortStableFunc(h.Acked, func(a, b sim.MsgID) int { return cmp.Compare(h.Send(a).Done, h.Send(b).Done) })
}

// sends are all messages of a history.
func sends(h *workload.History) iter.Seq2[sim.MsgID, *workload.Send] {
	return func(yield func(sim.MsgID, *workload.Send) bool) {
		for p := range h.Producers {
			for seq := range h.Sends(p) {
				if id := sim.NewMsgID(uint32(p), uint32(seq)); !yield(id, h.Send(id)) {
					return
				}
			}
		}
	}
}

// naiveWriteGaps: a gap starts at the last ack, or at the earliest due time of a send that was open
// then or became due later, whichever is later; it ends at the next ack, or with the window.
func naiveWriteGaps(f *facts, mine func(sim.MsgID, *workload.Send) bool) []gap {
	var acks []sim.Time
	for id, s := range sends(f.h) {
		if mine(id, s) && s.Outcome() == models.Acked {
			acks = append(acks, s.Done)
		}
	}
	slices.Sort(acks)
	return naiveGaps(f, acks, func(last sim.Time) sim.Time {
		earliest := never
		for id, s := range sends(f.h) {
			openThen := s.Due <= last && s.Done > last
			if mine(id, s) && !s.Backlog() && (openThen || s.Due > last) {
				earliest = min(earliest, s.Due)
			}
		}
		return earliest
	})
}

// naiveReadGaps: a message waits from its ack until the group first receives it or receives one of
// the same partition that was acked later.
func naiveReadGaps(f *facts, g int, part int) []gap {
	type wait struct{ from, to sim.Time }
	var waits []wait
	var events []sim.Time
	in := func(p uint32) bool { return part < 0 || p == uint32(part) }
	for k := range f.h.Deliveries {
		if d := &f.h.Deliveries[k]; f.h.Consumers[d.Consumer].Group == g && in(d.Part) {
			events = append(events, d.At)
		}
	}
	for _, s := range sends(f.h) {
		if s.Outcome() != models.Acked || !in(s.Part) {
			continue
		}
		w := wait{s.Done, never}
		for k := range f.h.Deliveries {
			d := &f.h.Deliveries[k]
			if f.h.Consumers[d.Consumer].Group != g {
				continue
			}
			other := f.h.Send(d.ID)
			if other == s || d.Part == s.Part && other.Outcome() == models.Acked && other.Done > s.Done {
				w.to = min(w.to, d.At)
			}
		}
		if w.to > w.from {
			waits = append(waits, w)
		}
	}
	return naiveGaps(f, events, func(last sim.Time) sim.Time {
		earliest := never
		for _, w := range waits {
			if w.to > last {
				earliest = min(earliest, w.from)
			}
		}
		return earliest
	})
}

func naiveGaps(f *facts, events []sim.Time, earliest func(last sim.Time) sim.Time) []gap {
	var out []gap
	events = append([]sim.Time{before}, events...)
	for k, last := range events {
		next := never
		if k+1 < len(events) {
			next = events[k+1]
		}
		wanted := earliest(last)
		if wanted == never {
			continue
		}
		g := gap{from: max(last, wanted, f.Warmup), to: min(next, f.Duration), open: next >= f.Duration}
		if g.to-g.from >= f.OutageThreshold {
			out = append(out, g)
		}
	}
	return out
}

// drawHistory makes a small, tie-heavy history of two producers, two partitions and two groups.
func drawHistory(t *rapid.T) *Input {
	tick := func(label string, lo, hi int) sim.Time {
		return sim.Time(rapid.IntRange(lo, hi).Draw(t, label)) * sim.Millisecond
	}
	h := workload.NewHistory(
		[]workload.StreamInfo{{Name: "t0", Partitions: []string{"t0-0", "t0-1"}}},
		[]workload.ProducerInfo{{Name: "producer-0"}, {Name: "producer-1", Each: true}},
		[]workload.GroupInfo{{Name: "g"}, {Name: "h"}},
		[]workload.ConsumerInfo{{Name: "consumer-0"}, {Name: "consumer-1", Group: 1}}, []string{""})
	type receipt struct {
		at       sim.Time
		id       sim.MsgID
		consumer int
		part     int32
	}
	var receipts []receipt
	for k := range rapid.IntRange(0, 12).Draw(t, "messages") {
		p := k % 2
		id := h.NextID(p)
		due, part := tick("due", 0, 30), int32(rapid.IntRange(0, 1).Draw(t, "part"))
		h.BeginSend(id, due, due, 0, part, rapid.IntRange(0, 9).Draw(t, "backlog") == 0)
		outcome := rapid.SampledFrom([]models.Outcome{models.Pending, models.Acked, models.Acked, models.Rejected, models.Unknown}).Draw(t, "outcome")
		if outcome != models.Pending {
			h.EndSend(id, due+tick("took", 0, 15), models.Answer{Outcome: outcome, Partition: part})
		}
		for range rapid.IntRange(0, 3).Draw(t, "deliveries") {
			receipts = append(receipts, receipt{due + tick("seen", 0, 20), id, rapid.IntRange(0, 1).Draw(t, "consumer"), part})
		}
	}
	slices.SortStableFunc(receipts, func(a, b receipt) int { return int(a.at - b.at) })
	for _, r := range receipts {
		h.Deliver(r.at, r.consumer, 0, r.part, -1, r.id, true, false)
	}
	h.Close(100 * sim.Millisecond)
	sortAcked(h)
	return &Input{
		History: h, Warmup: 5 * sim.Millisecond, Duration: 35 * sim.Millisecond, Ended: 100 * sim.Millisecond,
		OutageThreshold: 3 * sim.Millisecond, SLO: 5 * sim.Millisecond,
	}
}

func TestGapsAgainstDefinition(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		in := drawHistory(t)
		f := newFacts(in)
		all := f.countAll()
		w, r := all.writes, all.reads
		same := func(what string, got, want []gap) {
			if !slices.Equal(got, want) {
				t.Fatalf("%s: %v, by definition %v", what, got, want)
			}
		}
		same("write", w.full[0], naiveWriteGaps(f, func(sim.MsgID, *workload.Send) bool { return true }))
		for k, scope := range w.scopes {
			stream := slices.Index(f.writeScopes, scope)
			same(scope.name, w.streams[k], naiveWriteGaps(f, func(id sim.MsgID, s *workload.Send) bool {
				return int(f.writeStreamOf(int(id.Producer()), s.Part)) == stream
			}))
		}
		for g := range f.h.Groups {
			same("read", r.full[g], naiveReadGaps(f, g, -1))
			for part := range f.parts {
				k := g*len(f.parts) + part // both groups read both partitions
				same(r.scopes[k].name, r.streams[k], naiveReadGaps(f, g, part))
			}
		}
	})
}

func TestQuantilesAgainstDefinition(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		high := rapid.SampledFrom([]int64{3, 5000, 1 << 40, math.MaxInt64}).Draw(t, "high")
		list := rapid.SliceOfN(rapid.Int64Range(0, high), 1, 200).Draw(t, "spans")
		s, marked := newSpans(3, len(list)), []bool{true, false, true}
		var want []sim.Time
		for i, took := range list {
			s.add(sim.Time(took), i%3)
			if marked[i%3] {
				want = append(want, sim.Time(took))
			}
		}
		slices.Sort(want)
		per := []int{1, 500, 500, 990, 999, 1000}
		got := s.quantiles(marked, per...)
		for i, p := range per {
			if w := want[(len(want)*p+999)/1000-1]; got[i] != w {
				t.Fatalf("%d per mille: %d, want %d", p, got[i], w)
			}
		}
	})
}

// BenchmarkJudge judges 100,000 messages of two producers with a fault in the middle and a lost
// tail, everything that a result holds included.
func BenchmarkJudge(b *testing.B) {
	const messages = 100_000
	build := func() *Input {
		in := &Input{
			Warmup: 2 * sim.Second, Duration: 100 * sim.Second, Ended: 110 * sim.Second,
			OutageThreshold: 200 * sim.Millisecond, SLO: sim.Second,
			Faults: []FaultWindow{{Name: "crash", From: 40 * sim.Second, To: 70 * sim.Second, TookHold: true, Healed: true}},
		}
		var parts []string
		for p := range 8 {
			parts = append(parts, fmt.Sprintf("t0-%d", p))
		}
		h := workload.NewHistory([]workload.StreamInfo{{Name: "t0", Partitions: parts, MessageSize: 1024}},
			[]workload.ProducerInfo{{Name: "producer-0"}, {Name: "producer-1"}},
			[]workload.GroupInfo{{Name: "g"}}, []workload.ConsumerInfo{{Name: "consumer-0"}}, []string{""})
		rnd := sim.NewRand(1, "bench")
		type receipt struct {
			at sim.Time
			id sim.MsgID
		}
		var receipts []receipt
		for k := range messages {
			due := sim.Time(k) * sim.Millisecond
			id := h.NextID(k % 2)
			h.BeginSend(id, due, due, 0, int32(k%8), false)
			done := due + rnd.Range(sim.Millisecond, 20*sim.Millisecond)
			if due > 40*sim.Second && due < 52*sim.Second {
				done = 52*sim.Second + rnd.Range(0, sim.Second)
			}
			h.EndSend(id, done, models.Answer{Outcome: models.Acked, Partition: int32(k % 8), Offset: int64(k / 8)})
			if k%1000 != 0 {
				receipts = append(receipts, receipt{done + rnd.Range(0, 3*sim.Millisecond), id})
			}
		}
		slices.SortFunc(receipts, func(a, b receipt) int { return int(a.at - b.at) })
		for _, r := range receipts {
			k := int64(r.id.Seq())*2 + int64(r.id.Producer())
			h.Deliver(r.at, 0, 0, int32(k%8), k/8, r.id, true, false)
		}
		h.Close(110 * sim.Second)
		sortAcked(h)
		in.History = h
		return in
	}
	in := build()
	b.ReportAllocs()
	for b.Loop() {
		judgeAll(in)
	}
}
