package random

import (
	"slices"
	"strconv"
	"strings"
)

// A limit takes effect only if load, consumers, settings and faults fit together, which independent draws almost never
// achieve. This file draws such situations as a whole, on top of the rest of the scenario.

// situation adds one situation to half of the scenarios, and to most of those a failure of a server in its midst.
func (w *wide) situation() {
	if w.chance(1, 2) || len(w.d.Faults) > 0 {
		return
	}
	if s := &w.p.Streams[0]; len(s.Consumers) == 0 {
		s.Consumers = append(s.Consumers, []Pair{{"group", "t0-a"}})
	}
	all := []func(){
		w.overrun, w.overrun, w.overrun, w.overrun, w.crashLoop, w.clockStep, w.exhaustion, w.distance, w.longOutage,
		w.lostCoordinators, w.everywhere, w.twoPaces, w.twoPaces, w.deployment,
	}
	all[w.Below(uint64(len(all)))]()
	if w.chance(2, 3) {
		w.inject(w.pick("kill", "kill", "stop", "power-loss", "pause", "partition"), w.moment(), w.between(3000, 25_000), w.role())
	}
}

func (w *wide) inject(action string, at, length int64, selector string, keys ...Pair) {
	keys = append([]Pair{{"selector", selector}}, keys...)
	w.p.Faults = append(w.p.Faults, Fault{Action: action, At: at, Length: length, Keys: keys})
}

// role returns a selector for a server with a part in the first stream.
func (w *wide) role() string {
	roles := []string{"primary", "primary", "primary", "replica"}
	if group := valueOf(w.p.Streams[0].Consumers[0], "group"); w.p.Model == "kafka" && group != "new" {
		roles = append(roles, "controller", "group-coordinator("+group+")")
	}
	return w.pick(roles...)
}

// load gives the first stream a steady rate and a message size.
func (w *wide) load(rate, size string) {
	s := &w.p.Streams[0]
	s.Producers[0] = withPair(s.Producers[0], "rate", rate)
	s.Settings = withSetting(s.Settings, Setting{"", "messageSize", size})
}

// oneOf applies one of some sets of settings, written like those of a feature.
func (w *wide) oneOf(sets ...string) { w.apply(strings.Split(w.pick(sets...), "; ")) }

// fallBehind makes the first consumers of the first stream slow, late or absent.
func (w *wide) fallBehind() {
	keys := &w.p.Streams[0].Consumers[0]
	switch w.Below(4) {
	case 0:
		*keys = withPair(*keys, "start", w.pick("drain", ms(w.p.Duration-5000)))
	case 1:
		w.inject(w.pick("client-crash", "stop", "pause"), w.between(2000, 6000), w.between(9000, 30_000), "consumers", Pair{"mode", "all"})
	default:
		*keys = withPair(*keys, "process", w.pick("60ms", "150ms"))
		if w.p.Model == "rabbitmq" {
			*keys = withPair(*keys, "prefetch", w.pick("5", "50"))
		}
	}
}

// overrun lets retention, a length limit or an expiry overtake the consumers.
func (w *wide) overrun() {
	w.load("25", "1KiB")
	w.fallBehind()
	switch queue := w.p.Value("queue", "x-queue-type"); {
	case w.p.Model == "kafka":
		const often = "; topic.segment.ms=1000; broker.log.retention.check.interval.ms=1000"
		w.oneOf("topic.retention.ms=3000|8000"+often, "topic.retention.bytes=30000|100000"+often,
			`topic.cleanup.policy=compact; producer.keys=3|50; broker.log.cleaner.backoff.ms=1000; topic.min.cleanable.dirty.ratio=0.1`+often)
	case w.p.Model == "rocketmq":
		w.oneOf("broker.fileReservedTime=0; broker.mappedFileSizeCommitLog=65536; broker.cleanResourceInterval=2000|10000")
		w.inject("disk-full", w.moment(), w.between(12_000, 30_000), w.pick("primary", "brokers"), Pair{"fill", w.pick("80%", "87%")}, Pair{"mode", "all"})
	case queue == "stream":
		w.oneOf("queue.x-max-length-bytes=50000|150000; queue.x-stream-max-segment-size-bytes=20000",
			"policy.max-length-bytes=50000; policy.stream-max-segment-size-bytes=20000",
			"queue.x-max-age=3s|8s; queue.x-stream-max-segment-size-bytes=20000")
	default:
		w.oneOf("queue.x-max-length=30|150; queue.x-overflow=drop-head|reject-publish", "policy.max-length-bytes=50000",
			"queue.x-message-ttl=2000|6000", "policy.message-ttl=4000", "producer.expiration=3000", "queue.x-expires=4000",
			"queue.auto-delete=true")
	}
}

