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
	// Lesson is the ID of the lesson that teaches the answer.
	Lesson     string      `json:"lesson,omitempty"`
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

// Cards returns the questions by subject, and within a subject in the order in which to learn them.
func Cards() (out []*Card) {
	path := study.Path("")
	for subject, ids := range syllabus.Questions {
		for _, c := range path {
			if slices.Contains(ids, c.ID) {
				card := newCard(c, "")
				card.Subject = subject.Text()
				out = append(out, card)
			}
		}
	}
	return out
}

// newCard returns what a card says about one broker, or about all if broker is "".
func newCard(c *study.Card, broker string) *Card {
	card := &Card{
		ID: c.ID, Text: c.Text, Brokers: slices.DeleteFunc(slices.Clone(study.Brokers), func(b string) bool { return !c.Covers(b) }),
		Answer: c.Paragraphs(broker), Spoken: 1, Summary: c.Summary(), FollowUps: newFollowUps(c.FollowUps(broker)),
		Scenario: c.Scenario, Drawn: c.Drawn() != "", Sources: c.Sources,
	}
	if c.HasParagraphOn(broker) {
		card.Spoken++
	}
	if p, ok := c.Prediction(broker); ok {
		card.Prediction, card.Systems = NewPrediction(p), p.Systems
	}
	if l := course.ForCard(c.ID); l != nil {
		card.Lesson = l.ID
	}
	return card
}

func newFollowUps(all []study.FollowUp) (out []FollowUp) {
	for _, f := range all {
		out = append(out, FollowUp{f.Question, f.Answer})
	}
	return out
}

func newClaim(c *study.Claim) *Card {
	quiz := c.Quiz()
	card := &Card{
		ID: quiz.ID, Text: c.Text, Brokers: []string{c.Model}, Answer: []result.Text{quiz.Why}, Spoken: 1, Summary: quiz.Why,
		Claim: &Claim{Title: quiz.Title, Choices: quiz.Choices, Right: quiz.Right},
	}
	if c.Shown.System != "" { // otherwise the evidence is a rejected setting, or no run shows the claim
		card.Scenario, card.Drawn, card.Systems = c.Shown.Scenario, true, []string{c.Shown.System}
	}
	if l := course.Find(c.Lesson); l != nil {
		card.Lesson = l.ID
	}
	return card
}
