package gate

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/result"
)

// Formats are the words of compare's --format.
var Formats = []string{"table", "markdown", "json"}

// Write renders a comparison, in the language en or zh. all lists every figure that moved and every changed key.
func (c *Comparison) Write(w io.Writer, format, lang string, all bool) error {
	switch format {
	case "json":
		return textfile.WriteJSON(w, c)
	case "markdown":
		_, err := io.WriteString(w, c.Markdown(lang, all, SummaryLimit))
		return err
	}
	return c.table(w, lang, all)
}

// headline sums up the comparison in one line.
func (c *Comparison) headline() i18n.Text {
	var parts []i18n.Text
	add := func(n int, text i18n.Text) {
		if n > 0 {
			parts = append(parts, text)
		}
	}
	worse, better, changed := len(c.shown(Regression, false)), len(c.shown(Improvement, false)), len(c.changes)
	problems, gains := len(c.listProblems("%s", Problem.fails)), len(c.listProblems("%s", Problem.isGain))
	add(problems, i18n.Pluralf(problems, "%d new problem", "%d new problems", problems))
	add(worse, i18n.Pluralf(worse, "%d figure is worse", "%d figures are worse", worse))
	add(len(c.Failed), i18n.Pluralf(len(c.Failed), "%d worse verdict", "%d worse verdicts", len(c.Failed)))
	add(len(c.Unmet), i18n.Pluralf(len(c.Unmet), "%d run does not pass", "%d runs do not pass", len(c.Unmet)))
	add(len(c.Different), i18n.Pluralf(len(c.Different), "%d run differs", "%d runs differ", len(c.Different)))
	add(len(c.Missing), i18n.Pluralf(len(c.Missing), "%d missing run", "%d missing runs", len(c.Missing)))
	add(len(c.Incomparable), i18n.Pluralf(changed, "%d scenario has changed", "%d scenarios have changed", changed))
	losses := c.newLosses()
	add(losses, i18n.Pluralf(losses, "%d change newly allows a loss", "%d changes newly allow a loss", losses))
	repeats := c.countDoubts(AllowsDuplicates)
	add(repeats, i18n.Pluralf(repeats, "%d change newly allows duplicates", "%d changes newly allow duplicates", repeats))
	if c.outcome() == "ok" {
		parts = append(parts, i18n.T("no regression found"))
	}
	add(gains, i18n.Pluralf(gains, "%d problem is solved", "%d problems are solved", gains))
	add(better, i18n.Pluralf(better, "%d figure is better", "%d figures are better", better))
	add(len(c.Added), i18n.Pluralf(len(c.Added), "%d new run", "%d new runs", len(c.Added)))
	add(len(c.OnRequest), i18n.Pluralf(len(c.OnRequest), "%d run was not requested", "%d runs were not requested", len(c.OnRequest)))
	doubts := len(c.notJudged(warning)) + len(c.notJudged(failing)) - losses - repeats
	add(doubts, i18n.Pluralf(doubts, "%d item is not judged", "%d items are not judged", doubts))
	return commas(parts)
}

// outcome is the key of the heading: the verdict, unless that would say OK to a newly allowed loss or duplicate.
func (c *Comparison) outcome() string {
	for _, risk := range []Doubt{AllowsLoss, AllowsDuplicates} {
		if c.Verdict == "ok" && c.countDoubts(risk) > 0 {
			return string(risk)
		}
	}
	return c.Verdict
}

// shown returns the rows of a class that are worth a line: with all, every one, and otherwise those beyond the noise
// that no other row explains. A system that is worse, or may well be, shows only its gains in downtime and loss.
func (c *Comparison) shown(class Class, all bool) (out []Row) {
	for _, r := range c.Rows {
		gravest := r.figure().kind == loss || strings.HasSuffix(r.Metric, "_downtime")
		minor := class == Within || r.explained(c.Rows) || (class == Improvement && !gravest && c.outweighed(r))
		if r.Class == class && (all || !minor) {
			out = append(out, r)
		}
	}
	return out
}

// outweighed reports whether the system of a row has a regression, a figure that may be one, or a new risk of loss.
func (c *Comparison) outweighed(r Row) bool {
	return slices.ContainsFunc(c.Rows, func(o Row) bool { return o.Class == Regression && r.sameSystem(o) }) ||
		slices.ContainsFunc(c.NotJudged, func(n NotJudged) bool {
			return (n.Reason == Unsteady || n.Reason == AllowsLoss) && n.Scenario == r.Scenario && slices.Contains(n.Systems, r.System)
		})
}

// listed returns the shown rows that no benchmark has.
func (c *Comparison) listed(class Class, all bool) []Row {
	return slices.DeleteFunc(c.shown(class, all), func(r Row) bool { return r.tabulated })
}

