// Package node is one RabbitMQ node as a program of the simulated world: an Erlang VM with the rabbit application in it.
//
//	cluster := &node.Cluster{Hosts: hosts, Pool: &wire.Pool{}, Stats: stats.New(w), Rules: rules}
//	host.Install("server", boot, func() sim.Program { return node.New(cluster, i) })
//
// The VM, the tables, queues of each type and channels are packages of their own, each with an environment that envs.go provides. Here
// are what boots and stops them, the node monitor with its handling of partitions, alarms and an operator's commands. The file of each
// part names the source files of rabbitmq-server whose rules it follows.
//
// Unlike in RabbitMQ, stop_app does not wait for silent nodes; only the shutdown of a whole node does, from 3.13. If the new leader of Khepri
// or of the stream coordinator lags, a drain keeps the old leader, where RabbitMQ asks the new one to campaign and pauses the old for up to 30 s.
//
// Unlike in RabbitMQ, a node that was removed from the cluster and keeps its data rejoins without a reset.
package node

import (
	"github.com/mqsim/mqsim/models/rabbitmq/channel"
	"github.com/mqsim/mqsim/models/rabbitmq/classic"
	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/quorum"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Cluster is what all nodes share: who they are and how they are configured. All incarnations of all
// nodes read the same one.
type Cluster struct {
	Hosts []*sim.Host // node i is Hosts[i]; the order of names
	Pool  *wire.Pool
	Rules Rules
	Stats *stats.Stats

	force   map[int]bool   // nodes whose next boot is forced
	shelves []osiris.Shelf // by node
	lives   map[int]uint32 // the last creation of each node
}

// Handling is cluster_partition_handling, in the order of its values.
type Handling uint8

const (
	Ignore         Handling = iota // ignore
	PauseMinority                  // pause_minority
	PauseIfAllDown                 // pause_if_all_down
	Autoheal                       // autoheal
)

// Rules are settings and the behaviour of a version. Those of a part stand with it.
type Rules struct {
	Channel channel.Rules
	Classic classic.Rules
	Quorum  quorum.Rules
	Tables  tables.Rules
	Erlang  erlang.Settings
	Broken  Broken

	Partition Handling `setting:"cluster_partition_handling"`
	// Preferred are the nodes of pause_if_all_down; RecoverByAutoheal is its recover = autoheal.
	Preferred         []int
	RecoverByAutoheal bool
	CountsLate        bool `quirk:"blip-stays-partitioned"` // connections can return before the monitor counts the nodes
	PingsMembers      bool `since:"3.12"`                   // and it waits for them

	LocksToStop bool `since:"3.13"` // a shutdown first takes the global lock of the feature flags

	MasterLocator string `setting:"queue_master_locator"`
	LeaderLocator string `setting:"queue_leader_locator"`
	OneLocator    bool   `since:"4.0"`  // classic queues follow LeaderLocator, too
	StreamLocator bool   `until:"3.10"` // streams alone follow it

	DiskFreeLimit int64 `setting:"disk_free_limit"`
	Watermark     int64 `setting:"vm_memory_high_watermark"`              // thousandths
	Paging        int64 `setting:"vm_memory_high_watermark_paging_ratio"` // thousandths; 0: none (3.12)

	Khepri bool `setting:"khepri_db"` // metadata is in a Raft group of all nodes; otherwise in Mnesia
	// TableWait is how long a boot waits for tables: mnesia_table_loading_retry_timeout times retry_limit, or
	// khepri_leader_wait_retry_timeout.
	TableWait sim.Time
	BootHang  bool `quirk:"boot-hang"` // an application that was paused hangs when it starts again

	// AtenPoll is how often aten looks at the links (raft... aten.poll_interval); 0: 5 s.
	AtenPoll sim.Time
	// SlowCandidates is that of ra.Detector.
	SlowCandidates bool `until:"3.9"`

	SendBuffer    int `setting:"tcp_listen_options.sndbuf"`
	ReceiveBuffer int `setting:"tcp_listen_options.recbuf"`
}

// Declaration is a queue to declare through Node.Declare.
type Declaration struct {
	Name       string
	Durable    bool
	AutoDelete bool
	Home       int // node whose process it gets
	Args       wire.QueueArgs
}

// View is what a node knows about a queue.
type View struct {
	Name    string
	Home    int   // node of the master, or of the only copy
	Mirrors []int // in order of age
	Synced  []int // those of Mirrors with a full copy
	Ring    []int // master and mirrors, in the order in which they pass messages on
	// Refused says that the queue has or had mirrors, and that ha-promote-on-failure allows none to be promoted.
	Refused bool
	// MirrorsStopped says that the master took its unsynchronised mirrors along when it was shut down.
	MirrorsStopped bool
	// Mirrored and AutoSync say that the policy in force asks for mirrors, and for their automatic synchronisation.
	Mirrored, AutoSync bool
	Durable            bool
	Routed             bool // in the routing table
	Stream             bool // likewise, and Home writes
	Quorum             bool // Home is the leader, Mirrors are the other members
}
