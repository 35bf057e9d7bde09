package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// This file draws the scenarios of random real runs. Those of package sweep do not fit: they use the whole language, most of
// which a real cluster refuses, and their faults are not scaled to short timers.

// kinds are the brokers, with the modes and releases that they take in turn.
var kinds = []struct {
	model  string
	build  func(d *draft, mode string)
	modes  []string
	latest string
}{
	{"kafka", (*draft).kafka, []string{"zookeeper 3.9", "kraft 4.4", "kraft 3.9", "zookeeper 3.9", "kraft 4.1", "kraft 4.4"}, "4.4"},
	{"rocketmq", (*draft).rocketMQ, []string{"classic 4.9", "controller 5.5", "dledger 4.9", "classic 5.5", "controller 5.3", "dledger 5.3"}, "5.5"},
	{"rabbitmq", (*draft).rabbitMQ, []string{"mirrored 3.13", "quorum 4.2", "classic 4.2", "mirrored 3.13", "quorum 3.13", "classic 3.13"}, "4.2"},
}

// firstRecoverySeed is the first seed that can test recovery. The scenarios of earlier ones are stored, and stay as they are.
const firstRecoverySeed = 88

// firstCurrentSeed is the first seed from which each mode has the latest release that supports it.
const firstCurrentSeed = 122

// draft is a scenario that is being drawn. Times are milliseconds.
type draft struct {
	*sim.Rand
	version string
	// risky asks for settings and faults that can lose messages. The consumers then start after the load, since what they
	// have received is not lost.
	risky bool
	keys  map[string]map[string]any // by the section of the system, or "system", "stream", "producers" and "consumers"
	// leader leads the first partition. Targets are the hosts that no fault has hit yet, and peers the other brokers.
	leader             string
	targets, peers     []string
	faults, operations []string
	from, to           int // of the last fault
	end                int // of the load
}

// drawScenario returns the text of a seed's scenario. Each attempt gives another one of the same kind.
func drawScenario(seed uint64, attempt int) string {
	if splitSeeds.has(seed) {
		return drawSplit(seed, attempt)
	}

	kind, turn := kinds[(seed+2)%3], (seed+2)/3+5
	mode, version, _ := strings.Cut(kind.modes[turn%6], " ")
	if seed >= firstCurrentSeed && mode != "zookeeper" && mode != "mirrored" {
		version = kind.latest
	}
	d := &draft{Rand: sim.NewRand(seed, fmt.Sprint("real/", attempt)), version: version, keys: map[string]map[string]any{}}
	recovers := seed >= firstRecoverySeed && (turn+(turn+1)/6)%3 == 2 // two modes in each six turns, and other ones in the next six
	d.risky = (turn+turn/6)%2 == 0 && mode != "dledger" && !recovers
	d.set("system", "version", fmt.Sprintf("%q", version))
	d.set("stream", "name", "t")
	d.set("stream", "messageSize", pick(d, "200B", "1KiB"))
	d.set("producers", "count", pick(d, 1, 1, 2))
	d.set("producers", "rate", pick(d, 20, 30))
	d.set("consumers", "count", 1)
	d.set("consumers", "process", pick(d, "0ms", "0ms", "10ms"))
	if d.Chance(1, 4) {
		d.set("producers", "resend", "unknown")
	}
	kind.build(d, mode)
	more, quiet := pick(d, 2, 2, 3), 35
	switch {
	case recovers:
		more = 0
		d.addRestarts(turn%2 == 0)
	case d.risky:
		more, quiet = pick(d, 0, 1), 18
		d.set("consumers", "start", "drain")
	case d.faults == nil && d.Chance(1, 2):
		more = 0
		d.maintenance()
	default:
		d.targets = append(d.targets, "consumer-0")
	}
	for len(d.faults) < 3 && more > 0 {
		more--
		d.anyFault()
	}
	return d.text(seed, kind.model, quiet)
}

func pick[T any](d *draft, values ...T) T { return values[d.Below(uint64(len(values)))] }

// between draws a time between two numbers of seconds. It is seldom that of a send.
func (d *draft) between(low, high int) int { return 1000*low + int(d.Below(uint64(1000*(high-low)))) }

func (d *draft) set(section, key string, value any) {
	if d.keys[section] == nil {
		d.keys[section] = map[string]any{}
	}
	d.keys[section][key] = value
}

// maybe sets one of some values, or leaves the default, which is as likely as each of them.
func (d *draft) maybe(section, key string, values ...any) {
	if value := pick(d, append(values, nil)...); value != nil {
		d.set(section, key, value)
	}
}

