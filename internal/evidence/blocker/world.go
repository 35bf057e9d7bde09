package blocker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/sim"
)

// This file finds the blockers that all brokers have in common: those of hosts, disks, the network and applications.

// Conditions below these thresholds are too mild to explain a wait.
const (
	minLatency = 20 * sim.Millisecond
	minBacklog = 50 * sim.Millisecond
	minWork    = 100 * sim.Millisecond
	minLossPPM = 1000
	minQueued  = 64
)

// Down returns why a server's program does not run.
func Down(s *sim.Service) Blocker {
	h := s.Host
	switch {
	case !h.Powered():
		return New(ServerDown, h, "%s has no power", h.Name)
	case !h.Up:
		b := New(ServerStarting, h, "%s is still booting its operating system", h.Name)
		b.Booting = true
		return b
	case !s.Running():
		if reason := exitReason(s); !reason.IsZero() {
			if b := crashLoop(h); b.Found() {
				return b
			}
			b := New(ServerDown, h, "%s has exited (%s)", h.Name, reason)
			b.Exited = true
			return b
		}
		return New(ServerDown, h, "%s is down", h.Name)
	case s.Paused():
		return New(ServerPaused, h, "%s is paused", h.Name)
	case s.Program() == nil:
		return Starting(h)
	}
	return Blocker{}
}

// WasShutDown reports whether a server has been stopped on purpose.
func WasShutDown(w *sim.World) bool {
	return slices.ContainsFunc(w.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Kind == "process-died" && e.Host.Spec.Server && strings.Contains(e.Text, ": stopped")
	})
}

// Runs reports whether Down finds nothing.
func Runs(s *sim.Service) bool { return s.Program() != nil && !s.Paused() }

// Starting says that a server's program does not serve yet.
func Starting(h *sim.Host) Blocker {
	return cmp.Or(crashLoop(h), New(ServerStarting, h, "%s is still starting", h.Name))
}

// Recovering says that a broker is loading its logs, and names a fault of its disk that delays it.
func Recovering(h *sim.Host) Blocker {
	if slices.ContainsFunc(h.Disks, func(d *sim.Disk) bool { c := d.Condition(); return c.Stalled || c.Slow || c.Full || c.Failing }) {
		return Disk(h).Within("%s and delays its log recovery")
	}
	return Starting(h)
}

// crashLoop says that a server has exited by itself, and that its disk is still full or failing.
func crashLoop(h *sim.Host) Blocker {
	exited := func(s *sim.Service) bool { return !exitReason(s).IsZero() }
	if b := Disk(h); (b.Kind == DiskFull || b.Kind == DiskFailed) && slices.ContainsFunc(h.Services(), exited) {
		return b.Within("%s, which keeps %s from running", h.Name)
	}
	return Blocker{}
}

// Stopping says that a server's program is shutting down.
func Stopping(h *sim.Host) Blocker {
	return New(ServerStopping, h, "%s is shutting down", h.Name)
}

// exitReason returns why a program ended by itself the last time; nothing if it was killed or stopped.
func exitReason(s *sim.Service) i18n.Text {
	for _, e := range slices.Backward(s.Host.W.Trace.Events) {
		if e.Host != s.Host {
			continue
		}
		if e.Kind == "host-down" {
			break
		}
		if reason, ok := strings.CutPrefix(e.Text, s.Name+": "); ok && e.Kind == "process-died" {
			if reason == "killed" || strings.HasPrefix(reason, "stopped") {
				break
			}
			return i18n.Text{En: strings.TrimPrefix(e.Message().En, s.Name+": "), Zh: strings.TrimLeft(strings.TrimPrefix(e.Message().Zh, s.Name), ":\uff1a ")}
		}
	}
	return i18n.Text{}
}

// Reachable reports whether packets pass between two hosts in both directions.
func Reachable(a, b *sim.Host, class sim.PortClass) bool {
	return a == b || !a.W.Net.WouldDrop(a, b, class) && !a.W.Net.WouldDrop(b, a, class)
}

// Cut returns the fault that keeps a from reaching b.
func Cut(a, b *sim.Host, class sim.PortClass) Blocker {
	if !Reachable(a, b, class) {
		return New(Partitioned, b, "a network partition separates %s from %s", a.Name, b.Name)
	}
	if a.W.Net.WouldRefuse(a, b, class) && !Connected(a, b) {
		return New(Partitioned, b, "connections from %s to %s are refused", a.Name, b.Name)
	}
	return Blocker{}
}

// Connected reports whether a has an open connection to b.
func Connected(a, b *sim.Host) (open bool) {
	a.Peers(func(peer *sim.Host) { open = open || peer == b })
	return open
}

