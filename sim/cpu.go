package sim

import (
	"cmp"
	"iter"
)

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

// CoreTime is how long work takes now on a core of its own.
func (h *Host) CoreTime(cost Time) Time { return h.atSpeed(h.WouldTake(cost)) }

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
