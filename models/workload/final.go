package workload

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// This file tests whether writes work after the drain: the producers send once more to each partition that they can still choose.

const (
	// finalPatience is how long the final sends may go without any response. It outlasts the default timeouts of all libraries.
	finalPatience = DefaultQuiet
	// FinalArrival is how long a message without an acknowledgement may take to reach a reader.
	FinalArrival = 10 * sim.Second
	// finalPause is the shortest time before failed sends are repeated.
	finalPause = 10 * sim.Second
	// finalPeriod is for how long they are repeated. A NameServer lists a silent broker for 120 s and checks that every 10 s,
	// and a producer asks for its route every 30 s.
	finalPeriod = (120 + 10 + 30) * sim.Second
	// finalLimit is the number of sends after which producers leave out the partitions that others test.
	finalLimit = 5000
	// finalWindow limits the open final sends of libraries that have no buffer, since a burst could time out by itself.
	finalWindow = 8
)

// FinalSend is a message that a producer sent after the drain. It is not among History.Sends, so no metric counts it.
type FinalSend struct {
	Producer int
	// Part is NoPart if the producer knows no partition, or if an exchange chooses it.
	Part uint32
	// Failed says that it was not acknowledged. If its producer asks for no acknowledgements, it says that it did not arrive.
	Failed bool
}

// FinalSends are the final sends of a run while they are under way.
type FinalSends struct {
	d       *Driver
	senders []*finalQueue
	queues  []*finalQueue // those of them that have more to send
	begun   []*finalSend
	byID    map[sim.MsgID]*finalSend
	open    int // begun, and without a response
	unseen  int // reported as sent without an acknowledgement, and not yet read
	pushing bool
	// someBuffer says that the library of some sender has a buffer, so that it takes messages beyond finalWindow.
	someBuffer bool

	started, heard sim.Time // on the world's clock: the first attempt and the last response
	repeated       bool
}

// finalQueue has the messages that a producer's library has not taken yet.
type finalQueue struct {
	*producer
	messages []models.Message
	lastID   sim.MsgID
	routed   bool            // see producer.wasRouted
	failing  map[uint32]bool // see producer.findFailing
}

type finalSend struct {
	FinalSend
	mustArrive           bool // its library reports success without an acknowledgement
	answered, sent, read bool
}

// StartFinalSends begins the final sends. Each running producer sends to each partition that it can choose. Beyond finalLimit,
// it sends at least once, to the partitions that nobody tests yet, and to those on which its own sends were failing.
func (d *Driver) StartFinalSends() *FinalSends {
	f := &FinalSends{d: d, byID: map[sim.MsgID]*finalSend{}, started: d.w.Now(), heard: d.w.Now()}
	tested := make([]bool, len(d.h.parts))
	planned := 0
	for _, p := range d.producers {
		if !p.svc.Running() || p.svc.Paused() {
			continue
		}

		q := &finalQueue{producer: p, lastID: d.h.NextID(p.index)} // the library may remember that ID from a send that it did not take
		q.routed, q.failing = p.wasRouted(), p.findFailing()
		q.plan(func(part uint32) bool {
			isNew := !tested[part]
			tested[part] = true
			return planned < finalLimit || isNew || q.failing[part]
		})
		planned += len(q.messages)
		f.senders = append(f.senders, q)
		f.someBuffer = f.someBuffer || q.buffers()
	}

	f.queues = slices.Clone(f.senders)
	d.final = f
	f.push()
	return f
}

// KeysOf returns the number of keys of a producer; 0 if its messages have none.
func (d *Driver) KeysOf(producer int) int { return d.producers[producer].group.Keys }

// listChoices returns the partitions to which the producer's next messages can go.
func (p *producer) listChoices() (partitions []int32) {
	if p.each() && p.group.Keys == 0 {
		for partition := range p.partitions {
			partitions = append(partitions, partition)
		}
	} else if c, ok := p.client.(models.Chooser); ok {
		partitions = c.Choices(p.group.Keys)
	}
	return slices.DeleteFunc(partitions, func(partition int32) bool { return p.d.h.Part(p.spec.Stream, partition) == NoPart })
}

// findFailing returns the partitions to which a send of the producer has failed, and which have stored none of its messages since.
func (p *producer) findFailing() map[uint32]bool {
	failing := map[uint32]bool{}
	for _, s := range p.d.h.sends[p.index] {
		if s.Outcome() != models.Acked {
			failing[s.FirstPart()] = true
		} else if len(failing) > 0 && s.Part == s.FirstPart() {
			delete(failing, s.FirstPart())
		}
	}
	return failing
}

// wasRouted reports whether the producer's messages are meant to reach a queue: all are, unless the whole load was unroutable.
func (p *producer) wasRouted() bool {
	for seq := range p.d.h.sends[p.index] {
		if p.d.w.WhyDropped(sim.NewMsgID(uint32(p.index), uint32(seq))) == "" {
			return true
		}
	}
	return len(p.d.h.sends[p.index]) == 0
}

// plan fills the queue with a message for each wanted partition that the producer can choose, or with a single one if it
// wants none or knows none.
func (q *finalQueue) plan(wants func(part uint32) bool) {
	choices := q.listChoices()
	partitions := slices.DeleteFunc(slices.Clone(choices), func(partition int32) bool { return !wants(q.d.h.Part(q.spec.Stream, partition)) })
	if len(choices) == 0 {
		partitions = []int32{-1}
	} else if len(partitions) == 0 {
		partitions = []int32{choices[q.index%len(choices)]}
	}

	m := q.plain
	m.Mandatory = q.routed
	if q.group.Keys > 0 {
		m.Key = 0 // a compacted topic needs one
	}
	q.messages = nil
	for _, partition := range partitions {
		q.lastID++
		m.ID, m.Partition = q.lastID, partition
		m.Movable = !q.apart && !q.failing[q.d.h.Part(m.Stream, partition)] // where retries have not saved the load, a lucky one proves nothing
		q.messages = append(q.messages, m)
	}
}

