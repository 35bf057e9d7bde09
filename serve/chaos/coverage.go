package chaos

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway"
)

// Observation is what happened in a session under a schedule.
type Observation struct {
	Usage gateway.Usage
	// Started of the schedule's Planned faults have happened. End is when the last of them is over.
	Planned, Started int
	End              time.Duration

	actions []string        // of the faults that started
	crashed []string        // the hosts that any fault has killed, also one that is not part of the schedule
	events  map[string]bool // the kinds that occurred between the first fault and the last send
}

// Observe looks at a session that has not ended yet.
func (s Schedule) Observe(server *serve.Server) (o Observation, err error) {
	if o.Usage, err = server.Usage(); err != nil {
		return o, err
	}
	o.Planned, o.events = len(s), map[string]bool{}
	err = server.Between(func(live *runner.Live) {
		origin := live.Faults().Since()
		lastSend := origin + o.Usage.Requests[gateway.Produce].Last
		firstFault := lastSend
		for _, f := range s {
			name := f.name()
			for _, w := range live.Faults().Windows {
				if w.Name == name && (w.TookHold || w.Absorbed) {
					o.Started, o.actions = o.Started+1, append(o.actions, action(f.Command))
					o.End, firstFault = max(o.End, time.Duration(w.From-origin)+f.Duration), min(firstFault, w.From)
					break
				}
			}
		}
		o.crashed = crashed(live.Faults().Windows)
		for _, e := range live.World().Trace.Events {
			if e.At > firstFault && e.At < lastSend && !strings.HasPrefix(e.Part, "__") { // not Kafka's internal topics
				o.events[e.Kind] = true
			}
		}
	})
	return o, err
}

// reactions are the events that an application has to cope with, if it sends a certain request to a certain broker.
var reactions = []struct {
	model   string
	request gateway.Request
	event   string
	name    i18n.Msg
}{
	{"kafka", gateway.Produce, "leader-elected", "leader change"},
	{"kafka", gateway.Heartbeat, "group-rebalance", "rebalance"},
	{"kafka", gateway.Heartbeat, "group-member-expired", "eviction from a group"},
	{"kafka", gateway.EndTransaction, "transaction-aborted", "transaction timeout"},
	{"rabbitmq", gateway.Produce, "leader-elected", "leader change"},
	{"rocketmq", gateway.Produce, "route-removed", "route change"},
}

// Coverage says what the runs of a campaign covered, and what never happened. runs are keyed by the schedule's number.
func (c *Campaign) Coverage(runs map[int]Observation) []i18n.Text {
	var targets, timeouts, lines []i18n.Text
	onlyWorkers := len(c.g.Workers) > 0
	singles, planned, started, events := 0, 0, 0, map[string]int{}
	for _, n := range slices.Sorted(maps.Keys(runs)) {
		o := runs[n]
		planned, started, onlyWorkers = planned+o.Planned, started+o.Started, onlyWorkers && n <= len(c.singles) && c.singles[n-1].hits(c.g.Workers)
		for kind := range o.events {
			events[kind]++
		}
		if n <= len(c.singles) && o.Started > 0 {
			singles++
			if !slices.Contains(targets, c.Target(n)) {
				targets = append(targets, c.Target(n))
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(c.usage.Timeouts)) {
		timeouts = append(timeouts, i18n.Raw(name+"="+format(time.Duration(c.usage.Timeouts[name]))))
	}
	if singles > 0 {
		lines = append(lines, i18n.Textf("%d of %d single faults, planned for %s or %s: %s", singles, len(c.singles),
			format(c.short), format(c.long), i18n.Join(targets, ", ")))
	}
	if len(timeouts) > 0 {
		lines = append(lines, i18n.Textf("the clients' timeouts: %s", i18n.Join(timeouts, ", ")))
	}
	seen, missing := c.reactions(events)
	if onlyWorkers { // however long the application sends, the cluster has no reason to react
		missing = []i18n.Text{i18n.Textf("only workers had faults; --runs %d tries each single fault, also those of the servers", len(c.singles))}
	}
	if len(seen) > 0 {
		lines = append(lines, i18n.Textf("during traffic (number of schedules): %s", i18n.Join(seen, ", ")))
	}
	lines = append(lines, missing...)
	if started < planned {
		lines = append(lines, i18n.Textf("%d of %d planned faults had not started when the application finished", planned-started, planned))
	}
	return lines
}

// reactions says in how many runs the cluster reacted in each way, and in which ways it never did, given the number of
// runs by kind of event.
func (c *Campaign) reactions(events map[string]int) (seen, missing []i18n.Text) {
	sends := c.usage.Requests[gateway.Produce]
	for _, r := range reactions {
		switch {
		case r.model != c.g.model || c.usage.Requests[r.request].Last == 0:
		case r.event == "leader-elected" && len(c.g.brokers) == 1:
		case events[r.event] > 0:
			seen = append(seen, i18n.Textf("%s (%d)", r.name, events[r.event]))
		case len(c.g.Actions) == 0 && time.Duration(sends.Last-sends.First) < c.long:
			missing = append(missing, i18n.Textf("no %s during traffic: send for at least %d s", r.name, int(c.long.Seconds())))
		default:
			missing = append(missing, i18n.Textf("no %s during traffic", r.name))
		}
	}
	return seen, missing
}
