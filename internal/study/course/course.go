// Package course holds the lessons that `mqsim play` and `mqsim learn` share.
//
// A lesson is a file in lessons/. Its stops name events, and its sentences name facts in braces (see facts.go), so it contains
// no result of its own. Lesson.Resolve fills both in from a run, and fails if the run does not show what the lesson says.
package course

import (
	"bytes"
	"embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Lesson is what is known of a lesson before its run. Its JSON does not give the answer away.
type Lesson struct {
	// ID, such as "lesson-3", is saved in links and in learners' progress.
	ID     string    `json:"id" yaml:"-"`
	Number int       `json:"number" yaml:"-"`
	Title  i18n.Text `json:"title"`
	// Cards are the IDs of the interview questions that the lesson answers.
	Cards    []string `json:"cards"`
	Scenario string   `json:"scenario"`
	Systems  []System `json:"systems"`
	// Files is the value for runner.Options.KeepFiles: the files of one Kafka partition, if the lesson reads them.
	Files    string    `json:"-"`
	Intro    i18n.Text `json:"intro"`
	Question i18n.Text `json:"question"`
	Choices  []Choice  `json:"choices"`
	Try      Try       `json:"try"`
	// Changed says that this is the Experiment of a lesson.
	Changed bool `json:"changed,omitempty" yaml:"-"`
	// Paths are the ways from a file to the network, for a stop that shows ShowCopies.
	Paths []Path `json:"paths,omitempty"`
	// Command shows more of the subject on the learner's own machine.
	Command string `json:"command,omitempty"`
	// Sources name the code and the manuals of the brokers on which the answer rests.
	Sources []string `json:"sources"`

	script script
}

// System is a system of the scenario, with the name that learners see.
type System struct {
	Name  string    `json:"name"`
	Label i18n.Text `json:"label"`
}

// Choice is a possible answer. Its JSON is that of its text.
type Choice struct {
	i18n.Text `yaml:",inline"`
	// If is the condition under which it is right.
	If string
}

// Path is the series of copies that takes bytes from one place to another.
type Path struct {
	Label  i18n.Text `json:"label"`
	Start  i18n.Text `json:"start"`
	Copies []Copy    `json:"copies"`
}

// Copy is one step of a Path.
type Copy struct {
	To   i18n.Text `json:"to"`
	By   string    `json:"by"`             // DMA or CPU
	User bool      `json:"user,omitempty"` // To is in user space
}

// script is the part of a lesson's file that needs a run.
type script struct {
	Views  []view
	Offset int64 // the offset to look up in Files
	Stops  []struct {
		At        anchor
		Show      Show
		Highlight []element
		Decides   bool // the lesson ends on its picture; by default the last stop does
		Cards     []string
		i18n.Text `yaml:",inline"`
	}
	// Opening is the picture of the question. A lesson about a rate or a duration has none, and opens and ends on its clusters.
	Opening *struct {
		At   anchor `yaml:",inline"`
		Show Show
	}
	Introduces []string // terms that the views of earlier lessons omit; see result.Selection
	Omits      []string // known terms that its own views omit, because they distract from its subject
	Figures    []struct {
		Metric    string // a fact that every system has
		i18n.Text `yaml:",inline"`
	}
	Verdict   i18n.Text
	Holds     []string // the conditions on which the sentences rest
	Interview i18n.Text
}

//go:embed lessons/*.yaml
var files embed.FS

const idPrefix = "lesson-"

// Lessons returns the course in order. Callers must not change it.
func Lessons() []*Lesson { return lessons() }

var lessons = sync.OnceValue(func() (all []*Lesson) {
	entries, _ := files.ReadDir("lessons") // it is embedded
	for i, entry := range entries {
		l, err := load("lessons/" + entry.Name())
		if err != nil {
			panic(fmt.Sprintf("course: %s: %v", entry.Name(), err))
		}
		l.Number, l.ID = i+1, idPrefix+strconv.Itoa(i+1)
		all = append(all, l)
	}
	return all
})

func load(name string) (*Lesson, error) {
	data, err := files.ReadFile(name)
	if err != nil {
		return nil, err
	}
	var file struct {
		Lesson Lesson `yaml:",inline"`
		Script script `yaml:",inline"`
	}
	decoder := yaml.NewDecoder(bytes.NewReader(data))
	decoder.KnownFields(true)
	if err := decoder.Decode(&file); err != nil {
		return nil, err
	}
	file.Lesson.script = file.Script
	return &file.Lesson, nil
}

// Find returns the lesson with a number or an ID, or nil.
func Find(name string) *Lesson {
	n, err := strconv.Atoi(strings.TrimPrefix(strings.ToLower(name), idPrefix))
	if err != nil || n < 1 || n > len(Lessons()) {
		return nil
	}
	return Lessons()[n-1]
}

// ForCard returns the lesson that answers an interview question, or nil.
func ForCard(id string) *Lesson {
	for _, l := range Lessons() {
		if slices.Contains(l.Cards, id) {
			return l
		}
	}
	return nil
}

// PictureFor returns the index of the stop whose picture a card shows, among the stops on some systems: the one that names the card,
// else the deciding one, else the last.
func (l *Lesson) PictureFor(card string, systems []string) (stop int, ok bool) {
	decided := false
	for i, s := range l.script.Stops {
		system := s.At.System
		if v := slices.IndexFunc(l.script.Views, func(v view) bool { return v.Name == s.At.View }); v >= 0 {
			system = l.script.Views[v].System
		}

		hasPicture := s.At.View != "" || s.Show != ""
		switch {
		case !hasPicture || !slices.Contains(systems, system):
		case slices.Contains(s.Cards, card):
			return i, true
		case !decided:
			stop, ok = i, true
			decided = s.Decides
		}
	}
	return stop, ok
}

// SystemNames returns the systems to run.
func (l *Lesson) SystemNames() (names []string) {
	for _, s := range l.Systems {
		names = append(names, s.Name)
	}
	return names
}

// Label returns the name that learners see for a system.
func (l *Lesson) Label(system string) i18n.Text {
	for _, s := range l.Systems {
		if s.Name == system {
			return s.Label
		}
	}
	return i18n.Raw(system)
}
