package sim

// This file answers questions about the present condition of disks, hosts and connections. None has side effects.

// DiskCondition says what impairs a disk.
type DiskCondition struct {
	Stalled, Slow, Failing, Full bool
	// Throttling says that the kernel holds writers back, because too much of the page cache is dirty.
	Throttling bool
	// ColdReads says that a reader waits for the device, because the files have outgrown the page cache.
	ColdReads bool
	// Backlog is how long the device needs for the work that is already queued.
	Backlog Time
	// SyncLatency is the fixed time that faults add to an fsync of any file.
	SyncLatency Time
}

// Condition returns the present condition of the disk.
func (d *Disk) Condition() DiskCondition {
	c := DiskCondition{Full: d.full || !d.room(1), Backlog: max(0, d.free-d.w.Now())}
	if len(d.syncs.waiting) > 0 {
		c.Backlog = max(c.Backlog, d.transfer(d.writing))
	}
	c.Throttling = len(d.writers) > 0 || d.w.Now() < d.throttledUntil
	c.ColdReads = d.Evicting() && d.w.Now() < d.readingUntil
	for i := range d.faults {
		switch d.faults[i].kind {
		case faultStall:
			c.Stalled = true
		case faultSlow:
			c.Slow = true
			if d.faults[i].hits(faultSlow, OpSync, "") {
				c.SyncLatency += d.faults[i].latency
			}
		case faultError:
			c.Failing = true
		}
	}
	return c
}

// Load says how much work waits on a host.
type Load struct {
	// Throttled says that a fault slows the CPU down.
	Throttled bool
	// CPU is the time until a core is free, NIC the time until the network interface has caught up in both directions.
	CPU, NIC Time
	// Queued is the length of the longest queue of a thread.
	Queued int
	// Working says that a core is in use at this instant.
	Working bool
}

// Load returns the present load of the host.
func (h *Host) Load() Load {
	now := h.W.Now()
	l := Load{Throttled: h.slow > 0, NIC: max(h.out.backlog(now), h.in.backlog(now))}
	l.CPU, l.Working = h.CPU.backlog(now)
	for _, s := range h.services {
		if s.proc == nil {
			continue
		}
		for i := range s.proc.lanes {
			l.Queued = max(l.Queued, len(s.proc.lanes[i].queue)-s.proc.lanes[i].head)
		}
	}
	return l
}

// Link is the condition of the open connections from one host to another.
type Link struct {
	// Open says that there is such a connection.
	Open bool
	// HalfOpen says that the other end of a connection is gone, and this end has not been told.
	HalfOpen bool
	// Silent says that nothing is on its way to tell it either.
	Silent bool
	// Retransmitting says that a connection waits for a TCP retransmission, in either direction.
	Retransmitting bool
	// Dropped says that a load balancer has dropped an idle connection that is being used again.
	Dropped bool
	// WindowWait is the longest time for which a socket buffer holds back bytes, in either direction.
	WindowWait Time
}

// Link returns the condition of the host's open connections to a peer on one class of ports.
func (h *Host) Link(peer *Host, class PortClass) (l Link) {
	for _, s := range h.services {
		if s.proc == nil {
			continue
		}
		for _, c := range s.proc.connsWith(peer) {
			if c.Peer != peer || c.Port.Class != class || !c.Open() || c.other == nil {
				continue
			}
			l.Open = true
			if c.other.p == nil || c.other.p.dead {
				l.HalfOpen, l.Silent = true, l.Silent || !peer.Up || c.other.stalled || (c.other.last < h.W.Now() && c.other.flow.held == 0 && c.unread == 0)
			}
			l.Retransmitting = l.Retransmitting || c.stalled || c.other.stalled
			l.Dropped = l.Dropped || c.dropped
			l.WindowWait = max(l.WindowWait, c.flow.windowWait(), c.other.flow.windowWait())
		}
	}
	return l
}

// connsWith returns connections of the process, among them all those to a peer. A server is asked about each of its
// clients in turn, so it keeps an index until its connections change.
func (p *Proc) connsWith(peer *Host) []*Conn {
	const few = 32
	if len(p.conns) <= few {
		return p.conns
	}
	if p.byPeer == nil {
		p.byPeer = map[*Host][]*Conn{}
		for _, c := range p.conns {
			p.byPeer[c.Peer] = append(p.byPeer[c.Peer], c)
		}
	}
	return p.byPeer[peer]
}

// UsesDropped reports whether the host keeps a connection open that a load balancer has dropped.
func (h *Host) UsesDropped() bool {
	for _, s := range h.services {
		if s.proc == nil {
			continue
		}
		for _, c := range s.proc.conns {
			if c.dropped && c.Open() {
				return true
			}
		}
	}
	return false
}

// HalfOpenPeers returns the hosts for which Link would report a half-open connection.
func (h *Host) HalfOpenPeers(class PortClass) (peers HostSet) {
	for _, s := range h.services {
		if s.proc == nil {
			continue
		}
		for _, c := range s.proc.conns {
			if c.Port.Class == class && c.Open() && c.other != nil && (c.other.p == nil || c.other.p.dead) {
				peers = peers.With(c.Peer)
			}
		}
	}
	return peers
}

// Blocked reports whether a lane is in a call on a stalled disk.
func (p *Proc) Blocked(lane int) bool { return lane < len(p.lanes) && p.lanes[lane].blocked }
