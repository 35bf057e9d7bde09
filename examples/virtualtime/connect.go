package virtualtime

import (
	"context"
	"errors"
	"net"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Brokers says how a service reaches its cluster. In production Dial is (*net.Dialer).DialContext.
type Brokers struct {
	Addresses []string
	Dial      func(ctx context.Context, network, address string) (net.Conn, error)
}

// kafka returns a Kafka client.
func (b Brokers) kafka(options ...kgo.Opt) (*kgo.Client, error) {
	return kgo.NewClient(append(options, kgo.SeedBrokers(b.Addresses...), kgo.Dialer(b.Dial))...)
}

// consumer returns a member of a group that reads the topic orders and commits offsets itself.
func (b Brokers) consumer(group string) (*kgo.Client, error) {
	return b.kafka(kgo.ConsumerGroup(group), kgo.ConsumeTopics("orders"), kgo.DisableAutoCommit(),
		kgo.SessionTimeout(10*time.Second))
}

// session is a connection to RabbitMQ with one channel.
type session struct {
	*amqp.Channel
	socket net.Conn
}

// close drops the connection without a handshake, which a failed node would never answer.
func (s *session) close() { _ = s.socket.Close() }

// amqp connects to the first node that responds and declares a quorum queue. It retries until ctx is canceled.
func (b Brokers) amqp(ctx context.Context, queue string, confirms bool) (*session, error) {
	for i := 0; ; i++ {
		s, err := b.amqpNode(ctx, b.Addresses[i%len(b.Addresses)], queue, confirms)
		if err == nil {
			return s, nil
		}
		if stopped := sleep(ctx, 200*time.Millisecond); stopped != nil {
			return nil, errors.Join(stopped, err)
		}
	}
}

func (b Brokers) amqpNode(ctx context.Context, address, queue string, confirms bool) (_ *session, err error) {
	s := &session{}
	if s.socket, err = b.Dial(ctx, "tcp", address); err != nil {
		return nil, err
	}
	timeout := time.AfterFunc(5*time.Second, s.close)
	defer func() {
		timeout.Stop()
		if err != nil {
			s.close()
		}
	}()
	conn, err := amqp.DialConfig("amqp://"+address, amqp.Config{Dial: func(_, _ string) (net.Conn, error) { return s.socket, nil }})
	if err != nil {
		return nil, err
	}
	if s.Channel, err = conn.Channel(); err != nil {
		return nil, err
	}
	if _, err = s.QueueDeclare(queue, true, false, false, false, amqp.Table{"x-queue-type": "quorum"}); err == nil && confirms {
		err = s.Confirm(false)
	}
	return s, err
}

func persistent(body string) amqp.Publishing {
	return amqp.Publishing{DeliveryMode: amqp.Persistent, Body: []byte(body)}
}

// confirmed waits up to five seconds for a publisher confirm.
func confirmed(ctx context.Context, c *amqp.DeferredConfirmation) bool {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	acked, _ := c.WaitContext(ctx)
	return acked
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
