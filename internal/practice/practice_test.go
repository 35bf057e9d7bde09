package practice

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/scenarios"
)

func TestAStoredRoundThatCannotGoOnIsReplaced(t *testing.T) {
	known := true
	first := Continue(Request{Brokers: []string{"kafka"}}).Round
	for _, round := range []study.Round{
		{Items: []string{"M11", "claim that a later release has reworded"}},
		{Items: []string{"R16"}},
		{Items: []string{"M11"}, Done: -1},
		{Items: slices.Repeat([]string{"M11"}, 1000), Done: 1000}, // each repetition would be listed with its card
	} {
		step := Continue(Request{Brokers: []string{"kafka"}, Round: round, Known: &known})
		require.Equal(t, first, step.Round)
		require.Empty(t, step.Progress.Known, "the answer was to another question")
	}

	require.Nil(t, Continue(Request{Round: study.Round{Items: []string{"M11"}, Done: 7}, Known: &known}).Card)
	require.Nil(t, Continue(Request{Brokers: []string{"pulsar"}}).Card)
}

func TestAnItemKeepsToTheBrokers(t *testing.T) {
	loss := study.Item{Card: study.Lookup("M01")}
	require.Equal(t, 1, newItem(loss, nil).Spoken)

	card := newItem(loss, []string{"rabbitmq"})
	require.Contains(t, card.Answer[card.Spoken-1].En, "In RabbitMQ: ")
	require.Len(t, card.FollowUps, 1)
	require.NotContains(t, card.FollowUps[0].Question.En, "Kafka")
}

func TestEveryItemHasAFollowUpOrARunThatExists(t *testing.T) {
	for _, item := range study.Items() {
		card := newItem(item, nil)
		if item.Card != nil {
			require.Len(t, card.FollowUps, 1, item.ID)
			continue
		}
		require.True(t, card.Drawn || card.Lesson != "", item.ID)
		if card.Drawn {
			require.True(t, slices.ContainsFunc(scenarios.LibraryCases(), func(s scenarios.Entry) bool { return s.Name == card.Scenario }), item.ID)
		}
	}
}

func TestExplainAnswersErrorsAndSettings(t *testing.T) {
	reply := Explain("org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected")
	require.Contains(t, reply.Answers[0].Answer[0].En, "min.insync.replicas")

	reply = Explain("what does replica.fetch.wait.max.ms do?")
	require.Regexp(t, `^replica\.fetch\.wait\.max\.ms: \w+`, reply.Answers[0].Text.En)
}
