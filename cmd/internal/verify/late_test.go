//go:build !js

package verify

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// starvedConsumer is a machine whose consumer receives nothing. It records what the consumer's processes are told, and the first send.
type starvedConsumer struct {
	splitBrain
	consumer int
	steps    []string
}

func (m *starvedConsumer) Do(r sandbox.Request) {
	verb := agent.Parse(r.Input).Verb
	switch {
	case r.Start != nil && r.Start.Host == "consumer-0":
		m.consumer, m.steps = r.Process, append(m.steps, "start")
	case verb == "send" && len(m.stored) == 0, verb != "" && r.Process == m.consumer:
		m.steps = append(m.steps, verb)
	}

	if verb == "producer" || verb == "consumer" {
		m.events = append(m.events, sandbox.Event{Process: r.Process, Line: agent.New("started").String()})
	}
	m.splitBrain.Do(r)
}

func TestALateConsumerIsLoadedFirstAndGetsAHeartbeatToSubscribe(t *testing.T) {
	p, cluster := planCluster(t, `
name: x
duration: 4s
drain: {quiet: 2s}
systems: {rocketmq: {version: "5.5", consumer: {heartbeatBrokerInterval: 20000}}}
streams: [{name: q, partitions: 1, producers: [{rate: 5}], consumers: [{start: 3s}]}]`)
	machine := &starvedConsumer{}

	out, err := realrun.Run(p.scenario, cluster, machine, func(i18n.Text) {})

	require.NoError(t, err)
	require.Equal(t, []string{"start", "preload", "send", "consumer"}, machine.steps)
	const start, heartbeat, pullRetry = 3, 20, 5
	require.InDelta(t, start+heartbeat+pullRetry, float64(out.History.Ended)/float64(sim.Second), 0.2)
}
