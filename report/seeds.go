package report

import (
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file words what other seeds have shown, apart from the ranges of their figures.

// seedText says which seeds the table and the blocks are about.
func (t *table) seedText() string {
	if len(t.s.seeds) > 1 {
		return t.say("worst of seeds %s", seedList(t.s.seeds))
	}

	n, own := t.s.repetitions(), t.say(labelSeed, t.s.seeds[0])
	switch {
	case n.n > 0 && n.max == 0:
		return t.say(brackets, own, t.say("the run is too heavy for more, unless %s asks for them", unbroken("--other-seeds N")))
	case !slices.ContainsFunc(t.s.systems, (*system).showsWorstSeed):
		return own
	}

	var heavy []string
	for _, y := range t.s.systems {
		if others, asked := y.countOtherSeeds(); asked && others < int(n.max.Whole()) {
			heavy = append(heavy, t.say("only %d for %s", 1+others, unbroken(y.name)))
		}
	}
	return t.join(brackets, t.say("worst of %d seeds", 1+n.max.Whole()), t.join(comma, heavy...))
}

// moreSeeds names the flags that run more seeds than the report has.
func (t *table) moreSeeds() string {
	const many = "--seeds 1..100"
	if n := t.s.repetitions(); n.min < n.max {
		return t.say("%s or %s", "--other-seeds "+n.max.Fixed(0), many)
	}
	return many
}

// repetitions counts the other seeds of the systems for which they were asked.
func (s *section) repetitions() stat {
	var counts []result.Number
	for _, y := range s.systems {
		if others, asked := y.countOtherSeeds(); asked {
			counts = append(counts, result.Int(int64(others)))
		}
	}
	return statOf(counts)
}

// countOtherSeeds returns with how many seeds a system was repeated, and whether that was asked for.
func (y *system) countOtherSeeds() (n int, asked bool) {
	n = len(y.runs[0].OtherRuns())
	return n, n > 0 || y.runs[0].Spread != nil
}

// seedList writes sorted seeds as --seeds takes them: 1..20,42.
func seedList(seeds []uint64) string {
	var parts []string
	for i := 0; i < len(seeds); {
		j := i
		for j+1 < len(seeds) && seeds[j+1] == seeds[j]+1 {
			j++
		}
		part := strconv.FormatUint(seeds[i], 10)
		if j > i {
			part += ".." + strconv.FormatUint(seeds[j], 10)
		}
		parts = append(parts, part)
		i = j + 1
	}
	return strings.Join(parts, ",")
}

// seedFlag is the flag that repeats a run.
func seedFlag(seed uint64) string { return unbroken("--seed " + strconv.FormatUint(seed, 10)) }

// seedWarnings names the other seeds of a system that violate a guarantee or prove nothing.
func (t *table) seedWarnings(y *system) (texts []string) {
	of := len(y.everySeed)
	if seeds := y.newViolations(); len(seeds) > 0 {
		texts = append(texts, t.say("%s with %d of %d seeds (%s)", labelViolation, len(seeds), of, seedFlag(seeds[0])))
	}
	if seeds := y.runs[0].InvalidSeeds(); len(seeds) > 0 {
		texts = append(texts, t.say("%s with %d of %d seeds (%s)", labelInvalid, len(seeds), of+len(seeds), seedFlag(seeds[0])))
	}
	return texts
}

// bySystem returns the texts of all systems that are not empty, each after the name of its system.
func (t *table) bySystem(texts func(*system) []string) (lines []string) {
	for _, y := range t.s.systems {
		for _, text := range texts(y) {
			if text != "" {
				lines = append(lines, t.say(colon, unbroken(y.name), text))
			}
		}
	}
	return lines
}

// hasNewLoss reports whether the largest loss of a system occurs only with other seeds than the shown one.
func (y *system) hasNewLoss() bool {
	if len(y.otherSeeds()) == 0 {
		return false
	}
	_, _, isNew := summary.DescribeLoss(y.allSeeds())
	return isNew
}

// seedSummary is what an overview of several scenarios says about the other seeds of one; "" if they lose and fail nothing new.
func (t *table) seedSummary() string {
	return t.join(semicolon, t.bySystem(func(y *system) []string {
		if y.hasNewLoss() {
			loss, _, _ := summary.DescribeLoss(y.allSeeds())
			return append([]string{t.keep(loss)}, t.seedWarnings(y)...)
		}
		return t.seedWarnings(y)
	})...)
}

// SeedFindings is what other seeds add to the run of one system, in a few sentences.
type SeedFindings struct {
	Scenario string `json:"scenario"`
	System   string `json:"system"`
	// NewLoss says that another seed has a kind of loss that the chosen seed lacks, or that only the chosen seed is all clear.
	NewLoss bool          `json:"new_loss,omitempty"`
	Lines   []result.Text `json:"lines"`
}

// FindingsOfSeeds returns the findings of each system whose other seeds differ from the chosen one.
func FindingsOfSeeds(f *result.File) (list []SeedFindings) {
	en, zh := newTable(io.Discard, f, Options{}, unlimited), newTable(io.Discard, f, Options{Lang: "zh"}, unlimited)
	inChinese := sections(zh.f)
	for i, s := range sections(en.f) {
		en.s, zh.s = s, inChinese[i]
		for k, y := range s.systems {
			if len(y.otherSeeds()) == 0 {
				continue
			}
			found := SeedFindings{Scenario: s.Name, System: y.name, NewLoss: y.hasNewLoss() || (impact.AllClear(y.runs[0]) && !y.allClear())}
			translated := zh.seedLines(zh.s.systems[k])
			for n, line := range en.seedLines(y) {
				found.Lines = append(found.Lines, result.Text{En: released(line), Zh: released(translated[n])})
			}
			if len(found.Lines) > 0 {
				list = append(list, found)
			}
		}
	}
	return list
}

// seedLines tells the other seeds of a system without a table: the ranges of its figures, and the objections that the chosen seed lacks.
func (t *table) seedLines(y *system) (lines []string) {
	if ranges := summary.WordRanges(y.allSeeds(), false); !ranges.IsZero() {
		lines = append(lines, t.say("over %d seeds: %s", len(y.everySeed), ranges))
	}
	if loss, cause, isNew := summary.DescribeLoss(y.allSeeds()); isNew {
		lines = append(lines, t.in(loss), t.say(labelCause, cause))
	}
	for _, o := range y.listObjections() {
		if o.run != y.runs[0] && o.Count == 0 { // the ranges count messages
			lines = append(lines, t.wordObjection(y, o))
		}
	}
	for _, c := range y.checks() {
		if len(c.failed) > 0 && c.failed[0] != y.runs[0].Seed && !isRoutine(c.Expectation) {
			lines = append(lines, t.say(comma, c.label(), t.actual(c)))
		}
	}
	return append(lines, t.seedWarnings(y)...)
}

// nameOtherSeed returns "seed 3" unless a run is the shown one.
func (y *system) nameOtherSeed(l language, r *result.Result) string {
	if r == shownRun(y) {
		return ""
	}
	return l.say(labelSeed, r.Seed)
}
