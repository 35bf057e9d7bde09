package checker

import (
	"iter"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/ledger"
	"github.com/mqsim/mqsim/internal/checker/outage"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// selection narrows measuring to one client, stream, partition or group. nil selects everything.
type selection struct {
	f        *facts
	producer int // by the kind of scope; -1 = any
	consumer int
	group    int
	parts    []bool // by partition number, the last for NoPart; nil = any
	streams  []bool // by stream, for messages whose partition nobody told
}

// selectScope resolves a scope by name. The text says why there is nothing of that name.
func (f *facts) selectScope(s Scope) (*selection, i18n.Text) {
	sel := &selection{f: f, producer: -1, consumer: -1, group: -1}
	if s.Kind == "group" {
		return f.selectGroup(sel, s.Name)
	}
	for p, info := range f.h.Producers {
		if info.Name == s.Name {
			sel.producer = p
			return sel, i18n.Text{}
		}
	}
	for c, info := range f.h.Consumers {
		if info.Name == s.Name {
			sel.consumer = c
			return sel, i18n.Text{}
		}
	}
	if sel.take(func(p workload.Part) bool { return f.h.Streams[p.Stream].Name == s.Name }) ||
		sel.take(func(p workload.Part) bool { return p.Name == s.Name }) {
		return sel, i18n.Text{}
	}
	return nil, i18n.Textf("there is no client, stream or partition named %s%s", s.Name, didYouMean(s.Name, f.scopeNames()))
}

// selectGroup takes a group of consumers, or the partitions of a group of brokers, whose names stand
// before a slash (RocketMQ's a/t0-0).
func (f *facts) selectGroup(sel *selection, name string) (*selection, i18n.Text) {
	for g, info := range f.h.Groups {
		if info.Name == name {
			sel.group = g
			return sel, i18n.Text{}
		}
	}
	if sel.take(func(p workload.Part) bool { return strings.HasPrefix(p.Name, name+"/") }) {
		return sel, i18n.Text{}
	}
	for _, info := range f.h.Groups {
		if info.Of == name {
			return nil, i18n.Textf("each consumer in group %s receives every message: specify one consumer, such as %s",
				name, info.Name)
		}
	}
	return nil, i18n.Textf("there is no group named %s", name)
}

// take selects partitions and says whether there are any.
func (s *selection) take(wanted func(workload.Part) bool) bool {
	s.parts = make([]bool, len(s.f.parts)+1)
	s.streams = make([]bool, len(s.f.h.Streams))
	rest := make([]bool, len(s.f.h.Streams))
	found := false
	for i, p := range s.f.parts {
		if wanted(p) {
			s.parts[i], s.streams[p.Stream], found = true, true, true
		} else {
			rest[p.Stream] = true
		}
	}
	for i := range rest { // a message of unknown partition belongs to a stream only as a whole
		s.streams[i] = s.streams[i] && !rest[i]
	}
	return found
}

func (f *facts) scopeNames() []string {
	var names []string
	for _, p := range f.h.Producers {
		names = append(names, p.Name)
	}
	for _, c := range f.h.Consumers {
		names = append(names, c.Name)
	}
	for _, s := range f.h.Streams {
		names = append(names, s.Name)
	}
	for _, p := range f.parts {
		names = append(names, p.Name)
	}
	return names
}

func (s *selection) all() bool { return s == nil }

// oneGroup says whether only deliveries to one group are selected.
func (s *selection) oneGroup() bool { return !s.all() && (s.consumer >= 0 || s.group >= 0) }

// sent says whether a message belongs to the selection.
func (s *selection) sent(id sim.MsgID, m *workload.Send) bool { return s.all() || s.sentHere(id, m) }

func (s *selection) sentHere(id sim.MsgID, m *workload.Send) bool {
	switch {
	case s.producer >= 0:
		return int(id.Producer()) == s.producer
	case s.parts == nil:
		return true
	}
	if part := s.f.partOf(id, m); part != workload.NoPart {
		return s.parts[part]
	}
	return s.streams[m.Stream]
}

// missed is sent for a send that never began.
func (s *selection) missed(m *workload.Miss) bool {
	switch {
	case s.all():
		return true
	case s.producer >= 0:
		return int(m.Producer) == s.producer
	case s.parts != nil && m.Part != workload.NoPart:
		return s.parts[m.Part]
	case s.parts != nil:
		return s.streams[s.f.h.Producers[m.Producer].Stream]
	}
	return true
}

// delivered says whether a delivery belongs to the selection.
func (s *selection) delivered(d *workload.Delivery) bool { return s.all() || s.deliveredHere(d) }

func (s *selection) deliveredHere(d *workload.Delivery) bool {
	switch {
	case s.consumer >= 0:
		return int(d.Consumer) == s.consumer
	case s.group >= 0:
		return s.f.h.Consumers[d.Consumer].Group == s.group
	case s.producer >= 0:
		return d.Flags&workload.Corrupted == 0 && int(d.ID.Producer()) == s.producer
	}
	return s.parts[s.f.partSlot(d.Part)]
}

// reads says whether a group belongs to the selection.
func (s *selection) reads(f *facts, g int) bool {
	switch {
	case s.all():
		return true
	case s.consumer >= 0:
		return f.h.Consumers[s.consumer].Group == g
	case s.group >= 0:
		return s.group == g
	}
	return true
}

// narrow returns the waits of the selection. A consumer stands for its group.
func (s *selection) narrow(side result.Side, all iter.Seq[*outage.Message]) iter.Seq[*outage.Message] {
	if s.all() {
		return all
	}

	touched := make([]bool, len(s.f.h.Streams)) // by a selected partition
	for part, p := range s.f.parts {
		touched[p.Stream] = touched[p.Stream] || (s.parts != nil && s.parts[part])
	}
	return func(yield func(*outage.Message) bool) {
		for m := range all {
			switch {
			case s.awaits(side, m, touched):
				if !yield(m) {
					return
				}
			case m.Served && s.parts != nil && s.parts[s.f.partSlot(m.ServedBy)]: // it waited elsewhere, and is a success here
				success := *m
				success.Since, success.Weight = m.End, 0
				if !yield(&success) {
					return
				}
			}
		}
	}
}

func (s *selection) awaits(side result.Side, m *outage.Message, touched []bool) bool {
	producer, hasProducer := ledger.ProducerOf(m)
	if side == result.WriteSide {
		producer, hasProducer = int(m.Client), true
	}

	switch {
	case s.parts != nil && m.Part != workload.NoPart:
		return s.parts[m.Part]
	case s.parts != nil: // it could have gone to any partition of its stream
		return !hasProducer || touched[s.f.h.Producers[producer].Stream] || s.f.reaches(sim.NewMsgID(uint32(producer), 0), touched)
	case s.producer >= 0:
		return !hasProducer || producer == s.producer
	}
	return side == result.WriteSide || s.reads(s.f, int(m.Client))
}
