package study

import (
	"encoding/csv"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// Each paragraph exists in both languages, quotes the same figures in both, and is short enough to be said aloud.
func TestCardsAreComplete(t *testing.T) {
	latinWord := regexp.MustCompile(`[!-~]+ ?`)
	for _, c := range Cards() {
		require.NotNil(t, Lookup(c.Next), c.ID)
		require.Equal(t, c.Scenario != "", c.Shown().En != "", c.ID)
		for _, f := range c.fields {
			switch f.key {
			case "id", "next", "scenario", "source", "versions", "brokers", "check", "command":
			default:
				require.NotEmpty(t, f.text.Zh, "%s %s", c.ID, f.key)
				require.LessOrEqual(t, len(strings.Fields(f.text.En)), 100, "%s %s", c.ID, f.key)
				require.LessOrEqual(t, len([]rune(latinWord.ReplaceAllString(f.text.Zh, "w"))), 240, "%s %s", c.ID, f.key)
				require.ElementsMatch(t, figureName.FindAllString(f.text.En, -1), figureName.FindAllString(f.text.Zh, -1), c.ID)
			}
		}
	}
	for _, f := range Figures() {
		require.Contains(t, figures(), f.String(), "go test ./runner -run Figures -update")
	}
	require.Len(t, Path(""), len(Cards()))
}

// The choice that is marked as right is the one that the run shows.
func TestPredictionsHold(t *testing.T) {
	for _, c := range Cards() {
		p, ok := c.Prediction("")
		if !ok {
			continue
		}
		require.Greater(t, len(p.Choices), 1, c.ID)
		require.Equal(t, 1, strings.Count(c.fields.value("choices"), "*"), c.ID)
		for _, metric := range p.Metrics {
			require.Contains(t, outcomes, metric, c.ID)
		}
		value := func(operand string) result.Number {
			if name, ok := strings.CutPrefix(operand, "{"); ok {
				return figures()[c.Scenario+"/"+strings.TrimSuffix(name, "}")]
			}
			n, err := result.ParseNumber(operand)
			require.NoError(t, err, c.ID)
			return n
		}
		for check := range strings.SplitSeq(c.fields.value("check"), ", ") {
			f := strings.Fields(check)
			if got := []string{"<", "==", ">"}[value(f[0]).Cmp(value(f[2]))+1]; got != f[1] {
				t.Errorf("%s: %s, but the run has %s %s %s", c.ID, check, value(f[0]), got, value(f[2]))
			}
		}
	}
}

// Always taking the same choice does no better than chance.
func TestChoicesAreBalanced(t *testing.T) {
	right := map[int][]int{2: {0, 0}, 3: {0, 0, 0}}
	for _, c := range Cards() {
		if p, ok := c.Prediction(""); ok {
			right[len(p.Choices)][p.Right]++
		}
	}
	for _, counts := range right {
		assert.LessOrEqual(t, slices.Max(counts)-slices.Min(counts), 3, "right choices by position: %v", counts)
	}
}

func TestCardsSayWhereToWatch(t *testing.T) {
	assert.Contains(t, Lookup("K18").Footer("").En, "mqsim play 2 ")
	assert.Contains(t, Lookup("K59").Footer("").En, "mqsim play hot-partition")
	assert.NotContains(t, Lookup("M28").Footer("kafka").En, "mqsim play", "the page would open RocketMQ's clusters")
	assert.NotContains(t, Lookup("B21").Footer("").En, "mqsim play", "the diagram draws no delay")
	assert.Contains(t, Lookup("M27").Footer("").En, "mqsim bench -q send")
	assert.NotContains(t, Lookup("M33").Footer("kafka").En, "mqsim play", "the scenario is RabbitMQ's")
}

// Whatever is asked about one broker, only cards about that broker are offered.
func TestMatchKeepsToTheBroker(t *testing.T) {
	for _, c := range testflag.Sample(Cards(), 4) {
		for _, broker := range Brokers {
			if len(BrokersIn(c.Text.En)) == 0 {
				for _, found := range match(broker + ": " + c.Text.En).cards {
					require.True(t, found.Covers(broker), "%s: %s: %s", broker, c.Text.En, found.ID)
				}
			}
		}
	}
}

func TestEveryCardHasKeys(t *testing.T) {
	require.ElementsMatch(t, IDs(), slices.Collect(maps.Keys(subjects())))
	for id := range phrasings() {
		require.True(t, id == "-" || Lookup(id) != nil, id)
	}
}

// answersTo returns the IDs of the cards that are given as the answer to a sentence.
func answersTo(sentence string) (ids []string) {
	if m := match(sentence); m.sure() {
		for _, c := range m.cards[:m.answers] {
			ids = append(ids, c.ID)
		}
	}
	return ids
}

// shownFor returns the IDs of the answers to a sentence, or else of the first two cards that are offered.
func shownFor(sentence string) []string {
	if m := match(sentence); m.likely {
		return []string{m.cards[0].ID, m.cards[1].ID}
	}
	return answersTo(sentence)
}

// Each kind of question that interview lists hold finds its card, or both cards if it has two subjects.
func TestKindsOfQuestions(t *testing.T) {
	for sentence, want := range map[string]string{
		"Tell me what RabbitMQ is":                                    "B13",
		"kafka streams: how do I join two of them?":                   "K63",
		"RocketMQ 里的死信是怎么回事":                                          "R23",
		"dead letters, generally speaking":                            "M20",
		"How do brokers keep order (partitions, keys, transactions)?": "M04",
		"Explain vhosts and lazy queues in RabbitMQ":                  "B18 B54",
		"Our team runs a busy shop. Walk me through how you would stop a redelivered message from being processed twice.": "M03",
		"How does ActiveMQ persist its journal?": "",
		"MySQL 主从复制的原理":                          "",
		"how do I retry a git push":              "",
	} {
		assert.ElementsMatch(t, strings.Fields(want), answersTo(sentence), sentence)
	}
}

// A narrow question gets the narrow card before the overview, and an ambiguous one gets both readings.
func TestNarrowAndAmbiguousQuestions(t *testing.T) {
	for _, c := range []struct{ want, sentence string }{
		{"M03", "如何保证消息不被多次消费"},
		{"M03", "how to guarantee messages aren't delivered multiple times"},
		{"M01", "怎么保证消息不会丢"},
		{"M01 M03", "如何保证消息既不丢失也不重复"},
		{"M09 R20", "RocketMQ 的消息积压和消息过滤怎么做"},
		{"R60", "rocketmq 延迟消息怎么配置"},
		{"R25", "rocketmq 延迟消息的底层原理"},
		{"R61", "rocketmq 消费失败后重试间隔能改吗"},
		{"R51", "rocketmq 生产者重试次数怎么设置"},
		{"R59", "broker 是怎么回查本地事务状态的"},
		{"R11", "rocketmq 事务消息的原理"},
		{"R62", "rocketmq 一般需要改哪些配置"},
		{"R63", "commitlog 文件是怎么命名的"},
		{"R64", "consumequeue 每个条目多少字节"},
		{"R15", "commitlog 和 consumequeue 的关系"},
		{"K113", "kafka 配了多块磁盘，分区怎么选盘"},
		{"K114", "what is the on-disk format of a kafka record"},
		{"K115", "kafka 索引文件的结构"},
		{"K20", "kafka 的存储结构"},
		{"B71", "how do rabbitmq nodes synchronize data"},
		{"B05 B19", "说说 rabbitmq 的确认机制"},
		{"B19", "rabbitmq 消费者怎么手动确认"},
		{"M09 M19", "消息延迟问题怎么解决"},
		{"M19", "怎么实现延迟消息"},
		{"M81", "rabbitmq 里延迟和可靠性哪个优先级更高"},
		{"M82", "rocketmq 怎么隔离不同的租户"},
		{"R65", "rocketmq 的消息会被压缩吗"},
		{"K116", "a kafka node is dead for good, how do I replace it"},
		{"K117", "which kafka log files do I read when debugging"},
	} {
		want, got := strings.Fields(c.want), shownFor(c.sentence)
		assert.ElementsMatch(t, want, got[:min(len(want), len(got))], c.sentence)
	}
	for _, a := range ambiguities() {
		require.NotContains(t, a.cards, (*Card)(nil), "subjects.txt pairs an unknown ID")
	}
}

func TestFollowUpsAreComplete(t *testing.T) {
	for id, list := range followUps() {
		c := Lookup(id)
		require.NotNil(t, c, id)
		for _, f := range list {
			require.True(t, f.broker == "" || (len(c.brokers) > 1 && c.Covers(f.broker)), f.Question.En)
			require.NotContains(t, []string{f.Question.En, f.Question.Zh, f.Answer.En, f.Answer.Zh}, "", f.Question.En)
			require.LessOrEqual(t, len(strings.Fields(f.Answer.En)), 80, f.Question.En)
		}
	}
}

// A narrow question gets its follow-up first. A broad one does not, nor does one about another broker.
func TestFollowUpsFor(t *testing.T) {
	for _, c := range []struct{ sentence, card, want string }{
		{"rocketmq 里积压的消息最后会进死信队列吗", "R23", "Do backlogged messages go to the dead-letter queue?"},
		{"kafka: which command lists my topics?", "K45", "How do you create, list, describe and delete topics?"},
		{"Will confirms stop duplicates in RabbitMQ?", "B05", "Do publisher confirms prevent duplicates?"},
		{"how does kafka keep records in order inside one partition", "M04", "How does Kafka keep the order within a partition?"},
		{"how does rocketmq keep records in order inside one partition", "M04", ""},
		{"explain dead-lettering in RabbitMQ", "B11", ""},
		{"kafka manager reports broker skew", "K84", "What are broker skew, leader skew and broker spread?"},
		{"is there a tool for backing up kafka", "M60", "Which tools back up and restore Kafka?"},
	} {
		assert.Contains(t, shownFor(c.sentence), c.card, c.sentence)
		got := ""
		if before, _ := Lookup(c.card).FollowUpsFor(c.sentence); len(before) > 0 {
			got = before[0].Question.En
		}
		assert.Equal(t, c.want, got, c.sentence)
	}
}

func TestEachPartOfAQuestionIsAnswered(t *testing.T) {
	for sentence, want := range map[string]string{
		"What is the ISR in Kafka? How does log compaction work? What are quotas?": "K01 K38 K52",
		"RabbitMQ 的 vhost 是干什么的，如何实现延迟队列":                                          "B18 B21",
		"kafka 是分布式的，怎么保证消息有序":                                                     "M04",
		"What is a lazy queue in RabbitMQ? And why?":                               "B54",
	} {
		assert.Equal(t, strings.Fields(want), answersTo(sentence), sentence)
	}
}

func TestOneSharedWordIsNoMatch(t *testing.T) {
	for _, sentence := range []string{
		"which television channel shows the evening football match", "what is the exchange rate of the swiss franc today",
		"how do I filter coffee beans without paper cups", "股票行情", "what time is it", "what is a window function",
		"how does flow control work in TCP", "Nacos 注册中心的原理",
	} {
		assert.Empty(t, ask(sentence), sentence)
	}
}

func TestAnkiExport(t *testing.T) {
	var b strings.Builder
	require.NoError(t, WriteAnki(&b, "", "zh"))
	r := csv.NewReader(strings.NewReader(b.String()))
	r.Comma, r.Comment, r.FieldsPerRecord = '\t', '#', 4
	rows, err := r.ReadAll()
	require.NoError(t, err)
	require.Len(t, rows, len(Cards()))
	require.Equal(t, Path("")[0].Text.Zh, rows[0][1])
}

// listLibrarySystems returns a line for each scenario of the library, with its systems and their brokers.
func listLibrarySystems(t *testing.T) string {
	var list strings.Builder
	for _, entry := range scenarios.Library() {
		s, problems := entry.Load()
		require.Empty(t, problems)
		list.WriteString(entry.Name)
		for _, system := range s.Systems {
			list.WriteString(" " + system.Name + "=" + system.Model)
		}
		list.WriteString("\n")
	}
	return list.String()
}

func TestFilesAreGenerated(t *testing.T) {
	for file, want := range map[string]string{
		"../../docs/reference/glossary.md": Glossary(),
		"../../docs/reference/notes.md":    Notes(),
		"../../scenarios/questions.txt":    strings.Join(IDs(), "\n") + "\n",
		"data/systems.txt":                 listLibrarySystems(t),
	} {
		if testflag.Update() {
			require.NoError(t, os.WriteFile(file, []byte(want), 0o644))
		}
		got, err := os.ReadFile(file)
		require.NoError(t, err)
		require.Equal(t, want, string(got), "go test ./internal/study -update")
	}
}
