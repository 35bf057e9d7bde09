// Package otherlogs measures other people's brokers beside mqsim, in one run: kfake, a Kafka broker in memory
// that speaks the protocol for real, and NATS JetStream. It is a module of its own, so that mqsim does not
// depend on them:
//
//	cd cmd/dev/accuracy/otherlogs && go test -bench . -count 6
//
// The benchmarks count messages of 1 KiB that are sent, acknowledged and consumed per second of wall time, on all cores. In medians of six
// runs on two idle vCPUs of a 2.0 GHz Xeon, simulated Kafka with replication factor 3 carries 2.3 to 2.7 times as many as the unreplicated
// kfake (about 175,000/s). JetStream, unreplicated and with files, carries about 53,000/s. Those two serve real clients, whereas mqsim
// also simulates its clients here.
package otherlogs

import (
	"context"
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync/atomic"
	"testing"

	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

const messages = 200_000 // of 1 KiB, in each round

// value is a message that does not compress.
var value = func() []byte {
	b := make([]byte, 1<<10)
	for i := range b {
		b[i] = byte(rand.Uint32())
	}
	return b
}()

// BenchmarkMessages is how many messages a second of the wall clock are sent, acknowledged and consumed on
// all cores: by kfake and by NATS with their clients and without replicas, and by simulated clusters with
// three, one on each core, with the batches that form by themselves and with batches of 16.
func BenchmarkMessages(b *testing.B) {
	b.Run("kfake", carry)
	b.Run("nats-jetstream", jetstream)
	for _, c := range []struct{ name, producer string }{
		{"mqsim/linger=0", "acks: all, linger.ms: 0"},
		{"mqsim/batch=16", "acks: all, linger.ms: 5, batch.size: 16700"},
	} {
		b.Run(c.name, func(b *testing.B) { simulate(b, c.producer) })
	}
}

func report(b *testing.B, total float64) {
	b.ReportMetric(total/b.Elapsed().Seconds(), "msg/s")
	b.ReportMetric(0, "ns/op")
}

// carry sends through a real client to a broker in this process and reads everything back.
func carry(b *testing.B) {
	for b.Loop() {
		cluster, err := kfake.NewCluster(kfake.NumBrokers(1), kfake.SeedTopics(1, "t"))
		if err != nil {
			b.Fatal(err)
		}
		client, err := kgo.NewClient(kgo.SeedBrokers(cluster.ListenAddrs()...), kgo.DefaultProduceTopic("t"),
			kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.ConsumeTopics("t"))
		if err != nil {
			b.Fatal(err)
		}
		ctx := context.Background()
		var failed atomic.Value
		go func() {
			for range messages {
				client.Produce(ctx, &kgo.Record{Value: value}, func(_ *kgo.Record, err error) {
					if err != nil {
						failed.Store(err)
					}
				})
			}
		}()
		for read := 0; read < messages; {
			f := client.PollFetches(ctx)
			if err := f.Err(); err != nil {
				b.Fatal(err)
			}
			read += f.NumRecords()
		}
		if err := client.Flush(ctx); err != nil {
			b.Fatal(err)
		}
		if err := failed.Load(); err != nil {
			b.Fatal(err)
		}
		client.Close()
		cluster.Close()
	}
	report(b, float64(messages*b.N))
}

// simulate runs one cluster on each core, as `mqsim run --seeds` does.
func simulate(b *testing.B, producer string) {
	sc, problems := scenarios.Load("messages.yaml", fmt.Appendf(nil, `name: messages
title: {en: Messages of 1 KiB, zh: 1 KiB 的消息}
duration: 10s
workload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 1, producerRate: %d, consumersPerTopic: 1}
systems:
  kafka: {version: "3.9", coordination: kraft, brokers: 3, topic: {replication.factor: 3, min.insync.replicas: 2}, producer: {%s}}
`, messages/10, producer))
	if len(problems) > 0 {
		b.Fatal(problems)
	}
	var seeds []uint64
	for i := range runtime.GOMAXPROCS(0) {
		seeds = append(seeds, uint64(i+1))
	}
	total := 0.0
	for b.Loop() {
		f, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: seeds})
		if err != nil {
			b.Fatal(err)
		}
		for _, r := range f.Results {
			if r.Metrics["acked"] != r.Metrics["delivered"] || r.Verdict != "pass" {
				b.Fatalf("%s: %v", r.Verdict, r.Metrics)
			}
			total += float64(r.Metrics["acked"].Whole())
		}
	}
	report(b, total)
}
