package chaos

import (
	"maps"
	"slices"
	"time"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/serve/gateway"
	"github.com/mqsim/mqsim/sim"
)

// Campaign is the sequence of schedules for one application: a systematic list of single faults, then random
// combinations.
type Campaign struct {
	g           *Generator
	usage       gateway.Usage
	short, long time.Duration // shorter and longer than the clients' timeouts
	singles     []single
}

// single is an entry of the systematic list.
type single struct {
	target   i18n.Text
	commands []serve.Command // one, except for a rolling restart
	duration time.Duration
}

// crashesWorker reports whether the fault kills one of some workers.
func (s single) crashesWorker(workers []string) bool {
	return s.commands[0].Do == "kill" && s.hits(workers)
}

// hits reports whether the fault is aimed at one of some hosts.
func (s single) hits(hosts []string) bool {
	return sliceutil.Overlap(s.commands[0].Hosts, hosts)
}

const (
	shortFault = 2 * time.Second
	// failover is more than Kafka needs by default to replace a leader or to abort an expired transaction.
	failover = 15 * time.Second
	// longestTimeout is the longest that a fault outlasts. Clients announce longer ones to mean "never".
	longestTimeout = 5 * time.Minute
	// longestRabbitPause is too short for the other nodes to mark a node down with the default net_ticktime.
	longestRabbitPause = 40 * time.Second
)

// Aim returns the campaign for an application that used the cluster in this way when nothing failed.
func (g *Generator) Aim(usage gateway.Usage) *Campaign {
	c := &Campaign{g: g, usage: usage, short: shortFault, long: 2 * failover}
	for _, timeout := range usage.Timeouts {
		if d := time.Duration(timeout); d <= longestTimeout {
			c.short, c.long = min(c.short, d/2), max(c.long, d.Round(time.Second)+failover)
		}
	}
	// The targets take turns, so that a short campaign reaches all of them.
	for lists := c.targets(); len(lists) > 0; {
		lists = slices.DeleteFunc(lists, func(list []single) bool { return len(list) == 0 })
		for i, list := range lists {
			c.singles, lists[i] = append(c.singles, list[0]), list[1:]
		}
	}
	return c
}

// targets returns the single faults for each target that the application depends on.
func (c *Campaign) targets() [][]single {
	lists := append(c.workerTargets(), c.rollingRestart())
	server := func(target i18n.Msg, where serve.Command, more ...string) {
		lists = append(lists, c.each(target.Text(), where, append([]string{"kill", "pause", "stop", "cut"}, more...)...))
	}
	switch c.g.model {
	case "kafka":
		server("partition leader", during(gateway.Produce), "isolate", "power-loss")
		// A client that commits only when it closes still sends heartbeats.
		if p := c.usage.Requests[gateway.Commit]; p.First > 0 && p.First < c.usage.Deliveries.Last {
			server("group coordinator", during(gateway.Commit))
		} else {
			server("group coordinator", during(gateway.Heartbeat))
		}
		server("transaction coordinator", during(gateway.EndTransaction))
		if len(c.g.brokers) > 1 {
			lists = append(lists, c.each(i18n.T("follower replica"), at("replica"), "pause", "kill"))
		}
	case "rabbitmq":
		server("publisher's node", during(gateway.Produce), "power-loss")
		server("consumer's node", during(gateway.Ack))
		server("queue leader", at("primary"), "isolate")
	default:
		server("master broker", during(gateway.Produce), "isolate", "power-loss")
		server("name server", at("namesrv-1"))
	}
	for _, name := range c.g.Processes {
		lists = append(lists, c.each(i18n.Textf("process %s", name), at(name), "client-crash", "cut", "stop"))
	}
	for _, r := range []gateway.Request{gateway.Produce, gateway.Commit, gateway.EndTransaction} {
		target, silence := i18n.Textf("response to %s", string(r)), during(r)
		maps.Copy(silence.With, map[string]string{"direction": "from", "port": "client"})
		lists = append(lists, append(c.each(target, during(r), loseAck), c.each(target, silence, "cut")...))
	}
	return append(lists, c.each(i18n.T("all client connections"), at(faults.AllClients), "reset", "cut"))
}

func at(host string) serve.Command { return serve.Command{Hosts: []string{host}} }

func during(r gateway.Request) serve.Command {
	return serve.Command{With: map[string]string{"during": string(r)}}
}

// withKey returns a copy of a command with one more key.
func withKey(c serve.Command, key, value string) serve.Command {
	keys := map[string]string{key: value}
	maps.Copy(keys, c.With)
	c.With = keys
	return c
}

// action returns a command's action as Generator.Actions names it.
func action(c serve.Command) string {
	if c.Do == "cut" || c.Do == "isolate" {
		return "partition"
	}
	return c.Do
}

