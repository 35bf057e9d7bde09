package course

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Try is a change of one system's settings that the learner is invited to make. Its Text asks what the change does, and
// Lesson.Experiment answers that.
type Try struct {
	Text   i18n.Text `json:"text"`
	System string    `json:"system"`
	Set    []Setting `json:"set"`
	// Label replaces that of the system, where the change would make it untrue.
	Label   i18n.Text `json:"-"`
	Choices []Choice  `json:"-"`

	script `json:"-" yaml:",inline"`
}

// Setting is a key, as --set takes it after the name of a system, and its value.
type Setting struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// Sets returns the change as arguments of --set. They also change the systems that are like Try.System, so run only that one.
func (t *Try) Sets() (sets []string) {
	for _, s := range t.Set {
		sets = append(sets, t.System+"."+s.Key+"="+s.Value)
	}
	return sets
}

// Experiment returns the lesson's Try as a lesson of its own, with an ID such as "lesson-3-try". Its results are those of the
// changed system, and those of the others as they were.
func (l *Lesson) Experiment() *Lesson {
	e, try := *l, &l.Try
	e.ID, e.Changed = l.ID+"-try", true
	e.Intro, e.Question, e.Choices = i18n.T("Try it: the same run again, with a different configuration."), try.Text, try.Choices
	e.script.Stops, e.script.Figures, e.script.Verdict, e.script.Holds = try.Stops, try.Figures, try.Verdict, try.Holds
	e.Systems = slices.Clone(l.Systems)
	for i, s := range e.Systems {
		if s.Name == try.System && !try.Label.IsZero() {
			e.Systems[i].Label = try.Label
		}
	}
	return &e
}
