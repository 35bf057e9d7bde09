package conformance

import (
	"errors"
	"fmt"
	"net"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
	"github.com/stretchr/testify/require"
)

func TestRabbitMQ(t *testing.T) {
	cases := map[string]func(*probe){}
	for name, run := range map[string]func(*rabbit){
		"login": (*rabbit).login, "arguments": (*rabbit).arguments, "redeclare": (*rabbit).redeclare, "exchanges": (*rabbit).exchanges,
		"properties": (*rabbit).properties, "topics": (*rabbit).topics, "prefetch": (*rabbit).prefetch, "quorum": (*rabbit).quorum,
		"limits": (*rabbit).limits, "dead-letters": (*rabbit).deadLetters, "streams": (*rabbit).streams, "routing": (*rabbit).routing,
		"transactions": (*rabbit).transactions, "consumers": (*rabbit).consumers, "bindings": (*rabbit).bindings,
		"settling": (*rabbit).settling, "replies": (*rabbit).replies,
	} {
		cases[name] = func(p *probe) {
			r := &rabbit{probe: p}
			r.reopen()
			defer func() { _ = r.conn.Close() }() // a case may end with a closed connection
			run(r)
		}
	}
	check(t, "rabbitmq", "4.2.5", cases)
}

// rabbit is a connection with a channel in confirm mode.
type rabbit struct {
	*probe
	conn   *amqp.Connection
	ch     *amqp.Channel
	closed chan *amqp.Error
	queues int
}

func (r *rabbit) connect(vhost string) (*amqp.Connection, error) {
	return amqp.DialConfig("amqp://guest:guest@localhost/", amqp.Config{Vhost: vhost, Dial: func(string, string) (net.Conn, error) { return r.dial() }})
}

// reopen replaces the channel, and the connection if that is closed.
func (r *rabbit) reopen() {
	var err error
	if r.conn == nil || r.conn.IsClosed() {
		r.conn, err = r.connect("/")
		require.NoError(r, err)
	}
	r.ch, err = r.conn.Channel()
	require.NoError(r, err)
	r.closed = r.ch.NotifyClose(make(chan *amqp.Error, 1))
	require.NoError(r, r.ch.Confirm(false))
}

// outcome notes the reply code of a method.
func (r *rabbit) outcome(what string, err error) {
	if e, ok := errors.AsType[*amqp.Error](err); ok {
		r.note(what, e.Code)
		time.Sleep(20 * time.Millisecond)
		r.reopen()
		return
	}
	require.NoError(r, err)
	r.note(what, "ok")
}

// later notes the outcome of a method that has no response.
func (r *rabbit) later(what string, err error) {
	require.NoError(r, err)
	select {
	case e := <-r.closed:
		r.outcome(what, e)
	case <-time.After(quiet):
		r.outcome(what, nil)
	}
}

// quiet is how long a case waits before it concludes that nothing more comes.
const quiet = 500 * time.Millisecond

func (r *rabbit) declare(name string, args amqp.Table) error {
	_, err := r.ch.QueueDeclare(name, true, false, false, false, args)
	return err
}

// queue declares a new durable queue.
func (r *rabbit) queue(args amqp.Table) string {
	r.queues++
	name := fmt.Sprint(r.name, r.queues)
	require.NoError(r, r.declare(name, args))
	return name
}

// send publishes a message and reports whether it was confirmed.
func (r *rabbit) send(exchange, key string, m amqp.Publishing) bool {
	confirm, err := r.ch.PublishWithDeferredConfirm(exchange, key, false, false, m)
	require.NoError(r, err)
	return confirm.Wait()
}

func (r *rabbit) fill(queue string, bodies ...string) (confirmed []bool) {
	for _, b := range bodies {
		confirmed = append(confirmed, r.send("", queue, amqp.Publishing{Body: []byte(b)}))
	}
	return confirmed
}

func (r *rabbit) get(queue string) (d amqp.Delivery) {
	r.until(func() (ok bool) {
		var err error
		d, ok, err = r.ch.Get(queue, false)
		require.NoError(r, err)
		return ok
	})
	return d
}

// drain empties a queue and returns the bodies.
func (r *rabbit) drain(queue string) (bodies []string) {
	for {
		d, ok, err := r.ch.Get(queue, true)
		require.NoError(r, err)
		if !ok {
			return bodies
		}
		bodies = append(bodies, string(d.Body))
	}
}

func (r *rabbit) consume(queue string, args amqp.Table) <-chan amqp.Delivery {
	deliveries, err := r.ch.Consume(queue, "", false, false, false, false, args)
	require.NoError(r, err)
	return deliveries
}

