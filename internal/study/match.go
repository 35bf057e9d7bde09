package study

import (
	"regexp"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/study/search"
)

// Thresholds for the chance of a card.
const (
	// clearLead is how many times as likely as its rivals an answer must be. If they are closer, the user chooses.
	clearLead = 4
	// likelyChance is what the best card needs for the nearest ones to be offered.
	likelyChance = 0.1
	// relatedChance suffices for a card to be listed.
	relatedChance = 0.0005
)

const (
	// specific is the lowest weight of a term that identifies a subject. Lighter terms occur in most questions.
	specific = 3
	// likelyShare is how much of a question a card must mention to be offered.
	likelyShare = 0.5
	// verbatim is the similarity from which a question is one of the known phrasings.
	verbatim = 0.99
	// maxAnswers is the most cards that are shown for one question.
	maxAnswers = 3
	// maxClauses is the most parts into which a question is split.
	maxClauses = 6
)

// matches are the cards that are nearest to a question, best first.
type matches struct {
	cards []*Card
	// answers is how many of the first cards answer the question. It is 0 if no card has a clear lead.
	answers int
	// likely reports whether the cards are worth offering although none has a clear lead.
	likely bool
	// term is the entry of the glossary that the question asks for, or nil. It comes before the cards.
	term *Term
}

func (m matches) sure() bool { return m.answers > 0 }

// match returns what is nearest to a sentence: the term whose meaning it asks for, and the cards.
func match(sentence string) matches {
	m, t := matchCards(sentence), termIn(sentence)
	if t != nil {
		m = t.define(sentence, m)
		m.term = t
	}
	return m
}

// matchCards returns the cards that are nearest to a sentence. It has several answers if it has several parts or subjects.
// Only cards about the brokers that the sentence names are considered.
func matchCards(sentence string) matches {
	if c := Named(sentence); c != nil {
		return matches{cards: []*Card{c}, answers: 1}
	}
	q := newQuery(sentence, BrokersIn(sentence))
	ranked := q.rank()
	if len(ranked) == 0 || len(q.Question) == 0 || (q.Has("foreign") && !q.Has(messagingTerms...)) {
		return matches{}
	}
	var m matches
	best := ranked[0]
	if q.trusts(best) {
		m.cards = q.answers(sentence, ranked)
		m.answers = len(m.cards)
	}
	m.likely = !m.sure() && !q.Has("foreign") && best.chance >= likelyChance && best.best.InAny >= likelyShare
	if m.likely {
		m.cards = q.favourites(sentence, ranked)
	}
	for _, c := range ranked {
		if c.chance >= relatedChance {
			m.cards = sliceutil.AppendNew(m.cards, c.Card)
		}
	}
	return m
}

// answers returns the leaders of each question in the sentence, provided that the best card for the whole sentence is
// among them. Otherwise it returns the leaders of the whole sentence.
func (q query) answers(sentence string, ranked []candidate) []*Card {
	var cards []*Card
	parts := clauses(sentence)
	for i, part := range parts {
		if i < len(parts)-1 && !interrogative.MatchString(part) { // it sets the scene: "We run Kafka."
			continue
		}
		p := newQuery(part, q.brokers)
		if i > 0 && p.Weight() < specific { // it refers to another part: "And why?"
			continue
		}
		if own := p.rank(); len(own) > 0 && supports(own[0], ranked) {
			cards = sliceutil.AppendNew(cards, p.leaders(part, own)...)
		}
	}
	if !slices.Contains(cards, ranked[0].Card) {
		cards = q.leaders(sentence, ranked)
	}
	return cards[:min(maxAnswers, len(cards))]
}

// favourites returns the best card, and those for a second subject of the sentence or another reading of it.
func (q query) favourites(sentence string, ranked []candidate) []*Card {
	cards := []*Card{ranked[0].Card}
	if conjunction.MatchString(sentence) {
		cards = sliceutil.AppendNew(cards, secondSubject(ranked))
	}
	return sliceutil.AppendNew(cards, q.otherReading(ranked[0].Card))
}

// leaders returns the favourites if together they have a clear lead, and otherwise nil.
func (q query) leaders(sentence string, ranked []candidate) []*Card {
	best, cards := ranked[0], q.favourites(sentence, ranked)
	chance, runnerUp := 0.0, 0.0
	for _, c := range ranked {
		if slices.Contains(cards, c.Card) {
			chance += c.chance
		} else {
			runnerUp = max(runnerUp, c.chance)
		}
	}
	rivals := 1 - chance
	if best.keyed && best.rest.Weight() == 0 { // no word is left that could point to a card further down, or to none
		rivals = runnerUp
	}
	if chance < clearLead*rivals && best.best.Wording < verbatim {
		return nil
	}
	return cards
}

