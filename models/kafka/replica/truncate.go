package replica

import (
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// How a follower's log comes to agree with its leader's: what to ask, and where to cut
// (AbstractFetcherThread.maybeTruncate, truncateOnFetchResponse, fetchOffsetAndTruncate).

// lastFetched is the epoch by which the leader recognises a diverging log, -1 in the eras in which the
// follower asks before it fetches.
func (p *Partition) lastFetched() int32 {
	if p.m.cfg.Rules.Truncation != TruncateOnFetch {
		return -1
	}
	return p.Log.LatestEpoch()
}

// endOfEpoch is what a leader answers about an epoch (UnifiedLog.endOffsetForEpoch): the largest epoch
// not above the one asked for, and its end; both -1 if undefined. In the era of KIP-101 it is the start
// of the first later epoch, without a name (LeaderEpochFileCache.endOffsetFor@0.11).
func (p *Partition) endOfEpoch(epoch int32) (int32, int64) {
	known, end := p.Log.EndOffsetFor(epoch)
	if p.m.cfg.Rules.Truncation != TruncateKIP101 {
		return known, end
	}
	if list := p.Log.Epochs().Entries(); len(list) > 0 && epoch < list[0].Epoch {
		end = -1
	}
	return -1, end
}

// askEpochs sends OffsetsForLeaderEpoch for the partitions that must be truncated before they are
// fetched; false if there is none that may be asked about now.
func (f *Fetcher) askEpochs() bool {
	var req *wire.OffsetsForLeaderEpochRequest
	for _, p := range f.parting {
		if p.fetch.delayed || p.fetch.failed {
			continue
		}
		if req == nil {
			req = &wire.OffsetsForLeaderEpochRequest{Replica: f.m.cfg.Broker}
		}
		p.fetch.askedAt = p.fetch.epoch
		req.Parts = append(req.Parts, wire.EpochPart{
			TopicPartition: p.TP, CurrentLeaderEpoch: p.fetchEpoch(), LeaderEpoch: p.Log.LatestEpoch(),
		})
	}
	if req == nil {
		return false
	}
	f.inflight = true
	f.m.env.Fetch(f, req)
	return true
}

// epochs is the answer to a fetcher's OffsetsForLeaderEpoch (AbstractFetcherThread.
// maybeTruncateToEpochEndOffsets).
func (f *Fetcher) epochs(resp *wire.OffsetsForLeaderEpochResponse) error {
	for i := range resp.Parts {
		r := &resp.Parts[i]
		p := f.m.find(&r.TopicPartition)
		if p == nil || p.fetch.f != f || p.role != roleFollower || !p.fetch.parting || p.fetch.delayed || p.fetch.askedAt != p.fetch.epoch {
			continue // the state changed while the request was under way
		}
		if err := f.parted(p, r); err != nil {
			return err
		}
	}
	return nil
}

// parted is AbstractFetcherThread.getOffsetTruncationState.
func (f *Fetcher) parted(p *Partition, r *wire.EpochResult) error {
	switch {
	case r.Err == wire.FencedLeaderEpoch:
		f.fenced(p)
		return nil
	case r.Err != wire.None:
		f.delay(p)
		return nil
	}
	leader := sim.Detailf(" (leader broker-%d)", f.Source)
	var to int64
	var why sim.Detail
	var defect string
	settled := true
	switch {
	case r.EndOffset < 0:
		// The leader cannot tell: back to the rule before KIP-101.
		to, why = min(p.hw, p.LEO()), sim.Rewordf("truncated to its high watermark, the epoch is unknown%s", "truncated to its high watermark because the leader has no record of this replica's epoch%s", leader)
		if f.m.cfg.Rules.NoEpochOnBecomeLeader {
			defect = "no-epoch-on-become-leader"
		}
	case r.LeaderEpoch < 0:
		to, why = min(r.EndOffset, p.LEO()), sim.Rewordf("truncated to end offset %d%s", "truncated to the leader's end offset %d%s", r.EndOffset, leader)
		defect = "truncate-kip101"
	default:
		to, settled = p.partingPoint(r.LeaderEpoch, r.EndOffset)
		why = sim.Rewordf("truncated to epoch %d end offset %d%s", "truncated to the end of epoch %d at offset %d%s", r.LeaderEpoch, to, leader)
	}
	if settled {
		p.fetch.parting = false
		f.parting = drop(f.parting, p)
	}
	return f.cut(p, to, why, defect)
}

// fenced is onPartitionFenced: if the epoch is still the one that was sent, wait for newer metadata.
func (f *Fetcher) fenced(p *Partition) {
	if p.fetch.epoch == p.leaderEpoch {
		f.m.env.Probe("kafka-follower-fenced")
		f.markFailed(p)
	}
}

// markFailed is AbstractFetcherThread.markPartitionFailed: the partition is not fetched until its next leader epoch.
func (f *Fetcher) markFailed(p *Partition) {
	p.fetch.failed = true
	f.failed++
	f.forget(p)
}

// divergedAt is AbstractFetcherThread.getOffsetTruncationState: the leader's largest epoch not above
// ours ends at end. If this log knows that epoch, it is cut where the shorter of both ends; if not, at
// the end of its own largest epoch below, and the next fetch asks again. The response's high watermark
// is not applied before the cut (KAFKA-14704).
func (f *Fetcher) divergedAt(p *Partition, epoch int32, end int64) error {
	to, _ := p.partingPoint(epoch, end)
	return f.cut(p, to, sim.Rewordf("truncated to epoch %d end offset %d (leader broker-%d)", "truncated to the end of epoch %d at offset %d (leader broker-%d)", epoch, to, f.Source), "")
}

// partingPoint is where to cut a log of which the leader said that its epoch ends at end; settled says
// that nothing more must be asked.
func (p *Partition) partingPoint(epoch int32, end int64) (to int64, settled bool) {
	own, ownEnd := p.Log.EndOffsetFor(epoch)
	switch to = p.LEO(); {
	case own < 0:
		return min(to, end), true
	case own != epoch:
		return min(to, ownEnd), false
	default:
		return min(to, ownEnd, end), true
	}
}

// cut truncates and goes on to fetch from the new end.
func (f *Fetcher) cut(p *Partition, to int64, why sim.Detail, defect string) error {
	if err := p.truncate(to, why, defect); err != nil {
		return err
	}
	p.fetch.offset = p.LEO()
	f.touch(p)
	return nil
}

// truncate cuts a follower's log. Records below the high watermark can go too; Kafka only warns. defect is the quirk that
// makes it cut what its leader has, "" if none does.
func (p *Partition) truncate(to int64, why sim.Detail, defect string) error {
	from := p.LEO()
	if to < p.hw {
		p.m.env.Probe("kafka-truncate-below-hw")
	}
	// Also with nothing to cut: an epoch that this broker led without writing anything must go from the
	// cache, or the next fetch diverges again (UnifiedLog.truncateTo).
	if _, err := p.Log.TruncateTo(to, p.Log.Phrase(why), p.m.env.Wall()); err != nil {
		return err
	}
	to = p.LEO()
	if to < from {
		p.observer.Truncated(to, defect)
	}
	p.observer.Epochs(p.Log.Epochs().Entries())
	if to == from {
		return nil
	}
	p.m.env.Emit("truncated", p.name, sim.Rewordf("%d offsets from %d: %s", "removed %d records starting at offset %d: %s", from-to, to, why))
	if p.hw > to {
		p.setHW(to)
	}
	return nil
}

// ask sends the ListOffsets request of AbstractFetcherThread.fetchOffsetAndTruncate.
func (f *Fetcher) ask(ts int64) {
	f.inflight = true
	p := f.repair
	f.m.env.Fetch(f, &wire.ListOffsetsRequest{Replica: f.m.cfg.Broker, Parts: []wire.ListOffsetsPart{
		{TopicPartition: p.TP, CurrentLeaderEpoch: p.fetchEpoch(), Timestamp: ts},
	}})
}

// offsets is the answer to a fetcher's ListOffsets: a leader whose log ends before this
// replica's makes it truncate; else, if the leader's log begins after it, it starts over there.
func (f *Fetcher) offsets(resp *wire.ListOffsetsResponse) error {
	p := f.repair
	f.repair = nil
	if p != nil && p.role == roleFollower && len(resp.Parts) == 1 {
		return f.repaired(p, &resp.Parts[0])
	}
	return nil
}

func (f *Fetcher) repaired(p *Partition, r *wire.ListOffsetsResult) error {
	if r.Err != wire.None {
		f.delay(p)
		return nil
	}
	rules := &f.m.cfg.Rules
	switch {
	case !p.fetch.askedStart && r.Offset < p.LEO():
		if rules.ExitWhenAhead && !p.cfg.Unclean {
			// ReplicaFetcherThread.handleOffsetOutOfRange, up to KAFKA-7414: rather die than lose data.
			f.m.env.Halt(sim.Detailf("exiting because log truncation is not allowed for %s: the leader's log ends at %d, this one at %d", p.name, r.Offset, p.LEO()))
			return nil
		}
		why := sim.Rewordf("truncated to end offset %d (leader broker-%d, out of range)", "truncated to the leader's end offset %d (leader broker-%d, offset out of range)", r.Offset, f.Source)
		if err := p.truncate(r.Offset, why, ""); err != nil {
			return err
		}
	case !p.fetch.askedStart:
		p.fetch.askedStart = true
		f.repair = p
		f.ask(wire.EarliestTimestamp)
		return nil
	case r.Offset > p.LEO() || rules.ResetOnLeaderMove:
		p.fetch.askedStart = false
		f.m.env.Emit("truncated", p.name, sim.Rewordf("all offsets, starting over at %d", "removed the whole log and restarted it at offset %d", r.Offset))
		if err := p.startOver(r.Offset); err != nil {
			return err
		}
	}
	p.fetch.askedStart = false
	p.fetch.offset = p.LEO()
	f.touch(p)
	return nil
}

// startOver replaces the log by an empty one that begins at an offset (Partition.truncateFullyAndStartAt).
func (p *Partition) startOver(offset int64) error {
	if err := p.Log.TruncateFully(offset, "retention", p.m.env.Wall()); err != nil {
		return err
	}
	p.observer.LogEnd(offset)
	p.setHW(offset)
	return nil
}
