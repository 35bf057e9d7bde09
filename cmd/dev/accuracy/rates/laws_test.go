package rates

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/dev/accuracy/cpucost"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

var comparisonFile = repo.Path("scenarios/comparison.yaml")

// pair is a setup of the comparison with two values of one setting. With the second, a send waits for a flush or a replica.
type pair struct {
	system, setting, hasty, waiting string

	quick string // the case in which ordinary test runs check it
}

var pairs = []pair{
	{"kafka-acks-1", "topic.flush.messages", "1000000000", "1", ""},
	{"kafka-acks-all", "producer.acks", "1", "all", ""},
	{"kafka-fsync", "topic.flush.messages", "1000000000", "1", "rate"},
	{"kafka-fsync", "producer.acks", "1", "all", ""},
	{"rocketmq-async", "broker.flushDiskType", "ASYNC_FLUSH", "SYNC_FLUSH", "unbatched"},
	{"rocketmq-sync-2m2s", "broker.flushDiskType", "ASYNC_FLUSH", "SYNC_FLUSH", ""},
	{"rocketmq-sync-2m2s", "broker.brokerRole", "ASYNC_MASTER", "SYNC_MASTER", ""},
	{"rocketmq-dledger", "broker.flushDiskType", "ASYNC_FLUSH", "SYNC_FLUSH", ""},
	{"rocketmq-failover", "broker.flushDiskType", "ASYNC_FLUSH", "SYNC_FLUSH", "unbatched"},
	{"rocketmq-failover", "broker.allAckInSyncStateSet", "false", "true", ""},
	{"rabbitmq-classic", "producer.delivery_mode", "1", "2", ""},
	{"rabbitmq-mirrored", "producer.delivery_mode", "1", "2", ""},
	{"rabbitmq-quorum", "queue.x-quorum-initial-group-size", "1", "3", ""},
}

// disksInParallel is how many disks share one copy of the messages, in the setups in which not every server stores them all.
var disksInParallel = map[string]int64{"rocketmq-sync-2m2s": 2, "rabbitmq-classic": 3}

// noise is the share by which waiting may seem to raise a rate.
const noise = 0.1

// Persistent messages share their confirms, so they could be the faster ones. That would justify an exemption from the second law.
func TestPersistenceDoesNotRaiseTheRealRateOfRabbitMQ(t *testing.T) {
	for _, setup := range []string{"rabbitmq-classic", "rabbitmq-mirrored"} {
		all, err := cpucost.Read[Measurement]("testdata/real/" + setup + ".jsonl")
		require.NoError(t, err)
		measure := func(l Load) float64 {
			boots := sliceutil.Filter(all, func(m Measurement) bool { return m.Load == l.Name })
			require.NotEmpty(t, boots)
			return trial{boots: boots}.average(measureRate)
		}
		assert.LessOrEqual(t, measure(DeliveryModes[1])/measure(DeliveryModes[0]), 1+noise, setup)
	}
}

func TestComparisonObeysBothLaws(t *testing.T) {
	testflag.Long(t)
	rates := []string{"throughput", "sustainable_throughput", "delivered_rate"}
	for _, load := range []string{"unbatched", "rate"} {
		for _, p := range pairs {
			name := load + "/" + p.system + "/" + p.setting
			t.Run(name, func(t *testing.T) {
				if p.quick != load {
					testflag.Campaign(t)
				}

				hasty, waiting := p.run(t, load, p.hasty), p.run(t, load, p.waiting)
				for _, metric := range rates {
					t.Logf("%s: %d/s, and %d/s with the wait", metric, hasty[metric].Whole(), waiting[metric].Whole())
					assert.Positive(t, waiting[metric], metric)

					assert.LessOrEqual(t, float64(waiting[metric])/float64(hasty[metric]), 1+noise, metric)
				}
			})
		}
	}
}

func TestEverySetupHasAPair(t *testing.T) {
	var paired []string
	for _, p := range pairs {
		paired = append(paired, p.system)
	}
	require.Subset(t, paired, loadCase(t, "rate").Names())
}

