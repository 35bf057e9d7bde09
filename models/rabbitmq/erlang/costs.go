package erlang

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Lanes: what is one Erlang process at a time. A process never uses two cores. Where one process of the model stands for a
// pipeline of real ones, its lane has the time of the busiest, and the others run beside it on any core.
const (
	LaneMeta  = 0 // Mnesia's and the node monitor's processes
	laneFirst = 1 // + slot of a process
)

// LaneName implements sim.LaneNamer.
func (vm *VM) LaneName(lane int) string {
	if lane == LaneMeta {
		return "metadata store"
	}
	return vm.slotRole[lane-laneFirst]
}

// The CPU time of publishing, replicating and delivering is measured (wire/costs.go). The rest is assumed.
const (
	costFollowUp = 1 * sim.Microsecond // a confirm or an acknowledgement, of which most is measured with its message
	costSmall    = 3 * sim.Microsecond // any other message
	costSignal   = 7 * sim.Microsecond // of two nodes, for a lone small message between them on Erlang 27
	costMeta     = 300 * sim.Microsecond
	CostSync     = 10 * sim.Microsecond // a message of a mirror's synchronisation
	// interpreterPercent scales all times without the JIT compiler, which raised throughput by 35 to 55 %
	// (rabbitmq.com/blog/2021/03/23/erlang-24-support-roadmap).
	interpreterPercent = 145
)

// work is the CPU time that some messages cause.
type work struct {
	own        sim.Time // of the process that they are for
	beside     sim.Time // of other processes, on any core
	store, wal sim.Time // of the two writers that all queues of a node share
}

// scaled converts a cost into that of this VM's runtime.
func (vm *VM) scaled(cost sim.Time) sim.Time {
	if vm.interpreted {
		return cost * interpreterPercent / 100
	}
	return cost
}

// book books the work of other processes. It returns the rest, and when that can begin: a queue waits for a shared writer that has not
// caught up.
func (vm *VM) book(w *work) (cost, from sim.Time) {
	vm.P.Background(vm.scaled(w.beside))
	if w.store > 0 {
		from = vm.store.Free()
		vm.store.Do(vm.P.Now(), vm.scaled(w.store))
	}
	if w.wal > 0 {
		from = vm.wal.Free()
		vm.wal.Do(vm.P.Now(), vm.scaled(w.wal))
	}
	return vm.scaled(w.own), from
}

// Spend adds CPU time to the next turn of the process, for work that no message of its mailbox shows.
func (pr *Process) Spend(cost sim.Time) { pr.owed += cost }

// Costed is a message that never leaves its node, and knows its own cost.
type Costed interface{ Cost() sim.Time }

// add adds the work for a message in a mailbox.
func (vm *VM) add(w *work, m any) {
	switch m := m.(type) {
	case *wire.ToQueue:
		if m.Mirror { // its work is counted with the master's broadcast
			w.own += costSmall
			return
		}
		w.own += wire.CostQueue
		vm.addStored(w, m.Published)
	case *wire.ToChannel:
		w.addDelivery(m.Body)
	case *wire.DirectReply:
		w.addDelivery(m.Body)
	case *wire.Confirm, *wire.Settle, *wire.RaEvent, *wire.StreamWritten:
		w.own += costFollowUp
	case *wire.GM:
		vm.addBroadcasts(w, m)
	case *wire.RaCommand:
		w.addCommand(m.Cmd, wire.CostRaCommand, 0)
	case *wire.Raft:
		w.addEntries(m.Entries)
	case *wire.StreamWrite:
		w.own += wire.CostStream + sim.PerKiB(wire.CostStreamKiB, int(m.Body.Len))
	case *wire.StreamChunks:
		w.addChunks(m.Chunks)
	case *wire.SyncBatch:
		w.own += costSmall + sim.Time(len(m.Items))*CostSync
	case *wire.Meta:
		w.own += costMeta
	case Costed:
		w.own += m.Cost()
	default:
		w.own += costSmall
	}
}

func (vm *VM) addStored(w *work, m wire.Published) {
	if int(m.Body.Len) >= vm.embed && m.Header != nil && m.Persistent() {
		w.store += wire.CostStore + sim.PerKiB(wire.CostStoreKiB, int(m.Body.Len))
	}
}

// addDelivery: the writer takes longer than the channel.
func (w *work) addDelivery(body sim.Ref) {
	w.own += wire.CostWrite + sim.PerKiB(wire.CostWriteKiB, int(body.Len))
	w.beside += wire.CostDeliver
}