func (r *rabbit) tryConsume(what, queue string, args amqp.Table) {
	_, err := r.ch.Consume(queue, "", false, false, false, false, args)
	r.outcome(what, err)
}

func arrivals(from <-chan amqp.Delivery) (all []amqp.Delivery) {
	for {
		select {
		case d, ok := <-from:
			if !ok {
				return all
			}
			all = append(all, d)
		case <-time.After(quiet):
			return all
		}
	}
}

var quorumQueue = amqp.Table{"x-queue-type": "quorum"}

func (r *rabbit) login() {
	r.note("version", r.conn.Properties["version"])
	r.note("capabilities", r.conn.Properties["capabilities"])
	_, err := r.connect("missing")
	r.note("missing vhost", err)
}

func (r *rabbit) arguments() {
	for i, args := range []amqp.Table{
		{"x-message-ttl": "1000"}, {"x-message-ttl": -1}, {"x-message-ttl": 0}, {"x-max-length": "1000"}, {"x-max-length": -1},
		{"x-expires": 0}, {"x-dead-letter-routing-key": "k"}, {"x-dead-letter-exchange": 1}, {"x-delivery-limit": 3},
		{"x-single-active-consumer": "true"}, {"x-overflow": "bogus"}, {"x-queue-type": "bogus"}, {"durable": true}, {"x-unknown": 1},
		{"x-max-priority": 10}, {"x-max-priority": 256}, {"x-queue-type": "quorum", "x-overflow": "reject-publish-dlx"},
		{"x-queue-type": "quorum", "x-max-priority": 3}, {"x-queue-type": "stream", "x-message-ttl": 5},
	} {
		r.outcome(fmt.Sprintf("%#v", args), r.declare(fmt.Sprint("arguments", i), args))
	}
	r.outcome("reserved name", r.declare("amq.mine", nil))
	_, err := r.ch.QueueDeclare("transient-quorum", false, false, false, false, quorumQueue)
	r.outcome("transient quorum queue", err)
}

func (r *rabbit) redeclare() {
	q := r.queue(amqp.Table{"x-max-length": 5})
	r.outcome("alike", r.declare(q, amqp.Table{"x-max-length": 5}))
	r.note("without the argument", r.declare(q, nil))
	r.reopen()
	r.outcome("with a default added", r.declare(q, amqp.Table{"x-max-length": 5, "x-single-active-consumer": false}))
	r.outcome("with the default type added", r.declare(q, amqp.Table{"x-max-length": 5, "x-queue-type": "classic"}))
	r.outcome("with an unknown argument added", r.declare(q, amqp.Table{"x-max-length": 5, "x-unknown": 1}))
	r.outcome("with a group size added", r.declare(r.queue(quorumQueue), amqp.Table{"x-queue-type": "quorum", "x-quorum-initial-group-size": 3}))
	_, err := r.ch.QueueDeclare(q, false, false, false, false, amqp.Table{"x-max-length": 5})
	r.note("transient", err)
	r.reopen()
	_, err = r.ch.QueueDeclarePassive("missing", true, false, false, false, nil)
	r.note("passive", err)
	r.reopen()
	_, err = r.ch.QueueDeclare("own", false, false, true, false, nil)
	require.NoError(r, err)
	_, err = r.ch.QueueDeclare("own", false, false, false, false, nil)
	r.outcome("no longer exclusive", err)
	r.fill(q, "a", "b")
	_, err = r.ch.QueueDelete(q, false, true, false)
	r.outcome("delete if empty", err)
	n, err := r.ch.QueuePurge(q, false)
	r.note("purge", n, err)
	n, err = r.ch.QueueDelete("missing", false, false, false)
	r.note("delete a missing queue", n, err)
}

func (r *rabbit) exchanges() {
	declare := func(name, kind string, args amqp.Table) error {
		return r.ch.ExchangeDeclare(name, kind, true, false, false, false, args)
	}
	r.outcome("new", declare("x", "direct", nil))
	r.note("another type", declare("x", "topic", nil))
	r.reopen()
	r.outcome("unknown type", declare("y", "bogus", nil))
	r.outcome("reserved name", declare("amq.mine", "direct", nil))
	r.outcome("numeric alternate", declare("z", "direct", amqp.Table{"alternate-exchange": 1}))
	for _, name := range []string{"amq.direct", "amq.match", "amq.rabbitmq.trace", "missing"} {
		r.outcome("passive "+name, r.ch.ExchangeDeclarePassive(name, "direct", true, false, false, false, nil))
	}
	r.outcome("delete amq.direct", r.ch.ExchangeDelete("amq.direct", false, false))
	r.outcome("bind to the default", r.ch.QueueBind(r.queue(nil), "k", "", false, nil))
	r.later("publish to a missing one", r.ch.Publish("missing", "", false, false, amqp.Publishing{}))
}

