package client

import (
	"github.com/mqsim/mqsim/models/rocketmq/wire"
	"github.com/mqsim/mqsim/sim"
)

// forever stands for no deadline.
const forever = sim.Time(1<<63 - 1)

// Timer kinds of every client; a library's own begin at timerLibrary.
const (
	timerAlarm     uint16 = iota // the earliest deadline of a waiting thread
	timerScan                    // NettyRemotingAbstract.scanResponseTable
	timerPoll                    // MQClientInstance.updateTopicRouteInfoFromNameServer
	timerHeartbeat               // MQClientInstance.sendHeartbeatToAllBrokerWithLock
	timerLibrary   uint16 = 16
)

// apiTimeout is mqClientApiTimeout: of calls that an application does not set (ClientConfig.java).
const apiTimeout = 3 * sim.Second

type callKind uint8

const (
	callNone callKind = iota
	callRoute
	callHeartbeat
	callSend
	callPull
	callConsumerList
	callQueryOffset
	callMaxOffset
	callCommit
	callSendBack
	callLock
	callUnlock
	callAdmin
	callAssignment
	callPop
	callAck
	callEnd // of a transaction
)

// failure is how a call ended without an answer.
type failure uint8

const (
	answered    failure = iota
	unreachable         // no connection: nothing was transmitted
	broken              // the connection ended with the request in flight
	timedOut
	handedOver // oneway: it is with the socket
)

func (f failure) String() string {
	return [...]string{"answered", "connection failed", "connection lost", "timed out", "handed over"}[f]
}

// call is one request in flight.
type call struct {
	opaque  int32
	kind    callKind
	waits   bool // a thread waits for it (invokeSync)
	tries   uint8
	begun   sim.Time
	timeout sim.Time
	arg     uint32 // the library's own
}

// library is what stands on an instance.
type library interface {
	// ended hands over the end of a call with its arg: resp if how is answered, else nil.
	ended(kind callKind, arg uint32, resp wire.Response, how failure)
	// routeTaken follows every route query of topic number t; known is false if no route came, changed
	// is true if the cached one is another now.
	routeTaken(t int, known, changed bool)
	// wantsRoute says that a route counts as changed even if it is not (isNeedUpdateTopicRouteInfo).
	wantsRoute(t int) bool
	// notified is NOTIFY_CONSUMER_IDS_CHANGED.
	notified()
	// runQueued goes on with the work that has waited for a thread.
	runQueued()
}

type remoteState uint8

const (
	remoteDown remoteState = iota
	remoteDialing
	remoteOpen
)

// remote is a channel of NettyRemotingClient: at most one connection for each address.
type remote struct {
	conn    *sim.Conn
	state   remoteState
	port    sim.Port
	calls   []call // in flight, oldest first
	head    int
	host    *sim.Host
	dialBy  sim.Time
	waiting []waiter // calls whose threads wait for the connection
	spare   []waiter // empty, for the next ones while these are worked off
	blocked []*pool  // one entry for each thread of a pool that waits for the connection
	lost    bool     // an open connection ended before
	out     outbound
}

type waiter struct {
	c      call
	req    wire.Request
	oneway bool
}

// topic is what an instance caches of one topic.
type topic struct {
	name   string
	route  *wire.RouteResponse // nil: never came
	asking bool
	polled bool     // the scheduler waits for the response
	lost   LostPoll // the last query, if it got no response
	// A producer that finds no route asks for that of the template once (DefaultMQProducerImpl.tryToFindTopicPublishInfo).
	creates, template bool
}

// instance is MQClientInstance.
type instance struct {
	p         *sim.Proc
	cl        *Cluster
	threads   threads
	opaque    int32
	alarm     sim.Time
	topics    []topic
	groups    []*brokerGroup // brokerAddrTable, ordered by name; a group stays
	producer  string         // group names; "" = none
	group     string
	filter    string // subExpression of the group's own topic
	cfg       *netConfig
	lib       library
	id        string
	remotes   []*remote
	namesrv   []*remote
	chosen    int
	beats     int    // heartbeats under way; they hold lockHeartbeat, and one that finds it taken is skipped
	scheduler pool   // its work are timer kinds
	orphans   []call // in flight on a connection that the peer closed in order
	expired   []expiry
	rnd       *sim.Rand
}

