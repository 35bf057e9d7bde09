package client

import (
	"slices"

	"github.com/mqsim/mqsim/models/kafka/wire"
	"github.com/mqsim/mqsim/sim"
)

// forever stands for no deadline.
const forever = sim.Time(1<<63 - 1)

// Timer kinds of every client.
const (
	timerAlarm uint16 = iota // the earliest deadline of all concerns
	timerPass                // the library's own thread has its turn
)

// pause is why a client does nothing until an alarm.
type pause uint8

const (
	noPause      pause = iota // the alarm is a deadline, or does what is due behind the present callback
	forRetry                  // after an error
	forReconnect              // after a connection failed
	forMetadata               // until the metadata are too old
	forHeartbeat              // of a group's member
	forServed                 // the same where the broker says how often
	forCommit                 // of a transaction that the application keeps open
	forHandler                // before the application retries a record that it failed to process
)

// pauses are the names of pauses in the model's list of waits.
var pauses = [...]string{
	forRetry: "retry", forReconnect: "reconnect", forMetadata: "metadata", forHeartbeat: "heartbeat",
	forServed: "consumer-heartbeat", forCommit: "commit", forHandler: "handler-retry",
}

type callKind uint8

const (
	callVersions callKind = iota
	callMetadata
	callProduce
	callInitProducer
	callFindCoordinator
	callJoin
	callSync
	callHeartbeat
	callLeave
	callCommit
	callOffsetFetch
	callListOffsets
	callEpochs
	callFetch
	callAdmin
	callAddPartitions
	callEndTxn
	callConsumerHeartbeat
	callAbandonedLookup // a FindCoordinator for which nobody waits any more
)

// call is one request in flight. A request whose memory serves again and again has its call with it.
type call struct {
	next    *call // behind it on the connection
	corr    int32
	kind    callKind
	sent    sim.Time
	timeout sim.Time
	produce *produceRequest // of callProduce
	arg     int64           // the library's own
}

// library is what stands on a network.
type library interface {
	// answered hands over the answer to a call. resp is nil when the connection was lost first; then
	// err is NETWORK_EXCEPTION, or REQUEST_TIMED_OUT when the client itself closed it.
	answered(l *link, c *call, resp wire.Response, err wire.Error)
	// metadataChanged follows every metadata response that was taken over.
	metadataChanged()
	// connected: requests can be sent to l.
	connected(l *link)
	// deadline does what is due, and asks for the next alarm with network.need.
	deadline(now sim.Time)
}

type linkState uint8

const (
	linkDown    linkState = iota
	linkDialing           // SYN sent
	linkHello             // waiting for the answer to ApiVersions
	linkReady
)

// link is a client's connection to one broker, or to one bootstrap address (negative id).
type link struct {
	idled bool // a connection was once closed because it was idle

	id     int32
	host   *sim.Host
	listed bool // by the newest metadata

	conn     *sim.Conn
	state    linkState
	calls    *call // in flight, oldest first: brokers answer in order
	inFlight int
	failures int      // connections that ended since one was last ready
	retryAt  sim.Time // end of the reconnect back-off
	tried    sim.Time
	setups   int // set-ups that failed in a row
	setupBy  sim.Time

	unread  []int32  // sizes of requests that nobody answers, as far as the broker may not have read them
	clogged sim.Time // since when the socket takes no more of them; 0: it does

	session  fetchSession  // of a consumer
	fetching bool          // a fetch is in flight
	fetch    *fetchRequest // of a consumer: the last one, whose memory serves the next
	turn     int32         // partition at which a producer's next drain begins
	round    uint64        // the producer's round in which it was last drained
}

// network is NetworkClient: connections with their back-off, requests in flight with their time-out,
// and the metadata.
type network struct {
	p      *sim.Proc
	alarm  sim.Time
	pause  pause    // that ends with the alarm,
	paused sim.Time // and when it began
	corr   int32
	cfg    *netConfig
	lib    library
	byID   map[int32]*link
	links  []*link     // in order of appearance, the bootstrap addresses of the start first
	seeds  []*sim.Host // behind the bootstrap addresses
	placed bool        // the first of them is tried first
	rnd    *sim.Rand
	meta   metadata

	// A producer's network thread looks at its requests only when it wakes, and sleeps for up to request.timeout.ms
	// (NetworkClient.poll). So a quiet producer can take twice that time to give up on a silent broker.
	sleeps  bool
	woke    sim.Time // when it last did
	overdue bool     // a request has timed out since
}

