package dledger

import (
	"github.com/mqsim/mqsim/models/internal/consensus"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

const (
	// connectWait is the time-out of a connection between members (NettyClientConfig.connectTimeoutMillis),
	// redial the pause after a failed one, unless a vote is asked for.
	connectWait = 3 * sim.Second
	redial      = sim.Second
	// backlog is how many messages wait for a connection.
	backlog = 64
)

// Links are the connections that a member opens to the others, one each, when it has something to say.
type Links struct {
	p     *sim.Proc
	port  sim.Port
	pool  *wire.Pool
	timer uint16
	all   []*link
	// Unreachable is called when a member that was asked for its vote cannot be reached; sent is false if the connect failed.
	Unreachable func(sent bool)
}

// link is the connection to one member.
type link struct {
	host   *sim.Host
	c      *sim.Conn
	open   bool
	gen    uint32
	failed sim.Time // when the last attempt failed
	queue  []*wire.LedgerMessage
	asked  bool // a vote request was sent and not answered
}

// NewLinks makes them for members on hosts, the first one first, who listen on a port. The process gives its
// timers of that kind to TimeOut.
func NewLinks(p *sim.Proc, port sim.Port, pool *wire.Pool, timer uint16, hosts []*sim.Host) *Links {
	l := &Links{p: p, port: port, pool: pool, timer: timer}
	for _, h := range hosts {
		l.all = append(l.all, &link{host: h, failed: -redial})
	}
	return l
}

// Send sends a message to another member, connecting first if need be. Without a connection replication
// starts over with the next heartbeat.
func (s *Links) Send(m *wire.LedgerMessage) {
	l := s.all[m.To-1]
	vote := m.Kind == consensus.VoteRequest
	l.asked = l.asked || vote
	switch {
	case l.open:
		l.c.Send(m, m.Size())
		return
	case l.c == nil && !vote && s.p.Now()-l.failed < redial, len(l.queue) >= backlog:
		s.pool.PutLedger(m)
		return
	}
	l.queue = append(l.queue, m)
	if l.c == nil {
		l.gen++
		l.c = s.p.Dial(l.host, s.port)
		l.c.Data = l
		s.p.After(connectWait, s.timer, l.gen<<8|uint32(m.To))
	}
}

// Owns says whether c is one of such connections.
func (s *Links) Owns(c *sim.Conn) bool {
	_, ok := c.Data.(*link)
	return ok
}

// Connected answers the dial.
func (s *Links) Connected(c *sim.Conn, err error) {
	l := c.Data.(*link)
	if l.c != c {
		return
	}
	if err != nil {
		s.Closed(c)
		return
	}
	l.open = true
	for _, m := range l.queue {
		c.Send(m, m.Size())
	}
	l.queue = l.queue[:0]
}

// Closed: the connection ended, or was never there.
func (s *Links) Closed(c *sim.Conn) {
	l := c.Data.(*link)
	if l.c != c {
		return
	}
	sent := l.open
	l.c, l.open, l.failed = nil, false, s.p.Now()
	for _, m := range l.queue {
		s.pool.PutLedger(m)
	}
	l.queue = l.queue[:0]
	if l.asked {
		l.asked = false
		s.Unreachable(sent)
	}
}

// TimeOut gives up a connection that is not there in time.
func (s *Links) TimeOut(arg uint32) {
	l := s.all[arg&0xFF-1]
	if l.c != nil && !l.open && l.gen<<8 == arg&^0xFF {
		c := l.c
		c.Close()
		s.Closed(c)
	}
}

// Heard takes note of an answer.
func (s *Links) Heard(m *wire.LedgerMessage) {
	if m.Kind == consensus.VoteReply {
		s.all[m.From-1].asked = false
	}
}