func (d *draft) kafka(mode string) {
	d.leader, d.peers = "broker-1", []string{"broker-2", "broker-3"}
	d.targets = []string{d.leader, d.peers[0], d.peers[1]}
	d.set("system", "coordination", mode)
	if mode == "zookeeper" {
		d.set("system", "zookeepers", pick(d, 1, 3))
		d.set("system", "controller", pick(d, "broker-2", "broker-3", "broker-3"))
		d.set("broker", "zookeeper.session.timeout.ms", pick(d, 6000, 9000))
		d.targets = append(d.targets, "zk-1")
	} else {
		controllers := pick(d, "1", "3", "combined")
		d.set("system", "controllers", controllers)
		d.maybe("broker", "broker.session.timeout.ms", 6000)
		if controllers != "combined" {
			d.targets = append(d.targets, "controller")
		}
	}
	d.set("broker", "offsets.topic.num.partitions", 3)
	d.set("broker", "replica.lag.time.max.ms", pick(d, 6000, 10000))
	d.set("topic", "replication.factor", 3)
	d.set("topic", "min.insync.replicas", pick(d, 1, 2, 2))
	d.set("producer", "acks", pick(d, "all", "all", "1"))
	d.maybe("producer", "request.timeout.ms", 5000, 10000)
	d.set("consumer", "session.timeout.ms", pick(d, 6000, 10000))
	d.set("consumer", "heartbeat.interval.ms", 2000)
	d.maybe("consumer", "enable.auto.commit", false)
	switch {
	case !d.risky:
		d.set("stream", "partitions", pick(d, 1, 2))
		d.set("consumers", "count", pick(d, 1, 1, 2))
		d.set("producers", "route", "each")
	case d.Chance(2, 3) || d.keys["system"]["controllers"] == "combined": // the old leader goes on acknowledging
		d.set("producer", "acks", 1)
		d.fault(d.leader, d.between(16, 24), pick(d, "action: partition, selector: %s", "action: partition, selector: %s", "action: pause, selector: %s"))
	default: // a stale follower is elected
		d.set("system", "assignment", "[[1, 2]]")
		d.set("topic", "replication.factor", 2)
		d.set("topic", "min.insync.replicas", 1)
		d.set("topic", "unclean.leader.election.enable", true)
		if mode == "zookeeper" {
			d.set("system", "controller", "broker-3")
		}
		d.fault("broker-2", d.between(16, 18), pick(d, "action: pause, selector: %s", "action: partition, selector: %s"))
		d.faultAt(d.leader, d.to-d.between(1, 3), d.between(12, 15), pick(d, "action: kill, selector: %s", "action: pause, selector: %s"))
	}
}

func (d *draft) rocketMQ(mode string) {
	d.leader, d.peers = "broker-a-0", []string{"broker-a-1"}
	d.targets = []string{d.leader, d.peers[0], "namesrv-1"}
	d.set("system", "mode", mode)
	d.set("system", "nameservers", pick(d, 1, 2))
	d.set("stream", "partitions", pick(d, 1, 2))
	d.maybe("producers", "send", "sync")
	// Real clients start with the load, so the times of the faults cover all phases only of short timers.
	for _, client := range []string{"producer", "consumer"} {
		d.maybe(client, "pollNameServerInterval", 3000, 5000, 8000)
		d.maybe(client, "heartbeatBrokerInterval", 3000, 5000, 8000)
	}
	switch mode {
	case "dledger": // a name would be the leader on some seeds only
		d.leader, d.peers, d.targets = "primary", nil, []string{"primary", "namesrv-1"}
		if d.Chance(1, 3) {
			d.fault("replica", d.between(10, 20), pick(d, "action: pause, selector: %s", "action: partition, selector: %s"))
		}
	case "controller":
		d.set("system", "controllers", pick(d, 1, 1, 3))
		d.set("broker", "controllerHeartBeatTimeoutMills", pick(d, 4000, 6000))
		d.targets = append(d.targets, "controller-1")
		if d.risky { // the old master goes on acknowledging
			d.fault(d.leader, d.between(18, 24), "action: partition, selector: %s")
		} else {
			d.maybe("broker", "allAckInSyncStateSet", true)
		}
	default:
		d.classicRocketMQ()
	}
}

