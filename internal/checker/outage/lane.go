package outage

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// distantPast lies before every run, and leaves room for differences.
const distantPast sim.Time = -1 << 61

// lane is the traffic of one client on one partition, of one client, or of everybody.
// Call serve in order of time, then close, then wait in any order, and then listWaits and findSpans.
type lane struct {
	client int32
	part   uint32
	limit  sim.Time
	load   int // how many messages of the load were meant for it

	last     sim.Time // the latest success
	newest   sim.Time // the latest due time among the served messages
	silences []silence

	// The waits of late messages are divided at the instant from which a consumer could have had them.
	unstored  []wait
	stored    map[receiver][]wait
	receivers []receiver      // the keys of stored, in a fixed order
	producers map[uint32]bool // of the late messages
	spans     []*Span
}

// receiver is what decides the own time in the wait for a stored message.
type receiver struct {
	client, consumer int32
	part             uint32
	wasRequeued      bool
}

func newLane(client int32, part uint32, limit sim.Time) lane {
	return lane{client: client, part: part, limit: limit, last: distantPast, newest: distantPast}
}

// silence is a time between two successes that is longer than the limit.
type silence struct {
	from, to sim.Time
	newest   sim.Time // that of the lane at from; earlier messages have been overtaken
	ending   *Message // the success at to; nil if none followed
}

// wait is a period in which late messages waited without a break.
type wait struct {
	from, to sim.Time
	lead     sim.Time // for how long they had waited already, if own time has cut that off
	last     *Message // the one that waited until to; nil if own time followed
}

// Span is a period in which one lane was down.
type Span struct {
	Client   int32
	Part     uint32
	From, To sim.Time
	// The lane had its last success before it at Worked, and its next one at WorksAgain.
	Worked, WorksAgain sim.Time
	// UsualBreak is how far apart two messages of the lane usually are at most.
	UsualBreak sim.Time
	// Ending is the success that ended it; nil if its messages were given up or went elsewhere.
	Ending *Message
	// HasFailed says that its last message was not served anywhere.
	HasFailed bool
	// Unseen is as in Outage.
	Unseen sim.Time

	hasResumed bool     // see Message.Resumed
	since      sim.Time // From, or the beginning of the wait if own time came first
}

// IsLast reports whether the lane had no later success.
func (s *Span) IsLast() bool { return s.WorksAgain == workload.Never }

func (n *lane) serve(m *Message) {
	if m.End-n.last > n.limit {
		n.addSilence(m.End, new(*m))
	}
	n.last = m.End
	n.newest = max(n.newest, m.Due)
}

func (n *lane) close() { n.addSilence(workload.Never, nil) }

func (n *lane) addSilence(to sim.Time, ending *Message) {
	n.silences = append(n.silences, silence{from: n.last, to: to, newest: n.newest, ending: ending})
}

// findSilence returns the first silence that ends after an instant.
func (n *lane) findSilence(t sim.Time) int {
	return sort.Search(len(n.silences), func(i int) bool { return n.silences[i].to > t })
}

// wait enters a late message, if it has met a silence. It waits no longer once a later message has been served.
func (n *lane) wait(m *Message) {
	if n.producers == nil {
		n.producers, n.stored = map[uint32]bool{}, map[receiver][]wait{}
	}
	n.producers[m.ID.Producer()] = true

	w := wait{from: m.Since, to: m.End, last: m}
	if n.part != Anywhere {
		w.from = m.Sent
	}
	first := n.findSilence(w.from)
	rest := n.silences[first:]
	end := sort.Search(len(rest), func(i int) bool { return rest[i].newest > m.Due || rest[i].from > m.End })
	if end == 0 {
		return
	}

	w.to = min(w.to, rest[end-1].to)
	stored := max(w.from, m.Stored)
	if stored >= w.to {
		n.unstored = appendWait(n.unstored, w)
		return
	}

	if stored > w.from {
		n.unstored = appendWait(n.unstored, wait{from: w.from, to: stored})
	}
	k := receiver{m.Client, m.Consumer, m.ServedBy, m.WasRequeued}
	if n.stored[k] == nil {
		n.receivers = append(n.receivers, k)
	}
	n.stored[k] = appendWait(n.stored[k], wait{from: stored, to: w.to, last: m})
}

// appendWait adds a wait to a list, or joins it with the last one if they touch. Most do, which keeps the lists short.
func appendWait(list []wait, w wait) []wait {
	if len(list) == 0 {
		return append(list, w)
	}
	last := &list[len(list)-1]
	if w.from > last.to || w.to < last.from {
		return append(list, w)
	}

	last.from = min(last.from, w.from)
	if w.to > last.to || (w.to == last.to && last.last == nil) {
		last.to, last.last = w.to, w.last
	}
	return list
}

// unite joins all waits that touch.
func unite(waits []wait) (united []wait) {
	slices.SortFunc(waits, func(a, b wait) int { return cmp.Compare(a.from, b.from) })
	for _, w := range waits {
		united = appendWait(united, w)
	}
	return united
}

// listWaits returns the waits of the lane without own time, and with the silent breaks of up to longestBreak between them.
func (n *lane) listWaits(own OwnTime, longestBreak sim.Time) []wait {
	counted := unite(n.unstored)
	all := slices.Clone(counted)
	for _, k := range n.receivers {
		for _, w := range unite(n.stored[k]) {
			all = append(all, w)
			counted = append(counted, n.dropOwnTime(own, w)...)
		}
	}

	all = unite(all)
	for i := 1; i < len(all); i++ {
		from, to := all[i-1].to, all[i].from
		if isSilent := n.silences[n.findSilence(to)].from < from; isSilent && to-from <= longestBreak {
			counted = append(counted, wait{from: from, to: to})
		}
	}
	n.unstored, n.stored = nil, nil
	return unite(counted)
}

// findSpans keeps the parts of the waits that lie in one silence and are longer than the limit.
func (n *lane) findSpans(waits []wait, usualBreak sim.Time) {
	for _, w := range waits {
		for i := n.findSilence(w.from); i < len(n.silences) && n.silences[i].from <= w.to; i++ {
			s := &n.silences[i]
			from, to := max(s.from, w.from), min(s.to, w.to)
			if to-from <= n.limit {
				continue
			}

			span := &Span{Client: n.client, Part: n.part, From: from, To: s.to, Worked: s.from, WorksAgain: s.to, UsualBreak: usualBreak, Ending: s.ending}
			span.since = max(s.from, w.from-w.lead)
			if s.to-n.limit > to { // no success follows closely
				span.To, span.Ending = to, nil
				span.hasResumed = w.last == nil || w.last.Resumed
				span.HasFailed = !span.hasResumed && !w.last.Served
			}
			n.spans = append(n.spans, span)
		}
	}
}

// measureSilenceAfter returns the time from an instant to the next success; 0 if that is within the limit.
func (n *lane) measureSilenceAfter(t sim.Time) sim.Time {
	s := &n.silences[n.findSilence(t)]
	if s.from > t || s.to-n.limit <= t {
		return 0
	}
	return extend(-t, s.to)
}

// spansWithin returns the spans that touch a period.
func (n *lane) spansWithin(from, to sim.Time) []*Span {
	rest := n.spans[sort.Search(len(n.spans), func(i int) bool { return n.spans[i].To >= from }):]
	return rest[:sort.Search(len(rest), func(i int) bool { return rest[i].From > to })]
}
