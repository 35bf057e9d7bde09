package erlang

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Actor is what a process does with its messages.
type Actor interface {
	Handle(m any)
	// Turn is called behind messages that were handled. idle: no more wait (gen_server2's timeout 0).
	Turn(idle bool)
}

// Process is one Erlang process with a mailbox.
type Process struct {
	vm        *VM
	Pid       wire.Pid
	Lane      int
	name      string // that it was registered under
	act       Actor
	box       []any
	prepaid   any       // a message from another node that found the process idle; its CPU time is booked
	prepaidOn *sim.Conn // on which that message came
	costed    int       // of box: CPU time is booked
	owed      sim.Time  // see Spend
	scheduled bool
	frozen    bool // suspended
	blocked   bool // inside a blocking call, as an fsync of its journal
	waited    bool // messages have come while it was frozen or blocked
	dead      bool
}

// A process has a slot, and the number of its turn there. Slots behind the first 65,536, which few nodes need, leave less room for
// the turn; there are as many as erl +P allows by default.
const (
	slotBits = 16
	farSlot  = 1 << 31
	farBits  = 20
)

func serial(slot, turn uint32) uint32 {
	if slot < 1<<slotBits {
		return (turn<<slotBits | slot) &^ farSlot
	}
	return farSlot | turn<<farBits&^farSlot | slot
}

func slotOf(serial uint32) uint32 {
	if serial&farSlot == 0 {
		return serial & (1<<slotBits - 1)
	}
	return serial & (1<<farBits - 1)
}

// Spawn starts a process, which lies beside what its actor needs with every message. Its lane is its slot's, and
// reports call that lane by the role.
func (vm *VM) Spawn(pr *Process, act Actor, role string) *Process {
	var slot uint32
	if len(vm.freeSlots) > 0 {
		slot, vm.freeSlots = vm.freeSlots[0], vm.freeSlots[1:]
	} else {
		slot = uint32(len(vm.procs))
		vm.procs = append(vm.procs, nil)
		vm.slotGen = append(vm.slotGen, 0)
		vm.slotRole = append(vm.slotRole, "")
	}
	vm.slotGen[slot]++
	vm.slotRole[slot] = role
	*pr = Process{vm: vm, act: act, Lane: laneFirst + int(slot)}
	pr.Pid = wire.NewPid(uint16(vm.Index), vm.Creation, serial(slot, vm.slotGen[slot]))
	vm.procs[slot] = pr
	return pr
}

// find is a live process of this node, nil if there is none.
func (vm *VM) find(pid wire.Pid) *Process {
	slot := slotOf(pid.Serial())
	if int(slot) < len(vm.procs) {
		if pr := vm.procs[slot]; pr != nil && pr.Pid == pid {
			return pr
		}
	}
	return nil
}

// Exit ends a process. Monitors are told: every process of this node, and the other nodes.
func (pr *Process) Exit(abnormal, deleted bool) {
	if pr.dead {
		return
	}
	vm := pr.vm
	pr.dead = true
	pr.box = nil
	slot := slotOf(pr.Pid.Serial())
	vm.procs[slot] = nil
	// A slot is retired before its pids repeat: a stream would drop the writes of a new channel as those of an old one.
	if serial(slot, vm.slotGen[slot]+1) != serial(slot, 1) {
		vm.freeSlots = append(vm.freeSlots, slot)
	}
	down := wire.Down{Pid: pr.Pid, Abnormal: abnormal, Deleted: deleted, Name: pr.name}
	for _, l := range vm.Peers {
		if l != nil && l.Up {
			d := down
			l.Send(&d)
		}
	}
	vm.pidDown(down)
}

// Cast sends a message to a process anywhere. To a process that is gone it vanishes.
func (vm *VM) Cast(to wire.Pid, m wire.Message) {
	if int(to.Node()) != vm.Index {
		if l := vm.Peers[to.Node()]; l != nil && l.Up && l.Creation == to.Creation() {
			l.Send(m)
		}
		return
	}
	if pr := vm.find(to); pr != nil {
		pr.Put(m)
	}
}

// CastConnecting is Cast by a sender that monitors the process. If its node is not connected, the message waits for a new
// connection. If that fails, the message is dropped, and Env.SetupFailed has to tell the sender.
func (vm *VM) CastConnecting(to wire.Pid, m wire.Message) {
	if vm.NodeUp(int(to.Node())) {
		vm.Cast(to, m)
		return
	}
	peer := vm.Peers[to.Node()]
	peer.waiting = append(peer.waiting, m)
	peer.Dial()
}

// Prioritiser is an actor that takes some messages before all others (gen_server2's prioritise_cast).
type Prioritiser interface{ Urgent(m any) bool }

// place returns where a message enters the mailbox: an urgent one behind the present turn and earlier urgent ones, any other last.
func (pr *Process) place(m any) int {
	if len(pr.box) <= pr.costed {
		return len(pr.box)
	}
	actor, ok := pr.act.(Prioritiser)
	if !ok || !actor.Urgent(m) {
		return len(pr.box)
	}
	at := pr.costed
	for at < len(pr.box) && actor.Urgent(pr.box[at]) {
		at++
	}
	return at
}

// Put adds a message to the mailbox.
func (pr *Process) Put(m any) {
	pr.box = slices.Insert(pr.box, pr.place(m), m)
	if !pr.scheduled && !pr.held() {
		pr.schedule()
	}
}

// held says that the process handles nothing now; resume follows.
func (pr *Process) held() bool {
	if !pr.frozen && !pr.blocked {
		return false
	}
	pr.waited = true
	return true
}

