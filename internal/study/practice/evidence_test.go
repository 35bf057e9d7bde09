package practice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/scenarios"
)

// choices are all the choices of brokers that the page offers.
var choices = [][]string{nil, {"kafka"}, {"rocketmq"}, {"rabbitmq"}, {"kafka", "rocketmq"}, {"kafka", "rabbitmq"}, {"rocketmq", "rabbitmq"}}

// library has the broker of each system, by scenario.
type library map[string]map[string]string

// hasAny reports whether one of a scenario's systems, which must all exist, runs one of the brokers.
func (l library) hasAny(t *testing.T, scenario string, systems, brokers []string) bool {
	t.Helper()
	if l[scenario] == nil {
		entry, _, _ := scenarios.Find(scenario)
		s, problems := entry.Load()
		require.Empty(t, problems, scenario)
		l[scenario] = map[string]string{}
		for _, system := range s.Systems {
			l[scenario][system.Name] = system.Model
		}
	}
	for _, name := range systems {
		require.Contains(t, l[scenario], name, scenario)
	}
	return slices.ContainsFunc(systems, func(name string) bool { return slices.Contains(brokers, l[scenario][name]) })
}

// checkQuotes requires that a card's run has each system whose figures its answer gives, or about which its prediction asks.
func checkQuotes(t *testing.T, c *study.Card, card *Card) {
	t.Helper()
	if card.Prediction != nil {
		assert.Subset(t, card.Systems, card.Prediction.Systems, c.ID)
	}
	_, shown, ok := strings.Cut(card.Answer[len(card.Answer)-1].En, "In the simulation: ")
	if !ok {
		return
	}

	require.Equal(t, c.Scenario, card.Scenario, c.ID)
	for _, f := range c.Figures() {
		broker, _, _ := strings.Cut(f.System, "-") // a card with a text for each broker has such names
		isLeftOut := shown != c.Shown().En && !strings.Contains(strings.ToLower(shown), broker)
		if f.Scenario == c.Scenario && !isLeftOut {
			assert.Contains(t, card.Systems, f.System, c.ID)
		}
	}
}

func TestEvidenceShowsTheChosenBrokersAndTheQuotedClusters(t *testing.T) {
	systems := library{}
	for _, choice := range choices {
		for _, item := range study.Items(choice...) {
			card := newItem(item, choice)
			wanted := slices.DeleteFunc(slices.Clone(card.Brokers), func(b string) bool { return choice != nil && !slices.Contains(choice, b) })
			if card.Scenario != "" {
				assert.True(t, systems.hasAny(t, card.Scenario, card.Systems[:1], wanted), "%v: the run of %s", choice, item.ID)
			}
			if p := card.Prediction; p != nil {
				assert.True(t, systems.hasAny(t, card.Scenario, p.Systems, wanted), "%v: the prediction of %s", choice, item.ID)
			}
			if item.Card != nil {
				checkQuotes(t, item.Card, card)
			}

			l := course.Find(card.Lesson)
			if l == nil {
				continue
			}
			own := slices.DeleteFunc(l.SystemNames(), func(name string) bool { return !systems.hasAny(t, l.Scenario, []string{name}, wanted) })
			assert.NotEmpty(t, own, "%v: the lesson of %s", choice, item.ID)
			if item.Card != nil {
				stop, ok := l.PictureFor(item.ID, own)
				assert.True(t, ok && stop == card.Picture, "%v: the picture of %s", choice, item.ID)
			}
		}
	}
}

