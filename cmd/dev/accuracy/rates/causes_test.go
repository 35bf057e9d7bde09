package rates

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/mqsim/mqsim/internal/checker/impact"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/wire"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file tests single mechanisms that decide a rate.

// A real request carried 1.01 records without linger.ms, and 3.8 with it. Each request costs 15 flushes.
func TestKafkasWaitingSendersKeepTheirBatchOnlyWithLinger(t *testing.T) {
	for linger, want := range map[int]float64{0: 14.6, 5: 3.9} {
		m := runSystem(t, loadText(t, fmt.Sprintf(`
name: threads
duration: 6s
drain: {quiet: 2s}
streams: [{name: t, partitions: 6, messageSize: 512B, producers: [{count: 4, rate: max, maxInFlight: 4, send: sync, linger.ms: %d}], consumers: [{count: 2}]}]
systems: {kafka: {version: "4.4", topic: {replication.factor: 3, flush.messages: 1}}}`, linger)), "kafka").Metrics
		assert.InEpsilon(t, want, float64(m["fsyncs"])/float64(m["acked"]), 0.25, linger)
	}
}

func TestRocketMQDeliversWhatOneThreadDispatches(t *testing.T) {
	sc := loadText(t, `
name: batches
duration: 500ms
warmup: 200ms
drain: {quiet: 2s}
systems:
  async: {model: rocketmq, version: "5.5", mode: classic, slaves: 1, producer: {batchSize: 32, maxInFlight: 2000}}
  flush: {like: async, broker: {flushDiskType: SYNC_FLUSH}}
streams: [{name: t, partitions: 12, producers: [{count: 6, rate: max}], consumers: [{count: 6}]}]`)
	for _, system := range sc.Names() {
		assert.InEpsilon(t, int64(sim.Second/rocketmq.CostDispatch), impact.MeasureLastingRate(runSystem(t, sc, system)).Whole(), 0.05, system)
	}
}

// Confirms of persistent messages make the process take further turns, which must not handle messages for free.
func TestAClassicQueueIsNoFasterThanItsProcess(t *testing.T) {
	for _, mode := range []int{1, 2} {
		r := runSystem(t, loadText(t, fmt.Sprintf(`
name: queue
duration: 1s
warmup: 400ms
drain: {quiet: 1s}
cpu: {cores: 8}
workload: {partitionsPerTopic: 3, producersPerTopic: 6, consumersPerTopic: 3, producerRate: max, messageSize: 200B}
systems: {rabbitmq: {version: "4.2", nodes: 3, producer: {delivery_mode: %d}}}`, mode)), "rabbitmq")
		most := 3 * int64(sim.Second/(rabbitmq.CostQueue+rabbitmq.CostQueueDeliver))
		assert.InEpsilon(t, most, r.Metrics["delivered_rate"].Whole(), 0.1, mode)
	}
}
