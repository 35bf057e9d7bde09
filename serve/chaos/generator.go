package chaos

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios/random"
	"github.com/mqsim/mqsim/serve"
	"github.com/mqsim/mqsim/sim"
)

// Generator draws schedules for one cluster.
type Generator struct {
	// Actions are those to draw from; by default all that the cluster's configuration is meant to survive.
	Actions []string
	// Unbounded lifts the limits of that configuration, such as one replica down at a time.
	Unbounded bool
	// Processes are the clients that client-crash may kill. Without any, it resets the connections of all clients.
	Processes []string
	// Workers are those of them that are real processes, so that a fault can hit them at an exact point of their work.
	Workers []string
	// From and To are the period in which the application sends messages if nothing fails. Faults start in it, unless
	// they have to wait for the end of another fault.
	From, To time.Duration

	model    string
	hosts    []string
	brokers  []string // the hosts that hold messages
	settings map[string]string

	boot, osBoot time.Duration // of a server's process, and of its machine
}

const loseAck = "lose-ack"

var (
	// survivable are the actions that destroy no data on a disk.
	survivable = []string{"kill", "stop", "pause", "power-loss", "partition", "delay", "loss", "bandwidth", "reset",
		"disk-slow", "disk-stall", "cpu", "clock-jump", "client-crash", loseAck}
	destructive = []string{"wipe", "disk-error", "disk-full"}
	// topology are the settings that decide which hosts a cluster has.
	topology = []string{"brokers", "coordination", "controllers", "zookeepers", "brokerGroups", "slaves", "nameservers", "nodes"}
)

// For returns a generator for the hosts and the settings of a served cluster.
func For(server *serve.Server) (*Generator, error) {
	g := &Generator{model: server.Model(), settings: map[string]string{}, Processes: server.Workers(), Workers: server.Workers()}
	return g, server.Between(func(live *runner.Live) {
		g.hosts = live.System().Hosts
		g.boot, g.osBoot = time.Duration(live.System().Boot.Max), time.Duration(live.System().OSBoot.Max)
		for _, h := range live.Cluster().Servers() {
			if h.Service(models.ServerService) != nil {
				g.brokers = append(g.brokers, h.Name)
			}
		}
		live.System().Set.Visit(func(s *models.Setting, text string, _ bool) { g.settings[s.Key()] = text })
	})
}

// SetPeriod sets From and To from the end of a session without faults.
func (g *Generator) SetPeriod(calm serve.State) {
	g.From, g.To = rounded(calm.FirstMessage), rounded(calm.LastMessage)
}

// rounded keeps two significant digits of a time, so that a seed gives the same schedule although runs differ a little.
func rounded(seconds float64) time.Duration {
	seconds, _ = strconv.ParseFloat(strconv.FormatFloat(seconds, 'g', 2, 64), 64)
	return time.Duration(seconds * float64(time.Second)).Round(time.Millisecond)
}

func (g *Generator) checkActions() error {
	all := append(slices.Clone(survivable), destructive...)
	for _, action := range g.Actions {
		if !slices.Contains(all, action) {
			return i18n.Errorf("%q cannot be used as a random fault; the available actions are %s", action, strings.Join(all, ", "))
		}
	}
	return nil
}

// Draw returns the random schedule of a seed, which is the same in every release. It has at least one fault. A server
// may go down while the previous one is still booting; the schedules of a Campaign prevent that.
func (g *Generator) Draw(seed uint64) (Schedule, error) {
	if err := g.checkActions(); err != nil {
		return nil, err
	}
	rng := sim.NewRand(seed, "chaos")
	for range 100 {
		if s, err := g.draw(rng); err != nil || len(s) > 0 {
			return s, err
		}
	}
	return nil, i18n.Errorf("the cluster is not configured to survive any of these faults: %s", strings.Join(g.menu(), ", "))
}

// menu returns the actions to draw from.
func (g *Generator) menu() []string {
	if len(g.Actions) > 0 {
		return g.Actions
	}
	return slices.DeleteFunc(slices.Clone(survivable), func(action string) bool {
		return action == "power-loss" && !g.Unbounded && !g.survivesPowerLoss()
	})
}

