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

func TestTheTableDoesNotReassure(t *testing.T) {
	const load = "duration: 40s\nworkload: {partitionsPerTopic: 1, producerRate: 20}\n"
	for name, c := range map[string]struct{ scenario, want string }{
		"every broker is dead": {
			`systems: {kafka: {version: "4.1"}}
faults: [{at: 5s, duration: 15s, action: kill, selector: brokers, mode: all}]`,
			`kafka 5\d% 5\d% 19 s 19 s 0 0 \d+ 20/s 0/s .* 5–20 s broker-1, broker-2 and broker-3 are killed`,
		},
		"writes are confirmed and dropped": {
			`systems: {rabbitmq: {version: "3.10"}}
faults: [{at: 5s, duration: 15s, action: kill, selector: primary}]`,
			`reads were down for 2\d s.* rabbitmq \d+% [34]\d% 0 s 2\d s 4\d\d \d \d+ .*20/s 0/s .* no other node has the queue`,
		},
		"consumed messages lose every replica": {
			`systems: {kafka: {version: "3.9", coordination: zookeeper}}
faults: [{at: 5s, duration: 1s, action: wipe, selector: brokers, mode: all}]`,
			`lost after.* delivery`,
		},
		"a follower is dead": {
			`systems: {rabbitmq: {version: "4.1", queue: {x-queue-type: quorum}}}
faults: [{at: 5s, duration: 15s, action: kill, selector: n3}]`,
			`rabbitmq 100% 100% 0 s 0 s 0 0 \d 20/s 20/s 20/s`,
		},
	} {
		text := oneLine(render(t, "table", runText(t, load+c.scenario), Options{}))
		require.Regexp(t, c.want, text, name)
		require.NotContains(t, text, "EXPECTATIONS", "the file has none")
	}
}

func TestEverySystemHasItsSetupInEveryFormat(t *testing.T) {
	f := runText(t, `duration: 4s
workload: {producerRate: 10}
systems: {kafka: {version: "4.3"}, rocketmq: {version: "5.5", broker: {brokerRole: SYNC_MASTER}}}`)
	for lang, wanted := range map[string][]string{
		"en": {"No system lost a message. ", "s default; Kafka", "MASTER that waits for no slave"},
		"zh": {"所有系统都没有丢失消息", "mqsim 的默认值", "inSyncReplicas=1"},
	} {
		for format, details := range map[string]string{"table": "--timeline", "markdown": "<details", "html": `<details class="rest"`} {
			text, _, _ := strings.Cut(oneLine(render(t, format, f, Options{Lang: lang})), details)
			for _, want := range wanted {
				require.Contains(t, strings.ReplaceAll(text, " ", ""), strings.ReplaceAll(want, " ", ""), format)
			}
		}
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
