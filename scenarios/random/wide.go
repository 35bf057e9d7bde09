package random

import (
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
	"github.com/mqsim/mqsim/sim"
)

// tables returns the setting tables of the models.
var tables = sync.OnceValue(func() map[string]*models.Table {
	return map[string]*models.Table{"kafka": kafka.Table(), "rocketmq": rocketmq.Table(), "rabbitmq": rabbitmq.Table()}
})

// wideAttempts bounds how often a seed is drawn again because the loader refused the combination.
const wideAttempts = 100

// wide draws one scenario from the whole language.
type wide struct {
	generator
	table   *models.Table
	version string
	label   string // of this attempt; see use
}

// drawWide draws scenarios until one loads, so the rules on which settings exclude each other stay in the loader.
func drawWide(d Drawing, seed uint64) (p *Plan, err error) {
	for attempt := range wideAttempts {
		if p, err = drawAttempt(d, seed, attempt); err != nil {
			return nil, err
		}
		if _, err = p.Scenario(); err == nil {
			return p, nil
		}
	}
	return nil, err
}

// drawAttempt draws one candidate, which the loader may refuse.
func drawAttempt(d Drawing, seed uint64, attempt int) (*Plan, error) {
	w := &wide{
		generator: generator{p: &Plan{Model: d.Model, Seed: seed, Drawing: d}, d: d, limit: map[string]int{}},
		table:     tables()[d.Model], label: fmt.Sprintf("wide/%s/%d/", d.Model, attempt),
	}
	return w.p, w.draw()
}

// use switches to the random stream of one topic, so that a new key or setting leaves most scenarios as they were.
func (w *wide) use(topic string) { w.Rand = sim.NewRand(w.p.Seed, w.label+topic) }

func (w *wide) draw() error {
	w.use("cluster")
	w.p.Duration = int64(15+w.Below(31)) * 1000
	w.cluster()
	if err := w.p.setAll(w.d.Sets); err != nil { // a fixed topology decides which hosts there are
		return err
	}
	w.topology()
	w.use("environment")
	w.environment()
	w.use("streams")
	w.streams()
	w.settings()
	w.use("faults")
	w.schedule()
	w.use("zones")
	w.zones()
	w.use("hazards")
	w.hazards()
	w.use("situation")
	w.situation()
	w.reconcile()
	return w.p.setAll(w.d.Sets)
}

// sometimes appends key with one of the values to list, once in n draws.
func (w *wide) sometimes(list *[]Pair, n uint64, key string, values ...string) bool {
	if !w.chance(1, n) {
		return false
	}
	*list = withPair(*list, key, w.pick(values...))
	return true
}

// cluster draws the version, the topology and the settings that decide how data is replicated.
func (w *wide) cluster() {
	var versions []string
	for _, v := range w.table.Versions {
		versions = append(versions, v.Name)
	}
	w.version = w.pick(versions...)
	if other := sim.NewRand(w.p.Seed, w.label+"release"); other.Chance(1, 8) {
		w.version = w.table.OtherReleases[other.Below(uint64(len(w.table.OtherReleases)))]
	}
	if w.d.version() != "" {
		w.version = w.d.version()
	}
	w.p.put("", "version", quote(w.version))
	if release, err := w.table.FindRelease(w.version); err == nil {
		w.version = release.Version
	}
	map[string]func(){"kafka": w.kafkaCluster, "rocketmq": w.rocketmqCluster, "rabbitmq": w.rabbitmqCluster}[w.p.Model]()
}

func (w *wide) kafkaCluster() {
	p := w.p
	brokers := []int{1, 2, 3, 3, 3, 3, 4, 5}[w.Below(8)]
	p.put("", "brokers", strconv.Itoa(brokers))
	if atLeast(w.version, "4.0") || (atLeast(w.version, "3.3") && w.chance(2, 3)) {
		p.put("", "coordination", "kraft")
		p.put("", "controllers", w.pick("1", "3", "3", "combined"))
	} else {
		p.put("", "coordination", "zookeeper")
		p.put("", "zookeepers", w.pick("1", "3", "3"))
	}
	if w.chance(1, 8) {
		p.put("", "disks", "2")
	}
	replicas := min(brokers, []int{1, 2, 3, 3, 3}[w.Below(5)])
	p.put("topic", "replication.factor", strconv.Itoa(replicas))
	p.put("topic", "min.insync.replicas", strconv.Itoa(min(replicas, 1+int(w.Below(2)))))
	p.put("producer", "acks", w.pick("all", "all", "all", "all", "1", "1", "0"))
	// The internal topics have 50 partitions by default, which would be most of the cost of a run.
	internal := strconv.Itoa(min(brokers, 3))
	w.putIfAvailable("broker", "offsets.topic.num.partitions", w.pick("1", "3"))
	w.putIfAvailable("broker", "offsets.topic.replication.factor", internal)
	w.putIfAvailable("broker", "transaction.state.log.num.partitions", "2")
	w.putIfAvailable("broker", "transaction.state.log.replication.factor", internal)
	w.putIfAvailable("broker", "transaction.state.log.min.isr", strconv.Itoa(min(brokers, 2)))
}

