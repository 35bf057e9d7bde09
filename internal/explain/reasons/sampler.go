// Package reasons says why clients suffered what the ledger found.
//
// While a run goes on, a [Sampler] asks the model for the blocker of each partition on which a client is waiting. When
// the run is over, [Sampler.Explain] gives every incident and every harm of the result the blockers that were observed
// during it. Time in which none was observed gets the reason "unknown"; nothing is guessed.
package reasons

import (
	"cmp"
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner/causes"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/verdict/autopsy"
	"github.com/mqsim/mqsim/workload"
)

// Run is what the package reads of a run. It changes none of it.
type Run struct {
	World    *sim.World
	Cluster  models.Cluster
	Driver   *workload.Driver
	Settings *models.Resolved
	// Origin is t = 0 on the world's clock.
	Origin sim.Time
	// SLO is the wait beyond which the ledger counts a message as late.
	SLO    sim.Time
	Period sim.Time // between two samples, if that is longer than Interval
	// LedgerOnly skips the producers whose blockers the ledger does not need. Such a run cannot be explained.
	LedgerOnly bool
	// Findings are the traces of the lost messages. They are known only after the run.
	Findings []autopsy.Finding
	// Record has the steps of the run for the causal walk; nil if they were not recorded. It is known only after the run.
	Record *causes.Record
}

const (
	// Interval is the time between two samples.
	Interval = 100 * sim.Millisecond
	// maxQueries bounds the questions of one sample. If more partitions wait, they take turns.
	maxQueries = 64
	// steady is how long the answers have to stay the same before the sampler asks less often.
	steady = 10 * sim.Second
	// linger is for how long after a failed send the sampler goes on asking. When sends fail at once, nothing waits
	// between two of them.
	linger = 5 * sim.Second
)

// Sampler records blockers while clients wait. A healthy run costs it one comparison for each message.
//
// It compares the times in the history with the world's clock, so the history may be the growing one of the run or, in
// the replay of a served session, the complete one.
type Sampler struct {
	Run
	h        *workload.History
	finder   blocker.Finder
	patience sim.Time // a client waits if a message is older than this
	log

	last       sim.Time // of the previous sample
	changed    sim.Time // when an answer last differed from the one before
	asked      sim.Time // when the model was last asked
	events     int      // domain events until then
	turn       int      // where the next round of questions begins
	producers  []sendCursor
	acked      int // messages of History.Acked that have been checked
	backlogs   []*backlog
	backlogOf  map[key]*backlog
	members    map[subscription][]int // consumers
	waiting    []key
	concurrent log                  // see blocker.Blocker.Concurrent
	ownLog     log                  // of serial producers, before followSerialSends
	failures   map[key][]span       // see NoteFailedSend
	progressed map[key]sim.Time     // when a message last got through while others waited
	lastErrors map[sim.MsgID]string // made when the first harm is explained
	work       *work                // made by Explain if there is a read incident
	defects    []string             // see Defects

	cuts       map[[2]*sim.Host][]cut  // by host and broker
	slowLinks  map[[2]*sim.Host][]span // likewise, on the world's clock
	diskErrors []span                  // the periods in which the disk of a broker failed calls
}

// subscription is one stream as one group reads it.
type subscription struct{ group, stream int }

// sendCursor is how far the sends of one producer have been checked.
type sendCursor struct {
	open []int // the overdue ones before next that had no answer at the last sample
	next int
	// acked is the last sample that found a new acknowledgement.
	acked sim.Time
	// watched is until when the producer counts as waiting because a send has failed.
	watched sim.Time
	// parts are the partitions that the producer's messages reach; nil until it first waits.
	parts []uint32
	// held are the periods in which due messages waited because the producer had reached its limit of unanswered sends.
	held  []span
	limit int
	// stalls are the parts of held in which it began no send.
	stalls []stall
}

// backlog holds the overdue messages of one partition for one group.
type backlog struct {
	key
	ids []sim.MsgID
}

