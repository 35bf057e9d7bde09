package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// looper is a program whose lanes each begin new work as soon as the last has ended.
type looper struct {
	probe
	costs, done []Time // by lane
}

func (l *looper) Timer(_ uint16, lane uint32) {
	l.done[lane] += l.costs[lane]
	l.p.Work(int(lane), l.costs[lane], 1, lane)
}

// loop returns the CPU time that such lanes get in ten seconds.
func loop(spec HostSpec, prepare func(*Proc), costs ...Time) *looper {
	w, l := NewWorld(1, NetSpec{}), &looper{costs: costs, done: make([]Time, len(costs))}
	w.AddHost("h", spec).Install("server", Range{}, func() Program { return l }).Start()
	w.K.Run(0)
	prepare(l.p)
	for lane, cost := range costs {
		l.p.Work(lane, cost, 1, uint32(lane))
	}
	w.K.Run(10 * Second)
	return l
}

func TestRunnableThreadsShareTheCoresEquallyAndGetNoMore(t *testing.T) {
	rnd := NewWorld(1, NetSpec{}).Rand("cases")
	for range 20 {
		spec := HostSpec{Cores: 1 + int(rnd.Below(8))}
		spec.CPULimit = int64(100 * (1 + rnd.Below(uint64(10*spec.Cores))))
		costs := make([]Time, 1+rnd.Below(12))
		for i := range costs {
			costs[i] = rnd.Range(200*Microsecond, 20*Millisecond)
		}

		l := loop(spec, func(*Proc) {}, costs...)
		each := min(10*Second, 10*Millisecond*Time(spec.CPULimit)/Time(len(costs)))
		for lane, done := range l.done {
			assert.InDelta(t, int64(each), int64(done), float64(quotaPeriod+2*costs[lane]), "%+v with %v", spec, costs)
		}
		assert.LessOrEqual(t, l.p.Host.CPUBusy(), 10*Second+100*Microsecond, "each step is rounded down to a nanosecond")
	}
}

func TestCarriersServeTheirLanesInTurn(t *testing.T) {
	l := loop(HostSpec{Cores: 1}, (*Proc).UseCarriers, Millisecond, 4*Millisecond)
	require.Equal(t, []Time{2 * Second, 8 * Second}, l.done)
}

func TestAThreadThatWakesWaitsForOneSliceAtMost(t *testing.T) {
	for backlog, want := range map[Time]Time{0: WakeUp, 100 * Microsecond: 100 * Microsecond, Second: timeSlice} {
		p := startOn(HostSpec{Cores: 1}).p
		p.W.K.Run(Second)
		p.Background(backlog)
		require.Equal(t, Second+want+20*Microsecond, p.Thread("io").Do(Second, 20*Microsecond), backlog)
	}
}

func TestALimitDoesNotSlowShortWork(t *testing.T) {
	for limit, long := range map[int64]Time{2100: Second, 500: 2*Second - quotaPeriod/2} {
		p := startOn(HostSpec{Cores: 3, CPULimit: limit}).p
		thread := p.Thread("io")
		require.Equal(t, Millisecond, thread.Do(0, Millisecond), limit)
		require.Equal(t, long, thread.Do(0, Second-Millisecond), limit)
	}
}

func TestTheWorkOfADeadProcessTakesNoCore(t *testing.T) {
	p := startOn(HostSpec{Cores: 1}).p
	p.Thread("io").Do(0, Minute)
	p.Work(0, Minute, 1, 0)
	p.W.K.Run(Second)
	require.Positive(t, p.Host.Load().CPU)

	p.Service.Kill()
	p.W.K.Run(2 * Second)
	require.Zero(t, p.Host.Load().CPU)
	require.Equal(t, Second, p.Host.CPUBusy())
}
