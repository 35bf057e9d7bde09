package node

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/store"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const (
	// appStart is the time from the decision to run until the listeners are open, of an application that
	// starts in a running VM; a booting VM's is part of the service's boot time. Measured with 3.10.8: a paused node's queue
	// took 1.5 to 1.9 s after the heal, of which up to 1 s is the poll.
	appStart = 900 * sim.Millisecond
	// bootHang is the least that an application hangs with the quirk boot-hang; twice as long is an assumption.
	bootHang = 20 * sim.Second
	// appBoot is the tail of a boot behind the tables: recovery ends, listeners open.
	appBoot = 100 * sim.Millisecond
)

func (n *Node) setPhase(ph phase) {
	n.phase = ph
	n.sendStatus()
}

// bootStep goes on with the boot if what it waits for has come (rabbit_mnesia:init, wait_for_tables).
func (n *Node) bootStep() {
	switch n.phase {
	case connecting:
		if n.P.Now() < n.bootEnd {
			return
		}
		for _, l := range n.Peers {
			if l != nil && !l.Up && !l.Failed {
				return
			}
		}
		n.bootSince = n.P.Now()
		for _, l := range n.Peers {
			if l != nil {
				l.Tried = n.P.Now()
			}
		}
		n.P.After(n.k.Rules.TableWait, timerBoot, 0)
		if n.k.Rules.Khepri && n.meta.Khepri == nil {
			n.meta.StartKhepri(n.detector)
		}
		if n.meta.Khepri == nil || !n.ReachesMajority() {
			n.P.Notice("tables-awaited", "", "")
		}
		n.setPhase(waiting)
		n.bootStep()
	case waiting:
		switch {
		case n.meta.Khepri != nil:
			n.khepriStep()
		case n.P.Now() >= n.heal.tables:
			n.findTables()
		}
	}
}

// startApp recovers this node's queues and then opens the listeners.
func (n *Node) startApp(delay sim.Time) {
	n.P.Notice("tables-loaded", "", "")
	n.meta.Disk.Formed = true
	n.heal.generation++
	n.meta.SaveAll()
	n.setPhase(starting)
	n.crashes = map[string][]sim.Time{}
	n.clients.Refuse("")
	n.recoverQueues()
	n.heal.suspended, n.meta.Disk.Blip, n.meta.Disk.Paused = false, false, false
	n.P.After(delay, timerApp, n.heal.generation) // like the boot of a VM: no matter how busy the cores are
}

// recoverQueues is rabbit_vhost:recover: the queues whose recorded master is here come back from disk; the
// directories of all others are deleted, which is how a former master or mirror loses its copy.
func (n *Node) recoverQueues() {
	var keep []string
	for _, name := range n.meta.Order {
		r := n.meta.Get(name)
		if int(r.Master.Node()) == n.Index && r.Durable && !r.Args.Replicated() {
			keep = append(keep, name)
		}
	}
	n.classic.Open(n.heal.generation, keep)
	if !n.P.Alive() {
		return
	}
	for _, name := range slices.Clone(n.meta.Order) {
		r := n.meta.Get(name)
		if int(r.Master.Node()) != n.Index || r.Args.Replicated() {
			continue
		}
		if !r.Durable {
			n.meta.Transact(&tables.Change{Op: tables.Delete, Name: name}, nil)
			continue
		}
		n.classic.Recover(r)
	}
	n.ra.Start(n.heal.generation)
	for _, name := range slices.Clone(n.meta.Order) {
		if r := n.meta.Get(name); r.Args.IsQuorum() {
			n.recoverMember(r)
		}
	}
}

// recoverMember starts this node's member of a Raft group that the tables know.
func (n *Node) recoverMember(r *tables.Record) {
	if r.Name == stream.CoordinatorName {
		n.streams.RecoverCoordinator(r)
	} else {
		n.quorum.Recover(r)
	}
}

// appStarted opens the listeners; recovered queues enter the routing table.
func (n *Node) appStarted(generation uint32) {
	if n.phase != starting || generation != n.heal.generation {
		return
	}
	n.classic.Register()
	n.setPhase(running)
	n.heal.restarting, n.heal.pausing = false, false
	n.P.Listen(wire.ClientPort)
	n.P.EmitDetail("node-up", "", sim.Rewordf("rabbit runs on %s", "RabbitMQ is running on %s", n.P.Host.Name))
	n.P.Ready()
	if slices.ContainsFunc(n.P.Host.Disk(0).Corrupted(), func(path string) bool { return !store.IsMessageFile(path) }) {
		n.k.Stats.NoteDamagedStart(n.P.Host)
	}
	n.alarms.start(n)
	n.classic.AddMirrorsHere()
	n.roles.Show()
}

// whyRemoved is why a boot deletes the directory of a queue. Where a minority pauses it has accepted nothing,
// so what is missing is what a mirror without a full copy lacked when it took over.
func (n *Node) whyRemoved(queue string) string {
	r := n.meta.Get(queue)
	if r == nil { // the file with its name is never synced: after a loss of power the directory says whose it is
		at := slices.IndexFunc(n.meta.Order, func(name string) bool { return store.QueueDir(name) == queue })
		if at < 0 {
			return stats.Deleted
		}
		queue = n.meta.Order[at]
		r = n.meta.Get(queue)
	}
	pauses := n.k.Rules.Partition == PauseMinority && !n.k.Rules.Khepri
	switch gone := slices.Contains(n.discards, queue); {
	case gone && n.heal.suspended:
		return stats.Frozen
	case gone && n.meta.Disk.Blip:
		return stats.Blip
	case pauses && n.heal.stale:
		return stats.Stale
	case gone && (!pauses || !r.Lossy):
		return stats.Split
	}
	return stats.Emptied(r.Lossy)
}
