package sim

import (
	"errors"
	"strconv"
)

// NetSpec describes the network between hosts.
type NetSpec struct {
	Latency   Time  // one way
	Jitter    Time  // uniform, plus or minus
	Bandwidth int64 // bytes per second of a NIC, each direction, unless its host has its own; 0: unlimited
	TLS       TLS
}

// PortClass says what a connection is for, so that one kind of traffic can be cut alone.
type PortClass uint8

const (
	PortClient PortClass = iota
	PortReplication
	PortCoordination
	PortMetadata
	portClasses
)

// Port is a TCP port with the class of traffic that it carries.
type Port struct {
	Num   uint16
	Class PortClass
}

// Errors of Dial.
var (
	// ErrRefused: the host answered that nobody listens.
	ErrRefused = errors.New("connection refused")
	// ErrTimeout: no answer to any SYN within 127 s.
	ErrTimeout = errors.New("connection timed out")
)

// CloseReason is how a connection ended.
type CloseReason uint8

const (
	CloseFIN     CloseReason = iota // the peer closed in order
	CloseReset                      // the peer's kernel sent RST
	CloseTimeout                    // 15 retransmissions were not answered
)

func (r CloseReason) String() string { return [...]string{"FIN", "RST", "timed out"}[r] }

// TCP as Linux does it: first retransmission after Conn.firstTimeout, doubling to 120 s, 15 in all
// (tcp_retries2), and SYN retries after 1, 2, 4 ... s, 127 s in all (tcp_syn_retries 6).
const (
	rtoMax      = 120 * Second
	tcpRetries  = 15
	synFirst    = Second
	synGiveUp   = 127 * Second
	loopback    = 10 * Microsecond
	ackedWindow = 64 << 10 // bytes that may be unacknowledged while only the way back is cut
)

type connState uint8

const (
	connDialing connState = iota
	connOpen
	connClosed // by a program or a notice from the peer
	connDead   // its machine lost power: nobody was told
)

// Conn is one end of a connection. As in Network, Host, Proc, Disk and inode, what each message asks for comes first
// and lies together, in few cache lines.
type Conn struct {
	Peer *Host
	Port Port
	Data any // the program's own state of this connection
	// Sender says whose a message is where several threads write to it, each when it is ready; nil stands for the connection's end.
	// Without it what is sent later leaves behind what was sent before, as answers do that have the order of their requests.
	Sender func(m any) Sender

	state   connState
	servers bool // both ends are servers
	crosses bool // the ends are in different zones
	expires bool // a load balancer or NAT on the way drops it when it is idle
	ending  bool // FIN arrived behind unread messages
	stalled bool // this end's outgoing direction waits for a retransmission

	encrypted bool

	host    *Host
	p       *Proc // nil once the process is gone or has closed
	other   *Conn
	trunk   *trunk              // the link between their zones, if it has properties of its own
	unread  int                 // delivered to the process and not yet received by the program
	delayed map[Sender]*delayed // who has sent something that has not left
	unacked int                 // bytes delivered while the way back is cut
	last    Time                // arrival of the last segment
	flow    flow

	// what few connections ever need
	slot       int       // index in p.conns
	stallFrom  Time      // when the first unanswered segment left
	queue      []segment // what waits for a retransmission
	stallGen   uint32
	lossAfter  int  // segments that followed a lost one
	lossRepair bool // the repair is scheduled
	listed     bool // in Network.stalls
	dropped    bool // by that load balancer: no packet passes any more

	receiveBuffer int  // see SetBuffers
	share         int  // see Between; 0: not drawn yet
	rto           Time // see firstTimeout; 0: not drawn yet
}

type segmentKind uint8

const (
	segData segmentKind = iota
	segFIN
	segRST
	segSYN
	segFlush
	segGiveUp
	segAccept
	segPiped
	segPart // bytes of a message that are not its last
	segTurn
)

// segment is something on its way, or a timer of the network.
type segment struct {
	to    *Conn // for data, FIN, RST: the receiving end; else the end whose timer this is
	m     any
	size  int
	wire  Time   // that it takes on the receiver's NIC
	gen   uint32 // of an unused one in Network.flight: the next such
	kind  segmentKind
	taken bool // the receiver's NIC is through with it
}

