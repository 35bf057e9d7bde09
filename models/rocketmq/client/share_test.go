package client

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/wire"
)

// A member of a large group looks at its own share of the queues, and the shares are all queues.
func TestSharesOfAGroup(t *testing.T) {
	const perm = wire.PermRead | wire.PermWrite
	c := &Consumer{net: instance{topics: []topic{{name: "t0", route: &wire.RouteResponse{Queues: []wire.QueueData{
		{Broker: "a", ReadQueues: 700, Perm: perm}, {Broker: "b", ReadQueues: 800, Perm: wire.PermWrite}, {Broker: "c", ReadQueues: 300, Perm: perm},
	}}}}}}
	ids := make([]string, 250)
	for i := range ids {
		ids[i] = fmt.Sprintf("c%03d", i)
	}
	members := wire.NewMembers(ids)
	share := func(id string) []target {
		from, to := averagely(c.readable(0), members, id)
		return c.some(0, from, to)
	}
	var all []target
	for _, id := range ids {
		mine := share(id)
		require.Len(t, mine, 4)
		all = append(all, mine...)
	}
	for i, q := range all {
		want := target{"a", int32(i)}
		if i >= 700 {
			want = target{"c", int32(i - 700)}
		}
		require.Equal(t, want, q)
	}
	require.Empty(t, share("nobody"))
	require.LessOrEqual(t, testing.AllocsPerRun(100, func() { share(ids[200]) }), 1.0)
}

func TestRefusedLockIsForgottenWithItsQueue(t *testing.T) {
	own := wire.Queue{Topic: "t0"}
	other := wire.Queue{Topic: "t1"}
	c := &Consumer{net: instance{topics: []topic{{name: "t0"}}}, refused: map[groupQueue]bool{{"a", own}: true, {"a", other}: true}}
	c.forgetRefusals(ownTopic, newTargets([]target{{"a", 0}}))
	require.True(t, c.LockRefused("a", own))
	c.forgetRefusals(ownTopic, newTargets([]target{{"a", 1}}))
	require.False(t, c.LockRefused("a", own))
	require.True(t, c.LockRefused("a", other), "the rebalance of one topic leaves the others alone")
}
