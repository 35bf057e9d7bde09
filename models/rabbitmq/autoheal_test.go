package rabbitmq_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// rabbit_autoheal:handle_msg drops a request if the leader has no partition of its own, and mnesia_monitor:detect_inconcistency
// reports none to a node that did not see the other go down. Two runs of RabbitMQ 3.13.7 restarted no node.
func TestAutohealDoesNothingIfItsLeaderWasDownDuringThePartition(t *testing.T) {
	sc, problems := scenarios.Load("s.yaml", []byte(`
name: leader-was-down
duration: 50s
streams: [{name: q, home: n2, producers: [{at: n2, rate: 10}], consumers: [{at: n2}]}]
systems:
  rabbitmq:
    version: "3.13"
    broker: {cluster_partition_handling: autoheal, net_ticktime: 8}
    policy: {ha-mode: all, ha-sync-mode: automatic}
faults:
  - {at: 2s, duration: 26s, action: stop, selector: n1}
  - {at: 6s, duration: 16s, action: partition, between: [n2, n3]}
`))
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: []uint64{1, 2, 3}})
	require.NoError(t, err)
	for _, r := range f.Results {
		require.Equal(t, result.Pass, r.Verdict)
		hosts := map[string][]string{}
		for _, e := range r.Events {
			hosts[e.Kind] = append(hosts[e.Kind], e.Host)
		}
		require.ElementsMatch(t, []string{"n2", "n3"}, hosts["partition-detected"])
		require.Empty(t, hosts["node-paused"])
	}
}