func (r *rabbit) properties() {
	q := r.queue(nil)
	for what, m := range map[string]amqp.Publishing{
		"expiration 1000.0": {Expiration: "1000.0"}, "expiration -1": {Expiration: "-1"}, "expiration 1000": {Expiration: "1000"},
		"own user": {UserId: "guest"}, "another user": {UserId: "other"}, "CC as a string": {Headers: amqp.Table{"CC": "q"}},
		"delivery mode 3": {DeliveryMode: 3},
	} {
		r.later(what, r.ch.Publish("", q, false, false, m))
	}
	q = r.queue(nil)
	r.send("", q, amqp.Publishing{Headers: amqp.Table{"n": int16(1), "list": []any{"a", true}}, ContentType: "text/plain", Priority: 3,
		CorrelationId: "c", MessageId: "m", Type: "t", AppId: "app", Timestamp: time.Unix(1e9, 0), DeliveryMode: 2})
	d := r.get(q)
	r.note("round trip", d.Headers, d.ContentType, d.Priority, d.CorrelationId, d.MessageId, d.Type, d.AppId, d.Timestamp.Unix(), d.DeliveryMode)
}

func (r *rabbit) topics() {
	for _, pattern := range []string{"a.*", "*.*", "*", "#", "a.#", "#.b", "a.#.b", "", "a..b", "#.*"} {
		q := r.queue(nil)
		require.NoError(r, r.ch.QueueBind(q, pattern, "amq.topic", false, nil))
		for _, key := range []string{"", ".", "a", "a.", "a.b", "a..b", "a.x.y.b", "b"} {
			r.send("amq.topic", key, amqp.Publishing{Body: []byte(key)})
		}
		r.note(fmt.Sprintf("%q", pattern), fmt.Sprintf("%q", r.drain(q)))
	}
}

func (r *rabbit) prefetch() {
	a, b := r.queue(nil), r.queue(nil)
	r.fill(a, "1", "2", "3", "4", "5", "6", "7", "8")
	r.fill(b, "1", "2", "3")
	require.NoError(r, r.ch.Qos(2, 0, false))
	r.note("two consumers", len(arrivals(r.consume(a, nil))), len(arrivals(r.consume(b, nil))))
	require.NoError(r, r.ch.Close())
	r.reopen()
	require.NoError(r, r.ch.Qos(2, 0, true))
	first := r.consume(a, nil)
	got := arrivals(first)
	r.note("global", len(got))
	require.NoError(r, got[0].Ack(false))
	r.note("global after an ack", len(arrivals(first)))
	require.NoError(r, r.ch.Qos(5, 0, true))
	r.note("global raised", len(arrivals(first)))
	r.note("global with a second consumer", len(arrivals(r.consume(b, nil))))
	r.tryConsume("global on a quorum queue", r.queue(quorumQueue), nil)
}

func (r *rabbit) quorum() {
	q := r.queue(amqp.Table{"x-queue-type": "quorum", "x-delivery-limit": 2})
	r.fill(q, "a")
	for i := range 3 {
		d := r.get(q)
		r.note(fmt.Sprint("delivery ", i), d.Redelivered, d.Headers["x-delivery-count"])
		require.NoError(r, d.Reject(true))
	}
	time.Sleep(quiet)
	r.note("after the delivery limit", r.drain(q))
	q = r.queue(amqp.Table{"x-queue-type": "quorum", "x-message-ttl": 0})
	waiting := r.consume(q, nil)
	r.fill(q, "a")
	r.note("ttl 0 with a consumer", len(arrivals(waiting)))
	_, err := r.ch.QueueDelete(q, true, false, false)
	r.outcome("delete if unused", err)
}

func (r *rabbit) limits() {
	for what, args := range map[string]amqp.Table{
		"drop-head": {"x-max-length": 2}, "reject-publish": {"x-max-length": 2, "x-overflow": "reject-publish"},
		"bytes": {"x-max-length-bytes": 10}, "bytes with reject-publish": {"x-max-length-bytes": 10, "x-overflow": "reject-publish"},
		"bytes in a quorum queue": {"x-max-length-bytes": 10, "x-queue-type": "quorum"},
	} {
		q := r.queue(args)
		r.note(what, r.fill(q, "one", "two", "six", "ten"), r.drain(q))
	}
	q := r.queue(amqp.Table{"x-max-priority": 5})
	for _, priority := range []uint8{1, 9, 0, 5, 3} {
		r.send("", q, amqp.Publishing{Priority: priority, Body: fmt.Append(nil, priority)})
	}
	r.note("priorities", r.drain(q))
}

