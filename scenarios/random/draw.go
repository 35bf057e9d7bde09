// Package random draws scenarios from a seed: settings, a load and faults. Sweeps run them, and the fault schedules of a
// served cluster take their faults.
package random

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// Drawing says what may be drawn.
type Drawing struct {
	Model string
	Sets  []string // PATH=VALUE, fixed in every schedule
	// Unbounded lets more servers fall at the same time than leave a majority.
	Unbounded bool
	// Faults are the actions to draw from; empty: all that a cluster must survive.
	Faults []string
	// Wide draws from the whole scenario language: versions, settings, streams, client behaviour and operations as well
	// as faults. A seed gives different scenarios with and without it.
	Wide bool
}

// Models that schedules can be drawn for.
var Models = []string{"kafka", "rocketmq", "rabbitmq"}

// survivable are the actions that take no acknowledged byte from a disk but what power loss does.
var survivable = []string{"kill", "stop", "pause", "power-loss", "partition", "delay", "loss", "bandwidth", "reset", "disk-slow", "disk-stall", "cpu", "clock-jump", "client-crash"}

// further are the actions that are drawn only when they are named, or with Drawing.Wide.
var further = []string{"wipe", "disk-error", "disk-full", "disk-lie", "disk-corrupt", "memory", "clock-drift"}

// Actions lists what --faults takes.
func Actions() []string { return append(slices.Clone(survivable), further...) }

// generator draws one plan.
type generator struct {
	*sim.Rand
	p       *Plan
	d       Drawing
	servers []string
	// limit is how many of a group may be down at the same time.
	limit map[string]int
	coord []string
}

func (a *generator) chance(num, den uint64) bool { return a.Below(den) < num }

func (a *generator) pick(words ...string) string { return words[a.Below(uint64(len(words)))] }

// between draws from a range in which short spans are as likely as long ones: an order of magnitude first.
func (a *generator) between(low, high int64) int64 {
	top := low
	for top*3 < high && a.chance(2, 3) {
		top *= 3
	}
	return low + int64(a.Below(uint64(min(high, top*3)-low+1)))
}

// Draw draws the schedule of a seed, swarm style (Groce and others, 2012): first which features are on at
// all, then how often, so that rare combinations are not drowned by frequent ones.
func Draw(d Drawing, seed uint64) (*Plan, error) {
	if d.Model == "" {
		return nil, i18n.Errorf("no model was given: choose one of %s with --model", strings.Join(Models, ", "))
	}
	if !slices.Contains(Models, d.Model) {
		return nil, i18n.Errorf("there is no model %q; the available models are %s", d.Model, strings.Join(Models, ", "))
	}
	for _, f := range d.Faults {
		if !slices.Contains(Actions(), f) {
			return nil, i18n.Errorf("there is no random fault %q; the available faults are %s", f, strings.Join(Actions(), ", "))
		}
	}
	if d.Wide {
		return drawWide(d, seed)
	}
	p := &Plan{Model: d.Model, Seed: seed, Drawing: d}
	a := &generator{Rand: sim.NewRand(seed, "schedule/"+d.Model), p: p, d: d, limit: map[string]int{}}
	p.Duration = int64(30+a.Below(31)) * 1000
	if a.chance(1, 4) {
		p.Hardware = a.pick("nvme", "cross-zone", "hdd")
	}
	p.Load = []Pair{
		{"topics", "1"},
		{"partitionsPerTopic", strconv.FormatUint(1+a.Below(3), 10)},
		{"messageSize", a.pick("100B", "300B", "1KiB", "4KiB")},
		{"producersPerTopic", strconv.FormatUint(1+a.Below(2), 10)},
		{"producerRate", strconv.FormatInt(a.between(20, 120), 10)},
		// Without a consumer nothing is received before it can be lost, and the audit reads what is left.
		{"consumersPerTopic", a.pick("0", "0", "1", "2")},
	}
	version := d.version()
	switch d.Model {
	case "kafka":
		a.kafka(version)
	case "rocketmq":
		a.rocketmq(version)
	default:
		a.rabbitmq(version)
	}
	if err := p.setAll(d.Sets); err != nil {
		return nil, err
	}
	a.topology()
	a.faults(survivable, 10)
	return p, nil
}

// version returns the broker version that Sets fixes, or "".
func (d Drawing) version() (version string) {
	for _, set := range d.Sets {
		if path, value, _ := strings.Cut(set, "="); path == d.Model+".version" || path == "*.version" {
			version = strings.Trim(value, `"' `)
		}
	}
	return version
}

func quote(s string) string { return `"` + s + `"` }

// atLeast reports whether a version is not older than another.
func atLeast(version, other string) bool { return models.CompareVersions(version, other) >= 0 }

