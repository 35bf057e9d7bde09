package advice

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// findOnTenSeeds searches a run with seed 1 and nine others. The mitigation cures all seeds but the last, where it gives last.
func findOnTenSeeds(before, last figures) []result.Advice {
	return Find(Subject{
		Result: resultOf(before), OtherSeeds: []uint64{2, 3, 4, 5, 6, 7, 8, 9, 10},
		Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstFailure}}, Changes: func([]string) bool { return true },
		Run: func(t Trial) *result.Result {
			switch {
			case t.Set == nil:
				return resultOf(before)
			case t.Seed == 10:
				return resultOf(last)
			}
			return resultOf(figures{})
		},
	}, false)
}

func TestAFixIsJudgedOnAllSeedsOfTheReport(t *testing.T) {
	down := figures{"write_downtime": 30}
	list := findOnTenSeeds(down, figures{"write_downtime": 28})
	require.Len(t, list, 1)
	require.Len(t, list[0].Seeds, 10)
	require.Equal(t, result.Int(28), list[0].Worst, "the seed that gains nothing is told")

	require.Empty(t, findOnTenSeeds(down, figures{"lost": 1}), "one seed pays with a loss")
	require.Empty(t, findOnTenSeeds(down, figures{"write_downtime": 250}), "one seed outweighs the others")
	require.Empty(t, findOnTenSeeds(figures{"lost": 10}, figures{"lost": 20}), "a fifth of the loss remains")
}

func TestScreeningTakesTheSeedsWithMostOfTheProblem(t *testing.T) {
	for _, c := range []struct{ others, want []uint64 }{
		{nil, []uint64{1, 2, 3}}, {[]uint64{2}, []uint64{1, 2, 3}}, {[]uint64{2, 7, 4}, []uint64{1, 7, 4}},
	} {
		s := search{trials: map[trialKey]*result.Result{}, Subject: Subject{
			Result: resultOf(nil), OtherSeeds: c.others, Run: func(t Trial) *result.Result { return resultOf(figures{"lost": int64(t.Seed)}) },
		}}
		require.Equal(t, c.want, s.screening(outcomeOf("lost")))
	}
}

// Seed 5 has a harm anyway. A fix may move it to another seed, but not to most.
func TestAHarmThatMovesBetweenSeedsIsNotBlamedOnAFix(t *testing.T) {
	for harm, size := range (figures{"skipped": 5, "read_downtime": 25}) {
		find := func(harmedWithFix ...uint64) []result.Advice {
			return Find(Subject{
				Result: resultOf(figures{"write_downtime": 30}), OtherSeeds: []uint64{2, 3, 4, 5},
				Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstDowntime}}, Changes: func([]string) bool { return true },
				Run: func(t Trial) *result.Result {
					f := figures{}
					if t.Set == nil {
						f["write_downtime"] = 30
					}
					if (t.Set == nil && t.Seed == 5) || (t.Set != nil && slices.Contains(harmedWithFix, t.Seed)) {
						f[harm] = size
					}
					return resultOf(f)
				},
			}, false)
		}
		require.Len(t, find(1), 1, harm)
		require.Empty(t, find(1, 2, 3, 4, 5), harm)
	}
}

func TestWhatRemainsIsToldWithItsWorstSeed(t *testing.T) {
	subject := Subject{
		Result: resultOf(figures{"lost": 1, "write_downtime": 30}), OtherSeeds: []uint64{2, 3, 4},
		Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstDowntime}}, Changes: func([]string) bool { return true },
		Run: func(t Trial) *result.Result {
			if t.Set == nil {
				return resultOf(figures{"lost": 1, "write_downtime": 30})
			}
			return resultOf(figures{"lost": int64(t.Seed / 4)})
		},
	}
	list := Find(subject, false)
	require.Len(t, list, 1)
	require.Equal(t, []result.Change{{Metric: "lost", Before: result.Int(1), After: result.Int(1), Better: -1, Seed: 4}}, list[0].Remains)

	subject.Only = []impact.Figure{impact.FigureOf(result.HarmLost)}
	require.Empty(t, Find(subject, false))
}

func TestACostHoldsOverTheSeeds(t *testing.T) {
	confirmed := func(duplicates ...[2]int64) bool {
		var runs pairs
		for _, n := range duplicates {
			runs = append(runs, pair{before: resultOf(figures{"duplicates": n[0]}), after: resultOf(figures{"duplicates": n[1]})})
		}
		costs, _ := runs.sideEffects(outcomeOf("lost"), func(string) bool { return false })
		return len(costs) > 0
	}
	require.True(t, confirmed([2]int64{48, 355}, [2]int64{0, 0}, [2]int64{10, 90}))
	require.False(t, confirmed([2]int64{48, 355}, [2]int64{0, 0}, [2]int64{1031, 90}))
}

func TestSeedWithoutTheDowntimeDoesNotScreenItsFix(t *testing.T) {
	down := func(seconds int64) *result.Result {
		return &result.Result{Seed: 1, Verdict: result.Pass, Metrics: result.Metrics{"read_downtime": result.Int(seconds)}}
	}
	before := map[uint64]int64{1: 22, 2: 26, 3: 0, 4: 21}

	found := Find(Subject{
		Result: down(22), Mitigations: []models.Cure{models.Mitigation(models.AgainstReads, "", "consumer.poll=5")},
		Changes: func([]string) bool { return true },
		Run: func(trial Trial) *result.Result {
			if len(trial.Set) > 0 {
				return down(2)
			}
			return down(before[trial.Seed])
		},
	}, false)

	require.Len(t, found, 1)
}