// crashLoop makes a client or a server fail again and again, at times faster than it can finish anything.
func (w *wide) crashLoop() {
	down := w.between(300, 3000)
	again := []Pair{{"every", ms(down + w.between(1000, 6000))}, {"times", w.pick("4", "8")}}
	if w.chance(1, 3) {
		w.inject(w.pick("kill", "pause", "partition", "reset"), 3000, down, w.role(), again...)
		return
	}
	keys := &w.p.Streams[0].Consumers[0]
	w.sometimes(keys, 2, "process", "50ms", "2s")
	w.inject(w.pick("client-crash", "client-crash", "stop", "pause"), 3000, down, w.pick("consumer-0", "consumer-0", "producer-0"), again...)
	if w.p.Value("queue", "x-queue-type") == "quorum" {
		w.oneOf("queue.x-delivery-limit=1|3|20")
	}
}

// clockStep moves a clock by more than messages are retained.
func (w *wide) clockStep() {
	w.load("15", "1KiB")
	w.fallBehind()
	switch {
	case w.p.Model == "kafka":
		w.oneOf("topic.retention.ms=3600000|604800000; topic.segment.ms=2000|604800000; broker.log.retention.check.interval.ms=2000")
	case w.p.Model == "rocketmq":
		w.oneOf("broker.mappedFileSizeCommitLog=65536")
	case w.p.Value("queue", "x-queue-type") == "stream":
		w.oneOf("queue.x-max-age=1h; queue.x-stream-max-segment-size-bytes=20000")
	default:
		w.oneOf("queue.x-message-ttl=600000", "producer.expiration=600000")
	}
	w.inject("clock-jump", w.moment(), w.between(5000, 30_000), w.pick("primary", "primary", "replica", "producer-0", "consumer-0"),
		Pair{"by", w.pick("2h", "76h", "200h", "-2h", "-200h")})
}

// exhaustion lets messages fill the disks or the memory.
func (w *wide) exhaustion() {
	w.load("8", "64KiB")
	for i := range w.p.Streams { // a backlog would not fit
		s := &w.p.Streams[i]
		s.Settings = slices.DeleteFunc(s.Settings, func(o Setting) bool { return o.Name == "backlog" })
	}
	w.fallBehind()
	switch p := w.p; {
	case p.Model == "rabbitmq" && w.chance(1, 2):
		p.Keys = withPair(p.Keys, "cpu", "{memory: 260MiB}") // the node itself takes 100 MiB
		p.put("broker", "vm_memory_high_watermark", "0.4")
	case p.Model == "rabbitmq":
		p.Keys = withPair(p.Keys, "disk", "{capacity: 56MB}")
	default:
		p.Keys = withPair(p.Keys, "disk", "{capacity: "+w.pick("6MB", "10MB")+"}")
		w.oneOf(map[string]string{"kafka": "topic.segment.bytes=1048576", "rocketmq": "broker.mappedFileSizeCommitLog=1048576"}[p.Model])
	}
}

// distance spreads the cluster over zones that are far apart.
func (w *wide) distance() {
	p := w.p
	if p.Value("", "zones") == "" && valueOf(p.Keys, "zones") == "" {
		p.Keys = append(p.Keys, Pair{"zones", w.pick("[a, b]", "[a, b, c]")})
	}
	p.Keys = withPair(p.Keys, "network", "{betweenZones: {latency: "+w.pick("20ms", "75ms", "150ms")+w.pick("", ", bandwidth: 100KB")+"}}")
	w.load(w.pick("5", "25"), "1KiB")
	s := &p.Streams[0]
	w.sometimes(&s.Producers[0], 2, "zone", "a", "b")
	w.sometimes(&s.Consumers[0], 2, "zone", "a", "b")
	w.sometimes(&s.Consumers[0], 3, "process", "60ms")
}