// trusts reports whether the question is about the subject of the best candidate at all.
func (q query) trusts(c candidate) bool {
	if q.otherField(c) || q.incidental(c) {
		return false
	}
	// Without a term of messaging, a single shared word is no match.
	return q.Has(messagingTerms...) || c.typical > 5 || (c.best.InAny > 0.7 && (c.typical > 4 || c.best.Meaning > 0.8))
}

// otherField reports whether the question seems to be about something other than messaging.
func (q query) otherField(c candidate) bool {
	if q.Has("foreign") {
		return true
	}
	if len(q.brokers) > 0 || q.Has("mq", "message") {
		return false
	}
	// A card that mentions another product does not answer every question about it. The cloud services are queues.
	if c.rest.Has(otherProducts...) || (q.Has("database", "container", "othertech", "redis") && c.typical < 4.5) {
		return true
	}
	if c.keyed && len(q.Question) == 1 { // a single term is looked up as in a glossary
		return false
	}
	uncovered := q.uncovered().Passages[0].Meaning
	return !q.Has("cloud") && (uncovered > 0.8 || (uncovered > 0.6 && !c.keyed && !q.Has(messagingTerms...)))
}

// incidental reports whether the candidate shares some words with the question, but not its subject.
func (q query) incidental(c candidate) bool {
	if q.UnknownWeight() > q.Weight()/5 && c.typical < 2.5 { // the subject is a word that no card has
		return true
	}
	return !c.keyed && c.best.Meaning < 0.5 && c.typical < 3.5
}

// first returns up to n of the best candidates.
func first(ranked []candidate, n int) []candidate { return ranked[:min(n, len(ranked))] }

// supports reports whether the whole question, ranked, bears out the answer to one of its parts.
func supports(c candidate, ranked []candidate) bool {
	return slices.ContainsFunc(first(ranked, 12), func(r candidate) bool { return r.Card == c.Card })
}

// clauseEnd matches where one question ends and another begins. Its group is the beginning of the next one.
var clauseEnd = regexp.MustCompile(`(?i)[?？;；。]|\. |,? and ((?:what|how|why|when|which|where|can|does|is) )|` +
	`(?:[,，]|以及)\s*(如何|怎么|怎样|为什么|有什么|有哪些|什么)`)

// interrogative matches what makes a clause a question.
var interrogative = regexp.MustCompile(`(?i)\b(what|why|how|explain|describe)\b|什么|如何|怎|哪|介绍|[?？]`)

// clauses returns the parts of a question that has several, or nil.
func clauses(sentence string) []string {
	var out []string
	start := 0
	add := func(end int) {
		if part := sentence[start:end]; len(search.Terms(part)) > 0 {
			out = append(out, part)
		}
	}
	for _, at := range clauseEnd.FindAllStringSubmatchIndex(sentence, maxClauses-1) {
		end, next := at[0], max(at[2], at[4])
		if next < 0 { // punctuation, which stays with its clause
			end, next = at[1], at[1]
		}
		add(end)
		start = next
	}
	add(len(sentence))
	if len(out) < 2 {
		return nil
	}
	return out
}

// secondSubject returns a card for a subject of the question that the first candidate leaves out, or nil.
func secondSubject(ranked []candidate) *Card {
	const least = specific*search.LaterShare - 0.01 // the subject may be in a later sentence
	best := ranked[0]
	open := slices.DeleteFunc(slices.Clone(best.rest), func(t search.Term) bool { return t.Weight < least })
	for _, c := range ranked[1:] {
		if c.key < least || c.key < best.key/2 {
			continue
		}
		for _, key := range subjects()[c.ID].keys {
			if _, _, ok := key.Match(best.rest); ok && open.Has(key.Terms()...) {
				return c.Card
			}
		}
	}
	return nil
}

// otherReading returns the card that the question may mean instead of the given one, or nil.
func (q query) otherReading(card *Card) *Card {
	for _, a := range ambiguities() {
		i := slices.Index(a.cards[:], card)
		if i < 0 || !q.allows(a.cards[1-i]) {
			continue
		}
		for _, key := range a.keys {
			if _, _, ok := key.Match(q.Question); ok {
				return a.cards[1-i]
			}
		}
	}
	return nil
}

// conjunction matches what joins two questions in one.
var conjunction = regexp.MustCompile(`(?i)\b(and|or)\b|[,/、，和与及或]|[?？].*[?？]`)
