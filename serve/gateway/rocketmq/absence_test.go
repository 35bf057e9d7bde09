package rocketmq

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

func TestAWorkerIsDownUnlessItPullsAgain(t *testing.T) {
	for _, returns := range []bool{false, true} {
		s := newShop(t, "TAG", "*")
		s.put("")
		require.Equal(t, "m1", s.pull())
		s.order("reset", "broker-a-0")
		s.run(sim.Second)
		require.True(t, s.gone[s.consumer])
		s.producer, s.consumer = s.dial("broker-a-0"), s.dial("broker-a-0")
		if returns {
			s.subscribe("TAG", "*")
			s.pull()
		}
		s.must(s.consumer, unregisterClient, "", "clientID", "127.0.0.1@2", "consumerGroup", "billing")
		s.put("", "", "")
		s.run(5 * sim.Second)
		f, err := s.live.Judge(s.g, s.live.Now())
		require.NoError(t, err)
		if r := f.Results[0]; returns {
			require.Empty(t, r.Incidents)
		} else {
			require.Equal(t, result.Int(3), r.Metrics["waiting"])
			require.Greater(t, r.Metrics["read_downtime"], result.Int(5))
		}
	}
}
