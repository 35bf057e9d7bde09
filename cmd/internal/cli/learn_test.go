package cli

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
	"github.com/mqsim/mqsim/internal/study/learnstate"
	"github.com/mqsim/mqsim/internal/study/practice"
	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// learner types these lines on a terminal of 80 columns.
func learner(t *testing.T, state, lines string, args ...string) string {
	t.Helper()
	env := func(name string) string {
		return map[string]string{"XDG_STATE_HOME": state, "TERM": "xterm", "NO_COLOR": "1"}[name]
	}
	var out, errs strings.Builder
	code := run(realEngine{}, append([]string{"learn"}, args...), streams{out: &out, err: &errs, in: strings.NewReader(lines), outWidth: 80, env: env})
	require.Equal(t, codeOK, code, errs.String())
	for line := range strings.Lines(out.String()) {
		if !strings.Contains(line, "https://") { // a link is not broken
			require.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 80, line)
		}
	}
	return out.String() + errs.String()
}

// savedState applies changes to the state file below a directory, as another process would, and returns its state.
func savedState(t *testing.T, dir string, changes ...func(*practice.State)) *practice.State {
	t.Helper()
	state, _ := learnstate.Open(func(string) string { return dir }, func(problem i18n.Text) { t.Error(problem) }).Update(changes...)
	return &state
}

// piped runs a command without a terminal.
func piped(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs strings.Builder
	require.Equal(t, codeOK, run(realEngine{}, args, streams{out: &out, err: &errs, env: func(string) string { return "" }}), errs.String())
	return out.String()
}

// A learner who only presses Enter gets through the first questions, and continues there the next time.
func TestLearnWithEnterAlone(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		state, path := t.TempDir(), study.Path("")
		out := learner(t, state, strings.Repeat("\n", 9), "--lang", lang)
		require.Contains(t, out[:strings.Index(out, path[0].ID)], "--broker")
		for _, c := range path[:3] {
			require.Contains(t, out, c.ID)
			require.Contains(t, out, string([]rune(c.Summary().In(lang))[:6]))
		}
		require.Len(t, savedState(t, state).Known, 3)
		next := learner(t, state, "q\n", "--lang", lang)
		require.Contains(t, next, path[3].ID)
		require.NotContains(t, next, path[0].ID+": ")
	}
}

// A missed claim returns at the end of its round. Knowing it then does not master it, so it is saved for a later day.
func TestLearnRepeatsAMiss(t *testing.T) {
	state := t.TempDir()
	items := study.Items("rabbitmq")
	claim := items[4].Claim
	for _, item := range items {
		if item.Claim != claim {
			savedState(t, state, func(s *practice.State) { s.Answer(item.ID, true, today()) })
		}
	}

	right := claim.Quiz().Right
	out := learner(t, state, fmt.Sprintf("%d\n%d\n", 2-right, right+1), "rabbitmq")
	require.Regexp(t, `(?s)True or false.*The answer is.*Review of a question.*True or false.*Right\.`, out)
	require.Contains(t, out, fmt.Sprintf("mastered %d of %d", len(items)-1, len(items)))

	require.Equal(t, []string{claim.ID()}, savedState(t, state).NextRound(items, "9999-01-01").Items)
}

// Progress saved by an earlier release is kept, and a file of a newer format is left alone.
func TestLearnRemembers(t *testing.T) {
	state := t.TempDir()
	file := filepath.Join(state, "mqsim", "learn.json")
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	const claim = "claim A partition is one file."
	require.NoError(t, os.WriteFile(file, []byte(`{"format": 1, "known": {"K16": true, "`+claim+`": true}}`), 0o600))
	p, _ := study.Lookup("K05").Prediction("")
	require.Contains(t, learner(t, state, "x\n"+strconv.Itoa(p.Right+1)+"\n\n", "k05"), "Right.")
	learner(t, state, "\ny\n", "K23")
	kept := savedState(t, state)
	require.Equal(t, map[string]bool{"K16": true, claim: true, "K05": true, "K23": true}, kept.Known)
	items := unknownFirst(study.Quiz("kafka"), kept.Known)
	require.Equal(t, claim, items[len(items)-1].ID)

	newer := `{"format": 2, "cards": []}`
	require.NoError(t, os.WriteFile(file, []byte(newer), 0o600))
	require.Contains(t, learner(t, state, "\n\n", "K23"), "a newer mqsim wrote it")
	b, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, newer, string(b))
}

// Only a terminal makes learn open the progress, so package compat cannot test its stored files itself.
func TestProgressOfEachReleaseIsKept(t *testing.T) {
	stored, err := filepath.Glob(repo.Path("cmd/internal/stored/testdata/*/learn.json"))
	require.NoError(t, err)
	require.NotEmpty(t, stored)
	for _, name := range stored {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		var want struct{ Known map[string]bool }
		require.NoError(t, json.Unmarshal(data, &want))
		state := t.TempDir()
		file := filepath.Join(state, "mqsim", "learn.json")
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, data, 0o600))

		learner(t, state, "\ny\n", "K23")
		want.Known["K23"] = true
		require.Equal(t, want.Known, savedState(t, state).Known, name)
	}
}

