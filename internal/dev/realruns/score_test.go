package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func TestScoreGivesAWideRangeNoCredit(t *testing.T) {
	figure := func(metric string, real, median, naive int64, wide bool) estimate {
		return estimate{metric, result.Int(real), result.Int(median), result.Int(naive), true, wide}
	}
	text := score(3, []estimate{
		figure("write_downtime", 10, 11, 30, false), figure("write_downtime", 20, 24, 20, false), figure("write_downtime", 30, 5, 15, true),
		figure("lost", 0, 7, 100, true),
	})
	require.Contains(t, text, "| write downtime | 3 | 20 % | 2 (66 %) | 1 | 50 % | 1 | 3 | 1 |")
	require.Contains(t, text, "| lost messages | 1 | over 100 % | 0 (0 %) | 1 |")
	require.Contains(t, text, "right in 2 of 3 runs. Losses predicted and real: 0; only predicted: 1; only real: 0.")
}