type expiry struct {
	r *remote
	c call
}

// scanEvery is how often asynchronous requests are checked for timeouts.
const scanEvery = sim.Second

// boot starts the scheduled tasks; their phases are drawn (MQClientInstance.startScheduledTask).
func (n *instance) boot(p *sim.Proc, cl *Cluster, cfg *netConfig, lib library, topics []string) {
	*n = instance{p: p, cl: cl, cfg: cfg, lib: lib, id: p.Host.Name + "@1", alarm: forever, rnd: p.Rand("client"),
		producer: n.producer, group: n.group, filter: n.filter, threads: newThreads(p), scheduler: pool{size: 1}}
	for _, t := range topics {
		n.topics = append(n.topics, topic{name: t})
	}
	for _, h := range cfg.namesrv {
		n.namesrv = append(n.namesrv, &remote{host: h, port: wire.NamesrvPort})
	}
	p.Repeat(3*sim.Second, scanEvery, timerScan, 0)
	p.Every(cfg.Poll, timerPoll, 0)
	p.Every(cfg.Heartbeat, timerHeartbeat, 0)
	for t := range n.topics {
		n.askRoute(t)
	}
}

// period is sim.Periodic for the one task whose first delay is fixed.
func (n *instance) period(kind uint16) sim.Time {
	if kind == timerScan {
		return scanEvery
	}
	return 0
}

// timer runs the instance's own timers; false if the kind is the library's.
func (n *instance) timer(kind uint16) bool {
	switch kind {
	case timerAlarm:
		n.alarmed()
	case timerScan:
		n.scan()
	case timerPoll:
		n.p.Paused("route")
		n.schedule(kind)
	case timerHeartbeat:
		if _, sends := n.lib.(*Producer); sends {
			n.p.Paused("heartbeat")
		} else {
			n.p.Paused("consumer-heartbeat")
		}
		n.schedule(kind)
	default:
		return false
	}
	return true
}

// need asks for an alarm at t or before.
func (n *instance) need(t sim.Time) {
	if t >= n.alarm {
		return
	}
	n.alarm = max(t, n.p.Now())
	n.p.At(n.alarm, timerAlarm, 0)
}

// remote is the channel to a broker's address.
func (n *instance) remote(addr string) *remote {
	for _, r := range n.remotes {
		if r.host.Name == addr {
			return r
		}
	}
	r := &remote{host: n.p.W.HostNamed(addr), port: wire.ClientPort}
	n.remotes = append(n.remotes, r)
	return r
}

// invoke sends a request, after connecting if need be (getAndCreateChannel). timeout counts from now;
// waits says that a thread waits for the answer.
func (n *instance) invoke(r *remote, kind callKind, req wire.Request, timeout sim.Time, waits bool, arg uint32) {
	n.opaque++
	h := wire.Head(req)
	h.Opaque, h.Oneway = n.opaque, false
	c := call{opaque: n.opaque, kind: kind, waits: waits, begun: n.p.Now(), timeout: timeout, arg: arg}
	if r.state != remoteOpen {
		n.wait(r, &waiter{c: c, req: req})
		return
	}
	n.write(r, req)
	n.await(r, &c)
}

// oneway sends a request that nobody answers.
func (n *instance) oneway(r *remote, kind callKind, req wire.Request, arg uint32) {
	n.opaque++
	h := wire.Head(req)
	h.Opaque, h.Oneway = n.opaque, true
	n.start(r, &waiter{c: call{opaque: n.opaque, kind: kind, begun: n.p.Now(), timeout: apiTimeout, arg: arg}, req: req, oneway: true})
}

