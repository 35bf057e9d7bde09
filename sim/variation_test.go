package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// variedPair returns a pair whose world varies with a seed.
func variedPair(t *testing.T, seed uint64) *netPair {
	x := newPair(t)
	x.w.Seed = seed
	x.w.Vary()
	return x
}

// distinct returns the different values that a measurement has over 30 seeds, in order.
func distinct[T int | Time | string](t *testing.T, measure func(x *netPair) T) []T {
	var values []T
	for seed := range uint64(30) {
		values = append(values, measure(variedPair(t, seed)))
	}
	slices.Sort(values)
	return slices.Compact(values)
}

func TestAServersTimersAreSlightlyLateAndKeepTheirOrder(t *testing.T) {
	delays := distinct(t, func(x *netPair) Time {
		due := x.w.Now() + Second
		for d := Time(0); d < 2*timerSlack; d += Millisecond {
			require.LessOrEqual(t, x.srv.p.firesAt(due+d), x.srv.p.firesAt(due+d+Millisecond))
		}
		require.Equal(t, x.w.Now()+Millisecond, x.srv.p.firesAt(x.w.Now()+Millisecond), "a short timer")
		return x.srv.p.firesAt(due) - due
	})
	require.Greater(t, len(delays), 20)
	require.GreaterOrEqual(t, delays[0], Time(0))
	require.Less(t, slices.Max(delays), timerSlack)
}

func TestTimersAndInputRaceWhenAProcessResumes(t *testing.T) {
	firsts := distinct(t, func(x *netPair) string {
		x.srv.p.After(500*Millisecond, 1, 0)
		x.sb.Pause()
		x.c.Send("heartbeat", 10)
		x.w.K.Run(Second)
		x.sb.Resume()
		x.w.K.Run(2 * Second)
		require.Len(t, x.srv.log, 2)
		return x.srv.log[0]
	})
	require.Equal(t, []string{"1s got heartbeat", "1s timer 1 0"}, firsts)
}

// Real sockets sent their seventh retransmission after 26 to 33 s.
func TestTheFirstRetransmissionTimeoutIsDrawnForEachConnection(t *testing.T) {
	sevenths := distinct(t, func(x *netPair) Time { return nextRetransmission(0, x.c.firstTimeout(), 20*Second) })
	require.InDelta(t, float64(26*Second), float64(sevenths[0]), float64(Second))
	require.InDelta(t, float64(33*Second), float64(slices.Max(sevenths)), float64(Second))
}

func TestBufferSizesAreDrawnOnceForEachConnection(t *testing.T) {
	sizes := distinct(t, func(x *netPair) int {
		require.Equal(t, x.c.Between(1000, 2000), x.c.Between(1000, 2000))
		return x.c.Between(1000, 2000)
	})
	require.InDelta(t, 1100, sizes[0], 100)
	require.InDelta(t, 1900, slices.Max(sizes), 100)
}

func TestALoneMessageTakesLongerThanOneOfMany(t *testing.T) {
	x := variedPair(t, 1)
	require.Equal(t, Millisecond, x.c.LoneDelay(Millisecond))
	require.Zero(t, x.c.LoneDelay(Millisecond))
	x.w.K.Run(x.w.Now() + loneGap/4)
	require.Equal(t, Millisecond/4, x.c.LoneDelay(Millisecond))
}

func TestAWorldThatDoesNotVaryIsExact(t *testing.T) {
	x := newPair(t)
	require.Equal(t, Second, x.srv.p.firesAt(Second))
	require.Equal(t, 200*Millisecond, x.c.firstTimeout())
	require.Equal(t, 1500, x.c.Between(1000, 2000))
	require.Zero(t, x.c.LoneDelay(Millisecond))
}

func TestANewProcessWaitsForTheRuntimeOfTheOldOne(t *testing.T) {
	x := newPair(t)
	x.sb.Exit = Range{Min: 2 * Second, Max: 2 * Second}
	x.sb.Stop()
	x.w.K.Run(Second)
	x.sb.Start()
	x.w.K.Run(2 * Second)
	require.Nil(t, x.sb.Program())
	x.w.K.Run(2010 * Millisecond)
	require.NotNil(t, x.sb.Program())
}
