package reasons

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// A producer that has reached its limit of unanswered sends writes to no partition, whatever the state of each. The
// partitions of those sends decide how long that lasts, and they are known only after the run.

// stall is a period in which a producer was at its limit and began no send.
type stall struct {
	from, to sim.Time
	sent     int            // sends begun before it
	slots    map[uint32]int // unanswered sends by partition; nil if that is not known
	most     int            // of one partition
}

// noteStall records that a producer, which has begun so many sends, is at its limit.
func (c *sendCursor) noteStall(sent int, previous, now sim.Time) {
	n := len(c.stalls)
	if n > 0 && c.stalls[n-1].sent == sent && c.stalls[n-1].to == previous {
		c.stalls[n-1].to = now
		return
	}
	if n > 0 && c.stalls[n-1].to-c.stalls[n-1].from < resolution {
		c.stalls = c.stalls[:n-1]
	}
	c.stalls = append(c.stalls, stall{from: previous, to: now, sent: sent})
}

// followOpenSends removes from the log the blockers of partitions that no send had to wait for during a stall.
func (s *Sampler) followOpenSends() {
	for p := range s.producers {
		c := &s.producers[p]
		if c.limit < 2 || len(c.parts) < 2 {
			continue
		}
		for i := range c.stalls {
			c.stalls[i].countSlots(s.h.Sends(p), c.limit)
		}
		name := s.h.Producers[p].Name
		limit := blocker.New(blocker.InFlightLimit, s.World.HostNamed(name),
			"%s is still waiting for its %d earlier sends to return or time out", name, c.limit)
		for _, part := range c.parts {
			k := key{client: p, part: part}
			var held []span
			for _, x := range c.stalls {
				if x.slots != nil && x.slots[part] == 0 && hasPrimary(within(s.log[k], x.from, x.to)) && s.nextIsPrompt(k, x.sent) {
					held = append(held, span{Blocker: limit, from: x.from, to: x.to})
				}
			}
			if len(held) > 0 {
				s.log[k] = overlay(s.log[k], held)
			}
		}
	}
}

// countSlots finds the partitions of the unanswered sends. Older ones than the limit allows belong to a process that has died.
func (x *stall) countSlots(sends []workload.Send, limit int) {
	slots := map[uint32]int{}
	for seq := min(x.sent, len(sends)) - 1; seq >= 0 && limit > 0; seq-- {
		if send := &sends[seq]; send.Done >= x.to {
			part := send.FirstPart()
			if part == workload.NoPart || send.Part != part && send.Part != workload.NoPart {
				return // it may have been waiting for any partition
			}
			slots[part]++
			x.most, limit = max(x.most, slots[part]), limit-1
		}
	}
	if limit == 0 {
		x.slots = slots
	}
}

// nextIsPrompt reports whether the first send to a key from a sequence number on was acknowledged as soon as it could begin.
func (s *Sampler) nextIsPrompt(k key, seq int) bool {
	sends, stalls := s.h.Sends(k.client), s.producers[k.client].stalls
	i := slices.IndexFunc(sends[seq:], func(send workload.Send) bool { return send.FirstPart() == k.part })
	if i < 0 {
		return false
	}
	send := &sends[seq+i]
	last := stalls[sort.Search(len(stalls), func(j int) bool { return stalls[j].sent > seq+i })-1]
	return send.Outcome() == models.Acked && send.Part == k.part && send.Done-max(send.Due, last.to) <= 2*resolution
}

// holdingSlots returns some keys without those that had few or none of the unanswered sends of a stalled producer.
func (s *Sampler) holdingSlots(keys []key, t sim.Time) []key {
	return slices.DeleteFunc(slices.Clone(keys), func(k key) bool {
		stalls := s.producers[k.client].stalls
		i := sort.Search(len(stalls), func(i int) bool { return stalls[i].to > t })
		return i < len(stalls) && stalls[i].from <= t && stalls[i].slots != nil && 4*stalls[i].slots[k.part] < stalls[i].most
	})
}
