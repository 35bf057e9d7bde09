package practice

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/study"
)

// State is all that is remembered of a learner: in the file of package learnstate, or by the browser of a static site.
type State struct {
	study.Progress
	// Finished has the lessons and scenarios that were played to their end on the page. The terminal records a lesson as an answer.
	Finished []string `json:"finished,omitempty"`
	// Rounds has a round for each choice of brokers, the most recently opened first.
	Rounds []Round `json:"rounds,omitempty"`
	// Preferences are those of the page, such as its language and theme.
	Preferences map[string]string `json:"preferences,omitempty"`
}

// Round is a round of practice for a choice of brokers.
type Round struct {
	// Brokers is empty for all.
	Brokers []string `json:"brokers,omitempty"`
	// Day is that on which it began, or of its last answer.
	Day string `json:"day"`
	study.Round
}

// answeredAt returns the item at a position, from 1, if it has been answered, and else "".
func (r Round) answeredAt(position int) string {
	if position < 1 || position > min(r.Done, len(r.Items)) {
		return ""
	}
	return r.Items[position-1]
}

// Answer records an answer. It counts in each round that has yet to ask the item, wherever the item was asked.
func (s *State) Answer(id string, known bool, today string) {
	s.Record(id, known, today)
	for i := range s.Rounds {
		if r := &s.Rounds[i]; r.Valid() && r.Answer(id, known) {
			r.Day = today
		}
	}
}

// HasFinished reports whether a lesson was finished, on the page or in the terminal.
func (s *State) HasFinished(lesson string) bool {
	_, answered := s.Known[lesson]
	return answered || slices.Contains(s.Finished, lesson)
}

// Change is what the page remembers apart from answers.
type Change struct {
	// Finished are added, and Preferences replace those with the same names.
	Finished    []string          `json:"finished"`
	Preferences map[string]string `json:"preferences"`
	// Browser is what a browser has stored.
	Browser *State `json:"browser"`
}

// Apply makes the change. Applying it twice is the same as applying it once.
func (c Change) Apply(s *State) {
	if c.Browser != nil {
		s.merge(c.Browser)
	}
	s.finish(c.Finished)
	s.Preferences = union(s.Preferences, c.Preferences)
}

func (s *State) finish(names []string) {
	s.Finished = sliceutil.SortedSet(slices.Concat(s.Finished, names))
}

// merge adds another state. Where both have a value, that of s stays, unless the other has a later miss or a later round.
// What s has mastered stays so: it no longer has the day of the miss to compare with.
func (s *State) merge(other *State) {
	s.finish(other.Finished)
	s.Preferences = union(other.Preferences, s.Preferences)
	for id, day := range other.Missed {
		if day > s.Missed[id] && !s.hasMastered(id) {
			s.Record(id, false, day)
			s.Known[id] = other.Known[id]
		}
	}
	s.Known = union(other.Known, s.Known)

	for _, r := range other.Rounds {
		r.Items = slices.Clone(r.Items) // answers reorder them
		i := s.roundIndex(r.Brokers)
		if i < 0 {
			s.Rounds = append(s.Rounds, r)
		} else if r.Day > s.Rounds[i].Day {
			s.Rounds[i] = r
		}
	}
	s.skipMastered()
}

func (s *State) hasMastered(id string) bool { return s.Known[id] && s.Missed[id] == "" }

// skipMastered counts the mastered items of each round as answered. A round from one side of a merge lacks the answers of the other.
func (s *State) skipMastered() {
	for i := range s.Rounds {
		r := &s.Rounds[i]
		for _, id := range slices.Clone(r.Items) {
			if r.Valid() && s.hasMastered(id) {
				r.Answer(id, true)
			}
		}
	}
}

// union returns the entries of both maps. Where both have a key, the second decides.
func union[V any](first, second map[string]V) map[string]V {
	all := map[string]V{}
	maps.Copy(all, first)
	maps.Copy(all, second)
	return all
}

// roundIndex returns the index of the round for some brokers, or -1.
func (s *State) roundIndex(brokers []string) int {
	return slices.IndexFunc(s.Rounds, func(r Round) bool { return slices.Equal(r.Brokers, brokers) })
}