func (g *Generator) survivesPowerLoss() bool {
	switch g.model {
	case "kafka":
		return g.settings["topic.replication.factor"] != "1"
	case "rocketmq":
		return g.settings["broker.flushDiskType"] == "SYNC_FLUSH"
	}
	return true // RabbitMQ confirms a persistent message after it has been flushed
}

// staysSplit reports whether servers must not be partitioned from each other: RabbitMQ nodes that ignore partitions
// stay split until an operator restarts them.
func (g *Generator) staysSplit() bool {
	return !g.Unbounded && g.model == "rabbitmq" && g.settings["broker.cluster_partition_handling"] == "ignore"
}

func (g *Generator) draw(rng *sim.Rand) (s Schedule, err error) {
	menu := g.menu()
	others := slices.DeleteFunc(slices.Clone(menu), func(action string) bool { return action == loseAck })
	if len(others) > 0 {
		if s, err = g.fromSweep(others, rng); err != nil {
			return nil, err
		}
	}
	if len(others) == 0 || (len(others) < len(menu) && rng.Below(3) == 0) { // as often as any other action
		for range 1 + rng.Below(3) {
			at := g.From + (g.To-g.From)*time.Duration(rng.Below(1000))/1000
			s = append(s, Fault{At: at.Truncate(time.Millisecond), Command: serve.Command{Do: loseAck}})
		}
	}
	return s.sorted(), nil
}

// fromSweep draws a plan of the sweep and fits it to the cluster and to the application's period.
func (g *Generator) fromSweep(actions []string, rng *sim.Rand) (Schedule, error) {
	d := random.Drawing{Model: g.model, Faults: actions, Unbounded: g.Unbounded || len(g.hosts) < 3}
	for _, key := range topology {
		if value, ok := g.settings[key]; ok {
			d.Sets = append(d.Sets, fmt.Sprintf("%s.%s=%s", g.model, key, value))
		}
	}
	plan, err := random.Draw(d, rng.Below(1<<62))
	if err != nil {
		return nil, err
	}
	// The sweep leaves the first 2 s and the last 5 s of a plan free.
	scale := func(ms int64) time.Duration {
		return (g.To - g.From) / time.Duration(plan.Duration-7000) * time.Duration(ms)
	}
	var s Schedule
	var drawn []random.Fault
	for _, f := range plan.Faults {
		c, ok := g.command(f, rng)
		if !ok {
			continue
		}
		at := g.From + scale(max(f.At-2000, 0))
		for i, before := range drawn { // servers that the sweep takes down in turn must not be down together
			gap := f.At - before.At - before.Length
			if gap >= 0 && faults.KindOf(f.Action).DisablesServer && faults.KindOf(before.Action).DisablesServer {
				at = max(at, s[i].end()+min(scale(gap), time.Duration(gap)*time.Millisecond))
			}
		}
		s = append(s, Fault{at.Truncate(time.Millisecond), time.Duration(f.Length) * time.Millisecond, c})
		drawn = append(drawn, f)
	}
	return s, nil
}

// command converts a fault of the sweep. ok is false if the cluster lacks its hosts or is not meant to survive it.
func (g *Generator) command(f random.Fault, rng *sim.Rand) (c serve.Command, ok bool) {
	if f.Action == "client-crash" {
		if len(g.Processes) == 0 {
			return serve.Command{Do: "reset", Hosts: []string{faults.AllClients}}, true
		}
		return serve.Command{Do: f.Action, Hosts: []string{g.Processes[rng.Below(uint64(len(g.Processes)))]}}, true
	}
	c = serve.Command{Do: f.Action, With: map[string]string{}}
	for _, key := range f.Keys {
		c.With[key.Key] = strings.NewReplacer(" ", "", "[", "", "]", "").Replace(key.Value)
	}
	for _, name := range strings.FieldsFunc(c.With["selector"]+","+c.With["between"], func(r rune) bool { return r == ',' || r == '+' }) {
		if name != "primary" && name != "replica" && !slices.Contains(g.hosts, name) {
			return c, false
		}
	}
	if selector, ok := c.With["selector"]; ok {
		c.Hosts = []string{selector}
		delete(c.With, "selector")
	}
	if g.staysSplit() && (c.Do == "partition" || c.Do == "reset") {
		c.With["port"] = "client"
	}
	if c.Do == "partition" && c.With["port"] == "client" {
		c.With["clients"] = "majority"
		return c, len(c.Hosts) > 0
	}
	return c, true
}