// Block says that the process is inside a blocking call, or that the call is over; catchUp goes on after it.
func (pr *Process) Block(on bool) { pr.blocked = on }

// CatchUp handles what has come during a blocking call.
func (pr *Process) CatchUp() {
	if pr.waited && !pr.held() {
		pr.waited = false
		pr.resume()
	}
}

// Dead says whether the process has ended.
func (pr *Process) Dead() bool { return pr.dead }

// Frozen says whether the process is suspended.
func (pr *Process) Frozen() bool { return pr.frozen }

// resume schedules what waits in the mailbox.
func (pr *Process) resume() {
	if !pr.dead && !pr.scheduled {
		pr.schedule()
	}
}

// maxTurn is the most messages that a process handles in one event. Their effects appear together at its end, so longer
// turns would keep the processes of a pipeline from working at the same time.
const maxTurn = 32

// schedule books the CPU time of the next turn.
func (pr *Process) schedule() {
	w := work{own: pr.owed}
	pr.costed = min(len(pr.box), maxTurn)
	for _, m := range pr.box[:pr.costed] {
		pr.vm.add(&w, m)
	}
	pr.scheduled, pr.owed = true, 0
	cost, from := pr.vm.book(&w)
	pr.vm.P.WorkFrom(from, pr.Lane, cost, TimerMailbox, pr.Pid.Serial())
}

// runMailbox handles what was booked.
func (vm *VM) runMailbox(serial uint32) {
	pr := vm.procs[slotOf(serial)]
	if pr == nil || pr.Pid.Serial() != serial {
		return
	}
	if pr.held() {
		pr.costed, pr.scheduled = 0, false
		return
	}
	k := pr.costed
	for i := range k {
		m := pr.box[i]
		pr.box[i] = nil
		pr.act.Handle(m)
		if pr.dead {
			return
		}
	}
	switch left := len(pr.box) - k; {
	case left == 0:
		pr.box = pr.box[:0]
	case left <= 8*maxTurn:
		pr.box = slices.Delete(pr.box, 0, k)
	default: // moving a long mailbox in every turn would take quadratic time
		pr.box = pr.box[k:]
	}
	pr.costed, pr.scheduled = 0, false
	idle := len(pr.box) == 0
	pr.act.Turn(idle)
	if !idle && !pr.held() { // the hook may have begun a turn, and a second one would handle messages before their time is spent
		pr.resume()
	}
}

// Poke makes a process run its idle hook soon, if nothing else does.
func (pr *Process) Poke() { pr.PokeAfter(costFollowUp) }

// PokeAfter is Poke after some work. It reports false, and does nothing, if the process is held or already has a turn ahead.
func (pr *Process) PokeAfter(work sim.Time) bool {
	if pr.scheduled || pr.held() {
		return false
	}
	pr.costed, pr.scheduled = 0, true
	pr.vm.P.Work(pr.Lane, work, TimerMailbox, pr.Pid.Serial())
	return true
}

// take handles a message that came over a link. A prepaid one arrived before all that are in the mailbox.
func (pr *Process) take(m any) {
	if m != pr.prepaid {
		pr.Put(m)
		return
	}
	pr.prepaid = nil
	if pr.held() {
		pr.box = slices.Insert(pr.box, 0, m)
		return
	}
	pr.act.Handle(m)
	if !pr.dead && !pr.scheduled {
		pr.act.Turn(true)
	}
}

// keepPrepaid moves the prepaid messages of a connection that has ended to their mailboxes, if later messages are already
// there. The connection no longer delivers them, and Erlang loses only the last messages of a sender.
func (vm *VM) keepPrepaid(c *sim.Conn) {
	for _, pr := range vm.procs {
		if pr != nil && pr.prepaid != nil && pr.prepaidOn == c && len(pr.box) > 0 {
			pr.box = slices.Insert(pr.box, 0, pr.prepaid)
			pr.prepaid = nil
		}
	}
}

// Timed is an actor that sets timers.
type Timed interface{ Timer(kind uint16) }

// After sends the process a timer's end; one that is gone by then gets none (erlang:send_after).
func (pr *Process) After(d sim.Time, kind uint16) { pr.vm.P.After(d, kind, pr.Pid.Serial()) }

// At is after with a moment.
func (pr *Process) At(t sim.Time, kind uint16) { pr.vm.P.At(t, kind, pr.Pid.Serial()) }

// processTimer hands the end of a timer to the process of that serial.
func (vm *VM) processTimer(kind uint16, serial uint32) {
	if pr := vm.procs[slotOf(serial)]; pr != nil && pr.Pid.Serial() == serial {
		if a, ok := pr.act.(Timed); ok {
			a.Timer(kind)
		}
	}
}

// Periodic is a Timed actor with periodic timers, each of which gets a random offset when the load begins.
type Periodic interface {
	// Period is as in sim.Periodic.
	Period(kind uint16) sim.Time
}

// Period is sim.Periodic for the timers of processes. The VM's own ticks draw their phases when they are armed.
func (vm *VM) Period(kind uint16, serial uint32) sim.Time {
	if slot := int(slotOf(serial)); slot < len(vm.procs) && vm.procs[slot] != nil && vm.procs[slot].Pid.Serial() == serial {
		if a, ok := vm.procs[slot].act.(Periodic); ok {
			return a.Period(kind)
		}
	}
	return 0
}

// Freeze suspends the process, or lets it go on.
func (pr *Process) Freeze(on bool) {
	if pr.frozen != on {
		pr.frozen = on
		if !on {
			pr.resume()
		}
	}
}

// Become lets another actor handle the messages of the process from now on (gen_server2's become).
func (pr *Process) Become(act Actor) { pr.act = act }
