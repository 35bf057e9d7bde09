package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// familyNode puts events on the clock and knows, by the argument that it gives them, whose doing each is.
type familyNode struct {
	t    *testing.T
	k    *Kernel
	r    *Rand
	self NodeID
	next uint32
	by   map[uint32]uint32 // argument to step
}

func (n *familyNode) Handle(e Event) {
	step := n.k.lineage.at(n.k.queue.by)
	require.Equal(n.t, Step{At: e.At, By: n.by[e.Arg], Node: n.self, Kind: e.Kind}, *step)
	for range n.r.Below(3) {
		n.push(n.k.queue.by)
	}
	if n.r.Below(4) == 0 && n.k.AtOnce(e.At+1) {
		require.Equal(n.t, n.k.queue.by-1, n.k.lineage.at(n.k.queue.by).By, "what follows at once is the doing of the event before")
		n.push(n.k.queue.by)
	}
}

func (n *familyNode) push(by uint32) {
	if n.next == 30_000 {
		return
	}
	n.next++
	n.by[n.next] = by
	n.k.At(n.k.Now()+drawDelay(n.r, n.r.Below(6)), n.self, uint16(n.next%7), n.next)
}

// Every event knows in which other one it was put on the clock, however it lay in the queue.
func TestEventsKnowWhoPutThemOnTheClock(t *testing.T) {
	for _, shuffled := range []bool{false, true} {
		k := NewKernel()
		(&World{K: k}).RecordSteps()
		if shuffled {
			k.ShuffleTies(NewRand(1, "ties"))
		}
		n := &familyNode{t: t, k: k, r: NewRand(7, "family"), by: map[uint32]uint32{}}
		n.self = k.AddNode(n)
		for range 200 {
			n.push(0)
		}
		k.Run(Hour)
		require.Greater(t, k.lineage.n, uint32(5000))
	}
}

// worker begins more work on a busy lane.
type worker struct{ probe }

const first, second uint16 = 7, 8

func (b *worker) Timer(kind uint16, arg uint32) {
	if kind == 1 {
		b.p.Work(0, Millisecond, second, 0)
	}
}

// Work that waits for its lane descends from who asked for it, not from what kept the lane busy.
func TestWaitingWorkDescendsFromWhoAskedForIt(t *testing.T) {
	w := NewWorld(1, NetSpec{})
	w.Watch(nil)
	h := w.AddHost("h", HostSpec{Cores: 1})
	b := &worker{probe{lane: -1, onBoot: func(b *probe) {
		b.p.Work(0, Millisecond, first, 0)
		b.p.After(Microsecond, 1, 0)
	}}}
	h.Install("x", Range{}, func() Program { return b }).Start()
	w.K.Run(Second)
	kinds := map[uint16]Step{}
	for i := range w.Steps() {
		if s := w.Step(uint32(i)); s.By != 0 {
			kinds[s.Kind] = s
		}
	}
	require.Equal(t, StepBoot, w.Step(kinds[first].By).Kind)
	require.Equal(t, uint16(1), w.Step(kinds[second].By).Kind)
	require.Equal(t, h, w.HostOf(kinds[second].Node))
}

// Thinning gives back every step of a needed period as it was, and keeps the times of all steps in order.
func TestThinnedStepsKeepWhatIsNeeded(t *testing.T) {
	const size = 1 << pieceBits
	w, r := NewWorld(1, NetSpec{}), NewRand(1, "steps")
	w.RecordSteps()
	all := []Step{{}}
	for i := uint64(1); i < 5*size+10; i++ {
		s := Step{At: all[i-1].At + Time(r.Below(1<<r.Below(30))), By: uint32(r.Below(i)), Node: NodeID(r.Below(1 << 16)), Kind: uint16(r.Below(1 << 16))}
		all = append(all, s)
		w.K.lineage.add(s)
	}
	from, to := all[size+size/2].At, all[2*size+size/2].At
	w.ThinSteps(all[4*size+size/2].At, func(first, last Time) bool { return first <= to && from <= last })

	require.True(t, w.HasSteps(from, to))
	require.True(t, w.HasSteps(all[4*size+5].At, never))
	require.False(t, w.HasSteps(all[size/2].At, to))
	require.False(t, w.HasSteps(from, all[3*size+size/2].At))
	for i, want := range all {
		if piece := i / size; piece == 0 || piece == 3 {
			want = Step{At: all[(piece+1)*size].At}
		}
		if got := w.Step(uint32(i)); got != want {
			require.Equal(t, want, got, "step %d", i)
		}
	}
	require.Len(t, w.DiscardSteps(), 6, "all memory is given back")
}
