package classic

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// These tests follow rabbit_prequeue:init, rabbit_amqqueue_process:init_it2, rabbit_mirror_queue_master:init_with_existing_bq and
// rabbit_mirror_queue_slave:handle_go of RabbitMQ 3.13.

func TestOnlyAProcessThatRunsCanCrash(t *testing.T) {
	c := newCluster(t, unmirrored)
	require.False(t, c.nodes[1].queues.Crash("q"))
	require.True(t, c.nodes[0].queues.Crash("q"))
	c.noted("crashed", "0")
}

func TestRestartedProcessDoesNotMirrorADeadMaster(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.crash(0)
	require.False(t, c.nodes[1].queues.Restart(c.record()))
	c.depths(-1, -1, -1)
}

func TestRestartedMasterAddsTheMirrorsThatItsPolicyWants(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.crash(0)
	c.policy(onAll)
	require.True(t, c.nodes[0].queues.Restart(c.record()))
	c.settle()
	c.depths(0, 0, 0)
}

func TestNothingStartsInAVirtualHostThatIsDown(t *testing.T) {
	c := newCluster(t, unmirrored)
	for _, node := range []int{1, 0} {
		n := c.nodes[node].queues
		n.rules.VhostRestart = "continue"
		n.stores.Failed(nil, sim.ErrIO)
		c.settle()
		n.MirrorAsked("q")
		require.True(t, n.Restart(c.record()), "its supervisor does not try again")
		require.Nil(t, c.replica(node))
	}
}

func TestMasterThatCannotReadItsIndexCrashesAgain(t *testing.T) {
	c := newCluster(t, unmirrored)
	c.publish(1)
	c.crash(0)
	c.noted("crashed", "0")
	c.hosts[0].Disk(0).Fail(sim.OpRead, "", 100)
	require.True(t, c.nodes[0].queues.Restart(c.record()))
	c.noted("crashed", "0")
	c.depths(-1, -1, -1)
}

func TestMirrorThatCannotDeleteItsOldFilesCrashesAgain(t *testing.T) {
	c := newCluster(t, onNodes(0, 1))
	c.publish(1)
	c.nodes[1].queues.Crash("q")
	c.noted("crashed", "1")
	c.hosts[1].Disk(0).Fail(sim.OpWrite, "queues/*", 100)
	c.settle() // the master asks for a new one
	c.noted("crashed", "1")
	c.depths(1, -1, -1)
}

// reopen stops the queues of node 0 gracefully, and recovers "q" from its files.
func (c *cluster) reopen() *Queues {
	n := c.nodes[0].queues
	n.Stop()
	n.Close()
	n.Open(2, []string{"q"})
	n.Recover(c.record())
	return n
}

func TestMasterThatCannotReadABodyCrashesWithoutDeliveringIt(t *testing.T) {
	c := newCluster(t, tables.Policy{Version: 2})
	c.publish(1)
	c.reopen().Register()
	c.publish(1)
	c.depths(2, -1, -1)
	c.hosts[0].Disk(0).Fail(sim.OpRead, "", 100)
	c.do(wire.Call{What: wire.CallConsume})
	c.noted("deliver")
	c.depths(-1, -1, -1)
}

func TestRecoveredQueueHasNoMirrorsAndAppliesItsLimitsOnceItIsRegistered(t *testing.T) {
	c := lagging(t, 1, unmirrored)
	c.join(1)
	n := c.reopen()
	n.Master("q").startSync()
	require.Nil(t, n.Master("q").sync, "the mirror in the record is its predecessor's")
	c.said = nil
	n.Register()
	c.noted("limits")
	c.settle()
	c.noted("limits", "0")
	c.depths(1, -1, -1)
}