// Network connects the hosts of a world with TCP's promises: bytes arrive in order; a byte that was
// accepted is not lost while both ends live; loss shows as delay.
type Network struct {
	w      *World
	spec   NetSpec
	node   NodeID
	free   uint32 // the first unused segment; 0: none
	flight []segment
	rules  []*Rule
	rnd    *Rand

	Bytes          int64 // encoded protocol bytes sent, without TCP/IP headers
	ServerBytes    int64 // the part between servers
	CrossZoneBytes int64 // the part between hosts in different zones

	listen map[listenKey]*Proc
	trunks map[[2]string]*trunk // by source and destination zone
	stalls []*Conn              // with a direction that waits
}

type listenKey struct {
	host HostID
	port uint16
}

func newNetwork(w *World, spec NetSpec) *Network {
	n := &Network{w: w, spec: spec, flight: make([]segment, 1), listen: map[listenKey]*Proc{}, rnd: w.Rand("net")}
	n.node = w.addNode(n, nil)
	return n
}

// Listen opens a port. The process owns it until it dies.
func (p *Proc) Listen(port Port) {
	p.W.Net.listen[listenKey{p.Host.ID, port.Num}] = p
}

// StopListening closes a port; connections stay.
func (p *Proc) StopListening(port Port) {
	k := listenKey{p.Host.ID, port.Num}
	if p.W.Net.listen[k] == p {
		delete(p.W.Net.listen, k)
	}
}

// Listening says whether a process that lives has opened a port of a host.
func (n *Network) Listening(h *Host, port Port) bool {
	p := n.listen[listenKey{h.ID, port.Num}]
	return p != nil && !p.dead
}

func newConn(host, peer *Host, port Port) *Conn {
	c := &Conn{Peer: peer, Port: port, host: host, servers: host.Spec.Server && peer.Spec.Server,
		crosses: crossesZones(host, peer), trunk: host.W.Net.trunk(host, peer), expires: host.IdleTimeout+peer.IdleTimeout > 0}
	c.flow.quantum, c.encrypted = quantumOf(c), host.W.Net.spec.TLS.encrypts(host, peer)
	return c
}

// Dial opens a connection; Program.Connected answers. Close gives up earlier.
func (p *Proc) Dial(host *Host, port Port) *Conn {
	c := newConn(p.Host, host, port)
	c.attach(p)
	n := p.W.Net
	n.post(p.Now()+p.debt, &segment{kind: segSYN, to: c, size: 0})
	return c
}

// Open says whether the connection can be written to.
func (c *Conn) Open() bool { return c.state == connOpen && c.p != nil }

// Unread is the number of messages that this end has sent and that lie in a socket: nobody at the other end has read
// them, or they wait for a link or a retransmission. Those on their way do not count.
func (c *Conn) Unread() int {
	if c.other == nil {
		return len(c.queue)
	}
	n := len(c.queue) + len(c.flow.backlog) + c.other.unread
	if reader, ok := c.other.Data.(Muting); ok {
		n += reader.Unread()
	}
	return n
}

// HasUnread says that messages wait in the socket of this end.
func (c *Conn) HasUnread() bool { return c.unread > 0 }

// Ending reports whether the peer has closed the connection, and the program is still receiving what came before that.
func (c *Conn) Ending() bool { return c.ending }

// Retransmitting says that no packet from this end gets through, so that the peer's socket buffer takes nothing.
func (c *Conn) Retransmitting() bool { return c.stalled }

// Muting is the Conn.Data of a program that stops reading a connection while it is busy.
type Muting interface {
	// Unread counts the messages that the program has been given, and that a real one would have left in its socket.
	Unread() int
}

// LastActive returns when the last packet of either direction arrived, or will arrive.
func (c *Conn) LastActive() Time {
	if c.other == nil {
		return c.last
	}
	return max(c.last, c.other.last)
}

// expired reports whether a load balancer has dropped the connection by the time a packet leaves. Neither end is told.
func (c *Conn) expired(at Time) bool {
	if c.other != nil && at-c.LastActive() > max(c.host.IdleTimeout, c.Peer.IdleTimeout) {
		c.dropped, c.other.dropped = true, true
	}
	return c.dropped
}

