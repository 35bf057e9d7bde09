package gate

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestANewWayToCleanUpAllowsALoss(t *testing.T) {
	for _, c := range []struct {
		key, was, is string
		want         int
	}{
		{"kafka.broker.log.cleanup.policy", "delete", "compact", 1},
		{"streams.orders.cleanup.policy", "", "compact,delete", 1},
		{"streams.orders.cleanup.policy", "compact", "", 1},
		{"streams.orders.cleanup.policy", "compact,delete", "delete", 0},
		{"streams.orders.cleanup.policy", "compact,delete", "delete,compact", 0},
	} {
		comparison := &Comparison{}
		comparison.declineRisks(Run{Scenario: "shop", System: "kafka"}, []Difference{{Key: c.key, Base: c.was, New: c.is}}, nil, nil, nil)
		require.Equal(t, c.want, comparison.newLosses(), c)
	}
}
