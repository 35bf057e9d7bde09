package audit

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka/group"
)

// This file writes the scenario of one failure.
//
// Each kind of topics or queues has three types of streams, whose names tell the kind: k0-live1.
//
//   - A live stream measures downtime. Its consumers keep up, and its load ends with the failure.
//   - A peak stream has a burst when the failure occurs, and goes on after the repair. Its consumer keeps up, so it can
//     have read what the broker then loses, and skip the messages that get the same offsets. Before 5.3, a RocketMQ
//     master serves messages before it flushes them, so that happens even with SYNC_FLUSH.
//   - A backlog stream has the same load and no consumer, because a message that was delivered does not count as lost.
//     The checker reads it when the cluster has recovered, as the latest possible consumer would.

const (
	failsAt   = 15 // seconds
	joinsAt   = 25 // when further consumer groups start
	aftermath = 40 // how long the load goes on after the repair: a server boots, and clients refresh their routes

	fillSeconds = 8 // see liveRate

	joining = "-joins"
)

// streamName matches the name of a stream, with the rest of a partition's or a consumer group's name.
var streamName = regexp.MustCompile(`k(\d+)-(live|peak|backlog)\d+(-\d+|-reads|-joins\d+)?`)

// rate returns the number of messages per second of a live stream.
func (p *plan) rate() int {
	if p.Model == rocketmq { // its topics have queues on every broker group
		return cmp.Or(p.opt.Rate, 10)
	}
	return cmp.Or(p.opt.Rate, 5)
}

// liveRate returns the rate of a live stream whose load ends after some seconds.
//
// A RabbitMQ publisher whose socket buffer is full no longer notices missed heartbeats. Unless the user gives the rate,
// each therefore begins the failure with the load of an imported scenario. To keep that up would only cost time.
func (p *plan) liveRate(f *failure, seconds int) string {
	if len(f.faults) == 0 {
		return strconv.Itoa(p.rate())
	}
	steps := fmt.Sprintf("{from: 0s, rate: %d}", p.rate())
	if p.fillsBuffers() && failsAt+fillSeconds < seconds {
		steps += fmt.Sprintf(", {from: %ds, rate: %d}, {from: %ds, rate: %d}", failsAt, importer.AssumedRate*p.count("nodes"), failsAt+fillSeconds, p.rate())
	}
	return fmt.Sprintf("[%s, {from: %ds, rate: 0}]", steps, seconds)
}

func (p *plan) fillsBuffers() bool { return p.Model == rabbitmq && p.opt.Rate == 0 }

// scenario writes the scenario of a failure that is repaired after some seconds of load.
func (p *plan) scenario(f *failure, seconds int) *importer.Page {
	page := &importer.Page{}
	add := func(indent int, format string, args ...any) {
		page.Add(indent, fmt.Sprintf(format, args...), "", importer.Place{})
	}
	add(0, "name: audit")
	if len(f.faults) > 0 {
		add(0, "duration: %ds", seconds+aftermath)
	} else {
		add(0, "duration: %ds", seconds)
	}
	add(0, "drain: {quiet: 20s}")
	add(0, "boot: {os: 1s}") // the downtime of the recovery is not measured
	for _, line := range p.hardware() {
		add(0, "%s", line)
	}
	add(0, "streams:")
	for i := range p.kinds {
		for _, stream := range p.streams(i, f, seconds) {
			add(1, "- %s", stream)
		}
	}
	add(0, "systems:")
	p.simulated().Entry(page)
	if len(f.faults) > 0 || f.timing == slowFollowers {
		add(0, "faults:")
	}
	if f.timing == slowFollowers {
		add(1, "- {name: %s, at: %dms, duration: %dms, action: pause, selector: %s}",
			stallName, 1000*failsAt-stallMillis, 2*stallMillis, strings.Join(p.survivors(f), "+"))
	}
	for i, x := range f.faults {
		until := fmt.Sprintf("duration: %ds", cmp.Or(x.lasts, seconds-failsAt-x.delay))
		if x.permanent {
			until = "permanent: true"
		}
		add(1, "- {name: fault-%d, at: %ds, %s, action: %s, %s%s}",
			i+1, failsAt+x.delay, until, x.action, p.selector(f, x), x.options)
	}
	if len(f.restarts) > 0 {
		add(0, "operations: [{at: %ds, do: restart, selector: %s, wait: in-sync}]", failsAt, strings.Join(f.restarts, "+"))
	}
	return page
}

