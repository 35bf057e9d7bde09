package report

import (
	"encoding/json"
	"io"

	"github.com/mqsim/mqsim/result"
)

var openMessagingFormat = format{
	Name:   "openmessaging",
	doc:    "result files in OpenMessaging Benchmark format, for its charting tools",
	Render: openMessaging,
}

// testResult has the keys of OpenMessaging Benchmark's TestResult.java that a run can fill: latencies are milliseconds, rates per
// second, one entry of a list per ten seconds. A latency of mqsim counts from the due time, so that nothing is left for the delay
// from the due time to the sending, which its charts draw as well.
type testResult struct {
	Workload          string `json:"workload"`
	Driver            string `json:"driver"`
	MessageSize       int64  `json:"messageSize"`
	Topics            int    `json:"topics"`
	Partitions        int    `json:"partitions"`
	ProducersPerTopic int    `json:"producersPerTopic"`
	ConsumersPerTopic int    `json:"consumersPerTopic"`

	PublishRate      numbers `json:"publishRate"`
	PublishErrorRate numbers `json:"publishErrorRate"`
	ConsumeRate      numbers `json:"consumeRate"`
	Backlog          []int64 `json:"backlog"`

	PublishAvg   numbers `json:"publishLatencyAvg"`
	Publish50s   numbers `json:"publishLatency50pct"`
	Publish75s   numbers `json:"publishLatency75pct"`
	Publish95s   numbers `json:"publishLatency95pct"`
	Publish99s   numbers `json:"publishLatency99pct"`
	Publish999s  numbers `json:"publishLatency999pct"`
	PublishMaxes numbers `json:"publishLatencyMax"`
	Delay99s     numbers `json:"publishDelayLatency99pct"`
	E2EAvg       numbers `json:"endToEndLatencyAvg"`
	E2E50s       numbers `json:"endToEndLatency50pct"`
	E2E75s       numbers `json:"endToEndLatency75pct"`
	E2E95s       numbers `json:"endToEndLatency95pct"`
	E2E99s       numbers `json:"endToEndLatency99pct"`
	E2E999s      numbers `json:"endToEndLatency999pct"`
	E2EMaxes     numbers `json:"endToEndLatencyMax"`

	Publish50        result.Number            `json:"aggregatedPublishLatency50pct"`
	Publish99        result.Number            `json:"aggregatedPublishLatency99pct"`
	Publish999       result.Number            `json:"aggregatedPublishLatency999pct"`
	PublishMax       result.Number            `json:"aggregatedPublishLatencyMax"`
	PublishQuantiles map[string]result.Number `json:"aggregatedPublishLatencyQuantiles"`
	DelayQuantiles   map[string]result.Number `json:"aggregatedPublishDelayLatencyQuantiles"`
	E2E50            result.Number            `json:"aggregatedEndToEndLatency50pct"`
	E2E99            result.Number            `json:"aggregatedEndToEndLatency99pct"`
	E2E999           result.Number            `json:"aggregatedEndToEndLatency999pct"`
	E2EMax           result.Number            `json:"aggregatedEndToEndLatencyMax"`
	E2EQuantiles     map[string]result.Number `json:"aggregatedEndToEndLatencyQuantiles"`

	Note string `json:"mqsimNote,omitempty"` // that format has no keys for the offered rate and the limit
}

// numbers are never null.
type numbers []result.Number

// openMessaging writes one object, as that tool's files hold; several runs are a list of them, one a line.
func openMessaging(w io.Writer, f *result.File, _ Options) error {
	p := newPage(w)
	e := json.NewEncoder(p)
	if len(f.Results) != 1 {
		p.line("[")
	}
	for i, r := range f.Results {
		if i > 0 {
			p.line(",")
		}
		if err := e.Encode(testResultOf(r)); err != nil {
			return err
		}
	}
	if len(f.Results) != 1 {
		p.line("]")
	}
	return p.Flush()
}

