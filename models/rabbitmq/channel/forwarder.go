package channel

import (
	"slices"

	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// forwarderPatience is dead_letter_worker_publisher_confirm_timeout of rabbit's environment.
const forwarderPatience = 180 * sim.Second

// Forwarder publishes the dead letters of a quorum queue with the strategy at-least-once, until every queue that they lead
// to has confirmed them (rabbit_fifo_dlx_worker.erl). It lives beside the queue's leader; the next leader's begins anew with
// all that is not settled, so that dead letters may come twice.
type Forwarder struct {
	q       DeadLetterQueue
	ch      *channel // the process itself: it publishes and takes confirms as a client's channel does
	letters []*letter
	waits   bool // a timer is under way
}

// DeadLetterQueue is the leader of a quorum queue that keeps its dead letters until they have arrived.
type DeadLetterQueue interface {
	Name() string
	Limits() wire.Limits
	// Forwarded says that a dead letter has arrived everywhere.
	Forwarded(by wire.Pid, id uint64)
}

// NewForwarder starts one for a queue.
func (n *Server) NewForwarder(q DeadLetterQueue) *Forwarder {
	f := &Forwarder{q: q}
	d := &Conn{n: n, inside: f}
	f.ch = n.newChannel(d, 0)
	f.ch.confirming = true
	d.channels, d.numbered = []*channel{f.ch}, []*channel{f.ch}
	return f
}

// Pid is that of its process.
func (f *Forwarder) Pid() wire.Pid { return f.ch.pr.Pid }

// End ends it.
func (f *Forwarder) End() { f.ch.end() }

// Forward gives it a dead letter.
func (f *Forwarder) Forward(id uint64, why string, m wire.Published) {
	f.ch.pr.Put(&letter{id: id, why: why, message: wire.BasicMessage{Published: m}})
}

// letter is one dead letter on its way.
type letter struct {
	id      uint64
	why     string
	message wire.BasicMessage // as it was in the queue
	posts   []post
	at      sim.Time // when it was published last; 0: never, since it leads to no queue
}

// post is what became of a letter at one queue.
type post struct {
	queue     string
	seq       uint64 // of the channel
	confirmed bool
	refused   bool // or its queue process is gone: it is sent again
}

// take publishes a dead letter that has just come.
func (f *Forwarder) take(x *letter) {
	f.letters = append(f.letters, x)
	f.publish(x)
	if !f.waits {
		f.waits = true
		f.ch.pr.After(forwarderPatience, timerForward)
	}
}

// publish sends a letter to every queue that it leads to and that has not got it.
func (f *Forwarder) publish(x *letter) {
	n, l := f.ch.n, f.q.Limits()
	header := n.dead.Header(f.q.Name(), &l, &x.message.Published, x.why)
	letter := wire.Published{Header: header, Body: x.message.Body}
	var queues []string
	if exchange, ok := n.meta.Exchange(l.DeadExchange); ok {
		n.meta.Route(&exchange, &letter, func(to string) bool {
			r := n.meta.Get(to)
			if r == nil || !r.Routed {
				return false
			}
			if x.why == wire.DeadRejected || !header.Props.Circles(to) {
				queues = append(queues, to)
			}
			return true
		})
	}
	// What leads there no more is not waited for, unless nobody has got it.
	x.posts = slices.DeleteFunc(x.posts, func(p post) bool { return !p.confirmed && !slices.Contains(queues, p.queue) })
	for _, queue := range queues {
		i := slices.IndexFunc(x.posts, func(p post) bool { return p.queue == queue })
		switch {
		case i < 0:
			x.posts = append(x.posts, post{queue: queue})
			i = len(x.posts) - 1
		case x.posts[i].confirmed, !x.posts[i].refused && n.meta.Get(queue).Args.Replicated():
			continue // the client of a quorum queue or a stream repeats by itself
		}
		m := &wire.Publish{Published: letter}
		x.posts[i].refused = false
		x.posts[i].seq = f.ch.post(m, queue)
		x.at = n.P.Now()
	}
	f.settle(x)
}

// settle tells the queue to forget a letter that everybody has confirmed.
func (f *Forwarder) settle(x *letter) {
	if len(x.posts) == 0 || slices.ContainsFunc(x.posts, func(p post) bool { return !p.confirmed }) {
		return
	}
	f.letters = slices.DeleteFunc(f.letters, func(y *letter) bool { return y == x })
	f.q.Forwarded(f.ch.pr.Pid, x.id)
}

// answered takes what a client would get: confirms and refusals.
func (f *Forwarder) answered(m wire.Message) {
	switch m := m.(type) {
	case *wire.Ack:
		f.confirmed(m.Tag, m.Multiple, true)
		f.ch.n.pool.Ack.Put(m)
	case *wire.Nack:
		f.confirmed(m.Tag, m.Multiple, false)
		f.ch.n.pool.Nack.Put(m)
	}
}

func (f *Forwarder) confirmed(seq uint64, multiple, ok bool) {
	for _, x := range slices.Clone(f.letters) {
		for i := range x.posts {
			if p := &x.posts[i]; p.seq == seq || (multiple && p.seq < seq && !p.refused) {
				p.confirmed, p.refused = p.confirmed || ok, !ok
			}
		}
		f.settle(x)
	}
}

// timer sends again what was refused, what nobody has confirmed in time and what led nowhere.
func (f *Forwarder) timer() {
	n := f.ch.n
	f.waits = len(f.letters) > 0
	if !f.waits {
		return
	}
	n.P.Probe("rabbitmq-dead-letter-again")
	next := forwarderPatience // RabbitMQ cancels the timer whenever nothing is pending, so it runs from the oldest letter
	for _, x := range slices.Clone(f.letters) {
		if x.at == 0 || x.at+forwarderPatience <= n.P.Now() {
			f.publish(x)
		}
		if x.at > 0 && x.at+forwarderPatience > n.P.Now() {
			next = min(next, x.at+forwarderPatience-n.P.Now())
		}
	}
	f.ch.pr.After(next, timerForward)
}

// post publishes to one queue, and gives the number by which its confirm is known.
func (ch *channel) post(m *wire.Publish, queue string) uint64 {
	ch.seq++
	ch.window = append(ch.window, open{})
	if routed := ch.send(m, queue); !routed {
		ch.reject(&ch.window[len(ch.window)-1])
	} else if o := &ch.window[len(ch.window)-1]; o.pending == 0 {
		ch.check(o, ch.seq)
	}
	return ch.seq
}

func (x *letter) Cost() sim.Time { return wire.CostPublish }
