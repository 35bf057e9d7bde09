package main

import (
	"context"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/cmd/internal/verify/install"
	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
)

// TestCells compares today's models with the real runs of the comparison. Exactly the cells of differs.yaml do not agree.
func TestCells(t *testing.T) {
	const sample = 19 // unless the test is exhaustive
	cells, err := loadCells(cellsDir, slices.Concat(failures, furtherCases))
	require.NoError(t, err)
	differences, err := readDifferences()
	require.NoError(t, err)

	for i, c := range slices.DeleteFunc(cells, func(c *cell) bool { return len(c.listConclusive()) == 0 }) {
		listed := differences[c.name()]
		delete(differences, c.name())

		t.Run(c.name(), func(t *testing.T) {
			t.Parallel()
			ran := c.runs[0].Systems[0]
			plan, err := c.plan(verify.Options{Homes: []install.Distribution{{Model: ran.Model, Version: ran.Version}}})
			require.NoError(t, err)
			for _, r := range c.runs {
				require.Equal(t, r.Systems[0].Digest, plan.Report().Systems[0].Digest, "the case has changed, so its real runs no longer apply")
			}
			require.Equal(t, listed.findWorst() != agrees, listed.Reason != "", "a difference needs its reason")

			// A cell that is not listed is published as agreeing, so any other is always checked.
			if i%sample != 0 && listed.Reason == "" && c.runs[0].Table.judge(c.listConclusive()...) == (standing{}) {
				testflag.Campaign(t)
			}
			testflag.OneIn(t, 6)
			today, err := c.predict(t.Context(), verify.DefaultSeeds())
			require.NoError(t, err)
			if listed.Downtime == notCompared {
				require.True(t, c.runs[0].Systems[0].Real.Metrics.HasEarlierMeasure())
				listed.Downtime = differs
			}
			require.Equal(t, listed.standing, today.judge(c.listConclusive()...))
		})
	}
	require.Empty(t, differences, "these cells have no real run")
}

func TestCellsResumeAndRepeatOnlyWhatIsInDoubt(t *testing.T) {
	const agreeing, losing, failing = "rabbitmq-quorum", "rocketmq-sync-2m2s", "kafka-fsync"
	var ran []string
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()

	c := campaign{store: t.TempDir(), logs: t.TempDir(), options: verify.Options{Seeds: []uint64{1}, Cache: install.Cache(t.TempDir())}}
	c.run = func(ctx context.Context, p *verify.Plan) (*verify.Report, error) {
		r := p.Report()
		s := r.Systems[0]
		ran = append(ran, s.Name)
		if len(ran) == 2 {
			interrupt()
		}

		s.Verdict = verify.Agrees
		switch s.Name {
		case failing:
			s.Verdict = verify.Inconclusive
		case losing:
			s.Real = &realrun.Outcome{Result: &result.Result{Harms: []result.Harm{{Kind: result.HarmLost, Count: 1}}}}
			s.Real.History.History = &workload.History{}
		}
		return r, ctx.Err()
	}

	play := func(ctx context.Context, least int) (cells []*cell, left int) {
		cells, err := loadCells(c.store, []string{"destroyed/" + losing, "destroyed/" + agreeing, "destroyed/" + failing, "destroyed/" + agreeing})
		require.NoError(t, err)
		rest, err := c.playCells(ctx, cells, least)
		require.NoError(t, err)
		return cells, len(rest)
	}

	_, left := play(ctx, 1)
	require.Equal(t, 3, left)
	cells, left := play(t.Context(), 1)
	require.Equal(t, 1, left, "a cell without a conclusive run is not done")
	require.Equal(t, []string{losing, agreeing, agreeing, failing, failing, failing, losing, losing}, ran)
	require.Equal(t, cellScore{ran: 2, agreeing: 1, unpredictedLosses: 1}, scoreCells(cells))

	ran = []string{"", ""} // past the interruption
	play(t.Context(), 2)
	require.Equal(t, []string{failing, failing, failing, agreeing}, ran[2:])
}

func TestAnUnknownCellIsRefused(t *testing.T) {
	_, err := loadCells(t.TempDir(), []string{"crush"})
	require.ErrorContains(t, err, `no case "crush"`)
	_, err = loadCells(t.TempDir(), []string{"crash/kafka"})
	require.ErrorContains(t, err, `no setup "kafka"`)
}
