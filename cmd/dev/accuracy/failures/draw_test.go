package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestRandomScenariosCanRunForReal(t *testing.T) {
	runs := map[string]int{}
	for seed := range uint64(testflag.Size(126, 216)) {
		text := drawScenario(seed+1, 0)
		require.Equal(t, text, drawScenario(seed+1, 0))
		p, err := planText(text, verify.Options{Cache: install.Cache(t.TempDir())})
		require.NoError(t, err)
		system := p.Report().Systems[0]
		require.Empty(t, system.Withheld, text)
		if !splitSeeds.has(seed + 1) {
			runs[system.Model]++
		}
	}
	require.Equal(t, map[string]int{"kafka": runs["kafka"], "rocketmq": runs["kafka"] + 1, "rabbitmq": runs["kafka"] + 1}, runs) // 121 is Kafka's turn
}

func TestAThirdOfRandomScenariosPredictALoss(t *testing.T) {
	const sample = 36
	lossy := map[string]int{}
	for seed := range uint64(sample) {
		_, p, err := drawValid(t.Context(), seed+1, verify.Options{Cache: install.Cache(t.TempDir()), Seeds: []uint64{1}})
		require.NoError(t, err)
		if p.Runs[0].Metrics["lost"] > 0 {
			lossy[p.Runs[0].Model]++
		}
	}
	require.Len(t, lossy, len(kinds))
	require.InDelta(t, 0.4, float64(lossy["kafka"]+lossy["rocketmq"]+lossy["rabbitmq"])/sample, 0.12, "%v", lossy)
}

func TestAThirdOfRandomScenariosStopAServerGracefully(t *testing.T) {
	sample, graceful := 0, 0
	for seed := uint64(1); seed <= 216; seed++ {
		if splitSeeds.has(seed) {
			continue
		}
		sample++
		if text := drawScenario(seed, 0); strings.Contains(text, "action: stop") || strings.Contains(text, "do: restart") {
			graceful++
		}
	}
	require.InDelta(t, 1.0/3, float64(graceful)/float64(sample), 0.1)
}

func TestAThirdOfNewScenariosTestRecovery(t *testing.T) {
	const round = 18 // each mode once
	behind, repeated := 0, 0
	for seed := range uint64(round) {
		text, _, err := drawValid(t.Context(), firstRecoverySeed+seed, verify.Options{Cache: install.Cache(t.TempDir()), Seeds: []uint64{1}})
		require.NoError(t, err)
		behind += strings.Count(text, "selector: brokers, mode: all")
		repeated += strings.Count(text, "action: kill, selector: primary") / 3
	}

	require.Equal(t, round/6, behind)
	require.Equal(t, round/6, repeated)
}
