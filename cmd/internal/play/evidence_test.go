package play

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

func TestAnswersKeepToTheChosenBroker(t *testing.T) {
	testflag.Long(t)
	servedAndStatic(t, "#questions/all", func(b *tab) {
		b.practiseKafka()
		b.searchRabbitMQ()
	})
}

// roomNames waits for a run, and returns its systems from left to right.
func (b *tab) roomNames() string {
	b.await("body:not(.at-home) .room")
	return b.Do(`[...document.querySelectorAll('.room')].map(el => el.dataset.system).join(' ')`)
}

// practiseKafka opens the run of the first answer that has one for Kafka.
func (b *tab) practiseKafka() {
	t := b.t
	b.Do(`mqsimPlay.go('#questions')`)
	b.await(".turn .moves button:enabled")
	b.click(".filter button:nth-child(2)")
	b.await(`.filter button:nth-child(2)[aria-pressed="true"]`)
	b.click(".moves button")
	b.await(".spoken")
	require.False(t, b.has(".turn .run"), "the run of the first card is RabbitMQ's")

	b.click(".knew")
	b.await(".turn:not(:has(.spoken)) .moves button:enabled")
	b.click(".moves button")
	b.await(".turn .run")
	b.click(".turn .run")
	require.Equal(t, "kafka-safe kafka-defaults", b.roomNames())
}

// searchRabbitMQ reads some answers in the list of questions, with their terms, pictures and runs.
func (b *tab) searchRabbitMQ() {
	t := b.t
	open := func(query, id string) {
		b.search(query)
		b.await(fmt.Sprintf(`.question[open][data-name=%q] .term`, id))
	}
	b.Do(`mqsimPlay.go('#questions/all')`)
	b.await(".subjects")
	open("M08", "M08")
	require.True(t, b.has(".question[open] figure"), "without a choice, the card has Kafka's picture")

	b.click(".filter button:last-child")
	open("M08", "M08")
	require.False(t, b.has(".question[open] figure"))
	require.NotContains(t, b.texts(".question[open]"), "In Kafka")

	open("what happens when a consumer crashes", "B57")
	require.NotRegexp(t, `[KR]\d`, b.texts(".question summary small"))

	open("B43", "B43")
	require.Equal(t, "topic", b.texts(`.question[open] .term[data-term="exchange"]`))
	require.False(t, b.has(`.term[data-term="topic"]`))

	open("B57", "B57")
	b.Do(`[...document.querySelectorAll('.question[open] .ways button')].find(el => el.textContent === 'Watch the run').click()`)
	require.Equal(t, "rabbitmq rabbitmq-auto-ack", b.roomNames())
}
