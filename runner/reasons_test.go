package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

// A run that has recorded its steps is not replayed for its outages, and explains them as a replay does.
func TestOutagesNeedNoReplay(t *testing.T) {
	sc := load(t, "primary-crash")
	x, err := execute(sc, sc.System("kafka"), sc.Seed, "", nil)
	require.NoError(t, err)
	recorded, err := x.judge()
	require.NoError(t, err)
	require.Nil(t, recorded.watched)
	require.NotEmpty(t, recorded.res.Outages[0].EndedHow)

	x.w.DiscardSteps()
	replayed, err := x.judge()
	require.NoError(t, err)
	require.NotNil(t, replayed.watched)
	require.Equal(t, replayed.res.Outages, recorded.res.Outages)
	require.Equal(t, replayed.res.Incidents, recorded.res.Incidents)

	plain := run(t, Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{"kafka"}, Plain: true}).Results[0]
	require.Equal(t, recorded.res.TraceHash, plain.TraceHash)
	require.Equal(t, recorded.res.Incidents, plain.Incidents)
}
