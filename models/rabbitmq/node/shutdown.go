package node

import (
	"github.com/mqsim/mqsim/models/rabbitmq/channel"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/store"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// exitState is a clean stop under way.
type exitState struct {
	app   bool // only the application stops
	reset bool // and what it has is deleted
	loser bool // autoheal stops it, and starts it again
	start bool // a start_app waits for the stop to end
	waits int
	polls int
}

// exitWait bounds how long a clean stop waits for its last transactions.
const exitWait = 100 * sim.Millisecond

// Stop is rabbitmqctl stop. From 3.13.0, the node serves until it has registered its controller of feature flags globally
// (rabbit:prep_stop, rabbit_ff_controller:terminate).
func (n *Node) Stop() {
	switch {
	case n.lock.taking:
	case n.phase == running && n.k.Rules.LocksToStop:
		n.registerGlobally()
	default:
		n.shutDown()
	}
}

// shutDown settles what the mirrors of this node's masters may do, and then stops the application and the VM.
func (n *Node) shutDown() {
	if n.phase != running {
		n.P.Exit()
		return
	}
	n.exiting = exitState{}
	n.leave()
}

// stopLoser is the rabbit:stop of a node that has lost an autoheal. Its supervisor stops the listeners and connections
// first, so the node's own publishers get no nack. Then its queues terminate as in any clean stop. The nodes that share
// its database see that: a master without a synchronised mirror stops their mirrors, and their channels nack every
// publish to that queue until it has a master again.
func (n *Node) stopLoser() {
	n.clients.Close(channel.Shutdown)
	n.exiting = exitState{app: true, loser: true}
	n.leave()
}

func (n *Node) leave() {
	n.setPhase(stopping)
	n.P.StopListening(wire.ClientPort)
	transactions := n.classic.Leave(func(bool) { n.exiting.waits-- })
	n.exiting.waits += transactions
	n.exitStep()
}

func (n *Node) exitStep() {
	if n.exiting.waits > 0 && n.exiting.polls < 100 {
		n.exiting.polls++
		n.P.After(exitWait/10, timerExit, 0)
		return
	}
	if n.exiting.app {
		n.heal.byHand = !n.exiting.loser
		n.stopApp()
		if n.exiting.reset {
			n.reset()
		} else if n.exiting.start {
			n.StartApp()
		}
		return
	}
	n.quit()
	n.P.Exit()
}

// Reset is rabbitmqctl stop_app, reset and start_app: the node leaves its cluster, deletes all that it has and joins
// anew (rabbit_db:reset).
func (n *Node) Reset(done func(error)) {
	if n.phase != running {
		done(ErrNotRunning)
		return
	}
	n.exiting = exitState{app: true, reset: true}
	n.leave()
	done(nil)
}

func (n *Node) reset() {
	n.exiting = exitState{}
	for _, l := range n.Peers {
		if l != nil && l.Up && n.states[l.Index].Phase == running {
			l.Send(&wire.Meta{Body: &metaForget{}, Bytes: 60})
			break
		}
	}
	var err error
	if fs := n.P.FS(0); fs.Exists(store.Base) {
		err = fs.Remove(store.Base, stats.Reset)
	}
	if err == nil && n.meta.Khepri != nil {
		err = n.meta.ResetKhepri(stats.Reset)
	}
	if err != nil {
		n.P.CrashWith(sim.Detailf("reset: %v", err))
	}
	if !n.P.Alive() {
		return
	}
	n.meta.Clear()
	n.StartApp()
}

// quit ends everything of the application.
func (n *Node) quit() {
	n.P.StopListening(wire.ClientPort)
	n.clients.Close(channel.Shutdown)
	n.classic.Stop()
	n.streams.Stop()
	n.ra.Stop()
	n.classic.Close()
	n.clients.Forget()
}

// ForgetOffline is forget_cluster_node --offline on a node that is not running.
func ForgetOffline(k *Cluster, self, gone int) error {
	return tables.ForgetOffline(k.Hosts[self].Disk(0).FS(), len(k.Hosts), gone)
}
