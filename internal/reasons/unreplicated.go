package reasons

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/internal/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// unreplicated gives each message that Kafka lost with acks=1 the change of leader that cost it. usual stands for those
// without one.
func (s *Sampler) unreplicated(h *result.Harm, usual blocker.Blocker) []span {
	if h.By != "acks=1" {
		return nil
	}
	events := map[string][]*sim.DomainEvent{} // by partition
	for i := range s.World.Trace.Events {
		if e := &s.World.Trace.Events[i]; e.Kind == "leader-elected" || e.Kind == "truncated" {
			events[e.Part] = append(events[e.Part], e)
		}
	}
	var causes attribution
	var total int64
	for _, id := range s.h.Lost() {
		send := s.h.Send(id)
		if seconds(send.Done) < h.First || seconds(send.Done) > h.Last || send.Part == workload.NoPart {
			continue
		}
		if name := s.h.Parts()[send.Part].Name; slices.Contains(h.Partitions, name) {
			causes.add(cmp.Or(lostInFailover(events[name], s.Origin+send.Done, usual), usual), send.Done)
			total++
		}
	}
	out := causes.spans()
	for i := range out {
		if total != h.Count { // another harm has some of these messages
			out[i].count = 0
		}
	}
	return out
}

// lostInFailover rewords the cause of losing a message that was acknowledged at a time of the world's clock, from the
// elections and truncations of its partition.
func lostInFailover(events []*sim.DomainEvent, acked sim.Time, usual blocker.Blocker) blocker.Blocker {
	var former, leader *sim.Host // the first leader of a partition need not have an election
	replaced := false            // a former leader may still regard itself as the leader
	reword := func(b blocker.Blocker) blocker.Blocker {
		usual.Host, usual.Text = b.Host, b.Text
		return usual
	}
	for _, e := range events {
		elected := e.Kind == "leader-elected" && e.Host != leader
		yields := e.Kind == "truncated" && replaced && e.Host != leader && (former == nil || e.Host == former)
		switch {
		case e.At <= acked && elected:
			former, leader, replaced = leader, e.Host, true
		case e.At < acked-Interval && yields:
			replaced = false
		case elected:
			return reword(blocker.New(usual.Kind, nil,
				"the leader acknowledged the messages without waiting for its followers, and the next leader, %s, had not received them", e.Host.Name))
		case yields:
			return reword(blocker.New(usual.Kind, e.Host,
				"%s did not know yet that %s had replaced it as leader, so it kept acknowledging without its followers, and truncated the messages when it became a follower",
				e.Host.Name, leader.Name))
		}
	}
	return blocker.Blocker{}
}
