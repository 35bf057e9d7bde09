package origin

import (
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/interval"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/sim"
)

// schedule finds the faults of a period. One incident can span thousands of repetitions of a fault, and have a reason for each.
// Its reasons all ask from its start on, so the schedule keeps what it has found for that start, and leaves out the repetitions.
type schedule struct {
	windows *interval.Tree[faults.Window, sim.Time]

	from, to sim.Time        // the period that found covers
	found    []faults.Window // in the order of their start
	seen     map[repetition]bool
}

// repetition is what makes a window the same as an earlier one.
type repetition struct {
	name, hosts string
	recent      bool // it began with the period or later; see suspect
}

// newSchedule takes windows in the order of their start.
func newSchedule(windows []faults.Window) *schedule {
	return &schedule{windows: interval.NewTree(windows, func(w faults.Window) (sim.Time, sim.Time) { return w.From, w.To })}
}

// inForce returns the windows that clients can have felt at some time of a period, without their repetitions.
func (s *schedule) inForce(from, to sim.Time) []faults.Window {
	earliest, latest := from-sample.Reaction, to+sample.Resolution
	switch {
	case s.seen == nil || from != s.from:
		s.from, s.to = from, to
		s.found, s.seen = nil, map[repetition]bool{}
		s.add(earliest, latest)
	case to > s.to:
		s.add(max(earliest, s.to+sample.Resolution), latest)
		s.to = to
	}
	return sliceutil.Filter(s.found, func(w faults.Window) bool { return w.From <= latest })
}

func (s *schedule) add(from, to sim.Time) {
	for _, w := range s.windows.Touching(from, to) {
		felt := w.From >= 0 && (w.TookHold || w.Operation)
		key := repetition{w.Name, strings.Join(hostsOf(w), " "), w.From >= s.from-sample.Reaction}
		if felt && !s.seen[key] {
			s.seen[key] = true
			s.found = append(s.found, w)
		}
	}
}
