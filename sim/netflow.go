package sim

import "math"

// Connections share links by taking turns. In a turn, a connection releases at most one quantum to the links of its
// path, and its next turn begins when the busiest of them has carried that. So a link's queue holds one quantum for each
// connection, and the share that one of them cannot use goes to the others.

// A quantum is what the slowest link of the path carries in a millisecond, within these bounds (Linux, tcp_tso_autosize).
const (
	minQuantum = 2 * 1460
	maxQuantum = 64 << 10
)

// flow is the outgoing direction of a connection.
type flow struct {
	quantum  int
	released int // bytes, in this turn
	turnEnds Time
	backlog  []unsent // while it is not empty, a segTurn is due
	window   *window  // nil: the kernel sizes the socket buffers, and they are no limit

	held     int64 // bytes in backlog
	waitsFor *link // which counts them as waiting; nil if they wait for the window
}

// unsent is a segment, or the rest of one, that waits for its connection's turn.
type unsent struct {
	m       any
	size    int
	at      Time // it leaves no sooner
	latency Time
	by      uint32 // the step that sent it
	kind    segmentKind
}

// path lists the links from c's end to the other, which is on another host.
func (c *Conn) path(room *[3]*link) []*link {
	links := append(room[:0], &c.host.out, &c.Peer.in)
	if c.trunk != nil {
		links = append(links, &c.trunk.link)
	}
	return links
}

func quantumOf(c *Conn) int {
	quantum := math.MaxInt
	for _, l := range c.path(new([3]*link)) {
		if l.rate.perSecond > 0 {
			quantum = min(quantum, int(min(max(l.rate.perSecond/1000, minQuantum), maxQuantum)))
		}
	}
	return quantum
}

// room is how many bytes the flow may release now.
func (f *flow) room(now Time) int {
	if now >= f.turnEnds {
		f.released = 0
	}
	if f.window != nil {
		return min(f.quantum-f.released, f.window.room(now))
	}
	return f.quantum - f.released
}

// hold changes the size of the backlog and the link for which it waits.
func (f *flow) hold(bytes int64, waitsFor *link) {
	if f.waitsFor != nil {
		f.waitsFor.waiting -= f.held
	}
	f.held, f.waitsFor = bytes, waitsFor
	if waitsFor != nil {
		waitsFor.waiting += bytes
	}
}

// wire sends a segment on its way to c's other end, as soon as the connection has its turn.
func (n *Network) wire(c *Conn, kind segmentKind, m any, size int, at Time) {
	if c.host == c.Peer {
		n.deliver(c, kind, m, 0, at+loopback)
		return
	}
	f := &c.flow
	u := unsent{kind: kind, m: m, size: size, at: at, latency: n.latency(c.host, c.Peer, c.trunk, c.Port.Class), by: n.w.K.queue.by}
	if len(f.backlog) == 0 && size <= f.room(n.w.Now()) {
		n.release(c, &u)
		return
	}
	f.backlog = append(f.backlog, u)
	f.hold(f.held+int64(size), f.waitsFor)
	if len(f.backlog) == 1 {
		n.releaseBacklog(c)
	}
}

// release gives bytes to the links of the path.
func (n *Network) release(c *Conn, u *unsent) {
	f, out, in, now := &c.flow, &c.host.out, &c.Peer.in, n.w.Now()
	at := max(u.at, now)
	sending, receiving := out.book(u.size, now), in.book(u.size, now)
	arrival := out.pass(sending, at) + u.latency + max(0, receiving-sending)
	f.released += u.size
	f.turnEnds = max(out.booked, in.booked)
	if t := c.trunk; t != nil {
		arrival += t.pass(t.book(u.size, now), at) - at
		f.turnEnds = max(f.turnEnds, t.booked)
	}
	n.deliver(c, u.kind, u.m, receiving, arrival)
	if f.window != nil {
		back, _ := n.delay(c.Peer, c.host, c.trunk, c.Port.Class)
		f.window.roundTrip = u.latency + back
		f.window.sent(u.size, c.last+back)
	}
}

// releaseBacklog releases as much as the flow has room for. A message arrives with its last byte.
func (n *Network) releaseBacklog(c *Conn) {
	f, queue := &c.flow, &n.w.K.queue
	room, held, by := f.room(n.w.Now()), f.held, queue.by
	for len(f.backlog) > 0 && f.backlog[0].size <= room {
		u := &f.backlog[0]
		queue.by = u.by // its arrival descends from its sender, not from the turns before
		n.release(c, u)
		room, held = room-u.size, held-int64(u.size)
		u.m, f.backlog = nil, f.backlog[1:]
	}
	queue.by = by
	if len(f.backlog) == 0 {
		f.hold(0, nil)
		return
	}
	if u := &f.backlog[0]; room > 0 {
		n.release(c, &unsent{kind: segPart, size: room, at: u.at, latency: u.latency})
		u.size -= room
	}
	next, waitsFor := c.nextTurn()
	f.hold(held-int64(room), waitsFor)
	n.post(next, &segment{kind: segTurn, to: c})
}

// nextTurn returns when a flow without room can go on, and the link that holds it up; nil if its window does.
func (c *Conn) nextTurn() (Time, *link) {
	f := &c.flow
	if f.released < f.quantum {
		return f.window.opens(), nil
	}
	busiest := &c.host.out
	for _, l := range c.path(new([3]*link)) {
		if l.booked > busiest.booked {
			busiest = l
		}
	}
	return f.turnEnds, busiest
}

// turn continues a flow, unless its machine, its connection or its path has failed meanwhile.
func (n *Network) turn(c *Conn) {
	f := &c.flow
	switch {
	case !c.host.Up || c.state == connDead || (c.state == connClosed && c.other.state == connClosed):
	case c.Peer.Up && !n.cut(c.host, c.Peer, c.Port.Class, true):
		n.releaseBacklog(c)
		return
	default:
		lost := make([]segment, len(f.backlog))
		for i, u := range f.backlog {
			lost[i] = segment{kind: u.kind, to: c.other, m: u.m, size: u.size}
		}
		n.recall(c, lost, n.w.Now())
	}
	f.backlog = nil
	f.hold(0, nil)
}
