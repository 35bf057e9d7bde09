package checker

import (
	"cmp"
	"fmt"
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
			SLO:    sim.Second,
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