// explained reports whether one of the figures that the row follows has moved in the same way.
func (r Row) explained(rows []Row) bool {
	for cause := r.figure().follows; cause != ""; cause = figureOf(cause).follows {
		movesAlike := func(o Row) bool {
			return o.figure().metric == cause && r.sameSystem(o) && o.Class == r.Class && o.doubtful == r.doubtful
		}
		if slices.ContainsFunc(rows, movesAlike) {
			return true
		}
	}
	return false
}

func (r Row) sameSystem(o Row) bool { return r.Scenario == o.Scenario && r.System == o.System }

// ChangedKeys lists the keys that differ from the baseline, a line for each scenario, in the language en or zh.
func (c *Comparison) ChangedKeys(lang string) (out []string) { return c.wordChanges(lang, false) }

func (c *Comparison) wordChanges(lang string, all bool) (out []string) {
	for _, x := range c.foldChanges() {
		out = append(out, i18n.Sprintf(lang, "%s changed: %s", x.scenario, x.text(all)))
	}
	return out
}

// engines says what it means that another build of mqsim made the baseline.
func (c *Comparison) engines() i18n.Text {
	name := func(engine string) i18n.Text { return cmp.Or(i18n.Raw(engine), i18n.T("not recorded")) }
	if c.Same == c.Runs && c.Runs > 0 {
		return i18n.Textf("the two files come from different builds of mqsim (engine %s and %s), but all runs have "+
			"identical events", name(c.BaseEngine), name(c.NewEngine))
	}
	return i18n.Textf("the two files come from different builds of mqsim (engine %s and %s), which may explain a "+
		"difference; regenerate the baseline with the new build to see only the effect of your change", name(c.BaseEngine), name(c.NewEngine))
}

// Problems are the reasons for which the comparison fails, a line each, in the language en or zh.
func (c *Comparison) Problems(lang string) (out []string) {
	for _, a := range c.annotateProblems(lang) {
		out = append(out, a.Text)
	}
	return out
}

// Warnings name the changes that may be harmful although they do not fail the comparison, a line each, in the language en or zh.
func (c *Comparison) Warnings(lang string) []string {
	return wordLines(wordDoubts(c.notJudged(warning)), lang)
}

func wordLines(reasons []reason, lang string) (lines []string) {
	for _, r := range reasons {
		lines = append(lines, r.line.In(lang))
	}
	return lines
}

// note is a line that does not decide the verdict. Markdown folds those that are only its background.
type note struct {
	text         i18n.Text
	isBackground bool
}

// listMentions returns a note for each run, figure and problem that is worth knowing, and does not fail the comparison.
func (c *Comparison) listMentions() (notes []note) {
	if c.Verdict == "different" {
		return nil
	}

	for _, r := range c.Added {
		isTabulated := func(b Benchmark) bool { return b.isOfNewScenario && b.Scenario == c.findFamily(r.Scenario) }
		if !slices.ContainsFunc(c.Benchmarks, isTabulated) {
			notes = append(notes, note{text: i18n.Textf("new: %s", r.text())})
		}
	}
	for _, r := range c.listed(Waived, false) {
		notes = append(notes, note{text: i18n.Textf(acceptedLabel, r.text())})
	}
	for _, r := range c.Accepted {
		notes = append(notes, note{text: i18n.Textf(acceptedLabel, r.text())})
	}
	for _, r := range c.listProblems(acceptedLabel, func(p Problem) bool { return p.Accepted }) {
		notes = append(notes, note{text: r.line})
	}
	for _, n := range c.notJudged(remark) {
		notes = append(notes, note{text: n.text(), isBackground: !n.Accepted})
	}
	return notes
}

// listNotes says what the verdict rests on, and offers some lines for the file of --accept.
func (c *Comparison) listNotes(acceptances []string) []note {
	notes := c.listMentions()
	for _, r := range c.shown(Regression, false) {
		if r.Example != (Run{}) {
			notes = append(notes, note{text: r.Example.text()})
		}
	}
	if c.Behind != "" {
		notes = append(notes, note{text: i18n.Textf("this branch is behind %s, so the later changes there count as reverted; "+
			"to compare with the merge base, use: --against %[1]s...", c.Behind)})
	}
	for _, line := range acceptances {
		notes = append(notes, note{text: i18n.Textf("if that is intended, add this line to mqsim-accepted.txt (--accept): %s", line)})
	}
	if c.BaseEngine != c.NewEngine {
		notes = append(notes, note{text: c.engines()})
	}

	for _, text := range slices.Concat(c.wordCaveats(), c.wordExtent()) {
		notes = append(notes, note{text: text, isBackground: true})
	}
	return notes
}

