package playback

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// maxRows is how many partitions or queues get rows, and maxProducers of how many producers messages are followed.
	maxRows      = 4
	maxProducers = 4
	// afterglow is how long a sequence goes on after the last delivery, for the commit that follows it.
	afterglow = 6 * sim.Second
)

// Plan is a selection, resolved by the history of a finished run. Its times count from the start of the load.
type Plan struct {
	selection   result.Selection
	ids         []sim.MsgID
	messages    []result.SequenceMessage
	partitions  []models.Partition
	outcomes    []result.SequenceEffect
	lossCauses  []result.Reason // of the messages that are lost or erased
	from, until sim.Time
}

// NewPlan chooses the messages of a selection. first replaces Selection.First, and keyOf returns the key of a message.
func NewPlan(h *workload.History, s result.Selection, first *sim.MsgID, v Verdict, keyOf func(sim.MsgID) string) *Plan {
	p := &Plan{selection: s, from: sim.Time(s.From.Nanoseconds()), messages: []result.SequenceMessage{}}
	switch {
	case first != nil:
		for seq := int(first.Seq()); seq < len(h.Sends(int(first.Producer()))) && len(p.ids) < s.Count; seq++ {
			p.ids = append(p.ids, sim.NewMsgID(first.Producer(), uint32(seq)))
		}
		if id, ok := findOvertaker(h, v, *first, keyOf); ok && !slices.Contains(p.ids, id) {
			p.ids = append(p.ids, id)
		}
		p.from = max(0, h.Send(*first).Due)
	case s.Consumed:
		p.chooseConsumed(h)
	default:
		p.ids = p.chooseSent(h, p.from, s.Count)
	}
	p.ids = append(p.ids, p.chooseSent(h, sim.Time(s.ThenFrom.Nanoseconds()), s.ThenCount)...)

	for _, id := range p.ids {
		p.messages = append(p.messages, result.SequenceMessage{
			ID: id.String(), Producer: h.Producers[id.Producer()].Name, Key: keyOf(id),
			Sent: result.Seconds(int64(h.Send(id).Due)),
		})
	}
	p.findOutcomes(h, v)
	p.choosePartitions(h)
	p.until = p.from + sim.Time(s.For.Nanoseconds())
	if s.For == 0 {
		p.until = p.lastActivity(h)
	}
	return p
}

// findOvertaker returns the first later message of its producer that a group processed before a reordered one. It has the same
// key or, failing that, the same partition.
func findOvertaker(h *workload.History, v Verdict, id sim.MsgID, keyOf func(sim.MsgID) string) (overtaker sim.MsgID, found bool) {
	late := v.findLateDelivery(id)
	for _, d := range h.Deliveries[:max(0, late)] {
		later := d.ID.Producer() == id.Producer() && d.ID.Seq() > id.Seq() && h.Send(d.ID) != nil
		if !later || h.Consumers[d.Consumer].Group != h.Consumers[h.Deliveries[late].Consumer].Group {
			continue
		}

		if key := keyOf(id); key != "" && key == keyOf(d.ID) {
			return d.ID, true
		}
		if !found && h.Send(d.ID).Part == h.Send(id).Part {
			overtaker, found = d.ID, true
		}
	}
	return overtaker, found
}

// isComplete reports whether the sequence lasts until nothing more happens to its messages.
func (p *Plan) isComplete() bool { return p.selection.For == 0 || p.selection.Whole }

// Empty reports whether the plan has no messages.
func (p *Plan) Empty() bool { return len(p.ids) == 0 }

func (p *Plan) accepts(h *workload.History, producer int) bool {
	return p.selection.Producer == "" || p.selection.Producer == h.Producers[producer].Name
}

// chooseSent returns the first messages that are sent at or after a time.
func (p *Plan) chooseSent(h *workload.History, from sim.Time, count int) (ids []sim.MsgID) {
	for producer := range h.Producers {
		found := 0
		for seq, s := range h.Sends(producer) {
			if found == count || !p.accepts(h, producer) {
				break
			}
			if max(0, s.Due) >= from { // a backlog counts as sent at the start
				ids = append(ids, sim.NewMsgID(uint32(producer), uint32(seq)))
				found++
			}
		}
	}
	slices.SortStableFunc(ids, func(a, b sim.MsgID) int { return cmp.Compare(h.Send(a).Due, h.Send(b).Due) })
	var producers []uint32
	ids = slices.DeleteFunc(ids, func(id sim.MsgID) bool {
		if len(producers) < maxProducers && !slices.Contains(producers, id.Producer()) {
			producers = append(producers, id.Producer())
		}
		return !slices.Contains(producers, id.Producer())
	})
	return ids[:min(len(ids), count)]
}

func (p *Plan) chooseConsumed(h *workload.History) {
	for i := 0; i < len(h.Deliveries) && len(p.ids) < p.selection.Count; i++ {
		d := &h.Deliveries[i]
		if d.At >= p.from && h.Send(d.ID) != nil && p.accepts(h, int(d.ID.Producer())) && !slices.Contains(p.ids, d.ID) {
			p.ids = append(p.ids, d.ID)
		}
	}
}

// choosePartitions takes the partitions that the messages went to. It fills up with those of their streams if some
// message never got to one, and with all others if the run has a few streams between which messages may move.
func (p *Plan) choosePartitions(h *workload.History) {
	var parts []uint32
	add := func(part uint32) {
		if part != workload.NoPart && len(parts) < maxRows && !slices.Contains(parts, part) {
			parts = append(parts, part)
		}
	}
	for _, id := range p.ids {
		add(h.Send(id).FirstPart())
		add(h.Send(id).Part)
	}
	for i := range h.Deliveries {
		if d := &h.Deliveries[i]; slices.Contains(p.ids, d.ID) {
			add(d.Part)
		}
	}
	for i, part := range h.Parts() {
		unplaced := func(id sim.MsgID) bool {
			return h.Send(id).Part == workload.NoPart && h.Producers[id.Producer()].Reached(part.Stream)
		}
		if (len(h.Streams) > 1 && len(h.Parts()) <= maxRows) || p.Empty() || p.selection.Whole || slices.ContainsFunc(p.ids, unplaced) {
			add(uint32(i))
		}
	}
	slices.Sort(parts)
	for _, i := range parts {
		part := h.Parts()[i]
		p.partitions = append(p.partitions, models.Partition{Name: part.Name, Stream: part.Stream, Number: int32(i - h.Part(part.Stream, 0))})
	}
}

// lastActivity returns the time after which nothing happens to the messages; Never if a consumer still lacks one,
// or if one is erased later.
func (p *Plan) lastActivity(h *workload.History) sim.Time {
	if len(p.withOutcome(result.EffectErased)) > 0 {
		return workload.Never
	}
	last := p.from
	for _, id := range p.ids {
		s := h.Send(id)
		if s.Done == workload.Never || (s.Outcome() != models.Rejected && !h.ReceivedByAny(id)) {
			return workload.Never
		}
		last = max(last, s.Done)
	}
	for i := range h.Deliveries {
		if d := &h.Deliveries[i]; slices.Contains(p.ids, d.ID) {
			last = max(last, d.At)
		}
	}
	return last + afterglow
}
