package scenarios

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

const pair2 = `name: x
duration: 60s
workload: {producerRate: 100}
systems:
  kafka: {version: "3.9", coordination: zookeeper}
  kafka-3.9-acks1: {like: kafka, producer: {acks: 1}}
faults:
  - {name: crash, at: 10s, duration: 5s, action: kill, selector: primary}
`

func TestSetReplacesAWholeListOfFaults(t *testing.T) {
	s, problems := Load("s.yaml", []byte(pair2))
	require.Empty(t, problems.String())

	require.NoError(t, s.Set("faults", "[{name: freeze, at: 1s, action: pause, selector: primary}]"))
	require.Len(t, s.FaultsOf("kafka"), 1)
	require.Equal(t, "freeze", s.FaultsOf("kafka")[0].Name)
}

func TestSet(t *testing.T) {
	load := func() *Scenario {
		s, problems := Load("s.yaml", []byte(pair2))
		require.Empty(t, problems.String())
		return s
	}
	s := load()
	before := s.Digest("kafka")
	require.NoError(t, s.Set("kafka.topic.min.insync.replicas", "2"))
	require.NotEqual(t, before, s.Digest("kafka"))
	for _, sys := range s.Systems {
		require.Equal(t, int64(2), sys.Set.Int(models.Topic, "min.insync.replicas"), "the copy follows")
	}
	require.NoError(t, s.Set("kafka-3.9-acks1.topic.min.insync.replicas", "1"))
	require.Equal(t, int64(2), s.System("kafka").Set.Int(models.Topic, "min.insync.replicas"))
	require.Equal(t, int64(1), s.System("kafka-3.9-acks1").Set.Int(models.Topic, "min.insync.replicas"))
	require.NoError(t, s.Set("*.producer.acks", "0"))
	for _, sys := range s.Systems {
		require.Equal(t, "0", sys.Set.Str(models.ProducerSection, "acks"))
	}
	require.NoError(t, s.Set("workload.producerRate", "max"))
	require.True(t, s.Systems[0].Streams[0].Producers[0].Rate[0].Max)
	require.NoError(t, s.Set("network.latency", "2ms"))
	require.Equal(t, 2*sim.Millisecond, s.Hardware.Latency)
	require.NoError(t, s.Set("hardware", "nvme"))
	require.NoError(t, s.Set("seed", "9"))
	require.Equal(t, uint64(9), s.Seed)
	require.NoError(t, s.Set("faults.crash.at", "20s..21s"))
	require.Equal(t, sim.Range{Min: 20 * sim.Second, Max: 21 * sim.Second}, s.Faults[0].At)
	require.NoError(t, s.Set("kafka.brokers", "5"))
	require.Len(t, s.System("kafka").Hosts, 8)
	require.NoError(t, s.Set("kafka.hosts.broker-1.num.replica.fetchers", "3"))
	require.Equal(t, int64(3), s.System("kafka").Set.ForHost("broker-1").Int(models.Broker, "num.replica.fetchers"))
	require.NoError(t, s.Set("kafka.topic", "{retention.ms: 5}"), "a whole section")
	require.Equal(t, int64(1), s.System("kafka").Set.Int(models.Topic, "min.insync.replicas"))
}

