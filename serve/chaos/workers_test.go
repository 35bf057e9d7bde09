package chaos

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

func TestWorkersAreCrashedFirstAndOnlyAtTheirOwnRequests(t *testing.T) {
	g := &Generator{model: "kafka", Workers: []string{"billing", "relay"}, From: time.Second, To: 20 * time.Second}
	busy := gateway.Period{First: sim.Second, Last: 20 * sim.Second}
	c := g.Aim(gateway.Usage{Requests: map[gateway.Request]gateway.Period{gateway.Produce: busy, gateway.Commit: busy, gateway.Delivery: busy},
		Clients: map[string][]gateway.Request{"billing": {gateway.Delivery, gateway.Commit}, "relay": {gateway.Produce}}})
	var got []string
	for n := 1; n <= 5; n++ {
		s, err := c.Schedule(n, 1)
		require.NoError(t, err)
		require.Len(t, s, 1)
		keys := s[0].Command.With
		require.Equal(t, "5s", keys["every"])
		require.Contains(t, []string{"3", "4"}, keys["times"], "it is repeated until the traffic ends")
		delete(keys, "every")
		delete(keys, "times")
		got = append(got, s[0].Command.String())
	}
	require.Equal(t, []string{"kill billing during=commit", "kill billing before=commit", "kill billing during=delivery",
		"kill relay during=produce", "kill relay before=produce"}, got)
	require.Contains(t, g.First().String(), "kill billing at=1s duration=2s during=commit")
}

func TestAWorkerThatCommitsByATimerHasABacklogWhenItCrashes(t *testing.T) {
	g := &Generator{model: "kafka", Workers: []string{"mail"}, From: time.Second, To: 15 * time.Second}
	busy := gateway.Period{First: sim.Second, Last: 15 * sim.Second}
	c := g.Aim(gateway.Usage{Requests: map[gateway.Request]gateway.Period{gateway.Commit: busy}, Clients: map[string][]gateway.Request{"mail": {gateway.Commit}},
		CommitPeriods: map[string]sim.Time{"mail": 5003 * sim.Millisecond}})
	s, err := c.Schedule(1, 1)
	require.NoError(t, err)
	require.Len(t, s, 2)
	require.Equal(t, "pause mail during=commit", s[0].Command.String())
	require.Equal(t, 4750*time.Millisecond, s[0].Duration)
	require.Equal(t, "kill", s[1].Command.Do)
	require.Equal(t, 5*time.Second, s[1].At-s[0].At, "it waits for the commit after the pause")
}

func TestCrashes(t *testing.T) {
	require.Contains(t, Crashes(nil, nil)[0].En, "--worker")
	used := gateway.Usage{Clients: map[string][]gateway.Request{"a": {gateway.Delivery}, "b": {gateway.Delivery}}, Crashes: map[string][]gateway.Crash{
		"a": {{Uncommitted: true, SinceDelivery: sim.Millisecond}, {SinceDelivery: 250 * sim.Millisecond}, {}},
	}}
	lines := Crashes([]string{"a", "b", "c"}, []Observation{{Usage: used}, {Usage: used, crashed: []string{"a", "c"}}})
	require.Len(t, lines, 3)
	require.Equal(t, "crashes of the worker a: 6, of which 2 with a message in process and 2 after it had committed, at the soonest 0.25s after the delivery",
		lines[0].En)
	require.Regexp(t, "worker b was never crashed.*worker c neither sent nor received", fmt.Sprint(lines))
}
