package txn

import (
	"github.com/mqsim/mqsim/models/kafka/wire"
)

// Open is a transaction whose markers have not been written yet.
type Open struct {
	ID        string // transactional.id
	Started   int64  // wall clock in milliseconds
	TimeoutMs int32
}

// OpenOf returns the open transaction of a producer id, if this coordinator has it.
func (k *Coordinator) OpenOf(producerID int64) (open Open, ok bool) {
	for _, t := range k.order {
		if !t.gone && (t.state == ongoing || t.state.deciding()) && t.pid == producerID {
			return Open{t.id, t.started, t.timeoutMs}, true
		}
	}
	return open, false
}

// Description is a transactional.id as admin clients see it.
type Description struct {
	Open
	State      string // in Kafka's words
	ProducerID int64
	Epoch      int16
	Parts      []wire.TopicPartition
}

// States are the names of TransactionState. The last two never last here.
var States = []string{"Empty", "Ongoing", "PrepareCommit", "PrepareAbort", "CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence"}

func (t *txn) describe() Description {
	return Description{Open{t.id, t.started, t.timeoutMs}, States[t.state], t.pid, t.epoch, t.parts}
}

// Describe returns the state of a transactional.id. owned is false if another broker coordinates it.
func (k *Coordinator) Describe(id string) (d Description, known, owned bool) {
	_, owned = k.owned[k.PartitionOf(id)]
	if t := k.txns[id]; t != nil && t.pid >= 0 {
		return t.describe(), true, owned
	}
	return d, false, owned
}

// List describes all that this broker coordinates.
func (k *Coordinator) List() (out []Description) {
	for _, t := range k.order {
		if t.pid >= 0 {
			out = append(out, t.describe())
		}
	}
	return out
}
