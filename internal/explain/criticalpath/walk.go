package criticalpath

import (
	"slices"
	"sort"

	"github.com/mqsim/mqsim/sim"
)

// leg is a stretch of the way from a success back to the fault.
type leg struct {
	from, to sim.Time
	why      reason
	host     *sim.Host
	step     uint32   // at the end
	cue      *sim.Cue // what the program that acted at the end had waited for, if it said so
}

// reason is what a leg was spent on.
type reason uint8

const (
	working reason = iota // a message was on its way, or somebody worked
	asking                // all was ready, and nobody had asked since
	waiting               // somebody had to be taken for dead or late
	broken                // until a fault was lifted
	struck                // until another fault changed the situation
	ordered               // until an operator did something
	lost                  // the way ends here: nobody knows what was before
)

// walk goes from the end of an outage back to its beginning and gives the legs, the last one first. The way leads from each step to the one that
// put it on the clock, with two exceptions.
//
// A request that comes again and again fails until somebody learns what makes it succeed. So where the way would lead past a moment
// at which one of the hosts that it has passed learnt something about the partition, it goes on there: until then nothing
// could succeed, and from then on the only thing missing was that somebody asked. That holds for timers alone: a message on its
// way or a machine that boots could not have been sooner.
//
// A program that takes another for dead says since when that has been silent. The way goes on at the beginning of the silence.
func (r *Record) walk(o *Outage) []leg {
	from := o.From
	var legs []leg
	var passed []visit
	for here := o.End; ; {
		s := r.w.Step(here)
		if s.At <= from {
			return legs
		}
		h := r.w.HostOf(s.Node)
		passed = visited(passed, h, s.At)
		if r.event(here, "fault-end") != nil {
			return append(legs, leg{from: from, to: s.At, step: here, why: broken})
		}
		cue, deadline := r.waited(here)
		if deadline {
			since, next := cue.From, uint32(0)
			if e := r.firstFailure(cue.Part, cue.From, s.At); e != nil {
				since, next = e.At, e.Step
			}
			if n := r.freed(cue, since); n.step != 0 {
				since, next = n.at, n.step
			}
			legs = append(legs, leg{from: max(from, since), to: s.At, step: here, why: waiting, host: h, cue: cue})
			if since <= from {
				return legs
			}
			if by := r.w.Step(s.By); next == 0 && by.At == since && r.w.HostOf(by.Node) == h {
				next = s.By // it began to wait there
			} else if next == 0 {
				next = r.before(here, h, from, since)
			} else if r.host(next) == nil && r.event(next, "fault-end") == nil {
				return append(legs, leg{from: from, to: since, step: next, why: struck})
			}
			here, passed = next, nil
			continue
		}
		if r.event(here, "operation-start") != nil {
			return append(legs, leg{from: from, to: s.At, step: here, why: ordered})
		}
		outside := s.By == 0 && h != nil && !h.Spec.Server // an outside client asked, and nobody knows why just then
		if s.By == 0 && r.event(here, "fault-start") != nil {
			return append(legs, leg{from: from, to: s.At, step: here, why: struck})
		}
		if s.By == 0 && !outside {
			return append(legs, leg{from: from, to: s.At, step: here, why: lost, host: h})
		}
		by := r.w.Step(s.By)
		if n := len(legs); cue == nil && n > 0 && legs[n-1].host == h && legs[n-1].to-legs[n-1].from < sim.Millisecond {
			cue = legs[n-1].cue // the timer handed its work on
		}
		if n, ok := r.lastStateChange(passed, o, max(by.At, from)); ok && (outside || optional(s.Kind, h)) {
			if n.at < s.At {
				legs = append(legs, leg{from: n.at, to: s.At, step: here, why: asking, host: h, cue: cue})
			} else {
				legs = since(legs, n.at)
			}
			here, passed = n.step, nil
			continue
		}
		if outside {
			return append(legs, leg{from: from, to: s.At, step: here, why: lost, host: h})
		}
		legs = append(legs, leg{from: max(from, by.At), to: s.At, step: here, host: h, cue: cue})
		here = s.By
	}
}

// visit is when the way first met a host: what that had learnt by then counted.
type visit struct {
	host *sim.Host
	at   sim.Time
}

func visited(list []visit, h *sim.Host, at sim.Time) []visit {
	if h == nil {
		return list
	}
	if i := slices.IndexFunc(list, func(v visit) bool { return v.host == h }); i >= 0 {
		list[i].at = at
		return list
	}
	return append(list, visit{h, at})
}

// since leaves of the legs what was after an instant: a request was on its way already when the one that got it learnt something.
func since(legs []leg, at sim.Time) []leg {
	for len(legs) > 0 && legs[len(legs)-1].to <= at {
		legs = legs[:len(legs)-1]
	}
	if n := len(legs); n > 0 {
		legs[n-1].from = at
	}
	return legs
}

// optional says whether what a host (nil: the network) waited for was a timer, and not work or a message on its way.
func optional(kind uint16, h *sim.Host) bool {
	if h == nil {
		return kind == sim.StepDial || kind == sim.StepResend
	}
	return kind < sim.StepMachine
}

// firstFailure returns the first crash, pause or fault on host in [from, to), or nil.
func (r *Record) firstFailure(host string, from, to sim.Time) *sim.DomainEvent {
	if list := within(r.failures[host], func(e **sim.DomainEvent) sim.Time { return (*e).At }, from, to); len(list) > 0 {
		return list[0]
	}
	return nil
}

// freed is the end of the last fault behind an instant that had kept a program from hearing whom it then took for late, or that one from
// answering when he is asked again.
func (r *Record) freed(deadline *sim.Cue, from sim.Time) (last stateChange) {
	hosts := []*sim.Host{deadline.Host}
	if r.waits[deadline.Why].Again {
		hosts = append(hosts, r.w.HostNamed(deadline.Part))
	}
	for _, h := range hosts {
		for _, n := range r.stateChangesOf(h, from, deadline.At+1) {
			if n.at > last.at && r.event(n.step, "fault-end") != nil {
				last = n
			}
		}
	}
	return last
}

// event is a domain event of a kind that happened in a step, nil if none did.
func (r *Record) event(step uint32, kind string) *sim.DomainEvent {
	for _, e := range r.events[step] {
		if e.Kind == kind {
			return e
		}
	}
	return nil
}

// waited is what the program of a step had waited for, and whether that was a deadline. Of several deadlines the one counts whose
// silence began last.
func (r *Record) waited(step uint32) (cue *sim.Cue, deadline bool) {
	for _, c := range r.cues[step] {
		if cue == nil || c.Kind > cue.Kind || (c.Kind == cue.Kind && c.From > cue.From) {
			cue = c
		}
	}
	return cue, cue != nil && cue.Kind == sim.Waited
}

// before is the last step of a host that precedes another step and is not later than an instant. The search ends with
// any step that is not later than from, as the walk does.
func (r *Record) before(step uint32, h *sim.Host, from, at sim.Time) uint32 {
	step = uint32(sort.Search(int(step), func(i int) bool { return r.w.Step(uint32(i)).At > at }))
	for step = max(step, 1) - 1; step > 0; step-- {
		if s := r.w.Step(step); s.At <= from || r.w.HostOf(s.Node) == h {
			break
		}
	}
	return step
}
