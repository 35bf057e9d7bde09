package study

import (
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// Prediction describes a setup and asks what will happen.
type Prediction struct {
	Text    result.Text
	Choices []result.Text
	// Right is the index of the choice that the run confirms.
	Right int
	// System is the system of the card's scenario that has this setup.
	System string
	// Systems are all that the prediction compares, and Metrics those that decide it.
	Systems, Metrics []string
}

// Prediction returns the card's prediction, unless it has none or its setup is about other brokers than the chosen ones.
func (c *Card) Prediction(brokers ...string) (p Prediction, ok bool) {
	p.Text = c.fields.text("predict")
	for _, m := range figureName.FindAllStringSubmatch(c.fields.value("check"), -1) {
		p.Systems, p.Metrics = sliceutil.AppendNew(p.Systems, m[2]), sliceutil.AppendNew(p.Metrics, m[3])
	}
	if p.Text.En == "" || len(c.chosenSystems(c.Scenario, p.Systems, brokers)) == 0 {
		return Prediction{}, false
	}

	p.System = p.Systems[0]
	choices := c.fields.text("choices")
	zh := strings.Split(choices.Zh, " | ")
	for i, en := range strings.Split(choices.En, " | ") {
		en, right := strings.CutPrefix(en, "*")
		if right {
			p.Right = i
		}
		p.Choices = append(p.Choices, result.Text{En: en, Zh: zh[i]})
	}
	return p, true
}

// PredictionFor returns the first card of the learning path whose prediction the library scenario answers, or nil.
func PredictionFor(scenario string) (*Card, Prediction) {
	for _, c := range Path("") {
		if p, ok := c.Prediction(""); ok && c.Scenario == scenario {
			return c, p
		}
	}
	return nil, Prediction{}
}

// QuizItem is a prediction or a true-or-false claim.
type QuizItem struct {
	// ID is the item's key in a learner's saved progress. A claim's key contains its English text.
	ID         string
	Title, Why result.Text
	Prediction
}

// Quiz returns the predictions and claims about one broker, or about all of them.
func Quiz(broker string) []QuizItem {
	var out []QuizItem
	for _, c := range Path(broker) {
		if p, ok := c.Prediction(broker); ok {
			out = append(out, QuizItem{c.ID, c.Text, c.Answer(broker), p})
		}
	}
	for _, c := range Claims() {
		if broker == "" || c.Model == broker {
			out = append(out, c.Practice())
		}
	}
	return out
}

// ID returns the claim's key in a learner's saved progress.
func (c *Claim) ID() string { return "claim " + c.Text.En }

// Practice returns the question that rounds and quizzes ask about the claim. It has the claim's ID, also if it asks the correction.
func (c *Claim) Practice() QuizItem {
	if c.correction.En == "" {
		return c.Quiz()
	}
	corrected := Claim{Model: c.Model, Text: c.correction, Verdict: Holds, Note: c.reason}
	item := corrected.Quiz()
	item.ID = c.ID()
	return item
}

// Quiz returns the claim as a true-or-false question.
func (c *Claim) Quiz() QuizItem {
	p := Prediction{Text: c.Text, Choices: []result.Text{i18n.T("True"), i18n.T("False, or not always true")}}
	if c.Verdict != Holds && c.Verdict != NotShown {
		p.Right = 1
	}
	title := i18n.Textf("True or false (%s)?", brokerNames[c.Model])
	return QuizItem{c.ID(), title, result.Text{En: c.Line("en"), Zh: c.Line("zh")}, p}
}
