package practice

import (
	"slices"

	"github.com/mqsim/mqsim/internal/study"
)

// Request continues a round. The page keeps the progress and the round, so the engine has no state.
type Request struct {
	// Brokers are those to practise; none stands for all.
	Brokers  []string       `json:"brokers"`
	Today    string         `json:"today"`
	Progress study.Progress `json:"progress"`
	// Round is absent to begin a new one.
	Round study.Round `json:"round"`
	// Known is the learner's answer to the current item, if there is one.
	Known *bool `json:"known"`
}

// Step is the state after a request.
type Step struct {
	Progress study.Progress `json:"progress"`
	Round    study.Round    `json:"round"`
	// Card is the item to ask, with at most one follow-up; absent if the round is over. Again says that it has been missed before.
	Card  *Card `json:"card,omitempty"`
	Again bool  `json:"again,omitempty"`
	// Revisit are the misses of a round that is over.
	Revisit []*Card `json:"revisit,omitempty"`
	// Mastered is how many of all Total items will not be asked again.
	Mastered int `json:"mastered"`
	Total    int `json:"total"`
}

// Continue records an answer and returns what follows it. A round that has an item of another release or of other brokers is replaced.
func Continue(r Request) Step {
	items, byID := study.Items(r.Brokers...), map[string]study.Item{}
	for _, item := range items {
		byID[item.ID] = item
	}

	foreign := slices.ContainsFunc(r.Round.Items, func(id string) bool { return byID[id].ID == "" })
	if !r.Round.Valid() || foreign {
		r.Round = r.Progress.NextRound(items, r.Today)
	} else if r.Known != nil && !r.Round.Over() {
		r.Progress.Record(r.Round.Current(), *r.Known, r.Today)
		r.Round.Advance(*r.Known)
	}

	step := Step{Progress: r.Progress, Round: r.Round, Mastered: r.Progress.Mastered(items), Total: len(items)}
	if r.Round.Over() {
		for _, id := range r.Round.Misses() {
			step.Revisit = append(step.Revisit, newItem(byID[id], r.Brokers))
		}
		return step
	}
	step.Card = newItem(byID[r.Round.Current()], r.Brokers)
	_, step.Again = r.Progress.Known[step.Card.ID]
	return step
}

// newItem returns an item for a learner of these brokers.
func newItem(item study.Item, brokers []string) *Card {
	if item.Claim != nil {
		return newClaim(item.Claim)
	}

	only := ""
	if len(brokers) == 1 {
		only = brokers[0]
	}
	card := newCard(item.Card, only)
	card.FollowUps = nil
	if f, ok := item.Card.FirstFollowUp(brokers); ok {
		card.FollowUps = []FollowUp{{f.Question, f.Answer}}
	}
	return card
}
