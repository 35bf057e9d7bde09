package advice

import (
	"testing"

	"github.com/stretchr/testify/require"
)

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