func TestSetProblems(t *testing.T) {
	for _, c := range [][3]string{
		{"acks", "1", `--set:1:1: acks: "acks" is a setting; prefix it with its system and section (did you mean kafka.producer.acks?)`},
		{"duratoin", "5s", `--set:1:1: duratoin: "duratoin" is neither a system nor a key of the scenario (did you mean duration?)`},
		{"kafak.brokers", "5", `--set:1:1: kafak.brokers: "kafak" is neither a system nor a key of the scenario (did you mean kafka?)`},
		{"kafka", "5", "--set:1:1: kafka: refers to a whole system; write SYSTEM.KEY or SYSTEM.SECTION.SETTING"},
		{"kafka.topic.min.insync.replica", "2", "--set:1:1: systems.kafka.topic.min.insync.replica: kafka has no such topic setting (did you mean min.insync.replicas?)"},
		{"*.topic.min.insync.replica", "2", `--set:1:1: *.topic.min.insync.replica: no system has "topic.min.insync.replica" (did you mean min.insync.replicas?)`},
		{"duration", "60", "--set:1:10: duration: 60 needs a unit (500ms, 10s, 2m)"},
		{"duration", "", "--set:1:1: duration: has no value; write PATH=VALUE"},
		{"faults.crush.at", "5s", `--set:1:1: faults.crush.at: no entry is named "crush"; write faults.NAME.KEY (did you mean crash?)`},
		{"teaches.x", "5s", "--set:1:1: lacks"},
		{"duration.x", "5s", "--set:1:1: duration.x: cannot be set, because its parent is a single value"},
		{"workload.producerRate", "[", "--set:1:1: workload.producerRate: invalid YAML: did not find expected node content"},
	} {
		s, problems := Load("s.yaml", []byte(pair2))
		require.Empty(t, problems.String())
		digest := s.Digest("kafka")
		err := s.Set(c[0], c[1])
		require.Error(t, err, c[0])
		if c[0] != "teaches.x" {
			require.Equal(t, c[2], err.Error())
		}
		require.Equal(t, digest, s.Digest("kafka"), "left as it was")
	}
}

// TestExpand writes the short form out: clients of every topic, the rate divided without loss.
func TestExpand(t *testing.T) {
	s, problems := Load("s.yaml", []byte(`name: x
duration: 60s
workload: {topics: 3, partitionsPerTopic: 2, messageSize: 2KiB, producersPerTopic: 2, producerRate: 100, consumersPerTopic: 0}
systems: {kafka: {version: "3.9", coordination: zookeeper, producer: {maxInFlight: 7, send: sync}}}
`))
	require.Empty(t, problems.String())
	streams := s.Systems[0].Streams
	require.Len(t, streams, 3)
	total := int64(0)
	for i, st := range streams {
		require.Equal(t, []string{"t0", "t1", "t2"}[i], st.Name)
		require.Equal(t, 2, st.Partitions)
		require.Equal(t, uint32(2048), st.MessageSize)
		require.Empty(t, st.Consumers)
		g := st.Producers[0]
		require.Equal(t, 2, g.Count)
		require.Equal(t, 7, g.MaxInFlight)
		require.Equal(t, models.Sync, g.Send)
		total += g.Rate[0].Milli
	}
	require.Equal(t, int64(100_000), total)
}

func TestEachTopicOfTheShortFormHasItsOwnGroupOnRocketMQ(t *testing.T) {
	for system, want := range map[string]string{
		"rocketmq: {}":                                             "g g-t1 g-t2",
		"rocketmq: {consumer: {process: 1ms}}":                     "g g-t1 g-t2",
		"rocketmq: {consumer: {group: g}}":                         "g g g",
		"kafka: {coordination: kraft}":                             "g g g",
		"rabbitmq: {}":                                             "g g g",
		"a: {model: rocketmq, consumer: {group: x}}, b: {like: a}": "x x x",
	} {
		s, problems := Load("s.yaml", []byte("{name: x, duration: 9s, workload: {topics: 3, producerRate: 9}, systems: {"+system+"}}"))
		require.Empty(t, problems.String())

		var groups []string
		for _, stream := range s.Systems[len(s.Systems)-1].Streams {
			groups = append(groups, stream.Consumers[0].Group)
		}
		require.Equal(t, want, strings.Join(groups, " "), system)
	}
}

func TestACheckOfGroupGSaysThatItCoversOneTopic(t *testing.T) {
	s, problems := Load("s.yaml", []byte(`{name: x, duration: 9s, workload: {topics: 2, producerRate: 9}, systems: {rocketmq: {}},
  expect: {all: ["skipped of group(g) == 0"]}}`))
	require.Empty(t, problems.String())
	require.Contains(t, s.Warnings.String(), "group g reads only t0")
}

