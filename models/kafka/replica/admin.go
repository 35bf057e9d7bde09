package replica

import (
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// prompt reports whether Config.Prompt is on.
func (m *Manager) prompt() bool { return m.cfg.Prompt != nil && *m.cfg.Prompt }

// fresh reports whether a partition has only just been created, and is to be replicated at once.
func (p *Partition) fresh() bool { return p.m.prompt() && p.leaderEpoch == 0 && p.Log.End() == 0 }

// callFollowers ends the waiting fetches of the followers that have not asked for a new partition yet.
func (p *Partition) callFollowers() {
	if !p.m.prompt() {
		return
	}
	for _, r := range p.remotes {
		for _, s := range p.m.sessions {
			if r.entry == nil && s.replica == r.id && s.parked {
				s.tryComplete(true)
			}
		}
	}
}

// DeleteRecords raises the log start offsets of partitions (ReplicaManager.deleteRecordsOnLocalLog). Followers learn
// of it with their next fetch response.
func (m *Manager) DeleteRecords(req *wire.DeleteRecordsRequest) *wire.DeleteRecordsResponse {
	resp := &wire.DeleteRecordsResponse{RespHeader: wire.RespHeader{Corr: req.Corr}}
	for _, q := range req.Parts {
		p, e := m.leading(q.TopicPartition, -1)
		q.Err = e
		if e == wire.None {
			q.Offset, q.Err = p.deleteBefore(q.Offset)
		}
		resp.Parts = append(resp.Parts, q)
	}
	m.flush()
	return resp
}

// deleteBefore returns the new log start offset. The offset -1 stands for the high watermark.
func (p *Partition) deleteBefore(offset int64) (int64, wire.Error) {
	if offset == -1 {
		offset = p.hw
	}
	switch opt := p.Log.Options(); {
	case opt.Compact && !opt.Delete:
		return -1, wire.PolicyViolation
	case offset < 0 || offset > p.hw:
		return -1, wire.OffsetOutOfRange
	}
	if err := p.Log.AdvanceStart(offset); err != nil {
		return -1, p.m.appendError(err)
	}
	for _, f := range p.subs {
		f.touch()
	}
	for _, s := range p.m.sessions {
		if s.replica >= 0 && s.parked {
			s.tryComplete(true)
		}
	}
	return p.Log.Start(), wire.None
}