// selector returns the key of a fault that names its targets. If a zone has one controller, the active one fails
// in its place, because any zone can have it. The same goes for the members of a DLedger group.
func (p *plan) selector(f *failure, x fault) string {
	if len(x.peers) > 0 {
		return fmt.Sprintf("between: [%s, %s]", strings.Join(x.targets, "+"), strings.Join(x.peers, "+"))
	}
	targets := p.selectByRole(f, x.targets)
	isController := func(host string) bool { return roleOf(host) == "controller" }
	if i := slices.IndexFunc(targets, isController); f.zone && i >= 0 && !slices.ContainsFunc(targets[i+1:], isController) && p.count("controllers") > 2 {
		targets[i] = "controller"
	}
	return "selector: " + strings.Join(targets, "+")
}

// simulated returns the cluster without what would defeat the placement or the measurement of the load.
func (p *plan) simulated() *importer.Cluster {
	c := p.With(models.Broker, "queue_master_locator", "").With(models.Broker, "queue_leader_locator", "")
	c.Settings[models.Topic], c.Settings[models.Queue], c.Settings[models.Policy] = nil, nil, nil // the kinds have them
	if p.Model != kafka {
		return c
	}
	if p.delaysFirstRebalance() {
		c = c.With(models.Broker, rebalanceDelay, "") // a new group waits on purpose, which is no outage
	}
	if p.checksRetentionRarely() {
		c = c.With(models.Broker, retentionCheck, "1000")
	}
	if p.needsKeys() {
		c = c.With(models.Broker, "log.cleaner.enable", "false") // compaction drops messages on purpose
	}
	return c.With(models.Broker, "offsets.topic.num.partitions", strconv.Itoa(p.count("brokers")))
}

// homes returns the indexes of the leaders that get a peak and a backlog stream, which are those that fail, and of those that get
// a live stream, which include one whose partition has a failing follower, and any that may fail as the active controller.
func (p *plan) homes(f *failure) (backlog, live []int) {
	if p.Model == rocketmq {
		return []int{0}, []int{0}
	}
	leaders, zones := p.leaders(), p.zones()
	if f.lagging {
		leader := []int{slices.Index(leaders, f.faults[0].targets[0])}
		return leader, leader
	}
	failing := slices.Concat(p.victims, p.machine("zk-1"), p.machine("controller-1"))
	for _, z := range p.distinctZones() {
		if i := slices.IndexFunc(zones[z].Hosts, storesMessages); i >= 0 {
			failing = append(failing, zones[z].Hosts[i])
		}
	}
	for _, host := range failing {
		if i := slices.Index(leaders, host); i >= 0 && !slices.Contains(backlog, i) {
			backlog = append(backlog, i)
		}
	}
	live = slices.Clone(backlog)
	if previous := (backlog[0] + len(leaders) - 1) % len(leaders); !slices.Contains(live, previous) {
		live = append(live, previous)
	}
	for i, host := range leaders {
		fails := slices.ContainsFunc(f.faults, func(x fault) bool { return !f.zone && slices.Contains(x.targets, host) })
		// Any voter can win a KRaft election; with ZooKeeper, the last broker starts as the controller.
		controls := p.isVoter(host) || (p.count("zookeepers") > 0 && i == len(leaders)-1)
		if (fails || (controls && strings.HasPrefix(f.id, "controller-"))) && !slices.Contains(live, i) {
			live = append(live, i)
		}
	}
	return backlog, live
}

