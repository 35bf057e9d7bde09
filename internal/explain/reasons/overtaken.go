package reasons

import (
	"slices"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// Samples find what holds up the head of a partition. Messages that later ones have overtaken wait somewhere else.

// ofOvertaken corrects the spans of degraded reads by the history of the message that waited longest.
func (s *Sampler) ofOvertaken(model string, in *result.Incident, spans []span) (out []span) {
	id, known := s.message(in.Example)
	group := slices.IndexFunc(s.h.Groups, func(g workload.GroupInfo) bool { return g.Name == in.Subscriber })
	if !known || group < 0 || in.Kind != result.Degraded {
		return spans
	}
	retry, held := s.afterFailure(model, id, group, spans), s.inPausedConsumer(id, group, timeOf(in.From))
	if slices.ContainsFunc(spans, func(x span) bool { return x.Kind == blocker.DeadMember }) { // the samples have found it
		held = span{}
	}
	expired := s.expiredInConsumer(id)
	overloaded := retry.Found() && in.Messages > int64(len(byMessage(s.h.Failures)))/4*5+10 // many that never failed wait too
	for _, x := range spans {
		switch {
		case expired.Found() && !retry.Found() && x.Kind == blocker.Redelivery:
			x.Blocker = expired
		case retry.Found() && (x.Kind == blocker.SlowConsumer && !overloaded || !x.Found() && model == "rabbitmq"):
			x.Blocker = retry
		case held.overlap(x.from, x.to) > x.length()/2 && !x.Selective && x.Kind != blocker.ClientDown:
			x.Blocker = held.Blocker
		}
		out = extend(out, x)
	}
	return out
}

// expiredInConsumer says that a popped message waited in a consumer that never stopped until its invisible time was over.
func (s *Sampler) expiredInConsumer(id sim.MsgID) (b blocker.Blocker) {
	marks := s.World.Trace.Marks
	i := slices.IndexFunc(marks, func(m sim.Mark) bool { return m.ID == id && m.What == sim.ExpiredWaiting })
	if i < 0 || s.happens(0, marks[i].At-s.Origin, func(e *sim.DomainEvent) bool { return e.Kind == "process-paused" && e.Host == marks[i].Host }) {
		return b
	}
	b = blocker.New(blocker.Redelivery, nil,
		"the consumers pop more messages than they can process within the invisible time, so these wait in a consumer, are dropped, and have to be popped again").
		Set(s.Driver.SettingsOf(marks[i].Host.Name), models.ConsumerSection, "popInvisibleTime")
	b.Selective = true
	return b
}

// afterFailure says where a message waited after a group had failed to process it, in the words of a span if one has them.
func (s *Sampler) afterFailure(model string, id sim.MsgID, group int, spans []span) (b blocker.Blocker) {
	k := slices.IndexFunc(s.h.Failures, func(d workload.Delivery) bool { return d.ID == id && s.h.Consumers[d.Consumer].Group == group })
	if k < 0 {
		return b
	}
	switch c := &s.h.Consumers[s.h.Failures[k].Consumer]; {
	case c.Retries > 0 && !c.Orderly:
		b = blocker.New(blocker.Redelivery, nil, "messages that the application fails to process wait in the retry topic, and later ones overtake them")
	case model == "rabbitmq":
		b = blocker.New(blocker.Redelivery, nil, "messages that the application fails to process are delivered again, and each time wait behind later ones")
	default:
		return b
	}
	if i := slices.IndexFunc(spans, func(x span) bool { return x.Selective && x.Kind == blocker.Redelivery }); i >= 0 {
		return spans[i].Blocker
	}
	b.Selective = true
	return b
}

// inPausedConsumer returns the pause of the consumer that got a message as it resumed, or had it already, from a time on.
func (s *Sampler) inPausedConsumer(id sim.MsgID, group int, from sim.Time) (pause span) {
	k := s.h.Received(group, id) - 1
	if k < 0 {
		return pause
	}
	d := &s.h.Deliveries[k]
	for _, e := range s.World.Trace.Events {
		switch at := e.At - s.Origin; {
		case e.Host == nil || e.Host.Name != s.h.Consumers[d.Consumer].Name || at > d.At:
		case e.Kind == "process-paused":
			pause.from = max(at, from)
		case e.Kind == "process-resumed" && s.h.Taken(k) < at+together:
			pause.to = at
			pause.Blocker = blocker.New(blocker.ClientDown, e.Host, "%s is paused and holds these messages, while the other consumers go on with later ones", e.Host.Name)
		}
	}
	return pause
}
