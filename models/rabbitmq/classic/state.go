package classic

import "github.com/mqsim/mqsim/models/rabbitmq/wire"

// State is the condition of a queue's master. Reading it changes nothing.
type State struct {
	// DeadLetters counts those that a quorum queue keeps until their target has confirmed them.
	DeadLetters int
	// Syncing says that the queue is blocked while it copies its messages to a mirror.
	Syncing bool
	// SyncPaused says that a memory alarm holds that copying up.
	SyncPaused bool
	// Full says that it rejects messages at its length limit.
	Full                      bool
	Ready, Unacked, Consumers int
	Limits                    wire.Limits
	// Active is the tag of the single active consumer; empty if there is none.
	Active string
	// Holders are the channels of the consumers that have unacknowledged messages.
	Holders []wire.Pid
}

// State returns the condition of the master.
func (q *Master) State() State {
	ready := q.st.length()
	s := State{
		Syncing: q.sync != nil, Ready: ready, Unacked: q.st.unacked(), Consumers: len(q.consumers), Limits: q.limits,
		SyncPaused: q.sync != nil && q.sync.paused, Full: q.limits.Rejects(ready, q.st.s.ReadyBytes()),
	}
	if q.rec.Args.SingleActive && q.active != nil {
		s.Active = q.active.tag
	}
	for _, c := range q.consumers {
		if c.unacked > 0 {
			s.Holders = append(s.Holders, c.ch.pid)
		}
	}
	return s
}

// Largest returns the queue that takes the most memory on this node, and how much.
func (n *Queues) Largest() (name string, bytes int64) {
	for _, q := range n.order {
		if size := q.memory(); size > bytes {
			name, bytes = q.name, size
		}
	}
	return name, bytes
}
