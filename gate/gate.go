// Package gate compares two result files, a baseline and a new one, against budgets: the decision of a
// CI job whether a change made something worse. It looks at results only, so what was saved once can be
// compared at any time.
package gate

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/result"
)

// Schema is the value of the key "schema" of a comparison in JSON.
const Schema = "mqsim.compare/v1"

// Budget is how much worse a metric may get.
type Budget struct {
	Metric string
	// Percent of the baseline's value; meaningless with Absolute.
	Percent result.Number
	// Absolute: no share, but this much in the metric's own unit.
	Absolute bool
	Amount   result.Number
}

// exact are metrics of which any rise is a regression: what is lost or wrong has no budget.
var exact = []string{"lost", "stranded", "skipped", "duplicates", "reordered", "phantom", "corrupted", "violations", "split_brain", "promoted_unsynced",
	"waiting"}

// relative are metrics that may get worse by a share.
var relative = []string{"write_downtime", "read_downtime", "write_degraded", "read_degraded", "read_lagging", "failed_sends", "weak_acks",
	"write_outage", "read_outage", "write_outage_partial", "read_outage_partial", "write_unavailable", "read_unavailable",
	"failover", "rpo", "write_served", "read_served", "throughput", "delivered_rate", "p50", "p99", "p999", "e2e_p50", "e2e_p99", "e2e_p999",
	"network_bytes", "replication_bytes", "amplification", "disk_bytes", "fsyncs"}

// sustainable differs from the throughput only if the page cache hides a slow disk. By default it has the same budget.
const sustainable = "sustainable_throughput"

// Budgets are the defaults, times and rates by percent, with the given ones instead of or beside them.
func Budgets(percent result.Number, own []Budget) []Budget {
	var out []Budget
	for _, name := range exact {
		out = append(out, Budget{Metric: name, Absolute: true})
	}
	for _, name := range relative {
		out = append(out, Budget{Metric: name, Percent: percent})
	}
	for _, b := range own {
		if i := slices.IndexFunc(out, func(o Budget) bool { return o.Metric == b.Metric }); i >= 0 {
			out[i] = b
		} else {
			out = append(out, b)
		}
	}
	if !slices.ContainsFunc(out, func(b Budget) bool { return b.Metric == sustainable }) {
		b := out[slices.IndexFunc(out, func(b Budget) bool { return b.Metric == "throughput" })]
		b.Metric = sustainable
		out = append(out, b)
	}
	return out
}

// ParseBudget reads METRIC=5% or METRIC=3 (in the metric's unit).
func ParseBudget(text string) (Budget, error) {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		return Budget{}, i18n.Errorf("budget %q: expected METRIC=5%% or METRIC=3", text)
	}
	m, known := result.LookupMetric(name)
	if !known {
		return Budget{}, i18n.Errorf("budget %q: unknown metric %q", text, name)
	}
	if m.Better == 0 {
		return Budget{}, i18n.Errorf("budget %q: %s cannot have a budget, because a change in either direction is not a regression", text, name)
	}
	number, percent := strings.CutSuffix(value, "%")
	n, err := result.ParseNumber(number)
	if err != nil || n.IsNever() || n < 0 {
		return Budget{}, i18n.Errorf("budget %q: %q is not a number of 0 or more", text, value)
	}
	return Budget{Metric: name, Percent: n, Absolute: !percent, Amount: n}, nil
}

func (b Budget) String() string {
	if b.Absolute {
		return b.Amount.String()
	}
	return b.Percent.String() + "%"
}

// Class is what became of a value.
type Class string

// The classes of a change, worst first.
const (
	Regression  Class = "regression"
	Improvement Class = "improvement"
	Within      Class = "within" // worse, but within its budget
)

// Row is one value that changed.
type Row struct {
	Scenario string        `json:"scenario"`
	System   string        `json:"system"`
	Seed     uint64        `json:"seed"`
	Metric   string        `json:"metric"`
	Base     result.Number `json:"base"`
	New      result.Number `json:"new"`
	// Percent is the change as a share of the baseline's value; null if that was 0 or never.
	Percent result.Number `json:"percent"`
	Budget  string        `json:"budget"`
	Class   Class         `json:"class"`
}

// Run names one run.
type Run struct {
	Scenario string `json:"scenario"`
	System   string `json:"system"`
	Seed     uint64 `json:"seed"`
	Why      string `json:"why,omitempty"`

	chinese string // Why
}

// because returns the run with the reason for which it is listed.
func (r Run) because(why i18n.Text) Run {
	r.Why, r.chinese = why.En, why.Zh
	return r
}

