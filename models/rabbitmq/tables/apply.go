package tables

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Facts are what a transaction depends on beside the tables, as the node that orders it knows them.
type Facts interface {
	// Alive says whether a process may be alive.
	Alive(pid wire.Pid) bool
	// Pick draws one of so many places.
	Pick(places int) int
}

// Rules are those of the version.
type Rules struct {
	// DropAndAck: the record of a durable queue whose node is down leaves the routing table; otherwise it stays and publishes are
	// nacked (7de31d8697).
	DropAndAck bool `quirk:"drop-and-ack"`
	AnyMirror  bool // broken on purpose: ha-promote-on-failure=when-synced is not looked at
}

// Apply performs a transaction on this node's tables and collects what it changed.
func (t *Tables) Apply(x *Change, on Facts, c *Commit) bool {
	switch x.Op {
	case Declare:
		return t.applyDeclare(x, c)
	case NodeDown:
		return t.applyNodeDown(x.Node, on, c)
	case SetPolicy, ClearPolicy:
		t.Policies = slices.DeleteFunc(slices.Clone(t.Policies), func(p Policy) bool { return p.Name == x.Pol.Name })
		if x.Op == SetPolicy {
			t.Policies = append(t.Policies, x.Pol)
		}
		c.Policies, c.SetPol = t.Policies, true
		return true
	case Bind:
		t.bind(x.Bind)
		c.Bindings = append(c.Bindings, x.Bind)
		return true
	case Unbind:
		return t.applyUnbind(x.Bind, c)
	case DropExchange:
		return t.applyDropExchange(x.Name, c)
	case DeclareExchange:
		t.addExchange(x.Exch)
		c.Exchanges = append(c.Exchanges, x.Exch)
		return true
	case Forget:
		t.applyForget(x.Node, c)
		return true
	}
	old := t.Get(x.Name)
	if old == nil {
		return false
	}
	r := old.clone()
	if !t.applyQueue(x, on, r) {
		return false
	}
	leaving := x.Op == Remove && x.Flag // its node stops: it had a mirror when it was up
	r.recoverable(func(i uint16) bool { return t.Runs(i) && (!leaving || i != x.Pid.Node()) })
	t.change(r, c)
	return true
}

func (t *Tables) change(r *Record, c *Commit) {
	if old := t.Get(r.Name); old != nil && !slices.Equal(old.Ring, r.Ring) {
		r.View++
	}
	t.Put(r)
	c.Records = append(c.Records, r)
}

// applyDeclare creates a record. A record that is there already is not touched, but a durable one whose
// home is down is absent, not there: its redeclaration fails (rabbit_amqqueue:declare).
func (t *Tables) applyDeclare(x *Change, c *Commit) bool {
	if t.Get(x.Name) != nil {
		return false
	}
	t.change(x.Rec.clone(), c)
	return true
}

// applyQueue changes one record; false leaves it alone.
func (t *Tables) applyQueue(x *Change, on Facts, r *Record) bool {
	switch x.Op {
	case Delete:
		r.Deleted = true
	case Recover:
		if r.Master.Node() != x.Pid.Node() {
			return false
		}
		r.Master, r.Mirrors, r.Sync, r.Ring = x.Pid, nil, nil, []wire.Pid{x.Pid}
		r.Routed, r.Stopped, r.Refused = true, false, false
	case Death:
		return t.applyDeath(x.Dead, r)
	case Join:
		if !r.TakesMirrors() || !r.OnNode(x.Pid.Node()).IsZero() || r.Refused {
			return false
		}
		r.Mirrors = append(r.Mirrors, x.Pid)
		// gm:record_new_member_in_group: to the right of a random member
		at := 0
		if len(r.Ring) > 0 {
			at = 1 + on.Pick(len(r.Ring))
		}
		r.Ring = slices.Insert(r.Ring, at, x.Pid)
	case Sync:
		if !slices.Contains(r.Mirrors, x.Pid) || slices.Contains(r.Sync, x.Pid) == x.Flag {
			return false
		}
		if x.Flag {
			r.Sync = append(r.Sync, x.Pid)
		} else {
			r.Sync = slices.DeleteFunc(r.Sync, func(p wire.Pid) bool { return p == x.Pid })
		}
	case Remove:
		if !slices.Contains(r.Mirrors, x.Pid) {
			return false
		}
		r.drop(func(p wire.Pid) bool { return p == x.Pid })
	case Leader:
		if r.Master == x.Pid {
			return false
		}
		r.Master = x.Pid
	case Members:
		r.Members = x.Nodes
	case Transfer:
		if !slices.Contains(r.Sync, x.Pid) {
			return false
		}
		r.Master, r.Mirrors, r.Sync, r.Ring = x.Pid, nil, nil, []wire.Pid{x.Pid}
		r.Promotions++
	case StopMirrors:
		r.Mirrors, r.Sync, r.Ring, r.Stopped = nil, nil, []wire.Pid{r.Master}, true
	case Stopped:
		r.Stopped = true
		if t.rules.DropAndAck && t.Policy(r).HAMode == HANone { // a mirrored queue keeps its record, even without mirrors
			r.Routed = false
		}
		if !r.Durable {
			r.Deleted = true
		}
	}
	return true
}

