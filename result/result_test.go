package result_test

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"os"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
)

// sample uses every type of a result at least once.
func sample() *result.File {
	return &result.File{
		Schema: result.Schema, Version: "0.0.1", Engine: "5e4d3c2b1a09", Set: []string{"workload.producerRate=100"},
		Scenarios: []result.Scenario{{Name: "primary-crash", File: "primary-crash.yaml", Library: true,
			Title: result.Text{En: "The primary's process is killed", Zh: "主节点进程被杀"}}},
		Results: []*result.Result{{
			Scenario: "primary-crash", System: "kafka-acks1", Model: "kafka", Seed: 1<<64 - 1, Verdict: result.Fail,
			Digest: "ab12", Window: [2]result.Number{result.Int(2), result.Int(60)}, Ended: result.Seconds[int64](66_200_000_000), EventsTotal: 1234567,
			Config: result.Config{Set: map[string]string{"topic.min.insync.replicas": "1", "producer.acks": "1"}},
			Metrics: result.Metrics{
				"p99": result.Seconds[int64](4_200_000), "lost": result.Int(3), "attempted": result.Int(30000), "rpo": result.Never,
				"write_outage":           result.Seconds[int64](14_200_000_000),
				"lost.unreplicated-tail": result.Int(3), "zz_own": result.Int(1), "isr_min": result.Int(2), "a_own": result.Int(1), "lost.SEND_OK": result.Int(0),
			},
			Phases: result.Phases{"recovery": {}, "steady": {"throughput": result.Int(500)}, "fault": nil, "own": {"acked": result.Int(1)}},
			Outages: []result.Outage{{Kind: "write", Scope: "full", From: result.Seconds[int64](10_600_000_000), To: result.Seconds[int64](24_800_000_000),
				Fault: "crash", Edge: "start", EndedBy: "failover", EndedHow: "new leader"}},
			Losses:    []result.Loss{{Cause: "unreplicated-tail", Class: result.Allowed, By: "acks=1", Count: 3, Examples: []string{"p0-20418"}}},
			Anomalies: []result.Loss{{Cause: "duplicate", Class: result.Known, By: "KIP-98", Count: 1}},
			Promises:  []result.Promise{{Cause: "unreplicated-tail", Class: result.Allowed, By: "acks=1", Why: "acks < all"}},
			Faults: []result.Fault{{Name: "crash", Action: "kill", Hosts: []string{"broker-1"}, From: result.Seconds[int64](10_600_000_000),
				To: result.Never, TookHold: true, Touched: 1}},
			Operations:   []result.Operation{{Do: "restart", At: result.Int(20), Answer: "refused: \"no\" {[,]}"}},
			Expectations: []result.Expectation{{Check: "lost == 0", Actual: "3", Line: 58, Because: result.Text{En: "a reason"}}},
			Series: &result.Series{Step: result.Ratio(1, 10), Due: []int64{50, 50}, Acked: []int64{50, 0},
				P50: []result.Number{result.Seconds[int64](1_100_000), result.Never}},
			Roles:     []result.Role{{Host: "broker-1", To: result.Seconds[int64](10_600_000_000), Role: "leader"}},
			Events:    []result.Event{},
			Flow:      []result.Flow{{Told: "acked", Stored: "truncated", Received: "never", Count: 3}},
			Why:       []result.Why{{Text: result.Text{En: "rule", Zh: "规则"}, Source: "ReplicaManager.scala"}},
			TraceHash: "cd34",
		}},
	}
}

func TestCanonicalForm(t *testing.T) {
	got, err := sample().Bytes()
	require.NoError(t, err)
	if testflag.Update() {
		require.NoError(t, os.WriteFile("testdata/sample.json", got, 0o644))
	}
	want, err := os.ReadFile("testdata/sample.json")
	require.NoError(t, err)
	require.Equal(t, string(want), string(got))
}