func (n *network) boot(p *sim.Proc, cfg *netConfig, lib library, at bootstrap, topics []string) {
	*n = network{p: p, cfg: cfg, lib: lib, byID: map[int32]*link{}, rnd: p.Rand("client"), alarm: forever, seeds: at.servers, placed: at.placed}
	n.meta.init(topics)
	n.addBootstrap()
	n.need(p.Now(), noPause)
}

// addBootstrap lists the bootstrap addresses, with the connections that may still be open to them.
func (n *network) addBootstrap() {
	for i, h := range n.seeds {
		id := int32(-1 - i)
		if l := n.byID[id]; l != nil {
			l.listed = true
		} else {
			n.add(id, h)
		}
	}
}

func (n *network) add(id int32, h *sim.Host) *link {
	l := &link{id: id, host: h, listed: true}
	n.links = append(n.links, l)
	n.byID[id] = l
	return l
}

// link is the connection to a broker, nil if metadata never named it.
func (n *network) link(id int32) *link { return n.byID[id] }

// listed is the connection to a broker, nil if the newest metadata does not name it.
func (n *network) listed(id int32) *link {
	if l := n.link(id); id >= 0 && l != nil && l.listed {
		return l
	}
	return nil
}

// pauseName names the pause that is over in the model's list of waits. A back-off that has grown is bounded by a setting of its own.
func (n *network) pauseName(took sim.Time) string {
	name := pauses[n.pause]
	if (n.pause == forRetry && took > n.cfg.retry.first*5/4) || (n.pause == forReconnect && took > n.cfg.reconnect.first*5/4) {
		name += "-max"
	}
	return name
}

// need asks for an alarm at t or before, for the end of a pause if it is one.
func (n *network) need(t sim.Time, why pause) {
	if t < n.alarm {
		n.arm(t, why)
	}
}

func (n *network) arm(t sim.Time, why pause) {
	n.alarm, n.pause, n.paused = max(t, n.p.Now()), why, n.p.Now()
	n.p.At(n.alarm, timerAlarm, 0)
}

// wake lets the network thread notice the requests that have timed out while it slept.
func (n *network) wake() {
	n.woke = n.p.Now()
	if n.overdue {
		n.overdue = false
		n.need(n.woke, noPause)
	}
}

// alarmed handles timerAlarm. Alarms that were overtaken by an earlier one do nothing.
func (n *network) alarmed() {
	now := n.p.Now()
	if now < n.alarm {
		return
	}
	if late := now > n.alarm; late {
		// The process was frozen: what arrived meanwhile is read before time-outs are judged
		// (NetworkClient.poll: completed receives, then timed-out requests).
		n.alarm = now
		n.p.At(now, timerAlarm, 0)
		return
	}
	n.alarm = forever
	if n.pause != noPause {
		n.p.Paused(n.pauseName(now - n.paused))
		n.woke = now
	}
	n.expire(now)
	if m := &n.meta; n.cfg.rebootstrap && m.since > 0 && now-m.since > n.cfg.patience {
		n.leaveAll(now)
	}
	n.lib.deadline(now)
	n.updateMetadata(now)
}

// expire closes connections with a request, or a set-up, that took too long.
func (n *network) expire(now sim.Time) {
	for _, l := range n.links {
		if l.state == linkDown {
			continue
		}
		by := l.deadline()
		if l.state == linkDialing {
			by = l.setupBy
		} else if n.sleeps && n.woke < by && by <= now && !n.awaitsTransaction() {
			by, n.overdue = n.woke+n.cfg.RequestTimeout, true
		}
		if n.cfg.maxIdle > 0 && l.state != linkDialing && l.conn.LastActive()+n.cfg.maxIdle < by {
			n.closeIfIdle(l, now)
			continue
		}
		if by <= now {
			if since := l.tried; l.state == linkDialing {
				n.p.Waited("connect", l.host.Name, since)
			} else {
				n.p.Waited("request", l.host.Name, l.asked())
			}
			l.conn.Close()
			n.down(l, true)
			continue
		}
		n.need(by, noPause)
	}
}

// awaitsTransaction reports whether a request of the TransactionManager is in flight. The thread then wakes every retry.backoff.ms
// (Sender.maybeSendAndPollTransactionalRequest).
func (n *network) awaitsTransaction() bool {
	kinds := []callKind{callInitProducer, callFindCoordinator, callAddPartitions, callEndTxn}
	return slices.ContainsFunc(n.links, func(l *link) bool { return slices.ContainsFunc(kinds, l.awaits) })
}