// wordCaveats says which figures to trust less.
func (c *Comparison) wordCaveats() (out []i18n.Text) {
	if slices.ContainsFunc(c.shown(Regression, false), func(r Row) bool { return strings.HasSuffix(r.Metric, "p99") }) {
		out = append(out, i18n.T("a simulated p99 is a lower bound, so trust its change more than its value"))
	}
	var single []string
	for _, s := range c.Samples {
		if !s.Noise {
			single = append(single, s.Scenario+" "+s.System)
		}
	}
	if len(single) > 0 {
		where := i18n.Names(single)
		if len(single) > 3 {
			where = i18n.Textf("%s and %d more", strings.Join(single[:2], ", "), len(single)-2)
		}
		out = append(out, i18n.Textf("the noise could not be estimated for %s, because a file has only one seed, so a difference "+
			"may be chance; write both files with: mqsim run ... --other-seeds 9 -f baseline", where))
	}
	return out
}

// wordExtent counts what was compared, and what needed no comparison.
func (c *Comparison) wordExtent() (out []i18n.Text) {
	var audited, unaudited, same int
	for _, p := range c.clusters {
		switch {
		case p.base == nil:
		case !p.hasEqualAudits():
			audited++
		case p.differsInRates():
			unaudited++
		case c.Verdict == "ok" && !slices.ContainsFunc(c.Audited, p.has): // beside a problem, it would read as a denial
			same++
		}
	}

	if n := audited; n > 0 {
		out = append(out, i18n.Pluralf(n, "the audits of %d cluster were compared; problems that both have do not count",
			"the audits of %d clusters were compared; problems that both have do not count", n))
	}
	if n := unaudited; n > 0 {
		out = append(out, i18n.Pluralf(n, "%d cluster was not audited, because no setting that decides its failures has changed",
			"%d clusters were not audited, because no setting that decides their failures has changed", n))
	}
	if n := same; n > 0 {
		out = append(out, i18n.Pluralf(n, "in %d cluster, nothing that is simulated has changed",
			"in %d clusters, nothing that is simulated has changed", n))
	}
	if n := c.equalRuns; n > 0 {
		out = append(out, i18n.Pluralf(n, "%d run of an unchanged scenario was checked against its expectations",
			"%d runs of unchanged scenarios were checked against their expectations", n))
	}
	if c.Runs > 0 || c.Clusters+len(c.Audited)+len(c.Benchmarks) == 0 {
		out = append(out, c.basis())
	}
	return out
}

// basis counts the runs and their seeds.
func (c *Comparison) basis() i18n.Text {
	text := i18n.Pluralf(c.Runs, "%d run compared, %d with an identical trace", "%d runs compared, %d with an identical trace", c.Runs, c.Same)
	var seeds []int
	for _, s := range c.Samples {
		if s.BaseSeeds > 1 && s.NewSeeds > 1 {
			seeds = append(seeds, s.BaseSeeds, s.NewSeeds)
		}
	}
	if len(seeds) == 0 {
		return text
	}
	count := i18n.Raw(i18n.Number(seeds[0]))
	if fewest, most := slices.Min(seeds), slices.Max(seeds); fewest < most {
		count = i18n.Textf("%s to %s", i18n.Number(fewest), i18n.Number(most))
	}
	return i18n.Textf("%s; figures are the mean and range of %s seeds", text, count)
}

func (c *Comparison) table(w io.Writer, lang string, all bool) error {
	var b strings.Builder
	list := func(sign string, lines ...string) {
		for _, text := range lines {
			b.WriteString("  " + sign + " " + text + "\n")
		}
	}
	rows := func(sign string, class Class) {
		for _, r := range c.shown(class, all) {
			if r.tabulated && class != Regression && !all { // each reason for a failure has its line
				continue
			}
			text := r.text()
			if class == Cost {
				text = i18n.Textf("cost of redundancy: %s", text)
			} else if class != Improvement && (all || !r.byDefault) {
				text = i18n.Textf("%s, budget %s", text, r.Budget)
			}
			list(sign, text.In(lang))
		}
	}
	b.WriteString(i18n.Sprintf(lang, colon, verdicts[c.outcome()], c.headline()) + "\n")
	list("✗", wordLines(c.listFailures(), lang)...)
	rows("✗", Regression)
	list("?", c.Warnings(lang)...)
	rows("·", Within)
	list("✓", wordLines(c.listProblems(solved, Problem.isGain), lang)...)
	rows("✓", Improvement)
	rows("·", Cost)
	list("·", c.wordChanges(lang, all)...)

	for _, s := range c.listSections(all) {
		s.writeText(&b, lang)
	}
	notes := c.listNotes(c.acceptances())
	if len(c.Benchmarks) > 0 && len(notes) > 0 {
		b.WriteString("\n")
	}
	for _, n := range notes {
		list("·", n.text.In(lang))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

const (
	solved        i18n.Msg = "solved: %s"
	acceptedLabel i18n.Msg = "accepted: %s"
)

// WhyIncomparable says why two files cannot be compared at all. It is the zero Text if they can.
func WhyIncomparable(base, now *result.File) result.Text {
	switch {
	case len(base.Results) == 0:
		return i18n.T("the baseline contains no results")
	case len(now.Results) == 0:
		return i18n.T("the new file contains no results")
	}
	return result.Text{}
}