// Send gives a message to TCP. size is its encoded size in the protocol. On a connection that is
// not open it does nothing.
func (c *Conn) Send(m any, size int) {
	p := c.p
	if c.state != connOpen || p == nil {
		return
	}
	if p.W.tap != nil {
		p.W.tap.Sent(c, m)
	}
	if c.mayWait() && c.keep(segment{kind: segData, m: m, size: size}) {
		return
	}
	n, at := p.W.Net, p.Now()+p.debt
	if c.stalled || c.expires || c.unacked > 0 || len(n.rules) > 0 || !c.Peer.Up {
		n.send(c, m, size, at)
		return
	}
	n.count(c, size)
	n.wire(c, segData, m, size, at)
}

// SendAt is Send by another thread, which is ready at a time. The present callback does not wait for it.
func (c *Conn) SendAt(at Time, m any, size int) {
	if p := c.p; p != nil {
		own := p.debt
		p.Until(at)
		c.Send(m, size)
		p.debt = own
	}
}

// Close ends the connection in order: what was sent still arrives, then the peer is told.
func (c *Conn) Close() { c.end(segFIN) }

// Reset ends the connection at once.
func (c *Conn) Reset() { c.end(segRST) }

func (c *Conn) end(kind segmentKind) {
	if c.p == nil || c.state == connClosed {
		return
	}
	n := c.p.W.Net
	open := c.state == connOpen
	at := c.p.Now() + c.p.debt
	if open && c.mayWait() && c.keep(segment{kind: kind}) {
		open = false
	}
	c.drop()
	if open {
		n.transmit(c, &segment{kind: kind, to: c.other}, at)
	}
}

func (c *Conn) attach(p *Proc) {
	c.p = p
	c.slot = len(p.conns)
	p.conns, p.byPeer = append(p.conns, c), nil
}

// drop detaches the end from its process without telling the peer.
func (c *Conn) drop() {
	p := c.p
	c.state = connClosed
	if p == nil {
		return
	}
	c.p = nil
	last := len(p.conns) - 1
	if c.slot <= last && p.conns[c.slot] == c {
		p.conns[c.slot] = p.conns[last]
		p.conns[c.slot].slot = c.slot
		p.conns[last] = nil
		p.conns, p.byPeer = p.conns[:last], nil
	}
}

// abandon is what the kernel does with a dead process's connection: RST if the process had not
// read everything, else FIN (Linux tcp_close).
func (n *Network) abandon(c *Conn) {
	if c.state != connOpen {
		c.state = connClosed
		return
	}
	c.state = connClosed
	kind := segFIN
	if c.unread > 0 {
		kind = segRST
	}
	n.transmit(c, &segment{kind: kind, to: c.other}, n.w.Now())
}

// send sends a message from c's end, which is open, whatever disturbs the way.
func (n *Network) send(c *Conn, m any, size int, at Time) {
	n.count(c, size)
	n.transmit(c, &segment{kind: segData, to: c.other, m: m, size: size}, at)
}

func (n *Network) count(c *Conn, size int) {
	n.Bytes += int64(size)
	if c.servers {
		n.ServerBytes += int64(size)
	}
	if c.crosses {
		n.CrossZoneBytes += int64(size)
	}
}

// transmit sends a segment from c's end, or queues it while the direction waits.
func (n *Network) transmit(c *Conn, s *segment, at Time) {
	switch {
	case s.kind == segRST:
		n.reset(c, at)
	case c.stalled:
		n.follow(c, s, at)
	case c.expires && c.expired(at):
		n.stall(c, s, at)
	case (len(n.rules) > 0 || !c.Peer.Up || c.unacked > 0) && n.lostNow(c, s.size):
		n.stall(c, s, at)
	case len(n.rules) > 0 && n.squeeze(0, c, s, at):
	default:
		n.wire(c, s.kind, s.m, s.size, at)
	}
}

// reset sends RST from c's end. The kernel discards what waits for a retransmission, and sends the reset once (Linux,
// tcp_send_active_reset). If it is lost, the peer learns of the end when it next sends.
func (n *Network) reset(c *Conn, at Time) {
	c.stalled, c.queue = false, nil
	dropped := c.expires && c.expired(at)
	if !dropped && !n.lostNow(c, 0) {
		n.wire(c, segRST, nil, 0, at)
	}
}

// follow queues a segment behind a lost one.
func (n *Network) follow(c *Conn, s *segment, at Time) {
	c.queue = append(c.queue, *s)
	c.lossAfter++
	if c.lossAfter == 3 && !c.lossRepair && !n.blocked(c) {
		// Three later segments: the duplicate acks repair it after one round trip.
		c.lossRepair = true
		latency := n.spec.Latency
		if c.trunk != nil {
			latency = c.trunk.latency
		}
		n.post(at+2*latency, &segment{kind: segFlush, to: c, gen: c.stallGen})
	}
}

