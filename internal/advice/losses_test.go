package advice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// findForLosses searches a run with some harms, and returns "metric: changes" for each entry. isCured says which trials lack a harm.
func findForLosses(harms []result.HarmKind, mitigations []models.Cure, isCured func(result.HarmKind, Trial) bool) (found []string) {
	run := func(t Trial) *result.Result {
		r := resultOf(nil)
		for _, kind := range harms {
			if !isCured(kind, t) {
				r.Harms = append(r.Harms, result.Harm{Kind: kind, Count: 9})
				r.Metrics[strings.Replace(string(kind), "waiting", "skipped", 1)] = result.Int(9)
			}
		}
		return r
	}

	for _, a := range Find(Subject{
		Result: run(Trial{Seed: 1}), Mitigations: mitigations, OtherSeeds: []uint64{2, 3, 4}, Run: run,
		Safest:  []models.Cure{{Set: []string{"broker.a=1", "broker.b=1", "broker.c=1"}}, {Set: []string{"broker.a=1", "nodes=3"}}},
		Changes: func([]string) bool { return true }, Same: slices.Equal[[]string],
	}, false) {
		found = append(found, a.For+": "+strings.NewReplacer("x.", "", "broker.", "").Replace(strings.Join(a.Set, " ")))
	}
	return found
}

func TestTheSafestSettingsAreTheLastCandidate(t *testing.T) {
	lost := []result.HarmKind{result.HarmLost}
	needs := func(change string) func(result.HarmKind, Trial) bool {
		return func(_ result.HarmKind, t Trial) bool { return slices.Contains(t.Set, change) }
	}
	alone := []models.Cure{{Set: []string{"broker.c=1"}, Against: models.AgainstLoss}}

	require.Equal(t, []string{"lost: c=1"}, findForLosses(lost, alone, needs("broker.c=1")))
	require.Equal(t, []string{"lost: a=1 b=1"}, findForLosses(lost, alone, needs("broker.b=1")), "without what is not needed")
	require.Equal(t, []string{"lost: a=1 nodes=3"}, findForLosses(lost, alone, needs("nodes=3")), "with a migration only if the settings fail")
	require.Empty(t, findForLosses(lost, alone, needs("broker.d=1")))
	require.Empty(t, findForLosses([]result.HarmKind{result.HarmWaiting}, nil, needs("broker.b=1")), "unread messages are no loss")

	onlySeed4NeedsC := func(_ result.HarmKind, t Trial) bool {
		return slices.Contains(t.Set, "broker.c=1") || (len(t.Set) > 0 && t.Seed < 4)
	}
	require.Equal(t, []string{"lost: a=1 b=1 c=1"}, findForLosses(lost, nil, onlySeed4NeedsC))
}

func TestEachKindOfLossGetsASearch(t *testing.T) {
	harms := []result.HarmKind{result.HarmLost, result.HarmDiscarded}
	mitigations := []models.Cure{{Set: []string{"broker.p=1"}, Against: models.AgainstLoss}, {Set: []string{"broker.q=1"}, Against: models.AgainstLoss}}
	curedBy := func(lost, erased string) func(result.HarmKind, Trial) bool {
		return func(kind result.HarmKind, t Trial) bool {
			return slices.Contains(t.Set, map[result.HarmKind]string{result.HarmLost: lost, result.HarmDiscarded: erased}[kind])
		}
	}

	require.Equal(t, []string{"lost: p=1", "discarded: q=1"}, findForLosses(harms, mitigations, curedBy("broker.p=1", "broker.q=1")))
	require.Equal(t, []string{"lost: p=1"}, findForLosses(harms, mitigations, curedBy("broker.p=1", "broker.p=1")), "one fix removes both")
	require.Equal(t, []string{"discarded: q=1"}, findForLosses(harms[1:], mitigations, curedBy("", "broker.q=1")))
}

func TestAFixForAnOutageIsCreditedOnlyWithALossThatEverySeedHas(t *testing.T) {
	m, lost := models.Cure{Against: models.AgainstWrites}, outcomeOf("lost")
	runs := slices.Repeat(pairs{{before: resultOf(figures{"lost": 9}), after: resultOf(nil)}}, 10)
	require.True(t, runs.creditsOverall(m, lost))
	require.False(t, runs[:screeningSeeds].creditsOverall(m, lost), "too few seeds")

	runs[9].before = resultOf(nil)
	require.False(t, runs.creditsOverall(m, lost), "the loss comes and goes by chance")

	runs[9] = pair{before: runs[0].before, after: resultOf(figures{"lost": 1})}
	require.False(t, runs.creditsOverall(m, lost), "some of it remains")
}