// push hands the libraries as many messages as they take. It runs after each response, so it leaves alone the queues that wait for the window.
func (f *FinalSends) push() {
	if f == nil || f.pushing { // a library can respond before Send returns
		return
	}

	f.pushing = true
	visited := 0
	for ; visited < len(f.queues) && (f.someBuffer || f.open < finalWindow); visited++ {
		q := f.queues[visited]
		for len(q.messages) > 0 && (q.buffers() || f.open < finalWindow) && f.offer(q.producer, q.messages[0]) {
			q.messages = q.messages[1:]
		}
	}
	unfinished := slices.DeleteFunc(f.queues[:visited], func(q *finalQueue) bool { return len(q.messages) == 0 })
	f.queues = f.queues[visited-len(unfinished):]
	copy(f.queues, unfinished)
	f.pushing = false
}

// offer reports whether a library took a message. One that it never takes has failed.
func (f *FinalSends) offer(p *producer, m models.Message) bool {
	if f.byID[m.ID] == nil {
		s := &finalSend{FinalSend: FinalSend{Producer: p.index, Part: f.d.h.Part(m.Stream, m.Partition), Failed: true}}
		s.mustArrive = f.d.h.Producers[p.index].Unconfirmed && m.Mandatory
		f.byID[m.ID] = s
		f.begun = append(f.begun, s)
	}

	f.open++
	taken := p.svc.Running() && p.client.Send(m)
	if !taken {
		f.open--
	}
	return taken
}

func (f *FinalSends) find(id sim.MsgID) *finalSend {
	if f == nil {
		return nil
	}
	return f.byID[id]
}

// answer takes the response to a final send.
func (f *FinalSends) answer(s *finalSend, a models.Answer) {
	if s.answered {
		return
	}
	s.answered = true
	f.open--
	f.heard = f.d.w.Now()

	switch {
	case a.Outcome != models.Acked:
		if a.FirstTry > 0 { // a real library may have begun with another queue
			s.Part = f.d.h.Part(f.d.h.Producers[s.Producer].Stream, a.FirstTry-1)
		}
	case s.mustArrive && !s.read:
		s.sent = true
		f.unseen++
	default:
		s.Failed = false
	}
	f.push()
}

// NoteRead reports whether a message that a consumer, the final read or a broker's log has is a final send. That is the only proof
// of success for a producer that asks for no acknowledgements.
func (f *FinalSends) NoteRead(id sim.MsgID) bool {
	s := f.find(id)
	if s == nil {
		return false
	}

	if s.sent && !s.read {
		s.Failed = false
		f.unseen--
	}
	s.read = true
	return true
}

// Answered reports whether every message has been sent, and has its response.
func (f *FinalSends) Answered() bool { return f.open == 0 && len(f.queues) == 0 }

// Deadline is when to stop waiting for responses, on the world's clock. Each response postpones it.
func (f *FinalSends) Deadline() sim.Time { return f.heard + finalPatience }

// Arrived reports whether every message that was sent without an acknowledgement has been read.
func (f *FinalSends) Arrived() bool { return f.unseen == 0 }

// NeedsRepeat reports whether some send has not succeeded, and has another attempt left.
func (f *FinalSends) NeedsRepeat() bool {
	hasTime := !f.repeated || f.d.w.Now() < f.started+finalPeriod
	return hasTime && slices.ContainsFunc(f.begun, func(s *finalSend) bool { return s.Failed })
}

// Pause is the time to wait before Repeat. It doubles, and the last attempt is at the end of finalPeriod.
func (f *FinalSends) Pause() sim.Time {
	elapsed := f.d.w.Now() - f.started
	return max(finalPause, min(elapsed, finalPeriod-elapsed))
}

// Repeat replaces the sends that have not succeeded by new ones, if their producer can still choose the partition. The first
// failure of an idle producer may only show that its metadata was old.
func (f *FinalSends) Repeat() {
	again := map[int]map[uint32]bool{} // by producer
	for _, s := range f.begun {
		s.answered, s.sent = true, false
		if s.Failed && again[s.Producer] == nil {
			again[s.Producer] = map[uint32]bool{}
		}
		if s.Failed {
			again[s.Producer][s.Part] = true
		}
	}
	f.begun = slices.DeleteFunc(f.begun, func(s *finalSend) bool { return s.Failed })
	f.open, f.unseen = 0, 0

	f.queues = nil
	for _, q := range f.senders {
		if parts := again[q.index]; parts != nil {
			for _, m := range q.messages {
				parts[f.d.h.Part(m.Stream, m.Partition)] = true
			}
			q.plan(func(part uint32) bool { return parts[part] || parts[NoPart] })
		}
		f.queues = append(f.queues, q)
	}
	f.heard, f.repeated = f.d.w.Now(), true
	f.push()
}

// Record enters the outcomes into the history.
func (f *FinalSends) Record() {
	for _, s := range f.begun {
		f.d.h.FinalSends = append(f.d.h.FinalSends, s.FinalSend)
	}
}
