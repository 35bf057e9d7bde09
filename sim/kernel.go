package sim

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// NodeID is a dense index of a node; 0 is nobody, and events for nobody are dropped.
type NodeID uint16

// Node is what events happen to.
type Node interface {
	Handle(e Event)
}

// Kernel owns the clock and the queue of one run and hands events to nodes, one at a time.
// The order is total: by time, then by insertion.
type Kernel struct {
	seen    Time // when progress was asked for last
	queue   wheel
	nodes   []Node
	digest  uint64
	events  uint64
	until   Time     // of the present Run, -1 if there is none
	ended   bool     // see Stopped
	ties    *Rand    // nil: ties go by insertion
	lineage *lineage // nil: nobody asks who caused what

	// Stop, when set, is asked now and then whether to end before the time: see Stopped.
	Stop func() bool
	// After, when set before a Run, is called after each of its events. It may look and change nothing.
	After func()
}

// ShuffleTies draws the order of events of one instant from r. Events of one node keep their order: it
// may rely on it, as a connection does for its bytes.
func (k *Kernel) ShuffleTies(r *Rand) { k.ties = r }

// nobody stands in empty slots, so that dispatch needs no test.
type nobody struct{}

func (nobody) Handle(Event) {}

// NewKernel is a kernel at time 0 without nodes or events.
func NewKernel() *Kernel {
	k := new(Kernel)
	k.Reset()
	return k
}

// Reset makes k as new and keeps its memory: nodes, events, clock and digest are dropped.
func (k *Kernel) Reset() {
	k.queue.Reset()
	clear(k.nodes)
	k.nodes = append(k.nodes[:0], nobody{})
	k.digest, k.events = digestSeed, 0
	k.seen = -1
	k.ties, k.lineage, k.until = nil, nil, -1
	k.Stop, k.ended = nil, false
}

// ErrTooManyNodes is what AddNode panics with when the ids are used up. Every start of a process takes one.
var ErrTooManyNodes = i18n.Errorf("a run can have at most 65,535 hosts, disks and process starts in total; use fewer clients or fewer restarts")

// AddNode gives n the next free id, from 1 on. A nil node drops its events.
func (k *Kernel) AddNode(n Node) NodeID {
	id := len(k.nodes)
	if id > int(^NodeID(0)) {
		panic(ErrTooManyNodes)
	}
	k.nodes = append(k.nodes, nobody{})
	k.Replace(NodeID(id), n)
	return NodeID(id)
}

// Replace puts n in the place of a node; pending events go to n, and nowhere if n is nil.
func (k *Kernel) Replace(id NodeID, n Node) {
	if id == 0 || int(id) >= len(k.nodes) {
		panic(fmt.Sprintf("sim: no node %d to replace", id))
	}
	if n == nil {
		n = nobody{}
	}
	k.nodes[id] = n
}

// At makes an event happen at t, after all events already due at t. It panics if t is in the past.
func (k *Kernel) At(t Time, node NodeID, kind uint16, arg uint32) {
	k.queue.Push(Event{At: t, Arg: arg, Node: node, Kind: kind})
}

// AtOnce lets the clock go on to t if nothing is due before or then. The caller, who has nothing left to do in
// the present event, does at once what would be the next. Most events spare themselves the way through the
// queue so.
func (k *Kernel) AtOnce(t Time) bool {
	if t >= k.queue.due || t > k.until {
		return false
	}
	k.queue.now = t
	k.digest = (k.digest ^ uint64(t)) * mixer
	k.count()
	if k.lineage != nil {
		k.goOn()
	}
	return true
}

// Now is the time of the event being handled, or where the last Run ended.
func (k *Kernel) Now() Time { return k.queue.now }

// Pending is the number of events that have not fired.
func (k *Kernel) Pending() int { return k.queue.Len() }

// Next is the time of the next event; false if there is none.
func (k *Kernel) Next() (Time, bool) { return k.queue.due, k.queue.due != never }

