package sim

// A real cluster does not behave twice alike, and neither may the seeds of a scenario, or their range would promise too much.
// This file has what Vary makes depend on the seed, beside the phases of timers. A world that is never told to vary is exact:
// tests of single rules use one, and so do served clusters, whose recordings must replay.

// Vary begins the part of a run that is measured. It draws the phases of periodic timers, and from then on the servers' timers
// are slightly late, connections differ from each other, and a message that finds its server idle takes longer and costs more.
func (w *World) Vary() {
	w.varies = true
	w.DrawPhases()
}

// Varies reports whether Vary was called.
func (w *World) Varies() bool { return w.varies }

const (
	// timerSlack is the most by which a timer is late.
	timerSlack = 5 * Millisecond
	// shortTimer is the shortest timer that can be late. Shorter ones stand for work, or pace a batch.
	shortTimer = 10 * Millisecond
)

// firesAt returns when a timer for t fires. Each server wakes on a grid of its own, so servers that wait equally long
// race with an outcome that the seed decides, while the timers of one process keep their order.
func (p *Proc) firesAt(t Time) Time {
	if !p.W.varies || t-p.Now() < shortTimer || !p.Host.Spec.Server {
		return t
	}
	if p.grid == 0 {
		p.grid = p.Rand("slack").Range(1, timerSlack)
	}
	return t + timerSlack - 1 - (t+p.grid)%timerSlack
}

// LosesRace decides a race between two threads of the process, which each wins in half of the cases. In an exact world it is never lost.
func (p *Proc) LosesRace(name string) bool { return p.LosesRaceOnceIn(name, 2) }

// LosesRaceOnceIn is LosesRace for a race that is lost in one of n cases.
func (p *Proc) LosesRaceOnceIn(name string, n uint64) bool {
	return p.W.varies && !p.Rand(name).Chance(n-1, n)
}

// raceOnResume orders the events that a paused process has missed. They stay in the order in which they were due, unless
// the threads of its timers wake before those that read its sockets.
func (p *Proc) raceOnResume() {
	if !p.LosesRace("resume") {
		return
	}
	var timers, input []Event
	for _, e := range p.backlog {
		if e.Kind == kindItem {
			input = append(input, e)
		} else {
			timers = append(timers, e)
		}
	}
	p.backlog = append(timers, input...)
}

// Between returns a size that the kernel decides for this connection, such as that of a socket buffer. All sizes of a
// connection lie equally far between their bounds.
func (c *Conn) Between(low, high int) int {
	const steps = 100
	w := c.host.W
	if !w.varies {
		return (low + high) / 2
	}
	if c.share == 0 {
		c.share = 1 + int(w.Rand("buffers").Below(steps))
	}
	return low + (high-low)/steps*c.share
}

// The first retransmission timeout is Linux's minimum of 200 ms plus the round trip, which delayed acknowledgements lengthen.
// On real sockets the seventh retransmission, which is due after 127 such timeouts, came after 26 to 33 s.
const (
	rtoMinimum  = 200 * Millisecond
	rtoShortest = 205 * Millisecond
	rtoLongest  = 260 * Millisecond
)

// firstTimeout returns the first retransmission timeout of this end.
func (c *Conn) firstTimeout() Time {
	w := c.host.W
	if !w.varies {
		return rtoMinimum
	}
	if c.rto == 0 {
		c.rto = w.Rand("rto").Range(rtoShortest, rtoLongest)
	}
	return c.rto
}

// loneGap is the time between the messages with which the models' rounds were measured: a pause of 1 ms, and a round.
const loneGap = 2 * Millisecond

// LoneDelay notes that a message is sent to the peer, and returns how much longer it takes than one of many, because threads
// have parked and caches have cooled since the last. full is that time at cpu.speed 1 for a message that has the server to
// itself. The delay shrinks in proportion as messages follow each other more closely, and uses no CPU.
func (c *Conn) LoneDelay(full Time) Time {
	server, now := c.Peer, c.host.W.Now()
	idle := min(now-server.lastMessage, loneGap)
	server.lastMessage = now
	if !server.W.varies {
		return 0
	}
	return server.atSpeed(full * idle / loneGap)
}
