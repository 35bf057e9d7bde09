package study

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
)

// What people type mostly gets the right answer and otherwise an offer of it, and what has no answer is not answered.
func TestSearch(t *testing.T) {
	text, err := os.ReadFile("testdata/asked.txt")
	require.NoError(t, err)
	known := map[string]bool{}
	for _, asks := range phrasings() {
		for _, ask := range asks {
			known[ask] = true
		}
	}
	all, right, offered, wrong := 0, 0, 0, 0
	for line := range strings.Lines(string(text)) {
		line = strings.TrimSpace(line)
		want, question, _ := strings.Cut(line, " ")
		if strings.HasPrefix(line, "#") {
			continue
		}
		require.False(t, known[question], "a test with what it was told proves nothing: %s", question)
		near, sure := Search(question, []*models.Table{kafka.Table(), rocketmq.Table(), rabbitmq.Table()})
		if sure && strings.HasPrefix(near[0].ID, "term ") { // the labels name what follows the line of the glossary
			near = near[1:]
			sure = len(near) > 0 && near[0].Also
		}
		got := "-"
		if sure {
			got, _, _ = strings.Cut(near[0].ID, " ")
			if got == "error" && len(near) > 1 && !strings.Contains(want, "error") {
				got = near[1].ID // behind the explanation of the error text
			}
		}
		all++
		if strings.Contains("|"+want+"|", "|"+got+"|") {
			right++
			continue
		}
		if sure {
			wrong++
		} else if slices.ContainsFunc(near, func(f Found) bool { return slices.Contains(strings.Split(want, "|"), f.ID) }) {
			offered++
			continue
		}
		t.Logf("%s: want %s, got %s (%v)", question, want, got, near)
	}
	require.GreaterOrEqual(t, all, 200)
	t.Logf("of %d: %d right, %d offered, %d wrong", all, right, offered, wrong)
	assert.GreaterOrEqual(t, 100*right, 80*all)
	assert.GreaterOrEqual(t, 100*(right+offered), 97*all)
	assert.LessOrEqual(t, 100*wrong, 2*all)
}

// labelled returns the questions of a file with the IDs of the cards that answer them.
func labelled(t *testing.T, file string) map[string][]string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + file)
	require.NoError(t, err)
	out := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if question, ids, ok := strings.Cut(line, "\t"); ok {
			require.Nil(t, AskedAs(question), "the index must not hold the test's question %q", question)
			out[question] = strings.Fields(ids)
		}
	}
	require.NotEmpty(t, out)
	return out
}

func TestOneWordDoesNotOutweighTheSentence(t *testing.T) {
	for question, want := range labelled(t, "questions.tsv") {
		cards, sure := Nearest(question, 1)
		require.NotEmpty(t, cards, question)
		assert.Contains(t, want, cards[0].ID, question)
		assert.True(t, sure, question)
	}
}

// Matching by words often fails on the description of a situation. It must then offer cards rather than choose one.
func TestSituationsAreSeldomAnsweredWrongly(t *testing.T) {
	var right, wrong []string
	for question, want := range labelled(t, "situations.tsv") {
		if cards, sure := Nearest(question, 1); sure && slices.Contains(want, cards[0].ID) {
			right = append(right, question)
		} else if sure {
			wrong = append(wrong, question)
		}
	}
	assert.GreaterOrEqual(t, len(right), 30)
	assert.LessOrEqual(t, len(wrong), 5, wrong)
}

func TestClaimIn(t *testing.T) {
	const oneFile = "A partition is one file."
	cases := map[string]string{
		"Is a Kafka partition one file?":          oneFile,
		"is it true that a partition is one file": oneFile,
		"kafka 一个分区是一个文件吗":                        oneFile,
		"Is a RocketMQ partition one file?":       "",
		"Which files does a partition have?":      "",
		"What is a partition?":                    "",
	}
	for _, c := range Claims() {
		cases[c.Text.En], cases[c.Text.Zh] = c.Text.En, c.Text.En
	}
	for _, c := range testflag.Sample(Cards(), 5) {
		cases[c.Text.En], cases[c.Text.Zh] = "", ""
	}
	for sentence, want := range cases {
		got, _ := ClaimIn(sentence)
		assert.Equal(t, want, got.Text.En, sentence)
	}
}
