// Package sample collects the evidence about waits. While a run goes on, a [Sampler] asks the model what blocks each
// partition on which a client is waiting. The result is [Evidence], plain data from which other packages decide.
package sample

import (
	"slices"
	"sort"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

// Run is what a Sampler reads of a run. It changes none of it.
type Run struct {
	World   *sim.World
	Cluster models.Cluster
	Driver  *workload.Driver
	// Origin is t = 0 on the world's clock.
	Origin sim.Time
	SLO    sim.Time
	Period sim.Time // between two samples, if that is longer than Interval
	// LedgerOnly skips the producers whose blockers the ledger does not need. Such a run cannot be explained.
	LedgerOnly bool
}

// Sampler records blockers while clients wait. A healthy run costs it one comparison for each message.
//
// It compares the times in the history with the world's clock, so the history may be the growing one of the run or, in
// the replay of a served session, the complete one.
type Sampler struct {
	Evidence
	run    Run
	finder blocker.Finder

	changed    sim.Time // when an answer last differed from the one before
	asked      sim.Time // when the model was last asked
	events     int      // domain events until then
	turn       int      // where the next round of questions begins
	cursors    []cursor // by producer
	acked      []ackCursor
	backlogs   []*backlog
	backlogOf  map[Lane]*backlog
	members    map[subscription][]int // consumers
	waiting    []Lane
	waits      []Span // the periods in which any lane waited
	saturation saturation
	progressed map[Lane]sim.Time // when a message last got through while others waited
}

// subscription is one stream as one group reads it.
type subscription struct{ group, stream int }

// cursor is how far the sends of one producer have been checked.
type cursor struct {
	open    []int // the overdue ones before next that had no answer at the last sample
	next    int
	acked   sim.Time // the last sample that found a new acknowledgement
	watched sim.Time // until when the producer counts as waiting because a send has failed
}

// ackCursor is how far History.Acked has been checked for the messages with one deferral.
type ackCursor struct {
	deferral sim.Time
	next     int
}

// backlog holds the overdue messages of one partition for one group.
type backlog struct {
	Lane
	ids []sim.MsgID
}

// New returns a sampler for a run whose load is about to begin.
func New(run Run) *Sampler {
	h := run.Driver.History()
	s := &Sampler{
		Evidence: Evidence{History: h, SLO: run.SLO, Log: Log{}, Concurrent: Log{}, Failures: Log{}, Producers: make([]Producer, len(h.Producers))},
		run:      run, cursors: make([]cursor, len(h.Producers)),
		backlogOf: map[Lane]*backlog{}, members: map[subscription][]int{}, progressed: map[Lane]sim.Time{},
	}
	s.finder, _ = run.Cluster.(blocker.Finder)
	for i, c := range h.Consumers {
		k := subscription{c.Group, c.Stream}
		s.members[k] = append(s.members[k], i)
	}
	return s
}

// Run returns the run that is sampled.
func (s *Sampler) Run() Run { return s.run }

func (s *Sampler) now() sim.Time { return s.run.World.Now() - s.run.Origin }

// Sample takes a sample if one is due. It must be called between events, and does nothing on a nil Sampler.
func (s *Sampler) Sample() {
	if s != nil && s.now()-s.End >= max(Interval, s.run.Period) {
		s.sample(s.now())
	}
}

func (s *Sampler) sample(now sim.Time) {
	s.waiting = s.waiting[:0]
	for p := range s.cursors {
		if !s.run.LedgerOnly || s.History.Producers[p].Unconfirmed {
			s.checkProducer(p, now)
		}
	}
	s.checkGroups(now)
	s.checkAbsentGroups(now)
	if len(s.waiting) > 0 {
		s.waits = Extend(s.waits, Span{From: s.End, To: now})
	}
	if len(s.waiting) > 0 && s.finder != nil {
		s.saturation.update(s.run.World)
		s.ask(now)
	}
	s.End = now
}

// Waited reports whether the samples so far have found a waiting client within a period.
func (s *Sampler) Waited(from, to sim.Time) bool { return len(Within(s.waits, from, to)) > 0 }

// checkProducer notes the partitions of a producer that has an overdue send, or a bad outcome since the last sample.
func (s *Sampler) checkProducer(p int, now sim.Time) {
	c, sends, state := &s.cursors[p], s.History.Sends(p), s.run.Driver.ProducerState(p)
	overdue := state.Overdue > s.Patience()
	if overdue && state.InFlightLimit > 0 {
		s.Producers[p].hold(state.InFlightLimit, len(sends), s.End, now)
	}
	blind := s.History.Producers[p].Unconfirmed // the history does not show when it is blocked
	if !c.advance(sends, now, s.Patience()) && !overdue && !blind && !s.missed(p, now) && !s.isAway(Lane{Client: p}, now) {
		return
	}
	for _, part := range s.partsOf(p) {
		k := Lane{Client: p, Part: part}
		s.waiting = append(s.waiting, k)
		if c.acked == now {
			s.progressed[k] = now
		}
	}
}

// advance checks the sends that are older than patience, and reports whether one is open, was late or has failed lately.
func (c *cursor) advance(sends []workload.Send, now, patience sim.Time) (waits bool) {
	answered := func(i int) bool {
		send := &sends[i]
		if send.Done > now {
			return false
		}
		waits = waits || !Succeeded(send) || send.Done-send.Due > patience
		if send.Outcome() == models.Acked {
			c.acked = now
		} else {
			c.watched = now + linger
		}
		return true
	}
	c.open = slices.DeleteFunc(c.open, answered)
	for ; c.next < len(sends) && sends[c.next].Due <= now-patience; c.next++ {
		if !sends[c.next].Backlog() && !answered(c.next) {
			c.open = append(c.open, c.next)
		}
	}
	return waits || len(c.open) > 0 || now < c.watched
}

// partsOf returns the partitions that a producer's messages reach, or those of its own stream if they reach none.
func (s *Sampler) partsOf(p int) []uint32 {
	c, info := &s.Producers[p], &s.History.Producers[p]
	switch {
	case c.Parts != nil:
	case len(info.Reaches) == 0:
		c.Parts = s.Index().PartsOf(info.Stream)
	default:
		c.Parts = s.Index().PartsOf(info.Reaches...)
	}
	return c.Parts
}

// missed reports whether a producer has given up a send since the last sample.
func (s *Sampler) missed(p int, now sim.Time) bool {
	for _, m := range slices.Backward(s.History.Missed) {
		if m.Until <= s.End {
			break
		}
		if int(m.Producer) == p && m.Until <= now {
			return true
		}
	}
	return false
}

// ackCursors returns a cursor for each deferral among some producers.
func ackCursors(producers []workload.ProducerInfo) []ackCursor {
	all := []ackCursor{{}}
	for i := range producers {
		if c := (ackCursor{deferral: producers[i].Deferral}); !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

// checkAcked adds the messages that have become overdue to the backlogs.
func (s *Sampler) checkAcked(c *ackCursor, now sim.Time) {
	h := s.History
	for ; c.next < len(h.Acked); c.next++ {
		id := h.Acked[c.next]
		send := h.Send(id)
		deadline := send.Done + c.deferral + s.Patience()
		if deadline > now {
			break
		}
		if h.Producers[id.Producer()].Deferral != c.deferral {
			continue
		}
		for _, g := range h.Audience(id) {
			if !s.received(g, id, deadline) && h.Owes(g, id) {
				s.overdue(g, id, send)
			}
		}
	}
}

// checkGroups notes the partitions in which a group has not received an acknowledged message in time.
func (s *Sampler) checkGroups(now sim.Time) {
	h := s.History
	if s.acked == nil {
		s.acked = ackCursors(h.Producers)
	}
	for i := range s.acked {
		s.checkAcked(&s.acked[i], now)
	}
	first := len(s.waiting)
	for _, b := range s.backlogs {
		if len(b.ids) > 0 {
			s.waiting = append(s.waiting, b.Lane)
		}
		for len(b.ids) > 0 && s.received(b.Client, b.ids[len(b.ids)-1], now) {
			b.ids = b.ids[:len(b.ids)-1]
		}
	}
	if len(s.waiting) == first {
		return
	}
	from := sort.Search(len(h.Deliveries), func(i int) bool { return h.Deliveries[i].At > s.End })
	var previous Lane
	for _, d := range h.Deliveries[from:] {
		if d.At > now {
			break
		}
		if k := (Lane{true, h.Consumers[d.Consumer].Group, d.Part}); k != previous {
			s.progressed[k], previous = now, k
		}
	}
}

// checkAbsentGroups notes the partitions of the groups that never returned, which are down even if no message waits.
func (s *Sampler) checkAbsentGroups(now sim.Time) {
	var noted map[Lane]bool
	for g := range s.History.Groups {
		if !s.isAway(Lane{Read: true, Client: g}, now) {
			continue
		}
		if noted == nil {
			noted = sliceutil.Set(s.waiting)
		}
		for _, part := range s.Index().PartsOf(s.Index().Streams(g)...) {
			if k := (Lane{true, g, part}); !noted[k] {
				s.waiting = append(s.waiting, k)
			}
		}
	}
}

func (s *Sampler) received(group int, id sim.MsgID, by sim.Time) bool {
	n := s.History.Received(group, id)
	return n > 0 && s.History.Deliveries[n-1].At <= by
}

// overdue adds a message to the backlog of its partition. If the producer was not told the partition, or an exchange
// routes it, every partition of the group that it may have reached counts as waiting.
func (s *Sampler) overdue(group int, id sim.MsgID, send *workload.Send) {
	add := func(part uint32) {
		k := Lane{true, group, part}
		if s.backlogOf[k] == nil {
			s.backlogOf[k] = &backlog{Lane: k}
			s.backlogs = append(s.backlogs, s.backlogOf[k])
		}
		s.backlogOf[k].ids = append(s.backlogOf[k].ids, id)
	}
	producer := &s.History.Producers[id.Producer()]
	if send.Part != workload.NoPart && producer.Reaches == nil {
		add(send.Part)
		return
	}
	for _, part := range s.partsOf(int(id.Producer())) {
		if stream := s.History.Parts()[part].Stream; producer.Reached(stream) && len(s.members[subscription{group, stream}]) > 0 {
			add(part)
		}
	}
}

// ask records the blockers of the partitions that wait. Those whose turn it is not keep their last answer.
func (s *Sampler) ask(now sim.Time) {
	events := len(s.run.World.Trace.Events)
	due := events != s.events || now-s.asked >= (now-s.changed-steady)/thinning
	if due {
		s.asked, s.events = now, events
	}
	budget := maxQueries
	for i := range s.waiting {
		k := s.waiting[(s.turn+i)%len(s.waiting)]
		current := s.Log.current(k, s.End)
		switch {
		case budget > 0 && (due || current == nil || current.Kind == blocker.ClientDown): // a client starts without an event
			budget--
			b := s.causesOf(k, current)
			if b.Concurrent != nil {
				s.Concurrent[k] = Extend(s.Concurrent[k], Span{Cause: *b.Concurrent, From: s.End, To: now})
				b.Concurrent = nil
			}
			if current == nil {
				current = s.resumed(k, b)
			}
			if current == nil || current.Cause != b {
				s.changed = now
				s.Log.begin(k, b, s.onset(now, current == nil), now)
				continue
			}
			current.To = now
		case current != nil:
			current.To = now
			if other := s.Concurrent.current(k, s.End); other != nil {
				other.To = now
			}
		}
	}
	s.turn += maxQueries
}

// resumed returns the last span of a producer's lane if it has this blocker and no send has succeeded since, and
// otherwise nil. When sends fail at once, nothing waits between two of them, but the cause persists.
func (s *Sampler) resumed(k Lane, b blocker.Cause) *Span {
	spans := s.Log[k]
	if k.Read || !b.Found() || len(spans) == 0 {
		return nil
	}
	if last := &spans[len(spans)-1]; last.Cause == b && s.cursors[k.Client].acked <= last.To {
		return last
	}
	return nil
}

// onset estimates when a blocker began that is first seen now: at the last domain event since the previous sample, if
// there is one. A wait that has only just been noticed began earlier.
func (s *Sampler) onset(now sim.Time, fresh bool) sim.Time {
	if fresh {
		return s.End - s.Patience()
	}
	if events := s.run.World.Trace.Events; len(events) > 0 && events[len(events)-1].At-s.run.Origin > s.End {
		return events[len(events)-1].At - s.run.Origin
	}
	return max(s.End, now-Interval/2)
}

// NoteFailedSend records what blocks a send at the instant at which its producer gets an error or a weak status. A send
// that fails at once is over before any sample, and the samples around it may have other causes.
func (s *Sampler) NoteFailedSend(id sim.MsgID) {
	if s.finder == nil || s.run.LedgerOnly {
		return
	}
	k, now := Lane{Client: int(id.Producer()), Part: Blamed(s.History.Send(id))}, s.now()
	spans := s.Failures[k]
	n := len(spans) - 1
	if n >= 0 && s.stillHolds(&spans[n]) {
		spans[n].To = now + 1
		return
	}
	parts := []uint32{k.Part}
	if k.Part == workload.NoPart {
		parts = spread(s.partsOf(k.Client))
	}
	var c blocker.Cause
	for i := 0; i < len(parts) && Secondary(c); i++ {
		c = s.causeOf(Lane{Client: k.Client, Part: parts[i]})
	}
	if n >= 0 && spans[n].Cause == c {
		spans[n].Seen, spans[n].To = now, now+1
		return
	}
	s.Failures[k] = append(spans, Span{Cause: c, From: now, To: now + 1, Seen: now})
}

// NoteFinalSends records what blocks the final sends that have failed.
func (s *Sampler) NoteFinalSends() {
	if s.finder == nil || s.run.LedgerOnly {
		return
	}

	s.Final = map[Lane]blocker.Cause{}
	for _, send := range s.History.FinalSends {
		if !send.Failed || len(s.Final) >= maxLanes {
			continue
		}
		parts := []uint32{send.Part}
		if send.Part == workload.NoPart {
			parts = spread(s.Index().PartsOf(s.History.Producers[send.Producer].Stream))
		}
		for _, part := range parts {
			k := Lane{Client: send.Producer, Part: part}
			s.Final[k] = s.causeOf(k)
		}
	}
}

// stillHolds reports whether the cause of the last failed send can stand for one that fails now.
func (s *Sampler) stillHolds(x *Span) bool {
	events := s.run.World.Trace.Events
	return s.now()-x.Seen <= min((x.Seen-x.From)/thinning, Interval) && (len(events) == 0 || events[len(events)-1].At-s.run.Origin < x.Seen)
}

// Finish adds what the trace of the finished run says about waits, and returns the evidence.
func (s *Sampler) Finish() *Evidence {
	s.Retries, s.Lagged, s.Pauses = map[sim.MsgID][]Retry{}, map[string][]sim.Time{}, map[string][]Span{}
	s.Faults = map[string][]Span{}
	for p, producer := range s.Producers {
		for i := range producer.Stalls {
			producer.Stalls[i].countOpen(s.History.Sends(p), producer.Limit)
		}
	}
	trace := s.run.World.Trace
	for _, m := range trace.Marks {
		if m.What != sim.Diverted {
			continue
		}
		parts := s.partsOf(int(m.ID.Producer())) // the mark has the broker group, with which the names of its queues begin
		if i := slices.IndexFunc(parts, func(p uint32) bool { return strings.HasPrefix(s.History.Parts()[p].Name, m.Text+"/") }); i >= 0 {
			s.Retries[m.ID] = append(s.Retries[m.ID], Retry{m.At - s.run.Origin, parts[i]})
		}
	}
	paused := map[*sim.Host]sim.Time{}
	for _, e := range slices.Concat(trace.Events, trace.Notices) {
		switch at := e.At - s.run.Origin; e.Kind {
		case "follower-lagged":
			s.Lagged[e.Text] = append(s.Lagged[e.Text], at)
		case "fault-start":
			for _, host := range e.About {
				s.Faults[host] = append(s.Faults[host], Span{From: at, To: s.endOf(e)})
			}
		case "process-paused":
			paused[e.Host] = at
		case "process-resumed":
			s.Pauses[e.Host.Name] = append(s.Pauses[e.Host.Name], Span{From: paused[e.Host], To: at})
		}
	}
	return &s.Evidence
}

// endOf returns when a fault ended, or workload.Never.
func (s *Sampler) endOf(start sim.DomainEvent) sim.Time {
	events := s.run.World.Trace.Events
	for _, e := range events[sort.Search(len(events), func(i int) bool { return events[i].At >= start.At }):] {
		if e.Kind == "fault-end" && e.Text == start.Text {
			return e.At - s.run.Origin
		}
	}
	return workload.Never
}
