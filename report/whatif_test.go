package report

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// What one message went through, and what one setting changes, as printed on 80 and on 120 columns.
func TestBiographyAndWhatIfGolden(t *testing.T) {
	life := &result.Biography{Schema: result.BiographySchema, Scenario: "primary-crash", System: "kafka-acks1", Seed: 42, Message: "p0-20418",
		Told: "acked", Stored: "nowhere", Received: "never", Cause: "unreplicated-tail", Class: result.Allowed, By: "acks=1",
		Why: "The answer does not wait for followers, which fetch later; a new leader without the tail makes the old one cut it.", Copies: copies(), Steps: story(), TraceHash: "h1"}
	change := func(metric string, before, after result.Number, better int) result.Change {
		return result.Change{Metric: metric, Before: before, After: after, Better: better}
	}
	event := func(at result.Number, host, kind, text string) *result.Event {
		return &result.Event{T: at, Host: host, Kind: kind, Text: text}
	}
	changes := []result.Change{
		change("acked", result.Int(29500), result.Int(29800), 1), change("lost", 0, result.Int(3), -1), change("lost.unreplicated-tail", 0, result.Int(3), -1),
		change("write_outage", ms(16_060), ms(16_027), -1), change("failover", result.Never, ms(6500), -1), change("write_served", result.Int(73), result.Int(90), 1),
		change("p50", ms(4), ms(1), -1), change("p99", ms(15_500), ms(15_499), -1), change("network_bytes", result.Int(142_736_825), result.Int(97_500_643), -1), change("busy_cpu", result.Int(4), result.Int(5), 0),
	}
	what := &result.WhatIf{Schema: result.WhatIfSchema, Version: "0.0.1", Scenario: "primary-crash", Change: []string{"kafka.producer.acks=1"}, Pairs: []result.WhatIfPair{
		{System: "kafka", Seed: 42, Before: result.Pass, After: result.Fail, Changes: changes,
			DowntimeBefore: result.Downtime{Writes: ms(16_060), Reads: ms(16_500)}, DowntimeAfter: result.Downtime{Writes: ms(16_027), Reads: ms(6500)},
			FirstEvent: &result.Parting{Before: event(ms(27_754), "broker-1", "session-expired", "session 0x28"), After: event(ms(17_754), "broker-1", "session-expired", "session 0x28")}},
		{System: "kafka", Seed: 43, Before: result.Pass, After: result.Pass, Changes: []result.Change{},
			FirstEvent: &result.Parting{After: event(ms(27_770), "broker-2", "hw-stalled", "t0-0: ISR 2,3 is smaller than min.insync.replicas")}},
		{System: "kafka", Seed: 44, Before: result.Pass, After: result.Pass, Changes: []result.Change{},
			FirstEvent: &result.Parting{Before: event(ms(6), "producer-0", "acked", "p0-0"), After: event(ms(9), "producer-0", "rejected", "p0-0")}},
		{System: "kafka", Seed: 45, Before: result.Pass, After: result.Pass, Changes: []result.Change{}},
	}}
	for _, o := range []struct {
		name string
		Options
	}{{"80", Options{}}, {"120-verbose", Options{Width: 120, Verbose: true}}} {
		var b bytes.Buffer
		require.NoError(t, WriteBiography(&b, life, "table", o.Options))
		golden(t, "biography-"+o.name+".txt", b.Bytes())
		b.Reset()
		require.NoError(t, WriteWhatIf(&b, what, "table", o.Options))
		golden(t, "whatif-"+o.name+".txt", b.Bytes())
	}
}
