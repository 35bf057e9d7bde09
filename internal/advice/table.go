// Package advice makes the table of reruns in a report: what the same faults do after a change of the setup. Its rows are
// the mitigations of the causes that the run shows, and then the broker's recommended setup.
//
// The package reads scenarios and results only. The caller does the reruns.
//
// It may import internal/explain and scenarios, and what stands below those in the tree of docs/internals/architecture.md.
package advice

import (
	"maps"
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

const (
	// maxRows is how many changes a table shows. The last row is kept for the recommended setup.
	maxRows = 3
	// maxTries is how many mitigations of causes are rerun. It bounds the time that a table takes.
	maxTries = 6
)

// Subject is a finished run and the means to repeat it. A set has changes as in models.Cure.
type Subject struct {
	Result *result.Result
	// Others has its other valid seeds, on which each change is rerun too.
	Others []*result.Result
	// Candidates are in order of preference. Recommended has the parts of the broker's recommended setup.
	Candidates, Recommended []models.Cure
	// Allowed are the problems that do not fail the run.
	Allowed []result.ObjectionKind
	// CountAckReplicas returns how few replicas can have a message when the changed system acknowledges it.
	CountAckReplicas func(set []string) int
	// Configuration returns a text that identifies the system after some changes; "" if the scenario does not admit them.
	Configuration func(set []string) string
	// Run returns the figures of the scenario with some changes, for each seed; nil if a run was invalid or interrupted.
	Run func(set []string, seeds ...uint64) []*result.Result
	// LosesInPause reports whether the changed system loses messages if its only fault is a pause of the primary.
	LosesInPause func(set []string, length sim.Time) bool
}

// row is a change and its runs, one for each seed.
type row struct {
	models.Cure
	runs []*result.Result
	// worst has the highest value of each figure, so that a change is judged on all seeds.
	worst result.WorstSeed
	// credited is worst without the fall of a loss that the change is not meant for. Any change of timing can move a loss.
	credited result.WorstSeed
	// rejection says why it is no fix.
	rejection i18n.Text
}

// table holds the state of one call of Tabulate.
type table struct {
	Subject
	unchanged row
	figures   []impact.Figure // what a change should improve, the worst first
	tried     []string        // the configurations that were rerun
	helpful   []row
	unsafe    []row // they help, but bring a new problem or do not recover
	useless   []row // they may have run with only one seed
}

// Tabulate reruns the changes for the problems of a run. It returns the effects of those that help, and apart from them the
// other rows of the table. A full table has every candidate that helps, whatever cause it is meant for.
func Tabulate(subject Subject, full bool) (helpful, rejected []result.Advice) {
	t := &table{Subject: subject}
	t.unchanged = t.newRow(models.Cure{}, append([]*result.Result{t.Result}, t.Others...))
	causes := listCauses(t.Result.Shown(), t.unchanged.runs, t.Candidates)
	for _, c := range causes {
		if !slices.Contains(t.figures, c.figure) {
			t.figures = append(t.figures, c.figure)
		}
	}
	if len(causes) == 0 {
		return nil, nil
	}

	recommended := t.recommend()
	if full {
		t.tryAll(causes)
	} else {
		t.tryCauses(causes, recommended)
	}
	slices.SortStableFunc(t.helpful, func(a, b row) int { return rank(a.Cure) - rank(b.Cure) })
	if isSolved := t.tryCombined(causes); full || (slices.ContainsFunc(t.figures, isGrave) && !isSolved) {
		t.tryTogether(recommended, causes)
	}

	// The first row is the one that the web UI and "Try the fix" apply, so it has the fewest problems. Of such rows, it lowers a loss if any does.
	losses := sliceutil.Filter(t.figures, impact.Figure.IsLoss)
	if i := slices.IndexFunc(t.helpful, func(r row) bool { return r.beats(t.unchanged, losses) }); i > 0 {
		t.helpful = slices.Concat(t.helpful[i:i+1], t.helpful[:i], t.helpful[i+1:])
	}
	slices.SortStableFunc(t.helpful, func(a, b row) int { return t.countProblems(a) - t.countProblems(b) })

	for _, r := range t.helpful {
		helpful = append(helpful, t.listEffects(r)...)
	}
	for _, r := range slices.Concat(t.unsafe, t.useless) {
		if !t.hasRow(t.helpful, r.Set) { // it has helped against another figure
			rejected = append(rejected, t.describe(r))
		}
	}
	return helpful, rejected
}

// countProblems counts the kinds with which a row fails the check of the run.
func (t *table) countProblems(r row) int { return len(sliceutil.Without(r.worst.Problems, t.Allowed)) }

func (t *table) newRow(m models.Cure, runs []*result.Result) row {
	r := row{Cure: m, runs: runs, worst: impact.MeasureHighest(runs...)}
	r.credited = r.worst
	r.credited.Harms = maps.Clone(r.worst.Harms)
	for _, f := range t.figures {
		if f.IsLoss() && !isAgainst(m, f) {
			r.credited.Harms[f.Key()] = max(r.worst.Harms[f.Key()], t.unchanged.worst.Harms[f.Key()])
		}
	}
	return r
}

// tryCauses adds a row for each cause that has a mitigation which helps.
func (t *table) tryCauses(causes []cause, recommended models.Cure) {
	for _, c := range causes {
		hasRow := slices.ContainsFunc(t.helpful, func(r row) bool {
			return c.isAddressedBy(r.Cure) || (c.isGeneral && r.improves(t.unchanged, c.figure))
		})
		if hasRow {
			continue
		}
		for _, m := range c.selectMitigations() {
			if len(t.helpful) == maxRows-1 || len(t.tried) == maxTries {
				return
			}
			if !sharesMigration(m, recommended) && t.tryAgainst(m, c.figure) {
				break
			}
		}
	}
}

// isGrave reports whether a figure is one that the recommended setup is for: a loss, downtime or failed sends.
func isGrave(f impact.Figure) bool { return f.Rank <= impact.RankFailed }

// tryCombined adds a row with the changes of all rows, if that ends the problems which each leaves alone. It reports whether it has.
// The recommended setup would otherwise come first, with changes that the run does not need.
func (t *table) tryCombined(causes []cause) bool {
	hasNoProblem := func(r row) bool { return t.countProblems(r) == 0 }
	if len(t.helpful) < 2 || slices.ContainsFunc(t.helpful, hasNoProblem) {
		return false
	}

	combined := t.addMitigations(models.Cure{}, t.helpful, causes)
	if len(combined.Set) == 0 {
		return false
	}
	r, ok := t.rerun(combined, t.listSeeds()...)
	return ok && hasNoProblem(r) && t.try(combined, t.figures, []row{t.unchanged})
}

// tryTogether adds the row of the recommended setup. That may prevent the loss which an unsafe change brings alone, so those
// changes get a second chance with it.
func (t *table) tryTogether(recommended models.Cure, causes []cause) {
	rivals := append([]row{t.unchanged}, t.helpful...)
	if len(t.unsafe) == 0 || !t.try(t.addMitigations(recommended, slices.Concat(t.helpful, t.unsafe), causes), t.figures, rivals) {
		t.try(t.addMitigations(recommended, t.helpful, causes), t.figures, rivals)
	}
}

// tryAll adds a row for each candidate that helps.
func (t *table) tryAll(causes []cause) {
	for _, c := range causes {
		for _, m := range c.candidates {
			if c.isGeneral && isAgainst(m, c.figure) {
				t.tryAgainst(m, c.figure)
			}
		}
	}
}

// tryAgainst is try for a candidate. One that shares a change with an earlier row has to do better than that too.
func (t *table) tryAgainst(m models.Cure, f impact.Figure) bool {
	m = t.complete(m)
	rivals := []row{t.unchanged}
	for _, r := range t.helpful {
		if sliceutil.Overlap(r.Set, m.Set) {
			rivals = append(rivals, r)
		}
	}
	return t.try(m, []impact.Figure{f}, rivals)
}

// try reruns a change, and adds its row if it beats each of some rows, of which the unchanged one is first.
// It reports whether the change is among the helpful ones.
func (t *table) try(m models.Cure, figures []impact.Figure, rivals []row) bool {
	configuration := t.Configuration(m.Set)
	if configuration == "" || t.hasRow(slices.Concat([]row{t.unchanged}, t.helpful, t.unsafe), m.Set) {
		return false
	}
	t.tried = sliceutil.AppendNew(t.tried, configuration)

	if !t.mayBeat(m, t.unchanged, figures) {
		t.noteUseless(m, figures[0].FindWorst(t.unchanged.runs).Seed)
		return false
	}
	if slices.ContainsFunc(rivals[1:], func(rival row) bool { return !t.mayBeat(m, rival, figures) }) {
		return false
	}
	m, ok := t.guardAgainstPause(m)
	if !ok {
		return false
	}
	r, ok := t.rerun(m, t.listSeeds()...)
	if ok && !r.beats(t.unchanged, figures) {
		t.noteUseless(m, t.listSeeds()...)
	}
	if !ok || slices.ContainsFunc(rivals, func(rival row) bool { return !r.beats(rival, figures) }) {
		return false
	}

	r.rejection = t.findDanger(r)
	if !r.rejection.IsZero() {
		t.unsafe = append(t.unsafe, r)
		return false
	}
	t.helpful = append(t.helpful, r)
	return true
}

// hasRow reports whether one of some rows has the configuration that some changes give.
func (t *table) hasRow(rows []row, set []string) bool {
	return slices.ContainsFunc(rows, func(r row) bool { return t.Configuration(r.Set) == t.Configuration(set) })
}

// noteUseless keeps a change that has not helped with some seeds, unless it has lowered a figure for which it was not tried.
func (t *table) noteUseless(m models.Cure, seeds ...uint64) {
	r, ok := t.rerun(m, seeds...)
	if !ok || t.hasRow(t.useless, m.Set) {
		return
	}

	sameSeeds := sliceutil.Filter(t.unchanged.runs, func(run *result.Result) bool { return slices.Contains(seeds, run.Seed) })
	if !impact.ImprovesAny(impact.MeasureHighest(sameSeeds...), r.credited) {
		r.rejection = i18n.T("it does not clearly help")
		t.useless = append(t.useless, r)
	}
}

// mayBeat reports whether a change improves a figure on the seed on which a row has most of it. The worst of all seeds can
// improve only if that seed does, so one run mostly shows that the others are not needed.
func (t *table) mayBeat(m models.Cure, rival row, figures []impact.Figure) bool {
	return slices.ContainsFunc(figures, func(f impact.Figure) bool {
		if !f.Improves(rival.credited, result.WorstSeed{}) { // nothing is left of it
			return false
		}
		runs := t.Run(m.Set, f.FindWorst(rival.runs).Seed)
		return runs != nil && t.newRow(m, runs).improves(rival, f)
	})
}

// improves reports whether a row has clearly less of a figure than another.
func (r row) improves(other row, f impact.Figure) bool { return f.Improves(other.credited, r.credited) }

// beats reports whether a row improves on another in one of some figures.
func (r row) beats(other row, figures []impact.Figure) bool {
	return slices.ContainsFunc(figures, func(f impact.Figure) bool { return r.improves(other, f) })
}

// findDanger says why a row that helps must not be offered. It returns the zero Text if it may be.
func (t *table) findDanger(r row) (danger i18n.Text) {
	if r.Drops { // skipping the messages that a consumer could never process is no new loss
		r.worst.Harms = maps.Clone(r.worst.Harms)
		delete(r.worst.Harms, "skipped")
	}
	switch {
	case impact.AddsLoss(t.unchanged.worst, r.worst):
		return i18n.T("it brings a new or larger loss")
	case !impact.Recovers(r.worst):
		return i18n.T("the cluster or its clients do not recover")
	case r.beats(t.unchanged, sliceutil.Filter(t.figures, impact.Figure.IsLoss)): // any other problem, such as rejected sends, is milder
		return danger
	}

	for _, kind := range sliceutil.Without(r.worst.Problems, t.unchanged.worst.Problems) {
		if ground := impact.FindGround(kind); !ground.Figure.IsLoss() { // AddsLoss has weighed those
			return ground.Label.Text()
		}
	}
	return danger
}

func (t *table) listSeeds() []uint64 {
	return sliceutil.Map(t.unchanged.runs, func(r *result.Result) uint64 { return r.Seed })
}

// rerun runs a change with some seeds.
func (t *table) rerun(m models.Cure, seeds ...uint64) (r row, ok bool) {
	runs := t.Run(m.Set, seeds...)
	if runs == nil {
		return row{}, false
	}
	return t.newRow(m, runs), true
}

// FailoverTime is how long a pause outlasts its detection, so that another broker has taken over when it ends.
const FailoverTime = 2 * sim.Second

// guardAgainstPause checks what a shorter failure detector costs: a pause that was harmless now causes a failover, and the
// broker that resumes may still act as the leader. If that loses messages, the change needs its companion.
func (t *table) guardAgainstPause(m models.Cure) (guarded models.Cure, ok bool) {
	addsLoss := func(m models.Cure) bool {
		return slices.ContainsFunc(m.Detections, func(detection sim.Time) bool {
			return t.LosesInPause(m.Set, detection+FailoverTime) && !t.LosesInPause(nil, detection+FailoverTime)
		})
	}
	if !addsLoss(m) {
		return m, true
	}
	if m.Companion == nil {
		return m, false
	}

	guarded = t.reduce(m.Plus(*m.Companion))
	guarded.Against = slices.Concat(m.Against, m.Companion.Against)
	return guarded, len(guarded.Set) > 0 && !addsLoss(guarded)
}