// Link returns what slows down or stops the traffic between a and b.
func Link(a, b *sim.Host, class sim.PortClass) Blocker {
	if cut := Cut(a, b, class); cut.Found() || a == b {
		return cut
	}
	net := a.W.Net
	there, thereJitter := net.WouldDelay(a, b, class)
	back, backJitter := net.WouldDelay(b, a, class)
	one, other := a.Name, b.Name
	if a.Spec.Server && b.Spec.Server && other < one { // the same link reads the same from both ends
		one, other = other, one
	}
	switch {
	case a.IdleTimeout > 0 && a.Link(b, class).Dropped:
		return New(IdleDropped, a, "a load balancer or NAT silently dropped the connection from %s to %s after %s without traffic, and %[1]s keeps using it",
			a.Name, b.Name, Duration(a.IdleTimeout))
	case max(net.LossChance(a, b, class), net.LossChance(b, a, class)) >= minLossPPM:
		return New(SlowNetwork, b, "packet loss between %s and %s forces TCP retransmissions", one, other)
	case a.Link(b, class).Retransmitting || b.Link(a, class).Retransmitting:
		return New(TCPBackoff, b, "the connection between %s and %s is waiting for the next TCP retransmission, whose interval doubles with each failed attempt",
			a.Name, b.Name)
	case net.Limit(a, b, class) > 0 || net.Limit(b, a, class) > 0:
		return New(SlowNetwork, b, "the bandwidth between %s and %s is limited", one, other)
	case there+back+thereJitter+backJitter >= minLatency:
		return New(SlowNetwork, b, "network latency adds %s to each round trip between %s and %s",
			Duration(there+back), one, other).costing(there + back + thereJitter + backJitter)
	}
	return zoneLink(a, b)
}

// Impaired returns the packet loss, bandwidth limit or latency that a fault has put between a and b.
func Impaired(a, b *sim.Host, class sim.PortClass) Blocker {
	faulty := func(a, b *sim.Host) bool {
		delay, _ := a.W.Net.WouldDelay(a, b, class)
		return delay > 0 || a.W.Net.LossChance(a, b, class) > 0 || a.W.Net.Limit(a, b, class) > 0
	}
	if faulty(a, b) || faulty(b, a) {
		if link := Link(a, b, class); link.Kind == SlowNetwork {
			return link
		}
	}
	return Blocker{}
}

// Disk returns what impairs the disks of a host.
func Disk(h *sim.Host) Blocker {
	for _, d := range h.Disks {
		switch c := d.Condition(); {
		case c.Stalled:
			b := New(DiskSlow, h, "the disk of %s is stalled", h.Name)
			b.Stalled = true
			return b
		case c.Full:
			return New(DiskFull, h, "the disk of %s is full", h.Name)
		case c.Failing && len(h.Disks) == 1: // one of several goes offline, and the others are not affected
			return New(DiskFailed, h, "the disk of %s returns I/O errors", h.Name)
		case c.Slow:
			return New(DiskSlow, h, "the disk of %s is slow", h.Name)
		case c.Backlog >= minBacklog:
			return New(DiskSlow, h, "the disk of %s is saturated", h.Name)
		}
	}
	return Blocker{}
}

// Together joins the blockers of replicas of which some would be enough, so that each of them matters.
func Together(list []Blocker) Blocker {
	first, rest := alike(list)
	if second, _ := alike(rest); second.Found() {
		first.Text = i18n.Textf("%s, while %s", first.Text, second.Text)
	}
	return first
}

// Both returns the more severe of two conditions on one request's path, and names both if each of them only delays it.
func Both(a, b Blocker) Blocker {
	if !a.OnlyDelays() || !b.OnlyDelays() || a.Kind == b.Kind && a.Host == b.Host {
		return Severest(a, b)
	}
	a.Text, a.Core = i18n.Textf("%s; at the same time, %s", a.Text, b.Text), i18n.Text{}
	a.Setting, a.Value = "", "" // neither decides alone
	return a
}

// Worst returns the most severe blocker of replicas that are all needed, and names the others with the same trouble.
func Worst(list ...Blocker) Blocker {
	slices.SortStableFunc(list, func(a, b Blocker) int { return cmp.Compare(b.severity(), a.severity()) })
	first, _ := alike(list)
	return first
}

// OnlyDelays reports whether a blocker slows requests down without stopping them.
func (b Blocker) OnlyDelays() bool { return b.severity() == 1 }

// severity is highest for what stops all progress, and lowest for what only delays it.
func (b Blocker) severity() int {
	switch {
	case !b.Found():
		return 0
	case (b.Kind == SlowNetwork || b.Kind == Overloaded || b.Kind == DiskSlow || b.Kind == SlowReplica) && !b.Stalled:
		return 1
	case b.Kind == TCPBackoff:
		return 2
	}
	return 3
}

