package report

import (
	"io"
	"strconv"
	"strings"
	"unicode"

	"github.com/mqsim/mqsim/result"
)

var benchFormat = format{
	Name:   "bench",
	doc:    "Go's benchmark format, for benchstat",
	Render: bench,
}

// benchMetrics are what a benchmark line holds, in this order. An outage in seconds compares well, an
// availability in percent does not (99.99 and 99.0 differ by one percent).
var benchMetrics = []struct{ metric, unit string }{
	{"write_downtime", "write-downtime-sec"}, {"read_downtime", "read-downtime-sec"}, {"write_outage", "write-outage-sec"}, {"read_outage", "read-outage-sec"},
	{"writes_stopped", "writes-stopped-sec"}, {"reads_stopped", "reads-stopped-sec"}, {"peak_lag", "peak-lag-msgs"},
	{"write_availability", "write-availability-%"}, {"read_availability", "read-availability-%"},
	{"lost", "lost-msgs"}, {"duplicates", "duplicate-msgs"}, {"reordered", "reordered-msgs"}, {"failed_sends", "failed-msgs"},
	{"violations", "violations"}, {"rpo", "rpo-sec"},
	{"throughput", "msgs/sec"}, {"delivered_rate", "delivered-msgs/sec"}, {"p50", "p50-sec"}, {"p99", "p99-sec"}, {"e2e_p99", "e2e-p99-sec"},
	{"amplification", "amplification-x"}, {"network_bytes", "network-B"}, {"disk_bytes", "disk-B"}, {"fsyncs", "fsyncs"},
	{"offered_rate", "offered-msgs/sec"}, {"sustainable_throughput", "sustainable-msgs/sec"}, {"throughput_bytes", "B/s"},
}

// bench writes one line a run. With one seed values are exact: benchstat then shows every difference;
// with several it takes them as a sample.
func bench(w io.Writer, f *result.File, _ Options) error {
	p := newPage(w)
	p.line("mqsim-version: ", f.Version)
	if text := incomplete(f, "en"); text != "" {
		p.line("incomplete: ", text)
	}
	several := false
	for _, s := range sections(f) {
		several = several || len(s.seeds) > 1
	}
	if len(f.Results) > 0 && !several { // benchstat would split samples of several seeds by it
		p.line("seed: ", strconv.FormatUint(f.Results[0].Seed, 10))
	}
	for _, m := range benchMetrics {
		unit := "Unit " + m.unit
		if about, ok := result.LookupMetric(m.metric); ok && about.Better != 0 {
			unit += " better=" + map[bool]string{true: "higher", false: "lower"}[about.Better > 0]
		}
		if !several {
			unit += " assume=exact"
		}
		p.line(unit)
	}
	for _, r := range f.Results {
		if r.Verdict == result.Invalid {
			continue // its numbers prove nothing
		}
		line := "Benchmark" + camel(r.Scenario) + "/model=" + r.Model
		if version := r.Config.Set["version"]; version != "" {
			line += "/version=" + version
		}
		line += "/system=" + strings.NewReplacer(" ", "", "/", "_").Replace(r.System) + " 1"
		for _, m := range benchMetrics {
			if v, ok := r.Metrics[m.metric]; ok && !v.IsNever() {
				line += " " + v.String() + " " + m.unit
			}
		}
		p.line(line)
		if text := languageOf("en").throughputLine(r); text != "" {
			p.line("# ", text) // benchstat skips it
		}
		if text := wordNotes(r); text != "" {
			p.line("# ", text)
		}
	}
	return p.Flush()
}

// camel is a scenario's name as Go names benchmarks: primary-crash is PrimaryCrash.
func camel(name string) string {
	var b strings.Builder
	up := true
	for _, c := range name {
		switch {
		case c == '-' || c == '_' || c == '.' || c == ' ' || c == '/':
			up = true
		case up:
			b.WriteRune(unicode.ToUpper(c))
			up = false
		default:
			b.WriteRune(c)
		}
	}
	return b.String()
}