// lostNow draws the fate of a segment that leaves c's end.
func (n *Network) lostNow(c *Conn, size int) bool {
	if !c.Peer.Up {
		return true
	}
	if n.cut(c.host, c.Peer, c.Port.Class, true) {
		return true
	}
	if n.cut(c.Peer, c.host, c.Port.Class, false) {
		c.unacked += size + 1
		if c.unacked > ackedWindow {
			return true
		}
		n.list(c)
	} else {
		c.unacked = 0
	}
	return n.lossy(c.host, c.Peer, c.Port.Class)
}

// blocked says whether a segment from c's end would be lost or never acknowledged.
func (n *Network) blocked(c *Conn) bool {
	return c.dropped || !c.Peer.Up || n.cut(c.host, c.Peer, c.Port.Class, false) || n.cut(c.Peer, c.host, c.Port.Class, false)
}

func (n *Network) stall(c *Conn, s *segment, at Time) {
	c.stalled = true
	c.stallFrom = at
	c.stallGen++
	c.lossAfter, c.lossRepair = 0, false
	c.queue = append(c.queue, *s)
	n.list(c)
	n.post(at+giveUpAfter(c.firstTimeout()), &segment{kind: segGiveUp, to: c, gen: c.stallGen})
	if !n.blocked(c) {
		// Random loss: the retransmission timer is the last resort.
		n.post(at+c.firstTimeout(), &segment{kind: segFlush, to: c, gen: c.stallGen})
	}
}

func (n *Network) list(c *Conn) {
	if !c.listed {
		c.listed = true
		n.stalls = append(n.stalls, c)
	}
}

// giveUpAfter is when the last of 15 retransmissions stays unanswered: 924.6 s for a first timeout of 200 ms.
func giveUpAfter(rto Time) (sum Time) {
	for range tcpRetries + 1 {
		sum += rto
		rto = min(2*rto, rtoMax)
	}
	return sum
}

// nextRetransmission is the first retransmission of a segment first sent at from that is due at
// or after now.
func nextRetransmission(from, rto, now Time) Time {
	t := from + rto
	for t < now {
		rto = min(2*rto, rtoMax)
		t += rto
	}
	return t
}

// recheck is called whenever a cut was healed or a machine came up: each waiting direction will
// notice when its next retransmission is due.
func (n *Network) recheck() {
	kept := n.stalls[:0]
	for _, c := range n.stalls {
		if !c.stalled {
			if c.unacked > 0 && n.cut(c.Peer, c.host, c.Port.Class, false) {
				kept = append(kept, c)
				continue
			}
			c.unacked = 0
			c.listed = false
			continue
		}
		kept = append(kept, c)
		if !n.blocked(c) {
			at := nextRetransmission(c.stallFrom, c.firstTimeout(), n.w.Now())
			n.post(at, &segment{kind: segFlush, to: c, gen: c.stallGen})
			n.noticeBackoff(c, at)
		}
	}
	for i := len(kept); i < len(n.stalls); i++ {
		n.stalls[i] = nil
	}
	n.stalls = kept
}

// noticeBackoff tells the timeline that a client's connection stays silent for a second or more, until some time, although its path works again.
func (n *Network) noticeBackoff(c *Conn, until Time) {
	if c.Port.Class == PortClient && until-n.w.Now() >= Second {
		notice := DomainEvent{At: n.w.Now(), Host: c.host, Kind: "tcp-backoff", Text: strconv.FormatInt(int64(until-n.w.Now()), 10), About: []string{c.Peer.Name}}
		n.w.Trace.Notices = append(n.w.Trace.Notices, notice)
	}
}

// deliver makes a segment reach the NIC of c's other end, on which it takes wire, after all that c has sent before.
func (n *Network) deliver(c *Conn, kind segmentKind, m any, wire, at Time) {
	i := n.newSegment()
	s := &n.flight[i]
	s.kind, s.to, s.m, s.wire, s.taken = kind, c.other, m, wire, false
	c.last = max(c.last, at)
	n.w.K.At(c.last, n.node, uint16(kind), i)
}

