// Package deadletter publishes what leaves a queue without a consumer (rabbit_dead_letter.erl).
package deadletter

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Publisher publishes what leaves the queues of a node without a consumer.
type Publisher struct {
	VM     *erlang.VM
	Tables *tables.Database
	Pool   *wire.Pool

	headers map[way]*wire.Header
	noticed map[string]sim.Time // by queue: when the loss of one of its dead letters was last recorded
	reasons [][2]string         // each queue with each reason for which it has dead-lettered
}

// Publish is rabbit_dead_letter:publish: the message is published anew, by the queue's own process, without
// confirms. What is lost on the way to a node that dies is lost (dlx.md, safety). A message that comes round to a
// queue that it was in, and that nobody rejected since, is dropped. false if the exchange is not there.
func (d *Publisher) Publish(from wire.Pid, queue string, l *wire.Limits, m *wire.BasicMessage, reason string) bool {
	x, ok := d.Tables.Exchange(l.DeadExchange)
	if !ok {
		return false
	}
	out := wire.BasicMessage{ID: d.VM.NextGUID(), Published: wire.Published{Header: d.Header(queue, l, &m.Published, reason), Body: m.Body}}
	stored, local := false, false
	var target *tables.Record
	d.VM.Observe(erlang.DeadLettered, queue, m.Body)
	d.Tables.Route(&x, &out.Published, func(to string) bool {
		r := d.Tables.Get(to)
		target = cmp.Or(r, target)
		if r == nil || !r.Routed {
			return false
		}
		if reason == wire.DeadRejected || !out.Props.Circles(to) {
			d.VM.Observe(erlang.Routed, to, m.Body)
			stored = d.castDead(from, r, &out) || stored
			local = local || r.Master.Node() == from.Node()
		}
		return true
	})
	if w := d.VM.P.W; stored && !local && w.Watching() {
		w.NoteIn(m.Body, "terms", d.VM.P.Host, sim.Phrase("forwarded; the queue sends the dead letter to another node and waits for no confirm"))
	}
	if !stored && target != nil {
		d.noticeDropped(queue, reason, target)
	}
	if w := d.VM.P.W; !stored && w.Watching() {
		if id, ok := w.Arena.BodyID(m.Body); ok {
			w.Note(id, "process-buffer", d.VM.P.Host, w.Phrasef("%s dead-lettered the message (%s), but no queue was available to receive it", queue, reason))
		}
	}
	return true
}

// noticeDropped records, at most once a second, that dead letters of a queue do not reach their target.
func (d *Publisher) noticeDropped(queue, reason string, target *tables.Record) {
	p := d.VM.P
	if last, ok := d.noticed[queue]; ok && p.Now()-last < sim.Second {
		return
	}
	if d.noticed == nil {
		d.noticed = map[string]sim.Time{}
	}
	d.noticed[queue] = p.Now()
	p.Notice("dead-letter-dropped", queue, reason, target.Name, d.VM.HostOf(target.Master).Name)
}

// castDead sends a dead letter to every replica of a queue; false if none is there.
func (d *Publisher) castDead(from wire.Pid, r *tables.Record, m *wire.BasicMessage) (sent bool) {
	if r.Args.IsQuorum() {
		d.VM.CastNamed(int(r.Master.Node()), &wire.RaCommand{Queue: r.Name, Cmd: &wire.Command{Kind: wire.RaEnqueue, Exch: m.Exch, Key: m.Key, Content: m.Content()}})
		return d.VM.Alive(r.Master)
	}
	for i, pid := range append([]wire.Pid{r.Master}, r.Mirrors...) {
		c := d.Pool.ToQueue.Get()
		c.To, c.From, c.Mirror, c.NoFlow, c.BasicMessage = pid, from, i > 0, true, *m
		d.VM.Cast(pid, c)
		sent = sent || d.VM.Alive(pid)
	}
	return sent
}

// way is how a message left a queue. Those that go the same way share their header.
type way struct {
	old           *wire.Header
	queue, reason string
	to, key       string // the dead letter exchange, and the key of the queue; "": the message keeps its own
	second        int64  // since 1970
}

// Header is that of a message that leaves a queue: where it goes, with x-death.
func (d *Publisher) Header(queue string, l *wire.Limits, m *wire.Published, reason string) *wire.Header {
	host := d.VM.P.Host
	w := way{m.Header, queue, reason, l.DeadExchange, l.DeadKey, (host.W.Epoch + int64(host.Wall()/sim.Millisecond)) / 1000}
	h := d.headers[w]
	if h == nil {
		if d.headers == nil {
			d.headers = map[way]*wire.Header{}
		}
		if first := [2]string{queue, reason}; !slices.Contains(d.reasons, first) {
			d.reasons = append(d.reasons, first)
			d.VM.P.Notice("dead-lettering", queue, reason)
		}
		key := m.Key
		if l.DeadKey != "" {
			key = l.DeadKey
		}
		props := m.Props.Died(wire.Death{Queue: queue, Reason: reason, Exchange: m.Exch, Keys: []string{m.Key}, Time: w.second}, l.DeadKey != "")
		h = d.Pool.Header(l.DeadExchange, key, m.Mode, props)
		d.headers[w] = h
	}
	return h
}
