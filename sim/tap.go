package sim

// Tap is told of everything that programs send to each other. It must not change the world.
type Tap interface {
	// Sent is called when a program gives m to an open connection; c is the sender's end.
	Sent(c *Conn, m any)
	// Received is called just before a program handles m; c is the receiver's end.
	Received(c *Conn, m any)
}

// SetTap installs a tap on the network.
func (w *World) SetTap(t Tap) { w.tap = t }

// Host returns the machine of this end.
func (c *Conn) Host() *Host { return c.host }

// Other returns the other end of the connection, or nil before it is established.
func (c *Conn) Other() *Conn { return c.other }

// Peek returns the extents in [from, to) of the file. Unlike Read it takes no time, meets no fault and leaves the page
// cache as it is.
func (f *File) Peek(from, to int64) []Ref {
	to = min(to, f.Size())
	if from >= to {
		return nil
	}
	return f.d.refs(f.in, from, to, nil)
}