func (d *draft) classicRocketMQ() {
	d.set("broker", "brokerRole", pick(d, "ASYNC_MASTER", "SYNC_MASTER"))
	switch {
	case d.risky: // a slave that has fallen behind is promoted
		d.set("broker", "brokerRole", "ASYNC_MASTER")
		d.fault(d.peers[0], d.between(6, 10), pick(d, "action: pause, selector: %s", "action: partition, selector: %s"))
		d.faults = append(d.faults, fmt.Sprintf("{at: %dms, permanent: true, action: kill, selector: %s}", d.to-d.between(1, 3), d.leader))
		d.operations = []string{fmt.Sprintf("{at: %dms, do: promote-slave, selector: %s, role: ASYNC_MASTER, took: 1s}", d.to+d.between(1, 3), d.peers[0])}
		d.targets, d.end = []string{"namesrv-1"}, d.to+25_000
	case d.Chance(1, 2):
		d.set("system", "brokerGroups", 2)
		d.set("system", "slaves", 0)
		d.maybe("producer", "sendLatencyFaultEnable", true)
		d.set("consumers", "count", pick(d, 1, 2))
		d.peers[0], d.targets[1] = "broker-b-0", "broker-b-0"
	}
}

func (d *draft) rabbitMQ(mode string) {
	d.leader, d.peers = "n1", []string{"n2", "n3"}
	d.targets = []string{d.leader, d.peers[0], d.peers[1]}
	d.set("stream", "home", d.leader)
	d.set("queue", "x-queue-type", strings.Replace(mode, "mirrored", "classic", 1))
	d.set("broker", "net_ticktime", pick(d, 8, 12))
	if d.version == "3.13" { // Mnesia does not heal a partition by default
		d.set("broker", "cluster_partition_handling", pick(d, "autoheal", "pause_minority"))
	}
	if mode == "mirrored" {
		d.set("policy", "ha-mode", "all")
		d.set("policy", "ha-sync-mode", pick(d, "automatic", "automatic", "manual"))
	}
	for _, client := range []string{"producer", "consumer"} {
		d.set(client+"s", "at", pick(d, "n1", "n2", "n3"))
		d.maybe(client, "heartbeat", 3, 5)
	}
	d.set("consumers", "prefetch", pick(d, 1, 10, 100))
	switch {
	case !d.risky:
	case mode == "mirrored": // both sides go on confirming
		d.set("broker", "cluster_partition_handling", "autoheal")
		d.set("producers", "count", 1)
		d.set("producers", "at", d.leader)
		d.fault(d.leader, d.between(18, 24), "action: partition, selector: %s")
	case mode == "classic" && d.Chance(1, 2):
		d.set("producer", "delivery_mode", 1)
		d.fault(d.leader, d.between(5, 10), pick(d, "action: kill, selector: %s", "action: stop, selector: %s"))
	default: // nothing tells the producer that its node is cut off
		d.set("producer", "confirms", false)
		d.set("producer", "heartbeat", pick(d, 3, 5))
		d.set("producers", "at", "n2")
		d.fault("n2", d.between(12, 20), "action: partition, selector: %s, clients: majority")
	}
}

// maintenance adds what operators do on purpose: a rolling restart, or a graceful stop or restart of one broker.
func (d *draft) maintenance() {
	const restartTakes = 15_000
	brokers := []string{d.leader}
	switch {
	case d.Chance(1, 4):
		d.fault(d.leader, d.between(8, 20), "action: stop, selector: %s")
		return
	case d.Chance(2, 3):
		brokers = slices.Concat(d.peers, brokers)
	}
	hosts := "order: [" + strings.Join(brokers, ", ") + "]"
	if d.peers == nil { // the leader is known only by its role
		hosts = "selector: " + d.leader
	}
	at, pause := d.between(3, 6), d.between(0, 4)
	d.operations = []string{fmt.Sprintf("{at: %dms, do: restart, %s, wait: ready, pause: %dms}", at, hosts, pause)}
	d.end = at + len(brokers)*(restartTakes+pause) + 10_000
}

// addRestarts makes consumers read what a broker has recovered from its disk. Either the leader crashes three times, or the
// consumers are behind, and start only after all brokers have crashed together.
func (d *draft) addRestarts(repeated bool) {
	const kill = "action: kill, selector: %s"
	at := d.to + d.between(40, 60) // periodic flushes and checkpoints have passed over most of the log
	if !repeated {
		d.faultAt("brokers", at, d.between(2, 6), kill+", mode: all")
		d.set("consumers", "start", fmt.Sprintf("%dms", d.end))
		d.end += 20_000
		return
	}

	for range 3 {
		d.faultAt("primary", at, d.between(8, 14), kill)
		at = d.end + d.between(5, 10)
	}
}

