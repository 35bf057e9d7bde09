package invariants

import (
	"fmt"

	"github.com/mqsim/mqsim/models/kafka/log"
)

// epochs are the versions of a partition's state: the epoch of the controller that wrote it, of its leader, and its own.
type epochs struct{ controller, leader, partition int32 }

// checkRising is kafka-I6 for partitions: each change by a controller has a higher partition epoch than the one before, and
// no lower leader epoch (LeaderAndIsr, PartitionRegistration.merge). A former controller may hear late of its last changes.
func (p *Partition) checkRising(now epochs) {
	was := p.epochs
	if now.controller < was.controller {
		return
	}
	if now.leader < was.leader || now.partition <= was.partition {
		p.cluster.w.Disagree("kafka-I6", fmt.Sprintf("%s: leader and partition epoch went from %d and %d to %d and %d",
			p.name, was.leader, was.partition, now.leader, now.partition))
	}
	p.epochs = now
}

// ControllerElected is told by a new controller, and checks kafka-I6 for controllers: each has an epoch of its own, and
// a later one than it had before (KafkaZkClient.registerControllerAndIncrementControllerEpoch; in KRaft the epoch of the quorum, KIP-595).
func (c *Cluster) ControllerElected(id, epoch int32) {
	for _, t := range c.controllers {
		if t.epoch == epoch || (t.leader == id && t.epoch > epoch) {
			c.w.Disagree("kafka-I6", fmt.Sprintf("%d becomes controller in epoch %d, and %d was it in epoch %d", id, epoch, t.leader, t.epoch))
			break
		}
	}
	c.controllers = append(c.controllers, leadership{epoch: epoch, leader: id})
}

// checkEpochs is kafka-I7: in a leader epoch checkpoint epochs and offsets rise, and none begins above the log's end
// (LeaderEpochFileCache.assign, truncateFromEnd).
func (r *Replica) checkEpochs(list []log.EpochEntry) {
	for i, e := range list {
		if (i > 0 && (e.Epoch <= list[i-1].Epoch || e.Start <= list[i-1].Start)) || e.Start > r.end {
			r.violated("kafka-I7", "epoch %d at %d is out of order, log end %d", e.Epoch, e.Start, r.end)
			return
		}
	}
}