// closeIfIdle is Selector.maybeCloseOldestConnection, which does not spare a connection with requests in flight.
func (n *network) closeIfIdle(l *link, now sim.Time) {
	if by := l.conn.LastActive() + n.cfg.maxIdle; now < by {
		n.need(by, noPause)
		return
	}
	if l.calls != nil {
		n.p.Waited("idle", l.host.Name, l.asked())
	}
	l.conn.Close()
	n.down(l, false)
	l.idled = true
}

// deadline is when the first of a connection's requests times out.
func (l *link) deadline() sim.Time {
	by := forever
	for c := l.calls; c != nil; c = c.next {
		by = min(by, c.sent+c.timeout)
	}
	return by
}

// awaits reports whether a request of a kind is in flight.
func (l *link) awaits(kind callKind) bool {
	for c := l.calls; c != nil; c = c.next {
		if c.kind == kind {
			return true
		}
	}
	return false
}

// asked is when the request was sent that times out first.
func (l *link) asked() sim.Time {
	by := l.deadline()
	for c := l.calls; c != nil; c = c.next {
		if c.sent+c.timeout == by {
			return c.sent
		}
	}
	return by
}

// usable says that a request can be sent to l now (NetworkClient.canSendRequest).
func (n *network) usable(l *link) bool {
	return l.state == linkReady && l.inFlight < n.cfg.maxInFlight
}

// reach is NetworkClient.ready: is l usable, and if it is down, connect.
func (n *network) reach(l *link) bool {
	if n.usable(l) {
		return true
	}
	n.connect(l)
	return false
}

// connect dials unless a connection exists or its back-off holds.
func (n *network) connect(l *link) {
	if l.state != linkDown {
		return
	}
	now := n.p.Now()
	if now < l.retryAt {
		n.need(l.retryAt, forReconnect)
		return
	}
	l.state, l.tried = linkDialing, now
	l.setupBy = now + n.cfg.setup.draw(n.rnd, l.setups)
	l.conn = n.p.Dial(l.host, wire.ClientPort)
	l.conn.SetBuffers(n.cfg.buffers)
	l.conn.Data = l
	n.need(l.setupBy, noPause)
}

// send gives a request to a connection that is ready.
func (n *network) send(l *link, kind callKind, req wire.Request, timeout sim.Time) *call {
	c := &call{kind: kind, timeout: timeout}
	n.begin(l, c, req, req.Size())
	return c
}

// begin sends the request of a call, m, which has the newest correlation id.
func (n *network) begin(l *link, c *call, m any, size int) {
	c.corr, c.sent = n.corr, n.p.Now()
	n.wake()
	at := &l.calls
	for *at != nil {
		at = &(*at).next
	}
	*at = c
	l.inFlight++
	l.conn.Send(m, size)
	n.need(c.sent+c.timeout, noPause)
	if n.cfg.maxIdle > 0 {
		n.need(c.sent+n.cfg.maxIdle, noPause)
	}
}

// header is that of the next request.
func (n *network) header() wire.ReqHeader {
	return wire.ReqHeader{Corr: n.number(), Client: n.cfg.client}
}

func (n *network) number() int32 {
	n.corr++
	return n.corr
}

// Connected is the answer to Dial.
func (n *network) connectedTo(c *sim.Conn, err error) {
	l, ok := c.Data.(*link)
	if !ok || l.conn != c {
		return
	}
	if err != nil {
		n.down(l, false)
		return
	}
	l.state = linkHello
	n.send(l, callVersions, &wire.ApiVersionsRequest{ReqHeader: n.header()}, n.cfg.RequestTimeout)
}

// receive takes an answer that the library has no faster way for.
func (n *network) receive(c *sim.Conn, m any) {
	resp := m.(wire.Response)
	l, done := n.match(c, resp.Correlation())
	if done == nil {
		return
	}
	switch done.kind {
	case callVersions:
		l.state = linkReady
		if l.failures > 0 {
			n.p.EmitDetail("client-reconnected", "", sim.Rewordf("to %s", "connected to %s", l.host.Name))
		}
		l.failures, l.setups = 0, 0
		n.lib.connected(l)
		n.updateMetadata(n.p.Now())
	case callMetadata:
		n.takeMetadata(resp.(*wire.MetadataResponse))
	default:
		n.lib.answered(l, done, resp, wire.None)
	}
}