// longOutage outlasts the slowest failure detectors, and the retention of offsets.
func (w *wide) longOutage() {
	length := w.between(65_000, 140_000)
	w.p.Duration = max(w.p.Duration, (length/1000+25)*1000)
	for _, s := range w.p.Streams {
		for i := range s.Producers {
			s.Producers[i] = withPair(s.Producers[i], "rate", strconv.FormatUint(1+w.Below(3), 10))
		}
	}
	if w.chance(1, 3) {
		w.inject(w.pick("client-crash", "pause"), 8000, length, w.pick("consumer-0", "consumers"), Pair{"mode", "all"})
		if w.p.Model == "kafka" {
			w.oneOf("broker.offsets.retention.minutes=1; broker.offsets.retention.check.interval.ms=5000")
		}
		return
	}
	w.inject(w.pick("power-loss", "pause", "partition", "disk-stall"), 8000, length, w.role())
}

// lostCoordinators takes away all or most of the servers that keep the metadata, or the only replica of the offsets.
func (w *wide) lostCoordinators() {
	if w.p.Model == "kafka" && w.chance(1, 3) {
		w.p.put("broker", "offsets.topic.replication.factor", "1")
		w.inject("kill", w.between(2000, 8000), w.between(5000, 30_000), w.pick(w.servers...))
		return
	}
	hosts := w.coord
	if len(hosts) == 0 {
		hosts = w.servers
	}
	w.inject(w.pick("kill", "power-loss", "partition"), w.between(2000, 8000), w.between(10_000, 30_000), strings.Join(hosts, "+"),
		Pair{"mode", w.pick("all", "majority")})
}

// everywhere slows down the disks or the links of all servers at once.
func (w *wide) everywhere() {
	all := Pair{"mode", "all"}
	w.load("15", "1KiB")
	switch at, length := w.moment(), w.between(5000, 20_000); w.Below(3) {
	case 0:
		w.inject("disk-slow", at, length, "brokers", all, Pair{"latency", w.pick("100ms", "1500ms")})
	case 1:
		w.inject("loss", at, length, "brokers", all, Pair{"percent", w.pick("10", "30")})
	default:
		w.inject("delay", at, length, "brokers", all, Pair{"latency", w.pick("100ms", "600ms")})
	}
}

// twoPaces loses a server or its data when one group has read what another has not.
func (w *wide) twoPaces() {
	w.load("10", "300B")
	w.fallBehind()
	s := &w.p.Streams[0]
	if !w.exclusive() {
		s.Consumers = append(s.Consumers, []Pair{{"group", "prompt"}})
	}
	var keys []Pair
	w.sometimes(&keys, 2, "permanent", "true")
	selector := w.pick("primary", "primary", "brokers")
	w.inject(w.pick("kill", "power-loss", "wipe"), w.moment(), w.between(1000, 10_000), selector, append(keys, Pair{"mode", "all"})...)
}

// deployment restarts the consumers or the producers one after the other.
func (w *wide) deployment() {
	keys := &w.p.Streams[0].Consumers[0]
	if !w.exclusive() {
		*keys = withPair(*keys, "count", w.pick("2", "3"))
	}
	w.p.Operations = append(w.p.Operations, Operation{Do: "restart-client", At: w.moment(), Keys: []Pair{
		{"selector", w.pick("consumers", "consumers", "producers")}, {"took", w.pick("1s", "5s")}, {"pause", w.pick("0s", "4s")},
	}})
}

// exclusive reports whether the queue of the first stream admits only one consumer.
func (w *wide) exclusive() bool {
	return slices.ContainsFunc(w.p.Streams[0].Settings, func(s Setting) bool { return s.Name == "exclusive" })
}
