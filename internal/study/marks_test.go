package study

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

func TestAmbiguousWordsHaveCues(t *testing.T) {
	for _, term := range Terms() {
		assert.Equal(t, len(term.Ambiguous) > 0, term.If+term.Unless != "", term.Name.En)
		assert.Subset(t, term.Forms, term.Everyday, term.Name.En)
		for _, cues := range []string{term.If, term.Unless} {
			_, err := regexp.Compile(cues)
			assert.NoError(t, err, term.Name.En)
		}
	}
}

func TestAWordIsMarkedWithItsMeaningThere(t *testing.T) {
	if _, err := exec.LookPath("node"); err != nil && os.Getenv("CI") != "true" {
		t.Skip("this machine lacks Node.js")
	}
	const all = "kafka rocketmq rabbitmq"
	cases := []struct{ brokers, text, word, want string }{
		{"kafka", Lookup("K50").Answer("").Zh, "告警", ""},
		{"rabbitmq", "出现内存或磁盘告警时，broker 会阻塞生产者。", "告警", "alarm"},
		{"rabbitmq", "应对死信队列的长度告警。", "告警", ""},
		{"rocketmq", "这也帮不了绑定在某个队列上的顺序消息。", "绑定", ""},
		{"rocketmq kafka", "RocketMQ 把消息与本地事务绑定：先存半消息。", "绑定", ""},
		{"rabbitmq", "由绑定决定哪些队列能收到。", "绑定", "binding"},
		{"rabbitmq", "它已完成同步，已确认而未消费的消息都在。", "同步", ""},
		{all, "而在同步调用链中，故障会级联。", "同步", "asynchronous, synchronous"},
		{"rocketmq kafka", "The producer commits, and the transaction coordinator writes a commit marker.", "coordinator", ""},
		{"rocketmq kafka", "It makes writes and consumer offsets atomic: a coordinator writes markers.", "coordinator", ""},
		{"kafka", "The coordinator evicts a silent member.", "coordinator", "group coordinator"},
		{"rabbitmq", "A topic exchange compares the routing key with the pattern of each binding.", "topic", "exchange"},
		{"rabbitmq", Lookup("B43").Answer("").En, "topic", "exchange"},
		{"rabbitmq", "Topic matches dot-separated words.", "Topic", ""},
		{"kafka", "A topic is split into partitions.", "topic", "topic"},
		{"kafka", "A topic is split into partitions.", "partitions", "partition"},
		{"rabbitmq", "The same partition with a quorum queue: n2 and n3 are a majority.", "partition", "network partition"},
		{"rabbitmq", "同样的分区，换成仲裁队列。", "分区", "network partition"},
		{all, "In RabbitMQ: Clients reconnect. A partition can create two masters.", "partition", "network partition"},
		{all, "What happens in a partition?", "partition", ""},
		{"kafka", "After 18 s the old session expires and the node vanishes.", "node", ""},
		{"rabbitmq", "A classic queue lives on one node.", "node", "node"},
		{"kafka", "The producer starts a new epoch, whose sequence numbers begin at 0.", "epoch", ""},
		{"kafka", "The epoch is a number that grows with each leader.", "epoch", "epoch"},
		{"rabbitmq", "It sends basic.ack with the delivery tag.", "tag", ""},
		{"rabbitmq", "The memory high watermark is 60 %.", "high watermark", ""},
		{"rocketmq", "The SyncStateSet is like Kafka's ISR.", "ISR", "in-sync replicas (ISR)"},
		{"kafka", "Kafka 同步刷盘，断电零丢失。", "同步刷盘", ""},
	}
	var texts []map[string]string
	for _, c := range cases {
		require.Contains(t, c.text, c.word)
		texts = append(texts, map[string]string{"text": c.text, "brokers": c.brokers})
	}
	input, err := json.Marshal(map[string]any{"terms": Terms(), "texts": texts})
	require.NoError(t, err)

	node := exec.CommandContext(t.Context(), "node", repo.Path("report/page/test/terms.js"))
	node.Stdin = bytes.NewReader(input)
	output, err := node.CombinedOutput()
	require.NoError(t, err, string(output))
	var marks []map[string]string
	require.NoError(t, json.Unmarshal(output, &marks))
	for i, c := range cases {
		assert.Equal(t, c.want, marks[i][c.word], "%s in: %s", c.word, c.text)
	}
}

func TestAQuestionAboutRabbitMQGetsNoTermOfKafka(t *testing.T) {
	assert.Nil(t, termIn("What is a RabbitMQ topic?"))
	assert.Nil(t, termIn("what is a partition in RabbitMQ"))
	assert.NotNil(t, termIn("What is a Kafka topic?"))
}