// NewSampler returns a sampler for a run whose load is about to begin.
func NewSampler(run Run) *Sampler {
	h := run.Driver.History()
	s := &Sampler{
		Run: run, h: h, patience: min(Interval, run.SLO/2), log: log{}, producers: make([]sendCursor, len(h.Producers)),
		backlogOf: map[key]*backlog{}, members: map[subscription][]int{}, progressed: map[key]sim.Time{},
		failures: map[key][]span{}, concurrent: log{}, cuts: map[[2]*sim.Host][]cut{}, slowLinks: map[[2]*sim.Host][]span{},
	}
	run.World.OnEmit(s.noteCuts)
	s.finder, _ = run.Cluster.(blocker.Finder)
	for i, c := range h.Consumers {
		k := subscription{c.Group, c.Stream}
		s.members[k] = append(s.members[k], i)
	}
	return s
}

func (s *Sampler) now() sim.Time { return s.World.Now() - s.Origin }

// Sample takes a sample if one is due. It must be called between events, and does nothing on a nil Sampler.
func (s *Sampler) Sample() {
	if s != nil && s.now()-s.last >= max(Interval, s.Period) {
		s.sample(s.now())
	}
}

func (s *Sampler) sample(now sim.Time) {
	s.waiting = s.waiting[:0]
	for p := range s.producers {
		if !s.LedgerOnly || s.h.Producers[p].Unconfirmed {
			s.checkProducer(p, now)
		}
	}
	s.checkGroups(now)
	if len(s.waiting) > 0 && s.finder != nil {
		s.ask(now)
	}
	s.last = now
}

// checkProducer notes the partitions of a producer that has an overdue send, or a bad outcome since the last sample.
func (s *Sampler) checkProducer(p int, now sim.Time) {
	c, sends := &s.producers[p], s.h.Sends(p)
	state := s.Driver.ProducerState(p)
	waits, progress := state.Overdue > s.patience, false
	if waits && state.InFlightLimit > 0 {
		if n := len(c.held); n == 0 || c.held[n-1].to != s.last {
			c.held = append(c.held, span{from: s.last})
		}
		c.held[len(c.held)-1].to, c.limit = now, state.InFlightLimit
		c.noteStall(len(sends), s.last, now)
	}
	pending := func(i int) bool {
		send := &sends[i]
		if send.Done > now {
			return true
		}
		acked := send.Outcome() == models.Acked
		waits = waits || !acked || send.Status > 1 || send.Done-send.Due > s.patience // status 1 is SEND_OK
		if progress = progress || acked; !acked {
			c.watched = now + linger
		}
		return false
	}
	c.open = slices.DeleteFunc(c.open, func(i int) bool { return !pending(i) })
	for ; c.next < len(sends) && sends[c.next].Due <= now-s.patience; c.next++ {
		if !sends[c.next].Backlog() && pending(c.next) {
			c.open = append(c.open, c.next)
		}
	}
	if progress {
		c.acked = now
	}
	waits = waits || len(c.open) > 0 || now < c.watched || s.missed(p, now) || s.h.Producers[p].Unconfirmed // the history does not show when it is blocked
	if !waits {
		return
	}
	for _, part := range s.partsOf(p) {
		k := key{client: p, part: part}
		if s.waiting = append(s.waiting, k); progress {
			s.progressed[k] = now
		}
	}
}

// partsOf returns the partitions that a producer's messages reach, or those of its own stream if they reach none.
func (s *Sampler) partsOf(p int) []uint32 {
	c, info := &s.producers[p], &s.h.Producers[p]
	if c.parts == nil {
		for part, x := range s.h.Parts() {
			if info.Reached(x.Stream) || len(info.Reaches) == 0 && x.Stream == info.Stream {
				c.parts = append(c.parts, uint32(part))
			}
		}
	}
	return c.parts
}

// missed reports whether a producer has given up a send since the last sample.
func (s *Sampler) missed(p int, now sim.Time) bool {
	for _, m := range slices.Backward(s.h.Missed) {
		if m.Until <= s.last {
			break
		}
		if int(m.Producer) == p && m.Until <= now {
			return true
		}
	}
	return false
}

