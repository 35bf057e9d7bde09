package study

import (
	"slices"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/result"
)

// FollowUp is a narrow question on a card's subject, with a short answer.
type FollowUp struct {
	Question, Answer result.Text
	// broker is the only broker to which the answer applies, or "" for all those of the card.
	broker string
	// asks are other ways to ask the question.
	asks []string
}

// followUps holds the follow-ups by the ID of their card.
var followUps = sync.OnceValue(func() map[string][]FollowUp {
	out := map[string][]FollowUp{}
	for _, r := range parseRecords(followUpText) {
		f := FollowUp{r.text("question"), r.text("answer"), r.value("broker"), nil}
		if asked := r.value("asked"); asked != "" {
			f.asks = strings.Split(asked, " | ")
		}
		out[r.value("card")] = append(out[r.value("card")], f)
	}
	return out
})

// Text returns the question and, on the next line, the answer.
func (f FollowUp) Text() result.Text { return joinText([]result.Text{f.Question, f.Answer}, "\n") }

// FollowUps returns the card's follow-ups that apply to the broker, or all of them for "".
func (c *Card) FollowUps(broker string) []FollowUp {
	return slices.DeleteFunc(slices.Clone(followUps()[c.ID]), func(f FollowUp) bool {
		return broker != "" && f.broker != "" && f.broker != broker
	})
}

// Thresholds for the closeness of a follow-up.
const (
	// followUpFloor is the least closeness of a follow-up that is shown.
	followUpFloor = 0.45
	// A follow-up is shown first if it matches the query better than the main question by followUpLead, and not at all if worse by followUpSlack.
	followUpLead, followUpSlack = 0.04, 0.04
)

// FollowUpsFor returns the follow-ups that a sentence asks for. Those in before fit it better than the card's own
// question does, and those in after about as well.
func (c *Card) FollowUpsFor(sentence string) (before, after []FollowUp) {
	all, brokers := followUps()[c.ID], BrokersIn(sentence)
	var shown []int
	for _, part := range append([]string{sentence}, clauses(sentence)...) {
		q := newQuery(part, brokers)
		passages := q.hits[slices.Index(Cards(), c)].Passages
		own, best, most := closeness(passages[0]), -1, followUpFloor
		for i, f := range all {
			if score := closeness(passages[i+1]); score > most && q.allowsFollowUp(f) {
				best, most = i, score
			}
		}
		switch {
		case best < 0 || slices.Contains(shown, best) || len(shown) == 2:
		case most > own+followUpLead:
			before, shown = append(before, all[best]), append(shown, best)
		case most > own-followUpSlack:
			after, shown = append(after, all[best]), append(shown, best)
		}
	}
	return before, after
}

// FirstFollowUp returns the card's first follow-up that applies to one of the brokers, or to any if there are none.
// If it has no such one, the next card stands in, with its direct reply.
func (c *Card) FirstFollowUp(brokers []string) (FollowUp, bool) {
	if len(brokers) == 0 {
		brokers = Brokers
	}
	for _, f := range followUps()[c.ID] {
		if f.broker == "" || slices.Contains(brokers, f.broker) {
			return f, true
		}
	}
	next := Lookup(c.Next)
	return FollowUp{Question: next.Text, Answer: next.Summary()}, slices.ContainsFunc(brokers, next.Covers)
}
