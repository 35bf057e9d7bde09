package sim

import (
	"cmp"
	"iter"
	"math/bits"
)

// CPU is a set of cores that serve work first come, first served, so that load makes latency.
// Hosts can share one.
type CPU struct {
	load  recentLoad
	cores int
	ends  []Time // when each core that has work is free again, the latest first
	busy  Time

	threads []*Thread // of all pools that run on it
}

// NewCPU returns a CPU with n cores.
func NewCPU(n int) *CPU { return &CPU{cores: max(n, 1)} }

// Busy is the core time that has been booked, over all cores. Some of it may lie in the future.
func (c *CPU) Busy() Time { return c.busy }

// CPUBusy is the time for which the average core of the host has worked until now.
func (h *Host) CPUBusy() Time {
	busy := h.CPU.busy
	for _, end := range h.CPU.ends {
		busy -= max(0, end-h.W.Now())
	}
	return busy / Time(h.CPU.Cores())
}

// Cores is the number of cores.
func (c *CPU) Cores() int { return c.cores }

// Wait is how long work that comes now has to wait for a core.
func (c *CPU) Wait(now Time) Time {
	if len(c.ends) < c.cores {
		return 0
	}
	return max(0, c.ends[c.cores-1]-now)
}

// Slice is how long a thread that has work keeps its core while others wait. It is Linux's default of sched_min_granularity_ns:
// 0.75 ms times 1 + log2 of the cores, of which at most 8 count (kernel/sched/fair.c).
func (c *CPU) Slice() Time { return 750 * Microsecond * Time(bits.Len(uint(min(c.cores, 8)))) }

// stretch returns how long work takes on a thread that shares the cores equally with the busy threads of all pools.
func (c *CPU) stretch(now, took Time) Time {
	runnable := 1
	for _, t := range c.threads {
		if t.free > now {
			runnable++
		}
	}
	return max(took, took*Time(runnable)/Time(c.cores))
}

// serve books cost on the core that is free first. Each other core that is busy adds contention thousandths to the
// cost. It returns the end of the work and the time that it takes.
func (c *CPU) serve(now, cost Time, contention int64) (end, took Time) {
	others := len(c.ends)
	for others > 0 && c.ends[others-1] <= now {
		others--
	}
	start := now
	if others == c.cores {
		others--
		start = c.ends[others]
	}
	took = cost + cost*Time(contention)*Time(others)/1000
	end = start + took
	c.busy += took
	c.ends = append(c.ends[:others], end)
	for i := others; i > 0 && c.ends[i-1] < end; i-- {
		c.ends[i-1], c.ends[i] = end, c.ends[i-1]
	}
	return end, took
}

// cpuTime converts a cost on the reference processor into the time that it takes on this host now.
func (h *Host) cpuTime(cost Time) Time {
	if h.slow > 0 {
		cost = h.slowed(cost)
	}
	return h.atSpeed(cost)
}

// atSpeed converts a time on the reference processor into that on this host's.
func (h *Host) atSpeed(cost Time) Time {
	if speed := Time(h.Spec.CPUSpeed); speed > 0 && speed != 1000 {
		cost = cost * 1000 / speed
	}
	return cost
}

// slowed is how long work of the host takes that takes cost on an undisturbed machine.
func (h *Host) slowed(cost Time) Time {
	h.slowItems++
	return cost + cost/1000*h.slow + cost%1000*h.slow/1000
}

// SlowCPU multiplies the service times of all later work of the host by milli thousandths, at least 1000. Of two
// such loads each takes its share of the same cores: the time that they cost adds up, as on a slow disk.
// FastCPU takes one of them away.
func (h *Host) SlowCPU(milli int64) { h.setSlow(h.slow + Time(milli-1000)) }

// FastCPU takes a factor away that SlowCPU gave.
func (h *Host) FastCPU(milli int64) { h.setSlow(h.slow - Time(milli-1000)) }

func (h *Host) setSlow(slow Time) {
	h.slow = slow
	if h.OnCPUChange != nil {
		h.OnCPUChange()
	}
}

// WouldTake is how long work of the host takes now that takes cost on an undisturbed machine.
func (h *Host) WouldTake(cost Time) Time {
	before := h.slowItems
	cost = h.slowed(cost)
	h.slowItems = before
	return cost
}

// SlowItems counts the work that took another time than it would on an undisturbed machine.
func (h *Host) SlowItems() int64 { return h.slowItems }

// LaneUse is the time for which a thread or lock has been held, over all incarnations of its service.
type LaneUse struct {
	Service *Service
	Lane    int
	Name    string
	Busy    Time
}

// LaneNamer is implemented by programs whose lanes have names. Other lanes are named after their service.
type LaneNamer interface {
	// LaneName completes "the ... thread". It may return "".
	LaneName(lane int) string
}

// Lanes lists the lanes of the host that have been used until now.
func (h *Host) Lanes() iter.Seq[LaneUse] {
	return func(yield func(LaneUse) bool) {
		for _, s := range h.services {
			for _, use := range s.lanes {
				if s.proc != nil && use.Lane < len(s.proc.lanes) {
					use = s.proc.laneUse(use.Lane)
				}
				if use.Busy > 0 && !yield(use) {
					return
				}
			}
		}
	}
}

// laneUse adds this incarnation's use of a lane to that of earlier ones. Time that is booked but has not passed does not count.
func (p *Proc) laneUse(lane int) LaneUse {
	use, l, now := p.Service.lanes[lane], &p.lanes[lane], p.Now()
	use.Busy += l.booked - max(0, l.done-now, l.free-now)
	if namer, ok := p.prog.(LaneNamer); ok {
		use.Name = cmp.Or(namer.LaneName(lane), use.Name)
	}
	return use
}
