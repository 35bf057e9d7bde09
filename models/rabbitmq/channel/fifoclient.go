package channel

import (
	"maps"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/rabbitmq/erlang"
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// quorum_commands_soft_limit and TIMER_TIME of rabbit_fifo_client.erl.
const (
	fifoSoftLimit = 32
	fifoTimer     = 10 * sim.Second
	fifoMark      = 1<<16 - 1 // creation of pids that stand for a quorum queue or a consumer of it, and are no process
)

// fifoClient is what a channel has of a quorum queue that it publishes to or consumes from
// (rabbit_fifo_client.erl): commands go to the leader in a pipeline, and again to the next leader until
// they are known to be applied.
type fifoClient struct {
	ch      *channel
	queue   string
	rep     *replica // stands for the queue in the publishes that wait; nil before the first
	leader  int      // node, -1: not known
	seq     uint64   // of the last enqueue
	base    uint64   // correlation of pending[0]
	pending []fifoCommand
	head    int
	open    int
	since   sim.Time // when a command was last applied, or the first of the open ones was sent
	slow    bool
	stashed []*wire.Command // settlements that wait until it is no longer slow
	timer   bool
	gen     uint32
	resent  uint64 // the newest command when everything was sent again
	full    bool   // overflow: reject-publish, and the queue is at its limit: publishes are nacked here

	mark wire.Pid            // stands for the queue
	gets wire.Pid            // stands for the deliveries of basic.get
	tags map[string]wire.Pid // the marks of the consumers that the channel has had here

	servers    []uint16      // see members; nil before the first use
	registered bool          // the queue knows the channel as a publisher
	first      []fifoCommand // publishes that wait for that
}

// fifoCommand is a command without an answer. seq is the channel's number of a publish.
type fifoCommand struct {
	cmd  *wire.Command
	seq  uint64
	done bool
}

// fifo is the channel's client of a quorum queue.
func (ch *channel) fifo(queue string) *fifoClient {
	for _, f := range ch.fifos {
		if f.queue == queue {
			return f
		}
	}
	f := &fifoClient{ch: ch, queue: queue, leader: -1, base: 1, tags: map[string]wire.Pid{}}
	f.mark, f.gets = f.newMark(""), f.newMark("")
	ch.fifos = append(ch.fifos, f)
	return f
}

// fifoTarget is what a mark stands for: a quorum queue, or its consumer with that tag.
type fifoTarget struct {
	client *fifoClient
	tag    string
}

// newMark returns a new pid whose serial is an index into the channel's marks.
func (f *fifoClient) newMark(tag string) wire.Pid {
	ch := f.ch
	ch.marks = append(ch.marks, fifoTarget{f, tag})
	return wire.NewPid(uint16(ch.n.Index), fifoMark, uint32(len(ch.marks)-1))
}

// consumer stands for the consumer of that tag.
func (f *fifoClient) consumer(tag string) wire.Pid {
	if f.tags[tag].IsZero() {
		f.tags[tag] = f.newMark(tag)
	}
	return f.tags[tag]
}

// fifoOf is the client behind a mark, nil if the pid is a process.
func (ch *channel) fifoOf(pid wire.Pid) *fifoClient {
	if pid.Creation() != fifoMark {
		return nil
	}
	return ch.marks[pid.Serial()].client
}

// enqueue publishes; the answer settles the publish of the channel's number seq. Before its first publish the channel registers
// with the queue, and does nothing else until that has succeeded or failed (rabbit_fifo_client:enqueue).
func (f *fifoClient) enqueue(m *wire.Publish, seq uint64) bool {
	ch := f.ch
	if f.full {
		ch.n.Observe(wire.DeadMaxLen, f.queue, m.Body)
		return false
	}
	c := &wire.Command{Kind: wire.RaEnqueue, From: ch.pr.Pid, Exch: m.Exch, Key: m.Key, Content: m.Content()}
	if !f.registered && ch.n.rules.Registers {
		f.first = append(f.first, fifoCommand{cmd: c, seq: seq})
		if len(f.first) == 1 {
			ch.busy = true
			ch.n.callQueue(f.queue, wire.Call{What: wire.CallRegister}, ch, f.registrationEnded)
		}
		return true
	}
	if f.leader < 0 {
		f.leader = int(f.members(wire.CallRegister)[0])
	}
	f.pushEnqueue(c, seq)
	return true
}

// registrationEnded sends or nacks the publishes that have waited. After a failure, the next publish tries again.
func (f *fifoClient) registrationEnded(r *wire.Reply) {
	ch, first := f.ch, f.first
	f.first, f.full = nil, r.Code == wire.PreconditionFailed
	f.registered = f.full || r.Code == wire.ReplySuccess
	if f.registered {
		f.leader = int(r.From.Node())
	}
	for _, p := range first {
		if f.full {
			ch.n.Observe(wire.DeadMaxLen, f.queue, p.cmd.Body)
		}
		if r.Code == wire.ReplySuccess {
			f.pushEnqueue(p.cmd, p.seq)
		} else {
			ch.confirm(f.rep, p.seq, true)
		}
	}
	switch {
	case !f.registered && ch.d.pr.Dead():
		ch.end()
	case !ch.registering():
		ch.release()
	}
}

// registering says whether a publish waits for the registration with a quorum queue.
func (ch *channel) registering() bool {
	return slices.ContainsFunc(ch.fifos, func(f *fifoClient) bool { return len(f.first) > 0 })
}

func (f *fifoClient) pushEnqueue(c *wire.Command, seq uint64) {
	f.seq++
	c.Seq = f.seq
	f.push(c, seq)
}

func (f *fifoClient) push(c *wire.Command, seq uint64) {
	if c.Kind != wire.RaEnqueue { // a return must not pass the acknowledgements before it
		f.unstash()
	}
	c.Corr = f.base + uint64(len(f.pending))
	f.pending = append(f.pending, fifoCommand{cmd: c, seq: seq})
	f.open++
	if f.open == 1 {
		f.since = f.ch.n.P.Now()
	}
	f.send(c)
	if f.open >= fifoSoftLimit && !f.slow {
		f.slow = true
		f.ch.blocked++
		f.setTimer()
	}
}

func (f *fifoClient) send(c *wire.Command) {
	f.ch.n.CastNamed(f.leader, &wire.RaCommand{Queue: f.queue, Cmd: c})
}

func (f *fifoClient) setTimer() {
	if !f.timer {
		f.timer = true
		n := f.ch.n
		n.timers = append(n.timers, f)
		n.P.After(fifoTimer, TimerPending, uint32(len(n.timers)-1))
	}
}

// fifoTimeout is the timeout of handle_ra_event.
func (n *Server) fifoTimeout(i uint32) {
	f := n.timers[i]
	n.timers[i] = nil
	f.timer = false
	if !f.ch.ended && f.open > 0 {
		n.P.Probe("rabbitmq-fifo-client-timeout")
		f.findLeader()
	}
}

// findLeader asks the members for the leader, which then gets everything that is pending.
func (f *fifoClient) findLeader() {
	n := f.ch.n
	r := n.meta.Get(f.queue)
	if r == nil {
		return
	}
	f.gen = 1
	for _, m := range r.Members { // a member of this node answers first
		if n.NodeUp(int(m)) {
			n.CastNamed(int(m), &wire.RaWho{Queue: f.queue, From: f.ch.pr.Pid})
		}
	}
}

// raEvent takes what a member says.
func (ch *channel) raEvent(m *wire.RaEvent) {
	f := ch.fifo(m.Queue)
	switch m.Kind {
	case wire.RaApplied:
		f.leader = int(m.Node)
		f.applied(m.Corrs)
	case wire.RaFull, wire.RaRoom:
		f.full = m.Kind == wire.RaFull
	case wire.RaRejected:
		// resend, to the leader that it names; if it names none, a new leader will call, or the timer
		switch {
		case m.Leader < 0:
			f.setTimer()
		case m.Leader != f.leader:
			f.leader = m.Leader
			f.resend()
		case int(m.Node) == m.Leader && slices.Max(m.Corrs) > f.resent:
			f.resend() // something before it was lost on the way
		default:
			f.setTimer() // what was sent again already
		}
	case wire.RaLeaderChange:
		f.leader = int(m.Node)
		f.resend()
		f.askMissing()
	case wire.RaLeaderIs:
		if m.Leader >= 0 && f.gen != 0 {
			f.gen = 0
			f.leader = m.Leader
			f.resend()
		} else if f.gen != 0 {
			f.setTimer()
		}
	case wire.RaDeleted:
		ch.quorumDeleted(m.Queue)
	}
}

// resend gives the leader everything that is pending, in order.
func (f *fifoClient) resend() {
	f.resent = f.base + uint64(len(f.pending)) - 1
	for i := f.head; i < len(f.pending); i++ {
		if p := &f.pending[i]; !p.done {
			f.send(p.cmd)
		}
	}
}

// askMissing asks the leader for deliveries that were lost with the last one, or with the connection. In Ra they cannot
// be: the member on the consumer's own node makes them when it has caught up (local effects).
func (f *fifoClient) askMissing() {
	for _, s := range f.ch.consumers {
		if s.queue == f.queue {
			f.ch.n.CastNamed(f.leader, &wire.RaWho{Queue: f.queue, From: f.ch.pr.Pid, Missing: true, Tag: s.tag, First: s.next})
		}
	}
}

// applied settles commands.
func (f *fifoClient) applied(corrs []uint64) {
	ch := f.ch
	f.since = ch.n.P.Now()
	for _, corr := range corrs {
		if corr < f.base || corr-f.base >= uint64(len(f.pending)) {
			continue
		}
		p := &f.pending[corr-f.base]
		if p.done {
			continue
		}
		p.done = true
		p.cmd = nil
		f.open--
		if p.seq > 0 {
			ch.confirm(f.rep, p.seq, false)
		}
	}
	for f.head < len(f.pending) && f.pending[f.head].done {
		f.head++
	}
	if f.head == len(f.pending) {
		f.base += uint64(len(f.pending))
		f.pending, f.head = f.pending[:0], 0
	} else if f.head > 1024 && 2*f.head > len(f.pending) {
		k := copy(f.pending, f.pending[f.head:])
		clear(f.pending[k:])
		f.pending = f.pending[:k]
		f.base += uint64(f.head)
		f.head = 0
	}
	if f.slow && f.open < fifoSoftLimit {
		f.slow = false
		ch.blocked--
		f.unstash()
		ch.unblocked()
	}
	if ch.settled > 0 {
		ch.pr.Poke()
	}
}

// sendQuorum publishes to a quorum queue and returns the bit that stands for it; 0 is a nack.
func (ch *channel) sendQuorum(m *wire.Publish, t *destination) uint64 {
	f := ch.fifo(t.queue)
	seq := uint64(0)
	if ch.confirming {
		seq = ch.seq
	}
	if f.rep == nil {
		f.rep = t.replica(ch, f.mark)
	}
	if !f.enqueue(m, seq) {
		return 0
	}
	return f.rep.bit
}

// deliverQuorum takes a delivery. One that comes again is not passed on; a gap is asked for.
func (ch *channel) deliverQuorum(m *wire.ToChannel) {
	for _, s := range ch.consumers {
		if s.tag != m.Tag || s.queue != m.Queue {
			continue
		}
		f := ch.fifo(m.Queue)
		if m.Seq > s.next && !m.Again {
			if now := ch.n.P.Now(); s.asked != 0 && now < s.asked+sim.Second {
				break // the answer is on its way
			} else {
				s.asked = now + 1
			}
			ch.n.P.Probe("rabbitmq-missing-deliveries")
			ch.n.CastNamed(int(m.From.Node()), &wire.RaWho{Queue: m.Queue, From: ch.pr.Pid, Missing: true, Tag: m.Tag, First: s.next})
			break
		}
		if m.Seq < s.next {
			break
		}
		s.next = m.Seq + 1
		f.leader = int(m.From.Node())
		if m.NoAck {
			ch.n.Observe(erlang.AutoAcked, m.Queue, m.Body)
			f.push(&wire.Command{Kind: wire.RaSettle, From: ch.pr.Pid, Tag: m.Tag, IDs: []uint64{m.Seq}}, 0)
		}
		m.From = s.pid
		ch.deliver(m)
		return
	}
	ch.n.pool.Deliv.Put(m)
}

// settle passes acks and rejects of one consumer's deliveries on. What was asked for alone has a consumer of its own, whose
// tag is in the place of the delivery's number.
func (f *fifoClient) settle(m *wire.Settle) {
	kind := wire.RaSettle
	switch m.How {
	case wire.SettleRequeue:
		kind = wire.RaReturn
	case wire.SettleDiscard:
		kind = wire.RaDiscard
	}
	if m.To == f.gets {
		for _, tag := range m.Seqs {
			f.push(&wire.Command{Kind: kind, From: f.ch.pr.Pid, Tag: strconv.FormatUint(tag, 10), IDs: []uint64{0}}, 0)
		}
	} else if tag := f.ch.marks[m.To.Serial()].tag; f.slow && kind == wire.RaSettle {
		f.stash(tag, m.Seqs)
	} else {
		f.push(&wire.Command{Kind: kind, From: f.ch.pr.Pid, Tag: tag, IDs: slices.Clone(m.Seqs)}, 0)
	}
	seqs := m.Seqs[:0]
	f.ch.n.pool.Settle.Put(m)
	m.Seqs = seqs
}

// stash gathers acknowledgements above the soft limit (unsent_commands in rabbit_fifo_client).
func (f *fifoClient) stash(tag string, ids []uint64) {
	if len(f.stashed) == 0 || f.stashed[len(f.stashed)-1].Tag != tag {
		f.stashed = append(f.stashed, &wire.Command{Kind: wire.RaSettle, From: f.ch.pr.Pid, Tag: tag})
	}
	last := f.stashed[len(f.stashed)-1]
	last.IDs = append(last.IDs, ids...)
}

// unstash sends them.
func (f *fifoClient) unstash() {
	stashed := f.stashed
	f.stashed = nil
	for _, c := range stashed {
		f.push(c, 0)
	}
}

// sendStashed does so for all queues, before a cancel or the channel's end.
func (ch *channel) sendStashed() {
	for _, f := range ch.fifos {
		f.unstash()
	}
}

// quorumDeleted: the queue is gone. What waits for it is acknowledged, its consumers are cancelled.
func (ch *channel) quorumDeleted(queue string) {
	for _, f := range ch.fifos {
		if f.queue != queue {
			continue
		}
		if f.rep != nil && ch.replica(f.mark) != nil {
			ch.down(f.mark, false, true)
			f.rep = nil
		}
		f.base += uint64(len(f.pending))
		f.pending, f.head, f.open = nil, 0, 0
		f.stashed = nil
		if f.slow {
			f.slow = false
			ch.blocked--
			ch.unblocked()
		}
		f.seq, f.leader, f.servers, f.registered, f.first = 0, -1, nil, false, nil
		for _, pid := range slices.Sorted(maps.Values(f.tags)) {
			ch.consumingDown(pid, true)
		}
	}
}