func TestRoundTrip(t *testing.T) {
	for name, f := range map[string]*result.File{"full": sample(), "summary": sample().Summarize(), "empty": {Schema: result.Schema, Version: result.Version}} {
		once, err := f.Bytes()
		require.NoError(t, err)
		back, err := result.Read(name, once)
		require.NoError(t, err)
		twice, err := back.Bytes()
		require.NoError(t, err)
		require.Equal(t, string(once), string(twice), name)
	}
}

func TestWriteLeavesItsInputAlone(t *testing.T) {
	f := sample()
	_, err := f.Bytes()
	require.NoError(t, err)
	require.Nil(t, f.Results[0].Series.Lag)
	require.Nil(t, f.Results[0].Operations[0].Hosts)
}

func TestSummary(t *testing.T) {
	f := sample()
	f.Results[0].Events = []result.Event{{Kind: "isr-shrink"}, {Kind: "isr-expand"}}
	f.Results[0].EventsOmitted = 5
	b, err := f.Summarize().Bytes()
	require.NoError(t, err)
	for _, key := range []string{`"series"`, `"roles"`, `"events"`} {
		require.NotContains(t, string(b), key)
	}
	require.Contains(t, string(b), `"events_omitted": 7`)
	require.NotNil(t, f.Results[0].Series, "the original keeps its series")
}

// What jq, Python and a Windows shell make of a file is the same result.
func TestReadAfterOtherTools(t *testing.T) {
	good, err := sample().Bytes()
	require.NoError(t, err)
	sixteen := func(order binary.AppendByteOrder) (out []byte) {
		for _, unit := range utf16.Encode([]rune("\ufeff" + strings.ReplaceAll(string(good), "\n", "\r\n"))) {
			out = order.AppendUint16(out, unit)
		}
		return out
	}
	var sorted any // as jq -S and json.dumps(sort_keys=True) write it
	decoder := json.NewDecoder(bytes.NewReader(good))
	decoder.UseNumber()
	require.NoError(t, decoder.Decode(&sorted))
	indented, err := json.MarshalIndent(sorted, "", "    ")
	require.NoError(t, err)
	numbers := strings.NewReplacer("0.0042", "4.2e-03", "14.2", "14.200000000000001", "30000", "3e+04", "[50,0]", "[50, 0]")
	for name, data := range map[string][]byte{
		"BOM":        append([]byte("\ufeff"), good...),
		"UTF-16":     sixteen(binary.LittleEndian),
		"big endian": sixteen(binary.BigEndian),
		"sorted":     indented,
		"numbers":    []byte(numbers.Replace(string(good))),
		"escapes":    []byte(strings.ReplaceAll(string(good), "主", `\u4e3b`)),
	} {
		f, err := result.Read(name, data)
		require.NoError(t, err, name)
		again, err := f.Bytes()
		require.NoError(t, err)
		require.Equal(t, string(good), string(again), name)
	}
}

func TestReadErrors(t *testing.T) {
	good, err := sample().Bytes()
	require.NoError(t, err)
	for _, c := range []struct{ name, in, want string }{
		{"empty", "  \n", "x.json: the file is empty"},
		{"not JSON", "{\n \"schema\": oops}", "x.json:2:12: invalid character 'o'"},
		{"a list", "[]", "x.json:1:1: "},
		{"no schema", `{"a": 1}`, `x.json: not an mqsim result file: the key "schema" is missing`},
		{"other schema", `{"schema": "mqsim.result/v9"}`, `schema is "mqsim.result/v9"; this mqsim reads "mqsim.result/v1"`},
		{"unknown key", `{"schema": "mqsim.result/v1", "version": "9.0", "foo": 1}`, `x.json: json: unknown field "foo" (the file was written by mqsim 9.0, this is ` + result.Version + `)`},
		{"verdict", strings.ReplaceAll(string(good), `"verdict": "fail"`, `"verdict": "maybe"`), `results[0]: verdict "maybe"`},
		{"number", strings.Replace(string(good), `"ended": 66.2`, `"ended": 6e99`, 1), `x.json:28:13: "6e99"`},
		{"count", strings.Replace(string(good), "1234567", "1e+05", 1), "x.json:29:24: results.0.events_total cannot be a JSON number 1e+05"},
		{"type", strings.Replace(string(good), `"system": "kafka-acks1"`, `"system": 7`, 1), "cannot be a JSON number"},
		{"window", strings.Replace(string(good), "[2,60]", "[60,2]", 1), "window [60, 2] is not a valid time range"},
		{"cut off", string(good[:len(good)/2]), "unexpected end"},
		{"trailing", string(good) + "{}", "x.json:"},
	} {
		_, err := result.Read("x.json", []byte(c.in))
		require.ErrorContains(t, err, c.want, c.name)
	}
}

