package study

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Each term is short, has both languages, and is found by each of its forms, which no other term has.
func TestGlossaryIsComplete(t *testing.T) {
	for _, term := range Terms() {
		require.NotContains(t, []string{term.Name.Zh, term.Meaning.En, term.Meaning.Zh}, "", term.Name.En)
		assert.True(t, term.card == "" || Lookup(term.card) != nil, term.Name.En)
		assert.LessOrEqual(t, len(strings.Fields(term.Meaning.En)), 35, term.Name.En)

		for _, form := range term.Forms {
			if slices.Contains(Brokers, strings.ToLower(form)) { // its card answers that question
				continue
			}
			for _, question := range []string{form, "What does " + form + " mean?", "什么是" + form + "？"} {
				assert.Same(t, term, termIn(question), question)
			}
		}
	}
}

// A question about a term gets its line first. A card follows in full only if it is about the term.
func TestSearchTriesTheGlossaryFirst(t *testing.T) {
	for _, c := range []struct{ question, term, card string }{
		{"What is Raft?", "Raft", "K22"},
		{"What does fenced mean?", "fencing", "K05"},
		{"What is a SyncStateSet?", "SyncStateSet", "R09"},
		{"What is a majority?", "majority", "B09"},
		{"what's the Kafka controller", "controller", "K19"},
		{"What are consumer groups in Kafka?", "consumer group", "K18"},
		{"RocketMQ 里的 NameServer 是什么？", "NameServer", "R18"},
		{"多数派是什么意思", "majority", "B09"},
		{`What does "lost after delivery" mean in mqsim?`, "lost after delivery", ""},
		{"What is partial downtime?", "downtime", ""},
		{"until repair", "until repair", ""},
		{"未恢复", "did not recover", ""},
		{"what is a race", "race", ""},
		{"orders-0", "orders-0", ""},
		{"group g", "group g", ""},
		{"leader -1", "leader -1", "K07"},
		{"NODEEXISTS", "NODEEXISTS", "K19"},
		{"kill -9", "kill", ""},
		{"幂等键", "idempotency key", "M03"},
	} {
		near, sure := Search(c.question, nil)
		require.True(t, sure, c.question)
		assert.Equal(t, "term "+c.term, near[0].ID, c.question)
		for _, f := range near[1:] {
			assert.True(t, !f.Also || f.ID == c.card, "%s is answered with %s", c.question, f.ID)
		}
	}

	near, _ := Search("What is a consumer group?", nil)
	assert.Equal(t, Found{ID: "K18", Title: Lookup("K18").Text, Also: true}, near[1])

	for _, question := range []string{
		"What is zombie fencing?", "How does Raft elect a leader?", "What is a channel in Kafka?", "What is a Kubernetes controller?", "what is", "",
	} {
		assert.Nil(t, termIn(question), question)
	}
}

// The line of a term does not hide the cards that the words find, nor bring a card about another broker.
func TestATermKeepsTheNearestCards(t *testing.T) {
	for question, want := range map[string]string{"kafka timeout": "K87", "What is a RabbitMQ topic?": "B15"} {
		cards, _ := Nearest(question, 1)
		require.Len(t, cards, 1, question)
		assert.Equal(t, want, cards[0].ID, question)
	}

	cards, _ := Nearest("what is a race", 1)
	assert.Empty(t, cards, "no card is about mqsim's own terms")
}

// In the cards, these words also mean round robin and a rebalance.
func TestAmbiguousChineseWordsAreNoTerms(t *testing.T) {
	assert.Nil(t, termIn("轮询"))
	assert.Nil(t, termIn("RocketMQ 的负载均衡是什么"))
}

// The first twenty answers, and those of the tasks, use no abbreviation, setting or class name that the glossary lacks.
func TestFirstAnswersUseOnlyDefinedNames(t *testing.T) {
	name := regexp.MustCompile(`\b(?:[A-Za-z]+[A-Z_]\w*|[a-z]+(?:\.[a-z]+)+)\b`)
	ordinary := []string{"ID", "LinkedIn"}
	tasks := strings.Fields("K02 K07 K19 K92 R01 R02 R09 B60 B07")
	for _, id := range slices.Concat(mostAsked, basics[:10], tasks) {
		for _, word := range name.FindAllString(Lookup(id).searchable().En, -1) {
			defined := func(term *Term) bool { return term.isWritten(word) || term.isWritten(strings.TrimSuffix(word, "s")) }
			assert.True(t, slices.Contains(ordinary, word) || slices.ContainsFunc(Terms(), defined), "%s uses %s", id, word)
		}
	}
}
