package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// OpenMessaging is a workload file of the OpenMessaging Benchmark (io.openmessaging.benchmark.Workload).
type OpenMessaging struct {
	File string
	Data []byte
}

// benchmarkLoad is the content of such a file.
type benchmarkLoad struct {
	blank *node // an empty mapping at the start of the file, from which generated nodes take their position

	topics, partitions, size, producers, subscriptions, consumers, rate int64
	keyed                                                               bool
}

// benchmarkKeys is the number of message keys of a keyed workload.
const benchmarkKeys = 10_000

// unusedKeys are valid in a workload file, and get a warning.
var unusedKeys = []struct {
	keys []string
	why  i18n.Msg
}{
	{[]string{"payloadFile", "useRandomizedPayloads", "randomBytesRatio", "randomizedPayloadPoolSize"},
		"has no effect: payloads are generated and never compressed"},
	{[]string{"testDurationMinutes", "warmupDurationMinutes"}, "has no effect: capacity chooses the length of its runs"},
	{[]string{"consumerBacklogSizeGB", "backlogDrainRatio"}, "has no effect: capacity is measured with consumers that keep up"},
}

func (d *decoder) benchmarkLoad(root *node) (b benchmarkLoad) {
	o := d.object(root, "")
	if o == nil {
		return b
	}
	required := func(key string, least, most int64) int64 {
		o.require(key, "an OpenMessaging workload needs it")
		return o.count(key, least, least, most)
	}
	o.str("name", "")
	b = benchmarkLoad{
		blank:  &node{kind: mapping, at: root.at},
		topics: required("topics", 1, maxStreams), partitions: required("partitionsPerTopic", 1, maxPartitions),
		size: required("messageSize", minMessage, maxMessage), producers: required("producersPerTopic", 1, maxClients),
		subscriptions: required("subscriptionsPerTopic", 0, 100), consumers: required("consumerPerSubscription", 0, maxClients),
		rate:  o.count("producerRate", 0, 0, 1<<31-1),
		keyed: o.word("keyDistributor", "NO_KEY", "NO_KEY", "KEY_ROUND_ROBIN", "RANDOM_NANO") != "NO_KEY",
	}
	if b.subscriptions == 0 || b.consumers == 0 {
		b.subscriptions, b.consumers = 0, 0
	}
	for _, unused := range unusedKeys {
		for _, key := range unused.keys {
			if n := o.field(key); n != nil && (key != "consumerBacklogSizeGB" || n.text != "0") {
				d.warn(o.at(key), key, "%s", unused.why.Text())
			}
		}
	}
	o.done()
	return b
}

// checkWith is check with the load of a workload file in the place of the scenario's own.
func (s *Scenario) checkWith(file *OpenMessaging, found Problems) (*Scenario, Problems) {
	root, problems := s.parse(file.File, file.Data)
	d := &decoder{sources: s.sources, problems: append(found, problems...)}
	b := d.benchmarkLoad(root)
	if len(d.problems) > 0 {
		return nil, sorted(d.problems)
	}
	if s.root.get("streams") == nil {
		s.root = s.root.put("workload", b.shortForm())
	}
	s, problems = s.check(nil, nil)
	if s == nil {
		return nil, problems
	}
	ownStreams := func(sys *System) *node { return cmp.Or(sys.node.get("streams"), s.root.get("streams")) }
	if b.keyed || b.subscriptions > 1 || slices.ContainsFunc(s.Systems, func(sys *System) bool { return ownStreams(sys) != nil }) {
		next := s.unread()
		next.root = s.root.put("workload", b.blank.put("messageSize", b.shortForm().get("messageSize"))).put("streams", b.streams(nil, false))
		for _, sys := range s.Systems {
			var first *node
			if own := ownStreams(sys); own != nil && len(own.items) > 0 {
				first = own.items[0]
				d.warn(first.at, "streams", "the workload file replaces these streams and their clients; its topics get the settings of the first")
			}
			next.root, _ = next.root.with([]string{"systems", sys.Name, "streams"}, b.streams(first, sys.Model == "rabbitmq"), root.at) // the path exists
		}
		s, problems = next.check(nil, nil)
		if s == nil {
			return nil, problems
		}
	}
	s.Warnings = append(s.Warnings, sorted(d.warnings)...)
	return s, nil
}

func (b benchmarkLoad) number(n int64) *node { return b.blank.word(strconv.FormatInt(n, 10)) }

// rateOf returns one of some equal parts of the rate. Workloads ask for the highest rate with 0, or with one out of reach.
func (b benchmarkLoad) rateOf(parts int64) *node {
	if b.rate == 0 || b.rate >= maxRate {
		return b.blank.word("max")
	}
	return b.blank.word(result.Ratio(b.rate, parts).String())
}

func (b benchmarkLoad) shortForm() *node {
	return b.blank.put("topics", b.number(b.topics)).put("partitionsPerTopic", b.number(b.partitions)).
		put("producersPerTopic", b.number(b.producers)).put("consumersPerTopic", b.number(b.consumers)).
		put("messageSize", b.blank.word(fmt.Sprintf("%dB", b.size))).put("producerRate", b.rateOf(1))
}

// streams returns the long form, with the settings of a template if there is one. With fanout, each subscription has its
// own queues.
func (b benchmarkLoad) streams(template *node, fanout bool) *node {
	listOf := func(items ...*node) *node { return &node{kind: list, items: items, at: b.blank.at} }
	base, prefix := b.blank.put("partitions", b.number(b.partitions)), "t"
	if template != nil {
		template, prefix = unassigned(template), cmp.Or(template.get("name"), base.word(prefix)).text
	}
	for _, section := range []string{"topic", "queue", "policy"} {
		if settings := template.get(section); settings != nil {
			base = base.put(section, settings.without("bindings"))
		}
	}
	streams := listOf()
	for topic := range b.topics {
		name := fmt.Sprint(prefix, topic)
		producers := b.blank.put("count", b.number(b.producers)).put("rate", b.rateOf(b.topics))
		if b.keyed {
			producers = producers.put("keys", b.number(benchmarkKeys))
		}
		stream := base.put("name", base.word(name))
		var groups, copies []*node
		for i := range b.subscriptions {
			subscription := base.word(fmt.Sprintf("%s-sub%d", name, i))
			group := b.blank.put("count", b.number(b.consumers)).put("group", subscription)
			if fanout && i > 0 {
				streams.items = append(streams.items, base.put("name", subscription).put("consumers", listOf(group)))
				copies = append(copies, subscription)
				producers = producers.put("to", listOf(copies...))
			} else {
				groups = append(groups, group)
				stream = stream.put("consumers", listOf(groups...))
			}
		}
		streams.items = append(streams.items, stream.put("producers", listOf(producers)))
	}
	return streams
}