// applyDeath removes dead processes. If the master is among them, the head of the surviving mirrors, the
// oldest, becomes master; whether its copy is full is not asked (rabbit_mirror_queue_misc:remove_from_queue). Only with
// ha-promote-on-failure=when-synced and no full copy left does the candidate refuse; then the record
// keeps the dead master, and mirrors behind the candidate stay as they are
// (rabbit_mirror_queue_slave, gm_deaths).
func (t *Tables) applyDeath(dead []wire.Pid, r *Record) bool {
	gone := func(p wire.Pid) bool { return slices.Contains(dead, p) }
	before := len(r.Mirrors) + len(r.Ring)
	r.drop(gone)
	if !gone(r.Master) || r.Refused || len(r.Mirrors) == 0 {
		return len(r.Mirrors)+len(r.Ring) != before
	}
	candidate := r.Mirrors[0]
	if t.RefusesPromotion(r) {
		r.Refused = true
		r.Mirrors = r.Mirrors[1:]
		return true
	}
	if !slices.Contains(r.Sync, candidate) {
		r.Lossy = true
	}
	r.Master = candidate
	r.Mirrors = r.Mirrors[1:]
	r.Sync = slices.DeleteFunc(r.Sync, func(p wire.Pid) bool { return p == candidate })
	r.Promotions++
	r.Stopped = false
	return true
}

// applyNodeDown removes what died with a node: queues that were not durable, and until 3.10 the routing
// records of durable queues without mirrors (rabbit_amqqueue:on_node_down, queues_to_delete_when_node_down;
// durable records stay since 7de31d8697, 3.11).
// One transaction takes ten queues (partition_queues); true: there are more.
func (t *Tables) applyNodeDown(i uint16, on Facts, c *Commit) (more bool) {
	for _, name := range slices.Clone(t.Order) {
		old := t.Get(name)
		if old.Master.Node() != i || old.Args.Replicated() || t.Policy(old).HAMode != HANone || len(old.Mirrors) > 0 || on.Alive(old.Master) {
			continue
		}
		r := old.clone()
		switch {
		case !r.Durable:
			r.Deleted = true
		case t.rules.DropAndAck && r.Routed:
			r.Routed = false
		default:
			continue
		}
		if len(c.Records) >= 10 {
			return true
		}
		t.change(r, c)
	}
	return false
}

// applyForget is forget_cluster_node while other nodes run.
func (t *Tables) applyForget(i uint16, c *Commit) {
	for _, name := range slices.Clone(t.Order) {
		old := t.Get(name)
		if old.Args.Replicated() {
			continue
		}
		r := old.clone()
		r.drop(func(p wire.Pid) bool { return p.Node() == i })
		if r.Master.Node() == i {
			r.forget(i, func(x uint16) bool { return !t.Runs(x) })
		}
		if r.Deleted || r.Master != old.Master || len(r.Mirrors) != len(old.Mirrors) {
			t.change(r, c)
		}
	}
}
