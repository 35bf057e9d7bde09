package advice

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

func TestShorterDetectorIsTriedWithAPause(t *testing.T) {
	const timeout, acks = "broker.timeout=6", "producer.acks=all"
	shorter := models.Mitigation(models.AgainstDowntime, "", timeout).Detecting(6 * sim.Second)
	guarded := shorter.Accompanied(models.Mitigation(models.AgainstLoss, "", acks))
	withoutAcks := func(set []string) bool { return slices.Contains(set, timeout) && !slices.Contains(set, acks) }

	for name, c := range map[string]struct {
		cure  models.Cure
		loses func(set []string) bool
		want  []string
	}{
		"no loss":                {guarded, func([]string) bool { return false }, []string{"." + timeout}},
		"a loss that is not new": {guarded, func([]string) bool { return true }, []string{"." + timeout}},
		"a new loss":             {shorter, withoutAcks, nil},
		"a companion helps":      {guarded, withoutAcks, []string{"." + timeout, "." + acks}},
		"a companion is no help": {guarded, func(set []string) bool { return len(set) > 0 }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			down := func(seconds int64) *result.Result {
				return &result.Result{Verdict: result.Pass, Metrics: result.Metrics{"write_downtime": result.Int(seconds)}}
			}
			var got []string

			for _, a := range Find(Subject{
				Result: down(20), Mitigations: []models.Cure{c.cure}, Changes: func([]string) bool { return true },
				Run: func(trial Trial) *result.Result { return down(map[bool]int64{true: 20, false: 6}[len(trial.Set) == 0]) },
				LosesInPause: func(set []string, length sim.Time, _ uint64) bool {
					require.Equal(t, 8*sim.Second, length)
					return c.loses(set)
				},
			}, false) {
				got = append(got, a.Set...)
			}

			require.Equal(t, c.want, got)
		})
	}
}
