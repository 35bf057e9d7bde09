package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

type namedProbe struct{ probe }

func (*namedProbe) LaneName(int) string { return "append" }

func startOn(spec HostSpec) *namedProbe {
	w, b := NewWorld(1, NetSpec{}), &namedProbe{}
	w.AddHost("h", spec).Install("server", Range{}, func() Program { return b }).Start()
	w.K.Run(0)
	return b
}

func TestBusyTimeIsTimeThatHasPassed(t *testing.T) {
	p := startOn(HostSpec{Cores: 4}).p
	p.Work(0, Second, 1, 0)
	p.Work(0, Second, 1, 0)
	p.W.K.Run(1200 * Millisecond)
	want := []LaneUse{{Service: p.Service, Name: "append", Busy: 1200 * Millisecond}}
	require.Equal(t, want, slices.Collect(p.Host.Lanes()))
	require.Equal(t, 300*Millisecond, p.Host.CPUBusy())

	p.Service.Kill()
	p.W.K.Run(5 * Second)
	require.Equal(t, want, slices.Collect(p.Host.Lanes()))
}

func TestCPUSpeedScalesWorkButNotWaiting(t *testing.T) {
	b := startOn(HostSpec{Cores: 1, CPUSpeed: 500})
	b.p.Work(0, Millisecond, 1, 0)
	b.p.W.K.Run(Second)
	require.Equal(t, []string{"2ms timer 1 0"}, b.log)

	b.p.Compute(10 * Millisecond)
	b.p.Charge(Millisecond)
	require.Equal(t, 21*Millisecond, b.p.Charged())
	require.Equal(t, 22*Millisecond, b.p.Host.CPUBusy())
}

func TestContentionFollowsAmdahlsLaw(t *testing.T) {
	for _, cores := range []int{1, 4, 16} {
		b := startOn(HostSpec{Cores: cores})
		b.p.Contention = 200
		for range 5000 {
			b.p.Work(-1, Millisecond, 1, 0)
		}
		b.p.W.K.Run(Second)
		require.InEpsilon(t, 1000/(0.2+0.8/float64(cores)), len(b.log), 0.01)
	}
}

func TestBlockedThreadKeepsNoCore(t *testing.T) {
	b := startOn(HostSpec{Cores: 1})
	b.p.laneAt(0).free = 5 * Millisecond
	b.p.Work(0, Millisecond, 1, 0)
	b.p.Work(1, Millisecond, 2, 0)
	b.p.W.K.Run(Second)
	require.Equal(t, []string{"2ms timer 2 0", "6ms timer 1 0"}, b.log)
	require.Equal(t, 2*Millisecond, slices.Collect(b.p.Host.Lanes())[1].Busy, "a thread that waits for a core is not idle")
}

func TestOnlyABusyServerHasContention(t *testing.T) {
	for name, c := range map[string]struct {
		varies bool
		work   int // milliseconds in each window
		want   int64
	}{"busy": {true, 150, ServerContention}, "nearly idle": {true, 50, 0}, "served": {false, 150, 0}} {
		b := startOn(HostSpec{Cores: 4, Server: true})
		if c.varies {
			b.p.W.Vary()
		}

		for range 3 {
			for range c.work {
				b.p.Work(-1, Millisecond, 1, 0)
			}
			b.p.W.K.Run(b.p.Now() + loadWindow)
		}

		require.Equal(t, c.want, b.p.contention(), name)
	}
}
