package channel

import (
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/models/rabbitmq/osiris"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// streamSoftLimit is stream_messages_soft_limit: a channel with so many writes open takes no more.
const streamSoftLimit = 256

const streamMark = 1<<16 - 2 // creation of pids that stand for a stream, and are no process

// streamClient is what a channel has of a stream that it publishes to (rabbit_stream_queue.erl): writes that are not
// confirmed go to the next writer again, which knows those that it has.
type streamClient struct {
	ch      *channel
	id      uint32
	queue   string
	rep     *replica
	leader  wire.Pid
	seq     uint64
	pending []pendingWrite
	slow    bool
}

type pendingWrite struct {
	seq, publish uint64 // of the stream's client, and of the channel
	m            wire.BasicMessage
}

func (ch *channel) streamClient(queue string) *streamClient {
	for _, s := range ch.streams {
		if s.queue == queue {
			return s
		}
	}
	s := &streamClient{ch: ch, queue: queue, id: uint32(len(ch.streams) + 1)}
	ch.streams = append(ch.streams, s)
	return s
}

func (s *streamClient) mark() wire.Pid {
	return wire.NewPid(uint16(s.ch.n.Index), streamMark, s.id)
}

// sendStream publishes to a stream and returns the bit that stands for it.
func (ch *channel) sendStream(m *wire.Publish, t *destination, r *tables.Record) uint64 {
	s := ch.streamClient(t.queue)
	if s.rep == nil {
		s.rep, s.leader = t.replica(ch, s.mark()), r.Master
		if w, ok := ch.n.env.Writer(s.queue); ok {
			s.leader = w
		}
	}
	s.seq++
	w := pendingWrite{seq: s.seq, publish: ch.seq, m: wire.BasicMessage{Published: m.Published}}
	s.write(&w)
	if ch.confirming {
		s.pending = append(s.pending, w)
		if len(s.pending) >= streamSoftLimit && !s.slow {
			s.slow = true
			ch.blocked++
		}
	}
	return s.rep.bit
}

func (s *streamClient) write(w *pendingWrite) {
	s.ch.n.Cast(s.leader, &wire.StreamWrite{To: s.leader, From: s.ch.pr.Pid, Seq: w.seq, BasicMessage: w.m})
}

// written settles what a majority has.
func (ch *channel) written(m *wire.StreamWritten) {
	s := ch.streamClient(m.Queue)
	s.pending = slices.DeleteFunc(s.pending, func(w pendingWrite) bool {
		if !slices.Contains(m.Seqs, w.seq) {
			return false
		}
		ch.confirm(s.rep, w.publish, false)
		return true
	})
	s.room()
	if ch.settled > 0 {
		ch.pr.Poke()
	}
}

func (s *streamClient) room() {
	if s.slow && len(s.pending) < streamSoftLimit {
		s.slow = false
		s.ch.blocked--
		s.ch.unblocked()
	}
}

// streamLeader: a stream has another writer, which gets everything that is open.
func (ch *channel) streamLeader(x *wire.StreamLeader) {
	for _, s := range ch.streams {
		if s.queue == x.Stream && s.leader != x.Pid {
			s.leader = x.Pid
			for i := range s.pending {
				s.write(&s.pending[i])
			}
		}
	}
}

// streamGone: what waits for a deleted stream is acknowledged, its consumers are cancelled.
func (ch *channel) streamGone(name string) {
	for _, s := range ch.streams {
		if s.queue != name {
			continue
		}
		if s.rep != nil {
			ch.down(s.mark(), false, true)
		}
		s.rep, s.pending = nil, nil
		s.room()
		ch.consumingDown(s.mark(), true)
	}
}

// StreamReader is a consumer of a stream: it reads the log of the member on its own node.
type StreamReader struct {
	ch     *channel
	s      *subscription
	next   uint64
	credit int
	ahead  []osiris.Entry // of the chunk that is being delivered
}

// AttachedAfter marks the offsets of a stream before those at which a consumer attached with next, last or a timestamp.
const AttachedAfter = "attached-after"

// consumeStream is basic.consume: it needs a prefetch, acknowledgements and a member on this node.
func (ch *channel) consumeStream(m *wire.Consume, s *subscription) {
	at := ch.n.env.Stream(m.Queue)
	switch {
	case ch.prefetch == 0:
		ch.fail(wire.PreconditionFailed, "consumer prefetch count is not set for '"+rs("queue", m.Queue)+"'")
		return
	case m.NoAck:
		ch.fail(wire.NotImplemented, "automatic acknowledgement not supported by stream queues "+rs("queue", m.Queue))
		return
	case at == nil:
		ch.fail(wire.PreconditionFailed, rs("queue", m.Queue)+" does not have a running replica on the local node")
		return
	}
	x := &StreamReader{ch: ch, s: s, credit: int(ch.prefetch)}
	switch m.Offset {
	case "", "next":
		x.next = at.Readable()
	case "first":
		x.next = at.First()
	case "last":
		x.next = at.Last()
	default:
		number, timed := strings.CutPrefix(m.Offset, "@")
		x.next, _ = strconv.ParseUint(number, 10, 64)
		if timed {
			x.next = at.Since(int64(x.next))
		}
	}
	if _, err := strconv.ParseUint(m.Offset, 10, 64); err != nil && x.next > at.First() {
		ch.n.P.W.Befall(sim.Mishap{What: AttachedAfter, Part: m.Queue, To: int64(x.next)})
	}
	s.reader, s.pid = x, ch.streamClient(m.Queue).mark()
	ch.consumers = append(ch.consumers, s)
	ch.d.send(&wire.ConsumeOk{Chan: ch.tag(), Tag: s.tag})
	at.Attach(x)
	x.Serve(at)
}

// Ended says whether nobody reads any more.
func (x *StreamReader) Ended() bool { return x.ch.ended }

// Serve delivers as long as the reader has credit.
func (x *StreamReader) Serve(at *stream.Member) {
	n, end := x.ch.n, at.Readable()
	x.next = max(x.next, at.First()) // retention has taken what is before
	for x.credit > 0 && x.next < end && !x.ch.ended {
		if len(x.ahead) == 0 || x.ahead[0].Offset != x.next {
			list, err := at.Read(x.next)
			if err != nil {
				x.ch.fail(wire.InternalError, "crc_validation_failure")
				return
			}
			if x.ahead = list; len(list) == 0 {
				return
			}
		}
		e := &x.ahead[0]
		x.ahead = x.ahead[1:]
		x.next, x.credit = e.Offset+1, x.credit-1
		d := n.pool.Deliv.Get()
		d.To, d.From, d.Tag, d.Seq, d.Offset = x.ch.pr.Pid, x.s.pid, x.s.tag, e.Offset, e.Offset+1
		d.Queue, d.Published = x.s.queue, n.pool.Published(e.Exch, e.Key, &e.Content)
		n.Cast(x.ch.pr.Pid, d)
	}
}

// OutOfCredit reports whether a stream has further messages for a client, whose prefetch count holds them back.
func (n *Server) OutOfCredit(client *sim.Host, queue string) bool {
	at := n.env.Stream(queue)
	for _, d := range n.conns {
		if at == nil || !d.serves(client) {
			continue
		}
		for _, ch := range d.channels {
			for _, s := range ch.consumers {
				if s.reader != nil && s.queue == queue && !ch.ended {
					return s.reader.credit == 0 && s.reader.next < at.Readable()
				}
			}
		}
	}
	return false
}

// settleStream gives credit back; the messages stay where they are.
func (ch *channel) settleStream(m *wire.Settle) {
	if m.How != wire.SettleAck {
		ch.fail(wire.NotImplemented, "basic.nack and basic.reject not supported by stream queues "+rs("queue", ch.streams[m.To.Serial()-1].queue))
		return
	}
	for _, s := range ch.consumers {
		if s.reader != nil && s.pid == m.To {
			s.reader.credit += len(m.Seqs)
			if at := ch.n.env.Stream(s.queue); at != nil {
				s.reader.Serve(at)
			}
			break
		}
	}
	seqs := m.Seqs[:0]
	ch.n.pool.Settle.Put(m)
	m.Seqs = seqs
}
