package agent

import (
	"cmp"
	"net"
	"sync"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// blockedAfter is how long a publish may take before the application is told to keep its next messages.
const blockedAfter = 100 * time.Millisecond

// interruptPublish closes the socket of a connection that has failed. The library does that only after a blocked publish has returned.
func interruptPublish(closed <-chan *amqp.Error, socket net.Conn) {
	if err := <-closed; err != nil {
		_ = socket.Close() // the library may have been first
	}
}

// produce publishes on one connection until it fails. Like the simulated application, it watches the connection between its publishes.
func (c *client) produce(conn *amqp.Connection) error {
	ch, err := c.openPublisher(conn)
	if err != nil {
		return err
	}
	closed, blocked := ch.NotifyClose(make(chan *amqp.Error, 1)), conn.NotifyBlocked(make(chan amqp.Blocking, 16))
	returns := &returns{frames: ch.NotifyReturn(make(chan amqp.Return, 1<<12)), ids: map[string]bool{}}
	emit("ready")
	defer emit("blocked")
	for alarm := false; ; {
		select {
		case err := <-closed:
			return closeError(err)
		case b, open := <-blocked:
			alarm = b.Active
			switch {
			case !open:
				blocked = nil
			case alarm:
				emit("error", "text", "connection.blocked: "+b.Reason)
				emit("blocked")
			default:
				emit("ready")
			}
		case m := <-c.commands:
			waited := reportIfBlocked(func() { err = c.publish(ch, m, returns) })
			if err != nil || conn.IsClosed() {
				return closeError(<-closed)
			}
			if waited && !alarm {
				emit("ready")
			}
		}
	}
}

// reportIfBlocked makes a call, and returns whether it has reported that as blocked. Otherwise sends would pile up in the agent,
// which the simulated application never begins.
func reportIfBlocked(call func()) bool {
	reported := make(chan struct{})
	timer := time.AfterFunc(blockedAfter, func() { emit("blocked"); close(reported) })
	call()
	if timer.Stop() {
		return false
	}
	<-reported
	return true
}

func (c *client) openPublisher(conn *amqp.Connection) (*amqp.Channel, error) {
	ch, err := conn.Channel()
	if err != nil {
		return nil, err
	}
	if mode := c.Get("declare"); mode != "never" && (mode != "once" || !c.declared) {
		for _, queue := range c.List("partitions") {
			if err := declare(ch, queue, c.Message); err != nil {
				return nil, err
			}
		}
	}
	c.declared = true
	if c.Get("set.confirms") == "false" || c.Get("mode") == "oneway" {
		return ch, nil
	}
	return ch, ch.Confirm(false)
}

// publish writes a message, and reports its outcome later. An error means that the channel is closing.
func (c *client) publish(ch *amqp.Channel, m Message, returns *returns) error {
	queues, turn := c.List("partitions"), c.count
	if m.Get("key") != "" {
		turn = int(m.Int("key"))
	}
	queue := cmp.Or(m.Get("partition"), queues[turn%len(queues)])
	c.count++
	message := amqp.Publishing{DeliveryMode: amqp.Persistent, Body: body(uint64(m.Int("id")), int(m.Int("size")))}
	if c.Int("set.delivery_mode") == 1 {
		message.DeliveryMode = amqp.Transient
	}
	mandatory := c.Get("set.mandatory") == "true" || m.Get("mandatory") == "true"
	confirm, err := ch.PublishWithDeferredConfirm("", queue, mandatory, false, message)
	go func() {
		acked, reason := err == nil && (confirm == nil || confirm.Wait()), ""
		switch returned := returns.has(m.Get("id")); {
		case acked && returned && confirm != nil:
			reason = "basic.return"
		case acked:
		case err != nil || ch.IsClosed():
			reason = amqp.ErrClosed.Reason
		default:
			reason = "basic.nack"
		}
		emit("sent", "id", m.Get("id"), "partition", queue, "error", reason)
	}()
	return err
}

// returns are the messages that came back on a channel. The library queues a return before it reports the confirm.
type returns struct {
	mu     sync.Mutex
	frames chan amqp.Return
	ids    map[string]bool
}

func (r *returns) has(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	for len(r.frames) > 0 {
		r.ids[idOf((<-r.frames).Body)] = true
	}
	return r.ids[id]
}
