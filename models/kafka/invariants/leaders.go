package invariants

import "slices"

// checkComplete is kafka-I3: who is elected from the ISR has every record that was ever below a high watermark, unless a
// replica lost the end of its log in a restart (KIP-101, KIP-279, KIP-320; KIP-966 on the restart).
func (r *Replica) checkComplete() {
	p := r.of
	if r.end < p.committed && !p.everUnclean && !p.lostTail && !p.cluster.LogsMayDiffer {
		r.violated("kafka-I3", "the new leader's log ends at %d, %d were committed", r.end, p.committed)
	}
}

type leadership struct {
	epoch, leader int32
	start         int64 // where the leader's log ended then
	last          int32 // the epoch of its last record then
}

// agrees is the offset up to which a log whose last record is of an epoch is that of the leaders so far: a former leader may have
// gone on alone where its successor began (KIP-101). A successor that had no record of that epoch differs from the epoch's start on.
func (r *Replica) agrees(last int32) int64 {
	end := r.end
	own := slices.IndexFunc(r.of.leaders, func(l leadership) bool { return l.epoch == last })

	for _, l := range r.of.leaders {
		if l.epoch <= last {
			continue
		}
		end = min(end, l.start)
		if own >= 0 && l.last < last {
			end = min(end, r.of.leaders[own].start)
		}
	}
	return end
}

// checkOnlyLeader is kafka-I5: a leader epoch has one leader. Several brokers may believe that they lead, with different
// epochs (KIP-101).
func (r *Replica) checkOnlyLeader(epoch, last int32) {
	p := r.of
	for i := len(p.leaders) - 1; i >= 0; i-- {
		if l := p.leaders[i]; l.epoch == epoch {
			if l.leader != r.broker {
				r.violated("kafka-I5", "%s leads in epoch %d, too", host(l.leader), epoch)
			}
			return
		}
	}
	p.leaders = append(p.leaders, leadership{epoch, r.broker, r.end, last})
}

// LastLeader returns the broker that led the partition in the highest epoch so far, or -1.
func (p *Partition) LastLeader() int32 {
	last := leadership{epoch: -1, leader: -1}
	for _, l := range p.leaders {
		if l.epoch > last.epoch {
			last = l
		}
	}
	return last.leader
}
