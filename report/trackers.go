package report

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file writes the table of results for github-action-benchmark, which keeps a history of it.

var trackerFormat = format{
	Name:   "benchmark-action",
	doc:    "JSON for github-action-benchmark, tool customSmallerIsBetter",
	Render: tracker,
}

// Series is the newest value of a chart in that history.
type Series struct {
	Name  string        `json:"name"`
	Unit  string        `json:"unit"`
	Value result.Number `json:"value"`
	Range string        `json:"range,omitempty"`
	Extra string        `json:"extra,omitempty"`
}

func tracker(w io.Writer, f *result.File, _ Options) error {
	all := []Series{}
	for _, s := range sections(f) {
		for _, y := range s.systems {
			r := shownRun(y)
			if r == nil {
				continue
			}

			notes := prefixed("\n", y.wordNotes())
			if isBenchmark(r) {
				notes += "\n" + languageOf("en").throughputLine(r)
			}
			for _, series := range ListSeries(s.Name+" / "+y.name, y.everySeed) {
				series.Extra += notes
				all = append(all, series)
			}
		}
	}
	return textfile.WriteJSON(w, all)
}

// ListSeries returns the worst value of each column in some runs, and its range. It has only the columns that every table has, so
// that no chart has gaps.
func ListSeries(subject string, runs []*result.Result) (list []Series) {
	seeds := sliceutil.Map(runs, func(r *result.Result) uint64 { return r.Seed })
	slices.Sort(seeds)
	origin := "seed " + seedList(seeds)
	if len(seeds) > 1 {
		origin = "worst of the seeds " + seedList(seeds)
	}

	row, rows := summary.ReadWorst(runs), summary.ListRows(runs)
	for _, c := range summary.Columns {
		if isCharted := c.IsFixed || c.IsThroughput(); !isCharted || !row.Has(c.Key) {
			continue
		}

		form := chooseForm(c)
		series := Series{Name: subject + " / " + form.name, Unit: form.unit, Value: form.convert(row[c.Key].Number)}
		series.Extra = c.Name.In("en") + " " + c.Word(row) + "\n" + origin
		if v := statOf(sliceutil.Map(c.ListValues(rows), form.convert)); v.spread() {
			series.Range = v.min.String() + ".." + v.max.String()
		}
		list = append(list, series)
	}
	return list
}

// seriesForm is a column in a form of which less is better.
type seriesForm struct {
	name, unit string
	convert    func(result.Number) result.Number
}

// chooseForm suits the action's alert, which is on the ratio of two values. That ratio is 2 if twice as many messages miss the SLO, or
// if the throughput is halved.
func chooseForm(c summary.Column) seriesForm {
	switch {
	case c.Group == summary.GroupAvailability:
		name := strings.Replace(c.Key, "availability", "unavailability", 1)
		return seriesForm{name, "%", func(share result.Number) result.Number { return result.Int(100) - share }}
	case c.IsThroughput():
		_, phase, _ := strings.Cut(c.Title.In("en"), "\n")
		return seriesForm{"time_per_message" + prefixed("_", phase), "us", invertRate}
	}
	return seriesForm{c.Key, cmp.Or(strings.TrimSpace(c.Unit), "messages"), func(n result.Number) result.Number { return n }}
}

// invertRate returns the microseconds for one message. A rate below 1/s counts as that: JSON has no infinity, a missing value would raise
// no alert, and one message more during an outage would double the figure.
func invertRate(rate result.Number) result.Number {
	return result.Ratio(int64(result.Int(1e6)), int64(max(rate, result.Int(1))))
}