// delay returns the one-way latency between two hosts and its jitter. t is the link between their zones, or nil.
func (n *Network) delay(from, to *Host, t *trunk, class PortClass) (latency, jitter Time) {
	latency, jitter = n.spec.Latency, n.spec.Jitter
	if t != nil {
		latency, jitter = t.latency, t.jitter
	}
	if len(n.rules) > 0 {
		return n.shape(from, to, class, latency, jitter)
	}
	return latency, jitter
}

// latency draws the time that a segment travels from one host to another.
func (n *Network) latency(from, to *Host, t *trunk, class PortClass) Time {
	latency, jitter := n.delay(from, to, t, class)
	if jitter > 0 {
		return max(0, latency-jitter+Time(n.rnd.Below(uint64(2*jitter+1))))
	}
	return latency
}

// arrival is when a packet without data that leaves c's end now is at the other.
func (n *Network) arrival(c *Conn) Time { return n.arrivalFrom(c.host, c.Peer, c.trunk, c.Port.Class) }

func (n *Network) arrivalFrom(from, to *Host, t *trunk, class PortClass) Time {
	if from == to {
		return n.w.Now() + loopback
	}
	return from.out.pass(0, n.w.Now()) + n.latency(from, to, t, class)
}

// received passes a segment through the receiver's NIC in order of arrival. It returns false if the NIC
// was busy with others: then the segment is through when the NIC is free.
func (n *Network) received(s *segment) bool {
	h := s.to.host
	if s.taken || h == s.to.Peer {
		return true
	}
	now := n.w.Now()
	h.in.free = max(h.in.free+s.wire, now)
	s.taken = h.in.free > now
	return !s.taken
}

// post makes a segment arrive.
func (n *Network) post(at Time, s *segment) {
	i := n.newSegment()
	n.flight[i] = *s
	n.w.K.At(at, n.node, uint16(s.kind), i)
}

// newSegment is a place for a segment, in which an earlier one has left its fields.
func (n *Network) newSegment() uint32 {
	if n.free == 0 {
		n.addSegment()
	}
	i := n.free
	n.free = n.flight[i].gen
	return i
}

func (n *Network) addSegment() {
	n.free = uint32(len(n.flight))
	n.flight = append(n.flight, segment{})
}

// Handle is the arrival of a segment or a timer of TCP.
func (n *Network) Handle(e Event) {
	s := &n.flight[e.Arg]
	if s.kind <= segFIN && !n.received(s) && !n.waited(e, s) {
		return
	}
	if s.kind != segData {
		n.control(e.Arg)
		return
	}
	s.gen, n.free = n.free, e.Arg
	c, m := s.to, s.m
	p := c.p
	if c.state != connOpen || p == nil {
		n.answerReset(c)
		return
	}
	if n.w.watch != nil {
		n.noteArrival(c, m)
	}
	c.unread++
	lane, cost := -1, Time(0)
	p.debt = 0
	if p.coster != nil {
		lane, cost = p.coster.Cost(c, m)
	}
	if lane == Aside {
		p.Background(cost)
		lane, cost = -1, 0
	}
	p.take(c, m, lane, cost, p.Clock())
}

// waited lets a segment wait for the receiver's NIC: true if nothing else happens meanwhile.
func (n *Network) waited(e Event, s *segment) bool {
	at := s.to.host.in.free
	if n.w.K.AtOnce(at) {
		return true
	}
	n.w.K.At(at, n.node, e.Kind, e.Arg)
	return false
}

// control is what happens but the arrival of data.
func (n *Network) control(i uint32) {
	s := n.flight[i]
	n.flight[i] = segment{gen: n.free}
	n.free = i
	c := s.to
	switch s.kind {
	case segFIN:
		n.arriveEnd(c, CloseFIN)
	case segRST:
		n.arriveEnd(c, CloseReset)
	case segSYN:
		n.syn(c, Time(s.size)*synFirst)
	case segAccept:
		n.established(c, s.m)
	case segFlush:
		if c.stalled && c.stallGen == s.gen {
			n.flush(c)
		}
	case segGiveUp:
		if c.stalled && c.stallGen == s.gen {
			c.stalled, c.queue = false, nil
			n.notify(c, CloseTimeout)
		}
	case segPart:
		n.received(&s)
	case segTurn:
		n.turn(c)
	case segPiped:
		if p := s.m.(*pipe); p.gen == s.gen {
			n.piped(p)
		}
	}
}