func TestMergeAndAnchors(t *testing.T) {
	s, problems := Load("s.yaml", []byte(`name: x
duration: 60s
x-base: &base {version: "3.9", coordination: zookeeper, brokers: 5}
x-acks: &acks {producer: {acks: 1}, brokers: 4}
workload: {producerRate: 100}
systems:
  a: {<<: *base, model: kafka}
  b: {<<: [*acks, *base], model: kafka}
  c: {<<: *base, model: kafka, brokers: 3, x-note: mine}
  d: {like: b, producer: }
`))
	require.Empty(t, problems.String())
	var brokers []int64
	for _, sys := range s.Systems {
		brokers = append(brokers, sys.Set.Int(models.Topology, "brokers"))
	}
	require.Equal(t, []int64{5, 4, 3, 4}, brokers)
	require.Equal(t, "1", s.System("b").Set.Str(models.ProducerSection, "acks"))
	require.Equal(t, "all", s.System("d").Set.Str(models.ProducerSection, "acks"), "a key without a value takes the copy's away")
}

func TestActionsAndOperationsHaveMeanings(t *testing.T) {
	for _, a := range actions {
		text := strings.Join(Meanings(a.name, "en"), "\n")
		require.NotEmpty(t, text, a.name)
		for _, key := range a.keys {
			require.Contains(t, text, key)
		}
	}
	for _, o := range operations {
		require.NotEmpty(t, Meanings(o.name, "en"), o.name)
	}
}

func TestSetByPosition(t *testing.T) {
	text := []byte(`name: x
duration: 5s
systems: {kafka: {version: "4.1"}, own: {like: kafka, streams: [{producers: [{rate: 1}], consumers: [{}]}]}}
streams: [{producers: [{rate: 1}]}, {producers: [{rate: 1}], consumers: [{count: 1}, {group: b}]}]
operations: [{at: 1s, do: stop, order: [broker-1]}]
`)
	s, problems := Load("s.yaml", text)
	require.Empty(t, problems.String())
	shared, _ := s.SizePaths(s.System("kafka"), 1, 1)
	own, _ := s.SizePaths(s.System("own"), 0, 0)
	sets := []string{
		shared + "=3", own + "=4", "operations[0].order=[broker-2]",
		"streams[1].topic.retention.ms=5000", "streams[1].producers[0].linger.ms=7",
	}
	rewritten, problems := Rewrite("s.yaml", text, Changes{Set: sets})
	require.Empty(t, problems.String())
	again, problems := Load("s.yaml", rewritten)
	require.Empty(t, problems.String())
	require.NoError(t, s.SetAll(sets))
	for _, sc := range []*Scenario{s, again} {
		sys := sc.System("kafka")
		stream := &sys.Streams[1]
		require.Equal(t, []int{1, 3}, []int{stream.Consumers[0].Count, stream.Consumers[1].Count})
		require.Equal(t, 4, sc.System("own").Streams[0].Consumers[0].Count)
		require.Equal(t, []string{"broker-2"}, sc.Operations[0].Order)
		set := sys.Set.ForStream(stream).With(models.ProducerSection, stream.Producers[0].Settings)
		require.Equal(t, []int64{5000, 7}, []int64{set.Int(models.Topic, "retention.ms"), set.Int(models.ProducerSection, "linger.ms")})
	}
	require.ErrorContains(t, s.Set("streams[2].partitions", "2"), "no entry at this position")
	require.ErrorContains(t, s.Set("faults[0].at", "2s"), "no entry at this position")
}

func TestSetIsCheckedTogetherWithTheSettingsOfAClient(t *testing.T) {
	s, problems := Load("s.yaml", []byte(`name: x
duration: 60s
systems: {kafka: {version: "4.2"}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{session.timeout.ms: 180000, heartbeat.interval.ms: 10000}]}]
`))
	require.Empty(t, problems.String())
	require.ErrorContains(t, s.Set("kafka.consumer.session.timeout.ms", "10000"), "must be less than session.timeout.ms")
}