func TestWorst(t *testing.T) {
	f := func(vs ...result.Verdict) *result.File {
		out := &result.File{}
		for _, v := range vs {
			out.Results = append(out.Results, &result.Result{Verdict: v})
		}
		return out
	}
	require.Equal(t, result.Pass, f().Worst())
	require.Equal(t, result.Pass, f(result.Pass, result.Pass).Worst())
	require.Equal(t, result.Fail, f(result.Pass, result.Fail, result.Pass).Worst())
	require.Equal(t, result.Invalid, f(result.Fail, result.Invalid, result.Pass).Worst())
	broken := f(result.Pass)
	broken.Results[0].Broken = []result.Broken{{Invariant: "hw-below-leo"}}
	require.Equal(t, result.Invalid, broken.Worst())
}

func TestTable(t *testing.T) {
	seen := map[string]bool{}
	for _, m := range result.Table() {
		require.False(t, seen[m.Name], m.Name)
		seen[m.Name] = true
		require.NotEmpty(t, m.Doc.En, m.Name)
		require.NotEmpty(t, m.Doc.Zh, m.Name)
		require.NotEmpty(t, m.Unit.In("en"), m.Name)
	}
	for name, known := range map[string]bool{
		"lost": true, "lost.unreplicated-tail": true, "send_status.FLUSH_DISK_TIMEOUT": true, "e2e_p99": true,
		"lost.": false, "acked.x": false, "loss": false, "": false,
	} {
		_, ok := result.LookupMetric(name)
		require.Equal(t, known, ok, name)
	}
	text, ok := result.Explain("write_outage", "zh")
	require.True(t, ok)
	require.Contains(t, text, "指标")
}

// A canonical file survives reading and writing; whatever is not one is refused without a panic.
func FuzzRead(f *testing.F) {
	good, _ := sample().Bytes()
	f.Add(good)
	f.Add([]byte(`{"schema":"mqsim.result/v1","version":"","results":[null]}`))
	f.Add([]byte(`{"schema":"mqsim.result/v1","version":"","results":[{"scenario":"a","system":"b","verdict":"pass","window":[0,1]}]}`))
	f.Fuzz(func(t *testing.T, in []byte) {
		file, err := result.Read("fuzz", in)
		if err != nil {
			return
		}
		once, err := file.Bytes()
		require.NoError(t, err)
		again, err := result.Read("fuzz", once)
		require.NoError(t, err)
		twice, err := again.Bytes()
		require.NoError(t, err)
		require.True(t, bytes.Equal(once, twice))
	})
}

func TestNumbersOfOtherPrograms(t *testing.T) {
	for text, want := range map[string]string{
		"8.5e-05": "0.000085", "1e+05": "100000", "1E5": "100000", "-2.5e1": "-25", "42.0": "42", "33.333333000000003": "33.333333",
		"0.0000005": "0.000001", "-4e-7": "0", "5e-324": "0",
	} {
		var n result.Number
		require.NoError(t, json.Unmarshal([]byte(text), &n), text)
		require.Equal(t, want, n.String(), text)
	}
	for _, text := range []string{"1e13", "1e999999999", "1e-999999999", `"1e5"`, "true"} {
		require.Error(t, json.Unmarshal([]byte(text), new(result.Number)), text)
	}
}
