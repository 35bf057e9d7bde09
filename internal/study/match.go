package study

import (
	"regexp"
	"slices"

	"github.com/mqsim/mqsim/internal/study/search"
)

// Thresholds for the chance of a card.
const (
	// sureChance suffices for the cards that are shown together to count as the answer.
	sureChance = 0.4
	// partChance suffices for a card to answer one part of a question.
	partChance = 0.5
	// likelyChance suffices for a card to be shown: beside a better one, or alone with a warning.
	likelyChance = 0.1
	// relatedChance suffices for a card to be listed.
	relatedChance = 0.0005
)

const (
	// specific is the weight from which a term or key names a subject, rather than a word of most questions.
	specific = 3
	// likelyShare is how much of a question a card must mention to be shown although it is in doubt.
	likelyShare = 0.5
	// maxAnswers is the most cards that are shown for one question.
	maxAnswers = 3
	// maxClauses is the most parts into which a question is split.
	maxClauses = 6
)

// matches are the cards that are nearest to a question, best first.
type matches struct {
	cards []*Card
	// answers is how many of the first cards to show, and sure reports whether they are likely to answer the question.
	answers int
	sure    bool
}

func (m *matches) add(c *Card) {
	if c != nil && m.answers < maxAnswers && !slices.Contains(m.cards, c) {
		m.cards, m.answers = append(m.cards, c), m.answers+1
	}
}

// match returns the cards that are nearest to a sentence. It has several answers if it has several parts or subjects, or
// is ambiguous. Only cards about the brokers that the sentence names are considered.
func match(sentence string) matches {
	q := newQuery(sentence, BrokersIn(sentence))
	ranked := q.rank()
	if len(ranked) == 0 || len(q.Question) == 0 || q.Has("foreign") && !q.Has(messagingTerms...) {
		return matches{}
	}
	m := q.answers(sentence, ranked)
	if !m.sure && (q.Has("foreign") || ranked[0].best.InAny < likelyShare) {
		m = matches{}
	}
	for _, c := range first(ranked, 4) {
		if c.chance >= relatedChance && !slices.Contains(m.cards, c.Card) {
			m.cards = append(m.cards, c.Card)
		}
	}
	return m
}

// answers chooses the cards to show: one for each part of the sentence, and the best ones for the whole of it.
func (q query) answers(sentence string, ranked []candidate) (m matches) {
	for i, part := range clauses(sentence) {
		p := newQuery(part, q.brokers)
		// A part without a subject of its own refers to another ("and why?") or sets the scene ("we run Kafka.").
		if p.Weight() < specific && (i > 0 || !interrogative.MatchString(part)) {
			continue
		}
		if best := p.rank(); len(best) > 0 && best[0].chance > partChance && supports(best[0], ranked) {
			m.add(best[0].Card)
			m.sure = true
		}
	}
	for i, c := range first(ranked, 2) {
		if c.chance >= likelyChance && (i == 0 || m.answers < 2) {
			m.add(c.Card)
			if i == 0 && m.answers == 1 && conjunction.MatchString(sentence) {
				m.add(secondSubject(ranked))
			}
			m.add(q.otherReading(c.Card))
		}
	}
	chance := 0.0
	for _, c := range ranked {
		if slices.Contains(m.cards, c.Card) {
			chance += c.chance
		}
	}
	m.sure = m.answers > 0 && q.trusts(ranked[0], m.sure || chance >= sureChance)
	return m
}

// trusts reports whether the best candidate counts as the answer, given whether its chance suffices.
func (q query) trusts(c candidate, likely bool) bool {
	switch {
	case q.otherField(c), q.incidental(c):
		return false
	case !q.Has(messagingTerms...): // a single shared word is no match
		return likely && (c.typical > 5 || c.best.InAny > 0.7 && (c.typical > 4 || c.best.Meaning > 0.8))
	}
	return likely || c.keyed && c.rest.Weight() == 0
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
	if c.rest.Has(otherProducts...) || q.Has("database", "container", "othertech", "redis") && c.typical < 4.5 {
		return true
	}
	if c.keyed && len(q.Question) == 1 { // a single term is looked up as in a glossary
		return false
	}
	uncovered := q.uncovered().Passages[0].Meaning
	return !q.Has("cloud") && (uncovered > 0.8 || uncovered > 0.6 && !c.keyed && !q.Has(messagingTerms...))
}

// incidental reports whether the candidate shares some words with the question, but not its subject.
func (q query) incidental(c candidate) bool {
	if q.UnknownWeight() > q.Weight()/5 && c.typical < 2.5 { // the subject is a word that no card has
		return true
	}
	return !c.keyed && (c.best.Meaning < 0.5 && c.typical < 3.5 || !q.Has(messagingTerms...) && c.chance < 0.55)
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

// interrogative matches a word that makes a clause a question.
var interrogative = regexp.MustCompile(`(?i)\b(what|why|how|explain|describe)\b|什么|如何|怎|哪|介绍`)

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
		add(at[0])
		if start = max(at[2], at[4]); start < 0 {
			start = at[1]
		}
	}
	if add(len(sentence)); len(out) < 2 {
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
