//go:build mqsim_mutex

package libraries

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/mqsim/mqsim/mqsimtest"
)

var quorumQueue = amqp.Table{"x-queue-type": "quorum"}

// amqpChannel opens a channel that the library recovers by itself, until ctx ends.
func amqpChannel(ctx context.Context, d mqsimtest.Dialer, address string) (*amqp.Channel, error) {
	conn, err := amqp.DialConfig("amqp://"+address, amqp.Config{
		Dial:     d.Dial,
		SASL:     []amqp.Authentication{&amqp.PlainAuth{Username: "shop", Password: "secret"}},
		Recovery: &amqp.Recovery{ReconnectionConfig: &amqp.ReconnectionConfig{MaxRetryCount: 200, RetryInterval: time.Second}},
	})
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() {
		// A kill also breaks the connection. If that is closed before its recovery has begun, the library leaks its goroutines.
		time.Sleep(time.Millisecond)
		_ = conn.CloseDeadline(time.Now().Add(5 * time.Second))
	})
	ch, err := conn.Channel()
	if err != nil {
		return nil, err
	}
	if _, err = ch.QueueDeclare("orders", true, false, false, false, quorumQueue); err != nil {
		return nil, err
	}
	return ch, ch.Confirm(false)
}

// watchRecovery tells whether a channel is being recovered. The library accepts a publish before it has restored confirm
// mode, and then attributes each later confirm to the message before.
func watchRecovery(ctx context.Context, ch *amqp.Channel) *atomic.Bool {
	var recovering atomic.Bool
	changes := make(chan *amqp.StateChanged, 4) // room for those of the shutdown
	ch.NotifyStateChange(changes)
	go func() {
		for {
			select {
			case change, ok := <-changes:
				if !ok {
					return
				}
				recovering.Store(change.To == amqp.StateReconnecting)
			case <-ctx.Done():
				return
			}
		}
	}()
	return &recovering
}

func TestAMQP(t *testing.T) {
	mqsimtest.Explore(t, rabbitCluster, func(t testing.TB, c *mqsimtest.Cluster) {
		o := newOrders()
		ch := connect(c, func() (*amqp.Channel, error) { return amqpChannel(t.Context(), c, c.Addresses()[0]) })
		startWorkers(c, func(ctx context.Context, d mqsimtest.Dialer) error {
			ch, err := amqpChannel(ctx, d, c.Addresses()[1])
			if err != nil {
				return err
			}
			deliveries, err := ch.Consume("orders", "", false, false, false, false, nil)
			if err != nil {
				return err
			}
			for {
				select {
				case delivery, ok := <-deliveries:
					if !ok {
						return errors.New("the deliveries have ended")
					}
					o.receive(delivery.Body)
					_ = delivery.Ack(false) // if it fails, the order is delivered again
				case <-ctx.Done(): // closing a connection during its recovery may leave deliveries open
					return nil
				}
			}
		})
		recovering := watchRecovery(t.Context(), ch)
		o.place(t, c, func(order []byte) error {
			if recovering.Load() {
				return errors.New("the channel is being recovered")
			}
			ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
			defer cancel()
			confirm, err := ch.PublishWithDeferredConfirmWithContext(ctx, "", "orders", false, false, amqp.Publishing{DeliveryMode: amqp.Persistent, Body: order})
			if confirm == nil {
				return errors.Join(errors.New("not published with a confirm"), err)
			}
			if acked, err := confirm.WaitContext(ctx); !acked {
				return errors.Join(errors.New("not confirmed"), err)
			}
			return nil
		})
	})
}
