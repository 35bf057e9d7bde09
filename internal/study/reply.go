package study

import (
	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
)

// closestCards is the number of cards to choose from when none has a clear lead.
const closestCards = 4

// Reply is the answer of mqsim explain and of the page's search. It has at most one of Claim, Answers and Closest.
type Reply struct {
	// Claim is the claim of study notes that the question restates.
	Claim *Claim
	// Answers are the entries that answer the question.
	Answers []Found
	// Closest are the cards among which the user chooses, because none has a clear lead.
	Closest []Found
	// Related are further entries on the subject, or the nearest ones if there is no answer.
	Related []Found
}

// ReplyTo answers a question in English or Chinese.
func ReplyTo(question string) (r Reply) {
	tables := []*models.Table{kafka.Table(), rocketmq.Table(), rabbitmq.Table()}
	if claim, ok := ClaimIn(question); ok {
		r.Claim = &claim
		r.Related, _ = Search(claim.Model+" "+claim.Text.En+" "+claim.Note.En, tables)
		return r
	}

	near, sure := Search(question, tables)
	switch {
	case sure:
		n := 1
		for n < len(near) && near[n].Also {
			n++
		}
		r.Answers, r.Related = near[:n], near[n:]
	case len(near) > 0 && near[0].Likely:
		cards, _ := Nearest(question, closestCards)
		for _, c := range cards {
			r.Closest = append(r.Closest, Found{ID: c.ID, Title: c.Text, Likely: true})
		}
	default:
		r.Related = near
	}
	return r
}

// About returns a question as a user means it who has chosen a broker, or none (""), and the broker to which the answers keep.
// A broker or a card that the question names outranks the choice.
func About(question, chosen string) (meant, broker string) {
	named := Named(question)
	switch {
	case chosen == "" || len(BrokersIn(question)) > 0:
		return question, OnlyBrokerIn(question)
	case named != nil && !named.Covers(chosen):
		return question, ""
	case named != nil || len(matchCards(question).cards) == 0: // the broker's name alone would find a card for any question
		return question, chosen
	}
	return chosen + " " + question, chosen
}

// OnlyBrokerIn returns the broker that a question names, or "" if it names none or several.
func OnlyBrokerIn(question string) string {
	if brokers := BrokersIn(question); len(brokers) == 1 {
		return brokers[0]
	}
	return ""
}
