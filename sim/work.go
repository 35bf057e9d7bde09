package sim

// This file finds the thread that does a piece of a process's work.

// carrier is a thread of a runtime that schedules its own, lighter processes.
type carrier struct {
	share share
	free  Time // when it is through with what is booked
}

// UseCarriers makes the lanes of the process, and its work outside them, take turns on one thread for each core, as Erlang's
// processes do.
func (p *Proc) UseCarriers() { p.carriers = make([]carrier, p.Host.CPU.Cores()) }

// work books CPU time that begins no sooner than at a time, and returns its end. Work outside a lane has a thread of its own.
func (p *Proc) work(lane int, cost, from Time) Time {
	cpu, now := p.Host.CPU, p.Now()
	cost = p.Host.cpuTime(cost)
	var end Time
	switch {
	case p.carriers != nil:
		c := p.nextCarrier()
		end = max(max(c.free, now)+cost, cpu.book(now, &c.share, cost, c.free < now))
		c.free = end
	case lane >= 0:
		l := &p.lanes[lane]
		end = cpu.book(now, &l.share, cost, max(l.done, l.free) < now)
	default:
		end = cpu.book(now, new(share), cost, true)
	}
	return max(end, from+cost)
}

// nextCarrier returns an idle carrier, or else the one that is free first.
func (p *Proc) nextCarrier() *carrier {
	now, first := p.Now(), &p.carriers[0]
	for i := 1; i < len(p.carriers) && first.free > now; i++ {
		if c := &p.carriers[i]; c.free < first.free {
			first = c
		}
	}
	return first
}
