package report

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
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

var printedNumber = regexp.MustCompile(`([\d,]+(?:\.(\d+))?)\+? ?(ms)?`)

// assertPrinted checks that the first number of a text is a metric, to the last printed digit.
func assertPrinted(t *testing.T, r *result.Result, metric, text string) {
	t.Helper()
	m := printedNumber.FindStringSubmatch(text)
	require.NotNil(t, m, "%s in %q", metric, text)
	printed, err := strconv.ParseFloat(strings.ReplaceAll(m[1], ",", ""), 64)
	require.NoError(t, err)

	want := float64(r.Metrics[metric]) / float64(second)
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
			assertPrinted(t, r, name, e.Actual)
			checked++
		}
	}
	assert.GreaterOrEqual(t, checked, 3, "every run has the three durations of writes")
}

var (
	availableLine = regexp.MustCompile(`[\d.]+% available`)
	lagLine       = regexp.MustCompile(`peak lag [\d,]+`)
)

// checkCell checks the cell of a side, which a text begins with.
func checkCell(t *testing.T, r *result.Result, side result.Side, text string) {
	t.Helper()
	downtime, availability := string(side)+"_downtime", string(side)+"_availability"
	text = strings.TrimLeft(released(text), " |")
	if _, isMeasured := r.Metrics[downtime]; !isMeasured {
		assert.True(t, strings.HasPrefix(text, "-"), text)
		return
	}

	if strings.HasPrefix(text, string(labelUnrecovered)) {
		assert.Zero(t, r.Metrics[downtime], text)
	} else {
		assertPrinted(t, r, downtime, text)
	}
	if v := r.Metrics[availability]; !v.IsNever() && v < result.Int(100) {
		assertPrinted(t, r, availability, availableLine.FindString(text))
	} else {
		assert.NotRegexp(t, availableLine, text)
	}
	if line := lagLine.FindString(text); line != "" {
		assertPrinted(t, r, "peak_lag", line)
	}
}

var (
	textCells = regexp.MustCompile(`(?s)downtime.*? writes (.*?) reads (.*?)\n\n`)
	htmlCells = regexp.MustCompile(`data-h="write downtime: ">(.*?)</td>.*?data-h="read downtime: ">(.*?)</td>`)
	downtimes = regexp.MustCompile(`(write|read)s were down for (?:at least )?([\d.]+ s)`)
)

// checkTexts checks the table and the heading of the formats that people read.
func checkTexts(t *testing.T, f *result.File) {
	r := f.Results[0]
	for format, pattern := range map[string]*regexp.Regexp{"table": textCells, "markdown": textCells, "html": htmlCells} {
		text := string(render(t, format, f, Options{Width: 160}))
		cells := pattern.FindStringSubmatch(text)
		require.NotNil(t, cells, text)
		checkCell(t, r, result.WriteSide, cells[1])
		checkCell(t, r, result.ReadSide, cells[2])

		for _, m := range downtimes.FindAllStringSubmatch(text, -1) {
			assertPrinted(t, r, m[1]+"_downtime", m[2])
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

	var series []trackerEntry
	require.NoError(t, json.Unmarshal(render(t, "benchmark-action", f, Options{}), &series))
	require.NotEmpty(t, series)
	for _, e := range series {
		if name := e.Name[strings.LastIndex(e.Name, " ")+1:]; name != "time_per_message" {
			assert.Contains(t, r.Metrics, name)
			assert.Equal(t, r.Metrics[name], e.Value, name)
		}
	}
}

// checkUnchangedRow checks the row "nothing changes", and reports whether the run has one.
func checkUnchangedRow(t *testing.T, f *result.File) bool {
	r := f.Results[0]
	reruns := (&table{language: "en", st: newStyle(Options{})}).composeReruns(r)
	if reruns == nil {
		return false
	}

	cells := reruns.Rows[0].Cells
	require.Equal(t, "nothing changes", cells[0])
	checkCell(t, r, result.WriteSide, cells[len(cells)-2])
	checkCell(t, r, result.ReadSide, cells[len(cells)-1])
	return true
}
