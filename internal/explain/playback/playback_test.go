package playback

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// countsOf reads a sequence of tenths of a second: '.' nothing, 'd' due, 'a' acked, 'r' refused, '!' there is no leader, 'x' acked and
// then there is no leader, 'w' acked and then many are due.
func countsOf(text string) (list []counts) {
	for _, c := range text {
		list = append(list, map[rune]counts{'.': {}, 'd': {due: 1}, 'a': {due: 1, acked: 1}, 'r': {due: 1, failed: 1}, '!': {leaderless: true}, 'x': {due: 1, acked: 1, leaderless: true},
			'w': {due: 100, acked: 1}}[c])
	}
	return list
}

func TestFindOutages(t *testing.T) {
	open := result.Never
	for _, x := range []struct {
		why, counts string
		waits       bool
		want        [][2]result.Number
	}{
		{"it works", "aaaaaaaaaa", false, nil},
		{"nothing is sent", "aaa..........", false, nil},
		{"a pause of the application", "aaa..........aaa", false, nil},
		{"the first message waits for its topic", "ddddddddaaa", false, nil},
		{"libraries say afterwards that messages waited", "aaadddddddaaa", false, [][2]result.Number{{300_000, 1_000_000}}},
		{"one message, long ago", "aa.d.......a", false, [][2]result.Number{{300_000, 1_100_000}}},
		{"one batch has all that waited, and the time of its first message", "aaw.......a", false, [][2]result.Number{{200_000, 1_000_000}}},
		{"an answer comes in the next tenth, and then nothing is sent", "aawa.......a", false, nil},
		{"too short", "aaaddddaaa", false, nil},
		{"it lasts, since a client waits", "aaad.......", true, [][2]result.Number{{300_000, open}}},
		{"it lasts, since there is no leader", "aax!!!!!!!", false, [][2]result.Number{{200_000, open}}},
		{"a leader is back, and nothing was sent", "aax!!!!!!!....", false, nil},
		{"all is refused", "aarrrrrrrr", false, [][2]result.Number{{200_000, open}}},
		{"twice", "aaddddddaaadddddda", false, [][2]result.Number{{200_000, 800_000}, {1_100_000, 1_700_000}}},
	} {
		var got [][2]result.Number
		for _, o := range findOutages(countsOf(x.counts), 0, x.waits) {
			require.Equal(t, o.To.IsNever(), o.Open)
			got = append(got, [2]result.Number{o.From, o.To})
		}
		require.Equal(t, x.want, got, x.why)
	}
}

// A counter stays constant between two bursts, and ends with the exact count.
func TestAccumulate(t *testing.T) {
	at := func(ms, n int64) [2]result.Number { return [2]result.Number{result.Ratio(ms, 1000), result.Int(n)} }
	got := accumulate([]sim.Time{5 * sim.Second, sim.Second, 1010 * sim.Millisecond, 1020 * sim.Millisecond})
	require.Equal(t, [][2]result.Number{at(1000, 0), at(1000, 1), at(1020, 3), at(5000, 3), at(5000, 4)}, got)
}
