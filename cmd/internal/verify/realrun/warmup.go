package realrun

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

const (
	// rebalanceLimit is how long the members of a group may take to share its partitions. It covers three heartbeats of
	// Kafka's consumer protocol.
	rebalanceLimit = 16 * sim.Second
	// probeLimit covers a RocketMQ consumer's next heartbeat, which repairs a subscription that its broker has missed.
	probeLimit = 45 * sim.Second
	probePause = 2 * sim.Second
	// probeRounds is two because a pull that is waiting at the broker succeeds even if the next one will not.
	probeRounds = 2
)

// reading is a consumer group, by its number in the history, on one partition.
type reading struct {
	group     int
	partition string
}

// preloadConsumers starts the JVM of each consumer that starts late. Loading takes seconds, which would count as its lag.
func (r *run) preloadConsumers() {
	for _, c := range r.driver.History().Consumers {
		if c.Start <= 0 || r.spec.Compile == nil {
			continue
		}

		loaded := false
		jvm := &process{onLine: func(string) { loaded = true }}
		jvm.onExit = jvm.abort
		r.start(jvm, c.Name, r.spec.Agent, agent.Marker)
		jvm.tell(agent.Message{Verb: "preload", Values: r.spec.OperatorConfig().Values})
		r.require(func() (bool, i18n.Text) { return loaded, i18n.Textf("%s has not finished booting", c.Name) })

		jvm.onExit = func(string) { delete(r.preloaded, c.Name) } // a fault may take its machine
		r.preloaded[c.Name] = jvm
	}
}

// startAgent gives a client the preloaded JVM of its host, or else a new process.
func (r *run) startAgent(p *process, host string) {
	jvm := r.preloaded[host]
	if jvm == nil {
		r.start(p, host, r.spec.Agent, agent.Marker)
		return
	}

	delete(r.preloaded, host)
	p.number, p.host = jvm.number, host
	r.processes[p.number-1] = p
}

// awaitConsumers waits until the running consumers work. A RabbitMQ node has said so with basic.consume-ok.
func (r *run) awaitConsumers() {
	switch {
	case r.spec.System.Model == "rabbitmq":
	case r.driver.History().Messages() > 0: // they are working off a backlog, so there is no time for more
		r.await(rebalanceLimit, func() bool { return len(r.consumers) == 0 || len(r.heard) > 0 })
	default:
		r.await(rebalanceLimit, r.balanced)
		if len(r.scenario.SetupOf(r.spec.System.Name)) == 0 { // which may have made a partition unusable on purpose
			r.probe()
		}
	}
}

// readings lists the partitions of each group that has been started, each with the consumers that own it.
func (r *run) readings() map[reading][]*client {
	all := map[reading][]*client{}
	for _, c := range r.consumers {
		for _, partition := range r.spec.Partitions[c.stream] {
			key := reading{c.group, partition}
			owners := all[key]
			if c.owns(partition) {
				owners = append(owners, c)
			}
			all[key] = owners
		}
	}
	return all
}

// balanced reports whether each partition has one owner in each group, and no member has two more than another.
func (r *run) balanced() bool {
	for _, owners := range r.readings() {
		if len(owners) != 1 || slices.ContainsFunc(r.consumers, func(c *client) bool {
			return c.group == owners[0].group && c.stream == owners[0].stream && len(c.assigned)+1 < len(owners[0].assigned)
		}) {
			return false
		}
	}
	return true
}

// probe sends messages that no application sees through all partitions, until each group receives them.
func (r *run) probe() {
	wanted, end := slices.Collect(maps.Keys(r.readings())), r.world.Now()+probeLimit
	for passed := 0; passed < probeRounds && r.err == nil; {
		clear(r.heard)
		for _, partition := range r.spec.Named("") {
			if slices.ContainsFunc(wanted, func(w reading) bool { return w.partition == partition }) {
				r.operator.call(agent.New("probe", "partition", partition), func(string) {}) // one that fails does not arrive
			}
		}
		if r.await(probePause, func() bool { return len(r.heard) >= len(wanted) }) {
			passed++
		} else {
			passed = 0
			if r.world.Now() > end {
				r.fail(i18n.Errorf("test messages did not reach all consumers within %s, so the load was not started", probeLimit))
			}
		}
	}
}
