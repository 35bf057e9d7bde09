package chaos

import (
	"slices"
	"time"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/serve"
)

// catchUp is about how long a server that has booted needs to rejoin, and the cluster to see that it is in sync.
const catchUp = 3 * time.Second

// recovery estimates the time from the end of a fault until the next one with after=recovery can start.
func (c *Campaign) recovery(command serve.Command) time.Duration {
	switch kind := faults.KindOf(command.Do); {
	case kind.CutsPower && !kind.WipesDisk: // a wiped machine boots too, but counting that would change the schedules of a campaign
		return c.g.osBoot + c.g.boot + catchUp
	case kind.EndsProcess:
		return c.g.boot + catchUp
	}
	return catchUp
}

// latest returns the last time at which a fault can start and still meet the application at work.
func (c *Campaign) latest(command serve.Command) time.Duration {
	end := c.g.To
	if p, ok := c.usage.Requests[command.Request()]; ok {
		end = min(end, time.Duration(p.Last))
	}
	return end - end/10 // runs differ a little, and traffic should follow the fault
}

// fit makes all faults of a schedule start before the application finishes. Faults with after=recovery take turns, so
// each is shortened as far as the later ones need it. ok is false if even short faults take too long.
func (c *Campaign) fit(s Schedule) (fitted Schedule, ok bool) {
	s = slices.Clone(s)
	for i, f := range s {
		s[i].At = min(f.At, c.latest(f.Command)).Truncate(time.Millisecond)
	}
	var turns []*Fault
	for i, f := range s.sorted() {
		if f.Command.With["after"] != "" {
			turns = append(turns, &s[i])
		}
	}
	// Backwards: when each has to start, if all that follow are short.
	deadlines := make([]time.Duration, len(turns))
	for i, f := range slices.Backward(turns) {
		deadlines[i] = c.latest(f.Command)
		if i+1 < len(turns) {
			deadlines[i] = min(deadlines[i], deadlines[i+1]-c.recovery(f.Command)-min(f.Duration, c.short))
		}
	}
	var free time.Duration // when the cluster has recovered from the previous fault
	for i, f := range turns {
		start := max(f.At, free)
		if start > deadlines[i] {
			return nil, false
		}
		if i+1 < len(turns) {
			f.Duration = min(f.Duration, (deadlines[i+1] - c.recovery(f.Command) - start).Truncate(time.Millisecond))
		}
		free = start + f.Duration + c.recovery(f.Command)
	}
	return s, true
}

// fill returns a schedule of n of the candidates that fit together. If many in a row do not, it has fewer.
func (c *Campaign) fill(n int, candidate func() Schedule) (s Schedule) {
	const patience = 20
	var chosen Schedule
	for misses := 0; n > 0 && misses < patience; {
		more := append(slices.Clone(chosen), c.bounded(candidate())...)
		if fitted, ok := c.fit(more); ok {
			s, chosen, n, misses = fitted, more, n-1, 0
		} else {
			misses++
		}
	}
	return s
}