// Comparison is the outcome.
type Comparison struct {
	Schema string `json:"schema"`
	// Verdict is ok, regression or incomparable; an exact comparison has different in place of regression.
	Verdict string `json:"verdict"`
	Base    string `json:"base_version"`
	New     string `json:"new_version"`
	// BaseEngine and NewEngine are the builds; empty if a file does not name its.
	BaseEngine string `json:"base_engine,omitempty"`
	NewEngine  string `json:"new_engine,omitempty"`
	// Differences are the keys that changed in scenarios of the same name.
	Differences []Difference `json:"differences"`
	// Runs is how many runs stand in both files, Same how many of them are equal event for event.
	Runs int   `json:"runs"`
	Same int   `json:"same"`
	Rows []Row `json:"rows"`
	// Failed are runs whose verdict got worse, Missing those that only the baseline has (both are
	// regressions), Added those that only the new file has. Runs of another scenario digest are compared too;
	// they are Changed if the caller says that this is meant, else Incomparable, and so is the whole.
	Failed       []Run `json:"failed"`
	Missing      []Run `json:"missing"`
	Added        []Run `json:"added"`
	Changed      []Run `json:"changed"`
	Incomparable []Run `json:"incomparable"`
	// Different are the runs that an exact comparison found to differ.
	Different []Run `json:"different,omitempty"`

	changes []changedScenario
}

// Compare puts the runs of two files beside each other. changed says that scenarios may differ: in settings, load or
// faults.
func Compare(base, now *result.File, budgets []Budget, changed bool) *Comparison {
	c := &Comparison{Schema: Schema, Base: base.Version, New: now.Version, BaseEngine: base.Engine, NewEngine: now.Engine, Rows: []Row{}, Differences: []Difference{},
		Failed: []Run{}, Missing: []Run{}, Added: []Run{}, Changed: []Run{}, Incomparable: []Run{}}
	before, after := runsOf(base), runsOf(now)
	for _, b := range base.Results {
		run := Run{Scenario: b.Scenario, System: b.System, Seed: b.Seed}
		n := after[keyOf(b)]
		if n == nil {
			c.Missing = append(c.Missing, run)
			continue
		}
		if n.Digest != b.Digest {
			how := c.changed(base, now, b, n)
			list := &c.Incomparable
			if changed {
				list = &c.Changed
			}
			*list = append(*list, run.because(how.text()))
		}
		c.Runs++
		c.pair(run, b, n, budgets)
	}
	for _, n := range now.Results {
		if before[keyOf(n)] == nil {
			c.Added = append(c.Added, Run{Scenario: n.Scenario, System: n.System, Seed: n.Seed})
		}
	}
	c.Verdict = c.verdict()
	return c
}

func (c *Comparison) verdict() string {
	if len(c.Incomparable) > 0 {
		return "incomparable"
	}
	if len(c.Failed)+len(c.Missing) > 0 || slices.ContainsFunc(c.Rows, func(r Row) bool { return r.Class == Regression }) {
		return "regression"
	}
	return "ok"
}

// key names a run in a file.
type key struct {
	scenario, system string
	seed             uint64
}

func keyOf(r *result.Result) key { return key{r.Scenario, r.System, r.Seed} }

// runsOf are the runs of a file; of several with one name the first.
func runsOf(f *result.File) map[key]*result.Result {
	runs := make(map[key]*result.Result, len(f.Results))
	for _, r := range f.Results {
		if runs[keyOf(r)] == nil {
			runs[keyOf(r)] = r
		}
	}
	return runs
}

var severity = map[result.Verdict]int{result.Pass: 0, result.Fail: 1, result.Invalid: 2}

// pair compares one run of both files.
func (c *Comparison) pair(run Run, b, n *result.Result, budgets []Budget) {
	if severity[n.Verdict] > severity[b.Verdict] {
		c.Failed = append(c.Failed, run.because(worseVerdict(b, n)))
	}
	if b.TraceHash == n.TraceHash && b.TraceHash != "" {
		c.Same++ // the numbers are compared all the same: the judge may have changed
	}
	for _, budget := range budgets {
		was, had := b.Metrics[budget.Metric]
		is, has := n.Metrics[budget.Metric]
		if !had || !has || was == is {
			continue
		}
		row := Row{Scenario: b.Scenario, System: b.System, Seed: b.Seed, Metric: budget.Metric, Base: was, New: is,
			Percent: changeOf(was, is), Budget: budget.String(), Class: classOf(budget, was, is)}
		twin := row
		if twin.Metric = "throughput"; row.Metric != sustainable || !slices.Contains(c.Rows, twin) {
			c.Rows = append(c.Rows, row)
		}
	}
}

func changeOf(was, is result.Number) result.Number {
	if was.IsNever() || is.IsNever() || was == 0 {
		return result.Never
	}
	return result.Percent(int64(is-was), int64(was))
}

func classOf(b Budget, was, is result.Number) Class {
	m, _ := result.LookupMetric(b.Metric)
	worse := is.Cmp(was) > 0
	if m.Better > 0 {
		worse = !worse
	}
	if !worse {
		return Improvement
	}
	if was.IsNever() || is.IsNever() {
		return Regression
	}
	rise := is - was
	if rise < 0 {
		rise = -rise
	}
	allowed := b.Amount
	if !b.Absolute {
		allowed = was.Share(b.Percent)
	}
	if rise <= allowed {
		return Within
	}
	return Regression
}