// checkGroups notes the partitions in which a group has not received an acknowledged message in time.
func (s *Sampler) checkGroups(now sim.Time) {
	h := s.h
	for ; s.acked < len(h.Acked); s.acked++ {
		id := h.Acked[s.acked]
		send := h.Send(id)
		if send.Done > now-s.patience {
			break
		}
		for _, g := range h.Audience(id) {
			if !s.received(g, id, send.Done+s.patience) && h.Owes(g, id) {
				s.overdue(g, id, send)
			}
		}
	}
	first := len(s.waiting)
	for _, b := range s.backlogs {
		if len(b.ids) > 0 {
			s.waiting = append(s.waiting, b.key)
		}
		for len(b.ids) > 0 && s.received(b.client, b.ids[len(b.ids)-1], now) {
			b.ids = b.ids[:len(b.ids)-1]
		}
	}
	if len(s.waiting) == first {
		return
	}
	from := sort.Search(len(h.Deliveries), func(i int) bool { return h.Deliveries[i].At > s.last })
	var previous key
	for _, d := range h.Deliveries[from:] {
		if d.At > now {
			break
		}
		if k := (key{true, h.Consumers[d.Consumer].Group, d.Part}); k != previous {
			s.progressed[k], previous = now, k
		}
	}
}

func (s *Sampler) received(group int, id sim.MsgID, by sim.Time) bool {
	n := s.h.Received(group, id)
	return n > 0 && s.h.Deliveries[n-1].At <= by
}

// overdue adds a message to the backlog of its partition. If the producer was not told the partition, or an exchange
// routes it, every partition of the group that it may have reached counts as waiting.
func (s *Sampler) overdue(group int, id sim.MsgID, send *workload.Send) {
	add := func(part uint32) {
		k := key{true, group, part}
		if s.backlogOf[k] == nil {
			s.backlogOf[k] = &backlog{key: k}
			s.backlogs = append(s.backlogs, s.backlogOf[k])
		}
		s.backlogOf[k].ids = append(s.backlogOf[k].ids, id)
	}
	producer := &s.h.Producers[id.Producer()]
	if send.Part != workload.NoPart && producer.Reaches == nil {
		add(send.Part)
		return
	}
	for _, part := range s.partsOf(int(id.Producer())) {
		if stream := s.h.Parts()[part].Stream; producer.Reached(stream) && len(s.members[subscription{group, stream}]) > 0 {
			add(part)
		}
	}
}

// ask records the blockers of the partitions that wait. Those whose turn it is not keep their last answer.
func (s *Sampler) ask(now sim.Time) {
	events := len(s.World.Trace.Events)
	due := events != s.events || now-s.asked >= (now-s.changed-steady)/32
	if due {
		s.asked, s.events = now, events
	}
	budget := maxQueries
	for i := range s.waiting {
		k := s.waiting[(s.turn+i)%len(s.waiting)]
		current := s.current(k, s.last)
		switch {
		case budget > 0 && (due || current == nil || current.Kind == blocker.ClientDown): // a client starts without an event
			budget--
			b := s.blockersOf(k, current)
			if b.Concurrent != nil {
				s.noteConcurrent(k, *b.Concurrent, now)
				b.Concurrent = nil
			}
			if current == nil {
				current = s.resumed(k, b)
			}
			if current == nil || current.Blocker != b {
				s.changed = now
				s.begin(k, b, s.onset(now, current == nil), now)
				continue
			}
			current.to = now
		case current != nil:
			current.to = now
			if other := s.concurrent.current(k, s.last); other != nil {
				other.to = now
			}
		}
	}
	s.turn += maxQueries
}

// resumed returns the last span of a producer's key if it has this blocker and no send has succeeded since, and
// otherwise nil. When sends fail at once, nothing waits between two of them, but the cause persists.
func (s *Sampler) resumed(k key, b blocker.Blocker) *span {
	spans := s.log[k]
	if k.read || !b.Found() || len(spans) == 0 {
		return nil
	}
	if last := &spans[len(spans)-1]; last.Blocker == b && s.producers[k.client].acked <= last.to {
		return last
	}
	return nil
}

// onset estimates when a blocker began that is first seen now: at the last domain event since the previous sample, if
// there is one. A wait that has only just been noticed began earlier.
func (s *Sampler) onset(now sim.Time, fresh bool) sim.Time {
	if fresh {
		return s.last - s.patience
	}
	if events := s.World.Trace.Events; len(events) > 0 && events[len(events)-1].At-s.Origin > s.last {
		return events[len(events)-1].At - s.Origin
	}
	return max(s.last, now-Interval/2)
}