// start sends a request whose header is complete, or lets it wait for the connection.
func (n *instance) start(r *remote, w *waiter) {
	if r.state != remoteOpen {
		n.wait(r, w)
		return
	}
	if !w.oneway {
		n.write(r, w.req)
		n.await(r, &w.c)
		return
	}
	n.transmit(r.conn, w.req)
	if w.c.kind == callSend {
		n.lib.ended(callSend, w.c.arg, nil, handedOver)
	}
}

// wait keeps a request until there is a connection.
func (n *instance) wait(r *remote, w *waiter) {
	r.waiting = append(r.waiting, *w)
	n.connect(r)
}

// await remembers a call that was sent.
func (n *instance) await(r *remote, c *call) {
	if len(r.calls) == cap(r.calls) && 2*r.head >= len(r.calls) {
		r.calls, r.head = r.calls[:copy(r.calls, r.calls[r.head:])], 0
	}
	r.calls = append(r.calls, *c)
	if c.waits {
		n.need(c.begun + c.timeout)
	}
}

func (n *instance) connect(r *remote) {
	if r.state != remoteDown {
		return
	}
	r.state = remoteDialing
	r.dialBy = n.p.Now() + n.cfg.Connect
	r.conn = n.p.Dial(r.host, r.port)
	r.conn.Data = r
	n.need(r.dialBy)
}

// connectedTo is the answer to Dial.
func (n *instance) connectedTo(c *sim.Conn, err error) {
	r, ok := c.Data.(*remote)
	if !ok || r.conn != c {
		return
	}
	if err != nil {
		n.down(r, unreachable)
		return
	}
	r.state = remoteOpen
	r.releaseThreads()
	if r.lost && r.port == wire.ClientPort {
		n.p.EmitDetail("client-reconnected", "", sim.Rewordf("to %s", "connected to %s", r.host.Name))
	}
	list := r.takeWaiting()
	for i := range list {
		w := &list[i]
		left := w.c.begun + w.c.timeout - n.p.Now()
		switch {
		case left >= 0:
			n.start(r, w)
		case w.c.waits && n.cfg.hasty:
			n.giveBack(w.req)
			n.await(r, &w.c) // it has timed out, with all that follows from that
		default:
			n.giveBack(w.req)
			n.fail(r, w.c, unreachable)
		}
	}
	r.reuse(list)
	n.greetConnected(r)
	n.runThreads()
}

// receive takes an answer or a notice. The most frequent answers go to the libraries directly.
func (n *instance) receive(c *sim.Conn, m any) {
	switch m := m.(type) {
	case wire.Response:
		if kind, arg := n.answered(c, m.Correlation()); kind == callRoute {
			n.routeAnswered(int(arg), m)
		} else if kind != callNone {
			n.end(kind, arg, m, answered)
		}
		if m, ok := m.(*wire.SendMessageResponse); ok {
			n.cl.Pool.Sent.Put(m)
		}
	case *wire.NotifyConsumerIdsChanged:
		if n.holds(c) {
			n.lib.notified()
		}
	case *wire.CheckTransactionRequest:
		if n.holds(c) {
			n.lib.(*Producer).checked(c.Data.(*remote), m)
		}
	}
}

// holds says whether a connection is in use.
func (n *instance) holds(c *sim.Conn) bool {
	r, ok := c.Data.(*remote)
	return ok && r.conn == c
}

// answered ends the call that an answer belongs to, callNone if nobody waits for it any more.
func (n *instance) answered(c *sim.Conn, opaque int32) (callKind, uint32) {
	r, ok := c.Data.(*remote)
	if !ok || r.conn != c {
		return callNone, 0
	}
	n.flush(r)
	i := r.head
	for ; i < len(r.calls) && r.calls[i].opaque != opaque; i++ {
	}
	if i == len(r.calls) {
		return callNone, 0
	}
	kind, arg := r.calls[i].kind, r.calls[i].arg
	if i > r.head { // those before move up
		copy(r.calls[r.head+1:], r.calls[r.head:i])
	}
	if r.head++; r.head == len(r.calls) {
		r.calls, r.head = r.calls[:0], 0
	}
	return kind, arg
}

