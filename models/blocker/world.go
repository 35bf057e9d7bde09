package blocker

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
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
func Down(s *sim.Service) Cause {
	h := s.Host
	switch {
	case !h.Powered():
		return ruleNoPower.At(h, h)
	case !h.Up:
		return ruleBooting.At(h, h)
	case !s.Running():
		if reason := exitReason(s); !reason.IsZero() {
			if b := crashLoop(h); b.Found() {
				return b
			}
			return ruleExited.At(h, h, reason)
		}
		return ruleServerDown.At(h, h)
	case s.Paused():
		return ruleServerPaused.At(h, h)
	case s.Program() == nil:
		return Starting(h)
	}
	return Cause{}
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
func Starting(h *sim.Host) Cause {
	return cmp.Or(crashLoop(h), ruleStarting.At(h, h))
}

// Recovering says that a broker is loading its logs, and names a fault of its disk that delays it.
func Recovering(h *sim.Host) Cause {
	if slices.ContainsFunc(h.Disks, func(d *sim.Disk) bool { c := d.Condition(); return c.Stalled || c.Slow || c.Full || c.Failing }) {
		return ruleSlowRecovery.Because(Disk(h))
	}
	return Starting(h)
}

// crashLoop says that a server has exited by itself, and that its disk is still full or failing.
func crashLoop(h *sim.Host) Cause {
	exited := func(s *sim.Service) bool { return !exitReason(s).IsZero() }
	if b := Disk(h); (b.Kind == DiskFull || b.Kind == DiskFailed) && slices.ContainsFunc(h.Services(), exited) {
		return ruleCrashLoop.Because(b, h)
	}
	return Cause{}
}

// Stopping says that a server's program is shutting down.
func Stopping(h *sim.Host) Cause {
	return ruleStopping.At(h, h)
}

// exitReason returns why a program ended by itself the last time; nothing if it was killed or stopped.
//
//mqsim:typography it only takes the name of the service off the front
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
	return a == b || (!a.W.Net.WouldDrop(a, b, class) && !a.W.Net.WouldDrop(b, a, class))
}

// Cut returns the fault that keeps a from reaching b.
func Cut(a, b *sim.Host, class sim.PortClass) Cause {
	if !Reachable(a, b, class) {
		return ruleNetworkPartition.At(b, a, b)
	}
	switch {
	case !a.W.Net.WouldRefuse(a, b, class) || a.Link(b, class).Open:
		return Cause{}
	case Connected(a, b): // on another port
		return rulePortBlocked.At(b, portNames[class].Text(), a, b)
	}
	return ruleConnectionsRefused.At(b, a, b)
}

// portNames are the classes of ports as faults name them.
var portNames = map[sim.PortClass]i18n.Msg{
	sim.PortClient: "client port", sim.PortReplication: "replication port", sim.PortCoordination: "coordination port", sim.PortMetadata: "metadata port",
}

// Connected reports whether a has an open connection to b.
func Connected(a, b *sim.Host) (open bool) {
	a.Peers(func(peer *sim.Host) { open = open || peer == b })
	return open
}

// Link returns what slows down or stops the traffic between a and b.
func Link(a, b *sim.Host, class sim.PortClass) Cause {
	if cut := Cut(a, b, class); cut.Found() || a == b {
		return cut
	}
	net := a.W.Net
	there, thereJitter := net.WouldDelay(a, b, class)
	back, backJitter := net.WouldDelay(b, a, class)
	one, other := a, b
	if a.Spec.Server && b.Spec.Server && b.Name < a.Name { // the same link reads the same from both ends
		one, other = other, one
	}
	switch link := a.Link(b, class); {
	case a.IdleTimeout > 0 && link.Dropped:
		return ruleIdleConnectionDropped.At(a, a, b, a.IdleTimeout)
	case max(net.LossChance(a, b, class), net.LossChance(b, a, class)) >= minLossPPM:
		return rulePacketLoss.At(b, one, other)
	case link.Retransmitting || b.Link(a, class).Retransmitting:
		return ruleTCPBackoff.At(b, a, b)
	case net.Limit(a, b, class) > 0 || net.Limit(b, a, class) > 0:
		return ruleBandwidthLimit.At(b, one, other)
	case link.WindowWait >= minLatency:
		return ruleSocketBuffer.At(b, one, other)
	case there+back+thereJitter+backJitter >= minLatency:
		return ruleLatency.At(b, there+back, one, other).costing(there + back + thereJitter + backJitter)
	}
	return zoneLink(a, b)
}

