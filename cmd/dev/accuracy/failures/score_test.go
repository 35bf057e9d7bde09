package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/result"
)

func figure(metric string, actual int64, seeds ...int64) estimate {
	e := estimate{metric: metric, real: result.Int(actual)}
	for _, value := range seeds {
		e.seeds = append(e.seeds, result.Int(value))
	}
	return e
}

func TestSurprises(t *testing.T) {
	for name, c := range map[string]struct {
		figure   estimate
		surprise bool
	}{
		"within a tenth of the range": {figure("write_downtime", 22, 10, 20), false},
		"beyond that":                 {figure("write_downtime", 23, 10, 20), true},
		"below the range":             {figure("write_downtime", 8, 10, 20), true},
		"five messages more":          {figure("failed_sends", 5, 0, 0), false},
		"a loss that no seed has":     {figure("lost", 1, 0, 0), true},
		"no loss where all have one":  {figure("lost", 0, 1, 2), true},
		"a loss that one seed has":    {figure("lost", 3, 0, 1), false},
		"a skip that no seed has":     {figure("skipped", 1, 0, 0), true},
		"duplicates that all have":    {figure("duplicates", 0, 50, 90), true},
		"duplicates that some have":   {figure("duplicates", 0, 0, 90), false},
		"more duplicates":             {figure("duplicates", 120, 50, 90), true},
	} {
		require.Equal(t, c.surprise, c.figure.surprise(), name)
	}
}

func TestAWideRangeLowersTheCeiling(t *testing.T) {
	narrow := []comparison{{figure("write_downtime", 10, 10, 10, 11, 11)}}
	wide := []comparison{{figure("write_downtime", 10, 1, 5, 10, 30)}}
	require.Equal(t, "| narrow | **1 of 1** | 100 % | 1 of 1 | 100 % | 100 % |\n", scoreRow("narrow", narrow))
	require.Equal(t, "| wide | **1 of 1** | 50 % | 1 of 1 | 100 % | 0 % |\n", scoreRow("wide", wide))
}

func TestAPowerLossIsScoredByWhetherAnythingIsLost(t *testing.T) {
	afterPowerLoss := func(actual int64, seeds ...int64) comparison {
		e := figure("lost", actual, seeds...)
		return compare(&verify.Prediction{Figures: []verify.Figure{{Metric: e.metric, Predicted: e.seeds, AnyOrNone: true}}}, result.Metrics{e.metric: e.real})
	}
	require.True(t, afterPowerLoss(0, 100, 500).surprises())
	require.True(t, afterPowerLoss(1, 0, 0).surprises())

	runs := []comparison{afterPowerLoss(3, 100, 500), afterPowerLoss(900, 100, 500)}
	require.Equal(t, tally{runs: 2, calm: 2, lossRight: 2}, count(runs, ""))
	require.Equal(t, tally{runs: 4, calm: 4, lossRight: 4}, count(perfect(runs), ""))
}
