package gateway

import "github.com/mqsim/mqsim/models/workload"

// Expect gives a client its machine before it connects, so that faults can select it.
func (n *Net) Expect(client string) {
	if n.clients[client] != nil {
		return
	}
	lastArrival := n.lastArrival
	k := n.client(client)
	k.Came, n.lastArrival = workload.Never, lastArrival
	k.program()
}

// ReachAs is Reach for a client with ports of its own.
func (n *Net) ReachAs(client string, at []Address) { n.client(client).addresses = at }

// Address is where the client of this connection reaches a door.
func (c *Conn) Address(door int) Address {
	if own := c.Client.addresses; door < len(own) {
		return own[door]
	}
	return c.net.Address(door)
}

// Stopping reports whether a client has been asked to shut down, and has not ended yet.
func (n *Net) Stopping(client string) bool {
	k := n.clients[client]
	return k != nil && k.stopping && k.svc.Proc() == k.proc
}
