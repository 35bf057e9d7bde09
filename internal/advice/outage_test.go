package advice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

func TestTheOutageGetsAFixBesideThatOfTheLoss(t *testing.T) {
	find := func(downtime, withLossFix int64) (found []string) {
		run := func(t Trial) *result.Result {
			lost, down := int64(9), downtime
			if slices.Contains(t.Set, "safe=1") {
				lost, down = 0, withLossFix
			} else if slices.Contains(t.Set, "fast=1") {
				down = 0
			}

			r := resultOf(figures{"lost": lost, "write_downtime": down})
			r.Ledger, r.Harms = &result.Ledger{}, []result.Harm{{Kind: result.HarmLost, Count: lost}}
			r.Incidents = []result.Incident{{Side: result.WriteSide, Kind: result.Down, To: result.Int(down)}}
			r.EventsTotal = quickEvents / 6 // the search for the loss spends most of its budget
			return r
		}

		for _, a := range Find(Subject{
			Result: run(Trial{Seed: 1}), Run: run, Changes: func([]string) bool { return true },
			Mitigations: []models.Cure{{Set: []string{"safe=1"}, Against: models.AgainstLoss}, {Set: []string{"fast=1"}, Against: models.AgainstWrites}},
		}, false) {
			found = append(found, a.For+": "+strings.Join(a.Set, " "))
		}
		return found
	}

	require.Equal(t, []string{"lost: x.safe=1", "write_downtime: x.fast=1"}, find(30, 28))
	require.Equal(t, []string{"lost: x.safe=1"}, find(30, 5), "one fix ends both")
	require.Equal(t, []string{"lost: x.safe=1"}, find(2, 2), "any failover takes that long")
}

func TestNoFixClearlyRaisesAWorseHarm(t *testing.T) {
	isAdvised := func(harm string, with int64) bool {
		run := func(t Trial) *result.Result {
			if t.Set == nil {
				return resultOf(figures{"write_downtime": 20, harm: 100})
			}
			return resultOf(figures{harm: with})
		}

		return len(Find(Subject{
			Result: run(Trial{}), Run: run, OtherSeeds: []uint64{2, 3, 4}, Changes: func([]string) bool { return true },
			Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstWrites}},
		}, false)) > 0
	}

	for _, harm := range []string{"lost", "skipped", "discarded", "read_lagging"} {
		require.True(t, isAdvised(harm, 110), harm)
		require.False(t, isAdvised(harm, 145), harm)
	}
}
