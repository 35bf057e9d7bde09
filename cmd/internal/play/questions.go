package play

// This file keeps the exported form of the interview questions. The page itself uses package practice.

import (
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/result"
)

// Question is an interview question of mqsim learn, with its answer.
type Question struct {
	ID      string        `json:"id"`
	Text    result.Text   `json:"text"`
	Brokers []string      `json:"brokers"`
	Answer  []result.Text `json:"answer"` // in paragraphs
	// Subject is the heading under which it is listed, and Summary the first sentence of Answer.
	Subject result.Text `json:"subject"`
	Summary result.Text `json:"summary"`
	// Scenario is the library scenario that shows the answer; a question without one has Sources.
	Scenario string   `json:"scenario,omitempty"`
	Sources  []string `json:"sources,omitempty"`
	// Drawn says that the diagram of Scenario shows what the question is about.
	Drawn bool `json:"drawn,omitempty"`
	// Lesson is the ID of the lesson that teaches it; absent if none does.
	Lesson string `json:"lesson,omitempty"`
	// Prediction is offered after the answer; absent if there is none.
	Prediction *Prediction `json:"prediction,omitempty"`
}

// Prediction describes one system of a question's scenario and asks what will happen.
type Prediction struct {
	Text    result.Text   `json:"text"`
	Choices []result.Text `json:"choices"`
	Right   int           `json:"right"` // an index into Choices
	System  string        `json:"system"`
	// Systems are all whose runs the answer compares.
	Systems []string `json:"systems"`
}

// Questions returns the questions by subject, and within a subject in the order in which to learn them.
func Questions() (out []Question) {
	for _, c := range practice.Cards("") {
		out = append(out, Question{
			ID: c.ID, Text: c.Text, Brokers: c.Brokers, Answer: c.Answer, Subject: c.Subject, Summary: c.Summary,
			Scenario: c.Scenario, Sources: c.Sources, Drawn: c.Drawn, Lesson: c.Lesson, Prediction: (*Prediction)(c.Prediction),
		})
	}
	return out
}

// maxMatches is the most questions that Search returns.
const maxMatches = 8

// Search returns the IDs of the questions that match keywords or a sentence, in the order of mqsim explain.
func Search(query string) []string {
	cards, _ := study.Nearest(query, maxMatches)
	ids := []string{}
	for _, c := range cards {
		ids = append(ids, c.ID)
	}
	return ids
}
