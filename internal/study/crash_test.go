package study

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A consumer that crashes is one subject, and a message on which it fails is another.
func TestACrashIsNoPoisonMessage(t *testing.T) {
	crash := map[string][]string{"": {"K92", "B57", "M34"}, "kafka": {"K92"}, "rocketmq": {"M34"}, "rabbitmq": {"B57"}}
	poison := []string{"M20", "R23", "B52"}
	for _, broker := range append([]string{""}, Brokers...) {
		first := func(question string) string {
			meant, _ := About(question, broker)
			reply := ReplyTo(meant)
			found := slices.Concat(reply.Answers, reply.Closest)
			require.NotEmpty(t, found, meant)
			return found[0].ID
		}
		for _, question := range []string{"what happens when a consumer crashes", "消费者挂了怎么办", "a consumer dies", "消费者宕机了怎么处理"} {
			assert.Contains(t, crash[broker], first(question), "%s: %s", broker, question)
		}
		for _, question := range []string{"消费失败怎么办", "poison message crashes my consumer", "the consumer's database is down", "消费时下游服务挂了"} {
			assert.Contains(t, poison, first(question), "%s: %s", broker, question)
		}
	}

	asked, _ := Lookup("M34").FollowUpsFor("rocketmq 消费者挂了怎么办")
	require.Len(t, asked, 1)
	assert.Equal(t, "What happens if a consumer crashes before it acknowledges?", asked[0].Question.En)
}
