package report

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/scenarios/random"
)

// serviceMetrics has the unit of each metric in an expectation.
var serviceMetrics = map[string]string{
	"write_downtime": "s", "read_downtime": "s", "write_outage": "s", "read_outage": "s", "writes_stopped": "s", "reads_stopped": "s",
	"write_availability": "%", "read_availability": "%", "peak_lag": "",
}

// Each random scenario runs one seed twice: as another seed of a run, and on its own with expectations, a picture and reruns.
func TestAFigureIsTheMetricOfItsName(t *testing.T) {
	var withDowntime, withReruns atomic.Int64
	t.Run("scenarios", func(t *testing.T) {
		for _, model := range random.Models {
			for _, seed := range testflag.Sample(listSeedsUpTo(testflag.Size(4, 40)), 4) {
				plan, err := random.Draw(random.Drawing{Model: model, Wide: seed%2 == 0}, seed)
				require.NoError(t, err)

				t.Run(plan.Name(), func(t *testing.T) {
					t.Parallel()
					f := runAsOtherSeedAndAlone(t, plan)
					r := f.Results[0]

					checkExpectedValues(t, r)
					checkTexts(t, f)
					checkData(t, f)
					checkOutageLines(t, r)
					if r.Metrics["write_downtime"] > 0 {
						withDowntime.Add(1)
					}
					if checkUnchangedRow(t, f) {
						withReruns.Add(1)
					}
				})
			}
		}
	})
	assert.Positive(t, withDowntime.Load())
	assert.Positive(t, withReruns.Load())
}

func listSeedsUpTo(n int) (seeds []uint64) {
	for i := range uint64(n) {
		seeds = append(seeds, i+1)
	}
	return seeds
}

// runAsOtherSeedAndAlone requires the same metrics of both runs, and returns the latter.
func runAsOtherSeedAndAlone(t *testing.T, plan *random.Plan) *result.File {
	sc, err := plan.Scenario()
	require.NoError(t, err)
	first, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Random: true, OtherSeeds: 1})
	require.NoError(t, err)
	runs := first.Results[0].WithOtherSeeds()
	if len(runs) < 2 {
		t.Skip("the other seed is invalid, and has no figures")
	}
	other := runs[1]

	var checks []string
	for name, unit := range serviceMetrics {
		if v, ok := other.Metrics[name]; ok && !v.IsNever() {
			checks = append(checks, name+" == "+v.String()+unit)
		}
	}
	slices.Sort(checks)
	require.NoError(t, sc.Set("expect.all", "["+strings.Join(checks, ", ")+"]"))

	sc.Seed = other.Seed
	f, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Random: true, Picture: true, Advice: runner.SomeAdvice})
	require.NoError(t, err)
	for name := range serviceMetrics {
		require.Equal(t, other.Metrics[name], f.Results[0].Metrics[name], "%s as another seed", name)
	}
	return f
}

var printedNumber = regexp.MustCompile(`([\d,]+(?:\.(\d+))?) ?(ms)?`)

// assertPrinted checks that the first number of a text is a metric, to the last printed digit.
func assertPrinted(t *testing.T, metric string, value result.Number, text string) {
	t.Helper()
	m := printedNumber.FindStringSubmatch(text)
	require.NotNil(t, m, "%s in %q", metric, text)
	printed, err := strconv.ParseFloat(strings.ReplaceAll(m[1], ",", ""), 64)
	require.NoError(t, err)

	want := float64(value) / float64(second)
	if m[3] == "ms" {
		want *= 1000
	}
	tolerance := math.Pow10(-len(m[2]))/2 + 1e-9
	if strings.HasSuffix(metric, "_availability") { // it is never rounded to 0 or 100
		tolerance = max(tolerance, 0.01)
	}
	assert.InDelta(t, want, printed, tolerance, "%s in %q", metric, text)
}

func checkExpectedValues(t *testing.T, r *result.Result) {
	checked := 0
	for _, e := range r.Expectations {
		name, _, _ := strings.Cut(e.Check, " == ")
		if _, ok := serviceMetrics[name]; ok {
			assertPrinted(t, name, r.Metrics[name], e.Actual)
			checked++
		}
	}
	assert.GreaterOrEqual(t, checked, 3, "every run has the three durations of writes")
}

// fixedTitles are those of the columns that every table has.
var fixedTitles = []string{"availability write", "availability read", "downtime write", "downtime read", "lost", "failed sends"}

// titleMetrics has the metric of each column that shows one as it is. A phase stands before the colon.
var titleMetrics = map[string]string{
	"availability write": "write_availability", "availability read": "read_availability",
	"downtime write": "write_downtime", "downtime read": "read_downtime",
	"corrupted": "corrupted", "phantom": "phantom", "failed sends": "failed_sends", "weak acks": "weak_acks", "unread": "waiting",
	"duplicated": "duplicates", "out of order": "reordered", "peak lag": "peak_lag", "throughput": "kept_throughput",
	"throughput before": "steady:throughput", "throughput during": "fault:kept_throughput", "throughput after": "recovery:kept_throughput",
}

