package practice

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/result"
)

// Reply is what mqsim explain says to a question.
type Reply struct {
	// Answers are the entries that answer it. There are none unless explain is sure.
	Answers []*Card `json:"answers,omitempty"`
	// Closest are the cards among which the user chooses if explain is not sure.
	Closest []*Card `json:"closest,omitempty"`
	// Related are only listed.
	Related []*Card `json:"related,omitempty"`
}

// Explain answers a question in English or Chinese, about the chosen broker unless that is "".
func Explain(question, broker string) Reply {
	question, broker = study.About(question, broker)
	found := study.ReplyTo(question)
	entries := func(list []study.Found) (out []*Card) {
		for _, f := range list {
			out = append(out, newEntry(f, question, broker))
		}
		return out
	}

	reply := Reply{Answers: entries(found.Answers), Closest: entries(found.Closest), Related: entries(found.Related)}
	if found.Claim != nil {
		reply.Answers = []*Card{newClaim(found.Claim, found.Claim.Quiz())}
	}
	return reply
}

// newEntry returns a card as it answers the question, or an error message, a term or a setting in the form of a card.
func newEntry(f study.Found, question, broker string) *Card {
	if c := study.Lookup(f.ID); c != nil {
		card := newCard(c, broker)
		before, _ := c.FollowUpsFor(question)
		card.Asked = newFollowUps(before)
		card.FollowUps = slices.DeleteFunc(card.FollowUps, func(f FollowUp) bool { return slices.Contains(card.Asked, f) })
		return card
	}

	if e, ok := study.ErrorAt(strings.TrimPrefix(f.ID, "error ")); ok {
		return &Card{Text: f.Title, Answer: []result.Text{e.Means}, Spoken: 1, Scenario: e.Run}
	}
	return &Card{Text: f.Title} // the title of a term or a setting has its meaning
}
