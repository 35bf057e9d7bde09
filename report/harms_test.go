package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

func because(rule string, length int64) []result.Reason {
	return []result.Reason{{Rule: rule, Blocker: "server-down", To: result.Int(length), Text: result.Text{En: rule}}}
}

func TestEachTopicHasItsOwnCause(t *testing.T) {
	down := func(length int64, partitions ...string) result.Incident {
		in := outage(result.WriteSide, 0, length, "election", partitions...)
		in.PartitionsOf = 4
		return in
	}
	r := draw{}.result(1)
	r.Load.Streams = 4
	setIncidents(r, down(57, "a/logs-0", "b/pay-ments-1"))
	require.Equal(t, "0–57 s Writes are down (on logs and pay-ments): election.", tell(r))

	r.Incidents[0].ByPartition = []result.PartitionReasons{
		{Partitions: []string{"a/logs-0"}, Reasons: because("one replica", 57)}, {Partitions: []string{"b/pay-ments-1"}, Reasons: because("election", 55)},
	}
	require.Equal(t, "0–57 s Writes are down (on logs and pay-ments): on pay-ments, election. On logs, one replica.", tell(r))

	r.Harms = []result.Harm{
		{Kind: result.HarmLost, Count: 3, Partitions: []string{"a/audit-0"}, Reasons: because("truncated", 0)},
		{Kind: result.HarmLost, Count: 90, Partitions: []string{"a/logs-0", "a/logs-1"}, Reasons: because("unflushed", 0)},
	}
	require.Contains(t, screenOf(t, r), "90 messages were lost (acknowledged in this period, in logs): unflushed. "+
		"0.0 s 3 messages were lost (acknowledged in this period, in audit): truncated. Details")

	r.Load.Streams = 1
	require.Contains(t, screenOf(t, r),
		"90 messages were lost (acknowledged in this period): unflushed. 0.0 s 3 messages were lost (acknowledged in this period): truncated.")
}

func TestAFailedExpectationGetsItsCause(t *testing.T) {
	r := draw{writes: 18}.result(1)
	r.Harms = []result.Harm{{Kind: result.HarmDuplicate, Count: 1, Reasons: because("a retry", 0)}}
	r.Expectations = []result.Expectation{{Check: "write_downtime < 5s"}}
	require.NotContains(t, screenOf(t, r), "a retry", "one message is not notable")

	r.Expectations = append(r.Expectations, result.Expectation{Check: "duplicates == 0"})
	require.Contains(t, screenOf(t, r), "the master is down. 0.0 s 1 message was duplicated: a retry.")
}

func TestALossIsBlamedOnlyForAStopThatDowntimeLeaves(t *testing.T) {
	r := draw{lost: 9}.result(1)
	r.Harms[0].Last = result.Int(39)
	tellReads := func(incidents ...result.Incident) string {
		setIncidents(r, incidents...)
		r.Outages = append(impact.ListOutages(r, result.WriteSide), result.Outage{Kind: "read", To: result.Int(39)})
		return tell(r)
	}

	require.Contains(t, tellReads(outage(result.WriteSide, 0, 20, "election", "a", "b"), outage(result.ReadSide, 20, 19, "stale route", "a", "b")),
		"0–39 s Reads are down: until 20 s, there is nothing to read, because writes are held up or fail. From 20 s, stale route. 0")
	require.Contains(t, tellReads(outage(result.ReadSide, 30, 9, "stale route", "a", "b")),
		"0–39 s Reads are down: until 30 s, the messages that are due are lost or skipped. From 30 s, stale route. 0")
}

func TestWeakAcksAreAWaitWithACount(t *testing.T) {
	r := draw{}.result(1)
	r.Ledger.Writes = result.WriteOutcomes{Due: 9000, Weak: 670}
	r.Harms = []result.Harm{{Kind: result.HarmWeak, Count: 670, Status: "SLAVE_NOT_AVAILABLE", Reasons: because("no slave", 0)}}
	r.Incidents = []result.Incident{slow(outage(result.WriteSide, 0, 67, "no slave", "a", "b"))}
	r.Incidents[0].Weak = 670
	require.Contains(t, screenOf(t, r), "writes were degraded; 670 messages were weakly acknowledged.")
	require.Equal(t, "0–67 s Weak acks: no slave.", tell(r))
}

func TestAReportHasVersionsAndTheSizeOfFaults(t *testing.T) {
	f := runText(t, `duration: 4s
workload: {producerRate: 10}
systems: {old: {model: rabbitmq, version: "3.10"}, new: {model: rabbitmq, version: "4.1"}, kafka: {version: "3.9", coordination: zookeeper}}
faults:
  - {at: 1s, duration: 1s, action: loss, selector: primary, percent: 3}
  - {at: 1s, duration: 1s, action: delay, selector: primary, latency: 100ms, jitter: 5ms}
  - {at: 1s, duration: 1s, action: cpu, selector: primary}`)
	text := oneLine(render(t, "table", f, Options{}))
	require.Regexp(t, `old: RabbitMQ 3\.10\.\d+, .* new: RabbitMQ 4\.1\.\d+, .* kafka: Kafka 3\.9\.\d+ with ZooKeeper,`, text)
	require.Equal(t, 1, strings.Count(text, "Kafka 3.9"), text)

	for _, r := range f.Results {
		r.Story = nil // as in a baseline
	}
	require.Regexp(t, `RabbitMQ 3\.10\.\d+ \(old\), RabbitMQ 4\.1\.\d+ \(new\), Kafka 3\.9\.\d+ with ZooKeeper `, screenOf(t, f.Results...))
	require.Regexp(t, `1.0–2.0 s 3% of the packets .* delayed by 100 ms, with 5 ms of jitter.* 10 times as long`, text)
}

func TestALongLessonIsCutAtASentence(t *testing.T) {
	lesson := result.Text{En: strings.Repeat("Version 3.9 waits for the session to expire. ", 20)}
	lesson.Zh = strings.Repeat("3.9 版本要等到会话过期才开始选主。", 20)
	f := &result.File{Results: []*result.Result{draw{}.result(1)}, Scenarios: []result.Scenario{{Name: "s", Library: true, Lesson: lesson}}}
	for lang, end := range map[string]string{"en": `expire\.\s+More:\s+$`, "zh": `选\s*主。\s*完\s*整\s*内\s*容：\s*$`} {
		_, text, _ := strings.Cut(string(render(t, "table", f, Options{Lang: lang})), labelLesson.In(lang))
		text, _, pointed := strings.Cut(text, "mqsim show s\n")
		require.True(t, pointed, text)
		require.Equal(t, maxLessonLines-1, strings.Count(text, "\n"), text)
		require.Regexp(t, end, text)
	}
}
