package sim

// What a thread sends behind a call to a disk leaves when that call has returned. On a connection it stays in order with all else of
// its sender; other senders pass it.

// Sender tells apart those who write to one connection.
type Sender uint64

// Anyone is the sender of messages that have no order with any other.
const Anyone Sender = 0

// AnyOrder is the Conn.Sender of a connection on which each message leaves as soon as its own thread is ready.
func AnyOrder(any) Sender { return Anyone }

// longCall is how long a call has to hold its thread before what that thread sends next is an event of its own. Behind a shorter
// one others wait for their turn on the NIC, for less than any time-out.
const longCall = 10 * Millisecond

// delayed is a sender with messages that have not left yet.
type delayed struct {
	sender Sender
	hold   int  // > 0: number of the blocked call of the process that holds some back
	late   int  // how many leave at a known time
	leaves Time // when the last of these does
}

// lateSend is a segment that leaves later, because its sender is still in a blocking disk call.
type lateSend struct {
	segment
	c    *Conn
	from *delayed
}

// mayWait says whether anything could keep a segment from leaving now.
func (c *Conn) mayWait() bool { return c.p.block > 0 || c.p.debt > longCall || len(c.delayed) > 0 }

// keep keeps a segment back if the present thread is in a long call, or earlier ones of its sender have not left.
func (c *Conn) keep(s segment) bool {
	p, sender := c.p, Sender(1)
	if c.Sender != nil {
		sender = c.Sender(s.m)
	}
	was := delayed{sender: sender}
	d := c.delayed[sender]
	if d != nil {
		was = *d
	}
	hold := was.hold
	if hold == 0 && p.block > 0 && !p.blocks[p.block-1].done {
		hold = p.block
	}
	held := hold > 0 && s.kind == segData
	if !held && was.late == 0 && p.debt <= longCall {
		return false
	}
	if d == nil {
		d = c.delay(sender)
	}
	if x := (&lateSend{s, c, d}); held {
		d.hold = hold
		p.blocks[hold-1].held = append(p.blocks[hold-1].held, x)
	} else {
		x.schedule(p.Now() + p.debt)
	}
	return true
}

// delay notes that a sender begins to wait.
func (c *Conn) delay(sender Sender) *delayed {
	d := &delayed{sender: sender}
	if sender != Anyone {
		if c.delayed == nil {
			c.delayed = map[Sender]*delayed{}
		}
		c.delayed[sender] = d
	}
	return d
}

// schedule lets it leave at a time, or behind its sender's last one, unless the process has died by then.
func (x *lateSend) schedule(at Time) {
	p, d := x.c.p, x.from
	d.late++
	d.leaves = max(d.leaves, at)
	i, it := p.newItem(itemSend, -1)
	it.m = x
	p.W.K.At(d.leaves, p.node, kindItem, i)
}

// leave is that time.
func (x *lateSend) leave() {
	c, n := x.c, x.c.host.W.Net
	x.from.late--
	x.forget()
	x.to = c.other
	if x.kind == segData {
		n.count(c, x.size)
	}
	n.transmit(c, &x.segment, n.w.Now())
}

// release is the return of the blocked call that held it.
func (x *lateSend) release() {
	c := x.c
	x.from.hold = 0
	switch {
	case c.state != connOpen:
	case x.from.late > 0:
		x.schedule(c.p.Now())
	default:
		c.p.W.Net.send(c, x.m, x.size, c.p.Now())
	}
	x.forget()
}

// forget drops the entry of a sender that waits no more.
func (x *lateSend) forget() {
	if d := x.from; d.late == 0 && d.hold == 0 {
		delete(x.c.delayed, d.sender)
	}
}