func testResultOf(r *result.Result) testResult {
	perTopic := func(n int) int { return n / max(1, r.Load.Streams) }
	t := testResult{Workload: r.Scenario, Driver: r.System, MessageSize: r.Load.MessageSize, Topics: r.Load.Streams,
		Partitions: r.Load.Partitions, ProducersPerTopic: perTopic(r.Load.Producers), ConsumersPerTopic: perTopic(r.Load.Consumers)}
	t.samples(r.Series)
	en := languageOf("en")
	t.Note = en.join(semicolon, wordNotes(r), en.throughputLine(r))
	ms := func(name string) result.Number { return milliseconds(r.Metrics[name]) }
	t.Publish50, t.Publish99, t.Publish999, t.PublishMax = ms("p50"), ms("p99"), ms("p999"), ms("max")
	t.E2E50, t.E2E99, t.E2E999, t.E2EMax = ms("e2e_p50"), ms("e2e_p99"), ms("e2e_p999"), ms("e2e_max")
	t.PublishQuantiles = map[string]result.Number{"50.0": t.Publish50, "99.0": t.Publish99, "99.9": t.Publish999, "100.0": t.PublishMax}
	t.DelayQuantiles = map[string]result.Number{"50.0": 0, "99.0": 0, "99.9": 0, "100.0": 0}
	t.E2EQuantiles = map[string]result.Number{"50.0": t.E2E50, "99.0": t.E2E99, "99.9": t.E2E999, "100.0": t.E2EMax}
	return t
}

// samples fills the lists: an entry for each ten seconds of the load, of which the last may be shorter.
func (t *testResult) samples(s *result.Series) {
	t.Backlog = []int64{}
	for _, list := range []*numbers{&t.PublishRate, &t.PublishErrorRate, &t.ConsumeRate, &t.PublishAvg, &t.Publish50s, &t.Publish75s, &t.Publish95s,
		&t.Publish99s, &t.Publish999s, &t.PublishMaxes, &t.Delay99s, &t.E2EAvg, &t.E2E50s, &t.E2E75s, &t.E2E95s, &t.E2E99s, &t.E2E999s, &t.E2EMaxes} {
		*list = numbers{}
	}
	if s == nil {
		return
	}
	step := s.Step.Nanoseconds()
	each := int(result.LatencyStep * 1_000_000_000 / max(1, step))
	for from := 0; from < len(s.Due); from += max(1, each) {
		to := min(from+max(1, each), len(s.Due))
		rate := func(lists ...[]int64) result.Number {
			n := int64(0)
			for _, list := range lists {
				for _, x := range list[min(from, len(list)):min(to, len(list))] {
					n += x
				}
			}
			return result.PerSecond(n, int64(to-from)*step)
		}
		t.PublishRate = append(t.PublishRate, rate(s.Acked))
		t.PublishErrorRate = append(t.PublishErrorRate, rate(s.Rejected, s.Unknown))
		t.ConsumeRate = append(t.ConsumeRate, rate(s.Delivered))
		if to <= len(s.Lag) {
			t.Backlog = append(t.Backlog, s.Lag[to-1])
		}
		if s.Latencies == nil { // a result of an earlier build: the worst of its short steps
			t.Publish50s = append(t.Publish50s, milliseconds(worst(s.P50, from, to)))
			t.Publish99s = append(t.Publish99s, milliseconds(worst(s.P99, from, to)))
		}
	}
	for _, l := range s.Latencies {
		t.Delay99s = append(t.Delay99s, 0)
		for _, x := range []struct {
			list *numbers
			v    result.Number
		}{
			{&t.PublishAvg, l.Write.Mean}, {&t.Publish50s, l.Write.P50}, {&t.Publish75s, l.Write.P75}, {&t.Publish95s, l.Write.P95},
			{&t.Publish99s, l.Write.P99}, {&t.Publish999s, l.Write.P999}, {&t.PublishMaxes, l.Write.Max},
			{&t.E2EAvg, l.Read.Mean}, {&t.E2E50s, l.Read.P50}, {&t.E2E75s, l.Read.P75}, {&t.E2E95s, l.Read.P95},
			{&t.E2E99s, l.Read.P99}, {&t.E2E999s, l.Read.P999}, {&t.E2EMaxes, l.Read.Max},
		} {
			*x.list = append(*x.list, milliseconds(x.v))
		}
	}
}

func worst(list []result.Number, from, to int) result.Number {
	most := result.Never
	for _, n := range list[min(from, len(list)):min(to, len(list))] {
		most = max(most, n)
	}
	return most
}

// milliseconds of a latency; 0 where nothing was measured, as that tool's lists hold no null.
func milliseconds(n result.Number) result.Number {
	if n.IsNever() {
		return 0
	}
	return n * 1000
}