func (a *generator) kafka(version string) {
	p := a.p
	if version == "" {
		version = "3.9"
	}
	p.put("", "version", quote(version))
	p.put("", "brokers", a.pick("3", "3", "4", "5"))
	kraft := a.chance(1, 2)
	switch {
	case atLeast(version, "4.0"):
	case atLeast(version, "3.3") && kraft:
		p.put("", "coordination", "kraft")
	default:
		p.put("", "coordination", "zookeeper")
	}
	p.put("topic", "replication.factor", "3")
	p.put("topic", "min.insync.replicas", a.pick("1", "2", "2"))
	if a.chance(1, 8) {
		p.put("topic", "unclean.leader.election.enable", "true")
	}
	p.put("producer", "acks", a.pick("all", "all", "all", "1"))
	more := sim.NewRand(p.Seed, "schedule/kafka/consumer") // a stream of its own: older seeds keep their schedules
	if more.Below(2) == 0 {
		p.put("consumer", "auto.offset.reset", "earliest")
	}
	if a.chance(1, 3) {
		if atLeast(version, "2.1") {
			p.put("producer", "delivery.timeout.ms", "15000")
		}
		p.put("producer", "request.timeout.ms", "5000")
	}
}

func (a *generator) rocketmq(version string) {
	p := a.p
	if version == "" {
		version = a.pick("4.9", "5.3")
	}
	p.put("", "version", quote(version))
	p.put("", "brokerGroups", a.pick("1", "2"))
	p.put("", "slaves", a.pick("1", "1", "2"))
	p.put("broker", "brokerRole", a.pick("SYNC_MASTER", "ASYNC_MASTER"))
	p.put("broker", "flushDiskType", a.pick("SYNC_FLUSH", "ASYNC_FLUSH"))
}

func (a *generator) rabbitmq(version string) {
	p := a.p
	if version == "" {
		version = a.pick("3.12", "3.12", "3.13")
	}
	p.put("", "version", quote(version))
	p.put("", "nodes", a.pick("3", "3", "5"))
	p.put("queue", "durable", "true")
	if atLeast(version, "4.0") { // without mirrors
		if a.chance(7, 8) {
			p.put("queue", "x-queue-type", a.pick("quorum", "quorum", "quorum", "stream"))
			p.put("consumer", "prefetch", "100") // streams refuse consumers without it
		}
	} else if a.chance(7, 8) {
		if a.chance(1, 4) {
			p.put("policy", "ha-mode", "exactly")
			p.put("policy", "ha-params", "2")
		} else {
			p.put("policy", "ha-mode", "all")
		}
		p.put("policy", "ha-sync-mode", a.pick("automatic", "automatic", "manual"))
		if atLeast(version, "3.7") && a.chance(1, 3) {
			p.put("policy", "ha-promote-on-failure", "when-synced")
		}
	}
	if !atLeast(version, "4.3") {
		p.put("broker", "cluster_partition_handling", a.pick("ignore", "pause_minority", "pause_minority", "autoheal"))
	}
	if a.chance(1, 3) {
		p.put("broker", "net_ticktime", "10")
	}
	p.put("producer", "confirms", "true")
	p.put("producer", "delivery_mode", a.pick("2", "2", "2", "1"))
}

// topology lists the hosts that faults can name and how many of them may be down.
func (a *generator) topology() {
	n := func(name string, otherwise int) int {
		if v, err := strconv.Atoi(a.p.Value("", name)); err == nil {
			return v
		}
		return otherwise
	}
	add := func(format string, count int) (out []string) {
		for i := range count {
			out = append(out, fmt.Sprintf(format, i+1))
		}
		return out
	}
	switch a.p.Model {
	case "kafka":
		a.servers = add("broker-%d", n("brokers", 3))
		a.limit["server"] = 1 // of three replicas a partition keeps two
		if a.p.Value("", "coordination") == "zookeeper" {
			a.coord = add("zk-%d", n("zookeepers", 3))
		} else if a.p.Value("", "controllers") != "combined" {
			a.coord = add("controller-%d", n("controllers", 3))
		}
		a.limit["coordinator"] = (len(a.coord) - 1) / 2
	case "rocketmq":
		for g := range n("brokerGroups", 1) {
			for i := range n("slaves", 1) + 1 {
				a.servers = append(a.servers, fmt.Sprintf("broker-%c-%d", 'a'+g, i))
			}
		}
		a.limit["server"] = 1
		a.coord = add("namesrv-%d", n("nameservers", 2))
		a.limit["coordinator"] = len(a.coord) - 1
	default:
		a.servers = add("n%d", n("nodes", 3))
		a.limit["server"] = (len(a.servers) - 1) / 2
	}
}

// faults draws between one and most faults from menu, or from Drawing.Faults if that names any.
func (a *generator) faults(menu []string, most uint64) {
	if len(a.d.Faults) > 0 {
		menu = a.d.Faults
	}
	var on []string
	for len(on) == 0 {
		for _, action := range menu {
			if len(menu) < 4 || a.chance(1, 3) {
				on = append(on, action)
			}
		}
	}
	for range 1 + a.Below(most) {
		for range 10 {
			f := a.fault(on[a.Below(uint64(len(on)))])
			if a.d.Unbounded || a.fits(&f) {
				a.p.Faults = append(a.p.Faults, f)
				break
			}
		}
	}
	slices.SortStableFunc(a.p.Faults, func(x, y Fault) int { return int(x.At - y.At) })
}

