package play

import (
	"slices"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/result"
)

// lessonRequest is what the page asks for when it opens a lesson or its experiment.
func lessonRequest(l *course.Lesson, experiment bool) *Request {
	r := &Request{V: Version, Lesson: l.ID, Scenario: l.Scenario, Systems: l.SystemNames()}
	if experiment {
		for _, s := range l.Try.Set {
			r.Edits = append(r.Edits, Edit{System: l.Try.System, Set: &Setting{Key: s.Key, Value: s.Value}, Alone: true})
		}
	}
	return r
}

// lessonOf returns the lesson whose full run a request asks for, or nil. A link to a lesson that has since changed
// thus opens as a plain scenario.
func lessonOf(r *Request) *course.Lesson {
	l := course.Find(r.Lesson)
	if l == nil || r.Preview || r.Advice || r.Only != "" || r.YAML != "" {
		return nil
	}
	if r.Scenario != l.Scenario || !slices.Equal(r.Systems, l.SystemNames()) {
		return nil
	}
	return l
}

// teach adds what a lesson says about its results. An error means that the lesson no longer holds.
func (a *Answer) teach(l *course.Lesson, edits []Edit, results []*result.Result) (err error) {
	suggested := func(e Edit, s course.Setting) bool {
		return e.System == l.Try.System && e.Set != nil && e.Set.Key == s.Key && e.Set.Value == s.Value
	}
	switch {
	case len(edits) == 0:
		a.Lesson, err = l.Resolve(results)
		for _, id := range l.Cards {
			a.Questions = append(a.Questions, study.Lookup(id).Text)
		}
	case slices.EqualFunc(edits, l.Try.Set, suggested):
		if a.Lesson, err = l.Experiment().Resolve(results); err == nil {
			a.Outcome = a.Lesson.Verdict
		}
		if slices.ContainsFunc(edits, func(e Edit) bool { return !e.Alone }) {
			err = nil // an earlier release's link may also change the control, and then plays without the lesson's sentences
		}
	}
	if a.Lesson != nil {
		l = a.Lesson.Lesson
	}
	// A change of the user may leave the run without the figure.
	if figures := l.Figures(results); len(figures) > 0 {
		a.Figure = &figures[0]
	}
	return err
}
