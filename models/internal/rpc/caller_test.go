package rpc

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/sim"
)

type call struct{ id int32 }

func (c call) Correlation() int32 { return c.id }
func (call) Size() int            { return 100 }

const timerCaller = 7

var port = sim.Port{Num: 1, Class: sim.PortClient}

// server answers a call after a pause.
type server struct {
	p     *sim.Proc
	pause sim.Time
	extra int // bytes in each answer
	c     *sim.Conn
	asked []call
}

func (s *server) Boot(p *sim.Proc)           { s.p = p; p.Listen(port) }
func (s *server) Timer(_ uint16, i uint32)   { s.c.Send(s.asked[i], 100+s.extra) }
func (s *server) Accept(c *sim.Conn)         { s.c = c }
func (s *server) Connected(*sim.Conn, error) {}
func (s *server) Receive(_ *sim.Conn, m any) {
	s.asked = append(s.asked, m.(call))
	s.p.After(s.pause, 1, uint32(len(s.asked)-1))
}
func (s *server) Closed(*sim.Conn, sim.CloseReason) {}
func (s *server) Synced(uint32, error)              {}
func (s *server) Stop()                             {}

// client has one Caller and writes down what comes of its calls.
type client struct {
	host *sim.Host
	l    *Caller[call]
	log  []string
}

func (c *client) Boot(p *sim.Proc) {
	say := func(format string, args ...any) {
		c.log = append(c.log, fmt.Sprintf("%s ", p.Now())+fmt.Sprintf(format, args...))
	}
	c.l = &Caller[call]{Proc: p, Host: c.host, Port: port, Timeout: sim.Second, Timer: timerCaller, Probe: "late",
		Answer: func(m call) { say("answer %d", m.id) }, Failed: func() { say("failed") }}
}
func (c *client) Timer(uint16, uint32)                     { c.l.Check() }
func (c *client) Accept(*sim.Conn)                         {}
func (c *client) Connected(conn *sim.Conn, err error)      { c.l.Connected(conn, err) }
func (c *client) Receive(conn *sim.Conn, m any)            { c.l.Received(conn, m.(call)) }
func (c *client) Closed(conn *sim.Conn, _ sim.CloseReason) { c.l.Lost(conn) }
func (c *client) Synced(uint32, error)                     {}
func (c *client) Stop()                                    {}

// TestCaller follows calls that are answered, too late, refused and cut off. One way takes a millisecond.
func TestCaller(t *testing.T) {
	w := sim.NewWorld(1, sim.NetSpec{Latency: sim.Millisecond})
	a, b := w.AddHost("a", sim.HostSpec{Cores: 1, Server: true}), w.AddHost("b", sim.HostSpec{Cores: 1, Server: true})
	s, c := &server{}, &client{host: b}
	up := b.Install("server", sim.Range{}, func() sim.Program { s.asked = nil; return s })
	up.Start()
	a.Install("client", sim.Range{}, func() sim.Program { return c }).Start()
	w.K.Run(0)
	at := func(seconds sim.Time, want ...string) {
		t.Helper()
		require.True(t, c.l.Busy())
		w.K.Run(seconds * sim.Second)
		require.Equal(t, want, c.log)
		require.False(t, c.l.Busy())
		c.log = nil
	}

	c.l.Send(call{c.l.Next()}) // dials first
	at(1, "4ms answer 1")
	c.l.Send(call{c.l.Next()}) // the connection is kept
	at(2, "1.002s answer 2")

	s.pause = 3 * sim.Second
	c.l.Send(call{c.l.Next()}) // the answer comes after the time-out, on a connection that was given up
	at(6, "3s failed")
	s.pause = 0
	c.l.Send(call{c.l.Next()})
	at(7, "6.004s answer 4")

	up.Kill()
	w.K.Run(8 * sim.Second)
	require.Empty(t, c.log, "nothing was under way")
	c.l.Send(call{c.l.Next()})
	at(9, "8.002s failed")
	up.Start()
	w.K.Run(10 * sim.Second)
	s.pause = sim.Second / 2
	c.l.Send(call{c.l.Next()})
	w.K.Run(10*sim.Second + sim.Second/4)
	up.Kill()
	at(11, "10.251s failed")
}

// TestOverlong tells a response that is too large for its link from one that the server does not send in time.
func TestOverlong(t *testing.T) {
	w := sim.NewWorld(1, sim.NetSpec{Latency: sim.Millisecond})
	a, b := w.AddHost("a", sim.HostSpec{Cores: 1, Server: true}), w.AddHost("b", sim.HostSpec{Cores: 1, Server: true})
	a.Zone, b.Zone = "east", "west"
	w.Net.Connect(sim.ZoneLink{Zones: [2]string{"east", "west"}, Latency: sim.Millisecond, Bandwidth: 100_000})
	s, c := &server{}, &client{host: b}
	b.Install("server", sim.Range{}, func() sim.Program { return s }).Start()
	a.Install("client", sim.Range{}, func() sim.Program { return c }).Start()
	w.K.Run(0)
	overlong := func(pause sim.Time, extra int) bool {
		s.pause, s.extra = pause, extra
		c.l.Send(call{c.l.Next()})
		w.K.Run(w.Now() + 5*sim.Second)
		require.False(t, c.l.Busy())
		return c.l.Overlong()
	}

	require.True(t, overlong(0, 200_000), "the response takes 2 s")
	require.False(t, overlong(0, 50_000), "the response arrives in time")
	require.False(t, overlong(3*sim.Second, 0), "the server is late")
}
