package runner

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// replicated has, by model, a cluster of three replicas that elects its leaders.
var replicated = map[string]string{
	"kafka":    `{version: "4.1", brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}}`,
	"rocketmq": `{version: "4.9", mode: dledger, slaves: 2}`,
	"rabbitmq": `{version: "4.1", nodes: 3, queue: {x-queue-type: quorum}}`,
}

// runLasting runs such a cluster with a backlog, under faults that begin at once.
func runLasting(t *testing.T, model, faults string, mutations ...string) *result.Result {
	sc, problems := scenarios.Load("lasting.yaml", fmt.Appendf(nil, `
name: lasting
duration: 10s
streams: [{name: t0, partitions: 1, backlog: {messages: 20}, producers: [{rate: 5}], consumers: [{start: 5s}]}]
systems: {%s: %s}
faults: [%s]`, model, replicated[model], faults))
	require.Empty(t, problems)

	f, err := Run(t.Context(), Options{Scenarios: []*scenarios.Scenario{sc}, Mutate: mutations})
	require.NoError(t, err)
	return f.Results[0]
}

func TestAToleratedCrashRequiresTheFailover(t *testing.T) {
	const kill = "{at: 1s, action: kill, selector: primary, permanent: true}"
	for model := range replicated {
		t.Run(model, func(t *testing.T) {
			sound := runLasting(t, model, kill)
			require.Equal(t, result.Pass, sound.Verdict)
			require.Empty(t, sound.Stuck)
			require.Zero(t, sound.Metrics["waiting"])

			broken := runLasting(t, model, kill, model+"/no-failover")
			require.Equal(t, result.Fail, broken.Verdict)
			require.Contains(t, foundIn(broken), "stuck violation")
			require.Positive(t, broken.Metrics["acked"], "the run keeps its figures")
		})
	}
}

func TestAFaultThatIsNotToleratedIsNoViolationAndNotGreen(t *testing.T) {
	for model := range replicated {
		for name, faults := range map[string]string{
			"two crashes":        "{at: 1s, action: kill, selector: replica, mode: all, permanent: true}",
			"a cut-off consumer": "{at: 1s, action: partition, between: [consumers, all], permanent: true}",
		} {
			t.Run(model+", "+name, func(t *testing.T) {
				r := runLasting(t, model, faults)
				require.Equal(t, result.Pass, r.Verdict, "%v", foundIn(r))
				require.False(t, impact.AllClear(r))
				for _, h := range r.Harms {
					require.NotEqual(t, result.HarmSkipped, h.Kind)
					require.NotEqual(t, "unknown", h.Reasons[0].Blocker, h.Kind)
				}
			})
		}
	}
}