// Each broker leads a third of the partitions, and its producers crowd out what it has to fetch from the other two.
func TestLaggingFollowersRaiseNoSustainableRate(t *testing.T) {
	sc := loadText(t, `
name: crowded
duration: 300ms
warmup: 150ms
drain: {quiet: 2s}
streams: [{name: orders, partitions: 12, messageSize: 16KiB, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]
systems: {kafka: {version: "4.4", topic: {replication.factor: 3}, producer: {acks: 1}}}`)

	rate := runSystem(t, sc, "kafka").Metrics["sustainable_throughput"].Whole()
	require.LessOrEqual(t, rate, diskRate(sc))
	require.InEpsilon(t, diskRate(sc), rate, 0.05, "headers and indexes add little to 16 KiB")
}

func TestDelayedMessagesAreNotOwed(t *testing.T) {
	m := runSystem(t, loadText(t, `
name: delayed
duration: 10050ms
warmup: 0s
streams: [{name: t, messageSize: 10KiB, producers: [{rate: 200}], consumers: [{count: 1}]}]
systems: {rocketmq: {version: "4.9", producer: {delayTimeLevel: 3}}}`), "rocketmq").Metrics
	require.Equal(t, m["throughput"], m["sustainable_throughput"])
}

// The follower has a slow link, so its disk is given only a part of what it has to write.
func TestEveryKindOfFollowerOwesWhatItLacks(t *testing.T) {
	for _, c := range []struct {
		name, system, link string
		replicas           int
	}{
		{"kafka", `{model: kafka, version: "4.4", topic: {replication.factor: 3}, producer: {acks: 1}}`, "primary, replica", 3},
		{"rocketmq", `{model: rocketmq, version: "5.5", slaves: 1}`, "primary, replica", 2},
		{"stream", `{model: rabbitmq, version: "4.2", nodes: 3, queue: {x-queue-type: stream}, consumer: {prefetch: 100}}`, "n1, n3", 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			sc := loadText(t, fmt.Sprintf(`
name: slow-link
duration: 600ms
warmup: 200ms
drain: {quiet: 2s}
disk: {bandwidth: 10MB}
streams: [{name: orders, partitions: 1, messageSize: 16KiB, producers: [{count: 1, rate: 1000}], consumers: [{count: 1}]}]
faults: [{at: 1ms, duration: 599ms, action: bandwidth, between: [%s], rate: 4MB}]
systems: {cluster: %s}`, c.link, c.system))

			r, full := runSystem(t, sc, "cluster"), 0
			for _, disk := range r.Resources {
				if disk.Kind == result.Disk && disk.Demand > disk.Capacity {
					full++
				}
			}
			require.Equal(t, c.replicas, full, "each replica has to write 16 MB/s")
		})
	}
}

// run simulates one side of a pair, and checks that its disks can write its sustainable rate.
func (p pair) run(t *testing.T, load, value string) result.Metrics {
	sc := loadCase(t, load, p.system+"."+p.setting+"="+value)
	if p.system == "rabbitmq-mirrored" { // it delivers transient messages in waves that last seconds
		require.NoError(t, sc.Set("duration", "9s"))
	} else if load == "rate" && sc.System(p.system).Model != "rabbitmq" { // the lag of replicas swings for longer than the case's 300 ms
		require.NoError(t, sc.SetAll([]string{"duration=1500ms", "warmup=500ms"}))
	}

	m := runSystem(t, sc, p.system).Metrics
	assert.LessOrEqual(t, m["sustainable_throughput"].Whole(), diskRate(sc)*max(1, disksInParallel[p.system]), "%s is faster than the disks", value)
	return m
}

// diskRate is how many message bodies one disk can write in a second.
func diskRate(sc *scenarios.Scenario) int64 {
	return sc.Hardware.Bandwidth / int64(sc.Systems[0].Streams[0].MessageSize)
}

func loadText(t *testing.T, text string) *scenarios.Scenario {
	sc, problems := scenarios.Load("scenario", []byte(text))
	require.Empty(t, problems)
	return sc
}

func loadCase(t *testing.T, name string, sets ...string) *scenarios.Scenario {
	text, err := os.ReadFile(comparisonFile)
	require.NoError(t, err)
	cases, problems := loadText(t, string(text)).Cases(sets, name)
	require.Empty(t, problems)
	return cases[0]
}

func runSystem(t *testing.T, sc *scenarios.Scenario, system string) *result.Result {
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Systems: []string{system}, Plain: true, Brief: true})
	require.NoError(t, err)
	return file.Results[0]
}

