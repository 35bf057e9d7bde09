package cli

import (
	"fmt"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// wholeCourse is the argument of learn that goes through all lessons.
const wholeCourse = "course"

// namesLessons reports whether an argument of learn means the course or one of its lessons, rather than a card.
func namesLessons(arg string) bool {
	arg = strings.ToLower(arg)
	return arg == wholeCourse || strings.HasPrefix(arg, "lesson") || (arg != "" && strings.Trim(arg, "0123456789") == "")
}

// takeLessons teaches one lesson, or all that the learner has not finished.
func (l *lesson) takeLessons(arg string) error {
	if l.broker != "" {
		return usage("--broker selects interview questions and cannot be combined with a lesson")
	}
	if c := course.Find(arg); c != nil {
		return l.teach(c)
	}
	if !strings.EqualFold(arg, wholeCourse) {
		return usage("there is no lesson %q; choose a number from 1 to %d, or 'mqsim learn course' for all", arg, len(course.Lessons()))
	}
	state := l.update()
	var unfinished []*course.Lesson
	for _, c := range course.Lessons() {
		mark := "x"
		if !state.HasFinished(c.ID) {
			mark, unfinished = " ", append(unfinished, c)
		}
		_, _ = fmt.Fprintf(l.out, "[%s] %2d  %s\n", mark, c.Number, c.Title.In(l.lang.value))
	}
	_, _ = fmt.Fprintln(l.out)
	for _, c := range unfinished {
		if err := l.pause(); err != nil {
			return err
		}
		if err := l.teach(c); err != nil {
			return err
		}
	}
	l.prose("", l.say("That is the whole course. 'mqsim learn 3' repeats a lesson, and 'mqsim learn' goes on to the interview questions."))
	return nil
}

func (l *lesson) pause() error {
	_, err := l.typed(l.say("Press Enter to continue, q to quit:"))
	return err
}

// teach goes through a lesson and its experiment, and ends with the answer for an interview.
func (l *lesson) teach(c *course.Lesson) error {
	results, err := l.runLesson(c, c.SystemNames(), nil)
	if err != nil {
		return err
	}
	r, err := c.Resolve(results)
	if err != nil {
		return err
	}
	l.paragraph(l.say("Lesson %d of %d: %s", c.Number, len(course.Lessons()), c.Title))
	right, err := l.askAndPlay(r)
	if err != nil {
		return err
	}
	if err := l.pause(); err != nil { // the experiment's picture would push the verdict off the screen
		return err
	}
	if err := l.experiment(c.Experiment(), results); err != nil {
		return err
	}
	if _, err := l.typed(l.say("How would you explain this in an interview? Press Enter to compare:")); err != nil {
		return err
	}
	l.remember(c.ID, right)
	l.printSummary(r)
	return nil
}

// askAndPlay asks a lesson's question, lets the run answer it stop by stop, and reports whether the learner was right.
func (l *lesson) askAndPlay(r *course.Resolved) (right bool, err error) {
	question := study.Prediction{Text: r.Question, Right: r.Right}
	for _, choice := range r.Choices {
		question.Choices = append(question.Choices, choice.Text)
	}
	if r.Opening != nil {
		l.illustrate(r, *r.Opening)
	}
	l.paragraph(r.Intro.In(l.lang.value))
	chosen, err := l.ask(question)
	if err != nil {
		return false, err
	}
	for i := range r.Stops {
		l.printStop(r, i)
		if err := l.pause(); err != nil {
			return false, err
		}
	}
	l.printFigures(r)
	l.prose("", r.Question.In(l.lang.value))
	if chosen >= 0 {
		l.prose("", l.say("You chose %d) %s", chosen+1, question.Choices[chosen]))
	}
	right = l.reveal(question, chosen)
	l.paragraph(r.Verdict.In(l.lang.value))
	return right, nil
}

func (l *lesson) runLesson(c *course.Lesson, systems, sets []string) ([]*result.Result, error) {
	s, problems, err := l.open(target{name: c.Scenario}, sets)
	if err != nil {
		return nil, err
	}
	if len(problems) > 0 {
		return nil, problems
	}
	f, err := l.Run(l.ctx, runner.Options{Scenarios: []*scenarios.Scenario{s}, Systems: systems, Picture: true, KeepFiles: c.Files, Follow: c.Follow})
	if err != nil {
		return nil, err
	}
	return f.Results, nil
}

// experiment runs the system that an experiment changes, and plays it beside the lesson's results of the others.
func (l *lesson) experiment(e *course.Lesson, unchanged []*result.Result) error {
	changed, err := l.runLesson(e, []string{e.Try.System}, e.Try.Sets())
	if err != nil {
		return err
	}
	r, err := e.Resolve(append(changed, unchanged...))
	if err != nil {
		return err
	}
	_, err = l.askAndPlay(r)
	return err
}

// printStop prints the text of a stop last, so that it is on the screen with the prompt.
func (l *lesson) printStop(r *course.Resolved, i int) {
	stop := r.Stops[i]
	if l.in == nil && i == 0 { // no prompt has set the choices apart
		_, _ = fmt.Fprintln(l.out)
	}
	l.illustrate(r, stop)
	l.prose("", l.say("[%d/%d] %s, at %s s", i+1, len(r.Stops), r.Label(stop.System), stop.T.Fixed(1)))
	l.prose("  ", stop.Text.In(l.lang.value))
	_, _ = fmt.Fprintln(l.out)
}

func (l *lesson) printFigures(r *course.Resolved) {
	t := layout.Table{Columns: []layout.Column{{}}}
	for _, s := range r.Systems {
		t.Columns = append(t.Columns, layout.Column{Title: s.Label.In(l.lang.value), Right: true})
	}
	for _, f := range r.Figures {
		row := []string{f.Label.In(l.lang.value)}
		for _, v := range f.Values {
			row = append(row, v.Text.In(l.lang.value))
		}
		t.Rows = append(t.Rows, layout.Row(row...))
	}
	l.printTable(t)
}

func (l *lesson) printSummary(r *course.Resolved) {
	l.prose("", l.say("In an interview:"))
	l.prose("  ", r.Interview.In(l.lang.value))
	_, _ = fmt.Fprintln(l.out)
	l.paragraph(l.say("Sources: %s", strings.Join(r.Sources, "; ")))
	if r.Command != "" {
		l.prose("", l.say("See it on your own machine:"))
		for command := range strings.SplitSeq(r.Command, " && ") {
			_, _ = fmt.Fprintln(l.out, "  "+command) // unwrapped, so that it can be pasted
		}
	}
	l.prose("", l.say("Watch it in the browser: mqsim play %d", r.Number))
	l.prose("", l.say("Related questions, for 'mqsim explain ID':"))
	for _, id := range r.Cards {
		l.prose("  ", id+" "+study.Lookup(id).Text.In(l.lang.value))
	}
	if r.Number < len(course.Lessons()) {
		l.prose("", l.say("Next lesson: mqsim learn %d", r.Number+1))
	}
	_, _ = fmt.Fprintln(l.out)
}
