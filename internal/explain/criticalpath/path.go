package criticalpath

import (
	"slices"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

// End says which kind of event ends a stretch of a critical path.
type End uint8

// The ends of stretches. The zero value is any other one, which proves nothing about a cause.
const (
	Recovery  End = iota + 1 // a fault is lifted
	Start                    // a server has started
	Deadline                 // a timeout expires
	Interval                 // a back-off or a period is over; when it began is only an estimate
	Intervene                // another fault or an operator changes the situation
	Stop                     // a server has shut down
)

// Stretch is a part of the critical path of an outage.
type Stretch struct {
	result.Part
	End End
	// Subjects are the hosts of a fault, the one that starts, or the one for which a deadline has waited.
	Subjects []string
	// Worded says that Text is more specific than "until the client retried".
	Worded bool
	// At is when a timer of Record.Expired expired, on the world's clock.
	At sim.Time
}

// Path returns the stretches of an outage that have a known End, in order of time. origin is t = 0 of the result.
func (r *Record) Path(o Outage, origin sim.Time) (path []Stretch) {
	legs := r.walk(&o)
	slices.Reverse(legs)
	for _, p := range r.parts(legs, &o, nil, origin) {
		if p.end != 0 {
			p.From = max(p.From, result.Seconds(int64(p.since-origin)))
			path = append(path, Stretch{Part: p.Part, End: p.end, Subjects: p.subjects, Worded: !p.wait.Text.IsZero() || p.wait.Name == ""})
		}
	}
	return path
}

// Timers returns the settings of all waits that programs report.
func (r *Record) Timers() []string { return r.timers }

// Expired returns the timers that expired within a period, on a critical path or not. They have no period and no text.
func (r *Record) Expired(from, to sim.Time) (timers []Stretch) {
	for _, c := range within(r.expired, cueTime, from, to+1) {
		if c.Why != "" {
			t := Stretch{Part: result.Part{Host: c.Host.Name, Setting: r.waits[c.Why].Setting}, End: Interval, At: c.At}
			if c.Kind == sim.Waited {
				t.End, t.Subjects = Deadline, []string{c.Part}
			}
			timers = append(timers, t)
		}
	}
	return timers
}