func (r *rabbit) deadLetters() {
	dead := r.queue(nil)
	for _, reason := range []string{"rejected", "expired", "maxlen"} {
		q := r.queue(amqp.Table{"x-dead-letter-exchange": "", "x-dead-letter-routing-key": dead, "x-max-length": 1})
		switch reason {
		case "rejected":
			r.fill(q, "a")
			require.NoError(r, r.get(q).Reject(false))
		case "expired":
			r.send("", q, amqp.Publishing{Expiration: "10"})
		default:
			r.fill(q, "a", "b")
		}
		d := r.get(dead)
		delete(d.Headers["x-death"].([]any)[0].(amqp.Table), "time")
		r.note(reason, d.RoutingKey, d.Expiration, d.Headers)
	}
}

func (r *rabbit) streams() {
	q := r.queue(amqp.Table{"x-queue-type": "stream"})
	r.tryConsume("without a prefetch", q, nil)
	r.send("", q, amqp.Publishing{Headers: amqp.Table{"status": "SUCCESS"}})
	r.fill(q, "b", "c")
	for what, offset := range map[string]any{"first": "first", "next": "next", "1": 1, "a timestamp": time.Unix(1e8, 0),
		"the future": time.Unix(4e9, 0), "an hour ago": "1h", "bogus": "bogus"} {
		require.NoError(r, r.ch.Qos(10, 0, false))
		deliveries, err := r.ch.Consume(q, "", false, false, false, false, amqp.Table{"x-stream-offset": offset})
		if err != nil {
			r.outcome("from "+what, err)
			continue
		}
		var headers []amqp.Table
		for _, d := range arrivals(deliveries) {
			headers = append(headers, d.Headers)
		}
		r.note("from "+what, headers)
	}
	_, _, err := r.ch.Get(q, false)
	r.outcome("get", err)
}

func (r *rabbit) routing() {
	returns := r.ch.NotifyReturn(make(chan amqp.Return, 1))
	require.NoError(r, r.ch.Publish("amq.direct", "nobody", true, false, amqp.Publishing{}))
	back := <-returns
	r.note("mandatory", back.ReplyCode, back.ReplyText, back.Exchange, back.RoutingKey)
	all, anyOf, rest := r.queue(nil), r.queue(nil), r.queue(nil)
	require.NoError(r, errors.Join(
		r.ch.ExchangeDeclare("by-headers", "headers", true, false, false, false, amqp.Table{"alternate-exchange": "amq.fanout"}),
		r.ch.QueueBind(all, "", "by-headers", false, amqp.Table{"a": "1", "b": "2"}),
		r.ch.QueueBind(anyOf, "", "by-headers", false, amqp.Table{"x-match": "any", "a": "1", "b": "2"}),
		r.ch.QueueBind(rest, "", "amq.fanout", false, nil)))
	for i, headers := range []amqp.Table{{"a": "1"}, {"a": "1", "b": "2"}, {"a": 1}, nil} {
		r.send("by-headers", "", amqp.Publishing{Headers: headers, Body: fmt.Append(nil, i)})
	}
	r.note("headers", r.drain(all), r.drain(anyOf), r.drain(rest))
	r.send("", all, amqp.Publishing{Headers: amqp.Table{"CC": []any{anyOf}, "BCC": []any{rest}}})
	r.note("copies", r.get(all).Headers, r.get(anyOf).Headers, r.get(rest).Headers)
}

func (r *rabbit) transactions() {
	q := r.queue(nil)
	r.outcome("in confirm mode", r.ch.Tx())
	r.outcome("commit without select", r.ch.TxCommit())
	tx, err := r.conn.Channel()
	require.NoError(r, err)
	publish := func(body string) error { return tx.Publish("", q, false, false, amqp.Publishing{Body: []byte(body)}) }
	require.NoError(r, errors.Join(tx.Tx(), publish("a"), tx.TxRollback(), publish("b")))
	r.note("before the commit", r.drain(q))
	require.NoError(r, tx.TxCommit())
	r.note("after the commit", r.drain(q))
}