func (w *wide) rocketmqCluster() {
	p, modes := w.p, []string{"classic", "classic", "classic"}
	if atLeast(w.version, "4.5") {
		modes = append(modes, "dledger")
	}
	if atLeast(w.version, "5.0") {
		modes = append(modes, "controller", "controller", "acting-master")
	}
	mode := w.pick(modes...)
	p.put("", "mode", mode)
	p.put("", "brokerGroups", w.pick("1", "1", "2"))
	p.put("", "nameservers", w.pick("1", "2", "2"))
	switch mode {
	case "classic":
		p.put("", "slaves", w.pick("0", "1", "1", "2"))
	case "dledger":
		p.put("", "slaves", "2")
	case "controller":
		p.put("", "controllers", w.pick("1", "3"))
		fallthrough
	default:
		p.put("", "slaves", w.pick("1", "2"))
	}
	if p.Value("", "slaves") != "0" && w.chance(1, 2) {
		p.put("broker", "brokerRole", "SYNC_MASTER")
		w.putIfAvailable("broker", "inSyncReplicas", w.pick("1", "2", "2"))
	}
	p.put("broker", "flushDiskType", w.pick("SYNC_FLUSH", "ASYNC_FLUSH"))
}

func (w *wide) rabbitmqCluster() {
	p, kinds := w.p, []string{"classic"}
	p.put("", "nodes", w.pick("1", "2", "3", "3", "3", "3", "5"))
	if !atLeast(w.version, "4.0") {
		kinds = append(kinds, "mirrored", "mirrored")
	}
	if atLeast(w.version, "3.8") {
		kinds = append(kinds, "quorum", "quorum")
	}
	if atLeast(w.version, "3.9") {
		kinds = append(kinds, "stream")
	}
	switch kind := w.pick(kinds...); kind {
	case "mirrored":
		p.put("policy", "ha-mode", w.pick("all", "all", "exactly"))
		if p.Value("policy", "ha-mode") == "exactly" {
			p.put("policy", "ha-params", "2")
		}
		p.put("policy", "ha-sync-mode", w.pick("automatic", "automatic", "manual"))
	case "stream":
		p.put("consumer", "prefetch", "100") // a stream refuses consumers without it
		fallthrough
	case "quorum":
		p.put("queue", "x-queue-type", kind)
	}
	w.putIfAvailable("broker", "cluster_partition_handling", w.pick("ignore", "pause_minority", "pause_minority", "autoheal"))
}

// environment draws the hardware, the boot times, the placement and what a run is measured against.
func (w *wide) environment() {
	p := w.p
	if w.chance(1, 4) {
		p.Hardware = w.pick("nvme", "cross-zone", "hdd", "truth-vm", "cloud-ssd")
	}
	w.sometimes(&p.Keys, 12, "network", "{latency: 5ms, jitter: 2ms}", "{latency: 30ms}", "{bandwidth: 2MB}")
	w.sometimes(&p.Keys, 12, "disk", "{fsync: 40ms, write: 200us}", "{bandwidth: 5MB, randomAccess: 5ms}", "{capacity: 20GB}")
	w.sometimes(&p.Keys, 12, "cpu", "{cores: 1}", "{cores: 2, shared: true}", "{memory: 2GiB}")
	w.sometimes(&p.Keys, 6, "boot", "{os: 2s..10s}", "{os: 5s, "+p.Model+": 1s..12s}")
	w.sometimes(&p.Keys, 20, "warmup", "0s", "5s")
	w.sometimes(&p.Keys, 20, "slo", "500ms", "3s")
	w.sometimes(new([]Pair), 20, "", "", "") // without this draw, each seed would name another scenario than in earlier reports
	// The default limit of 15 minutes would let a consumer that never catches up cost more than all the rest.
	quiet := map[string]string{"kafka": "320s", "rocketmq": "180s", "rabbitmq": "180s"}[p.Model]
	p.Keys = append(p.Keys, Pair{"drain", "{quiet: " + quiet + ", limit: " + w.pick("20s", "90s", "6m", "6m") + "}"})
	if w.chance(1, 15) {
		p.put("", "boot", w.pick("1s", "2s..15s"))
	}
	if w.chance(1, 15) {
		p.put("", "home", w.home())
	}
	if p.Value("", "coordination") == "zookeeper" && w.chance(1, 8) {
		p.put("", "controller", w.pick(w.servers...))
	}
	w.sometimes(&p.Keys, 50, "cpu", "{speed: 0.5}")
	w.sometimes(&p.Keys, 50, "network", "{clientBandwidth: 2MB}")
}

// home returns a server on which a stream can be placed.
func (w *wide) home() string {
	if w.p.Model == "rocketmq" {
		return w.servers[0]
	}
	return w.pick(w.servers...)
}

// replicas returns a list of distinct broker numbers, as long as the replication factor.
func (w *wide) replicas() string {
	n, _ := strconv.Atoi(w.p.Value("topic", "replication.factor"))
	var ids []string
	for _, i := range w.Perm(len(w.servers))[:min(n, len(w.servers))] {
		ids = append(ids, strconv.Itoa(i+1))
	}
	return flowList(ids)
}

// clients returns the names of all producers or of all consumers.
func (w *wide) clients(kind string) (names []string) {
	for _, s := range w.p.Streams {
		for _, group := range map[string][][]Pair{"producer": s.Producers, "consumer": s.Consumers}[kind] {
			count, _ := strconv.Atoi(valueOf(group, "count"))
			for range max(1, count) {
				names = append(names, fmt.Sprintf("%s-%d", kind, len(names)))
			}
		}
	}
	return names
}

// client returns the name of one producer or consumer.
func (w *wide) client() string {
	return w.pick(slices.Concat(w.clients("producer"), w.clients("consumer"), w.clients("consumer"))...)
}
