package invariants

import (
	"slices"

	"github.com/mqsim/mqsim/models/kafka/log"
)

// Replica is what is true of one broker's replica of a partition. Its methods are the facts that the broker tells.
type Replica struct {
	of     *Partition
	broker int32
	end    int64 // of its log; -1: it has none
	hw     int64
	leads  bool  // as it believes
	cut    int64 // where the log ended before a known defect made the replica cut it
	lacks  missing

	role replicaRole // as counted
	all  *roles      // of the broker
}

// Replica returns the entry of a broker's replica, the same for all incarnations of the broker.
func (p *Partition) Replica(broker int32) *Replica {
	for _, r := range p.replicas {
		if r.broker == broker {
			return r
		}
	}
	return &Replica{of: p, broker: broker, end: -1, all: p.cluster.rolesOf(broker)}
}

// Opened is told at the start of the broker, or when it gets the replica: where the log ends and its high watermark is.
func (r *Replica) Opened(end, hw int64) {
	p, fresh := r.of, r.end < 0
	if !slices.Contains(p.replicas, r) {
		p.replicas = append(p.replicas, r)
	}
	if end < r.end {
		p.lostTail = true
		if end < p.committed {
			r.lacks = missing{p.committed, LossyRestart}
		}
	}
	r.end, r.hw, r.leads = end, hw, false
	if fresh {
		p.count()
	}
}

// LogEnd is told when the log has grown, or begun anew.
func (r *Replica) LogEnd(end int64) { r.end = end }

// Truncated is told where a follower has cut its log. defect is the quirk that made it cut what its leader has, "" if none
// did.
func (r *Replica) Truncated(end int64, defect string) {
	r.of.cluster.Truncated += r.end - end
	if defect != "" {
		r.cut = r.end
	}
	r.end = end
	if end < r.of.committed {
		r.lacks = missing{r.of.committed, defect}
	}
}

// Deleted is told when the replica is gone from the broker.
func (r *Replica) Deleted() {
	r.end, r.leads = -1, false
	r.of.count()
}

// Leads is told when the broker begins to lead, in an epoch. last is the epoch of the last record in its log, unclean the
// topic's unclean.leader.election.enable.
func (r *Replica) Leads(epoch, last int32, unclean bool) {
	r.checkOnlyLeader(epoch, last)
	r.leads = true
	if slices.ContainsFunc(r.of.leaders, func(l leadership) bool { return l.epoch > epoch }) {
		return // the controller's command came late: a successor leads, and may have committed more
	}
	r.checkComplete()
	r.of.leader = r.broker
	r.noteLeftOut(r.agrees(last), unclean)
	r.of.count()
}

// Follows is told when the broker begins to follow another one, or nobody.
func (r *Replica) Follows() { r.leads = false }

// InSync is told by a leader of the ISR that was committed with a partition epoch.
func (r *Replica) InSync(partitionEpoch int32, isr []int32) { r.of.inSync(partitionEpoch, isr) }

// Epochs is told what the leader epoch checkpoint holds after a change.
func (r *Replica) Epochs(list []log.EpochEntry) { r.checkEpochs(list) }

// HighWatermark is told when it moves. leaderOnly: its leader is the whole ISR of a partition with more replicas.
func (r *Replica) HighWatermark(hw int64, leaderOnly bool) {
	r.checkHighWatermark(hw)
	if r.leads {
		if leaderOnly && hw > r.hw {
			r.of.noteLeaderOnly(r.hw, hw)
		}
		if r.of.unclean && r.of.leader != r.broker && hw > r.hw {
			r.leftOut(UncleanElection, r.hw, hw) // it has not heard yet that it leads no more
		}
		r.of.committed = max(r.of.committed, hw)
	}
	r.hw = hw
}

// Acknowledged is told when producers with acks=all learn that everything below an offset is replicated; copies is what
// min.insync.replicas asks for, and assigned are the replicas that the leader knows of.
func (r *Replica) Acknowledged(below int64, copies int, assigned []int32) {
	r.checkAcknowledged(below, copies, assigned)
}

// Consumed is told when consumers are given records below an offset.
func (r *Replica) Consumed(below int64) { r.checkConsumed(below) }
