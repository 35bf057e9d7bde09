package advice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// adviseAmong returns the changes of the first advice, given the figures with each mitigation; "" has those without one.
func adviseAmong(runs map[string]figures, order ...string) []string {
	subject := Subject{
		Result: resultOf(runs[""]), Changes: func([]string) bool { return true }, Same: slices.Equal[[]string],
		Run: func(t Trial) *result.Result { return resultOf(runs[strings.Join(t.Set, " ")]) },
	}
	for _, set := range order {
		subject.Mitigations = append(subject.Mitigations, models.Cure{Set: strings.Fields(set), Against: models.AgainstDowntime})
	}

	if list := Find(subject, false); len(list) > 0 {
		return list[0].Set
	}
	return nil
}

func TestAMitigationOfBothSidesComesFirst(t *testing.T) {
	runs := map[string]figures{
		"":        {"write_downtime": 30, "delivery_downtime": 30},
		"a=1":     {"write_downtime": 10, "delivery_downtime": 30},
		"c=1":     {"write_downtime": 2, "delivery_downtime": 20},
		"a=1 b=1": {"write_downtime": 10, "delivery_downtime": 10},
	}
	require.Equal(t, []string{"x.a=1", "x.b=1"}, adviseAmong(runs, "a=1", "c=1", "a=1 b=1"))
	require.Equal(t, []string{"x.c=1"}, adviseAmong(runs, "a=1", "c=1"), "else the one that leaves the least")
}

func TestABriefStopGetsNoPlan(t *testing.T) {
	for length, want := range map[int64][]string{2: nil, 8: {"x.brokers=3"}} {
		require.Equal(t, want, adviseAmong(map[string]figures{"": {"write_downtime": length}, "brokers=3": {}}, "brokers=3"))
	}
	require.NotEmpty(t, adviseAmong(map[string]figures{"": {"write_downtime": 2}, "a=1": {}}, "a=1"), "a fix is cheap enough")
}
