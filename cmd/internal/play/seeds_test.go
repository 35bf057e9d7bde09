package play

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// The seed decides whether the consumer is back from its crash before the only disk is wiped.
const lossBySeed = `name: by-seed
seed: %d
duration: 12s
streams:
  - {name: q, producers: [{rate: 10}], consumers: [{}]}
systems:
  rabbitmq: {version: "4.0", nodes: 1}
faults:
  - {at: 4s..8s, duration: 2500ms, action: client-crash, selector: consumers}
  - {at: 8500ms, duration: 1s, action: wipe, selector: n1}
`

func TestThePageTellsALossOfOtherSeeds(t *testing.T) {
	testflag.Long(t)
	sc, problems := scenarios.Load("by-seed.yaml", fmt.Appendf(nil, lossBySeed, 1))
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, OtherSeeds: 9})
	require.NoError(t, err)
	var lucky uint64 // a seed that loses nothing, before one that does
	all := f.Results[0].WithOtherSeeds()
	for i := len(all) - 2; i >= 0; i-- {
		if all[i].Missing() == 0 && all[i+1].Missing() > 0 {
			lucky = all[i].Seed
		}
	}
	require.NotZero(t, lucky)

	s := serve(t)
	s.engine.OtherSeeds = 2
	b := browser(t, s.URL())
	b.Do(fmt.Sprintf(`mqsimPlay.open(undefined, {yaml: %q})`, fmt.Sprintf(lossBySeed, lucky)))
	require.False(t, b.has("#seeds"), "other seeds wait for the end of the playback")
	b.Do(`mqsimPlay.seek(Infinity)`)
	b.await("#seeds .loss")
	require.Regexp(t, `RabbitMQ: Over 3 seeds: .*lost 0–\d+.* lost \([12] of 3 seeds\), most with --seed \d+\. Cause: `, b.texts("#seeds"))
	require.Regexp(t, `RabbitMQ: .*writes and reads did not recover`, b.texts(".block summary"), "the block of the report")
	require.Equal(t, "none lost with this seed", b.texts(".c-kept"), "not green: writes do not recover")
	require.Empty(t, b.Do(`mqsimPlay.errors().join()`))
	require.Empty(t, b.Complaints)
}

func TestOtherSeedsNameNoMetricByItsKey(t *testing.T) {
	entry, _, _ := scenarios.Find("two-transactions") // it expects e2e_max, which varies
	sc, problems := scenarios.Load(entry.File, entry.Data)
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, OtherSeeds: 9})
	require.NoError(t, err)
	line := report.FindingsOfSeeds(f)[0].Lines[0].En
	require.Contains(t, line, "read downtime")
	require.NotContains(t, line, "e2e_max")
}
