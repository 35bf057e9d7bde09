package tables

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Op is what a transaction does.
type Op uint8

const (
	Declare         Op = iota // a queue
	Delete                    // a queue
	Recover                   // a home node has recovered its queue
	NodeDown                  // rabbit_amqqueue:on_node_down
	Death                     // rabbit_mirror_queue_misc:remove_from_queue
	Join                      // a mirror process joins group and record
	Sync                      // a mirror has a full copy (Flag) or has not
	Remove                    // a mirror leaves
	StopMirrors               // a master leaves that no mirror may follow
	Stopped                   // the home of a queue stops
	SetPolicy                 // adds a policy, or replaces it
	ClearPolicy               // removes a policy
	DeclareExchange           // adds an exchange
	Bind                      // adds a binding
	Forget                    // a node leaves the cluster
	Leader                    // a member of a quorum queue leads
	Members                   // a quorum queue has other members
	Transfer                  // a synchronised mirror takes over from a live master, and all other replicas are dropped
	Unbind                    // removes a binding
	DropExchange              // removes an exchange with its bindings
)

// Change is one transaction. What it does is computed where it is ordered, from the records of that moment.
type Change struct {
	ID    uint64 // of its node
	From  uint16
	Op    Op
	Name  string // queue, policy or exchange
	Pid   wire.Pid
	Dead  []wire.Pid
	Node  uint16
	Flag  bool
	Nodes []uint16
	Rec   *Record
	Pol   Policy
	Exch  Exchange
	Bind  Binding

	TimedOut bool `json:"-"` // Khepri: given up
}

// Commit carries what a round changed.
type Commit struct {
	Contents
	Done []txID

	text sim.Ref // for the logs of all nodes; empty: not encoded yet, or not the same for all
}

type txID struct {
	From uint16
	ID   uint64
	OK   bool
}

// Contents are what a commit, or a line of the log, brings into the tables. It takes away first.
type Contents struct {
	Records   []*Record  `json:",omitempty"`
	Policies  []Policy   `json:",omitempty"`
	SetPol    bool       `json:",omitempty"`
	Exchanges []Exchange `json:",omitempty"`
	Bindings  []Binding  `json:",omitempty"`
	Unbound   []Binding  `json:",omitempty"`
	Dropped   []string   `json:",omitempty"` // exchanges
}

// take puts them into the tables.
func (t *Tables) take(c *Contents) {
	for _, r := range c.Records {
		t.Put(r)
	}
	if c.SetPol {
		t.Policies = c.Policies
	}
	for _, x := range c.Unbound {
		t.unbind(func(b Binding) bool { return b == x })
	}
	for _, name := range c.Dropped {
		t.dropExchange(name)
	}
	for _, x := range c.Exchanges {
		t.addExchange(x)
	}
	for _, b := range c.Bindings {
		t.bind(b)
	}
}
