package serve

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"
)

func TestAHoldDelaysDeliveriesAndThenTheFault(t *testing.T) {
	commit := &kmsg.OffsetCommitRequest{Version: 5, Group: "billing", Generation: -1}
	took := func(c *client, q kmsg.Request) time.Duration {
		began := time.Now()
		c.ask(q)
		return time.Since(began).Round(time.Second)
	}

	r := kafkaSession(t, func(k *kafkaShop) {
		k.inject("kill worker during=commit hold=3s duration=1s")
		require.Zero(t, took(k.worker, fetch("orders", 0)), "the hold begins with a commit")
		require.Zero(t, took(k.worker, commit))
		require.Zero(t, took(k.worker, commit), "a commit within the hold passes")
		require.Zero(t, took(k.shop, fetch("orders", 0)), "that is another client")
		require.Equal(t, 3*time.Second, took(k.worker, fetch("orders", 0)))
		_, err := k.worker.try(commit, time.Second)
		require.Error(t, err)
	})
	require.Len(t, r.Faults, 1)

	r = kafkaSession(t, func(k *kafkaShop) {
		k.inject("kill worker during=commit hold=3s")
		k.worker.ask(commit)
		time.AfterFunc(time.Second, func() { k.inject("heal") })
		require.Equal(t, time.Second, took(k.worker, fetch("orders", 0)))
		time.Sleep(3 * time.Second)
		k.worker.ask(commit)

		for _, fault := range []string{"kill worker hold=1s", "kill during=produce hold=1s", "lose-ack during=commit hold=1s",
			"kill during=commit hold=soon", "kill during=commit hold=-1s", "kill during=commit hold=2h"} {
			c, err := ParseCommand(fault)
			require.NoError(t, err)
			require.ErrorContains(t, k.s.Order(c), "hold", fault)
		}
	})
	require.Empty(t, r.Faults)
}
