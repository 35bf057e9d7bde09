package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

func oneLine(text []byte) string { return strings.Join(strings.Fields(string(text)), " ") }

func runText(t *testing.T, text string) *result.File {
	t.Helper()
	sc, problems := scenarios.Load("test.yaml", []byte("name: test\n"+text))
	require.Empty(t, problems)
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}})
	require.NoError(t, err)
	return f
}

// Systems with the same cause share a paragraph, but not a fix whose conditions differ.
func TestEveryFixHasItsNote(t *testing.T) {
	f := runText(t, `duration: 20s
workload: {producerRate: 10}
systems: {a: {model: rocketmq}, b: {like: a}, c: {like: a}}
faults: [{at: 5s, duration: 5s, action: kill, selector: primary}]`)
	for i, r := range f.Results {
		note := []string{"First", "First", "Second"}[i]
		r.Advice = []result.Advice{{For: "write_downtime", Set: []string{"x=1"}, Note: result.Text{En: note + "EN", Zh: note + "ZH"}}}
	}
	for _, lang := range []string{"en", "zh"} {
		first, second := "First"+strings.ToUpper(lang), "Second"+strings.ToUpper(lang)
		for format, details := range map[string]string{"table": "--timeline", "markdown": "<details", "html": `<details class="rest"`} {
			text := string(render(t, format, f, Options{Lang: lang}))
			_, paragraphs, _ := strings.Cut(text, "x=1")
			paragraphs, _, _ = strings.Cut(paragraphs, details)
			require.Equal(t, 1, strings.Count(paragraphs, first), text)
			require.Equal(t, 1, strings.Count(paragraphs, second), text)
		}
	}
}

func TestTheTableDoesNotReassure(t *testing.T) {
	const load = "duration: 40s\nworkload: {partitionsPerTopic: 1, producerRate: 20}\n"
	for name, c := range map[string]struct{ scenario, want string }{
		"every broker is dead": {
			`systems: {kafka: {version: "4.1"}}
faults: [{at: 5s, duration: 15s, action: kill, selector: brokers, mode: all}]`,
			`kill brokers at 5 s for 15 s .* kafka down 2\d\.\d s idle 2\d\.\d s 0 0 20/s`,
		},
		"writes are confirmed and dropped": {
			`systems: {rabbitmq: {version: "3.10"}}
faults: [{at: 5s, duration: 15s, action: kill, selector: primary}]`,
			`rabbitmq drops 22\.\d s idle 22\.\d s 4\d\d \d 8\.\d/s`,
		},
		"consumed messages lose every replica": {
			`systems: {kafka: {version: "3.9", coordination: zookeeper}}
faults: [{at: 5s, duration: 1s, action: wipe, selector: brokers, mode: all}]`,
			`lost .*erased .* erased: consumed, and then removed`,
		},
		"a follower is dead": {
			`systems: {rabbitmq: {version: "4.1", queue: {x-queue-type: quorum}}}
faults: [{at: 5s, duration: 15s, action: kill, selector: n3}]`,
			`rabbitmq no outage no outage 0 0 20/s`,
		},
	} {
		text := oneLine(render(t, "table", runText(t, load+c.scenario), Options{}))
		require.Regexp(t, c.want, text, name)
		require.NotContains(t, text, "EXPECTATIONS", "the file has none")
	}
}

func TestTheMainCauseHasMostOfTheHarm(t *testing.T) {
	reason := func(rule, host string, length int64) result.Reason {
		return result.Reason{Rule: rule, Host: host, To: result.Int(length), Text: result.Text{En: rule + " on " + host}}
	}
	for want, reasons := range map[string][]result.Reason{
		"a on n1":                                          {reason("b", "n1", 1), reason("a", "n1", 9)},
		"a on n1 (6.0 s of that time)":                     {reason("a", "n1", 3), reason("b", "n1", 4), reason("a", "n1", 3)},
		"a on n2 (likewise on other hosts)":                {reason("a", "n1", 4), reason("a", "n2", 6)},
		"mqsim cannot name one main cause; see --timeline": {reason("a", "n1", 5), reason("b", "n1", 5)},
	} {
		f := incidentFinding(&result.Incident{To: result.Int(10), Reasons: reasons}, rankDown)
		require.Equal(t, want, released((&table{language: "en"}).causeText(f)))
	}
}

func TestTheLessonIsOnlyForTheUnchangedScenario(t *testing.T) {
	f := crash()
	f.Scenarios[0].Library, f.Scenarios[0].Lesson = true, result.Text{En: "The lesson"}
	for _, format := range []string{"table", "markdown", "html"} {
		f.Set = nil
		require.Contains(t, string(render(t, format, f, Options{})), "The lesson")
		f.Set = []string{"kafka.producer.acks=0"}
		require.NotContains(t, string(render(t, format, f, Options{})), "The lesson")
	}
}

func TestActualValuesAreRoundedUnlessThatHidesTheDifference(t *testing.T) {
	for _, c := range [][3]string{
		{"write_outage < 5s", "24.998585s", "25s"},
		{"write_outage <= 25s", "25.001s", "25.001s"},
		{"p99 <= 1300ms", "1.32s", "1.32s"},
		{"p99 < kafka-3.10.p99", "7.12345s, kafka-3.10.p99 2.06s", "7.1s, kafka-3.10.p99 2.1s"},
	} {
		require.Equal(t, c[2], rounded(result.Expectation{Check: c[0], Actual: c[1]}))
	}
}

func TestAKnownCauseIsToldBesideALongerUnknownOne(t *testing.T) {
	known := portion{result.Reason{Blocker: "election", Text: result.Text{En: "an election"}}, result.Int(8)}
	unknown := portion{result.Reason{Blocker: "unknown", Text: result.Text{En: "mqsim cannot tell"}}, result.Int(9)}
	f := &finding{incident: &result.Incident{}, size: result.Int(17), reasons: []portion{known, unknown}}
	require.Regexp(t, `^for 8(\.0)? s of that time, an election; mqsim cannot tell the rest$`, released((&table{language: "en"}).causeText(f)))
}