// Impaired returns the packet loss, bandwidth limit or latency that a fault has put between a and b.
func Impaired(a, b *sim.Host, class sim.PortClass) Cause {
	faulty := func(a, b *sim.Host) bool {
		delay, _ := a.W.Net.WouldDelay(a, b, class)
		return delay > 0 || a.W.Net.LossChance(a, b, class) > 0 || a.W.Net.Limit(a, b, class) > 0
	}
	if faulty(a, b) || faulty(b, a) {
		if link := Link(a, b, class); link.Kind == SlowNetwork {
			return link
		}
	}
	return Cause{}
}

// Disk returns what impairs the disks of a host.
func Disk(h *sim.Host) Cause {
	for _, d := range h.Disks {
		switch c := d.Condition(); {
		case c.Stalled:
			return ruleDiskStalled.At(h, h)
		case c.Full:
			return ruleDiskFull.At(h, h)
		case c.Failing && len(h.Disks) == 1: // one of several goes offline, and the others are not affected
			return ruleDiskErrors.At(h, h)
		case c.Slow:
			return ruleDiskSlow.At(h, h)
		case c.Throttling && c.ColdReads:
			return ruleReadsThrottleWrites.At(h, h)
		case c.Throttling:
			return ruleWritesThrottled.At(h, h)
		case c.ColdReads:
			return ruleColdReads.At(h, h)
		case c.Backlog >= minBacklog:
			return ruleDiskSaturated.At(h, h)
		}
	}
	return Cause{}
}

// Together joins the blockers of replicas of which some would be enough, so that each of them matters.
func Together(list []Cause) Cause {
	first, rest := alike(list)
	if second, _ := alike(rest); second.Found() {
		return While.Because(first, second)
	}
	return first
}

// Both returns the more severe of two conditions on one request's path, and names both if each of them only delays it.
func Both(a, b Cause) Cause {
	if !a.OnlyDelays() || !b.OnlyDelays() || (a.Kind == b.Kind && a.Host == b.Host) {
		return Severest(a, b)
	}
	a = While.Because(a, b)
	a.Setting, a.Value = "", "" // neither decides alone
	return a
}

// Worst returns the most severe blocker of replicas that are all needed, and names the others with the same trouble.
func Worst(list ...Cause) Cause {
	slices.SortStableFunc(list, func(a, b Cause) int { return cmp.Compare(b.severity(), a.severity()) })
	first, _ := alike(list)
	return first
}

// OnlyDelays reports whether a blocker slows requests down without stopping them.
func (c Cause) OnlyDelays() bool { return c.severity() == 1 }

// severity is highest for what stops all progress, and lowest for what only delays it.
func (c Cause) severity() int {
	switch {
	case !c.Found():
		return 0
	case (c.Kind == SlowNetwork || c.Kind == Overloaded || c.Kind == DiskSlow || c.Kind == SlowReplica) && !c.Has(Stalled):
		return 1
	case c.Kind == TCPBackoff:
		return 2
	}
	return 3
}

// alike returns the first blocker of a list with the hosts of those that have the same trouble, and all other blockers.
func alike(list []Cause) (first Cause, rest []Cause) {
	var hosts []string
	for i, b := range list {
		first = cmp.Or(first, b)
		switch {
		case !b.Found() || slices.Contains(list[:i], b) || b == first:
		case b.Host != first.Host && b.movedFrom(first):
			hosts = append(hosts, b.Host)
		default:
			rest = append(rest, b)
		}
	}
	if len(hosts) > 0 {
		first = Likewise.Because(first, Named(hosts...))
	}
	return first, rest
}

