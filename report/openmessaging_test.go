package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// TestOpenMessagingSamplesTenSeconds: its charts put the n-th entry of every list at 10 n seconds.
func TestOpenMessagingSamplesTenSeconds(t *testing.T) {
	steps := func(n int64) []int64 {
		list := make([]int64, 150) // of 100 ms
		for i := range list {
			list[i] = n
		}
		return list
	}
	some := result.Spread{P95: result.Seconds[int64](3_000_000), P99: result.Seconds[int64](4_000_000)}
	r := &result.Result{Series: &result.Series{
		Step: result.Seconds[int64](100_000_000), Due: steps(5), Acked: steps(4), Rejected: steps(1), Unknown: steps(0), Delivered: steps(4), Lag: steps(2),
		Latencies: []result.Latencies{{Write: some, Read: some}, {Write: result.Spread{P99: result.Never}, Read: some}},
	}}
	got := testResultOf(r)
	require.Equal(t, numbers{result.Int(40), result.Int(40)}, got.PublishRate)
	require.Equal(t, numbers{result.Int(10), result.Int(10)}, got.PublishErrorRate)
	require.Equal(t, []int64{2, 2}, got.Backlog)
	require.Equal(t, numbers{result.Int(4), 0}, got.Publish99s)
	require.Equal(t, numbers{result.Int(3), result.Int(3)}, got.E2E95s)
	require.Equal(t, numbers{0, 0}, got.Delay99s)

	r.Series.Latencies = nil // as an earlier build saved it
	r.Series.P50, r.Series.P99 = make([]result.Number, 150), make([]result.Number, 150)
	r.Series.P99[120] = result.Seconds[int64](9_000_000)
	require.Equal(t, numbers{0, result.Int(9)}, testResultOf(r).Publish99s)
}
