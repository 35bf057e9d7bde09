package tables

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
)

// Record is a queue in the tables that every node holds: rabbit_durable_queue and, if Routed, also
// rabbit_queue, the one that routing and channels consult (rabbit_amqqueue.erl).
type Record struct {
	Name       string
	Durable    bool
	AutoDelete bool
	Exclusive  wire.Pid // connection that owns it
	Args       wire.QueueArgs
	Master     wire.Pid
	Mirrors    []wire.Pid // slave_pids, oldest first
	Sync       []wire.Pid // sync_slave_pids: those with a full copy
	Ring       []wire.Pid // members of the GM group in ring order
	View       uint32     // counts the changes of Ring
	// Recoverable are nodes with a mirror, and stopped ones that had one when they were up
	// (recoverable_slaves): what may be promoted if the master's node is forgotten.
	Recoverable []uint16
	Routed      bool
	Stopped     bool // by a clean stop of its node, or with the whole database
	Refused     bool // a mirror refused its promotion: the queue waits for its old master
	Lossy       bool // a mirror without a full copy became master
	Promotions  uint32
	Members     []uint16 // nodes of a quorum queue's members, that of its founder first
	Deleted     bool     // in a change: the record goes
}

func (r *Record) clone() *Record {
	c := *r
	c.Mirrors, c.Sync, c.Ring = slices.Clone(r.Mirrors), slices.Clone(r.Sync), slices.Clone(r.Ring)
	c.Members = slices.Clone(r.Members)
	c.Recoverable = slices.Clone(r.Recoverable)
	return &c
}

// Has says whether a process is the master or a mirror.
func (r *Record) Has(pid wire.Pid) bool { return r.Master == pid || slices.Contains(r.Mirrors, pid) }

// OnNode is the queue's process on a node, zero if it has none.
func (r *Record) OnNode(i uint16) wire.Pid {
	if r.Master.Node() == i {
		return r.Master
	}
	for _, p := range r.Mirrors {
		if p.Node() == i {
			return p
		}
	}
	return 0
}

// TakesMirrors says whether mirrors may join: not before a master that was down has recovered.
func (r *Record) TakesMirrors() bool { return r.Routed && !r.Stopped }

// drop removes processes from every list.
func (r *Record) drop(dead func(wire.Pid) bool) {
	r.Mirrors = slices.DeleteFunc(r.Mirrors, dead)
	r.Sync = slices.DeleteFunc(r.Sync, dead)
	r.Ring = slices.DeleteFunc(r.Ring, dead)
}

// recoverable brings the list up to date (rabbit_mirror_queue_misc:update_recoverable): nodes with a mirror
// come in, running nodes without one go out.
func (r *Record) recoverable(running func(uint16) bool) {
	has := func(i uint16) bool {
		return slices.ContainsFunc(r.Mirrors, func(p wire.Pid) bool { return p.Node() == i })
	}
	r.Recoverable = slices.DeleteFunc(r.Recoverable, func(i uint16) bool { return running(i) && !has(i) })
	for _, p := range r.Mirrors {
		if !slices.Contains(r.Recoverable, p.Node()) {
			r.Recoverable = append(r.Recoverable, p.Node())
		}
	}
}

// forget is forget_node_for_queue: the first node that had a mirror and is stopped becomes the queue's home,
// with what its disk holds; without one the queue is gone (rabbit_amqqueue:forget_node_for_queue).
func (r *Record) forget(gone uint16, stopped func(uint16) bool) {
	for _, i := range r.Recoverable {
		if i != gone && stopped(i) {
			r.Master = wire.NewPid(i, 0, 0)
			r.Mirrors, r.Sync, r.Ring = nil, nil, nil
			r.Refused, r.Stopped = false, false
			return
		}
	}
	r.Deleted = true
}

// Size is what the record takes as a term.
func (r *Record) Size() int {
	return 180 + 8*len(r.Members) + 2*len(r.Name) + 15*(2+len(r.Mirrors)+len(r.Sync)+2*len(r.Ring))
}

// Tables are a node's copy of the replicated metadata. Order keeps names in order of declaration.
type Tables struct {
	Epoch uint64  // counts changes of records
	last  *Record // that Get has found

	Records   map[string]*Record
	Order     []string
	Policies  []Policy
	Exchanges []Exchange
	Bindings  []Binding
	Running   []uint16 // the running nodes of this database, in order of their joining
	SawDown   []bool   // by node: this one saw it go down, and it has not joined since (mnesia_recover:has_mnesia_down)
	compiled  map[string]*pattern
	routes    map[routeKey]leads // what was found; made anew when exchanges or bindings change

	rules Rules
}

// Runs says whether a node runs in this database.
func (t *Tables) Runs(i uint16) bool { return slices.Contains(t.Running, i) }

// Get finds a record; who asks for the same again, as every confirm does, has it at once. That saves a classic queue 1.4 % of its
// instructions.
func (t *Tables) Get(name string) *Record {
	if t.last == nil || t.last.Name != name {
		t.last = t.Records[name]
	}
	return t.last
}

// Put stores a changed record.
func (t *Tables) Put(r *Record) {
	t.Epoch++
	t.last = nil
	if r.Deleted {
		if t.Records[r.Name] != nil {
			delete(t.Records, r.Name)
			t.Order = slices.DeleteFunc(t.Order, func(s string) bool { return s == r.Name })
			t.unbind(func(b Binding) bool { return b.Queue == r.Name })
		}
		return
	}
	if t.Records[r.Name] == nil {
		t.Order = append(t.Order, r.Name)
	}
	t.Records[r.Name] = r
}

// Reset empties the tables.
func (t *Tables) Reset() {
	t.Epoch++
	t.last = nil
	t.Records = map[string]*Record{}
	t.Order, t.Policies, t.Exchanges, t.Bindings, t.Running = nil, nil, nil, nil, nil
	t.routes = map[routeKey]leads{}
}
