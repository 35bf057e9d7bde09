package ra

import (
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Machine is the state machine of a group (ra_machine.erl), with what the process of its leader does for it. Every member
// applies the same commands; whatever else follows from them is the business of who leads.
//
// A machine that sets timers is an erlang.Timed.
type Machine interface {
	// Apply carries out the committed entry at an index. false: the command comes too early, and its sender is told.
	Apply(i consensus.Index, e *wire.Entry) bool
	// Timed says whether a command needs the leader's clock (system_time in a command's meta data).
	Timed(c *wire.Command) bool

	// RoleChanged follows each change of who leads, and the end of the process.
	RoleChanged()
	// Elected is for a new leader that has written the first entry of its term.
	Elected()
	// Tick is for a leader, every 5 s.
	Tick()
	// Handle takes a message that is none of Raft. A Call comes to a leader only.
	Handle(msg any)

	// Watches says whether the leader monitors a process. Down is its end, NodeDown that of the connection to a node;
	// NodeUp tells that a node is connected again.
	Watches(pid wire.Pid) bool
	Down(pid wire.Pid)
	NodeDown(node uint16)
	NodeUp(node uint16)
}

// Snapshotter is a machine whose state can replace the beginning of the log.
type Snapshotter interface {
	// Live is how many entries of the log the state still holds.
	Live() int
	// Pins reports whether the entry at an index has to stay in the log.
	Pins(i consensus.Index) bool
	// Snapshot encodes the state into extents.
	Snapshot(a *sim.Arena) []sim.Ref
	// Restore replaces the state by an encoded one. ref finds the bytes of a snapshot in its file.
	Restore(state *sim.Contents, ref func(from, n int) sim.Ref) error
	// Rewind returns to the state before the first entry; false if this version lets no leader overwrite applied entries.
	Rewind() bool
}
