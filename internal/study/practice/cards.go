// Package practice gives the page the study material as JSON: the cards, the steps of a round of practice, and the answer to a question.
// Package study decides what is asked and answered, as it does for mqsim learn and mqsim explain.
package practice

import (
	"slices"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/internal/study/syllabus"
	"github.com/mqsim/mqsim/result"
)

// Card is an interview question or a claim, with its answer and the evidence for it.
type Card struct {
	ID      string      `json:"id"`
	Text    result.Text `json:"text"`
	Brokers []string    `json:"brokers"`
	// Subject is the heading under which a question is listed.
	Subject result.Text `json:"subject,omitzero"`
	// Answer is in paragraphs. An interview takes the first Spoken of them, and Summary is the first sentence.
	Answer    []result.Text `json:"answer"`
	Spoken    int           `json:"spoken"`
	Summary   result.Text   `json:"summary"`
	FollowUps []FollowUp    `json:"followUps,omitempty"`
	// Asked are the follow-ups that fit a user's question better than Text does.
	Asked []FollowUp `json:"asked,omitempty"`
	// Claim is set if Text is a claim, which is true or false.
	Claim *Claim `json:"claim,omitempty"`

	// Scenario is the library scenario that shows the answer, and Drawn says that its diagram does. Systems are those that must be on the screen.
	Scenario string   `json:"scenario,omitempty"`
	Drawn    bool     `json:"drawn,omitempty"`
	Systems  []string `json:"systems,omitempty"`
	Sources  []string `json:"sources,omitempty"`
	// Lesson is the ID of the lesson that teaches the answer, and Picture the index of the stop that shows it.
	Lesson     string      `json:"lesson,omitempty"`
	Picture    int         `json:"picture"`
	Prediction *Prediction `json:"prediction,omitempty"`
}

// FollowUp is a question that an interviewer asks next.
type FollowUp struct {
	Question result.Text `json:"question"`
	Answer   result.Text `json:"answer"`
}

// Claim asks whether a claim is true.
type Claim struct {
	Title   result.Text   `json:"title"`
	Choices []result.Text `json:"choices"`
	Right   int           `json:"right"` // an index into Choices
}

// Prediction describes one system of a card's scenario and asks what will happen.
type Prediction struct {
	Text    result.Text   `json:"text"`
	Choices []result.Text `json:"choices"`
	Right   int           `json:"right"` // an index into Choices
	System  string        `json:"system"`
	Systems []string      `json:"systems"`
}

// NewPrediction returns a prediction as the page gets it.
func NewPrediction(p study.Prediction) *Prediction {
	return &Prediction{Text: p.Text, Choices: p.Choices, Right: p.Right, System: p.System, Systems: p.Systems}
}

// Cards returns the questions about one broker, or all for "", by subject, and within a subject in the order in which to learn them.
func Cards(broker string) (out []*Card) {
	path := study.Path(broker)
	for subject, ids := range syllabus.Questions {
		for _, c := range path {
			if slices.Contains(ids, c.ID) {
				card := newCard(c, broker)
				card.Subject = subject.Text()
				out = append(out, card)
			}
		}
	}
	return out
}

// newCard returns what a card says about the chosen brokers. No broker, or "", stands for all.
func newCard(c *study.Card, brokers ...string) *Card {
	only := ""
	if len(brokers) == 1 {
		only = brokers[0]
	}
	run := c.Run(brokers...)
	card := &Card{
		ID: c.ID, Text: c.Text, Brokers: c.BrokersAmong(),
		Answer: c.Paragraphs(brokers...), Spoken: 1, Summary: c.Summary(), FollowUps: newFollowUps(c.FollowUps(only)),
		Scenario: run.Scenario, Systems: run.Systems, Drawn: run.Scenario != "" && c.Drawn() != "", Sources: c.Sources,
	}
	if c.HasParagraphOn(only) {
		card.Spoken++
	}
	if p, ok := c.Prediction(brokers...); ok {
		card.Prediction = NewPrediction(p)
	}
	if l, stop := c.Lesson(brokers...); l != nil {
		card.Lesson, card.Picture = l.ID, stop
	}
	return card
}

func newFollowUps(all []study.FollowUp) (out []FollowUp) {
	for _, f := range all {
		out = append(out, FollowUp{f.Question, f.Answer})
	}
	return out
}

// newClaim returns a question about a claim, with the claim's evidence.
func newClaim(c *study.Claim, quiz study.QuizItem) *Card {
	card := &Card{
		ID: quiz.ID, Text: quiz.Text, Brokers: []string{c.Model}, Answer: []result.Text{quiz.Why}, Spoken: 1, Summary: quiz.Why,
		Claim: &Claim{Title: quiz.Title, Choices: quiz.Choices, Right: quiz.Right},
	}
	if systems := c.Systems(); systems != nil {
		card.Scenario = c.Shown.Scenario
		card.Drawn = true
		card.Systems = systems
	}
	if l := course.Find(c.Lesson); l != nil {
		card.Lesson = l.ID
	}
	return card
}
