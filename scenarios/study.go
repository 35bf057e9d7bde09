//go:build !js

package scenarios

// This file keeps the study material available under the names that it had when it was part of this package.

import (
	"strings"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/result"
)

type (
	// Question is an interview question. Scenario.Teaches holds the IDs of questions.
	Question = study.Question
	// Figure is a metric of a library run that an answer quotes.
	Figure = study.Figure
	// Claim is a statement of study notes with its verdict.
	Claim = study.Claim
	// Verdict says whether a claim is true.
	Verdict = study.Verdict
	// Evidence names the expectation of a library scenario that supports a verdict.
	Evidence = study.Evidence
	// Concept is a term with the question that explains it and the command that shows it.
	Concept = study.Concept
	// ErrorText is an error message of a broker or client with its meaning.
	ErrorText = study.ErrorText
)

// The verdicts on claims.
const (
	Holds    = study.Holds
	OnlyIf   = study.OnlyIf
	Outdated = study.Outdated
	Wrong    = study.Wrong
	NotShown = study.NotShown
)

// Questions returns all interview questions: K for Kafka, R for RocketMQ, B for RabbitMQ, M for all three.
func Questions() []Question { return study.Questions() }

// Answer is the answer to a question.
type Answer struct {
	Text result.Text
	// Next is the ID of the question that interviewers ask next.
	Next string
	// Scenario is the library scenario that shows the answer, if there is one.
	Scenario string
}

// AnswerTo returns the answer to the question with the ID.
//
// Deprecated: Use Explain.
func AnswerTo(id string) (a Answer, ok bool) {
	c := study.Lookup(id)
	if c == nil {
		return Answer{}, false
	}
	return Answer{Text: c.Answer(""), Next: c.Next, Scenario: c.Scenario}, true
}

// Path returns the questions in the order of mqsim learn.
//
// Deprecated: Use mqsim learn --export.
func Path() []Question {
	var out []Question
	for _, c := range study.Path("") {
		out = append(out, c.Question)
	}
	return out
}

// Figures returns the figures that the answers quote, each once.
//
// Deprecated: Run the scenario and read its metrics.
func Figures() []Figure { return study.Figures() }

// FiguresOf returns the figures that the answer to a question quotes.
//
// Deprecated: Run the scenario and read its metrics.
func FiguresOf(id string) []Figure {
	if c := study.Lookup(id); c != nil {
		return c.Figures()
	}
	return nil
}

// Claims returns the claims of study notes, by broker.
//
// Deprecated: Use mqsim list --claims.
func Claims() []Claim { return study.Claims() }

// Concepts returns the terms that a command shows, by broker.
//
// Deprecated: See docs/glossary.md.
func Concepts() []Concept { return study.Concepts() }

// Notes returns the text of docs/notes.md.
//
// Deprecated: Use mqsim list --claims --markdown.
func Notes() string { return study.Notes() }

// Ask returns up to four questions that match an English or Chinese sentence, best first, or none if no question
// answers it.
//
// Deprecated: Use mqsim explain.
func Ask(sentence string) []Question { return study.Ask(sentence) }

// Misspelt reports whether an English word occurs in no question.
//
// Deprecated: Use the hint that Explain returns.
func Misspelt(word string) bool { return study.Misspelt(word) }

// Found is an entry that may answer a sentence.
type Found struct {
	// ID is the ID of a question, "error NUMBER", "word NAME" or "term NAME".
	ID string
	// Title says what the entry is about.
	Title result.Text
	// Also says that the entry answers a second subject of the sentence.
	Also bool
	// Likely says that the entry is worth reading although the search is not sure of it.
	Likely bool
}

// Search returns the three terms, questions, error messages or settings that are nearest to an English or Chinese sentence.
// If sure is true, the first one answers it.
func Search(sentence string) (near []Found, sure bool) {
	all, sure := study.Search(sentence, tables())
	for _, f := range all {
		near = append(near, Found(f))
	}
	return near, sure
}

// Asked reports whether the word alone is a known way to ask the question.
func (f Found) Asked(word string) bool { return study.Asked(f.ID, word) }

// Key returns what to type to see the entry: the ID of a question, or a command.
func (f Found) Key() string {
	switch kind, name, _ := strings.Cut(f.ID, " "); kind {
	case "error":
		return `mqsim explain "` + f.Title.En + `"`
	case "term":
		return `mqsim explain "what is ` + name + `"`
	case "word":
		return "mqsim explain " + name
	}
	return f.ID
}

// Text returns the entry in "en" or "zh".
func (f Found) Text(lang string) string {
	if strings.HasPrefix(f.ID, "term ") {
		return f.Title.In(lang)
	}
	if number, ok := strings.CutPrefix(f.ID, "error "); ok {
		if e, ok := study.ErrorAt(number); ok {
			return e.Text(lang)
		}
	}
	text, _, _ := Explain(strings.TrimPrefix(f.ID, "word "), lang)
	return strings.TrimSuffix(text, "\n")
}
