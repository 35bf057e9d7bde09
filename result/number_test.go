package result_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/mqsim/mqsim/result"
)

func TestNumberText(t *testing.T) {
	for _, c := range []struct {
		n    result.Number
		want string
	}{
		{result.Int(30000), "30000"},
		{result.Int(0), "0"},
		{result.Int(-7), "-7"},
		{result.Seconds[int64](14_200_000_000), "14.2"},
		{result.Seconds[int64](4_200_000), "0.0042"},
		{result.Seconds[int64](499), "0"},
		{result.Seconds[int64](500), "0.000001"},
		{result.Seconds[int64](-500), "-0.000001"},
		{result.Ratio(2, 3), "0.666667"},
		{result.Ratio(1, 0), "null"},
		{result.Percent(1, 3), "33.333333"},
		{result.PerSecond(29123, 58_000_000_000), "502.12069"},
		{result.Never, "null"},
		{result.Int(math.MaxInt64), "9223372036854.775807"},
	} {
		require.Equal(t, c.want, c.n.String())
	}
}

func TestNumberFixed(t *testing.T) {
	n := result.Seconds[int64](14_251_000_000)
	require.Equal(t, "14", n.Fixed(0))
	require.Equal(t, "14.3", n.Fixed(1))
	require.Equal(t, "14.251000", n.Fixed(6))
	require.Equal(t, "0.05", result.Seconds[int64](50_000_000).Fixed(2))
	require.Equal(t, "0.0", result.Seconds[int64](-49_000_000).Fixed(1), "no minus zero")
	require.Equal(t, "-0.05", result.Seconds[int64](-50_000_000).Fixed(2))
}

func TestParseNumberRejects(t *testing.T) {
	for _, s := range []string{"", "-", ".5", "5.", "1e3", "+1", "0x1", "1.2345678", "99999999999999", "NaN", "1 "} {
		_, err := result.ParseNumber(s)
		require.Error(t, err, "%q", s)
	}
}

func TestNumberRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := result.Number(rapid.Int64().Draw(t, "n"))
		back, err := result.ParseNumber(n.String())
		require.NoError(t, err)
		require.Equal(t, n, back)
	})
}

// A ratio computed in 128 bits is within half a millionth of the exact one.
func TestRatioIsRounded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		a := rapid.Int64Range(-1_000_000_000, 1_000_000_000).Draw(t, "a")
		b := rapid.Int64Range(1, 1_000_000).Draw(t, "b")
		error2 := 2 * (int64(result.Ratio(a, b))*b - a*int64(result.Int(1))) // twice the error, in units of 1/b
		require.True(t, -b <= error2 && error2 <= b, "%d/%d = %v", a, b, result.Ratio(a, b))
	})
}

func TestNeverIsAboveAll(t *testing.T) {
	require.Equal(t, 1, result.Never.Cmp(result.Int(math.MaxInt64)))
	require.Equal(t, -1, result.Int(5).Cmp(result.Never))
	require.Equal(t, 0, result.Never.Cmp(result.Never))
	require.Equal(t, -1, result.Int(1).Cmp(result.Int(2)))
}
