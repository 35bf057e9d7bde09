package capacity

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

// sizeOneGroup sizes a RocketMQ cluster of one broker group, whose only state is given. No smaller cluster remains to be tried.
func sizeOneGroup(ctx context.Context, t *testing.T, target float64, state search) (*Sizing, error) {
	t.Helper()
	sc := scenario(t, rocketmq+", brokerGroups: 1, slaves: 1")
	clusters, err := Options{Scenarios: []*scenarios.Scenario{sc}}.clusters()
	require.NoError(t, err)
	defer clusters[0].bench.Close()

	state.cluster = clusters[0]
	return state.sizeWithRange(ctx, target, []*search{&state}, nil)
}

func TestVerdictAtTheLowEndNeedsALargerClusterOnlyForATargetAboveIt(t *testing.T) {
	noRuns, cancel := context.WithCancel(t.Context())
	cancel()
	state := search{best: at(100, nil)} // nothing is saturated, so its range begins at 30

	z, err := sizeOneGroup(noRuns, t, 30, state)
	require.NoError(t, err)
	require.Equal(t, []int{1, 1}, []int{z.Smallest, z.AtLowEnd})
	require.Zero(t, z.WhyNoLowEnd)

	_, err = sizeOneGroup(noRuns, t, 31, state)
	require.ErrorIs(t, err, context.Canceled, "it runs a larger cluster")
}

func TestVerdictHasNoLowEndIfNoSizeCarriesTheTarget(t *testing.T) {
	z, err := sizeOneGroup(t.Context(), t, 30, search{best: withoutLeader(at(100, nil))})
	require.NoError(t, err)
	require.Equal(t, needsReplicas.Text(), z.Why)
	require.Zero(t, z.WhyNoLowEnd, "the reason is given once")
}

func TestVerdictHasNoLowEndIfTheGivenClusterSustainsNoRate(t *testing.T) {
	z, err := sizeOneGroup(t.Context(), t, 1, search{outage: true})
	require.NoError(t, err)
	require.Greater(t, z.Smallest, z.Given)
	require.Zero(t, z.AtLowEnd, "there is no range")
}
