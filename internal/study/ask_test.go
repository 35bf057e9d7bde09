package study

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// People ask in other words than the list does.
func TestAsk(t *testing.T) {
	for sentence, id := range map[string]string{
		"can acks=all lose data?":                            "K03",
		"The leader dies: how long until writes work again?": "K05",
		"what happens if zookeeper is down":                  "K12",
		"why did RocketMQ's slave not take over?":            "R01",
		"nameserver down":                                    "R06",
		"What does RabbitMQ do in a partition?":              "B07",
		"mirrored queue vs quorum queue":                     "B10",
		"duplicate messages":                                 "M03",
		"exactly-once":                                       "M16",
		"power outage":                                       "M05",
		"主节点宕机多久恢复":                                          "K05",
		"消息重复":                                               "M03",
		"如何保证消息顺序":                                           "M04",
		"kafka vs rocketmq":                                  "R33",
		"死信队列是什么":                                            "M20",
		"what is a dead letter exchange":                     "B11",
		"is kafka exactly once?":                             "K32",
		"how to avoid message loss in rabbitmq":              "M01",
		"when is a message acked":                            "M34",
		"why is kafka fast":                                  "M07",
		"testing":                                            "M62",
		"zero copy":                                          "M27",
		"kafka 为什么快":                                         "M07",
		"HW and LEO":                                         "K08",
	} {
		near := ask(sentence)
		require.NotEmpty(t, near, sentence)
		assert.Equal(t, id, near[0].ID, sentence)
		require.LessOrEqual(t, len(near), 4, sentence)
	}
	for _, other := range []string{"xyzzy", "rocketmq"} {
		require.Empty(t, ask(other), other)
	}
	require.Empty(t, ask("what is it?"), "words that every question has")
	for _, q := range testflag.Sample(Questions(), 5) {
		require.Equal(t, q.ID, ask(q.Text.En)[0].ID)
		require.Equal(t, q.ID, ask(q.Text.Zh)[0].ID)
	}
}

// A question that only shares words with a card gets no confident answer, but its neighbour about messaging does.
func TestAskUncovered(t *testing.T) {
	for uncovered, covered := range map[string]string{
		"What is a priority queue in Java?":             "What is a priority queue in RabbitMQ?",
		"什么是事务的隔离级别":                                    "Kafka 事务的隔离级别",
		"JVM 调优":                                        "Kafka JVM 调优",
		"What is a Kubernetes controller?":              "What is the Kafka controller?",
		"how do I partition a table in postgres":        "why is a topic partitioned in kafka",
		"how does kafka use quantum encryption":         "how does kafka use encryption",
		"what do rabbits eat":                           "What is Apache Kafka?",
		"How do you implement a queue with two stacks?": "How do you implement a delay queue?",
	} {
		assert.Empty(t, ask(uncovered), uncovered)
		assert.NotEmpty(t, ask(covered), covered)
	}
}

// ask returns up to four questions that match an English or Chinese sentence, best first, or none if no card clearly answers it.
func ask(sentence string) []Question {
	cards, sure := Nearest(sentence, 4)
	if !sure || slices.Contains(Brokers, strings.ToLower(sentence)) { // a broker's name is no question
		return nil
	}
	var out []Question
	for _, c := range cards {
		out = append(out, c.Question)
	}
	return out
}
