package chaos

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/serve/gate"
	"github.com/mqsim/mqsim/sim"
)

func TestWorkersAreCrashedFirstAndOnlyAtTheirOwnRequests(t *testing.T) {
	g := &Generator{model: "kafka", Workers: []string{"billing", "relay"}, From: time.Second, To: 20 * time.Second}
	busy := gate.Period{First: sim.Second, Last: 20 * sim.Second}
	c := g.Aim(gate.Usage{Requests: map[gate.Request]gate.Period{gate.Produce: busy, gate.Commit: busy, gate.Delivery: busy},
		Clients: map[string][]gate.Request{"billing": {gate.Delivery, gate.Commit}, "relay": {gate.Produce}}})
	var got []string
	for n := 1; n <= 5; n++ {
		s, err := c.Schedule(n, 1)
		require.NoError(t, err)
		got = append(got, s[0].Command.String())
	}
	require.Equal(t, []string{"kill billing during=commit", "kill billing before=commit", "kill billing during=delivery",
		"kill relay during=produce", "kill relay before=produce"}, got)
	require.Contains(t, g.First().String(), "kill billing at=1s duration=2s during=commit")
}

func TestUncrashed(t *testing.T) {
	require.Contains(t, Uncrashed(nil, nil)[0].En, "--worker")
	used := gate.Usage{Clients: map[string][]gate.Request{"a": {gate.Delivery}, "b": {gate.Delivery}}}
	lines := Uncrashed([]string{"a", "b", "c"}, []Observation{{Usage: used}, {Usage: used, crashed: []string{"a", "c"}}})
	require.Len(t, lines, 2)
	require.Regexp(t, "worker b was never crashed.*worker c neither sent nor received", fmt.Sprint(lines))
}
