package broker

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models/internal/rpc"
	"github.com/mqsim/mqsim/models/kafka/replica"
	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// outbound is a connection that this broker opens to another one (InterBrokerSendThread, BlockingSend).
type outbound struct {
	rpc.Caller[wire.Response]
	lane   int
	client string
	out    *outbox
}

func (b *Broker) newOutbound(host *sim.Host, port sim.Port, lane int, client string) *outbound {
	l := &outbound{lane: lane, client: client}
	l.Caller = rpc.Caller[wire.Response]{Proc: b.p, Host: host, Port: port, Timeout: b.cfg.Replica.SocketTimeout, Setup: b.cfg.Setup, Timer: timerOutbound,
		Index: uint32(len(b.outbound)), Data: l, Probe: "kafka-inter-broker-timeout"}
	b.outbound = append(b.outbound, l)
	return l
}

// send sends a request, connecting first if need be. Exactly one of Answer and Failed follows.
func (l *outbound) send(m wire.Request) {
	if l.Busy() {
		panic("kafka broker: a second request on a connection")
	}
	m.SetHeader(l.Next(), l.client)
	l.Send(m)
}

// check handles the timer. A fetcher thread that is blocked in an append has not sent its next request, so that cannot time out.
func (l *outbound) check() {
	if l.lane >= laneFetcher && l.Proc.Blocked(l.lane) {
		l.Postpone()
	}
	l.Check()
}

// fetcher is the connection of a fetcher thread.
func (b *Broker) fetcher(f *replica.Fetcher) *outbound {
	n, ok := b.meta.address(f.Source)
	if !ok {
		panic("kafka broker: fetch from a broker that the cache never knew")
	}
	l := b.newOutbound(b.p.W.HostNamed(n.Host), wire.ReplicationPort, laneFetcher+int(f.Source+128*f.N), "broker-"+strconv.Itoa(int(b.cfg.ID))+"-fetcher-"+strconv.Itoa(int(f.N)))
	l.Buffers.Receive = b.cfg.FetchBuffer
	l.Answer, l.Failed = f.Answer, f.Failed
	return l
}

// FetchOverlong reports whether the last fetch from a leader timed out while its response was still arriving.
func (b *Broker) FetchOverlong(leader *sim.Host) bool {
	return slices.ContainsFunc(b.outbound, func(l *outbound) bool { return l.lane >= laneFetcher && l.Host == leader && l.Overlong() })
}

// outbox is the controller's queue to one broker (RequestSendThread): strictly in order, one under
// way, repeated after 100 ms until the broker answers or leaves the live set.
type outbox struct {
	l     *outbound
	queue []wire.Request
	dead  bool
}

const outboxRetry = 100 * sim.Millisecond

func (b *Broker) connect(n wire.Node) {
	o := &outbox{}
	o.l = b.newOutbound(b.p.W.HostNamed(n.Host), wire.ControlPort, laneControl, strconv.Itoa(int(b.cfg.ID)))
	o.l.out, o.l.Timeout, o.l.Wait = o, b.cfg.ControllerTimeout, "controller-call"
	o.l.Answer = func(m wire.Response) {
		if r, ok := m.(*wire.LeaderAndIsrResponse); ok {
			b.ctl.LeaderAndIsrDone(n.ID, r)
		}
		o.queue[0] = nil
		o.queue = o.queue[1:]
		o.next()
	}
	o.l.Failed = func() { b.p.After(outboxRetry, timerOutbox, o.l.Index) }
	b.outboxes[n.ID] = o
}

func (b *Broker) disconnect(id int32) {
	if o := b.outboxes[id]; o != nil {
		o.dead = true
		o.queue = nil
		o.l.Forget()
		o.l.Close()
		delete(b.outboxes, id)
	}
}

func (o *outbox) put(m wire.Request) {
	o.queue = append(o.queue, m)
	if len(o.queue) == 1 {
		o.next()
	}
}

func (o *outbox) next() {
	if !o.dead && len(o.queue) > 0 && !o.l.Busy() {
		o.l.send(o.queue[0])
	}
}
