package chaos

import (
	"slices"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway"
)

// consumerRequests show which server a consumer depends on. RocketMQ's consumers read from the masters that take the writes.
var consumerRequests = map[string]gateway.Request{"kafka": gateway.Commit, "rabbitmq": gateway.Ack}

// First returns the schedule for the only run of an application about which nothing is known yet. Each fault waits for
// a request and hits the server that gets it, so it cannot miss the application.
//
// The first write meets a crash and a lost acknowledgement, because a short test may send no second one. A longer test
// then loses a server for long enough to fail over, and finally that of its consumers.
func (g *Generator) First() Schedule {
	kill := func(r gateway.Request) serve.Command {
		c := afterRecovery(during(r))
		c.Do = "kill"
		return c
	}
	lose := during(gateway.Produce)
	lose.Do = loseAck
	later := g.From.Truncate(time.Millisecond)
	s := Schedule{{0, shortFault, kill(gateway.Produce)}, {0, 0, lose}, {later, failover, kill(gateway.Produce)}}
	if r, ok := consumerRequests[g.model]; ok {
		s = append(s, Fault{(g.To / 2).Truncate(time.Millisecond), shortFault, kill(r)})
	}
	return append(s, g.firstCrashes()...).sorted()
}

// Uncovered says what a single run has left out of the campaign for its application.
func (c *Campaign) Uncovered(o Observation) []i18n.Text {
	lines := []i18n.Text{i18n.Textf("%d of %d planned faults happened before the application finished", o.Started, o.Planned)}
	tried := slices.Clone(o.actions)
	if o.CrashedAny(c.g.Workers...) {
		tried = append(tried, "client-crash") // to a worker, that is the same as kill
	}
	var untried []string
	for _, one := range c.singles {
		if do := action(one.commands[0]); !slices.Contains(tried, do) && !slices.Contains(untried, do) {
			untried = append(untried, do)
		}
	}
	if len(untried) > 0 {
		lines = append(lines, i18n.Textf("faults that were not tried: %s", i18n.Names(untried)))
	}
	events := map[string]int{}
	for kind := range o.events {
		events[kind] = 1
	}
	_, missing := c.reactions(events)
	return append(append(lines, missing...), i18n.Textf("--runs %d tries each single fault that is aimed at this application", len(c.singles)))
}
