package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// One group has received some messages only through its retry topic. The other comes after the master has lost them.
func TestASkipAfterAWipedMasterIsNoViolation(t *testing.T) {
	sc, problems := scenarios.Load("x.yaml", []byte(`
name: x
duration: 61s
systems: {rocketmq: {version: "5.3", slaves: 1, broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH}}}
streams: [{name: t0, producers: [{rate: 2}], consumers: [{start: drain}, {group: early, fail: 50%}]}]
faults: [{at: 60s, duration: 1s, action: wipe, selector: broker-a-0}]
`))
	require.Empty(t, problems)
	file, err := Run(t.Context(), Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true})
	require.NoError(t, err)

	var allowedBy []string
	for _, h := range file.Results[0].Harms {
		if h.Kind == result.HarmSkipped {
			allowedBy = append(allowedBy, h.By)
		}
	}
	require.Equal(t, []string{"mode=classic"}, allowedBy)
}
