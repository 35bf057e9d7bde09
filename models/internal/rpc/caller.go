// Package rpc has what the servers of several models do alike when they ask each other.
package rpc

import (
	"cmp"

	"github.com/mqsim/mqsim/sim"
)

// Message is a request or a response.
type Message interface {
	Correlation() int32 // the same in a request and its response
	Size() int          // encoded bytes
}

// Setup is how long an attempt to connect lasts, whatever becomes of the request that caused it: after each failed one
// twice as long, up to Most, give or take a fifth.
type Setup struct{ First, Most sim.Time }

// Caller asks a server over a connection of its own, one request at a time: it dials when it has something to
// send, keeps the connection, and gives it up with a request that is not answered in time. R is the interface
// of the protocol's responses.
//
// Whoever owns the process finds the Caller (or what it is embedded in) in Conn.Data and passes on
// Connected, Received and Lost, and the timer to Check.
type Caller[R Message] struct {
	Proc    *sim.Proc
	Host    *sim.Host
	Port    sim.Port
	Timeout sim.Time
	Timer   uint16 // kind of the timer that calls Check
	Index   uint32 // and its argument
	Data    any    // for Conn.Data
	Probe   string // names the rare branch of a time-out
	Wait    string // names the time-out of a request in the model's list of waits; "" stands for "call"

	Setup   Setup // zero: an attempt to connect ends with the request that caused it
	Buffers sim.SocketBuffers

	Answer func(R) // follows a Send unless Failed does
	Failed func()  // no connection, connection lost, or no answer in time; the request is forgotten

	conn     *sim.Conn
	open     bool
	req      Message
	corr     int32
	deadline sim.Time
	armed    bool
	armedAt  sim.Time
	dialling bool // without a request
	dialled  sim.Time
	setupBy  sim.Time
	setups   int // attempts to connect that failed in a row
	overlong bool
}

// Next is the correlation id of the next request.
func (l *Caller[R]) Next() int32 {
	l.corr++
	return l.corr
}

// Busy says whether a request is under way.
func (l *Caller[R]) Busy() bool { return l.req != nil }

// Overlong reports whether the last request that has ended timed out while its response was still arriving.
func (l *Caller[R]) Overlong() bool { return l.overlong }

// Send sends a request, which carries the id that Next gave last, connecting first if need be. A request under
// way gives way to it without an answer.
func (l *Caller[R]) Send(m Message) {
	l.req = m
	l.deadline = l.Proc.Now() + l.Timeout
	switch {
	case l.conn == nil:
		l.dial()
	case l.open:
		l.conn.Send(m, m.Size())
	}
	l.arm()
}

func (l *Caller[R]) dial() {
	if l.Setup.First > 0 {
		d := min(l.Setup.First<<min(l.setups, 10), l.Setup.Most)
		l.dialled = l.Proc.Now()
		l.setupBy = l.dialled + l.Proc.Rand("setup").Range(d-d/5, d+d/5)
		l.setups++
	}
	l.conn = l.Proc.Dial(l.Host, l.Port)
	l.conn.SetBuffers(l.Buffers)
	l.conn.Data = l.Data
}

// Connecting says that an attempt to connect is under way that has a time of its own.
func (l *Caller[R]) Connecting() bool { return l.Setup.First > 0 && l.conn != nil && !l.open }

// Connect opens the connection if there is none, for what Tell sends later. One that takes longer than Timeout is
// given up.
func (l *Caller[R]) Connect() {
	if l.conn == nil {
		l.dialling = true
		l.deadline = l.Proc.Now() + l.Timeout
		l.dial()
		l.arm()
	}
}

// Tell sends a message that nobody answers, if the connection is open and no request is under way.
func (l *Caller[R]) Tell(m Message) {
	if l.open && l.req == nil {
		l.conn.Send(m, m.Size())
	}
}

// arm keeps one timer per Caller: it fires, finds a later deadline and sleeps again.
func (l *Caller[R]) arm() {
	at := l.deadline
	if l.Connecting() && ((l.req == nil && !l.dialling) || l.setupBy < at) {
		at = l.setupBy
	}
	at = max(at, l.Proc.Now()) // a process that was paused comes too late to a deadline
	if !l.armed || at < l.armedAt {
		l.armed, l.armedAt = true, at
		l.Proc.At(at, l.Timer, l.Index)
	}
}

// Postpone restarts the timeout of the request under way.
func (l *Caller[R]) Postpone() { l.deadline = l.Proc.Now() + l.Timeout }

// Check is called by the timer.
func (l *Caller[R]) Check() {
	now := l.Proc.Now()
	if !l.armed || now < l.armedAt {
		return // an earlier timer has overtaken this one
	}
	l.armed = false
	switch {
	case l.Connecting() && now >= l.setupBy:
		l.late("setup", l.dialled)
		l.Close()
		l.fail()
	case l.req == nil && !l.dialling:
		if l.Connecting() {
			l.arm()
		}
	case now < l.deadline:
		l.arm()
	default:
		l.late(cmp.Or(l.Wait, "call"), l.deadline-l.Timeout)
		arriving := l.open && now-l.conn.LastActive() < min(sim.Second, l.Timeout/2) // a socket buffer leaves gaps of a round trip
		l.dialling = false
		if l.Connecting() {
			l.arm()
		} else {
			l.Close()
		}
		l.fail()
		l.overlong = arriving
	}
}

func (l *Caller[R]) late(why string, since sim.Time) {
	l.Proc.Probe(l.Probe)
	l.Proc.Waited(why, l.Host.Name, since)
}

// Connected takes the answer to a Dial.
func (l *Caller[R]) Connected(c *sim.Conn, err error) {
	if c != l.conn {
		return
	}
	l.dialling = false
	if err != nil {
		l.conn, l.open = nil, false
		l.fail()
		return
	}
	l.open, l.setups = true, 0
	if l.req != nil {
		c.Send(l.req, l.req.Size())
	}
}

// Received takes a response; one to a request that is no longer waited for is dropped.
func (l *Caller[R]) Received(c *sim.Conn, m R) {
	if c != l.conn || l.req == nil || m.Correlation() != l.corr {
		return
	}
	l.req, l.overlong = nil, false
	l.Answer(m)
}

// Lost takes the end of a connection.
func (l *Caller[R]) Lost(c *sim.Conn) {
	if c == l.conn {
		l.conn, l.open = nil, false
		l.fail()
	}
}

func (l *Caller[R]) fail() {
	if l.req != nil {
		l.req, l.overlong = nil, false
		l.Failed()
	}
}

// Forget gives a request up without calling Failed.
func (l *Caller[R]) Forget() { l.req = nil }

// Close drops the connection. A request under way stays until its time-out.
func (l *Caller[R]) Close() {
	if l.conn != nil {
		l.conn.Close()
		l.conn, l.open, l.dialling = nil, false, false
	}
}
