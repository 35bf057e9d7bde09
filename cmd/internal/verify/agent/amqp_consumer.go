package agent

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// consume reads each queue on a channel of its own. It gives the connection up when no queue can be consumed.
func (c *client) consume(conn *amqp.Connection) error {
	ctx, giveUp := context.WithCancelCause(context.Background())
	defer giveUp(nil)
	defer emit("forget")
	queues, deliveries := c.List("partitions"), make(chan amqp.Delivery)
	var idle atomic.Int32
	for _, queue := range queues {
		go func() {
			for ; ctx.Err() == nil; idle.Add(-1) {
				if err := c.subscribe(ctx, conn, queue, deliveries); int(idle.Add(1)) == len(queues) || conn.IsClosed() {
					giveUp(err)
				} else {
					emit("error", "text", err)
					time.Sleep(time.Duration(c.Int("reconnect")))
				}
			}
		}()
	}
	unprocessed := map[int64]amqp.Delivery{}
	for {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case d := <-deliveries:
			c.count++
			unprocessed[int64(c.count)] = d
			emit("deliver", "token", c.count, "id", idOf(d.Body), "partition", d.ConsumerTag, "redelivered", d.Redelivered)
		case m := <-c.commands:
			if d, ok := unprocessed[m.Int("token")]; ok && c.Get("ack") != "auto" {
				_ = d.Ack(false) // subscribe reports a closed channel
			}
			delete(unprocessed, m.Int("token"))
		}
	}
}

// subscribe passes on the deliveries of a queue, and returns the reason why they ended.
func (c *client) subscribe(ctx context.Context, conn *amqp.Connection, queue string, out chan<- amqp.Delivery) error {
	ch, err := conn.Channel()
	if err != nil {
		return err
	}
	closed := ch.NotifyClose(make(chan *amqp.Error, 1))
	if err := ch.Qos(int(max(0, c.Int("set.prefetch"))), 0, false); err != nil {
		return err
	}
	args := amqp.Table{}
	if c.Get("set.x-cancel-on-ha-failover") == "true" {
		args["x-cancel-on-ha-failover"] = true
	}
	deliveries, err := ch.Consume(queue, queue, c.Get("ack") == "auto", false, false, false, args)
	if err != nil {
		return err
	}
	emit("ready")
	for d := range deliveries {
		select {
		case out <- d:
		case <-ctx.Done():
		}
	}
	if ch.IsClosed() {
		return closeError(<-closed)
	}
	return errors.New("basic.cancel")
}
