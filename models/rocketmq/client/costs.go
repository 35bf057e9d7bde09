package client

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// This file books the CPU time of clients. All connections of a client share one selector thread, and each stays with one codec
// thread (NettyRemotingClient). Callbacks and listeners run in pools that can use every core.

// codecThreads is the default of clientWorkerThreads.
const codecThreads = 4

// loneSend is what a measured round with an idle broker takes beyond its CPU time and its way (cmd/dev/accuracy/cpucost).
const loneSend = 870 * sim.Microsecond / sim.Speedup

// threads are those of a client library.
type threads struct {
	selector        *sim.Thread
	codecs, workers *sim.Pool
}

func newThreads(p *sim.Proc) threads {
	p.ParkCost = wire.ParkCost
	return threads{
		selector: p.Thread("Netty selector"),
		codecs:   p.Pool(sim.PoolSpec{Name: "Netty codec", Bound: true}, codecThreads),
		workers:  p.Pool(sim.PoolSpec{Name: "worker"}, p.Host.CPU.Cores()),
	}
}

// netty books the work for a request and its response, which have so many bytes together, and returns its end.
func (t *threads) netty(from sim.Time, c *sim.Conn, bytes int) sim.Time {
	codec := wire.CostClientCodec + sim.PerKiB(wire.CostClientCodecKiB, bytes)
	if c.Encrypted() {
		codec += wire.CostTLS + sim.PerKiB(wire.CostTLSKiB, bytes)
	}
	encoded := t.codecs.At(int(c.Peer.ID)).Do(from, codec)
	return t.selector.Do(encoded, wire.CostClientSelector+sim.PerKiB(wire.CostClientSelectorKiB, bytes))
}

// transmit writes a request. A send passes through the caller's thread and Netty's first.
func (n *instance) transmit(c *sim.Conn, req wire.Request) {
	size := req.Size()
	m, ok := req.(*wire.SendMessageRequest)
	if !ok {
		c.Send(req, size)
		return
	}
	called := n.p.AppWork(wire.CostCaller + sim.Time(m.Count())*wire.CostCallerMessage + sim.PerKiB(wire.CostCallerKiB, size))
	c.SendAt(n.threads.netty(called, c, size)+c.LoneDelay(loneSend), req, size)
}

// callBack is the way of the response to a send, through the selector and a codec thread to the callback.
func (n *instance) callBack() {
	n.p.Charge(3 * sim.WakeUp)
	n.p.Compute(wire.CostCallback)
}

// decode is the work for a pull or a pop that has brought some messages. The next one leaves after it.
func (n *instance) decode(c *sim.Conn, messages, bytes int32) {
	read := n.threads.netty(n.p.Now(), c, int(bytes))
	cost := sim.Time(messages)*wire.CostConsume + sim.PerKiB(wire.CostConsumeKiB, int(bytes))
	n.p.Until(n.threads.workers.Next().Do(read, cost))
}
