package reasons

import (
	"sort"

	"github.com/mqsim/mqsim/internal/evidence/blocker"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/sim"
)

// A sample may find two independent blockers. Only the rest of the run shows which of them decides.

// noteConcurrent records the blocker that holds besides the one that a sample has reported for a key.
func (s *Sampler) noteConcurrent(k key, b blocker.Blocker, now sim.Time) {
	if current := s.concurrent.current(k, s.last); current != nil && current.Blocker == b {
		current.to = now
	} else {
		s.concurrent[k] = append(s.concurrent[k], span{Blocker: b, from: s.last, to: now})
	}
}

// settleConcurrent decides between the blockers that held at the same time. If either would have ended the wait, it
// is the one whose timer fired. If both had to end, the one that ended first decided nothing, and if they end
// together, neither decides alone.
func (s *Sampler) settleConcurrent() {
	for k, list := range s.concurrent { //mqsim:unordered each changes its own key
		spans := s.log[k]
		for _, other := range list {
			during := within(spans, other.from+Interval, other.to)
			if len(during) == 0 {
				continue
			}
			s.joinConditions(during, other)
			switch last := &during[len(during)-1]; {
			case last.Kind == blocker.FailedReplica && other.Kind == last.Kind && other.Host == last.Host:
				if s.happens(last.to-resolution, last.to+resolution, func(e *sim.DomainEvent) bool { return e.Kind == "follower-lagged" && e.Text == other.Host }) {
					last.Blocker = other.Blocker
				}
			case s.at(k, last.to) == other.Blocker && last.to <= other.to+resolution:
				whole := within(spans, last.to, last.to+1)[0].to - other.from
				for i := range during {
					switch x := &during[i]; {
					case x.from < other.from-2*resolution: // it had been the only blocker before
					case x.length() < whole/3:
						x.Blocker = other.Blocker
					default:
						x.Blocker = withoutSetting(x.Blocker)
						x.Outlasted = true
					}
				}
			case last.to > other.to+sim.Second:
				if before := within(spans, during[0].from-1, during[0].from); len(before) > 0 && before[0].Blocker == other.Blocker {
					before[0].Blocker = withoutSetting(other.Blocker)
				}
			}
		}
	}
}

// joinConditions adds a condition to those spans that end with it, if a setting that is no timer causes each of the two.
func (s *Sampler) joinConditions(spans []span, other span) {
	condition := func(x span) bool { return x.Setting != "" && s.timerOf(x.Blocker) == 0 }
	for i, x := range spans {
		if condition(x) && condition(other) && x.Setting != other.Setting && max(x.to-other.to, other.to-x.to) <= sim.Second &&
			other.overlap(x.from, x.to) > max(2*sim.Second, x.length()/4*3) {
			spans[i].Text, spans[i].Core = i18n.Textf("%s; at the same time, %s", x.Text, other.Text), i18n.Text{}
		}
	}
}

func withoutSetting(b blocker.Blocker) blocker.Blocker {
	b.Setting, b.Value, b.Quirk = "", "", ""
	return b
}

// happens reports whether a matching event or notice lies within a period.
func (s *Sampler) happens(from, to sim.Time, match func(*sim.DomainEvent) bool) bool {
	for _, events := range [][]sim.DomainEvent{s.World.Trace.Events, s.World.Trace.Notices} {
		i := sort.Search(len(events), func(i int) bool { return events[i].At-s.Origin >= from })
		for ; i < len(events) && events[i].At-s.Origin <= to; i++ {
			if match(&events[i]) {
				return true
			}
		}
	}
	return false
}