// readFigure returns what a column has to show of a run, without the code that fills the table. ok is false if that is not measured.
func readFigure(t *testing.T, r *result.Result, title string) (value result.Number, ok bool) {
	countHarms := func(counts func(h *result.Harm) bool) (n result.Number) {
		for i := range r.Harms {
			if h := &r.Harms[i]; counts(h) {
				n += result.Int(h.Count - h.Shared)
			}
		}
		return n
	}

	switch title {
	case "lost": // the metric includes the next column
		return r.Metrics["lost"] - countHarms((*result.Harm).Expired), true
	case "expired or deleted":
		return countHarms((*result.Harm).Expired), true
	case "skipped": // the metric includes the unread messages
		return r.Metrics["skipped"] - r.Metrics["waiting"], true
	case "lost after delivery": // it has no metric
		return countHarms(func(h *result.Harm) bool { return h.Kind == result.HarmDiscarded }), true
	}

	require.Contains(t, titleMetrics, title)
	value, ok = r.Metrics[titleMetrics[title]]
	if phase, name, isOfPhase := strings.Cut(titleMetrics[title], ":"); isOfPhase {
		value, ok = r.Phases[phase][name]
	}
	return value, ok && !value.IsNever()
}

var cellForm = regexp.MustCompile(`^≥?[\d,.]+(%| s|/s)?$`)

// checkRow checks every cell of a row against a run.
func checkRow(t *testing.T, r *result.Result, row printedRow) {
	t.Helper()
	for _, title := range fixedTitles {
		require.Contains(t, row, title)
	}
	for title, text := range row {
		if value, ok := readFigure(t, r, title); ok {
			assert.Regexp(t, cellForm, text, title)
			assertPrinted(t, cmp.Or(titleMetrics[title], title), value, text)
		} else {
			assert.Equal(t, "-", text, title)
		}
	}
}

var downtimes = regexp.MustCompile(`(?i)(write|read)s were down for (?:at least )?([\d.]+ s)`)

// checkTexts checks the table and the answer of the formats that people read.
func checkTexts(t *testing.T, f *result.File) {
	r := f.Results[0]
	onTerminal := readResults(t, "table", f, Options{})[r.System]
	checkRow(t, r, onTerminal)
	assert.Contains(t, onTerminal, "peak lag")
	assert.Regexp(t, "throughput", slices.Collect(maps.Keys(onTerminal)))

	for format := range tableReaders {
		assert.Equal(t, onTerminal, readResults(t, format, f, Options{Width: 160})[r.System], format)
		for _, m := range downtimes.FindAllStringSubmatch(string(render(t, format, f, Options{Width: 160})), -1) {
			metric := strings.ToLower(m[1]) + "_downtime"
			assertPrinted(t, metric, r.Metrics[metric], m[2])
		}
	}
}

// checkData checks the formats that programs read, and the picture of the web UI.
func checkData(t *testing.T, f *result.File) {
	r := f.Results[0]
	stored, err := result.Read("run.json", render(t, "json", f, Options{}))
	require.NoError(t, err)
	assert.Equal(t, result.Downtime{Writes: r.Metrics["write_downtime"], Reads: r.Metrics["read_downtime"]}, stored.Results[0].Picture.Downtime)

	sheet, err := csv.NewReader(bytes.NewReader(render(t, "csv", f, Options{}))).ReadAll()
	require.NoError(t, err)
	lines, benchmark := string(render(t, "ndjson", f, Options{})), string(render(t, "bench", f, Options{}))
	for name := range serviceMetrics {
		if v, ok := r.Metrics[name]; ok && !v.IsNever() {
			assert.Equal(t, v, stored.Results[0].Metrics[name], name)
			assert.Equal(t, v.String(), sheet[1][slices.Index(sheet[0], name)], name)
			assert.Regexp(t, fmt.Sprintf(`"%s":%s[,}]`, name, v), lines)
			assert.Contains(t, benchmark, fmt.Sprintf(" %s %s-", v, strings.ReplaceAll(name, "_", "-")))
		}
	}

	var series []struct {
		Name  string
		Value result.Number
	}
	require.NoError(t, json.Unmarshal(render(t, "benchmark-action", f, Options{}), &series))
	require.NotEmpty(t, series)
	want := maps.Clone(r.Metrics)
	want["lost"], _ = readFigure(t, r, "lost") // the history has the figure of the table
	for _, e := range series {
		if name := e.Name[strings.LastIndex(e.Name, " ")+1:]; !strings.HasPrefix(name, "time_per_message") && !strings.HasSuffix(name, "_unavailability") {
			assert.Contains(t, want, name)
			assert.Equal(t, want[name], e.Value, name)
		}
	}
}

// checkUnchangedRow checks the row "as it is" of the table of reruns, and reports whether the run has one.
func checkUnchangedRow(t *testing.T, f *result.File) bool {
	r := f.Results[0]
	if !slices.ContainsFunc(r.Advice, isFix) {
		return false
	}

	for format, read := range tableReaders {
		checkRow(t, r, read(string(render(t, format, f, Options{Width: 160})), "what if")[r.System+" as it is"])
	}
	return true
}