// streams returns the streams of the kind with an index, in the scenario language. The failure ends after some seconds.
func (p *plan) streams(index int, f *failure, seconds int) (streams []string) {
	k, options := &p.kinds[index], ""
	if p.needsKeys() {
		options = ", keys: 1000"
	}
	if f.stays {
		options += ", stay: true"
	}
	if k.acksAll {
		options += ", acks: all"
	}
	add := func(name string, home int, rate string, groups []string) {
		// Several producers keep a Kafka leader busy while one waits, and connect to every RabbitMQ node.
		layout, producers := "partitions: 1", 1
		switch p.Model {
		case kafka:
			ids := p.assignment(home, k)
			layout, producers = fmt.Sprintf("topic: %s, assignment: [%s]",
				flow(replaced(k.settings, topicFactor, strconv.Itoa(len(ids)))), strings.ReplaceAll(fmt.Sprint(ids), " ", ", ")), 3
		case rabbitmq:
			layout, producers = fmt.Sprintf("home: n%d, queue: %s, policy: %s", home+1, flow(k.settings), flow(k.policy)), p.count("nodes")
		}
		streams = append(streams, fmt.Sprintf("{name: %s, %s, messageSize: %dB, producers: [{count: %d, rate: %s%s}], consumers: [%s]}",
			name, layout, p.messageSize(), producers, rate, options, strings.Join(groups, ", ")))
	}
	prefetch := ""
	if k.queueType() == "stream" && !p.set.IsSet(models.ConsumerSection, "prefetch") {
		prefetch = ", prefetch: 100"
	}
	backlog, live := p.homes(f)
	if f.timing != usual || f.idle {
		live = nil
	}
	for i, home := range live {
		name := fmt.Sprintf("k%d-live%d", index, i)
		options := prefetch
		if p.Model == rabbitmq { // a consumer that is connected to the failing node has the longest wait
			options += fmt.Sprintf(", at: n%d", home+1)
		}
		groups := []string{fmt.Sprintf("{group: %s-reads%s}", name, options)}
		// The stream that is least likely to fail shows whether groups work whichever broker coordinates them.
		if !f.lagging {
			for _, g := range p.joiningGroups(name, index == len(p.kinds)-1 && i == len(live)-1, i == 0) {
				groups = append(groups, fmt.Sprintf("{group: %s, start: %ds}", g, joinsAt))
			}
		}
		add(name, home, p.liveRate(f, seconds), groups)
	}
	burst := p.burstRate(f, seconds)
	for i, home := range backlog {
		peak, unread := fmt.Sprintf("k%d-peak%d", index, i), fmt.Sprintf("k%d-backlog%d", index, i)
		if f.id == healthyID { // there is no recovery to wait for, and models raise no retention for a stream without consumers
			add(unread, home, burst, []string{fmt.Sprintf("{group: %s-reads, start: drain%s}", unread, prefetch)})
			continue
		}
		add(peak, home, burst, append([]string{fmt.Sprintf("{group: %s-reads%s}", peak, prefetch)}, p.listStaleGroups(f, peak)...))
		add(unread, home, burst, nil)
	}
	if p.probesQueueGaps(f) {
		streams = append(streams, p.writeFlushedStream(fmt.Sprintf("k%d-backlog%d", index, len(backlog))))
	}
	return streams
}

// burstRate returns the rate of peak and backlog streams. A burst ensures that messages are on their way to the disk and
// to the replicas when the failure occurs; it outlasts several fsyncs. Producers that wait for no acknowledgement may lose only
// what they send within one round trip, so their burst is denser at the failure.
// After a quick repair, a higher rate meets the server before it knows its role.
func (p *plan) burstRate(f *failure, repair int) string {
	steps := fmt.Sprintf("{from: 0s, rate: 2}, {from: %d.96s, rate: 3000}", failsAt-1)
	if p.unconfirmed() {
		steps += fmt.Sprintf(", {from: %d.999s, rate: 20000}, {from: %d.001s, rate: 3000}", failsAt-1, failsAt)
	}
	if f.idle {
		return fmt.Sprintf("[%s, {from: %d.005s, rate: 0}, {from: %ds, rate: 1}]", steps, failsAt, repair)
	}
	millis := 5
	if f.id == rollingID && p.Model == kafka {
		millis = 50 // leaders change only when the controller has stored that, after some round trips and flushes
	}
	steps += fmt.Sprintf(", {from: %d.%03ds, rate: 1}", failsAt, millis)
	if f.timing == quickRepair {
		steps += fmt.Sprintf(", {from: %ds, rate: 20}, {from: %ds, rate: 1}", repair, repair+10)
	}
	return "[" + steps + "]"
}

// joiningGroups names the consumer groups that start during the failure: one for every coordinator of Kafka, or a
// single one. The consumers of a RabbitMQ queue share its messages, so none joins there.
func (p *plan) joiningGroups(stream string, everyCoordinator, single bool) (names []string) {
	switch {
	case p.Model == kafka && everyCoordinator:
		names = make([]string, p.count("brokers"))
		for i := 0; slices.Contains(names, ""); i++ {
			name := stream + joining + strconv.Itoa(i)
			partition := group.PartitionOf(name, int32(len(names)))
			names[partition] = cmp.Or(names[partition], name)
		}
	case p.Model != rabbitmq && single:
		names = []string{stream + joining + "0"}
	}
	return names
}

// flow writes settings as a YAML mapping on one line.
func flow(list []importer.Value) string {
	var out []string
	for _, v := range list {
		value := v.Value
		if (strings.ContainsAny(value, ",:#{}") && !strings.HasPrefix(value, "[")) || value == "" {
			value = strconv.Quote(value)
		}
		out = append(out, v.Name+": "+value)
	}
	return "{" + strings.Join(out, ", ") + "}"
}
