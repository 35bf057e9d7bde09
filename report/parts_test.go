package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

func ms(n int64) result.Number { return result.Seconds(n * millis) }

func TestSpan(t *testing.T) {
	for _, c := range []struct {
		n    result.Number
		want string
	}{
		{0, "0 ms"}, {ms(420), "420 ms"}, {result.Seconds[int64](250_000), "0.25 ms"}, {result.Seconds[int64](4_200_000), "4.2 ms"},
		{ms(1000), "1.0 s"}, {ms(14_200), "14.2 s"}, {ms(153_400), "153 s"}, {result.Never, "∞"},
	} {
		require.Equal(t, c.want, released(span(c.n)))
	}
	st := newStyle(Options{})
	require.Equal(t, "13.1–16.8 s", released(between(st, ms(13_100), ms(16_800))))
	require.Equal(t, "0–420 ms", released(between(st, 0, ms(420))))
	require.Equal(t, "420 ms–3.2 s", released(between(st, ms(420), ms(3200))))
	require.Equal(t, "2.0 s–∞", released(between(st, ms(2000), result.Never)))
}

func TestPercentIsNeverRoundedUpToAll(t *testing.T) {
	require.Equal(t, "100", percent(result.Int(100), 1))
	require.Equal(t, "99.97", percent(result.Ratio(9997, 100), 1))
	require.Equal(t, "99.99", percent(result.Ratio(999_999, 10_000), 1))
	require.Equal(t, "43", percent(result.Ratio(4319, 100), 0))
	require.Equal(t, "75.6", percent(result.Ratio(7556, 100), 1))
}

func systemWith(name string, outages ...int64) *system {
	y := &system{name: name}
	for i, o := range outages {
		y.runs = append(y.runs, &result.Result{System: name, Seed: uint64(i), Verdict: result.Pass,
			Metrics: result.Metrics{"write_downtime": ms(o)}})
	}
	return y
}

func TestClustersAreSeparateOnlyIfRangesDoNotTouch(t *testing.T) {
	got := clusters([]*system{
		systemWith("d", 500, 600), systemWith("a", 100, 200), systemWith("b", 200, 300), systemWith("c", 301, 310), systemWith("e", 250),
	})
	var names []string
	for _, c := range got {
		names = append(names, strings.Join(c.names, "+"))
	}
	require.Equal(t, []string{"a+b+e", "c", "d"}, names, "equal ends touch")
	require.Equal(t, ms(300), got[0].max)
}

// With one seed the report tells a history; it never says that a system is faster.
func TestOneSeedDoesNotGeneralise(t *testing.T) {
	for _, f := range []*result.File{crash(), crashSeeds()} {
		text := string(render(t, "table", f, Options{}))
		for _, word := range []string{"faster", "slower", "better", "always"} {
			require.NotContains(t, text, word)
		}
	}
}

func TestSeedList(t *testing.T) {
	require.Equal(t, "1..3,7,9..10", seedList([]uint64{1, 2, 3, 7, 9, 10}))
}
