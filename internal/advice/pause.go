package advice

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// This file checks what a shorter failure detector costs: a pause that was harmless now causes a failover, and the broker
// that resumes may still act as the leader.

// failoverTime is how long a pause outlasts its detection, so that another broker has taken over when it ends.
const failoverTime = 2 * sim.Second

// guardAgainstPause returns a verified mitigation as it is, unless a pause newly loses messages with it. It is then returned
// with its companion if that prevents the loss, and otherwise without pairs.
func (s *search) guardAgainstPause(m models.Cure, runs pairs, problem outcome) (models.Cure, pairs) {
	if !s.addsLossInPause(m) {
		return m, runs
	}
	if m.Companion == nil || len(m.Companion.Set) == 0 {
		return m, nil
	}

	both := m.Plus(*m.Companion)
	runs = s.verify(both, problem)
	if runs == nil || s.addsLossInPause(both) {
		return m, nil
	}
	return both, runs
}

// addsLossInPause reports whether a pause that just outlasts a timeout which a mitigation shortens loses messages with the
// mitigation on some seed, and on none without it.
func (s *search) addsLossInPause(m models.Cure) bool {
	loses := func(set []string, detection sim.Time) bool {
		for i := range uint64(screeningSeeds) {
			if s.LosesInPause(set, detection+failoverTime, s.Result.Seed+i) {
				return true
			}
		}
		return false
	}

	return slices.ContainsFunc(m.Detections, func(detection sim.Time) bool { return loses(m.Set, detection) && !loses(nil, detection) })
}
