package zk

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers for the tests of one server.

// moment is enough for a message, a sync and the response.
const moment = 10 * sim.Millisecond

// lone is server 1 of an ensemble, and the test speaks for the others. A tick is 2 s, so syncLimit is 10 s and initLimit 20 s.
type lone struct {
	*testWorld
	t    *testing.T
	s    *server
	disk *sim.Disk
}

func newLone(t *testing.T, servers int) *lone {
	w := newTestWorld(1, servers, 0)
	for _, h := range w.servers[1:] {
		h.Install("stand-in", sim.Range{}, func() sim.Program { return &standIn{} }).Start()
	}
	h := w.servers[0]
	h.Service(ServiceName).StartIn(sim.Range{})
	w.run(moment)
	t.Cleanup(func() { require.Empty(t, w.Trace.Violations) })
	return &lone{testWorld: w, t: t, s: w.ens.server(h), disk: h.Disks[0]}
}

// elect ends the election of server 1.
func (l *lone) elect(leader serverID) { l.s.election.finish(vote{leader: leader}) }

func (l *lone) entry(zxid int64) entry {
	return newEntry(&l.Arena, &txn{zxid: zxid, op: OpError, code: BadVersion})
}

// write appends a transaction to the log of server 1 and starts its sync.
func (l *lone) write(zxid int64) {
	require.NoError(l.t, l.s.log.append(l.entry(zxid)))
	l.s.log.sync()
}

func (l *lone) standIn(id serverID) *sim.Service { return l.servers[id-1].Service("stand-in") }

// dial connects to server 1 from the host of another.
func (l *lone) dial(from serverID, port sim.Port) *remote {
	c := l.standIn(from).Proc().Dial(l.servers[0], port)
	l.run(moment)
	return l.remote(c)
}

func (l *lone) remote(c *sim.Conn) *remote {
	r := &remote{w: l.testWorld, conn: c}
	c.Data = r
	return r
}

// remote is the test's end of a connection.
type remote struct {
	w           *testWorld
	conn        *sim.Conn
	got         []any
	closed      bool
	pings, acks bool // it answers pings, and acknowledges proposals
}

func (r *remote) send(m any) { r.conn.Send(m, sizeQuorumPacket) }

// say sends messages with a moment after each.
func (r *remote) say(messages ...any) *remote {
	for _, m := range messages {
		r.send(m)
		r.w.run(moment)
	}
	return r
}

// take returns what has arrived since the last call.
func (r *remote) take() []any {
	got := r.got
	r.got = nil
	return got
}

// standIn is the program on the other hosts. It hands everything to the remote of the connection.
type standIn struct{ accepted *sim.Conn }

func (*standIn) Boot(*sim.Proc)                        {}
func (*standIn) Timer(uint16, uint32)                  {}
func (*standIn) Connected(*sim.Conn, error)            {}
func (*standIn) Synced(uint32, error)                  {}
func (*standIn) Stop()                                 {}
func (x *standIn) Accept(c *sim.Conn)                  { x.accepted = c }
func (*standIn) Closed(c *sim.Conn, _ sim.CloseReason) { c.Data.(*remote).closed = true }

func (*standIn) Receive(c *sim.Conn, m any) {
	r := c.Data.(*remote)
	if _, ok := m.(*quorumPing); ok && r.pings {
		r.send(emptyPing)
		return
	}
	if p, ok := m.(*proposal); ok && r.acks {
		r.send(&proposalAck{p.entry.t.zxid})
	}
	r.got = append(r.got, m)
}
