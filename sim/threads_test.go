package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestThreadWorksInOrderAndWakesOnce(t *testing.T) {
	p := startOn(HostSpec{Cores: 4}).p
	p.W.K.Run(Second)
	thread := p.Thread("io")
	require.Equal(t, Second+WakeUp+Millisecond, thread.Do(Second, Millisecond))
	require.Equal(t, Second+WakeUp+3*Millisecond, thread.Do(Second, 2*Millisecond))

	p.W.K.Run(Second + WakeUp + 2*Millisecond)
	require.Equal(t, []Time{2 * Millisecond}, p.Host.Pools()[0].Busy)
	p.Service.Kill()
	p.W.K.Run(Minute)
	require.Equal(t, []Time{2 * Millisecond}, p.Host.Pools()[0].Busy, "booked work ends with the process")
}

func TestThreadDoesNotIdleForLaterWork(t *testing.T) {
	p := startOn(HostSpec{Cores: 4}).p
	thread := p.Thread("io")
	require.Equal(t, Second+WakeUp+Millisecond, thread.Do(Second, Millisecond))
	require.Equal(t, 2*Millisecond, thread.Do(0, Millisecond))
}

func TestOnlyAThreadThatWakesForLittleWorkPaysForParking(t *testing.T) {
	for name, c := range map[string]struct {
		varies           bool
		others, own, pay Time
	}{
		"idle": {varies: true, pay: 30 * Microsecond}, "exact": {},
		"awake": {varies: true, own: Millisecond}, "beside a backlog": {varies: true, others: Second},
	} {
		p := startOn(HostSpec{Cores: 1}).p
		p.W.K.Run(Second)
		thread := p.Thread("io")
		p.Background(c.others)
		if c.own > 0 {
			thread.Do(Second, c.own)
		}
		p.ParkCost = 30 * Microsecond
		if c.varies {
			p.W.Vary()
		}

		thread.Do(Second, 10*Microsecond)
		require.Equal(t, c.others+c.own+10*Microsecond+c.pay, p.Host.CPU.Busy(), name)
	}
}

func TestInterleavedWorkPassesABacklogAndDelaysIt(t *testing.T) {
	thread := startOn(HostSpec{Cores: 4}).p.Thread("selector")
	thread.Do(0, Second)
	require.Equal(t, timeSlice+Millisecond, thread.Interleave(0, Millisecond))
	require.Equal(t, Second+2*Millisecond, thread.Do(0, Millisecond))
}

func TestPoolIsBoundByItsThreadsAndByTheCores(t *testing.T) {
	for _, c := range []struct{ threads, cores, parallel int }{{1, 8, 1}, {4, 8, 4}, {8, 2, 2}} {
		pool, end := startOn(HostSpec{Cores: c.cores}).p.Pool(PoolSpec{Name: "handler"}, c.threads), Time(0)
		for range 400 {
			end = max(end, pool.Next().Do(0, Millisecond))
		}
		require.Equal(t, Time(400/c.parallel)*Millisecond, end, "%+v", c)
	}
}

func TestLaneWaitsForWorkThatBeginsLater(t *testing.T) {
	b := startOn(HostSpec{Cores: 4})
	b.p.WorkFrom(5*Millisecond, 0, Millisecond, 1, 0)
	b.p.Work(0, Millisecond, 2, 0)
	b.p.W.K.Run(Second)
	require.Equal(t, []string{"6ms timer 1 0", "7ms timer 2 0"}, b.log)
	require.Equal(t, 2*Millisecond, slices.Collect(b.p.Host.Lanes())[0].Busy)
}
