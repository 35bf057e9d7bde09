package client

import "github.com/mqsim/mqsim/models/rocketmq/wire"

// The socket buffers take between minBuffered and maxBuffered bytes of a connection's requests. These still reach a broker that has
// stopped reading, once the client has closed the connection. A paused broker of 4.9.7 stored about 290 KB; the spread is assumed.
const (
	minBuffered = 192 << 10
	maxBuffered = 384 << 10
)

// outbound is Netty's ChannelOutboundBuffer: the requests that the socket has not taken. Closing the channel discards them, so a
// retry on the next connection does not duplicate them.
type outbound struct {
	written  int // bytes, since the broker last showed that it reads
	requests []wire.Request
}

// write gives a request that expects an answer to the socket, or keeps it while that is full.
func (n *instance) write(r *remote, req wire.Request) {
	if r.conn.Unread() == 0 {
		n.flush(r)
	}
	if r.out.written >= r.conn.Between(minBuffered, maxBuffered) {
		r.out.requests = append(r.out.requests, req)
		return
	}
	r.out.written += req.Size()
	n.transmit(r.conn, req)
}

// flush is called when the broker reads.
func (n *instance) flush(r *remote) {
	for _, req := range r.out.requests {
		n.transmit(r.conn, req)
	}
	r.out = outbound{}
}
