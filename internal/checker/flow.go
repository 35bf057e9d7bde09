package checker

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// storedAs says in one word where a lost message ended, by the cause of its loss.
var storedAs = map[string]string{
	"unreplicated-tail":         "truncated",
	"discarded-after-partition": "discarded",
	"accepted-after-suspension": "discarded",
	"accepted-after-blip":       "discarded",
	"outdated-node-first":       "discarded",
	"taken-for-repeated":        "nowhere",
	"truncated-by-new-leader":   "truncated",
	"unsynced-page-cache":       "unsynced",
	"process-buffer":            "in memory",
	"unsynced-mirror-promoted":  "discarded",
	"acked-while-home-down":     "nowhere",
	"unroutable":                "nowhere",
	"stranded":                  "stranded",
	"disk-lost":                 "disk lost",
	"corrupted-on-disk":         "corrupted",
	"retention":                 "expired",
	"skipped-offset":            "skipped",
	Unexplained:                 "unexplained",
}

// How a message was received, as flow says it.
const (
	notReceived = iota
	once
	late
	again
)

var receivedWords = [...]string{notReceived: "never", once: "once", late: "late", again: "again"}

// Places of a message that is not lost, as flow says them.
const (
	served = iota
	consumed
	left // on a disk that nobody reads
	no
	released   // at the request of a served application
	lostPlaces // from here on the causes of losses
)

// flow counts all messages by the way that they went.
//
// stored: "served", the audit read it; "consumed", received and no longer there (a queue forgets what
// is acked); for a lost message where it ended; "no", not acked and nowhere to be seen.
// received: "never", "once", "late" (first after the load), "again" (some group more than once).
type flow struct {
	*facts
	late   int                // the first delivery after the load, from 1
	again  map[sim.MsgID]bool // received by some group more than once
	stored []string           // words, by place
	lostAs []int              // place of each lost message that is still to come
	rowOf  []int              // row + 1 by stored, told and received
	rows   []result.Flow
}

// newFlow comes after the deliveries were counted.
func (f *facts) newFlow(found *findings) *flow {
	w := &flow{facts: f, again: make(map[sim.MsgID]bool, len(found.by[duplicate])), stored: []string{"served", "consumed", "stranded", "no", "released"}}
	w.late = 1 + sort.Search(len(f.h.Deliveries), func(k int) bool { return f.h.Deliveries[k].At >= f.Duration })
	for _, o := range found.by[duplicate] {
		w.again[o.id] = true
	}
	for _, cause := range found.causes {
		word, ok := storedAs[cause]
		if !ok {
			word = cause
		}
		at := slices.Index(w.stored[lostPlaces:], word) + lostPlaces
		if at < lostPlaces {
			at, w.stored = len(w.stored), append(w.stored, word)
		}
		w.lostAs = append(w.lostAs, at)
	}
	w.rowOf = make([]int, len(w.stored)*16)
	return w
}

// add counts a message. They come in order of producer and sequence, as the lost ones stand.
func (w *flow) add(id sim.MsgID, s *workload.Send) {
	received, place := w.received(id), no
	switch {
	case s.Outcome() == models.Acked && w.h.IsLost(id):
		place, w.lostAs = w.lostAs[0], w.lostAs[1:]
	case s.Served():
		place = served
	case received != notReceived:
		place = consumed
	case s.Outcome() == models.Acked:
		place = released
	case s.OnDisk():
		place = left
	}
	row := &w.rowOf[place*16+int(s.Outcome())*4+received]
	if *row == 0 {
		w.rows = append(w.rows, result.Flow{Told: s.Outcome().String(), Stored: w.stored[place], Received: receivedWords[received]})
		*row = len(w.rows)
	}
	r := &w.rows[*row-1]
	if r.Count++; r.Count <= maxExamples {
		r.Examples = append(r.Examples, id.String())
	}
}

// received is an index of receivedWords.
func (w *flow) received(id sim.MsgID) int {
	if len(w.again) > 0 && w.again[id] {
		return again
	}
	word := notReceived
	for _, g := range w.h.Audience(id) {
		switch k := w.h.Received(g, id); {
		case k == 0:
		case k < w.late:
			return once
		default:
			word = late
		}
	}
	return word
}

// sorted are the rows as a result lists them.
func (w *flow) sorted() []result.Flow {
	slices.SortStableFunc(w.rows, compareFlow)
	return w.rows
}

func compareFlow(a, b result.Flow) int {
	told := []string{models.Acked.String(), models.Rejected.String(), models.Unknown.String()}
	if d := slices.Index(told, a.Told) - slices.Index(told, b.Told); d != 0 {
		return d
	}
	if a.Count != b.Count {
		if a.Count > b.Count {
			return -1
		}
		return 1
	}
	return 0
}

// series shows what happened in each step from the start of the load to the last thing that happened.
// The latencies of a step are those of the sends that fell due in it.
func (g *gauge) series() *result.Series {
	n := int((g.Duration + Step - 1) / Step)
	if k := len(g.h.Deliveries); k > 0 {
		n = max(n, g.cells.step(g.cells.at(g.h.Deliveries[k-1].At))+1)
	}
	for cell := range g.tallies {
		if g.tallies[cell].answered != [outcomes]int64{} {
			n = max(n, g.cells.step(cell)+1)
		}
	}
	n = min(n, g.steps())
	s := &result.Series{
		Step: seconds(Step), Due: make([]int64, n), Acked: make([]int64, n), Rejected: make([]int64, n),
		Unknown: make([]int64, n), Delivered: make([]int64, n), Received: make([]int64, n), Lag: make([]int64, n),
	}
	for cell := range g.tallies {
		t, k := &g.tallies[cell], g.cells.step(cell)
		if k < 0 || k >= n {
			continue
		}
		for _, due := range t.due {
			s.Due[k] += due
		}
		s.Due[k] += t.missed
		s.Acked[k] += t.answered[models.Acked]
		s.Rejected[k] += t.answered[models.Rejected]
		s.Unknown[k] += t.answered[models.Unknown]
		s.Delivered[k] += t.delivered
		s.Received[k] += t.received
		s.Lag[k] = g.lag[cell]
	}
	if slices.Equal(s.Received, s.Delivered) {
		s.Received = nil
	}
	if len(g.lost) > 0 {
		s.Lost = make([]int64, n)
	}
	for _, id := range g.lost {
		if at := g.h.Send(id).Done; at >= 0 && int(at/Step) < n {
			s.Lost[at/Step]++
		}
	}
	s.P50, s.P99 = g.latency.bySteps(g.cells, n)
	const long = result.LatencyStep * sim.Second
	for from := sim.Time(0); from < g.Duration; from += long {
		first, _ := slices.BinarySearch(g.cells.from, from)
		end, _ := slices.BinarySearch(g.cells.from, from+long)
		s.Latencies = append(s.Latencies, result.Latencies{Write: g.latency.spread(first, end), Read: g.e2e.spread(first, end)})
	}
	return s
}