// each returns those of the actions at one place that are allowed, first long and then short.
func (c *Campaign) each(target i18n.Text, where serve.Command, actions ...string) []single {
	if r, ok := where.With["during"]; ok && c.usage.Requests[gateway.Request(r)].Last == 0 {
		return nil
	}
	var long, short []single
	for _, do := range actions {
		command, longest := where, c.long
		command.Do = do
		switch splits := c.g.staysSplit(); {
		case !slices.Contains(c.g.menu(), action(command)), do == "isolate" && (splits || len(c.g.brokers) == 1):
			continue
		case do == loseAck || do == "reset":
			longest = 0
		case do == "cut" && splits:
			command = withKey(command, "port", "client")
		case do == "pause" && splits:
			longest = min(longest, longestRabbitPause)
		}
		long = append(long, single{target, []serve.Command{command}, longest})
		if longest > 0 {
			short = append(short, single{target, []serve.Command{command}, c.short})
		}
	}
	return append(long, short...)
}

// rollingRestart consists of faults rather than of the operation restart, so that it can be shrunk and healed.
func (c *Campaign) rollingRestart() []single {
	if !slices.Contains(c.g.menu(), "stop") {
		return nil
	}
	var stops []serve.Command
	for _, name := range c.g.brokers {
		stops = append(stops, afterRecovery(serve.Command{Do: "stop", Hosts: []string{name}}))
	}
	target := i18n.T("rolling restart")
	return []single{{target, stops, c.short}, {target, stops, c.long}}
}

func afterRecovery(c serve.Command) serve.Command { return withKey(c, "after", "recovery") }

// Target says what schedule n is aimed at.
func (c *Campaign) Target(n int) i18n.Text {
	if n > len(c.singles) {
		return i18n.T("random combination")
	}
	return c.singles[n-1].target
}

// Title is Target with the fault, which tells the schedules for one target apart.
func (c *Campaign) Title(n int) i18n.Text {
	if n > len(c.singles) {
		return c.Target(n)
	}
	one := c.singles[n-1]
	fault := serve.Command{Do: one.commands[0].Do, With: one.commands[0].With}
	if one.duration > 0 {
		fault = withKey(fault, "duration", format(one.duration))
	}
	return i18n.Textf("%s: %s", one.target, fault.String())
}

// Schedule returns schedule n, counted from 1. The seed decides its times, and the faults of a random combination.
func (c *Campaign) Schedule(n int, seed uint64) (Schedule, error) {
	random := sim.NewRand(seed, "campaign")
	if err := c.g.checkActions(); err != nil {
		return nil, err
	}
	if n <= len(c.singles) { // early, so that traffic also follows the fault
		s := c.place(c.singles[n-1], 50+random.Below(200))
		if c.singles[n-1].crashesWorker(c.g.Workers) {
			return c.crashRepeatedly(s[0]), nil
		}
		if fitted, ok := c.fit(s); ok && len(s) > 1 { // a rolling restart that does not fit still goes as far as it can
			s = fitted
		}
		return s, nil
	}
	var drawn Schedule
	count := 2 + int(random.Below(3))
	if n%3 == 0 || len(c.singles) == 0 { // the sweep adds slow links and disks, clock jumps and controllers
		var err error
		if drawn, err = c.g.Draw(seed); err != nil || len(c.singles) == 0 {
			return c.bounded(drawn), err
		}
		count = len(drawn)
	}
	return c.fill(count, func() (next Schedule) {
		if len(drawn) > 0 {
			next, drawn = drawn[:1], drawn[1:]
			return next
		}
		one := c.singles[random.Below(uint64(len(c.singles)))]
		one.duration = max(min(one.duration, c.short), one.duration*time.Duration(1+random.Below(10))/10)
		return c.place(one, random.Below(700))
	}), nil
}

// place starts a single fault so many thousandths into the period in which it can hit traffic. Where producers and
// consumers overlap, that begins with the first delivery, when the groups have formed.
func (c *Campaign) place(one single, thousandths uint64) (s Schedule) {
	from, to := c.g.From, c.g.To
	if p, ok := c.usage.Requests[one.commands[0].Request()]; ok {
		from, to = 0, min(to, time.Duration(p.Last)) // the fault waits for the request by itself
	}
	if formed := time.Duration(c.usage.Deliveries.First); formed < to {
		from = max(from, formed)
	}
	start := (from + (to-from)*time.Duration(thousandths)/1000).Truncate(time.Millisecond)
	for _, command := range one.commands {
		s = append(s, Fault{start, one.duration, command})
	}
	return s
}

// bounded makes the faults that take a server out of service wait for each other, including boot and recovery.
func (c *Campaign) bounded(s Schedule) Schedule {
	isClient := func(host string) bool { return host == faults.AllClients || slices.Contains(c.g.Processes, host) }
	for i, f := range s {
		if !c.g.Unbounded && faults.KindOf(action(f.Command)).DisablesServer && !slices.ContainsFunc(f.Command.Hosts, isClient) {
			s[i].Command = afterRecovery(f.Command)
		}
	}
	return s
}
