package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// Both groups are new, so they lose their offsets in a blackout, and start again at the end of the log.
const twoGroupsSkip = `duration: 90s
systems: {kafka: {version: "4.1", topic: {replication.factor: 3, min.insync.replicas: 2}}}
streams: [{name: audit, producers: [{rate: 20}], consumers: [{group: new}, {group: new}]}]
faults: [{at: 20s, duration: 10s, action: power-loss, selector: brokers, mode: all, crash: all}]
`

const expiring = `duration: 20s
systems: {rabbitmq: {version: "4.2", nodes: 1, queue: {x-message-ttl: 2000}}}
workload: {producerRate: 10}
operations: [{at: 5s, do: restart-client, selector: consumers, took: 7s}]
`

func TestOneCheckFailsOnEveryObjection(t *testing.T) {
	r := runText(t, twoGroupsSkip+"expect: {all: [lost == 0, problems == 0]}").Results[0]
	require.Equal(t, result.Fail, r.Verdict)
	assert.True(t, r.Expectations[0].Pass)
	assert.Regexp(t, `^\d \(\d+ messages skipped`, r.Expectations[1].Actual)
	assert.Equal(t, result.Int(int64(len(r.Objections))), r.Metrics["problems"])

	failover := runText(t, `duration: 30s
systems: {kafka: {version: "4.1"}}
workload: {producerRate: 10}
faults: [{at: 5s, duration: 15s, action: kill, selector: primary}]
expect: {all: [problems == 0, write_downtime > 5s]}`).Results[0]
	assert.Equal(t, result.Pass, failover.Verdict, "an outage that ended is no problem")
}

func TestAMessageThatTwoGroupsSkipCountsOnce(t *testing.T) {
	r := runText(t, twoGroupsSkip).Results[0]
	skipped := r.Metrics["skipped"].Fixed(0)
	require.Positive(t, r.Ledger.Reads[0].Skipped)
	require.Greater(t, r.Ledger.Reads[0].Skipped+r.Ledger.Reads[1].Skipped, r.Metrics["skipped"].Whole())

	assert.Equal(t, r.Metrics["skipped"].Whole(), r.Missing())
	screen := screenOf(t, r)
	assert.Contains(t, screen, "; mqsim "+skipped+" messages were skipped")
	assert.Regexp(t, skipped+` messages were skipped \(acknowledged in this period, for group new-\d`, screen)
}

func TestEachTopicKeepsItsOwnSkippedMessages(t *testing.T) {
	r := runText(t, strings.Replace(twoGroupsSkip, "streams: [", "streams: [{name: pay, producers: [{rate: 20}], consumers: [{group: new}]}, ", 1)).Results[0]
	screen := screenOf(t, r)
	assert.Regexp(t, `skipped \(acknowledged in this period, in audit, for group new-[12]`, screen)
	assert.Contains(t, screen, fmt.Sprintf("%d messages were skipped (acknowledged in this period, in pay, for group new-0", r.Ledger.Reads[0].Skipped))
}

func TestGroupsThatSkipPartlyTheSameMessagesGetALineEach(t *testing.T) {
	r := draw{}.result(1)
	r.Harms = []result.Harm{
		{Kind: result.HarmSkipped, Subscriber: "a", Count: 40, Reasons: because("reset", 0)},
		{Kind: result.HarmSkipped, Subscriber: "b", Count: 30, Shared: 5, Reasons: because("reset", 0)},
		{Kind: result.HarmSkipped, Subscriber: "c", Count: 9, Shared: 9, Reasons: because("reset", 0)},
	}
	assert.Regexp(t, `65 messages were skipped.* 40 messages .*group a\).* 30 messages .*group b\).* 9 messages .*group c\)`, screenOf(t, r))
}

func TestNoColumnContradictsTheCheckOfItsName(t *testing.T) {
	assert.NotContains(t, screenOf(t, runText(t, expiring).Results...), "otherwise", "no check has its name")

	screen := screenOf(t, runText(t, expiring+"expect: {all: [lost == 0, throughput > 20]}").Results...)
	assert.Regexp(t, `lost expired or.* system .* otherwise deleted`, screen)
	assert.Regexp(t, `lost == 0, was \d+ \(this metric includes messages that expired`, screen)

	const withoutPhases = `duration: 10s
systems: {rabbitmq: {version: "4.2", nodes: 1, queue: {x-message-ttl: 1000}}}
streams: [{name: t, producers: [{rate: 10}], consumers: [{start: drain}]}]
expect: {all: [throughput > 20]}`
	assert.Contains(t, readResults(t, "table", runText(t, withoutPhases), Options{})["rabbitmq"], "kept throughput")

	behind := `duration: 5s
drain: {quiet: 1s}
systems: {kafka: {version: "4.1"}}
workload: {producerRate: 10}
faults: [{at: 2s, action: client-crash, selector: consumers, permanent: true}]
expect: {all: [skipped == 0]}`
	assert.Regexp(t, `skipped == 0, was \d+ \(this metric includes messages that are still unread`, screenOf(t, runText(t, behind).Results...))
}