func TestEvidenceOfSomeCards(t *testing.T) {
	for _, c := range []struct{ id, broker, systems, lesson string }{
		{"B36", "", "rabbitmq-1-queue rabbitmq-3-queues", "lesson-9"},
		{"R56", "", "rocketmq-1-group rocketmq-2-groups", "lesson-8"},
		{"M01", "", "kafka-safe kafka-defaults rabbitmq-safe rabbitmq-defaults", "lesson-13"},
		{"M01", "kafka", "kafka-safe kafka-defaults", "lesson-13"},
		{"M10", "rocketmq", "rocketmq kafka", "lesson-12"},
		{"M01", "rabbitmq", "rabbitmq-safe rabbitmq-defaults", ""},
		{"M08", "rabbitmq", "rabbitmq-push-no-limit rabbitmq-push-prefetch-1", ""}, // the lesson's consumer pulls
		{"M08", "kafka", "", "lesson-1"},
		{"M09", "rabbitmq", "rabbitmq-4-consumers", ""},
		{"M03", "rabbitmq", "", ""}, // its RabbitMQ clusters have no duplicates
		{"M50", "kafka", "", ""},
	} {
		card := newCard(study.Lookup(c.id), c.broker)
		assert.Equal(t, c.systems, strings.Join(card.Systems, " "), c)
		assert.Equal(t, c.lesson, card.Lesson, c)
	}

	// Lesson 15 has four stops on Kafka's retries and failover before the fifth, which decides, and then two on RocketMQ.
	assert.Equal(t, 4, newCard(study.Lookup("M04"), "kafka").Picture)
	assert.Equal(t, 6, newCard(study.Lookup("M04"), "rocketmq").Picture)
	assert.Equal(t, 5, newCard(study.Lookup("R24")).Picture)
}

// Whenever a new learner stops, neither answer is ahead by more than a few claims. Taking turns does not pay either.
func TestTrueAndFalseClaimsAreMixed(t *testing.T) {
	for _, choice := range choices {
		var answers []int
		lead, changes := 0, 0
		for _, item := range study.Items(choice...) {
			if item.Claim == nil {
				continue
			}
			right := newItem(item, choice).Claim.Right
			if len(answers) > 0 && right != answers[len(answers)-1] {
				changes++
			}
			answers = append(answers, right)
			lead += 2*right - 1
			assert.InDelta(t, 0, lead, 3, "%v: %v", choice, answers)
		}
		assert.Zero(t, lead, "%v: %v", choice, answers)
		assert.InDelta(t, 0.5, float64(changes)/float64(len(answers)-1), 0.25, "%v: %v", choice, answers)
	}
}

func TestACorrectedClaimKeepsItsPlaceAndItsVerdict(t *testing.T) {
	const id = "claim Unclean election is on by default."
	stored := State{Rounds: []Round{{nil, monday, study.Round{Items: []string{id}}}}}
	card := Continue(stored, Request{Today: monday}).Card
	assert.Equal(t, id, card.ID)
	assert.Equal(t, "Unclean election is off by default.", card.Text.En)
	assert.Equal(t, "True", card.Claim.Choices[card.Claim.Right].En)
	assert.True(t, Continue(stored, Request{Today: monday, Item: id, Known: true}).State.Known[id])

	found := Explain("Unclean election is on by default.", "").Answers[0]
	assert.Equal(t, "Unclean election is on by default.", found.Text.En)
	assert.Contains(t, found.Summary.En, "outdated")
}

func TestTheSearchKeepsToTheChosenBroker(t *testing.T) {
	for _, broker := range study.Brokers {
		for _, question := range []string{"how are messages stored", "消息积压怎么办", "what is a dead letter queue", "master election", "how to avoid message loss"} {
			reply := Explain(question, broker)
			cards := slices.Concat(reply.Answers, reply.Closest, reply.Related)
			require.NotEmpty(t, cards, "%s: %s", broker, question)
			for _, card := range cards {
				assert.True(t, card.ID == "" || slices.Contains(card.Brokers, broker), "%s: %s: %s", broker, question, card.ID)
			}
		}
	}

	assert.Equal(t, newCard(study.Lookup("M08"), "rabbitmq").Answer, Explain("M08", "rabbitmq").Answers[0].Answer)
	assert.Empty(t, Explain("what is the best laptop", "kafka").Answers)
	assert.Equal(t, "K05", Explain("k5", "rabbitmq").Answers[0].ID, "a named card outranks the choice")
	assert.Equal(t, "M07", Explain("why is kafka fast", "rabbitmq").Answers[0].ID, "and so does a named broker")
}