// anyFault hits another host, mostly with a pause or a partition. Half of the time that is the leader, if it is still to be had.
func (d *draft) anyFault() {
	if len(d.targets) == 0 {
		return
	}
	target := pick(d, d.targets...)
	if slices.Contains(d.targets, d.leader) && d.Chance(1, 2) {
		target = d.leader
	}
	actions := []string{"action: pause, selector: %s", "action: pause, selector: %s"}
	if target == "consumer-0" {
		actions = append(actions, "action: client-crash, selector: %s", "action: client-crash, selector: %s", "action: partition, between: [%s, brokers]")
	} else {
		actions = append(actions, "action: kill, selector: %s", "action: stop, selector: %s",
			"action: partition, selector: %s", "action: partition, selector: %s, clients: majority")
	}
	if target == d.leader {
		actions = append(actions, "action: partition, between: [%s, producers]")
		if d.peers != nil {
			actions = append(actions, "action: partition, between: [%s, "+pick(d, d.peers...)+"]")
		}
	}
	d.fault(target, d.between(8, 20), pick(d, actions...))
}

// fault adds a fault that begins during the last one. The format gets the target.
func (d *draft) fault(target string, length int, format string) {
	at := d.between(3, 9)
	if d.faults != nil {
		at = d.from + d.between(1, min(9, (d.to-d.from)/1000))
	}
	d.faultAt(target, at, length, format)
}

func (d *draft) faultAt(target string, at, length int, format string) {
	d.targets = slices.DeleteFunc(d.targets, func(host string) bool { return host == target })
	d.faults = append(d.faults, fmt.Sprintf("{at: %dms, duration: %dms, "+format+"}", at, length, target))
	recovery := 6000
	if strings.Contains(format, "kill") || strings.Contains(format, "stop") { // a server that still boots prolongs the drain
		recovery = 13_000
	}
	d.from, d.to, d.end = at, at+length, max(d.end, at+length+recovery)
}

// flow prints the keys of a section.
func (d *draft) flow(section string) string {
	var pairs []string
	for _, key := range slices.Sorted(maps.Keys(d.keys[section])) {
		pairs = append(pairs, fmt.Sprint(key, ": ", d.keys[section][key]))
	}
	return strings.Join(pairs, ", ")
}

func (d *draft) text(seed uint64, model string, quiet int) string {
	var b strings.Builder
	fmt.Fprintf(&b, "name: seed-%d\nduration: %ds\ndrain: {quiet: %ds}\n", seed, (d.end+999)/1000, quiet)
	fmt.Fprintf(&b, "streams:\n  - {%s,\n     producers: [{%s}], consumers: [{%s}]}\n", d.flow("stream"), d.flow("producers"), d.flow("consumers"))
	fmt.Fprintf(&b, "systems:\n  %s:\n", model)
	for _, key := range slices.Sorted(maps.Keys(d.keys["system"])) {
		fmt.Fprintf(&b, "    %s: %v\n", key, d.keys["system"][key])
	}
	for _, section := range []string{"broker", "topic", "queue", "policy", "producer", "consumer"} {
		if d.keys[section] != nil {
			fmt.Fprintf(&b, "    %s: {%s}\n", section, d.flow(section))
		}
	}
	if d.faults != nil {
		b.WriteString("faults:\n  - " + strings.Join(d.faults, "\n  - ") + "\n")
	}
	if d.operations != nil {
		b.WriteString("operations:\n  - " + strings.Join(d.operations, "\n  - ") + "\n")
	}
	return b.String()
}

// planText plans a scenario of one system.
func planText(text string, opt verify.Options) (*verify.Plan, error) {
	sc, problems := scenarios.Load("random.yaml", []byte(text))
	if len(problems) > 0 {
		return nil, fmt.Errorf("%w in\n%s", problems, text)
	}
	p, problems := verify.NewPlan(sc, opt)
	if len(problems) > 0 {
		return nil, fmt.Errorf("%w in\n%s", problems, text)
	}
	return p, nil
}

// drawValid returns the first attempt in which each fault has an effect in the simulation, and its prediction. Since that
// depends on the models, a campaign stores the text.
func drawValid(ctx context.Context, seed uint64, opt verify.Options) (string, *verify.Prediction, error) {
	const attempts = 10
	for attempt := range attempts {
		text := drawScenario(seed, attempt)
		p, err := planText(text, opt)
		if err != nil {
			return "", nil, err
		}
		prediction, err := p.Predict(ctx, nil)
		if err != nil || prediction.Doubts() == nil {
			return text, prediction, err
		}
	}
	return "", nil, fmt.Errorf("seed %d gives no valid scenario in %d attempts", seed, attempts)
}