// Cargo is implemented by what is sent with messages in it: a watched run notes where their bytes arrive.
type Cargo interface {
	// Bodies visits the extents that hold them.
	Bodies(visit func(Ref))
}

// noteArrival writes into the biography of each watched message in m that a process has it.
func (n *Network) noteArrival(c *Conn, m any) {
	cargo, ok := m.(Cargo)
	if !ok {
		return
	}
	cargo.Bodies(func(r Ref) {
		n.w.Arena.Marked(r, func(id MsgID) { n.w.NoteWith(id, "arrived", c.p.Host, "from", c.Peer) })
	})
}

// answerReset: data for a socket that does not exist any more is answered with RST.
func (n *Network) answerReset(c *Conn) {
	if c.host.Up && c.other.state == connOpen {
		n.post(n.arrival(c), &segment{kind: segRST, to: c.other})
	}
}

func (n *Network) arriveEnd(c *Conn, why CloseReason) {
	if c.state == connOpen {
		n.notify(c, why)
	}
}

// notify tells the process of an end that its connection is over.
func (n *Network) notify(c *Conn, why CloseReason) {
	if c.p == nil {
		return
	}
	i, it := c.p.newItem(itemClosed, -1)
	it.conn, it.why = c, why
	c.p.enqueue(i, -1, 0, 0)
}

// flush is a retransmission that may get through: everything that waited follows it.
func (n *Network) flush(c *Conn) {
	if c.state == connDead { // the send buffer was lost with the power
		c.stalled, c.queue, c.unacked = false, nil, 0
		return
	}
	if n.blocked(c) {
		return // the next heal schedules another
	}
	now := n.w.Now()
	queue := c.queue
	c.stalled, c.queue, c.unacked = false, nil, 0
	for i := range queue {
		if c.stalled { // lost again
			c.queue = append(c.queue, queue[i:]...)
			return
		}
		n.transmit(c, &queue[i], now)
	}
}

// syn is one attempt to connect; tried is the time since the first.
func (n *Network) syn(c *Conn, tried Time) {
	if c.state != connDialing || c.p == nil {
		return
	}
	now := n.w.Now()
	if !c.Peer.Up || n.cut(c.host, c.Peer, c.Port.Class, true) || n.cut(c.Peer, c.host, c.Port.Class, false) ||
		len(n.rules) > 0 && (n.lossy(c.host, c.Peer, c.Port.Class) || n.lossy(c.Peer, c.host, c.Port.Class)) {
		if tried >= synGiveUp {
			c.p.connected(c, ErrTimeout)
			return
		}
		next := tried + synFirst                                                              // the pauses double: again after 1, 3, 7 ... 63 s
		n.post(now+next, &segment{kind: segSYN, to: c, size: int((tried + next) / synFirst)}) // in units that fit 32 bits
		return
	}
	there := n.arrival(c)
	n.post(there, &segment{kind: segAccept, to: c})
}

// established runs twice: at the server when the SYN arrives, and at the client when its answer does.
func (n *Network) established(c *Conn, answer any) {
	if answer != nil {
		err, _ := answer.(error)
		if c.state != connDialing || c.p == nil {
			if c.other != nil && c.other.state == connOpen {
				n.transmit(c, &segment{kind: segRST, to: c.other}, n.w.Now())
			}
			return
		}
		if err == nil {
			c.state = connOpen
		}
		c.p.connected(c, answer)
		return
	}
	if c.state != connDialing || c.p == nil || !c.Peer.Up {
		return
	}
	back := n.arrivalFrom(c.Peer, c.host, n.trunk(c.Peer, c.host), c.Port.Class)
	server := n.listen[listenKey{c.Peer.ID, c.Port.Num}]
	if server == nil || server.dead || n.refused(c.host, c.Peer, c.Port.Class) {
		n.post(back, &segment{kind: segAccept, to: c, m: ErrRefused})
		return
	}
	s := newConn(c.Peer, c.host, c.Port)
	s.other, s.state = c, connOpen
	s.flow.limit(c.receiveBuffer)
	s.attach(server)
	c.other = s
	s.last = back
	i, it := server.newItem(itemAccept, -1)
	it.conn = s
	server.enqueue(i, -1, 0, 0)
	n.post(back, &segment{kind: segAccept, to: c, m: connectedOK{}})
}

// connectedOK is the SYN-ACK.
type connectedOK struct{}
