package practice

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/study"
	_ "github.com/mqsim/mqsim/internal/testutil/testflag" // it makes the garbage collector run less often
	"github.com/mqsim/mqsim/scenarios"
)

const monday, tuesday = "2027-01-04", "2027-01-05"

func TestAStoredRoundThatCannotGoOnIsReplaced(t *testing.T) {
	request := Request{Brokers: []string{"kafka"}, Today: monday, Item: "claim that a later release has reworded"}
	first := Continue(State{}, request).State.Rounds
	for _, round := range []study.Round{
		{Items: []string{request.Item, "M11"}},
		{Items: []string{"R16"}},
		{Items: []string{"M11"}, Done: -1},
		{Items: slices.Repeat([]string{"M11"}, 1000), Done: 1000}, // each repetition would be listed with its card
	} {
		step := Continue(State{Rounds: []Round{{request.Brokers, monday, round}}}, request)
		require.Equal(t, first, step.State.Rounds)
		require.Empty(t, step.State.Known, "there is no such question")
	}

	for _, done := range []int{-1, 7} {
		stored := State{Rounds: []Round{{nil, monday, study.Round{Items: []string{"M11"}, Done: done}}}}
		require.True(t, Continue(stored, Request{Today: monday, Item: "M11", Known: true}).State.Known["M11"])
	}
	require.Nil(t, Continue(State{}, Request{Brokers: []string{"pulsar"}}).Card)
}

func TestAnAnswerCountsInEveryRound(t *testing.T) {
	all := Request{Today: monday}
	kafka := Request{Brokers: []string{"kafka"}, Today: monday}
	var s State
	kafka.Apply(&s)
	all.Apply(&s)
	items := slices.Clone(s.Rounds[0].Items)

	kafka.Item = items[1] // out of turn
	kafka.Apply(&s)
	all.Next = true // as from a tab that still shows the end of the last round
	step := Continue(s, all)
	require.Equal(t, items[0], step.Card.ID)
	require.Equal(t, study.Round{Items: slices.Concat(items[1:2], items[:1], items[2:], items[1:2]), Done: 1}, step.State.Rounds[0].Round)
	require.Equal(t, 1, step.State.Rounds[1].Done)
}

func TestMidnightReplacesOnlyARoundThatIsOver(t *testing.T) {
	begun := Continue(State{}, Request{Today: monday})
	step := Continue(begun.State, Request{Today: monday, Item: begun.Card.ID, Known: true})
	step = Continue(step.State, Request{Today: tuesday})
	require.Equal(t, 1, step.State.Rounds[0].Done)

	for step.Card != nil {
		step = Continue(step.State, Request{Today: tuesday, Item: step.Card.ID, Known: true})
	}
	const wednesday = "2027-01-06"
	require.Nil(t, Continue(step.State, Request{Today: wednesday, Resume: true}).Card, "the learner is still reading its end")
	require.Zero(t, Continue(step.State, Request{Today: wednesday}).State.Rounds[0].Done)
}

func TestAnAnswerThatIsSentTwiceCountsOnce(t *testing.T) {
	begun := Continue(State{}, Request{Today: monday})
	miss := Request{Today: monday, Item: begun.Card.ID, At: 1}
	round := Continue(Continue(begun.State, miss).State, miss).State.Rounds[0]
	require.Equal(t, 1, round.Done)
	require.Equal(t, miss.Item, round.Items[len(round.Items)-1], "it still returns at the end")
}

func TestABrowsersStateIsMerged(t *testing.T) {
	round := func(day string, brokers ...string) Round {
		return Round{brokers, day, study.Round{Items: []string{"M11"}}}
	}
	s := State{
		Progress: study.Progress{
			Known:  map[string]bool{"file": true, "both": true, "mastered": true, "missed in the browser": true, "missed later in the file": false},
			Missed: map[string]string{"missed in the browser": monday, "missed later in the file": tuesday},
		},
		Finished:    []string{"lesson-2"},
		Rounds:      []Round{round(tuesday), round(monday, "kafka")},
		Preferences: map[string]string{"theme": "dark"},
	}
	change := Change{Browser: &State{
		Progress: study.Progress{
			Known:  map[string]bool{"browser": true, "both": false, "mastered": false, "missed in the browser": false, "missed later in the file": true},
			Missed: map[string]string{"browser": monday, "mastered": monday, "missed in the browser": tuesday, "missed later in the file": monday},
		},
		Finished:    []string{"lesson-2", "lesson-1"},
		Rounds:      []Round{round(monday), round(tuesday, "kafka"), round(monday, "rabbitmq")},
		Preferences: map[string]string{"theme": "light", "language": "zh"},
	}}
	want := State{
		Progress: study.Progress{
			Known:  map[string]bool{"file": true, "browser": true, "both": true, "mastered": true, "missed in the browser": false, "missed later in the file": false},
			Missed: map[string]string{"browser": monday, "missed in the browser": tuesday, "missed later in the file": tuesday},
		},
		Finished:    []string{"lesson-1", "lesson-2"},
		Rounds:      []Round{round(tuesday), round(tuesday, "kafka"), round(monday, "rabbitmq")},
		Preferences: map[string]string{"theme": "dark", "language": "zh"},
	}
	for range 2 {
		change.Apply(&s)
		require.Equal(t, want, s)
	}
}

func TestAMergeSkipsWhatTheOtherSideHasMastered(t *testing.T) {
	request := Request{Today: monday}
	items := study.Items()
	for _, roundIsInBrowser := range []bool{false, true} {
		file := Continue(State{}, request).State
		browser := State{Progress: study.Progress{Known: map[string]bool{items[0].ID: true}}}
		if roundIsInBrowser {
			file, browser = browser, file
		}
		Change{Browser: &browser}.Apply(&file)
		require.Equal(t, items[1].ID, Continue(file, request).Card.ID)
	}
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
	reply := Explain("org.apache.kafka.common.errors.NotEnoughReplicasException: Messages are rejected", "")
	require.Contains(t, reply.Answers[0].Answer[0].En, "min.insync.replicas")

	reply = Explain("what does replica.fetch.wait.max.ms do?", "")
	require.Regexp(t, `^replica\.fetch\.wait\.max\.ms: \w+`, reply.Answers[0].Text.En)
}
