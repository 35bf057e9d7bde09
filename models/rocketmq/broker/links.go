package broker

import (
	"github.com/mqsim/mqsim/models/internal/rpc"
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// link is a connection that this broker opens: to a NameServer or, on a slave, to its master's remoting
// port. A request that is not answered in time takes the connection with it: NettyRemotingClient closes
// its channel (clientCloseSocketIfTimeout).
type link struct {
	rpc.Caller[wire.Response]
	answers bool // of a NameServer: it has answered the last registration
}

// newLink makes a link; until somebody sets Answer and Failed, answers and failures are passed over.
func (b *Broker) newLink(host *sim.Host, port sim.Port, timeout sim.Time) *link {
	l := &link{Caller: rpc.Caller[wire.Response]{Proc: b.p, Host: host, Port: port, Timeout: timeout, Timer: timerLink,
		Index: uint32(len(b.links)), Probe: "rocketmq-link-timeout", Answer: func(wire.Response) {}, Failed: func() {}}}
	l.Data = l
	b.links = append(b.links, l)
	return l
}

// send sends a request; one under way gives way.
func (l *link) send(m wire.Request) {
	wire.Head(m).Opaque = l.Next()
	l.Send(m)
}