func (r *rabbit) consumers() {
	q := r.queue(nil)
	r.tryConsume("missing queue", "missing", nil)
	r.tryConsume("priority as a string", q, amqp.Table{"x-priority": "1"})
	r.later("unknown delivery tag", r.ch.Ack(7, false))
	low, high := r.consume(q, nil), r.consume(q, amqp.Table{"x-priority": 5})
	r.fill(q, "a", "b")
	r.note("priorities", len(arrivals(low)), len(arrivals(high)))
	_, err := r.ch.Consume(q, "", false, true, false, false, nil)
	r.outcome("exclusive beside others", err)
	d := r.get(q)
	r.note("after the channel has closed", string(d.Body), d.Redelivered)
	cancels := r.ch.NotifyCancel(make(chan string, 1))
	_, err = r.ch.Consume(q, "me", false, false, false, false, nil)
	require.NoError(r, err)
	_, err = r.ch.QueueDelete(q, false, false, false)
	r.note("deleted under a consumer", err, <-cancels)
}

func (r *rabbit) bindings() {
	q := r.queue(nil)
	route := func(what string) {
		r.send("outer", "k", amqp.Publishing{Body: []byte("a")})
		r.note(what, r.drain(q))
	}
	require.NoError(r, errors.Join(
		r.ch.ExchangeDeclare("outer", "direct", true, false, false, false, nil),
		r.ch.ExchangeDeclare("inner", "fanout", true, false, true, false, nil),
		r.ch.ExchangeBind("inner", "k", "outer", false, nil),
		r.ch.QueueBind(q, "", "inner", false, nil)))
	route("through two exchanges")
	r.later("publish to an internal exchange", r.ch.Publish("inner", "", false, false, amqp.Publishing{}))
	r.outcome("delete if unused", r.ch.ExchangeDelete("outer", true, false))
	r.outcome("bind a missing queue", r.ch.QueueBind("missing", "", "inner", false, nil))
	r.outcome("bind a missing exchange", r.ch.ExchangeBind("missing", "", "outer", false, nil))
	r.outcome("unbind what is not bound", r.ch.QueueUnbind(q, "other", "inner", nil))
	r.outcome("unbind the exchange", r.ch.ExchangeUnbind("inner", "k", "outer", false, nil))
	route("after unbinding")
	require.NoError(r, errors.Join(
		r.ch.ExchangeDeclare("passing", "fanout", true, true, false, false, nil),
		r.ch.QueueBind(q, "", "passing", false, nil),
		r.ch.QueueUnbind(q, "", "passing", nil)))
	r.outcome("auto-delete exchange after its last binding", r.ch.ExchangeDeclarePassive("passing", "fanout", true, true, false, false, nil))
	_, err := r.ch.QueuePurge("missing", false)
	r.outcome("purge a missing queue", err)
}

func (r *rabbit) settling() {
	q := r.queue(nil)
	r.fill(q, "a", "b", "c")
	r.get(q)
	require.NoError(r, r.get(q).Nack(true, true))
	r.note("after a nack of two", r.drain(q))
	r.fill(q, "d")
	r.get(q)
	r.outcome("recover", r.ch.Recover(true)) //nolint:staticcheck // old clients still send it
	d := r.get(q)
	r.note("recovered", string(d.Body), d.Redelivered)
	require.NoError(r, d.Ack(false))
	r.later("ack twice", d.Ack(false))
	r.outcome("recover without requeueing", r.ch.Recover(false)) //nolint:staticcheck // as above
	r.outcome("cancel an unknown consumer", r.ch.Cancel("unknown", false))
	r.outcome("pause the flow", r.ch.Flow(false))
	r.later("immediate", r.ch.Publish("", q, false, true, amqp.Publishing{}))
	_, _, err := r.ch.Get("missing", false)
	r.outcome("get from a missing queue", err)
	r.outcome("rollback without select", r.ch.TxRollback())
	r.outcome("update the secret", r.conn.UpdateSecret("guest", "test"))
}

func (r *rabbit) replies() {
	const address = "amq.rabbitmq.reply-to"
	q := r.queue(nil)
	r.later("request without a consumer", r.ch.Publish("", q, false, false, amqp.Publishing{ReplyTo: address}))
	r.tryConsume("with acknowledgements", address, nil)
	replies, err := r.ch.Consume(address, "", true, false, false, false, nil)
	require.NoError(r, err)
	r.send("", q, amqp.Publishing{ReplyTo: address})
	r.send("", r.get(q).ReplyTo, amqp.Publishing{Body: []byte("pong")})
	r.note("reply", string((<-replies).Body))
}
