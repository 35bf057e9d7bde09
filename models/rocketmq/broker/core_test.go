package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/store"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// keepsCoreAfter tells whether a send of that age keeps its core, on a host whose only core is taken for so long.
func (k *cluster) keepsCoreAfter(age, taken sim.Time) bool {
	b := k.broker(theMaster)
	b.p.Host.CPU = sim.NewCPU(1)
	b.sendThread().Do(b.p.Now(), taken)
	require.Equal(k.t, taken, b.p.Host.CPU.Wait(b.p.Now()))

	m := &wire.SendMessageRequest{}
	m.Arrived = b.p.Now() - age
	return b.keepsCore(m)
}

func TestASendThreadWithABacklogKeepsItsCoreForOneTimeSlice(t *testing.T) {
	k := withTopic(t, options{}, nil)
	slice := sim.NewCPU(1).Slice()

	require.True(t, k.keepsCoreAfter(slice+1, 1))
	require.True(t, k.keepsCoreAfter(slice+1, slice-1))
	require.False(t, k.keepsCoreAfter(slice+1, 0), "a core is free")
	require.False(t, k.keepsCoreAfter(slice+1, slice), "others have waited for a slice")
	require.False(t, k.keepsCoreAfter(slice, 1), "only a burst")
}

func TestOnlyBefore47ASendThreadGivesUpItsCoreForTheFlush(t *testing.T) {
	for _, c := range []struct {
		blockingSends int
		options       options
		keeps         bool
	}{
		{blockingSends: 1, options: options{flush: store.SyncFlush}, keeps: false},
		{blockingSends: 1, options: options{}, keeps: true},
		{blockingSends: 0, options: options{flush: store.SyncFlush}, keeps: true},
	} {
		k := withTopic(t, c.options, func(cfg *Config) { cfg.BlockingSends = c.blockingSends })
		k.wantSend(theMaster, "t0", 0, "m", "SEND_OK", 0)

		require.Equal(t, c.keeps, k.keepsCoreAfter(sim.Second, 1), "%+v", c)
	}
}
