package rabbitmq_test

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This follows mnesia_schema:do_merge_schema. With the tables of the side without clients, RabbitMQ 3.13.7 delivered nothing more to a
// subscribed consumer, and a later one missed 284 messages. With those of the clients' side, it lost none.
func TestBootIntoASplitClusterLeavesOneMasterUnreachable(t *testing.T) {
	data, err := os.ReadFile("testdata/boot-merges-sides.yaml")
	require.NoError(t, err)
	sc, problems := scenarios.Load("s.yaml", data)
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: []uint64{1, 2, 3, 4, 5, 6}})
	require.NoError(t, err)

	want := map[string]result.Harm{
		"subscribed":  {Kind: result.HarmWaiting, Count: 150}, // what is published after the boot
		"reads-later": {Kind: result.HarmLost, Count: 284},    // what n2 confirmed from the partition until the boot
	}
	harmedSeeds := map[string]int{}
	for _, r := range f.Results {
		require.Equal(t, result.Pass, r.Verdict)
		for _, h := range r.Harms {
			require.Equal(t, want[r.System].Kind, h.Kind)
			require.InDelta(t, want[r.System].Count, h.Count, 30)
			harmedSeeds[r.System]++
		}
	}
	for system := range want {
		require.InDelta(t, 3, harmedSeeds[system], 2, "%s: the seed picks the side", system)
	}
}
