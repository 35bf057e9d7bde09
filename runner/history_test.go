package runner

import (
	"bytes"
	"context"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/workload/jepsen"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// TestHistoryAsJepsenReadsIt checks what jepsen.tests.kafka builds on: a process does one thing at a time,
// and each consumer is one process. Its rule for a lost write (the ack told an offset, somebody read a
// higher one of the partition, and nobody read this message) finds what the judge found.
func TestHistoryAsJepsenReadsIt(t *testing.T) {
	testflag.Long(t)
	var history bytes.Buffer
	f, err := Run(context.Background(), Options{Scenarios: []*scenarios.Scenario{load(t, "acks-ladder")}, Systems: []string{"kafka-acks1"}, History: &history})
	require.NoError(t, err)

	type place struct {
		key    string
		offset float64
	}
	busy, reader := map[int]bool{}, map[string]int{}
	acked, read, highest := map[float64]place{}, map[float64]bool{}, map[string]float64{}
	for lines := json.NewDecoder(&history); lines.More(); {
		var l struct {
			jepsen.Line
			Value []any `json:"value"`
		}
		require.NoError(t, lines.Decode(&l))
		require.Equal(t, l.Type != "invoke", busy[l.Process], "%+v", l)
		busy[l.Process] = l.Type == "invoke" || l.Type == "info"
		if l.F != "send" {
			if _, known := reader[l.Client]; !known {
				reader[l.Client] = l.Process
			}
			require.Equal(t, reader[l.Client], l.Process)
		}
		if l.Type != "ok" || l.F == "subscribe" || l.F == "assign" {
			continue
		}
		op := l.Value[0].([]any)
		if l.F == "send" {
			at := op[2].([]any)
			acked[at[1].(float64)] = place{op[1].(string), at[0].(float64)}
			continue
		}
		for key, pairs := range op[1].(map[string]any) {
			for _, pair := range pairs.([]any) {
				at := pair.([]any)
				read[at[1].(float64)] = true
				highest[key] = max(highest[key], at[0].(float64))
			}
		}
	}
	lost := 0
	for message, at := range acked {
		if !read[message] && at.offset < highest[at.key] {
			lost++
		}
	}
	require.Positive(t, lost)
	require.Equal(t, f.Results[0].Metrics["lost"], result.Int(int64(lost)))
}

// TestHistoryOfRetries: a message that comes again has no offset in the queue that its producer was told.
func TestHistoryOfRetries(t *testing.T) {
	var history bytes.Buffer
	_, err := Run(context.Background(), Options{Scenarios: []*scenarios.Scenario{load(t, "pull-or-pop")}, Systems: []string{"rocketmq-pop"}, History: &history})
	require.NoError(t, err)
	again := 0
	for lines := json.NewDecoder(&history); lines.More(); {
		var l struct {
			F, Type string
			Value   []any
		}
		require.NoError(t, lines.Decode(&l))
		if l.F != "poll" || l.Type != "ok" {
			continue
		}
		for key, pairs := range l.Value[0].([]any)[1].(map[string]any) {
			for _, pair := range pairs.([]any) {
				if pair.([]any)[0] == nil {
					require.Contains(t, key, "a/t0-")
					again++
				}
			}
		}
	}
	require.Positive(t, again)
}
