package report

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/internal/explain/summary"
)

// maxLessonLines is how many lines of a terminal report a lesson may take.
const maxLessonLines = 4

// lesson is what a library scenario teaches; "" if --set or --vary may have changed that.
func (t *table) lesson() string {
	if !t.s.Library {
		return ""
	}
	return t.ownLesson()
}

// ownLesson is the lesson of any scenario. It was written for one seed, and says so if another one loses more.
func (t *table) ownLesson() string {
	text := t.in(t.s.Lesson)
	switch {
	case text == "" || len(t.f.Set) > 0 || t.f.Vary != nil:
		return ""
	case slices.ContainsFunc(t.s.systems, (*system).losesOnlyWithOtherSeeds):
		return t.say("With seed %d: %s", t.s.seeds[0], text)
	}
	return text
}

// sentenceEnd matches the end of a sentence in either language.
var sentenceEnd = regexp.MustCompile(`[.?!]\s|[\x{3002}\x{ff1f}\x{ff01}]`)

// printLesson prints as many whole sentences of the lesson as fit into maxLessonLines, and the command that has the rest.
func (t *table) printLesson() {
	lesson := strings.TrimSpace(t.lesson())
	if lesson == "" {
		return
	}
	const indent = 2
	label, rest := t.say(labelLesson)+" ", unbroken("mqsim show "+t.s.Name)
	texts := []string{lesson}
	for _, end := range slices.Backward(sentenceEnd.FindAllStringIndex(lesson, -1)) {
		texts = append(texts, t.say("%s More: %s", strings.TrimSpace(lesson[:end[1]]), rest))
	}
	fits := func(text string) bool {
		return len(layout.Wrap(unbroken(label)+keepUnits(text), max(t.width, Options{}.columns())-indent)) <= maxLessonLines
	}
	text := rest
	if i := slices.IndexFunc(texts, fits); i >= 0 {
		text = texts[i]
	}
	wrapped := layout.Wrap(unbroken(label)+keepUnits(text), t.width-indent)
	t.line(t.st.paint(faint, label), strings.TrimPrefix(wrapped[0], label))
	for _, line := range wrapped[1:] {
		t.line(strings.Repeat(" ", indent), line)
	}
}

// printSeeAlso prints the command that runs the recommended scenario, and its title if that fits beside it.
func (t *table) printSeeAlso() {
	next := t.s.SeeAlso
	if next.Name == "" {
		return
	}

	command, title := " mqsim run "+shell.Word(next.Name), "  # "+t.in(next.Title)
	if layout.Columns(t.say(labelSeeAlso)+command+title) > t.width {
		title = ""
	}
	t.line(t.st.paint(faint, t.say(labelSeeAlso)), command, t.st.paint(faint, title))
}

// losesOnlyWithOtherSeeds reports whether the scenario's own seed lacks the largest loss of a system.
func (y *system) losesOnlyWithOtherSeeds() bool {
	if len(y.otherSeeds()) == 0 {
		return false
	}
	_, _, isNew := summary.DescribeLoss(summary.System{Chosen: y.runs[0], Runs: y.everySeed})
	return isNew
}
