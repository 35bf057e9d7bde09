package broker

import (
	"github.com/mqsim/mqsim/models/rocketmq/ha"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Shedding is the reason for which a master rejects sends with SYSTEM_BUSY.
type Shedding uint8

// The reasons, with the remark that the producer gets.
const (
	NotShedding   Shedding = iota
	WaitedTooLong          // TIMEOUT_CLEAN_QUEUE
	LockHeld               // PCBUSY_CLEAN_QUEUE or REJECTREQUEST
	PoolExhausted          // REJECTREQUEST
	QueueFull              // OVERLOAD
)

// sheddingLasts is how long after its last rejection a broker still counts as shedding. Each rejection shortens the
// queue, so its length at one instant does not show the condition.
const sheddingLasts = 500 * sim.Millisecond

// Intake is how a master treats a message that is sent now. Reading it changes nothing.
type Intake struct {
	// DiskFull says that the disk is above diskSpaceWarningLevelRatio, and Failed that the store has met an I/O error.
	DiskFull, Failed bool
	// TooFewInSync says that the message is rejected for lack of in-sync slaves.
	TooFewInSync bool
	// AwaitsSlave and AwaitsFlush say what the response waits for; AwaitsAll extends the first to the whole SyncStateSet.
	AwaitsSlave, AwaitsAll, AwaitsFlush bool
	// Replicas is how many replicas, the master included, have to have the message; 0 before 5.0.
	Replicas int
	// Busy says that sends queue for the append lock.
	Busy bool
	// ThreadsBlocked says that sends queue because every send thread waits for a flush or a slave (before 4.7).
	ThreadsBlocked bool
	// Shedding says why the broker has just rejected sends.
	Shedding Shedding
}

// Rejects reports whether the master rejects every message, whatever its load.
func (in Intake) Rejects() bool { return in.DiskFull || in.Failed || in.TooFewInSync }

// Intake returns how the broker treats a message that is sent now.
func (b *Broker) Intake() Intake {
	copies, enough := b.copiesWanted()
	waiting, first, lock := b.SendQueue()
	shedding := b.queue.shed
	if b.p.Now()-b.queue.shedAt > sheddingLasts {
		shedding = NotShedding
	}
	return Intake{
		ThreadsBlocked: b.cfg.BlockingSends > 0 && b.blocked >= b.cfg.BlockingSends && waiting > 0, Shedding: shedding,
		DiskFull: b.store.DiskFullFlag(), Failed: b.store.LogicsError(), TooFewInSync: !enough, Replicas: copies,
		AwaitsSlave: b.ledger != nil || b.waitsFor(copies), AwaitsAll: b.allAck(), AwaitsFlush: b.store.syncFlush(),
		Busy: max(first, lock) >= b.cfg.SendQueueWait/2 || b.store.poolDeficient(),
	}
}

// Stopping reports whether the broker is shutting down.
func (b *Broker) Stopping() bool { return b.phase >= leaving }

// RejectsPulls reports whether the broker is a slave that serves no consumers.
func (b *Broker) RejectsPulls() bool { return b.cfg.Role == Slave && b.rejectsPulls() }

// QueueEnd returns the offset that the next message of a queue gets.
func (b *Broker) QueueEnd(q wire.Queue) int64 { return b.store.queueMax(q.Topic, q.ID) }

// QueueStart returns the first offset of a queue that has not been deleted.
func (b *Broker) QueueStart(q wire.Queue) int64 { return b.store.queueMin(q.Topic, q.ID) }

// LockHolder returns the client id that holds a group's lock of a queue, or "".
func (b *Broker) LockHolder(group string, q wire.Queue) string {
	if l, ok := b.locks[lockKey{group, q}]; ok && b.p.Now()-l.last <= b.cfg.LockExpiry {
		return l.client
	}
	return ""
}

// Slave is the broker's replication client.
func (b *Broker) Slave() *ha.Slave { return b.slave }

// ChangingSet reports whether a master in controller mode waits for the controllers to approve another SyncStateSet.
func (b *Broker) ChangingSet() bool { return b.replicas != nil && b.replicas.set.Changing() }

// HasUnread reports whether a queue has messages beyond the offset of a group.
func (b *Broker) HasUnread(group string, q wire.Queue) bool {
	return b.QueueEnd(q) > max(0, b.Offset(group, q))
}

// HasUnchecked reports whether there are half messages that the transaction check has yet to look at.
func (b *Broker) HasUnchecked() bool { return b.HasUnread(halfGroup, wire.Queue{Topic: halfTopic}) }

// CheckUnanswered reports whether the last transaction check found no producer to ask.
func (b *Broker) CheckUnanswered() bool { return b.transactions.absent != "" }
