// Package amqp shows how an application that uses amqp091-go is tested through a failover of RabbitMQ. The library does not
// reconnect by itself, so the application does.
package amqp

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/mqsim/mqsim/examples/failover"
	"github.com/mqsim/mqsim/mqsimtest"
	"github.com/mqsim/mqsim/serve"
)

// shop publishes orders, one after the other, and begins anew on the next node when something fails.
type shop struct {
	nodes []string
	queue amqp.Table // arguments of its queue
	next  int
	conn  *amqp.Connection
	ch    *amqp.Channel
}

// connect tries the nodes in turn. Within a second the other members of a quorum queue have elected a leader; who publishes
// sooner may wait for 10 s, until the node looks for the leader again.
func (s *shop) connect(ctx context.Context) error {
	for ; ctx.Err() == nil; time.Sleep(time.Second) {
		if s.try() == nil {
			return nil
		}
		s.close()
		s.next++
	}
	return ctx.Err()
}

func (s *shop) try() (err error) {
	name := amqp.NewConnectionProperties()
	name.SetClientConnectionName("shop")
	s.conn, err = amqp.DialConfig("amqp://guest:guest@"+s.nodes[s.next%len(s.nodes)], amqp.Config{Properties: name, Heartbeat: 10 * time.Second})
	if err != nil {
		return err
	}
	if s.ch, err = s.conn.Channel(); err != nil {
		return err
	}
	if _, err = s.ch.QueueDeclare("orders", true, false, false, false, s.queue); err != nil {
		return err
	}
	return s.ch.Confirm(false)
}

func (s *shop) close() {
	if s.conn != nil {
		_ = s.conn.Close() // it may be broken
	}
}

// send publishes until a node has confirmed.
func (s *shop) send(ctx context.Context, body string) error {
	for {
		if s.conn == nil || s.conn.IsClosed() {
			if err := s.connect(ctx); err != nil {
				return err
			}
		}
		confirm, err := s.ch.PublishWithDeferredConfirm("", "orders", true, false, amqp.Publishing{DeliveryMode: amqp.Persistent, MessageId: body, Body: []byte(body)})
		if err == nil {
			ok, waiting := confirm.WaitContext(ctx)
			if ok {
				return nil
			}
			err = errors.Join(waiting, errors.New("not confirmed"))
		}
		if ctx.Err() != nil {
			return err
		}
		time.Sleep(20 * time.Millisecond) // the queue may have no master for a moment
	}
}

// publish sends new orders for at least two seconds, and adds them to confirmed.
func (s *shop) publish(ctx context.Context, confirmed map[string]bool) error {
	for range 40 {
		order := fmt.Sprint("order-", len(confirmed))
		if err := s.send(ctx, order); err != nil {
			return fmt.Errorf("%s: %w", order, err)
		}
		confirmed[order] = true
		time.Sleep(50 * time.Millisecond)
	}
	return nil
}

// receive reads orders until it has seen all.
func (s *shop) receive(ctx context.Context, want map[string]bool) error {
	deliveries, err := s.ch.ConsumeWithContext(ctx, "orders", "billing", false, false, false, false, nil)
	if err != nil {
		return err
	}
	got := map[string]bool{}
	for len(got) < len(want) {
		d, ok := <-deliveries
		if !ok {
			return fmt.Errorf("%d of %d orders were received", len(got), len(want))
		}
		if d.MessageId != string(d.Body) {
			return fmt.Errorf("%s came with the properties of %s", d.Body, d.MessageId)
		}
		got[d.MessageId] = want[d.MessageId]
		if err := d.Ack(false); err != nil {
			return err
		}
	}
	return nil
}

// TestFailover: while an application publishes, the node that holds its queue fails. Nothing that was confirmed may be missing,
// and the application must be served again.
func TestFailover(t *testing.T) {
	for kind, args := range map[string]amqp.Table{"mirrored": nil, "quorum": {amqp.QueueTypeArg: amqp.QueueTypeQuorum}} {
		for _, fault := range failover.RabbitMQ("orders").Faults {
			t.Run(kind+"/"+fault.Action(), func(t *testing.T) {
				t.Parallel()
				survive(t, args, fault)
			})
		}
	}
}

// survive publishes before, during and after a fault, and then consumes all orders.
func survive(t *testing.T, queue amqp.Table, fault failover.Fault) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	rabbit := mqsimtest.Start(t, serve.Options{Model: "rabbitmq", Brokers: 3, Set: failover.RabbitMQ("orders").Set})
	s := &shop{nodes: rabbit.Addresses(), queue: queue}
	orders := map[string]bool{}
	if err := s.publish(ctx, orders); err != nil {
		t.Fatal(err)
	}
	rabbit.WaitHealthy(30 * time.Second)

	var recovered atomic.Bool
	published := make(chan error, 1)
	go func() {
		var err error
		for last := false; !last && err == nil; {
			last = recovered.Load()
			err = s.publish(ctx, orders)
		}
		published <- err
	}()
	rabbit.Inject(fault.Command)
	if !fault.Permanent {
		rabbit.WaitHealthy(3 * time.Minute)
	}
	recovered.Store(true)
	if err := <-published; err != nil {
		t.Fatal(err)
	}
	if err := s.receive(ctx, orders); err != nil {
		t.Fatal(err)
	}
	s.close()
	fault.Check(t, rabbit.Report())
}