// blockerOf returns the main blocker of a key at this instant.
func (s *Sampler) blockerOf(k key) blocker.Blocker {
	b := s.blockersOf(k, nil)
	b.Concurrent = nil
	return b
}

// blockersOf returns the blocker of a key, with the concurrent one. previous is its span of the last sample, or nil.
func (s *Sampler) blockersOf(k key, previous *span) (b blocker.Blocker) {
	partition := s.h.Parts()[k.part]
	pace := sim.Second
	if !k.read {
		pace += s.h.Producers[k.client].Delay // its own settings delay every acknowledgement
	}
	moving := s.progressed[k] > 0 && s.now()-s.progressed[k] <= pace
	recovering := moving && previous != nil && previous.Found() && previous.Kind != blocker.InFlightLimit
	if k.read {
		group := s.h.Groups[k.client]
		consumers := s.consumers(k.client, partition.Stream)
		switch b = allDown(group.Name, consumers); {
		case b.Found() && group.Of != "":
			return consumers[0].Down() // it has peers, but each of them gets its own copy of every message
		case b.Found() || len(consumers) == 0:
			return b
		}
		if group.Of != "" {
			group.Name = group.Of
		}
		b = s.finder.ReadBlocker(partition.Name, group.Name, consumers)
		if c, ok := s.finder.(blocker.Competition); ok && !b.Found() && c.Competes(partition.Name) {
			for other := range s.h.Groups {
				if rivals := s.consumers(other, partition.Stream); other != k.client && len(rivals) > 0 {
					b = cmp.Or(b, s.finder.ReadBlocker(partition.Name, group.Name, rivals))
				}
			}
		}
		if b.Kind != blocker.DeadMember {
			b = isolated(b, consumers...)
		}
		b = cmp.Or(downOrIsolated(consumers), b)
		if stopsReads(b) { // it only cannot fetch
			b = cmp.Or(s.buffered(k), b)
		}
		if !b.Found() {
			b = s.unwritten(k.part)
		}
		if !b.Found() && recovering {
			return blocker.New(blocker.CatchingUp, nil, "the consumers are catching up on the backlog")
		}
		return b
	}
	info := &s.h.Producers[k.client]
	producer, ok := s.client(info.Name, s.Driver.ProducerState(k.client))
	if !ok {
		return b
	}
	producer.Addresses = info.Each || producer.Keyed
	if producer.Service != nil {
		producer.MessageSize = int64(s.h.Streams[info.Stream].MessageSize)
	}
	switch b = producer.Down(); {
	case b.Found():
	case info.Reaches != nil && len(info.Reaches) == 0:
		b = blocker.New(blocker.Unroutable, producer.Host, "no binding routes the messages of %s to a queue", info.Name)
	default:
		b = isolated(s.writeBlocker(k, producer), producer)
	}
	switch {
	case b.Found():
	case info.Delay > resolution && s.holdsBack(k.client):
		b = blocker.New(blocker.InFlightLimit, producer.Host, "%s collects messages for up to %s, as configured, before they are acknowledged",
			info.Name, blocker.Duration(info.Delay))
	case recovering:
		b = blocker.New(blocker.CatchingUp, producer.Host, "%s is catching up on its queued sends", info.Name)
	case moving && producer.InFlightLimit > 0:
		b = blocker.New(blocker.InFlightLimit, producer.Host,
			"%s limits its in-flight sends to %d, too few for its send rate", info.Name, producer.InFlightLimit)
	case producer.InFlightLimit == 1 && previous != nil && previous.Found():
		b = blocker.New(blocker.InFlightLimit, producer.Host,
			"%s is still waiting for its last send to return or time out", info.Name)
	case producer.InFlightLimit > 1 && previous != nil && previous.Found():
		b = blocker.New(blocker.InFlightLimit, producer.Host,
			"%s is still waiting for its %d earlier sends to return or time out", info.Name, producer.InFlightLimit)
	}
	return b
}

