package study

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/study/search"
)

// query is a sentence that has been prepared for matching.
type query struct {
	search.Question
	// brokers are those that the question names.
	brokers []string
	// hits holds a hit for each entry of the index.
	hits []search.Hit
}

// newQuery prepares a question about the brokers, or one part of it.
func newQuery(sentence string, brokers []string) query {
	extra := slices.Clone(brokers)
	for _, implied := range impliedTerms {
		if implied.name.MatchString(sentence) && (len(brokers) == 0 || brokers[0] == "kafka") {
			extra = append(extra, implied.term)
		}
	}
	return query{index().Parse(sentence, extra...), brokers, index().Find(sentence, extra...)}
}

// allows reports whether the card covers every broker that the question names.
func (q query) allows(c *Card) bool {
	return !slices.ContainsFunc(q.brokers, func(b string) bool { return !c.Covers(b) })
}

func (q query) allowsFollowUp(f FollowUp) bool {
	return f.broker == "" || slices.Contains(q.brokers, f.broker)
}

// closeness sums up a match as a number between 0 and 1, to compare the passages of one card.
func closeness(m search.Match) float64 {
	return 0.25*m.Wording + 0.35*m.Meaning + 0.1*m.Title + 0.3*m.InText
}

// candidate is a card with the evidence that it answers a question.
type candidate struct {
	*Card
	// keyed reports whether one of the card's keys fits, and key is the weight of the best one.
	keyed bool
	key   float64
	// rest holds the terms of the question that the card's subject lacks.
	rest search.Question
	// own is the match of the card's own question, and best that of its closest passage, which may be a follow-up.
	own, best search.Match
	typical   float64
	// chance is the estimated probability that the card is the best answer.
	chance float64
}

// candidate returns the evidence for a card, unless the card has too little in common with the question.
func (q query) candidate(card *Card, hit search.Hit) (candidate, bool) {
	c := candidate{Card: card, own: hit.Passages[0], best: hit.Passages[0], typical: hit.Typical}
	for i, f := range followUps()[card.ID] {
		if m := hit.Passages[i+1]; q.allowsFollowUp(f) && closeness(m) > closeness(c.best) {
			c.best = m
		}
	}
	if c.typical < 1 && closeness(c.best) < 0.2 {
		return c, false
	}
	s, others := subjects()[card.ID], q.Question
	for _, key := range s.keys {
		if weight, rest, ok := key.Match(q.Question); ok && (!c.keyed || weight > c.key) {
			c.keyed, c.key, others = true, weight, rest
		}
	}
	c.rest = others.Without(s.about)
	return c, true
}

// signal is a piece of evidence with its weight in the log odds. The weights were fitted by multinomial logistic
// regression to model-labelled questions: testdata/asked.txt, about 1,900 from public lists, and phrasings that were
// left out of the index.
type signal struct{ weight, value float64 }

func logOdds(signals []signal) float64 {
	sum := 0.0
	for _, s := range signals {
		sum += s.weight * s.value
	}
	return sum
}

func flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// signals returns the evidence that the candidate answers the question.
func (q query) signals(c candidate) []signal {
	weight, general := q.Weight()+1, len(c.brokers) == len(Brokers)
	return []signal{
		// The keys, and how much of the question they leave open.
		{0.74, flag(c.keyed)},
		{0.44, flag(c.keyed && c.rest.Weight() == 0)},
		{2.69, c.key / weight},
		{-1.80, c.rest.Weight() / weight},
		{-1.48, math.Sqrt(c.rest.Weight())},
		{1.40, math.Sqrt(c.rest.Weight()) * c.best.InAny},
		{-2.40, flag(c.rest.Has(otherProducts...))},
		{0.18, math.Log(weight)},
		// The known phrasings. A card with many of them resembles any question.
		{0.52, c.typical},
		{1.00, c.best.Wording},
		{0.94, c.best.Meaning},
		{1.69, math.Pow(c.best.Meaning, 4)},
		{-0.63, math.Log1p(float64(len(phrasings()[c.ID])))},
		// The titles and texts. The keys already count the card's own title.
		{0.83, c.best.Title},
		{-1.00, c.own.Title},
		{0.23, c.best.InAny},
		{0.79, math.Sqrt(c.best.Relevance)},
		// The broker that the question names or implies.
		{2.80, flag(general && !q.Has(Brokers...))},
		{2.56, flag(!general && q.Has(c.brokers...))},
	}
}

// messagingTerms show that a question is about messaging although it names no broker.
var messagingTerms = strings.Fields(`kafka rocketmq rabbitmq mq message event queue topic partition broker producer
	consumer consume group offset exchange replica leader follower master slave ack isr nameserver controller mirror
	quorumqueue confirm cookie erlang masterslave streamprocessing deliver eventdriven pubsub async
	deadletter dlx prefetch vhost routingkey commitlog consumequeue exactlyonce atleast rebalance kraft ktable halfmessage`)

// otherProducts are subjects of their own: a card that is not about one hardly answers a question about it.
var otherProducts = strings.Fields("activemq pulsar redis cloud database container othertech")

// uncovered returns the hit for the known questions that no card answers.
func (q query) uncovered() search.Hit { return q.hits[len(q.hits)-1] }

// doubts returns the evidence that no card answers the question.
func (q query) doubts() []signal {
	hit := q.uncovered()
	return []signal{
		{4.13, 1},
		{0.82, hit.Typical},
		{2.28, hit.Passages[0].Meaning},
		{-2.22, flag(q.Has(messagingTerms...))},
		{-0.89, flag(q.Has(Brokers...) || q.Has("mq"))},
		{1.49, flag(q.Has("foreign"))},
	}
}

// rank returns the cards about the question's brokers, best first. Their chances and the chance that none of them
// answers the question add up to 1.
func (q query) rank() []candidate {
	var out []candidate
	total := 1.0
	doubt := logOdds(q.doubts())
	for i, card := range Cards() {
		if !q.allows(card) {
			continue
		}
		if c, ok := q.candidate(card, q.hits[i]); ok {
			c.chance = math.Exp(min(logOdds(q.signals(c))-doubt, 500))
			out, total = append(out, c), total+c.chance
		}
	}
	for i := range out {
		out[i].chance /= total
	}
	slices.SortStableFunc(out, func(a, b candidate) int { return cmp.Compare(b.chance, a.chance) })
	return out
}
