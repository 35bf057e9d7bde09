package report

import (
	"io"
	"slices"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

var trackerFormat = format{
	Name:   "benchmark-action",
	doc:    "JSON for github-action-benchmark, tool customSmallerIsBetter",
	Render: tracker,
}

// trackerMetrics are numbers of which less is better: that tool alerts on the ratio of two values.
var trackerMetrics = []string{
	"write_downtime", "read_downtime", "write_outage", "read_outage", "peak_lag", "lost", "duplicates", "failed_sends", "violations", "p99", "amplification",
}

type trackerEntry struct {
	Name  string        `json:"name"`
	Unit  string        `json:"unit"`
	Value result.Number `json:"value"`
	Range string        `json:"range,omitempty"`
	Extra string        `json:"extra,omitempty"`
}

func tracker(w io.Writer, f *result.File, _ Options) error {
	entries := []trackerEntry{}
	for _, s := range sections(f) {
		for _, y := range s.systems {
			for _, name := range trackerMetrics {
				v := y.statOfEverySeed(name)
				if v.n == 0 || v.median.IsNever() {
					continue
				}
				e := trackerEntry{Name: s.Name + " / " + y.name + " / " + name, Unit: "count", Value: v.median, Extra: y.listSeeds()}
				if about, ok := result.LookupMetric(name); ok && about.Unit != result.UnitCount {
					e.Unit = string(about.Unit)
				}
				e.Extra += prefixed("\n", y.wordNotes())
				if v.spread() {
					e.Range = v.min.String() + ".." + v.max.String()
				}
				entries = append(entries, e)
			}
			entries = append(entries, throughputEntries(s, y)...)
		}
	}
	return textfile.WriteJSON(w, entries)
}

// statOfEverySeed collects a metric of all seeds that ran, so that a chart does not follow the luck of one.
func (y *system) statOfEverySeed(name string) stat { return collect(y.everySeed, metricOf(name)) }

func (y *system) listSeeds() string {
	seeds := sliceutil.Map(y.everySeed, func(r *result.Result) uint64 { return r.Seed })
	slices.Sort(seeds)
	return "seeds " + seedList(seeds)
}

// throughputEntries are those of a benchmark. Less has to be better, so the sustainable rate is given as its reciprocal.
func throughputEntries(s *section, y *system) []trackerEntry {
	r := shownRun(y)
	rate, p50 := y.statOfEverySeed("sustainable_throughput").median, y.statOfEverySeed("p50").median
	if r == nil || !isBenchmark(r) || rate <= 0 {
		return nil
	}
	prefix, extra := s.Name+" / "+y.name+" / ", y.listSeeds()+"\n"+languageOf("en").throughputLine(r)
	entries := []trackerEntry{{Name: prefix + "time_per_message", Unit: "us", Value: result.Ratio(int64(result.Int(1e6)), int64(rate)), Extra: extra}}
	if !p50.IsNever() {
		entries = append(entries, trackerEntry{Name: prefix + "p50", Unit: "s", Value: p50, Extra: extra})
	}
	return entries
}