// isolated returns the network partition that separates some clients from every broker in place of a blocker among the
// brokers, which makes no difference to them.
func isolated(b blocker.Blocker, clients ...blocker.Client) blocker.Blocker {
	if !stopsReads(b) || b.Kind == blocker.DeadConnection {
		return b
	}
	var names []string
	brokers := 0
	for _, c := range clients {
		for _, h := range c.Host.W.Hosts {
			if !h.Spec.Server || !isBroker(h) {
				continue
			}
			if brokers++; blocker.Reachable(c.Host, h, sim.PortClient) {
				return b
			}
		}
		names = append(names, c.Host.Name)
	}
	if brokers == len(clients) {
		return b // the model names the only broker
	}
	return blocker.New(blocker.Partitioned, clients[0].Host, "a network partition separates %s from all brokers", i18n.Names(names))
}

// downOrIsolated says that some of a group's consumers do not run, and all others are cut off from every broker.
func downOrIsolated(consumers []blocker.Client) blocker.Blocker {
	isDown := func(c blocker.Client) bool { return c.Service != nil && !blocker.Runs(c.Service) }
	i := slices.IndexFunc(consumers, isDown)
	if i < 0 {
		return blocker.Blocker{}
	}
	down := consumers[i].Down()
	b := isolated(down, slices.DeleteFunc(slices.Clone(consumers), isDown)...)
	if b == down {
		return blocker.Blocker{}
	}
	b.Text = i18n.Textf("%s, while %s", down.Text, b.Text)
	return b
}

// unwritten returns what keeps a one-way producer from writing to a partition. Its messages count as acknowledged, and
// so as awaited by consumers, before a broker has them.
func (s *Sampler) unwritten(part uint32) blocker.Blocker {
	for p := range s.producers {
		if s.h.Producers[p].Unconfirmed && s.h.Producers[p].Reached(s.h.Parts()[part].Stream) {
			if b := s.blockerOf(key{client: p, part: part}); !secondary(b) && b.Kind != blocker.ClientDown {
				return b.Within("messages that were sent without waiting for a response have not been stored yet: %s")
			}
		}
	}
	return blocker.Blocker{}
}

// buffered says that a slow consumer is still working off messages of a partition that it has already received. Whether
// it could fetch more makes no difference yet.
func (s *Sampler) buffered(k key) blocker.Blocker {
	stream := s.h.Parts()[k.part].Stream
	for _, i := range s.members[subscription{k.client, stream}] {
		c, ok := s.client(s.h.Consumers[i].Name, s.Driver.ConsumerState(i))
		if ok && c.Process*sim.Time(c.Unprocessed) > sim.Second && !c.Down().Found() && s.Driver.HoldsNew(i, k.part) {
			return c.Busy()
		}
	}
	return blocker.Blocker{}
}

// holdsBack reports whether a producer's latest overdue sends have not waited for longer than its own settings ask for.
func (s *Sampler) holdsBack(p int) bool {
	info, sends := &s.h.Producers[p], s.h.Sends(p)
	for _, i := range s.producers[p].open {
		if info.Session(uint32(i)) == len(info.Sessions) { // else its process has died
			return s.now()-sends[i].Due <= info.Delay+resolution
		}
	}
	return false
}

// client returns a client by name; ok is false if it has not connected to a served cluster yet.
func (s *Sampler) client(name string, state workload.ClientState) (c blocker.Client, ok bool) {
	c = blocker.Client{Host: s.World.HostNamed(name), ClientState: state}
	if c.Host != nil && state.Set != nil {
		c.Service = c.Host.Service(models.ClientService)
	}
	return c, c.Host != nil
}

// consumers returns the members of a group that subscribe to a stream.
func (s *Sampler) consumers(group, stream int) (out []blocker.Client) {
	for _, i := range s.members[subscription{group, stream}] {
		if c, ok := s.client(s.h.Consumers[i].Name, s.Driver.ConsumerState(i)); ok {
			out = append(out, c)
		}
	}
	return out
}

// allDown says that none of a group's consumers runs.
func allDown(group string, consumers []blocker.Client) blocker.Blocker {
	switch {
	case len(consumers) == 0 || slices.ContainsFunc(consumers, func(c blocker.Client) bool { return c.Service == nil || blocker.Runs(c.Service) }):
		return blocker.Blocker{}
	case len(consumers) == 1:
		return consumers[0].Down().Within("%s, and it is the only consumer")
	}
	return blocker.New(blocker.ClientDown, nil, "none of the consumers of %s is running", group)
}
