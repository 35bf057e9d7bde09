package client

import (
	"github.com/mqsim/mqsim/models/rabbitmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// Limits of the measured client: its dialer waits 2 s, and the handshake may take 5 s.
const (
	dialTimeout      = 2 * sim.Second
	handshakeTimeout = 5 * sim.Second
	defaultPause     = 200 * sim.Millisecond // before the next node
)

// Timer kinds of every client.
const (
	timerStep  uint16 = iota // the session's next step is due or took too long; arg is its generation
	timerBeat                // heartbeats; arg is the generation of the connection
	timerRetry               // a subscription is tried again; arg is the consumer's own
	timerPoll                // an empty queue is asked again; arg likewise
)

type sessionState uint8

const (
	sessionDown sessionState = iota // pause before the next node
	sessionDialing
	sessionHandshake
	sessionOpening // the owner opens its channels
	sessionReady
	sessionClosing // close was sent
)

// owner is what stands on a session.
type owner interface {
	// opened: the connection is open, channels can be opened.
	opened()
	// channel takes a method of a channel.
	channel(m wire.Method)
	// blocked: the node stopped, or began, to read what is published.
	blocked(on bool)
	// lost: the connection is gone; the session goes to the next node by itself.
	lost()
}

// session is one connection at a time, to one node after the other.
type session struct {
	p      *sim.Proc
	owner  owner
	route  []*sim.Host
	at     int // in route
	pause  sim.Time
	deaf   bool // without the capability consumer_cancel_notify
	window bool // the socket holds a publisher that nothing else does
	unread int  // bytes that the node has not read
	want   int  // heartbeat that the application asks for, in seconds; proposed: what the node proposes

	conn      *sim.Conn
	state     sessionState
	gen       uint32 // of steps: a timer of an older one is void
	failures  int    // since a session was last ready
	stopping  bool
	isBlocked bool
	end       sim.End // of the connection, if more is known than that it broke
	reason    string  // that the node gave for closing it

	interval sim.Time // of heartbeats; 0: none
	beatGen  uint32
	lastSent sim.Time
	lastRead sim.Time
	late     bool // the deadline passed while the process was frozen
	busy     bool // the application keeps the connection's only thread

	unheard, lastSize int  // bytes that were published since lastRead, and of the last publish
	interrupts        bool // the application closes the socket under a blocked publish
	stuck             bool // the heartbeat has timed out, and the library waits for a blocked publish
	filledLate        bool // the last publish came after amqp091-go, with its own heartbeat, would have given up the connection
}

func (s *session) boot(p *sim.Proc, o owner, route []*sim.Host, pause sim.Time, heartbeat int) {
	if pause <= 0 {
		pause = defaultPause
	}
	*s = session{p: p, owner: o, route: route, pause: pause, want: heartbeat}
	s.dial()
}

// sendBuffer returns what the sender's kernel takes before a write blocks, if no packet gets through. Linux sizes the buffer itself,
// and charges each packet an overhead. Real publishers blocked after 27 to 37 KiB, and plain sockets mostly after 40 to 70.
func (s *session) sendBuffer() int { return s.conn.Between(24<<10, 72<<10) }

// socketBuffers returns what both kernels take if the node does not read. It is an assumption, in the order of Linux's defaults.
func (s *session) socketBuffers() int { return s.conn.Between(768<<10, 1280<<10) }

// retransmission is TCP's shortest timeout. A node that was heard more recently is taken to acknowledge packets.
const retransmission = 200 * sim.Millisecond

// goHeartbeat is what amqp091-go asks for by default (connection.go, defaultHeartbeat). This client accepts the node's proposal
// instead, as pika does.
const goHeartbeat = 10 * sim.Second

// full says that the last publish is blocked in its write.
func (s *session) full() bool {
	if s.conn == nil {
		return false
	}
	if s.window && s.unread >= s.socketBuffers() {
		return true
	}
	if s.unheard <= s.sendBuffer() || s.p.W.Now()-s.lastRead < retransmission {
		return false
	}
	waiting := min(s.unheard, s.conn.Unread()*s.lastSize)
	return waiting > s.socketBuffers() || (waiting > s.sendBuffer() && s.p.Host.Link(s.node(), sim.PortClient).Retransmitting)
}

// publish writes a message to the socket.
func (s *session) publish(at sim.Time, m *wire.Publish) {
	s.lastSize = m.Size()
	s.unheard += s.lastSize
	s.filledLate = s.p.Now()-s.lastRead > goHeartbeat*3/2
	if s.window {
		s.unread += s.lastSize
	}
	s.sendAt(at, m)
}

// heard notes that something has arrived from the node.
func (s *session) heard() { s.lastRead, s.unheard = s.p.Now(), 0 }

// node is the node that the session is connected to, or tries.
func (s *session) node() *sim.Host { return s.route[s.at] }

// step arms the limit of the present step and voids that of the one before.
func (s *session) step(state sessionState, limit sim.Time) {
	s.state = state
	s.gen++
	if limit > 0 {
		s.p.After(limit, timerStep, s.gen)
	}
}

func (s *session) dial() {
	s.unread, s.end, s.reason = 0, sim.NotEnded, ""
	s.step(sessionDialing, dialTimeout)
	s.conn = s.p.Dial(s.node(), wire.ClientPort)
}

// send writes a method to the socket.
func (s *session) send(m wire.Message) { s.sendAt(0, m) }

// sendAt is send by a thread that is ready at a time.
func (s *session) sendAt(at sim.Time, m wire.Message) {
	s.lastSent = s.p.Now()
	s.conn.SendAt(at, m, m.Size())
}

// timer handles timerStep and timerBeat.
func (s *session) timer(kind uint16, arg uint32) {
	switch {
	case kind == timerBeat && arg == s.beatGen:
		s.beat()
	case kind == timerStep && arg == s.gen:
		switch s.state {
		case sessionDown:
			s.p.Paused("reconnect")
			s.dial()
		case sessionDialing:
			s.p.Waited("connect", s.node().Name, s.p.Now()-dialTimeout)
			s.fail()
		case sessionHandshake:
			s.p.Waited("connect", s.node().Name, s.p.Now()-handshakeTimeout)
			s.fail()
		case sessionClosing:
			s.closed()
		}
	}
}

// connected is the answer to Dial.
func (s *session) connected(c *sim.Conn, err error) {
	if c != s.conn || s.state != sessionDialing {
		return
	}
	if err != nil {
		s.conn = nil
		s.down()
		return
	}
	s.heard()
	s.step(sessionHandshake, handshakeTimeout)
	s.send(&wire.ProtocolHeader{})
}

// reads says whether the owner may take a frequent method by itself.
func (s *session) reads(c *sim.Conn) bool {
	if c != s.conn || s.state == sessionClosing || s.stuck {
		return false
	}
	s.heard()
	return true
}

// receive takes what the node sent; methods of channels go to the owner.
func (s *session) receive(c *sim.Conn, msg any) {
	if c != s.conn {
		return
	}
	if s.stuck {
		s.fail()
		return
	}
	s.heard()
	switch m := msg.(type) {
	case *wire.ConnectionStart:
		s.send(&wire.ConnectionStartOk{NoCancelNotify: s.deaf, Window: s.window})
	case *wire.ConnectionTune:
		beat := negotiate(s.want, m.Heartbeat)
		s.interval = sim.Time(beat) * sim.Second
		s.send(&wire.ConnectionTuneOk{Heartbeat: beat})
		s.send(&wire.ConnectionOpen{})
	case *wire.ConnectionOpenOk:
		s.step(sessionOpening, 0) // calls on channels have no time-out (amqp091-go, Channel.call)
		s.startBeats()
		s.owner.opened()
	case *wire.ConnectionBlocked:
		s.isBlocked = true
		s.owner.blocked(true)
	case *wire.ConnectionUnblocked:
		s.isBlocked = false
		s.owner.blocked(false)
	case *wire.ConnectionClose:
		s.send(&wire.ConnectionCloseOk{})
		s.end, s.reason = sim.ClosedByServer, m.Text
		s.fail()
	case *wire.ConnectionCloseOk:
		if s.state == sessionClosing {
			s.closed()
		}
	case *wire.Heartbeat:
	case *wire.Window:
		s.unread -= m.Bytes
		s.owner.blocked(false)
	case wire.Method:
		if s.state != sessionClosing {
			s.owner.channel(m)
		}
	}
}

// negotiate is the heartbeat that both sides use: the lower one; none if the client says none; the
// client's if the node says none (heartbeats.md).
func negotiate(client int, server uint16) uint16 {
	switch {
	case client == proposed:
		return server
	case client == 0 || server == 0:
		return uint16(client)
	}
	return min(uint16(client), server)
}

// ready ends the owner's opening.
func (s *session) ready() {
	if s.state != sessionOpening {
		return
	}
	s.step(sessionReady, 0)
	if s.failures > 0 {
		s.p.EmitDetail("client-reconnected", "", sim.Rewordf("to %s", "connected to %s", s.node().Name))
	}
	s.failures = 0
}

func (s *session) isReady() bool { return s.state == sessionReady }

// isOpen says that channels can be used.
func (s *session) isOpen() bool { return s.state == sessionReady || s.state == sessionOpening }

// fail gives the connection up and goes to the next node.
func (s *session) fail() {
	if c := s.conn; c != nil {
		s.conn = nil
		c.Close()
	}
	s.down()
}

// connectionClosed: the node or a kernel ended it.
func (s *session) connectionClosed(c *sim.Conn) {
	if c != s.conn {
		return
	}
	s.conn = nil
	if s.state == sessionClosing {
		s.closed()
		return
	}
	s.down()
}

// down: next node, after the pause.
func (s *session) down() {
	tell := s.state == sessionOpening || s.state == sessionReady
	if s.stuck {
		s.p.Waited("blocked-publish", s.node().Name, s.lastRead)
	}
	s.beatGen++
	s.isBlocked, s.stuck = false, false
	s.failures++
	s.at = (s.at + 1) % len(s.route)
	s.step(sessionDown, s.pause)
	if tell {
		s.owner.lost()
	}
	if s.stopping {
		s.closed()
	}
}

// stop closes the connection in order and then ends the process.
func (s *session) stop() {
	s.stopping = true
	if !s.isOpen() {
		s.closed()
		return
	}
	s.step(sessionClosing, handshakeTimeout)
	s.send(&wire.ConnectionClose{Code: wire.ReplySuccess, Text: "kthxbai"})
}

func (s *session) closed() {
	s.gen++
	if c := s.conn; c != nil {
		s.conn = nil
		c.Close()
	}
	s.p.Exit()
}

// Heartbeats as amqp091-go has them: a ticker of half the interval sends a frame if nothing was sent for
// almost that long, and a reader that has got nothing for three halves of the interval gives up
// (connection.go, heartbeater; measured: 15 s with an interval of 10 s).

func (s *session) startBeats() {
	s.beatGen++
	if s.interval > 0 {
		s.p.After(s.interval/2, timerBeat, s.beatGen)
	}
}

// period is sim.Periodic for the ticker.
func (s *session) period(kind uint16, gen uint32) sim.Time {
	if kind == timerBeat && gen == s.beatGen {
		return s.interval / 2
	}
	return 0
}

// sendDueBeat sends a heartbeat if the connection has been silent for half of the interval.
func (s *session) sendDueBeat() {
	if s.interval > 0 && s.isOpen() && s.p.Now()-s.lastSent >= s.interval/2 {
		s.send(&wire.Heartbeat{})
	}
}

func (s *session) beat() {
	now := s.p.Now()
	half := s.interval / 2
	if s.busy {
		s.p.After(half, timerBeat, s.beatGen)
		return
	}
	if deadline := s.lastRead + 3*half; now >= deadline {
		if now > deadline && !s.late {
			// The process was frozen: what arrived meanwhile is read first.
			s.late = true
			s.p.After(0, timerBeat, s.beatGen)
			return
		}
		s.late = false
		s.p.Probe("rabbit-client-heartbeat-missed")
		s.timedOut()
		return
	}
	s.late = false
	if now-s.lastSent > half-sim.Second {
		s.send(&wire.Heartbeat{})
	}
	s.p.At(min(now+half, s.lastRead+3*half), timerBeat, s.beatGen)
}

// timedOut gives up a connection whose node is silent. A blocked publish holds the lock that the library needs for that, so the
// application stays until TCP hears from the node or gives up itself (amqp091-go, Channel.shutdown).
func (s *session) timedOut() {
	s.end = sim.ServerSilent
	s.stuck = s.full() && !s.interrupts
	if s.stuck {
		s.p.Probe("rabbit-client-publish-stuck")
		return
	}
	s.p.Waited("heartbeat", s.node().Name, s.lastRead)
	s.fail()
}