func TestTheSustainableRateIsAtMostWhatRunningReplicasStore(t *testing.T) {
	for _, c := range []struct {
		name, fault string
		want        float64
	}{
		{"slow", "action: bandwidth, between: [primary, replica], rate: 4MB", 4e6 / (16 << 10)},
		{"cut off", "action: partition, between: [primary, replica]", 1000},
		{"down", "action: kill, selector: replica", 1000},
		{"frozen during another fault", "action: delay, between: [primary, replica], latency: 1ms}, {at: 1s, duration: 1s, action: pause, selector: replica", 1000},
	} {
		m := runSystem(t, loadText(t, fmt.Sprintf(`
name: lagging
duration: 2s
warmup: 500ms
drain: {quiet: 2s}
streams: [{name: orders, partitions: 1, messageSize: 16KiB, producers: [{rate: 1000}], consumers: [{count: 1}]}]
faults: [{at: 1ms, duration: 1999ms, %s}]
systems: {rocketmq: {version: "5.5", slaves: 1}}`, c.fault)), "rocketmq").Metrics
		assert.InEpsilon(t, c.want, m["sustainable_throughput"].Whole(), 0.1, c.name)
	}
}

// The master sends what is new every 100 ms, so these windows end at different points of a round.
func TestASlaveThatCopiesInRoundsDoesNotFallBehind(t *testing.T) {
	for duration := 500; duration < 600; duration += 20 {
		m := runSystem(t, loadText(t, fmt.Sprintf(`
name: rounds
duration: %dms
warmup: 200ms
drain: {quiet: 2s}
streams: [{name: orders, producers: [{rate: 1000}], consumers: [{count: 1}]}]
systems: {rocketmq: {version: "5.5", slaves: 1}}`, duration)), "rocketmq").Metrics
		assert.Equal(t, m["throughput"], m["sustainable_throughput"], duration)
	}
}

// On real brokers, the slave received every message at saturation, and waiting for it left the rate as it was.
func TestAnAsynchronousSlaveKeepsUpAtSaturation(t *testing.T) {
	for _, hardware := range []string{"truth-vm", "cloud-ssd"} {
		sc := loadText(t, fmt.Sprintf(`
name: saturated
duration: 900ms
warmup: 300ms
drain: {quiet: 2s}
hardware: %s
systems:
  async: {model: rocketmq, version: "5.5", mode: classic, slaves: 1}
  sync: {like: async, broker: {brokerRole: SYNC_MASTER, inSyncReplicas: 2}}
streams: [{name: t, partitions: 12, producers: [{count: 6, rate: max, maxInFlight: 400}], consumers: [{count: 6}]}]`, hardware))

		async, sync := runSystem(t, sc, "async").Metrics, runSystem(t, sc, "sync").Metrics
		assert.Equal(t, async["throughput"], async["sustainable_throughput"], hardware)
		assert.InEpsilon(t, async["throughput"].Whole(), sync["throughput"].Whole(), 0.25, hardware)
	}
}

func TestKafkaFlushesEachIndexTwiceSince44(t *testing.T) {
	count := func(version string, messages int) int64 {
		sc := loadText(t, fmt.Sprintf(`
name: flushes
duration: 2s
streams: [{name: t, partitions: 1, producers: [{rate: %d}], consumers: [{count: 1}]}]
systems: {kafka: {version: %q, topic: {replication.factor: 3, flush.messages: 1}, producer: {acks: all}}}`, messages/2, version))
		return runSystem(t, sc, "kafka").Metrics["fsyncs"].Whole()
	}

	const replicas, further = 3, 20
	for version, each := range map[string]int{"4.1": 3, "4.4": 5} {
		assert.InEpsilon(t, further*replicas*each, count(version, 2*further)-count(version, further), 0.1, version)
	}
}

func TestTheTopRatesOfTheComparisonHaveSettled(t *testing.T) {
	testflag.Campaign(t)
	shown, longer := loadCase(t, "top"), loadCase(t, "top", "duration=5s", "warmup=3s")
	for _, system := range shown.Names() {
		r := runSystem(t, longer, system)
		settled := impact.MeasureLastingRate(r)
		if system == "kafka-acks-1" {
			// For 20 s, followers use a part of the disks to fetch what the leaders took into the page cache at first, so producers
			// get less than later. Deliveries count what all replicas store, which includes that part.
			settled = r.Metrics["delivered_rate"]
		}

		assert.InEpsilon(t, settled.Whole(), impact.MeasureLastingRate(runSystem(t, shown, system)).Whole(), 0.15, system)
	}
}
