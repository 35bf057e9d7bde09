// Package gate compares two result files, a baseline and a new one: the decision of a CI job whether a change made
// something worse. It looks at results only, so what was saved once can be compared at any time.
//
// Each side is a sample of runs for a scenario and system (sample.go). A figure (figures.go) regresses if it is worse
// by more than its budget and the noise between seeds (noise.go). So does a new kind of objection (objections.go).
// What the runs cannot decide is named (unjudged.go). Two audits are compared failure by failure, and by the failures that they tolerate (audits.go).
// For compare --against, it also judges sustainable rates (throughput.go), and lists the figures of both sides (benchmark.go).
// A comparison is written for a terminal (render.go) or for a reviewer (markdown.go).
//
// It may import internal/auditrecord and report, and what stands below those in the tree of docs/internals/architecture.md. So a program
// that compares results does not link the importer.
package gate

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// Schema is the value of the key "schema" of a comparison in JSON.
const Schema = "mqsim.compare/v1"

// Class is what became of a value.
type Class string

// The classes of a change, worst first.
const (
	Regression  Class = "regression"
	Improvement Class = "improvement"
	Within      Class = "within"   // worse, but within its budget, its floor or the noise
	Cost        Class = "cost"     // bytes or fsyncs that follow from another number of servers or replicas
	Waived      Class = "accepted" // a regression of a system whose changed keys the file of --accept lists
)

// Row is one figure that changed.
type Row struct {
	Scenario string `json:"scenario"`
	System   string `json:"system"`
	// Seed is the first seed of the baseline.
	Seed uint64 `json:"seed"`
	// Metric ends with _per_message for bytes and fsyncs that were divided by the acknowledged messages.
	// objection.KIND is 1 on a seed with that kind of objection, and otherwise 0.
	Metric string `json:"metric"`
	// Base and New are the means over the seeds; null if the value is null on any of them.
	Base result.Number `json:"base"`
	New  result.Number `json:"new"`
	// BaseRange and NewRange are the lowest and the highest value; absent if all seeds agree.
	BaseRange [2]result.Number `json:"base_range,omitzero"`
	NewRange  [2]result.Number `json:"new_range,omitzero"`
	// Percent is the change as a share of the baseline's value; null if that was 0 or never.
	Percent result.Number `json:"percent"`
	Budget  string        `json:"budget"`
	Class   Class         `json:"class"`
	// Example is a new run that has the objection of the row.
	Example Run `json:"example,omitzero"`

	seeds     [2]int // of each side, for an objection
	byDefault bool   // of its budget
	doubtful  bool   // within the noise, but it may be a regression
	tabulated bool   // a Benchmark shows it
}

// Explanation is a text in both languages, of which JSON and String have only the English.
type Explanation i18n.Text

// Text returns both languages.
func (e Explanation) Text() result.Text { return i18n.Text(e) }

func (e Explanation) String() string { return e.En }