// alike returns the first blocker of a list with the hosts of those that have the same trouble, and all other blockers.
func alike(list []Blocker) (first Blocker, rest []Blocker) {
	var hosts []string
	for _, b := range list {
		switch first = cmp.Or(first, b); {
		case !b.Found() || b == first:
		case b.Host != first.Host && strings.ReplaceAll(b.Text.En, b.Host, first.Host) == first.Text.En:
			hosts = append(hosts, b.Host)
		default:
			rest = append(rest, b)
		}
	}
	if len(hosts) > 0 {
		first.Text = i18n.Textf("%s (likewise for %s)", first.Text, i18n.Names(hosts))
	}
	return first, rest
}

// Strain returns what slows a host down: its disk, its network interface or its CPU.
func Strain(h *sim.Host) Blocker {
	if b := Disk(h); b.Found() {
		return b
	}
	switch l := h.Load(); {
	case l.NIC >= minLatency:
		return New(SlowNetwork, h, "the network interface of %s is saturated", h.Name)
	case l.Throttled && l.Working: // samples then find it as often as it takes time
		return New(Overloaded, h, "%s is short of CPU", h.Name)
	case l.CPU >= minBacklog || l.Queued >= minQueued:
		return New(Overloaded, h, "%s receives requests faster than it can process them", h.Name)
	}
	return Blocker{}
}

// Path returns what impairs the link from a to b, or either of the two hosts.
func Path(a, b *sim.Host, class sim.PortClass) Blocker {
	return Severest(Link(a, b, class), Strain(b), Strain(a))
}

// Severest returns the first of the most severe blockers.
func Severest(list ...Blocker) Blocker {
	return slices.MaxFunc(list, func(a, b Blocker) int { return cmp.Compare(a.severity(), b.severity()) })
}

// Down returns why the client's application does not run.
func (c Client) Down() Blocker {
	switch s := c.Service; {
	case s == nil || Runs(s):
		return Blocker{}
	case s.Paused():
		return New(ClientDown, c.Host, "%s is paused", c.Host.Name)
	}
	return New(ClientDown, c.Host, "%s is not running", c.Host.Name)
}

// Busy says that the consumer's application has not finished the messages that it has received.
func (c Client) Busy() Blocker {
	if c.Unprocessed == 0 {
		return Blocker{}
	}
	if c.Repeating {
		b := New(SlowConsumer, c.Host, "%s first processes redelivered messages", c.Host.Name)
		return b.Within("%s, at %s each", Duration(c.Process))
	}
	return New(SlowConsumer, c.Host, "%s needs %s to process each message and has a backlog",
		c.Host.Name, Duration(c.Process))
}

// BusyOr is Busy if the consumer has much to do or if other is no blocker, and otherwise other.
func (c Client) BusyOr(other Blocker) Blocker {
	if other.Found() && sim.Time(c.Unprocessed)*c.Process < minWork {
		return other
	}
	return cmp.Or(c.Busy(), other)
}

// Duration formats a configured time, as in "20 ms" or "1.5 s".
func Duration(d sim.Time) string {
	unit, name := sim.Millisecond, " ms"
	if d >= sim.Second {
		unit, name = sim.Second, " s"
	}
	return Thousandths(int64(d/(unit/1000))) + name
}

// HasMajority reports whether a member of a quorum runs and reaches a majority of the members, itself included.
func HasMajority(member *sim.Service, members []*sim.Service, class sim.PortClass) bool {
	n := 0
	for _, s := range members {
		if Runs(s) && Reachable(member.Host, s.Host, class) {
			n++
		}
	}
	return Runs(member) && 2*n > len(members)
}

// Minority returns the failures that leave every member of a quorum without a majority.
func Minority(members []*sim.Service, class sim.PortClass) Blocker {
	var down []string
	for _, s := range members {
		if HasMajority(s, members, class) {
			return Blocker{}
		}
		if !Runs(s) {
			down = append(down, s.Host.Name)
		}
	}
	return Unavailable(down, len(members)).InZone(members[0].Host.W, down)
}

// Unavailable says why a quorum of n members has no majority: the members that are down, the network, or both.
func Unavailable(down []string, n int) Blocker {
	if len(down) == 0 {
		return New(NoMajority, nil, "a network partition separates the members")
	}
	b := Blocker{Kind: NoMajority, Text: i18n.Pluralf(len(down), "%s is unavailable", "%s are unavailable", i18n.Names(down))}
	if 2*len(down) < n {
		b.Text = i18n.Textf("%s and a network partition separates the other members", b.Text)
	}
	return b
}

// FailedWithin reports whether the client has died or been paused in the period that ends now.
func (c Client) FailedWithin(period sim.Time) bool {
	return c.had(c.Host.W.Now()-period, "process-died", "host-down", "process-paused")
}

// HasDied reports whether the client's process has ended at any time so far.
func (c Client) HasDied() bool { return c.had(0, "process-died", "host-down") }

func (c Client) had(since sim.Time, events ...string) bool {
	return slices.ContainsFunc(c.Host.W.Trace.Events, func(e sim.DomainEvent) bool {
		return e.Host == c.Host && e.At >= since && slices.Contains(events, e.Kind)
	})
}
