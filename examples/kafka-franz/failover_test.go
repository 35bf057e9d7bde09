// Package franz shows how an application that uses franz-go is tested through a failover of Kafka.
package franz

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/mqsim/mqsim/mqsimtest"
)

// TestFailover: while an application sends and reads, the broker that leads its topic dies. Nothing that was acknowledged may
// be missing, and the application must be served again.
func TestFailover(t *testing.T) {
	kafka := mqsimtest.Kafka(t, 3)
	ctx, cancel := context.WithTimeout(context.Background(), 90*time.Second)
	defer cancel()

	client, err := kgo.NewClient(kgo.SeedBrokers(kafka.Addresses()...), kgo.ClientID("shop"), kgo.AllowAutoTopicCreation(),
		kgo.DefaultProduceTopic("orders"), kgo.ConsumeTopics("orders"), kgo.ConsumerGroup("billing"), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
	if err != nil {
		t.Fatal(err)
	}
	sent := map[string]bool{}
	send := func(from, to int) {
		for i := from; i < to; i++ {
			value := fmt.Sprint("order-", i)
			if err := client.ProduceSync(ctx, kgo.StringRecord(value)).FirstErr(); err != nil {
				t.Fatalf("%s: %v", value, err)
			}
			sent[value] = true
		}
	}
	send(0, 500)
	kafka.Kill("leader(orders-0)")
	send(500, 1000) // the first one waits until another broker leads

	received := map[string]bool{}
	for len(received) < len(sent) {
		fetches := client.PollFetches(ctx)
		if ctx.Err() != nil {
			t.Fatalf("%d of %d orders were received: %v", len(received), len(sent), ctx.Err())
		}
		// A session that the group's coordinator took with it is reported here; the client joins again by itself.
		for _, e := range fetches.Errors() {
			t.Log(e.Err)
		}
		fetches.EachRecord(func(r *kgo.Record) { received[string(r.Value)] = true })
	}
	client.Close()

	report := kafka.Report()
	t.Logf("acked %v, lost %v, delivered twice %v, no writes for %v s",
		report.Metrics["acked"], report.Metrics["lost"], report.Metrics["duplicates"], report.Metrics["writes_stopped"])
	for _, m := range report.Story {
		t.Logf("%6s s  %s", m.T.Fixed(3), m.Sentence().En)
	}
	if report.Metrics["lost"] != 0 {
		t.Errorf("lost: %+v", report.Losses)
	}
}