// The verdict and the figures of every compared system fit on a small screen, and the card waits for Enter.
func TestRunAnswersThePrediction(t *testing.T) {
	for id, want := range map[string]string{
		"M07": `written per second\nkafka-1-partition +7\d\d\nkafka-3-partitions +2,\d{3}\n`,
		"M10": `(?s)longest write outage\nkafka +1\d s\nrocketmq +3\d s\n.*in kafka: .*ZooKeeper.*in rocketmq: .*no slave`,
		"M11": `failed sends.*\nconsumer-down +0 s +0 `,
	} {
		p, _ := study.Lookup(id).Prediction("")
		out := learner(t, t.TempDir(), string('１'+rune(p.Right))+"\nｑ\n", id)
		require.Contains(t, out, "Right.")
		require.Regexp(t, want, out)
		require.NotContains(t, out, "Applies to")
		require.LessOrEqual(t, strings.Count(out, "\n"), 24, out)
	}
}

func TestShortNamesOfCardsAndBrokers(t *testing.T) {
	require.Equal(t, piped(t, "explain", "K05"), piped(t, "explain", "k5"))
	require.Contains(t, learner(t, t.TempDir(), "q\n", "k5"), "K05: ")
	require.Equal(t, piped(t, "learn", "--broker", "kafka"), piped(t, "learn", "Kafka"))
}

func TestExplainGivesTheVerdictFirst(t *testing.T) {
	require.Regexp(t, `(?s)^Claim: A partition is one file\.\nThe claim is wrong\. A partition is .*\nK20: `, piped(t, "explain", "A partition is one file"))
}

func TestExplainOffersCloseMatches(t *testing.T) {
	out := piped(t, "explain", "kafka 的消息被消费之后还在吗", "--lang", "en")
	require.Regexp(t, `(?s)^mqsim is not sure.*\nK21: `, out)
	require.NotContains(t, out, "Applies to", "no card is chosen")
}

func TestQuiz(t *testing.T) {
	out := learner(t, t.TempDir(), strings.Repeat("1\n", 10), "--quiz", "10")
	require.Contains(t, out, "10/10")
	require.Regexp(t, `(?m)^\d+ of 10 correct$`, out)
	out = piped(t, "learn", "--quiz", "1000", "--broker", "kafka")
	for _, item := range study.Quiz("kafka") {
		require.Contains(t, out, item.Text.En)
	}
	require.NotContains(t, out, "True or false (RabbitMQ)")
}

func TestLearnExports(t *testing.T) {
	handbook := piped(t, "learn", "--export", "--broker", "rabbitmq")
	require.Contains(t, handbook, "\n## B15\n")
	require.NotContains(t, handbook, "\n## K01\n")
	require.NotContains(t, handbook, "In Kafka:")
	require.Equal(t, piped(t, "learn", "--export=anki"), piped(t, "learn", "--export", "anki"))
}

func TestExplainKeepsToTheBroker(t *testing.T) {
	out := piped(t, "explain", "how do I avoid losing messages in RabbitMQ?")
	require.Contains(t, out, "publisher confirms")
	require.NotContains(t, out, "acks=all")
	require.Contains(t, piped(t, "explain", "how do I configure nginx for Kafka?"), "no answer to this question")
	require.NotContains(t, piped(t, "explain", "cluster_partition_handling"), "rocketmq,")
	require.NotContains(t, piped(t, "explain", "does Kafka have message priorities?"), "Run it", "the run is RabbitMQ's")
}

func TestExplainDefinesATerm(t *testing.T) {
	require.Regexp(t, `^Raft: A protocol `, piped(t, "explain", "What is Raft?"))
	require.Regexp(t, `^Mnesia: `, piped(t, "explain", "mnesia"))
	require.Regexp(t, `^多数派（majority, quorum）：超过半数`, piped(t, "explain", "什么是多数派"))
	require.Regexp(t, `(?s)^consumer group: .*\nK18: .*Applies to`, piped(t, "explain", "What is a consumer group?"))
	require.NotContains(t, piped(t, "explain", "What does fenced mean?"), "read_committed")
}

func TestExplainSaysWhenItIsNotSure(t *testing.T) {
	require.Regexp(t, `^mqsim is not sure`, piped(t, "explain", "how does rabbitmq sync its clocks"))
	require.Regexp(t, `(?s)^Can you use Kafka without ZooKeeper\?\nYes, .*\nK22: `,
		piped(t, "explain", "is it possible to use Kafka without ZooKeeper?"))
}
