package client

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// This test follows NettyRemotingClient.closeChannel of RocketMQ 5.3. The size of the socket buffers is mqsim's own estimate.

func TestClosingDiscardsWhatTheSocketHasNotTaken(t *testing.T) {
	const sends = 1000
	arrived := func(closed bool) int {
		f := newFake(t, &datadriven.TestData{CmdArgs: []datadriven.CmdArg{{Key: "producer"}, {Key: "a", Vals: []string{"0:broker-a-0"}}}})
		broker := f.w.HostNamed("broker-a-0").Service(models.ServerService)
		for i := range uint32(sends) {
			if i == 100 {
				broker.Pause()
			}
			require.True(t, f.producer.Send(models.Message{ID: sim.NewMsgID(0, i), Partition: -1, Key: -1, Size: 1024}))
			f.w.K.Run(f.w.Now() + sim.Millisecond)
		}
		if closed {
			f.producer.net.close()
		}
		broker.Resume()
		f.answer(t, f.waiting[0], &datadriven.TestData{CmdArgs: []datadriven.CmdArg{{Key: "SUCCESS"}}})
		f.w.K.Run(f.w.Now() + sim.Second)
		return strings.Count(f.out.String(), "<- send")
	}
	require.Equal(t, sends, arrived(false))
	require.InDelta(t, 100+(minBuffered+maxBuffered)/2/1200, arrived(true), 30)
}