// MarshalText implements encoding.TextMarshaler.
func (e Explanation) MarshalText() ([]byte, error) { return []byte(e.En), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (e *Explanation) UnmarshalText(text []byte) error {
	*e = Explanation{En: string(text)}
	return nil
}

// Run names one run.
type Run struct {
	Scenario string      `json:"scenario"`
	System   string      `json:"system"`
	Seed     uint64      `json:"seed"`
	Why      Explanation `json:"why,omitzero"`

	path string // names a deployment in the lines of Accepted, in place of Scenario
	at   string // the file:line that it is about, if that is known
}

func runOf(r *result.Result) Run { return Run{Scenario: r.Scenario, System: r.System, Seed: r.Seed} }

// because returns the run with the reason for which it is listed.
func (r Run) because(why i18n.Text) Run {
	r.Why = Explanation(why)
	return r
}

// Sample says how many seeds of a scenario and system were compared.
type Sample struct {
	Scenario  string `json:"scenario"`
	System    string `json:"system"`
	BaseSeeds int    `json:"base_seeds"`
	NewSeeds  int    `json:"new_seeds"`
	// Noise says whether the noise was known, from several seeds on each side or from the results themselves.
	Noise bool `json:"noise_known"`
}

// Comparison is the outcome.
type Comparison struct {
	Schema string `json:"schema"`
	// Verdict is ok, regression or incomparable; an exact comparison has different in place of regression.
	// It is incomplete in place of ok if an audit could not read or simulate something, or if the files measure availability differently.
	Verdict string `json:"verdict"`
	Base    string `json:"base_version"`
	New     string `json:"new_version"`
	// BaseEngine and NewEngine are the builds; empty if a file does not name its.
	BaseEngine string `json:"base_engine,omitempty"`
	NewEngine  string `json:"new_engine,omitempty"`
	// Differences are the keys that changed in scenarios of the same name.
	Differences []Difference `json:"differences"`
	// Runs is how many runs of the baseline were compared, Same how many of them the new file repeats event for event.
	Runs int   `json:"runs"`
	Same int   `json:"same"`
	Rows []Row `json:"rows"`
	// Failed are runs whose verdict got worse, Missing those of a scenario and system that only the baseline has (both
	// are regressions), Added those of one that only the new file has. Runs of another scenario digest are compared too;
	// they are Changed if the caller says that this is meant, else Incomparable, and so is the whole.
	Failed       []Run `json:"failed"`
	Missing      []Run `json:"missing"`
	Added        []Run `json:"added"`
	Changed      []Run `json:"changed"`
	Incomparable []Run `json:"incomparable"`
	// OnRequest are the runs that would be Missing if their case did not run only when it is named.
	OnRequest []Run `json:"on_request,omitempty"`
	// Accepted are the runs that would be Failed if the file of --accept did not list their changed keys.
	Accepted []Run `json:"accepted,omitempty"`
	// Unmet are the new runs that fail or are invalid without being worse than the baseline. Only RequirePass lists them.
	Unmet []Run `json:"unmet,omitempty"`
	// Different are the runs that an exact comparison found to differ.
	Different []Run `json:"different,omitempty"`
	// NotJudged is what the runs could not decide. Only Enforce lets it change the verdict. An exact comparison has no Samples.
	NotJudged []NotJudged `json:"not_judged,omitempty"`
	Samples   []Sample    `json:"samples,omitempty"`
	// Clusters is how many clusters two audits have in common, and Audited has the problems of only one of them.
	Clusters int       `json:"clusters,omitempty"`
	Audited  []Problem `json:"audited,omitempty"`
	// Benchmarks has the figures before and after, for each cluster that compare --against has simulated.
	Benchmarks []Benchmark `json:"benchmarks,omitempty"`
	// Behind is the revision of compare --against, if that has commits which the work tree lacks.
	Behind string `json:"behind,omitempty"`

	changes  []changedScenario
	worsened []*worsening
	// samples and clusters are what was compared, from which Benchmarks follow. A new one has no base, and a cluster that has lost a file
	// is not among them.
	samples  []pair
	clusters []*clusterPair
	// formerLines has, for a line of Accepted, the one that earlier releases printed in its place.
	formerLines map[string]string
	// aliases has, for the first word of a line of Accepted, its path first, and then the names that earlier releases printed.
	aliases map[string][]string
	parents map[string]string // the scenario of each case
	// equalRuns counts those that were not simulated on both sides, because they are the same there.
	equalRuns int
	// mixesAudits says that only one of two audits is from before 0.9.0.
	mixesAudits bool
	unread      []i18n.Text // what neither side has read, and has not changed
}

// Compare judges each scenario and system of the baseline over all seeds that the files have for it, which need not be
// the same. changed says that scenarios may differ: in settings, load or faults.
func Compare(base, now *result.File, budgets []Budget, changed bool) *Comparison {
	c := match(base, now, changed, systemOf)
	c.excuseOnRequest(now)
	before, after := index(base, systemOf), index(now, systemOf)
	for _, b := range base.Results {
		if k := systemOf(b); before[k][0] == b && after[k] != nil {
			c.judge(pair{sampleOf(before[k]), sampleOf(after[k])}, budgets, ownDifferences(base, now, b, after[k][0]))
		}
	}
	for _, n := range now.Results {
		if k := systemOf(n); after[k][0] == n && before[k] == nil {
			c.samples = append(c.samples, pair{now: sampleOf(after[k])})
		}
	}
	c.conclude(c.regressed(), "regression")
	return c
}

// excuseOnRequest takes from Missing the cases that nobody has asked for. The new file decides, so a deleted case is still missing.
func (c *Comparison) excuseOnRequest(now *result.File) {
	unasked := map[string]bool{}
	for _, s := range now.Scenarios {
		for _, name := range s.OnRequest {
			unasked[name] = true
		}
	}
	for _, s := range now.Scenarios {
		delete(unasked, s.Name)
	}

	c.OnRequest = slices.DeleteFunc(slices.Clone(c.Missing), func(r Run) bool { return !unasked[r.Scenario] })
	c.Missing = slices.DeleteFunc(c.Missing, func(r Run) bool { return unasked[r.Scenario] })
}

// regressed reports whether a comparison by budgets fails.
func (c *Comparison) regressed() bool {
	return len(c.Failed)+len(c.Missing)+len(c.notJudged(failing)) > 0 || slices.ContainsFunc(c.Audited, Problem.fails) ||
		slices.ContainsFunc(c.Rows, func(r Row) bool { return r.Class == Regression })
}

// judge compares one scenario and system, whose keys have changed as given.
func (c *Comparison) judge(p pair, budgets []Budget, keys []Difference) {
	first := p.base.results[0]
	c.samples = append(c.samples, p)
	c.Samples = append(c.Samples, Sample{
		Scenario: first.Scenario, System: first.System, BaseSeeds: len(p.base.valid()), NewSeeds: len(p.now.valid()), Noise: p.noiseKnown(),
	})
	if p.mixesMeasures() {
		c.declineMeasure()
		budgets = slices.DeleteFunc(slices.Clone(budgets), func(b Budget) bool { return dependsOnMeasure(b.Metric) })
	}

	rows := p.judgeBudgets(budgets, keys)
	rows = append(rows, p.judgeObjections(budgets, rows)...)
	c.Rows = append(c.Rows, rows...)
	c.declineObjections(p)
	worse, doubtful := p.worseVerdict()
	switch {
	case doubtful && slices.ContainsFunc(rows, func(r Row) bool { return r.Class == Regression }): // the figure has decided it
	case doubtful:
		c.decline(runOf(first), Unsteady, nil, i18n.Textf("%s. That is too few seeds to tell a regression from chance", worse.text()))
	case worse != nil:
		c.Failed = append(c.Failed, Run{Scenario: first.Scenario, System: first.System, Seed: worse.run.Seed}.because(worse.text()))
	}
	if p.base.invalid() {
		c.decline(runOf(first), InvalidRuns, nil, i18n.T("the baseline has no valid run, so its figures prove nothing"))
	}
	shown := effectOf(p, rows, worse != nil && !doubtful)
	if shown == regression {
		c.noteWorsening(runOf(first), keys)
	}
	c.declineKeys(p, slices.Clone(keys), shown)
	if sameBuild := c.BaseEngine == c.NewEngine && c.BaseEngine != ""; len(keys) > 0 || !sameBuild { // or else it is known to be chance
		c.declineFigures(p, rows)
	}
}

// judgeBudgets returns a row for each figure that has moved.
func (p pair) judgeBudgets(budgets []Budget, keys []Difference) (rows []Row) {
	for _, budget := range budgets {
		if row, moved := p.row(budget); moved {
			if (row.Class != Within || row.doubtful) && row.byDefault && row.figure().kind == cost && slices.ContainsFunc(keys, Difference.changesRedundancy) {
				row.Class, row.doubtful = Cost, false
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// match finds the runs that only one file has, and the scenarios that have changed. Runs with equal keys belong together.
func match(base, now *result.File, changed bool, by func(*result.Result) key) *Comparison {
	c := &Comparison{
		Schema: Schema, Base: base.Version, New: now.Version, BaseEngine: base.Engine, NewEngine: now.Engine, Rows: []Row{},
		Differences: []Difference{}, Failed: []Run{}, Missing: []Run{}, Added: []Run{}, Changed: []Run{}, Incomparable: []Run{},
	}
	c.parents = findParents(base, now)
	before, after := index(base, by), index(now, by)
	for _, b := range base.Results {
		others := after[by(b)]
		if others == nil {
			c.Missing = append(c.Missing, runOf(b))
			continue
		}
		c.Runs++
		if slices.ContainsFunc(others, func(n *result.Result) bool { return sameTrace(b, n) }) {
			c.Same++ // the numbers are compared all the same: the checker may have changed
		}
		if n := others[0]; !sameScenario(base, now, b, n) {
			list := &c.Incomparable
			if changed {
				list = &c.Changed
			}
			*list = append(*list, runOf(b).because(c.changed(base, now, b, n).text(false)))
		}
	}
	for _, n := range now.Results {
		if before[by(n)] == nil {
			c.Added = append(c.Added, runOf(n))
		}
	}
	return c
}

// sameScenario reports whether two results have run the same scenario. The keys decide if a digest may cover a credential.
func sameScenario(base, now *result.File, b, n *result.Result) bool {
	hadCredentials := base.ScenarioNamed(b.Scenario).HadCredentials || now.ScenarioNamed(n.Scenario).HadCredentials
	return b.Digest == n.Digest || (hadCredentials && len(ownDifferences(base, now, b, n)) == 0)
}

func sameTrace(a, b *result.Result) bool {
	return a.Seed == b.Seed && a.TraceHash == b.TraceHash && a.TraceHash != ""
}

// conclude sets the verdict; failure is the one for a comparison that fails.
func (c *Comparison) conclude(fails bool, failure string) {
	switch {
	case len(c.Incomparable) > 0:
		c.Verdict = "incomparable"
	case fails:
		c.Verdict = failure
	case slices.ContainsFunc(c.NotJudged, func(n NotJudged) bool { return n.leavesIncomplete() && !n.Accepted }):
		c.Verdict = "incomplete"
	default:
		c.Verdict = "ok"
	}
}

// key names a run in a file, or without a seed all runs of a scenario and system.
type key struct {
	scenario, system string
	seed             uint64
}

func keyOf(r *result.Result) key { return key{r.Scenario, r.System, r.Seed} }

func systemOf(r *result.Result) key { return key{scenario: r.Scenario, system: r.System} }

// index groups the results of a file, in their order.
func index(f *result.File, by func(*result.Result) key) map[key][]*result.Result {
	groups := map[key][]*result.Result{}
	for _, r := range f.Results {
		groups[by(r)] = append(groups[by(r)], r)
	}
	return groups
}