// Strain returns what slows a host down: its disk, its network interface or its CPU.
func Strain(h *sim.Host) Cause {
	if b := Disk(h); b.Found() {
		return b
	}
	switch l := h.Load(); {
	case l.NIC >= minLatency:
		return ruleInterfaceSaturated.At(h, h)
	case l.Throttled && l.Working: // samples then find it as often as it takes time
		return ruleShortOfCPU.At(h, h)
	case l.CPU >= minBacklog || l.Queued >= minQueued:
		return ruleOverloaded.At(h, h)
	}
	return Cause{}
}

// Saturated says that a resource of a host is full.
func Saturated(h *sim.Host, r result.Resource) Cause {
	switch {
	case r.Kind == result.NetworkIn || r.Kind == result.NetworkOut:
		return ruleInterfaceSaturated.At(h, h)
	case r.Kind == result.Disk:
		return cmp.Or(Disk(h), ruleDiskSaturated.At(h, h))
	case r.Client:
		return ruleClientSaturated.At(h, h)
	case r.Setting != "":
		return cmp.Or(Strain(h), rulePoolSaturated.At(h, h, r.Setting, r.Threads))
	}
	return cmp.Or(Strain(h), ruleOverloaded.At(h, h))
}

// BusyLinks says that links of some bytes per second take much of the time of each request, although they are not full.
func BusyLinks(bandwidth int64) Cause { return ruleBusyLinks.At(nil, Bits(bandwidth)) }

// Path returns what impairs the link from a to b, or either of the two hosts.
func Path(a, b *sim.Host, class sim.PortClass) Cause {
	return Severest(Link(a, b, class), Strain(b), Strain(a))
}

// Severest returns the first of the most severe blockers.
func Severest(list ...Cause) Cause {
	return slices.MaxFunc(list, func(a, b Cause) int { return cmp.Compare(a.severity(), b.severity()) })
}

// Down returns why the client's application does not run.
func (c Client) Down() Cause {
	switch s := c.Service; {
	case s == nil || Runs(s):
		return Cause{}
	case s.Paused():
		return ruleClientPaused.At(c.Host, c.Host)
	}
	return ruleClientDown.At(c.Host, c.Host)
}

// Busy says that the consumer's application has not finished the messages that it has received.
func (c Client) Busy() Cause {
	if c.Unprocessed == 0 {
		return Cause{}
	}
	if c.Repeating {
		return ruleRepeatingWork.At(c.Host, c.Host, c.Process)
	}
	return ruleSlowConsumer.At(c.Host, c.Host, c.Process)
}

// IsNewWork reports whether a cause says that its host, a consumer, is busy with messages that its group has not processed yet.
func (c Cause) IsNewWork() bool { return c.Rule == ruleSlowConsumer }

// BusyOr is Busy if the consumer has much to do or if other is no blocker, and otherwise other.
func (c Client) BusyOr(other Cause) Cause {
	if other.Found() && c.TimeFor(c.Unprocessed) < minWork {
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
func Minority(members []*sim.Service, class sim.PortClass) Cause {
	var down []string
	for _, s := range members {
		if HasMajority(s, members, class) {
			return Cause{}
		}
		if !Runs(s) {
			down = append(down, s.Host.Name)
		}
	}
	return Unavailable(down, len(members)).InZone(members[0].Host.W, down)
}

// Unavailable says why a quorum of n members has no majority: the members that are down, the network, or both.
func Unavailable(down []string, n int) Cause {
	if len(down) == 0 {
		return ruleMembersSeparated.At(nil)
	}
	b := ruleMembersUnavailable.At(nil, Named(down...))
	if len(down) == 1 {
		b = ruleMemberUnavailable.At(nil, Named(down...))
	}
	if 2*len(down) < n {
		return ruleRestSeparated.Because(b)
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