// addBroadcasts counts the messages among the broadcasts. Their origin only sees them come back.
func (vm *VM) addBroadcasts(w *work, m *wire.GM) {
	w.own += costSmall
	for i := range m.Items {
		if item := &m.Items[i]; item.Body.Len > 0 && m.Origin != m.To {
			w.own += wire.CostMirror + sim.PerKiB(wire.CostMirrorKiB, min(int(item.Body.Len), vm.embed))
			w.beside += wire.CostMirrorRest
			vm.addStored(w, item.Published)
		}
	}
}

// addCommand adds a command of a quorum queue, which costs enqueue if it has a message, and settle for each delivery that it names.
func (w *work) addCommand(c *wire.Command, enqueue, settle sim.Time) {
	if c == nil || c.Kind != wire.RaEnqueue {
		w.own += costFollowUp
		if c != nil {
			w.own += sim.Time(len(c.IDs)) * settle
		}
		return
	}
	w.own += enqueue
	w.wal += wire.CostWAL + sim.PerKiB(wire.CostWALKiB, int(c.Body.Len))
}

func (w *work) addEntries(entries []wire.Entry) {
	w.own += costSmall
	for i := range entries {
		w.addCommand(entries[i].Cmd, wire.CostRaEntry, wire.CostRaSettle)
	}
}

func (w *work) addChunks(chunks []wire.Chunk) {
	w.own += costSmall
	for i := range chunks {
		w.own += sim.Time(chunks[i].Records)*wire.CostStreamReplica + sim.PerKiB(wire.CostStreamKiB, chunks[i].Size)
	}
}

// MethodCost is the CPU time of a client's method on the lane of its connection. The channel takes longer for a publish than the
// reader and TLS do, except for their time by size.
func (vm *VM) MethodCost(c *sim.Conn, m any) sim.Time {
	switch m := m.(type) {
	case *wire.Publish:
		beside, kib := sim.Time(wire.CostRead), sim.Time(wire.CostReadKiB)
		if c.Encrypted() {
			beside, kib = beside+wire.CostTLS, kib+wire.CostTLSKiB
		}
		vm.P.Background(vm.scaled(beside))
		return vm.scaled(wire.CostPublish + sim.PerKiB(kib, int(m.Body.Len)))
	case *wire.Ack:
		return vm.scaled(costFollowUp)
	}
	return vm.scaled(costSmall)
}

// Encrypt books what TLS adds to a delivery of that size. The caller waits for the time by size.
func (vm *VM) Encrypt(size int) {
	vm.P.Background(vm.scaled(wire.CostTLS))
	vm.P.Compute(vm.scaled(sim.PerKiB(wire.CostTLSKiB, size)))
}

// Cost is the CPU time of a message from another node and the lane of the process that it is for. It also books the
// cost of the transfer. A message for a busy process costs nothing yet: it goes to the mailbox, which books its time.
func (vm *VM) Cost(c *sim.Conn, m any) (lane int, cost sim.Time) {
	var pr *Process
	var w work
	if to := target(m); !to.IsZero() {
		pr = vm.find(to)
		if pr == nil {
			return -1, costSmall
		}
	} else {
		pr = vm.registered(m)
		if pr == nil {
			switch m.(type) {
			case *wire.Tick, *wire.Beat:
				return sim.Aside, costSmall
			}
			vm.add(&w, m)
			return LaneMeta, vm.scaled(w.own)
		}
	}
	w.beside = transferCost(c, m)
	if len(pr.box) > 0 || pr.held() || vm.P.LaneBusy(pr.Lane) {
		vm.book(&w)
		return -1, 0
	}
	pr.prepaid, pr.prepaidOn = m, c
	w.own, pr.owed = pr.owed, 0
	vm.add(&w, m)
	cost, from := vm.book(&w)
	vm.P.Until(from)
	return pr.Lane, cost
}

// isOfQuorumQueue reports whether a message is to or from a member of a quorum queue.
func isOfQuorumQueue(m any) bool {
	switch m := m.(type) {
	case *wire.Raft, *wire.RaCommand, *wire.RaEvent:
		return true
	case *wire.ToChannel:
		return m.Ra
	}
	return false
}

// transferCost is the work of both nodes for a message between them. The receiver bears it.
func transferCost(c *sim.Conn, m any) sim.Time {
	cost := costSignal
	if isOfQuorumQueue(m) {
		cost = wire.CostPacket
	}
	if c.Encrypted() {
		cost += wire.CostTLS + 2*sim.PerKiB(wire.CostTLSKiB, m.(wire.Message).Size())
	}
	return cost
}
