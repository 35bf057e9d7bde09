package sample

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/sim"
)

func during(kind blocker.Kind, from, to sim.Time) Span {
	return Span{Cause: blocker.Cause{Kind: kind}, From: from * sim.Second, To: to * sim.Second}
}

func TestOverlay(t *testing.T) {
	below := []Span{during("a", 0, 4), during("b", 4, 8)}
	for name, c := range map[string]struct{ top, want []Span }{
		"nothing": {nil, below},
		"within":  {[]Span{during("x", 1, 2)}, []Span{during("a", 0, 1), during("x", 1, 2), during("a", 2, 4), below[1]}},
		"across":  {[]Span{during("x", 3, 5)}, []Span{during("a", 0, 3), during("x", 3, 5), during("b", 5, 8)}},
		"all":     {[]Span{during("x", 0, 9)}, []Span{during("x", 0, 9)}},
	} {
		require.Equal(t, c.want, Overlay(below, c.top), name)
	}
}

func TestUnreachable(t *testing.T) {
	for cause, isUnreachable := range map[blocker.Cause]bool{
		{}:                           false,
		{Kind: blocker.ServerDown}:   true,
		{Kind: blocker.SlowConsumer}: false,
		{Kind: blocker.SlowNetwork}:  false,
		{Kind: blocker.Rebalance}:    false,
		{Kind: blocker.Rebalance, Traits: blocker.Unowned}:    true,
		{Kind: blocker.DeadMember, Traits: blocker.Selective}: false,
	} {
		e := Evidence{Log: Log{{Read: true}: {{Cause: cause, From: 2, To: 9}}}}
		require.Equal(t, isUnreachable, slices.Contains(e.FindAccess(0, 0).Unreachable, workload.Period{From: 2, To: 9}), cause.Kind)
	}
}

func TestBlockedUntil(t *testing.T) {
	alarm, again := during(blocker.MemoryAlarm, 0, 5), during(blocker.DiskAlarm, 6, 9)
	for name, c := range map[string]struct {
		spans []Span
		want  sim.Time
	}{
		"one alarm":             {[]Span{alarm}, 5},
		"across a reconnection": {[]Span{alarm, during(blocker.Reconnecting, 5, 6), again}, 9},
		"free in between":       {[]Span{alarm, during("", 5, 6), again}, 5},
		"only later":            {[]Span{during(blocker.ServerDown, 0, 6), again}, 1},
	} {
		require.Equal(t, c.want*sim.Second, Log{{}: c.spans}.BlockedUntil(0, 0, sim.Second), name)
	}
}

func TestWhenAProducerWaits(t *testing.T) {
	for name, c := range map[string]struct {
		done    sim.Time
		outcome models.Outcome
		want    []bool // at 1 s, 2 s and 9 s
	}{
		"prompt": {sim.Millisecond, models.Acked, []bool{false, false, false}},
		"late":   {Gap, models.Acked, []bool{true, false, false}},
		"open":   {20 * sim.Second, models.Acked, []bool{true, true, true}},
		"failed": {sim.Millisecond, models.Rejected, []bool{true, true, false}},
	} {
		h := workload.NewHistory([]workload.StreamInfo{{Partitions: []string{"t-0"}}}, make([]workload.ProducerInfo, 1), nil, nil, []string{""})
		id := h.NextID(0)
		h.BeginSend(id, 0, 0, 0, 0, false)
		h.EndSend(id, c.done, models.Answer{Outcome: c.outcome})
		var at cursor
		for i, now := range []sim.Time{1, 2, 9} {
			require.Equal(t, c.want[i], at.advance(h.Sends(0), now*sim.Second, Interval), "%s at %d s", name, now)
		}
	}
}
