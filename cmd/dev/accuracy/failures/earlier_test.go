package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestAnEarlierRunIsComparedOnlyByWhatHasKeptItsMeaning(t *testing.T) {
	earlier := result.Metrics{"write_served": 1, "write_downtime": 4, "write_outage": 3, "writes_stopped": 2, "read_downtime": 5, "read_outage": 6,
		"delivery_downtime": 7, "deliveries_stopped": 8, "read_lagging": 9, "lost": 10}
	today := result.Metrics{"write_outage": 4, "writes_stopped": 2, "read_outage": 8, "reads_stopped": 8, "lost": 10}
	require.Equal(t, today, translateMetrics(earlier))

	today["write_downtime"] = 11
	require.Equal(t, today, translateMetrics(today))
}
