package advice

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

func TestCauseFirst(t *testing.T) {
	against := func(change string) models.Cure {
		return models.Cure{Set: []string{change}, Against: models.AgainstDowntime}
	}
	list := []models.Cure{
		against("brokers=6"), against("broker.timeout=90").Outlasting(), against("broker.timeout=3"), against("version=5"),
		against("durable=true").Given("x.gone"),
	}
	for want, why := range map[string]result.Reason{
		"broker.timeout=3": {Setting: "broker.timeout"},
		"brokers=6":        {Setting: "broker.timeout", Incidental: true},
		"version=5":        {Quirk: "defect"},
		"durable=true":     {Rule: "x.unnoticed", Because: "x.gone"},
	} {
		why.To = result.Int(30)
		r := &result.Result{
			Metrics:   result.Metrics{"write_downtime": why.To},
			Incidents: []result.Incident{{Side: result.WriteSide, Kind: result.Down, To: why.To, Reasons: []result.Reason{why}}},
		}
		ordered := CauseFirst(list, r)
		require.Equal(t, want, ordered[0].Set[0])
		require.ElementsMatch(t, list, ordered)
	}
}

func TestAPlanIsOnlyForWhatFixesLeave(t *testing.T) {
	const plan, fix = "brokers=3", "broker.timeout=3"
	for left, want := range map[int64][]string{0: {"x." + fix}, 10: {"x." + fix, "x." + plan}, 30: {"x." + plan}} {
		var advised []string
		for _, a := range Find(Subject{
			Result:      resultOf(figures{"write_downtime": 30}),
			Mitigations: []models.Cure{{Set: []string{plan}, Against: models.AgainstWrites}, {Set: []string{fix}, Against: models.AgainstWrites}},
			Changes:     func([]string) bool { return true },
			Run: func(t Trial) *result.Result {
				return resultOf(figures{"write_downtime": map[string]int64{"": 30, fix: left}[t.key().set]})
			},
		}, true) {
			advised = append(advised, a.Set...)
			require.Equal(t, a.Set[0] == "x."+plan, a.Plan != nil)
		}
		require.Equal(t, want, advised)
	}
}

func TestTheNumberOfConsumersFollowsFromThePartitions(t *testing.T) {
	for _, c := range []struct{ have, partitions, busy, want int }{
		{2, 6, 4, 6},  // one of five would still have two partitions
		{2, 12, 4, 6}, // two each
		{4, 6, 5, 6},  // a seventh would be idle
		{2, 3, 4, 5},  // it takes more partitions
		{2, 0, 4, 5},  // they share a queue
	} {
		require.Equal(t, c.want, countConsumers(c.have, c.partitions, int64(c.busy)*1_000_000), "%+v", c)
	}
}
