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
	b.p.W.K.Run(2 * Second)
	require.Equal(t, 22*Millisecond, b.p.Host.CPUBusy())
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