// Events is the number of events that have fired, those for nobody included.
func (k *Kernel) Events() uint64 { return k.events }

// Step lets the next event happen; false if there is none.
func (k *Kernel) Step() bool {
	if k.queue.due == never {
		return false
	}
	k.step()
	return true
}

// Run lets all events at or before until happen and then sets the clock to until.
func (k *Kernel) Run(until Time) {
	if k.ended {
		return
	}
	k.until = until
	if k.After != nil {
		k.runWatched()
	}
	for k.queue.due <= k.until {
		k.step()
	}
	k.until = -1
	if !k.ended {
		k.advance(until)
	}
}

// runWatched is the loop of Run with somebody who looks on.
func (k *Kernel) runWatched() {
	for k.queue.due <= k.until {
		k.step()
		k.After()
	}
}

// Stopped says that Stop said yes. Nothing happens any more, and the clock stands where it did.
func (k *Kernel) Stopped() bool { return k.ended }

// RunUntil is Run with an earlier end: it asks stop before the first and after every event, and
// when stop says yes it returns true at once, with the clock where it is.
func (k *Kernel) RunUntil(until Time, stop func() bool) bool {
	for !stop() {
		if k.ended {
			return false
		}
		if k.queue.due > until {
			k.advance(until)
			return false
		}
		k.step()
	}
	return true
}

// pulse is after how many events the kernel asks whether to stop: about a millisecond. It divides livelock.
const pulse = 1 << 12

// livelock is how many events may fire at one instant, and at most twice as many do. A resumed process has
// some ten thousand to catch up on; a program that re-arms a timer for now never lets time go on.
const livelock = 1 << 24

// step lets the next event happen.
func (k *Kernel) step() {
	if k.ties != nil {
		k.queue.shuffle(k.ties)
	}
	what := k.queue.next()
	k.digest = mix(k.digest, uint64(k.queue.now), what)
	k.count()
	if k.lineage != nil {
		k.remember(NodeID(what>>48), uint16(what>>32))
	}
	k.nodes[what>>48].Handle(event(k.queue.now, what))
}

// count counts an event that fires, and panics if time stands still.
func (k *Kernel) count() {
	k.events++
	if k.events%pulse == 0 {
		k.progress()
	}
}

func (k *Kernel) progress() {
	if k.Stop != nil && k.Stop() {
		k.until, k.ended = -1, true
	}
	if k.events%livelock != 0 {
		return
	}
	if k.queue.now == k.seen {
		panic(fmt.Sprintf("sim: %d events at %v and no end", livelock, k.seen))
	}
	k.seen = k.queue.now
}

// advance moves an idle clock. Slots need no change: the wheel's base may lag behind now.
func (k *Kernel) advance(t Time) {
	k.queue.now = max(k.queue.now, t)
	k.queue.by = 0 // what comes now is nobody's doing
}

// Digest identifies what has happened so far: every event that fired and everything folded in.
func (k *Kernel) Digest() uint64 { return mix(k.digest, k.events, 0) }

// Fold adds to the digest what events do not show: a checksum of appended bytes, a drawn value.
func (k *Kernel) Fold(x uint64) { k.digest = mix(k.digest, x, foldMark) }

const (
	digestSeed = 0x6d7173696d207631 // "mqsim v1"
	mixer      = 0xff51afd7ed558ccd
	// foldMark tells a folded value from an event: it is no event's second word, as it is one for
	// node 65535 of kind 65535, an id that AddNode would have to give last.
	foldMark = ^uint64(0)
)

// mix folds two words into h. For given words it is a bijection of h, so a difference between two
// runs never fades while equal events follow; the multiplications spread it over all bits.
func mix(h, a, b uint64) uint64 {
	h = (h ^ a) * mixer
	h ^= h >> 32
	h = (h ^ b) * 0x9e3779b97f4a7c15
	return h ^ h>>29
}
