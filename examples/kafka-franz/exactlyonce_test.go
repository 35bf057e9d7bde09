package franz

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/serve"
)

// TestExactlyOnce: workers turn orders into invoices, in transactions that hold what was written and how far was read. Each
// broker dies once meanwhile, whatever it leads or coordinates. Whoever reads what is committed must find one invoice for each
// order.
func TestExactlyOnce(t *testing.T) {
	const orders, partitions = 600, 3
	kafka := mqsimtest.Start(t, serve.Options{Brokers: 3, Set: []string{ // a death is noticed within three seconds
		"kafka.broker.broker.session.timeout.ms=3000", "kafka.broker.broker.heartbeat.interval.ms=500"}})
	ctx, cancel := context.WithTimeout(context.Background(), 4*time.Minute)
	defer cancel()

	shop, err := kgo.NewClient(kgo.SeedBrokers(kafka.Addresses()...), kgo.ClientID("shop"), kgo.RecordPartitioner(kgo.ManualPartitioner()))
	if err != nil {
		t.Fatal(err)
	}
	defer shop.Close()
	create := kmsg.NewPtrCreateTopicsRequest()
	for _, name := range []string{"orders", "invoices"} {
		topic := kmsg.NewCreateTopicsRequestTopic()
		topic.Topic, topic.NumPartitions, topic.ReplicationFactor = name, partitions, 3
		create.Topics = append(create.Topics, topic)
	}
	if _, err := create.RequestWith(ctx, shop); err != nil {
		t.Fatal(err)
	}
	send := func(topic string, partition int32, value string) {
		r := &kgo.Record{Topic: topic, Partition: partition, Value: []byte(value)}
		if err := shop.ProduceSync(ctx, r).FirstErr(); err != nil {
			t.Fatalf("%s: %v", value, err)
		}
	}

	working, stop := context.WithCancel(ctx)
	defer stop()
	var workers sync.WaitGroup
	defer workers.Wait()
	defer cancel()
	for _, name := range []string{"worker-1", "worker-2"} {
		workers.Go(func() {
			for working.Err() == nil {
				if err := work(ctx, working, kafka.Addresses(), name); err != nil {
					t.Logf("%s begins a new session: %v", name, err)
				}
			}
		})
	}

	for i := range orders {
		if i%(orders/3) == orders/6 {
			kafka.WaitHealthy(time.Minute)
			kafka.Kill(fmt.Sprint("broker-", i/(orders/3)+1))
		}
		send("orders", int32(i%partitions), fmt.Sprint("order-", i))
		if i%(orders/3) == orders/3-1 {
			kafka.Heal()
		}
	}

	read(ctx, t, kafka.Addresses(), "accounting", func(seen map[string]int) bool { return len(seen) == orders })
	stop()
	workers.Wait()
	// Nobody writes any more. Behind these nothing can be missed.
	for p := range int32(partitions) {
		send("invoices", p, fmt.Sprint("end-", p))
	}
	invoices := read(ctx, t, kafka.Addresses(), "audit", func(seen map[string]int) bool { return seen["end-0"]+seen["end-1"]+seen["end-2"] == partitions })
	for i := range orders {
		if n := invoices[fmt.Sprint("order-", i)]; n != 1 {
			t.Errorf("order-%d has %d invoices", i, n)
		}
	}
	report := kafka.Report()
	t.Logf("no writes for %v s, no reads for %v s", report.Metrics["writes_stopped"], report.Metrics["reads_stopped"])
	if report.Metrics["lost"] != 0 {
		t.Errorf("lost: %+v", report.Losses)
	}
}

// work is a session of a worker until working is over, or until an error that its transactional.id cannot outlive.
func work(ctx, working context.Context, brokers []string, name string) error {
	s, err := kgo.NewGroupTransactSession(kgo.SeedBrokers(brokers...), kgo.ClientID(name), kgo.TransactionalID(name),
		kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()),
		kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	if err != nil {
		return err
	}
	defer s.Close()
	for {
		fetches := s.PollRecords(working, 20)
		if working.Err() != nil {
			return nil
		}
		if fetches.NumRecords() == 0 {
			continue // errors are of the moment: the client tries again
		}
		if err := s.Begin(); err != nil {
			return err
		}
		written := kgo.AbortingFirstErrPromise(s.Client())
		fetches.EachRecord(func(r *kgo.Record) {
			s.Produce(ctx, &kgo.Record{Topic: "invoices", Value: r.Value}, written.Promise())
		})
		// If this aborts, the same orders come again.
		if _, err := s.End(ctx, written.Err() == nil); err != nil {
			return err
		}
	}
}

// read reads all committed invoices from the beginning until done says so, and counts them.
func read(ctx context.Context, t *testing.T, brokers []string, name string, done func(seen map[string]int) bool) map[string]int {
	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ClientID(name), kgo.ConsumeTopics("invoices"),
		kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	seen := map[string]int{}
	for !done(seen) {
		fetches := client.PollFetches(ctx)
		if ctx.Err() != nil {
			t.Fatalf("%d different invoices: %v", len(seen), ctx.Err())
		}
		fetches.EachRecord(func(r *kgo.Record) { seen[string(r.Value)]++ })
	}
	return seen
}