// match ends the oldest call of a connection, which the answer with that correlation id must be for. It is nil
// if nobody waits for an answer from there any more.
func (n *network) match(c *sim.Conn, corr int32) (*link, *call) {
	l, ok := c.Data.(*link)
	if !ok || l.conn != c || l.calls == nil {
		return nil, nil
	}
	done := l.calls
	if done.corr != corr { // NetworkClient.parseResponse throws an IllegalStateException
		n.p.W.Violate("kafka-client-correlation", n.p.Host.Name+" got an answer out of order from "+l.host.Name)
		return nil, nil
	}
	l.calls, done.next = done.next, nil
	l.inFlight--
	n.wake()
	if n.cfg.maxIdle > 0 {
		n.need(n.p.Now()+n.cfg.maxIdle, noPause)
	}
	return l, done
}

// closed is the end of a connection that the peer or its kernel brought about.
func (n *network) closed(c *sim.Conn) {
	if l, ok := c.Data.(*link); ok && l.conn == c {
		n.down(l, false)
	}
}

// down is NetworkClient.processDisconnection: a connection has failed, so the metadata may be stale.
func (n *network) down(l *link, timedOut bool) {
	n.disconnect(l, timedOut)
	n.meta.need = true
}

// disconnect is NetworkClient.disconnect: every request in flight fails, and the broker is not dialled again before
// its back-off is over.
func (n *network) disconnect(l *link, timedOut bool) {
	now := n.p.Now()
	n.wake()
	if l.state == linkDialing {
		l.setups++
	} else {
		l.setups = 0
	}
	l.conn, l.state = nil, linkDown
	l.retryAt = now + n.cfg.reconnect.draw(n.rnd, l.failures)
	l.failures++
	err := wire.NetworkException
	if timedOut && n.cfg.OwnTimeout {
		err = wire.RequestTimedOut
	}
	calls := l.calls
	l.calls, l.inFlight, l.fetch = nil, 0, nil // requests may still be on their way
	l.unread, l.clogged = l.unread[:0], 0
	for c := calls; c != nil; c = c.next {
		switch c.kind {
		case callVersions:
		case callMetadata:
			n.meta.failed(now, n)
		default:
			n.lib.answered(l, c, nil, err)
		}
	}
	l.session.reset()
	n.need(now, noPause)
}

// leastLoaded picks the broker for a request that any can answer (NetworkClient.leastLoadedNode): one
// that is idle and connected, else connected, else being connected, else the one tried longest ago.
// Where the search begins is drawn, except at the start of a client that has its place.
func (n *network) leastLoaded(now sim.Time) *link {
	var ready, dialing, idle *link
	start := 0
	if n.meta.version > 0 || !n.placed {
		start = n.anyListed()
	}
	for i := range n.links {
		l := n.links[(start+i)%len(n.links)]
		switch {
		case !l.listed:
		case n.usable(l):
			if l.inFlight == 0 {
				return l
			}
			if ready == nil || l.inFlight < ready.inFlight {
				ready = l
			}
		case l.state == linkDialing || l.state == linkHello:
			dialing = l
		case l.state == linkDown && now >= l.retryAt:
			if idle == nil || l.tried < idle.tried {
				idle = l
			}
		}
	}
	switch {
	case ready != nil:
		return ready
	case dialing != nil:
		return dialing
	}
	return idle
}

// anyListed draws one of the listed links: its index.
func (n *network) anyListed() int {
	listed := uint64(0)
	for _, l := range n.links {
		if l.listed {
			listed++
		}
	}
	skip := n.rnd.Below(max(listed, 1))
	for i, l := range n.links {
		if l.listed {
			if skip == 0 {
				return i
			}
			skip--
		}
	}
	return 0
}

// anyUsable is a broker that a request can go to now, connecting if there is none yet.
func (n *network) anyUsable(now sim.Time) *link {
	l := n.leastLoaded(now)
	if l == nil {
		n.need(now+max(n.cfg.reconnect.first, sim.Millisecond), forReconnect) // as long as poll() then waits
		return nil
	}
	if n.reach(l) {
		return l
	}
	return nil
}

// close ends all connections in order.
func (n *network) close() {
	for _, l := range n.links {
		if l.conn != nil {
			l.conn.Close()
			l.conn, l.state = nil, linkDown
		}
	}
}
