package broker

import (
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models/rocketmq/namesrv"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file has only helpers, which are mqsim's own.

// stub stands in for a NameServer, a controller or another broker. It keeps the requests and responds as a test tells it to.
type stub struct {
	p        *sim.Proc
	host     *sim.Host
	port     sim.Port
	respond  func(wire.Request) wire.Response // may return nil: no response
	requests []wire.Request
}

func (k *cluster) addStub(name string, port sim.Port, respond func(wire.Request) wire.Response) *stub {
	s := &stub{host: k.w.AddHost(name, sim.HostSpec{Cores: 8, Disk: k.clients.Disk(0).Spec}), port: port, respond: respond}
	s.host.Install(server, sim.Range{}, func() sim.Program { return s }).Start()
	return s
}

func (s *stub) Boot(p *sim.Proc) {
	s.p = p
	p.Listen(s.port)
}

func (s *stub) Timer(uint16, uint32)              {}
func (s *stub) Accept(*sim.Conn)                  {}
func (s *stub) Connected(*sim.Conn, error)        {}
func (s *stub) Closed(*sim.Conn, sim.CloseReason) {}
func (s *stub) Synced(uint32, error)              {}
func (s *stub) Stop()                             { s.p.Exit() }

func (s *stub) Receive(c *sim.Conn, m any) {
	q, ok := m.(wire.Request)
	if !ok {
		return
	}
	s.requests = append(s.requests, q)
	if wire.Head(q).Oneway {
		return
	}
	if r := s.respond(q); r != nil {
		wire.HeadOf(r).Opaque = q.Correlation()
		c.Send(r, r.Size())
	}
}

// received returns the requests of one type that a stub has got.
func received[T wire.Request](s *stub) (out []T) {
	for _, m := range s.requests {
		if m, ok := m.(T); ok {
			out = append(out, m)
		}
	}
	return out
}

// systemError is the response of a server whose processor has thrown an exception.
func systemError() wire.Response {
	return &wire.Answer{RespHeader: wire.RespHeader{Code: wire.SystemError}}
}

// dialHA connects a stub to the HA service of theMaster, as a slave does.
func (k *cluster) dialHA(s *stub) *sim.Conn {
	c := s.p.Dial(k.hosts[theMaster], wire.HAPort)
	k.run(10 * sim.Millisecond)
	return c
}

// shutDownSlowly begins a graceful shutdown whose last flush does not end, and lets some time pass.
func (k *cluster) shutDownSlowly(host string, d sim.Time) {
	k.t.Helper()
	k.hosts[host].Disk(0).Stall(sim.OpSync, "**")
	k.cfgs[host].UnregistersFirst = true
	k.broker(host).Stop()
	k.run(d)
	require.True(k.t, k.hosts[host].Service(server).Running())
}

// roleChanges returns the changes of role that a broker has logged.
func (k *cluster) roleChanges(host string) (out []string) {
	for _, e := range k.w.Trace.Events {
		if e.Kind == "role-changed" && e.Host.Name == host {
			out = append(out, e.Text)
		}
	}
	return out
}

// registeredID returns the brokerId under which the first NameServer lists a broker of group a, or -1.
func (k *cluster) registeredID(host string) int64 {
	for _, g := range k.ns[0].Service(namesrv.ServiceName).Program().(*namesrv.Server).Groups() {
		for _, a := range g.Addrs {
			if a.Addr == host {
				return a.ID
			}
		}
	}
	return -1
}