// end hands the end of a call to the thread that has made it.
func (n *instance) end(kind callKind, arg uint32, resp wire.Response, how failure) {
	if kind == callHeartbeat {
		n.beats--
	}
	if kind == callHeartbeat && arg == beatPeriodic {
		n.releaseScheduler()
		return
	}
	n.lib.ended(kind, arg, resp, how)
}

// fail ends a call without an answer.
func (n *instance) fail(r *remote, c call, how failure) {
	if c.kind != callRoute {
		n.end(c.kind, c.arg, nil, how)
		return
	}
	t := int(c.arg)
	n.topics[t].asking = false
	if how == unreachable && n.cfg.ConnectBlocks && int(c.tries)+1 < len(n.namesrv) {
		// getAndCreateNameserverChannel tries one after the other. Its successor does not wait for the connect, and so tries only one.
		n.queryRoute(t, c.tries+1)
		return
	}
	if r != nil { // the call of a closed connection has no server any more
		n.topics[t].lost = LostPoll{r.host, c.begun}
	}
	n.endQuery(t, false, false)
}

// closed is the end of a connection that the peer or its kernel brought about.
func (n *instance) closed(c *sim.Conn, why sim.CloseReason) {
	r, ok := c.Data.(*remote)
	if !ok || r.conn != c {
		return
	}
	if why == sim.CloseFIN && n.cfg.SlowFIN {
		// Up to 5.1.2 nothing tells the callers: netty closes the channel without its handler's close
		// (NettyConnectManageHandler has no channelInactive). They wait out their time-outs.
		n.p.Probe("rocketmq-client-fin-in-flight")
		n.orphans = append(n.orphans, r.calls[r.head:]...)
		r.calls, r.head = r.calls[:0], 0
	}
	n.down(r, broken)
}

// down fails what is in flight on a connection (failFast) and what waits for it.
func (n *instance) down(r *remote, how failure) {
	r.lost = r.lost || r.state == remoteOpen
	calls, head, waiting := r.calls, r.head, r.takeWaiting()
	r.calls, r.head = nil, 0
	r.conn, r.state, r.out = nil, remoteDown, outbound{}
	r.releaseThreads()

	for _, c := range calls[head:] {
		n.fail(r, c, how)
	}
	for i := range waiting {
		n.giveBack(waiting[i].req)
		n.fail(r, waiting[i].c, unreachable)
	}
	r.reuse(waiting)
	n.runThreads()
}

// takeWaiting is the list of waiters, to be worked off while new ones come; reuse gives it back.
func (r *remote) takeWaiting() []waiter {
	list := r.waiting
	r.waiting, r.spare = r.spare, nil
	return list
}

func (r *remote) reuse(list []waiter) {
	clear(list)
	r.spare = list[:0]
}

// giveBack returns a pooled request that was not sent.
func (n *instance) giveBack(req wire.Request) {
	switch m := req.(type) {
	case *wire.SendMessageRequest:
		n.cl.Pool.PutSend(m)
	case *wire.PullMessageRequest:
		n.cl.Pool.Pull.Put(m)
	}
}

// close ends all connections in order, after telling the brokers that the client leaves
// (MQClientAPIImpl.unregisterClient).
func (n *instance) close() {
	for _, r := range n.remotes {
		if r.state == remoteOpen {
			m := &wire.UnregisterClientRequest{ClientID: n.id, Producer: n.producer, Consumer: n.group}
			n.opaque++
			m.Opaque, m.Oneway = n.opaque, true
			r.conn.Send(m, m.Size())
		}
	}
	for _, list := range [][]*remote{n.namesrv, n.remotes} {
		for _, r := range list {
			if r.conn != nil {
				r.conn.Close()
				r.conn, r.state, r.out = nil, remoteDown, outbound{}
			}
		}
	}
}