// fits says whether a majority is left with one more fault.
func (a *generator) fits(f *Fault) bool {
	if f.down == "" {
		return true
	}
	together := 1
	for i := range a.p.Faults {
		if g := &a.p.Faults[i]; g.down == f.down && g.At < f.End() && f.At < g.End() {
			together++
		}
	}
	return together <= a.limit[f.down]
}

// fault draws one fault of an action.
func (a *generator) fault(action string) Fault {
	f := Fault{Action: action}
	if faults.KindOf(action).DisablesServer {
		f.down = "server"
	}
	f.At = 2000 + int64(a.Below(uint64(a.p.Duration-7000)))
	if n := len(a.p.Faults); n > 0 && a.chance(1, 2) {
		// Right after another one: what recovers is hit again, and whoever took over is hit next.
		last := a.p.Faults[a.Below(uint64(n))]
		f.At = min(last.End()+a.between(1, 4000), a.p.Duration-5000)
	}
	f.Length = min(a.between(100, 30_000), a.p.Duration-f.At)
	key := func(k, v string) { f.Keys = append(f.Keys, Pair{k, v}) }
	switch action {
	case "kill", "stop", "pause", "power-loss", "wipe":
		if len(a.coord) > 0 && a.chance(1, 5) {
			f.down = "coordinator"
			key("selector", a.pick(a.coord...))
		} else {
			key("selector", a.server())
		}
		if action == "power-loss" && a.chance(1, 2) {
			key("crash", a.pick("all", "prefix", "pages"))
		}
	case "partition":
		a.cut(key)
	case "delay":
		a.link(key)
		latency := a.between(1, 800)
		key("latency", fmt.Sprintf("%dms", latency))
		key("jitter", fmt.Sprintf("%dms", a.Below(uint64(latency)+1)))
	case "loss":
		a.link(key)
		key("percent", a.pick("1", "5", "20", "60"))
	case "bandwidth":
		a.link(key)
		key("rate", a.pick("20KB", "200KB", "2MB"))
	case "reset":
		key("selector", a.server())
		f.Length = min(f.Length, 3000)
	case "disk-slow":
		key("selector", a.server())
		key("factor", a.pick("5", "20", "200"))
	case "disk-stall":
		key("selector", a.server())
	case "disk-error":
		key("selector", a.server())
		key("ops", a.pick("[write]", "[sync]", "[read]"))
		key("error", "EIO")
	case "disk-full":
		key("selector", a.server())
		key("fill", a.pick("80%", "91%", "100%"))
	case "disk-lie":
		key("selector", a.server())
	case "disk-corrupt":
		f.Length = 0 // it is never undone
		key("selector", a.server())
		key("what", a.pick("flip", "flip", "zero", "truncate", "delete"))
		key("path", quote(messageFiles[a.p.Model]))
	case "memory":
		key("selector", a.server())
		key("used", a.pick("30%", "65%", "90%"))
	case "clock-drift":
		key("selector", a.server())
		key("ppm", a.pick("200", "-5000", "100000"))
	case "cpu":
		key("selector", a.server())
		key("factor", a.pick("5", "50", "500"))
	case "clock-jump":
		key("selector", a.server())
		key("by", a.pick("-30s", "-1s", "1s", "30s"))
	case "client-crash":
		key("selector", a.pick("producer-0", "consumer-0"))
	}
	return f
}

// messageFiles matches the files in which a broker keeps message bodies.
var messageFiles = map[string]string{"kafka": "kafka-logs/t0-0/*.log", "rocketmq": "store/commitlog/*", "rabbitmq": "*.rdq"}

// server is one server: by its role at the moment, or by its name.
func (a *generator) server() string {
	if a.chance(1, 2) {
		return a.pick("primary", "primary", "replica")
	}
	if a.d.Unbounded && a.chance(1, 2) {
		return strings.Join(a.servers, "+")
	}
	return a.pick(a.servers...)
}

// cut draws a partition that takes at most one server from the others.
func (a *generator) cut(key func(k, v string)) {
	if len(a.servers) > 2 && a.chance(1, 3) {
		i := a.Below(uint64(len(a.servers)))
		j := (i + 1 + a.Below(uint64(len(a.servers)-1))) % uint64(len(a.servers))
		key("between", fmt.Sprintf("[%s, %s]", a.servers[i], a.servers[j]))
	} else {
		key("selector", a.server())
	}
	if a.chance(1, 3) {
		key("direction", a.pick("to", "from"))
	}
	if a.chance(1, 4) {
		key("port", a.pick("replication", "client"))
	}
	if a.chance(1, 4) {
		key("style", "reset")
	}
	if a.chance(1, 4) {
		key("clients", "majority")
	}
}

// link draws whose packets suffer.
func (a *generator) link(key func(k, v string)) {
	key("selector", a.server())
	if a.chance(1, 3) {
		key("direction", a.pick("to", "from"))
	}
}
