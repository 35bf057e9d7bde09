package otherlogs

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// TestRealBroker starts Apache Kafka on the files that a run left and reads them through it; then it reads
// what Kafka wrote there with `mqsim inspect`. It needs Java and the jars of a 3.9 distribution:
//
//	KAFKA_LIBS=/opt/kafka/libs go test -run RealBroker -v
func TestRealBroker(t *testing.T) {
	libs := os.Getenv("KAFKA_LIBS")
	if libs == "" {
		t.Skip("KAFKA_LIBS is not set")
	}
	sc, problems := scenarios.Load("real.yaml", []byte(`name: real
title: {en: Transactions on one broker, zh: 单个 broker 上的事务}
duration: 5s
streams:
  - {name: t0, partitions: 2, messageSize: 256B, producers: [{count: 1, rate: 50}], consumers: [{count: 1}]}
systems:
  kafka:
    version: "3.9"
    coordination: kraft
    brokers: 1
    controllers: combined
    topic: {replication.factor: 1, segment.bytes: 16384}
    broker: {offsets.topic.num.partitions: 3, transaction.state.log.min.isr: 1, transaction.state.log.num.partitions: 3}
    producer: {transactional.id: tx, transaction-duration-ms: 500}
    consumer: {isolation.level: read_committed}
faults:
  - {name: abort, at: 2s, duration: 1s, action: client-crash, selector: producer-0}
`))
	if len(problems) > 0 {
		t.Fatal(problems)
	}
	dir := t.TempDir()
	f, err := runner.Run(context.Background(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Seeds: []uint64{1}, DataDir: dir})
	if err != nil {
		t.Fatal(err)
	}
	delivered := int(f.Results[0].Metrics["delivered"].Whole())
	logs := filepath.Join(dir, "real", "kafka", "1", "broker-1", "disk0", "kafka-logs")

	stop := startKafka(t, libs, logs)
	committed, all := count(t, kgo.ReadCommitted()), count(t, kgo.ReadUncommitted())
	t.Logf("%d messages delivered in the run; Kafka gives %d of committed transactions and %d in all", delivered, committed, all)
	if committed != delivered || all <= committed {
		t.Error("Kafka reads something else than the run")
	}
	if done := offsets(t); done < int64(delivered) {
		t.Errorf("the group's offsets sum up to %d", done)
	}
	produce(t, 1000)
	stop()
	if n := damage(t, logs); n != 0 {
		t.Errorf("%d damaged places in what Kafka wrote", n)
	}
}

const address = "127.0.0.1:19092"

// startKafka runs a broker on a folder of logs until stop is called or the test ends.
func startKafka(t *testing.T, libs, logs string) (stop func()) {
	conf := filepath.Join(t.TempDir(), "server.properties")
	if err := os.WriteFile(conf, fmt.Appendf(nil, `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:19093
listeners=PLAINTEXT://%s,CONTROLLER://127.0.0.1:19093
controller.listener.names=CONTROLLER
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
offsets.topic.replication.factor=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
log.dirs=%s
`, address, logs), 0o600); err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	cmd := exec.Command("java", "-Xmx400m", "-cp", filepath.Join(libs, "*"), "kafka.Kafka", conf)
	cmd.Stdout, cmd.Stderr = &out, &out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	stop = func() {
		if cmd.ProcessState != nil {
			return
		}
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s", out.Bytes())
		}
	}
	t.Cleanup(stop)
	return stop
}

func client(t *testing.T, opts ...kgo.Opt) (*kgo.Client, context.Context) {
	ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
	t.Cleanup(cancel)
	c, err := kgo.NewClient(append(opts, kgo.SeedBrokers(address))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c, ctx
}

// count reads t0 from its start until nothing comes for three seconds.
func count(t *testing.T, level kgo.IsolationLevel) (n int) {
	c, ctx := client(t, kgo.ConsumeTopics("t0"), kgo.FetchIsolationLevel(level), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	for {
		wait, cancel := ctx, context.CancelFunc(func() {})
		if n > 0 {
			wait, cancel = context.WithTimeout(ctx, 3*time.Second)
		}
		f := c.PollFetches(wait)
		cancel()
		if ctx.Err() != nil {
			t.Fatal("Kafka answers no fetch within three minutes")
		}
		if f.NumRecords() == 0 && n > 0 {
			return n
		}
		n += f.NumRecords()
	}
}

// offsets is the sum of what the group of the run has committed.
func offsets(t *testing.T) (sum int64) {
	c, ctx := client(t)
	req := kmsg.NewPtrOffsetFetchRequest()
	req.Group = "g"
	resp, err := req.RequestWith(ctx, c)
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range resp.Groups {
		for _, topic := range g.Topics {
			for _, p := range topic.Partitions {
				sum += p.Offset
			}
		}
	}
	for _, topic := range resp.Topics {
		for _, p := range topic.Partitions {
			sum += p.Offset
		}
	}
	return sum
}

func produce(t *testing.T, n int) {
	c, ctx := client(t, kgo.DefaultProduceTopic("t0"), kgo.ProducerBatchMaxBytes(8<<10),
		kgo.ProducerBatchCompression(kgo.NoCompression()))
	for i := range n {
		c.Produce(ctx, &kgo.Record{Key: fmt.Append(nil, i), Value: make([]byte, 100)}, func(_ *kgo.Record, err error) {
			if err != nil {
				t.Error(err)
			}
		})
	}
	if err := c.Flush(ctx); err != nil {
		t.Fatal(err)
	}
}

// damage is how many damaged places `mqsim inspect --deep` finds in the files of the partitions.
func damage(t *testing.T, logs string) (damaged int) {
	files, err := filepath.Glob(filepath.Join(logs, "*-*", "*.*"))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, name := range files {
		var out bytes.Buffer
		n, err := runner.Inspect(name, models.Inspection{Out: &out, Deep: true})
		if err != nil {
			t.Logf("%s: %v", name, err)
		}
		if n > 0 {
			t.Logf("%s", out.Bytes())
		}
		damaged += n
	}
	return damaged
}
