package play

import (
	"encoding/json"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// ask sends a request as a page does, in JSON.
func ask(t *testing.T, request string) (*Answer, *result.File) {
	t.Helper()
	var r Request
	require.NoError(t, json.Unmarshal([]byte(request), &r))
	a, err := New().Play(t.Context(), &r)
	require.NoError(t, err)
	if a.Results == nil {
		return a, nil
	}
	f, err := result.Read("answer", a.Results)
	require.NoError(t, err)
	return a, f
}

// The page makes its links of an answer's YAML, or of its redacted request.
func TestAnAnswerHasNoCredential(t *testing.T) {
	a, shown := ask(t, `{"v": 1, "yaml": "{name: a, duration: 2s, workload: {producerRate: 5}, systems: {rabbitmq: {broker: {default_pass: hunter2}}}}",
		"edits": [{"system": "rabbitmq", "set": {"key": "broker.erlang_cookie", "value": "hunter2"}}, {"set": {"key": "seed", "value": 7}}]}`)
	require.Empty(t, a.Problems)
	answer, err := json.Marshal(a)
	require.NoError(t, err)
	require.False(t, strings.Contains(string(answer), "hunter2"))

	link, err := json.Marshal(a.Redacted)
	require.NoError(t, err)
	received, again := ask(t, string(link))
	require.Empty(t, received.Problems)
	require.Equal(t, shown.Results[0].TraceHash, again.Results[0].TraceHash)
}

func TestARedactedRequestKeepsItsLesson(t *testing.T) {
	request := Request{V: 1, Lesson: "lesson-1", Edits: []Edit{{Set: &Setting{Key: "broker.default_pass", Value: "hunter2"}}}}
	require.Equal(t, request.Lesson, request.redact().Lesson)
}

// What was clicked together is a scenario: its YAML alone gives the results that the page showed.
func TestCopiedYAMLGivesTheSameResults(t *testing.T) {
	a, shown := ask(t, `{"v": 1, "scenario": "free-all", "edits": [
		{"set": {"key": "workload.producerRate", "value": 50}},
		{"system": "kafka", "set": {"key": "producer.acks", "value": "1"}},
		{"fault": {"action": "kill", "target": "primary", "at": 9.0004, "for": 10}},
		{"system": "kafka", "fault": {"action": "partition", "target": "broker-2", "peer": "broker-3", "one_way": true, "at": 30, "for": null}},
		{"system": "rabbitmq", "fault": {"action": "disk-slow", "target": "n2", "at": 20, "for": 5, "factor": 50}}]}`)
	require.Empty(t, a.Problems)
	require.Len(t, shown.Results, 3)
	sc, problems := scenarios.Load("copied.yaml", []byte(a.YAML))
	require.Empty(t, problems, a.YAML)
	copied, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
	require.NoError(t, err)
	bytesOf := func(r *result.Result) string {
		text, err := (&result.File{Results: []*result.Result{r}}).Bytes()
		require.NoError(t, err)
		return string(text)
	}
	for i, r := range copied.Results {
		require.NotNil(t, shown.Results[i].Picture)
		shown.Results[i].Picture = nil
		require.True(t, bytesOf(r) == bytesOf(shown.Results[i]), "%s: other results", r.System)
	}
	require.Len(t, shown.Results[0].Faults, 2)
}

// A lesson's sentences describe its own run, so no other request gets them.
func TestOnlyAnUnchangedLessonHasStops(t *testing.T) {
	const lesson = `{"lesson": "lesson-1", "scenario": "one-message", "systems": ["kafka"]`
	unchanged, _ := ask(t, lesson+`}`)
	require.NotEmpty(t, unchanged.Lesson.Stops)
	linked, _ := ask(t, lesson+`, "edits": [{"system": "kafka", "set": {"key": "producer.acks", "value": "1"}}]}`)
	require.Contains(t, linked.Outcome.En, "20 ms", "an earlier release's link to the experiment")
	for _, request := range []string{
		lesson + `, "preview": true}`,
		lesson + `, "edits": [{"system": "kafka", "set": {"key": "producer.acks", "value": "0"}}]}`,
		lesson + `, "edits": [{"fault": {"action": "kill", "target": "primary", "at": 0.1, "for": 3}}]}`,
		`{"lesson": "lesson-99", "scenario": "one-message"}`,
		`{"lesson": "lesson-2", "scenario": "one-message"}`,
	} {
		a, f := ask(t, request)
		require.NotNil(t, f, request)
		require.Nil(t, a.Lesson, request)
		require.Zero(t, a.Outcome, request)
	}
}

// A new fault leaves the past as it was.
func TestPastStays(t *testing.T) {
	const base = `{"v": 1, "scenario": "primary-crash", "systems": ["kafka", "rocketmq", "rabbitmq-mirrored"], "edits": [{"set": {"key": "workload.producerRate", "value": 20}}`
	_, before := ask(t, base+`]}`)
	_, after := ask(t, base+`, {"fault": {"action": "pause", "target": "replica", "at": 30, "for": 5}}]}`)
	for i, r := range before.Results {
		x := after.Results[i]
		require.Len(t, x.Faults, 2)
		for k := range 300 { // steps of 0.1 s
			require.Equal(t, r.Series.Acked[k], x.Series.Acked[k], "%s at %d", r.System, k)
			require.Equal(t, r.Series.Delivered[k], x.Series.Delivered[k], "%s at %d", r.System, k)
		}
		for k, e := range r.Events {
			if e.T < result.Int(30) {
				require.Equal(t, e, x.Events[k])
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	const misspelt = "kafka.brokrs: unknown key (did you mean brokers?)"
	type inEnglish struct {
		Line, Column int
		Text         string
	}
	for request, want := range map[string]inEnglish{
		`{"scenario": "primary-crush"}`:                                                                          {Text: `there is no scenario "primary-crush"; did you mean primary-crash?`},
		`{"v": 2, "scenario": "primary-crash"}`:                                                                  {Text: "this request has version 2, but this mqsim supports only up to 1; upgrade mqsim"},
		`{"scenario": "free-kafka", "systems": ["x"]}`:                                                           {Text: `there is no system "x" (available: kafka)`},
		`{"scenario": "free-kafka", "systems": ["kafka"], "only": "x"}`:                                          {Text: `there is no system "x" (available: kafka)`},
		`{"scenario": "free-kafka", "edits": [{}]}`:                                                              {Text: "change 1 is neither a fault nor a setting"},
		`{"scenario": "free-kafka", "edits": [{"fault": {"action": "kill", "at": 1}}]}`:                          {Text: "fault 1: an action and a target are required"},
		`{"scenario": "free-kafka", "edits": [{"set": {"key": "kafka.brokrs", "value": 5}}]}`:                    {Text: misspelt},
		`{"yaml": "name: x\nduration: 60s\nworkload: {producerRate: 50}\nsystems: {kafka: {version: \"1.9\"}}"}`: {Line: 4, Column: 28, Text: ""},
	} {
		a, f := ask(t, request)
		require.Nil(t, f, request)
		require.NotEmpty(t, a.Problems, request)
		got := a.Problems[0]
		if want.Text == "" {
			want.Text = got.Text.En
		}
		require.True(t, strings.ContainsFunc(got.Text.Zh, func(r rune) bool { return unicode.Is(unicode.Han, r) }), request)
		require.Equal(t, want, inEnglish{got.Line, got.Column, got.Text.En}, request)
	}
	a, _ := ask(t, `{"scenario": "free-kafka", "edits": [{"set": {"key": "workload.producerRate", "value": 2000000}}]}`)
	require.Contains(t, a.Problems[0].Text.En, "the web UI's limits are 4,000,000 messages")
}

// A preview is quick and says that it is one; it has the same faults and stories of nearly the same length.
func TestPreview(t *testing.T) {
	testflag.Long(t)
	a, little := ask(t, `{"scenario": "primary-crash", "systems": ["kafka"], "preview": true}`)
	b, full := ask(t, `{"scenario": "primary-crash", "systems": ["kafka"]}`)
	require.True(t, a.Preview)
	require.False(t, b.Preview)
	require.Equal(t, a.YAML, b.YAML, "who copies gets the full run")
	outage := func(f *result.File) time.Duration {
		return time.Duration(f.Results[0].Metrics["write_outage"].Nanoseconds())
	}
	require.InDelta(t, outage(full), outage(little), float64(time.Second))

	// An unlimited rate becomes a fixed one, and a worker runs only its share of the systems.
	_, share := ask(t, `{"scenario": "capacity", "systems": ["kafka-1-partition", "kafka-3-partitions"], "only": "kafka-3-partitions", "preview": true}`)
	require.Len(t, share.Results, 1)
	require.Equal(t, "kafka-3-partitions", share.Results[0].System)
	require.LessOrEqual(t, share.Results[0].Metrics["attempted"], result.Int(previewMessages))
}

// Every scenario can be played, and every action does something somewhere.
func TestCatalogue(t *testing.T) {
	c := New().Catalogue()
	require.Len(t, c.Free, 4)
	for _, s := range c.Scenarios {
		require.NotEmpty(t, s.Systems, s.Name)
		require.NotEmpty(t, s.Topic, s.Name)
	}
	for _, s := range testflag.Sample(c.Scenarios, 10) {
		e, _, _ := scenarios.Find(s.Name)
		sc, _ := e.Load()
		require.NoError(t, affordable(sc, nil), s.Name)
	}
	require.Len(t, c.Settings, 3)

	// The start page lists every scenario once, and the tables of the library name only what exists.
	var names, listed []string
	for _, s := range c.Scenarios {
		names = append(names, s.Name)
		require.Subset(t, s.Featured, strings.Fields(featured[s.Name]), s.Name)
		if s.Prediction != nil && s.Featured != nil {
			require.Subset(t, s.Featured, s.Prediction.Systems, "%s would not ask its prediction", s.Name)
		}
	}
	for _, s := range c.Subjects {
		listed = append(listed, s.Scenarios...)
	}
	require.ElementsMatch(t, names, listed)
	for name := range featured {
		require.Contains(t, names, name)
	}

	targets := map[string]string{"process": "broker-1", "machine": "broker-1", "disk": "broker-1", "link": "broker-1", "client": "producer-0"}
	short := Edit{Set: &Setting{Key: "duration", Value: "16s"}}
	for _, a := range testflag.Sample(c.Actions, 4) {
		for _, on := range a.On {
			f := map[string]any{"action": a.Action, "target": targets[on], "at": 10, "for": 5}
			if on == "link" {
				f["peer"] = "broker-2"
			}
			for _, x := range a.Fields {
				f[x.Key] = x.Default
			}
			r, err := json.Marshal(map[string]any{"scenario": "free-kafka", "preview": true, "edits": []any{short, map[string]any{"fault": f}}})
			require.NoError(t, err)
			got, file := ask(t, string(r))
			require.Empty(t, got.Problems, "%s on %s\n%s", a.Action, on, got.YAML)
			require.True(t, file.Results[0].Faults[0].TookHold, "%s on %s", a.Action, on)
		}
	}
}

func TestACaseOfTheLibraryCanBePlayedAndChanged(t *testing.T) {
	r := &Request{Scenario: "comparison.replica", Systems: []string{"rabbitmq-quorum"}, Edits: []Edit{{Set: &Setting{Key: "seed", Value: 2}}}}
	a, err := New().Play(t.Context(), r)
	require.NoError(t, err)
	require.Empty(t, a.Problems)
	require.Contains(t, a.YAML, "name: my-comparison.replica")
	require.Contains(t, string(a.Results), `"kill"`)

	subjects := New().Catalogue().Subjects
	subject := subjects[len(subjects)-1]
	require.Contains(t, subject.Scenarios, "comparison.crash")
	require.NotContains(t, subject.Scenarios, "comparison")
}
