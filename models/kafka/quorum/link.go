package quorum

import (
	"github.com/mqsim/mqsim/models/internal/rpc"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// link is the connection to one voter (KafkaNetworkChannel, RequestManager).
type link struct {
	rpc.Caller[wire.Response]
	id int32
}

// clientID is the client id in the requests of the raft client (KafkaRaftManager).
const clientID = "raft-client-1"

func (n *Node) newLink(id int32, host *sim.Host) *link {
	l := &link{id: id}
	l.Caller = rpc.Caller[wire.Response]{Proc: n.p, Host: host, Port: wire.ControllerPort, Timeout: n.cfg.RequestTimeout, Setup: n.cfg.Setup,
		Timer: n.cfg.Timer + timerLink, Index: uint32(len(n.links)), Data: l, Probe: "kraft-request-timeout",
		Answer: func(m wire.Response) { n.raft.Answered(id, m) }, Failed: func() { n.raft.Failed(id) }}
	return l
}

// send sends a request. The answer or the failure goes to the replica.
func (l *link) send(m wire.Request) {
	m.SetHeader(l.Next(), clientID)
	l.Send(m)
}
