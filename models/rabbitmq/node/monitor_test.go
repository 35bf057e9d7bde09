package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// The cases follow rabbit_node_monitor.erl of 3.11.28 and 3.13.7: on_node_down_using_mnesia, alive_rabbit_nodes and handle_dead_node.

func newMonitorRig(t *testing.T, pings bool) *rig {
	r := DefaultRules()
	r.Partition, r.Erlang.NetTick, r.CountsLate, r.PingsMembers = PauseMinority, 8*sim.Second, true, pings
	return newRig(t, 3, r)
}

func TestMinorityPausesOnlyAfterItsPings(t *testing.T) {
	for pings, want := range map[bool]sim.Time{false: 0, true: 7 * sim.Second} {
		k := newMonitorRig(t, pings)
		k.cut(0, 1, 2)
		k.until(11*sim.Second, "detection", func() bool { return !k.node(0).NodeUp(1) && !k.node(0).NodeUp(2) })
		detected := k.w.Now()

		k.until(20*sim.Second, "pause", func() bool { return !k.node(0).Running() })

		require.InDelta(t, int64(want+pauseStop), int64(k.w.Now()-detected), float64(100*sim.Millisecond), "pings: %v", pings)
	}
}

func TestResumedNodePausesUnlessBothPeersRespond(t *testing.T) {
	for _, thirdIsDown := range []bool{false, true} {
		k := newMonitorRig(t, true)
		k.nodes[0].Service("server").Pause()
		k.run(12 * sim.Second)
		if thirdIsDown {
			k.nodes[2].Service("server").Kill()
		}

		k.nodes[0].Service("server").Resume()
		k.run(500 * sim.Millisecond)

		// The monitor counts without the node that it reports, so one peer is no majority.
		require.True(t, k.node(0).NodeUp(1))
		require.Equal(t, !thirdIsDown, k.node(0).Running())
	}
}
