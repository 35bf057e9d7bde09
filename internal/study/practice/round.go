package practice

import (
	"slices"

	"github.com/mqsim/mqsim/internal/study"
)

// Request continues the round for a choice of brokers.
type Request struct {
	// Brokers are those to practise; none stands for all.
	Brokers []string `json:"brokers"`
	Today   string   `json:"today"`
	// Item is the ID of the item that the learner has answered, if any, and Known says whether they knew it.
	Item  string `json:"item"`
	Known bool   `json:"known"`
	// At is the position, from 1, at which the round asked Item. With it, an answer counts once, even if two tabs or two attempts send it.
	At int `json:"at"`
	// Next begins a new round if the present one is over. So does a new day, unless Resume says that the learner is still looking at the old one.
	Next   bool `json:"next"`
	Resume bool `json:"resume"`
}

// Apply records the answer, and puts the round to continue first. An unfinished round goes on, also on a later day,
// unless it has an item of another release.
func (r Request) Apply(s *State) {
	items := study.Items(r.Brokers...)
	isForeign := func(id string) bool { return study.FindItem(items, id).ID == "" }
	if !isForeign(r.Item) && !r.isRepeated(s) {
		s.Answer(r.Item, r.Known, r.Today)
	}

	var round Round
	if i := s.roundIndex(r.Brokers); i >= 0 {
		round = s.Rounds[i]
		s.Rounds = slices.Delete(s.Rounds, i, i+1)
	}
	usable := round.Valid() && !slices.ContainsFunc(round.Items, isForeign)
	wantsNext := r.Next || (round.Day != r.Today && !r.Resume)
	if !usable || (wantsNext && round.Over()) {
		round = Round{r.Brokers, r.Today, s.NextRound(items, r.Today)}
	}
	s.Rounds = slices.Insert(s.Rounds, 0, round)
}

// isRepeated reports whether the round already has the request's answer. A miss that counted twice would use up the item's second attempt.
func (r Request) isRepeated(s *State) bool {
	i := s.roundIndex(r.Brokers)
	return i >= 0 && r.Item != "" && s.Rounds[i].answeredAt(r.At) == r.Item
}

// Step is what the page shows after a request.
type Step struct {
	// State has the round that is shown as its first.
	State State `json:"state"`
	// Card is the item to ask, with at most one follow-up; absent if the round is over. Again says that it has been missed before.
	Card  *Card `json:"card,omitempty"`
	Again bool  `json:"again,omitempty"`
	// LastClaim is the item that was answered last, if it is a claim. The page shows the verdict on it before Card.
	LastClaim *Card `json:"lastClaim,omitempty"`
	// Revisit are the misses of a round that is over.
	Revisit []*Card `json:"revisit,omitempty"`
	// Mastered is how many of all Total items will not be asked again.
	Mastered int `json:"mastered"`
	Total    int `json:"total"`
}

// Continue applies a request to a state that the caller stores, and returns what follows.
func Continue(s State, r Request) Step {
	r.Apply(&s)
	return NewStep(s)
}

// NewStep returns the step of a state to which a Request has just been applied.
func NewStep(s State) Step {
	round := s.Rounds[0]
	items := study.Items(round.Brokers...)
	step := Step{State: s, Mastered: s.Mastered(items), Total: len(items)}
	if last := study.FindItem(items, round.answeredAt(round.Done)); last.Claim != nil {
		step.LastClaim = newItem(last, round.Brokers)
	}
	if round.Over() {
		for _, id := range round.Misses() {
			step.Revisit = append(step.Revisit, newItem(study.FindItem(items, id), round.Brokers))
		}
		return step
	}
	step.Card = newItem(study.FindItem(items, round.Current()), round.Brokers)
	_, step.Again = s.Known[step.Card.ID]
	return step
}

// newItem returns an item for a learner of these brokers.
func newItem(item study.Item, brokers []string) *Card {
	if item.Claim != nil {
		return newClaim(item.Claim, item.Claim.Practice())
	}

	card := newCard(item.Card, brokers...)
	card.FollowUps = nil
	if f, ok := item.Card.FirstFollowUp(brokers); ok {
		card.FollowUps = []FollowUp{{f.Question, f.Answer}}
	}
	return card
}
