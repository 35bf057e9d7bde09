package cpucost

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

const (
	twoBrokers = "kafka: {version: '4.1', brokers: 2, controllers: combined, topic: {replication.factor: 2, min.insync.replicas: 1}, producer: {linger.ms: 0, "
	threeNodes = "rabbitmq: {version: '4.2', "
)

// rounds are the pings, with the systems that simulate them.
var rounds = []struct {
	title, data string
	shape       Shape
	system      string
}{
	{"Kafka, `acks=1`", "kafka", Shape{Replicated: true}, twoBrokers + "acks: 1}}"},
	{"Kafka, `acks=all`, two replicas", "kafka", Shape{Replicated: true, Wait: true}, twoBrokers + "acks: all}}"},
	{"RocketMQ, asynchronous slave", "rocketmq", Shape{Replicated: true}, "rocketmq: {version: '4.9', broker: {brokerRole: ASYNC_MASTER}}"},
	{"RocketMQ, `SYNC_MASTER`", "rocketmq", Shape{Replicated: true, Wait: true}, "rocketmq: {version: '4.9', broker: {brokerRole: SYNC_MASTER}}"},
	{"RabbitMQ, transient", "rabbitmq", Shape{Queue: "transient"}, threeNodes + "producer: {delivery_mode: 1}}"},
	{"RabbitMQ, classic queue", "rabbitmq", Shape{Queue: "classic"}, threeNodes + "}"},
	{"RabbitMQ, one mirror", "mirrored", Shape{Queue: "mirrored"}, "rabbitmq: {version: '3.13', nodes: 2, policy: {ha-mode: all}}"},
	{"RabbitMQ, stream", "rabbitmq", Shape{Queue: "stream"}, threeNodes + "queue: {x-queue-type: stream}, consumer: {prefetch: 100}}"},
	{"RabbitMQ, quorum queue", "rabbitmq", Shape{Queue: "quorum"}, threeNodes + "queue: {x-queue-type: quorum}}"},
}

func roundTable(t *testing.T) string {
	table := "| one send of 100 B, median | real, µs | simulated | ratio |\n|---|--:|--:|--:|\n"
	for _, r := range rounds {
		measured, simulated := measuredPing(t, r.data, r.shape), simulatedPing(t, r.system)
		table += fmt.Sprintf("| %s | %s | %s | %.1f |\n", r.title, grouped(measured, ","), grouped(simulated, ","), float64(simulated)/float64(measured))
	}
	return table
}

// The lone sends of RocketMQ and RabbitMQ are charged what these rounds take beyond their CPU time. A mirror's is not fitted.
func TestLoneSendsTakeTheMeasuredTime(t *testing.T) {
	for _, r := range rounds {
		if r.data == "rocketmq" || r.data == "rabbitmq" {
			require.InEpsilon(t, measuredPing(t, r.data, r.shape), simulatedPing(t, r.system), 0.1, r.title)
		}
	}
}

func measuredPing(t *testing.T, data string, s Shape) int64 {
	s.Size, s.Batch, s.Partitions = 100, 1, 1
	var medians []int64
	for _, w := range load[Window](t, data) {
		if w.Load == Ping && w.Shape == s {
			medians = append(medians, w.Latency)
		}
	}
	require.NotEmpty(t, medians)
	slices.Sort(medians)
	return medians[len(medians)/2]
}

// simulatedPing returns microseconds on the machine of the data.
func simulatedPing(t *testing.T, system string) int64 {
	sc, problems := scenarios.Load("ping", fmt.Appendf(nil, `{name: ping, duration: 1s, drain: {quiet: 2s}, hardware: truth-vm, cpu: {speed: %g},
  systems: {%s}, streams: [{name: t, messageSize: 100B, producers: [{rate: 200}], consumers: [{start: drain}]}]}`, 1.0/sim.Speedup, system))
	require.Empty(t, problems)
	file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true})
	require.NoError(t, err)
	return file.Results[0].Metrics["p50"].Nanoseconds() / 1000
}
