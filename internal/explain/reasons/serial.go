package reasons

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
	"github.com/mqsim/mqsim/workload"
)

// begun returns the earliest time at which a send can have been handed to the client library.
func (s *Sampler) begun(producer, seq int) sim.Time {
	sends := s.h.Sends(producer)
	if seq == 0 || !s.h.Producers[producer].Serial || sends[seq-1].Done > sends[seq].Done {
		return sends[seq].Due
	}
	return max(sends[seq].Due, sends[seq-1].Done)
}

// followDivertedSends takes the blame from a broker that rejects sends at once, if the producer got all of them stored
// elsewhere. Whatever they waited for was there.
func (s *Sampler) followDivertedSends() {
	for k, spans := range s.log { //mqsim:unordered each changes its own key
		for i, x := range spans {
			if k.read || x.Host == "" || x.Kind != blocker.DiskFull && x.Kind != blocker.Unroutable {
				continue
			}
			diverted, failed := false, false
			for _, send := range s.h.Sends(k.client) {
				if send.Done > x.from && send.Done < x.to {
					failed = failed || send.Outcome() != models.Acked || send.Status > 1 // status 1 is SEND_OK
					rejects := func(part uint32) bool { return s.at(key{client: k.client, part: part}, (x.from+x.to)/2).Host == x.Host }
					diverted = diverted || rejects(send.FirstPart()) && !rejects(send.Part)
				}
			}
			if diverted && !failed {
				spans[i].Blocker = withoutSetting(x.As(blocker.InFlightLimit)).Within("%s, and the producer retries on another broker")
			}
		}
	}
}

// followSerialSends rewrites the log of each producer that waits for every response. While one of its sends is blocked,
// all of its partitions wait for that send, whatever their own state. Its partition is known only after the run.
func (s *Sampler) followSerialSends() {
	s.ownLog = log{}
	diversions := map[sim.MsgID][]sim.Mark{}
	for _, m := range s.World.Trace.Marks {
		if m.What == sim.Diverted {
			diversions[m.ID] = append(diversions[m.ID], m)
		}
	}
	for p := range s.h.Producers {
		if !s.h.Producers[p].Serial || len(s.producers[p].parts) < 2 {
			continue
		}
		var blocked []span
		for seq, send := range s.h.Sends(p) {
			from := s.begun(p, seq)
			if send.Done-from <= resolution || send.FirstPart() == workload.NoPart {
				continue
			}
			first := key{client: p, part: send.FirstPart()}
			blocked = append(blocked, s.attempts(first, diversions[sim.NewMsgID(uint32(p), uint32(seq))], from, send.Done)...)
		}
		for _, part := range s.producers[p].parts {
			k := key{client: p, part: part}
			s.ownLog[k], s.log[k] = s.log[k], overlay(s.log[k], blocked)
		}
	}
}

// attempts returns the blockers that a send met in a period: at first those of a key, and after each of its retries
// those of the RocketMQ broker group to which that went.
func (s *Sampler) attempts(k key, retries []sim.Mark, from, to sim.Time) (met []span) {
	until := func(end sim.Time) {
		for _, x := range within(s.log[k], from, end) {
			if x.from, x.to = max(x.from, from), min(x.to, end); !secondary(x.Blocker) && end-from > Interval {
				met = append(met, x)
			}
		}
		from = max(from, end)
	}
	parts := s.producers[k.client].parts
	for _, m := range retries {
		until(min(m.At-s.Origin, to))
		if i := slices.IndexFunc(parts, func(part uint32) bool { return strings.HasPrefix(s.partitionName(part), m.Text+"/") }); i >= 0 {
			k.part = parts[i]
		}
	}
	until(to)
	return met
}

// overlay returns spans with those of top in place of whatever they overlap.
func overlay(spans, top []span) []span {
	out := slices.Clone(top)
	for _, x := range spans {
		end := x.to
		for _, t := range within(top, x.from, end) {
			if x.to = t.from; x.to > x.from {
				out = append(out, x)
			}
			x.from = t.to
		}
		if x.to = end; x.to > x.from {
			out = append(out, x)
		}
	}
	slices.SortStableFunc(out, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	return out
}

// typical returns, in whole milliseconds, the duration that the sends have in which half of the total time is spent.
// It returns 0 if most sends take less than half as long.
func typical(took []sim.Time) sim.Time {
	var total, sum sim.Time
	for _, d := range took {
		total += d
	}
	slices.Sort(took)
	for _, d := range took {
		if sum += d; 2*sum >= total && d <= 2*took[len(took)/2] {
			return d / sim.Millisecond * sim.Millisecond
		}
	}
	return 0
}
