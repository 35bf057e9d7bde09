package gateway

import (
	"cmp"
	"maps"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Watched is a Gateway that can say at any moment what its clients do. Asking changes nothing.
type Watched interface {
	Gateway
	// Counts are the messages of a tenth of a second, the first from t = 0.
	Counts(tenth int64) Count
	// Work visits what each client does, in order of their coming.
	Work(visit func(Work))
	// Positions visits how far each group has read.
	Positions(visit func(Position))
}

// Work is what a client does to a stream.
type Work struct {
	Client *Client
	Writes bool // else it reads
	Stream int
	Group  string // for which it reads
	// Waits is when the oldest message was due that waits for an answer; -1: none does.
	Waits sim.Time
}

// Position is how many messages of a partition or queue a group has been given, from the first one on.
type Position struct {
	Group     string
	Stream    int
	Partition int32
	Next      int64
}

// Count are messages of one tenth of a second: those that were due then, and those whose last answer came then.
type Count struct{ Due, Acked, Rejected, Unknown int64 }

// tallied is for how many tenths of a second counts are kept.
const tallied = 2 * 60 * 10

// tally counts messages over the last minutes.
type tally [tallied]struct {
	tenth int64
	Count
}

func (t *tally) at(tenth int64) *Count {
	x := &t[tenth%tallied]
	switch {
	case x.tenth < tenth:
		x.tenth, x.Count = tenth, Count{}
	case x.tenth > tenth:
		return &Count{} // too old
	}
	return &x.Count
}

// Counts are the messages of a tenth of a second.
func (n *Net) Counts(tenth int64) Count {
	if x := &n.tally[tenth%tallied]; x.tenth == tenth {
		return x.Count
	}
	return Count{}
}

// Due counts messages that an application gave to its library at an instant.
func (n *Net) Due(at sim.Time, count int64) { n.tally.at(tenthOf(at)).Due += count }

// Again counts messages by what their sender is told now. What it was told at the instant done was not the last word then;
// workload.Never: it was told nothing.
func (n *Net) Again(done sim.Time, was, is models.Outcome, count int64) {
	if done != workload.Never {
		n.tally.at(tenthOf(done)).add(was, -count)
	}
	n.tally.at(tenthOf(n.Now())).add(is, count)
	if is == models.Acked {
		n.NoteTraffic()
	}
}

func (c *Count) add(o models.Outcome, count int64) {
	switch o {
	case models.Acked:
		c.Acked += count
	case models.Rejected:
		c.Rejected += count
	case models.Unknown:
		c.Unknown += count
	}
}

func tenthOf(at sim.Time) int64 { return int64(max(at, 0) / (100 * sim.Millisecond)) }

// place is a partition or queue as a group reads it.
type place struct {
	group  string
	stream int
	part   int32
}

// read notes how far a group has come. Without an offset, messages count that come for the first time.
func (l *Account) read(r *Reader, part int32, offset int64, again bool) {
	at := place{r.Group, r.Stream, max(part, 0)}
	switch {
	case offset >= 0:
		l.positions[at] = max(l.positions[at], offset+1)
	case !again:
		l.positions[at]++
	}
}

func (l *Account) renumber(stream int, number func(part int32) int32) {
	old := l.positions
	l.positions = map[place]int64{}
	for at, next := range old { //mqsim:unordered each goes to a place of its own
		if at.stream == stream {
			at.part = number(at.part)
		}
		l.positions[at] = next
	}
}

// recent is how many of a client's messages are looked through for one that waits.
const recent = 1000

// Work visits what each client does, in order of their coming.
func (l *Account) Work(visit func(Work)) {
	for p, m := range l.makers {
		waits, sends := sim.Time(-1), l.session.Producers[p].Messages
		for i := len(sends) - 1; i >= max(0, len(sends)-recent); i-- {
			if sends[i].Done == workload.Never {
				waits = sends[i].Due
			}
		}
		for _, stream := range m.streams {
			visit(Work{m.client, true, stream, "", waits})
		}
	}
	for _, r := range l.readers {
		visit(Work{r.Client, false, r.Stream, r.Group, -1})
	}
}

// Positions visits how far each group has read.
func (l *Account) Positions(visit func(Position)) {
	for _, at := range slices.SortedFunc(maps.Keys(l.positions), func(a, b place) int {
		return cmp.Or(a.stream-b.stream, int(a.part-b.part), cmp.Compare(a.group, b.group))
	}) {
		visit(Position{at.group, at.stream, at.part, l.positions[at]})
	}
}
