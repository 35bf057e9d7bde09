package sweep

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// Formats are the views of a summary, the default first.
var Formats = []string{"table", "json", "markdown", "html"}

// Write renders the summary in the language en or zh.
func (s *Summary) Write(w io.Writer, format, lang string) error {
	say := language(lang)
	switch format {
	case "json":
		enc := json.NewEncoder(w)
		enc.SetIndent("", "  ")
		return enc.Encode(s)
	case "markdown":
		return s.text(w, say, true)
	case "html":
		return s.html(w, say)
	}
	return s.text(w, say, false)
}

// text writes the summary for a terminal or as Markdown.
func (s *Summary) text(w io.Writer, say language, markdown bool) error {
	var b strings.Builder
	plain := func(text string) string { return text }
	if markdown {
		plain = layout.Escape
	}
	table := func(columns string, rows [][]string) {
		for _, r := range rows[1:] {
			for i := range r {
				r[i] = plain(r[i])
			}
		}
		grid(&b, markdown, columns, rows)
	}
	for _, caveat := range s.listCaveats(say) {
		b.WriteString(caveat + "\n\n")
	}
	for _, name := range s.scenarios() {
		heading(&b, markdown, plain(name))
		table(overviewColumns, s.overview(name, say))
		b.WriteByte('\n')
		if rows := s.tabulateObjections(name, say); len(rows) > 1 {
			table(objectionColumns, rows)
			b.WriteByte('\n')
		}
		for _, metric := range s.listMetrics() {
			if rows := s.quantiles(name, metric, say); len(rows) > 1 {
				table(quantileColumns, rows)
				b.WriteByte('\n')
			}
		}
		if rows := s.anomalies(name, say); len(rows) > 1 {
			table(anomalyColumns, rows)
			b.WriteByte('\n')
		}
		for _, c := range s.of(name) {
			if s.Random && len(c.Unreached) > 0 {
				b.WriteString(say.text("%s: these outcomes are possible with some configurations, but did not occur in any run: %s",
					c.System, i18n.Names(c.Unreached)) + "\n\n")
			}
			if s.Random && len(c.Probed)+len(c.Unprobed) > 0 {
				never := strings.Join(c.Unprobed, ", ")
				if len(c.Unprobed) > 12 { // a short sweep: the names would hide the rest
					never = say.text("see -f json for their names")
				}
				b.WriteString(say.text("%s: the runs covered %d rarely used code paths of the engine; %d were not covered: %s",
					c.System, len(c.Probed), len(c.Unprobed), never) + "\n\n")
			}
		}
	}
	switch {
	case len(s.scenarios()) == 0:
		b.WriteString(say.text("No run was completed.") + "\n")
	case len(s.Findings) == 0:
		b.WriteString(plain(s.conclude(say)) + "\n")
	default:
		heading(&b, markdown, say.text(findingsTitle))
		table(findingsColumns, s.findings(say))
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// listCaveats says what the summary leaves out.
func (s *Summary) listCaveats(say language) (lines []string) {
	if !s.Complete {
		lines = append(lines, say.text(interrupted))
	}
	if n := s.EarlierRuns; n > 0 && s.hasLaterRuns {
		lines = append(lines, i18n.Pluralf(n,
			"Availability and downtime leave out %d run from before 0.9.0, which measured them differently. Repeat the sweep with a new results file.",
			"Availability and downtime leave out %d runs from before 0.9.0, which measured them differently. Repeat the sweep with a new results file.",
			n).In(string(say)))
	}
	return lines
}

func heading(b *strings.Builder, markdown bool, text string) {
	if markdown {
		b.WriteString("## ")
	}
	b.WriteString(text + "\n\n")
}

func (s *Summary) scenarios() (out []string) {
	for _, c := range s.Columns {
		if len(out) == 0 || out[len(out)-1] != c.Scenario {
			out = append(out, c.Scenario)
		}
	}
	return out
}

func (s *Summary) of(scenario string) (out []*Column) {
	for _, c := range s.Columns {
		if c.Scenario == scenario {
			out = append(out, c)
		}
	}
	return out
}

func (s *Summary) overview(scenario string, say language) [][]string {
	rows := [][]string{say.row("system", "runs", "failed runs", "invalid runs",
		"P(loss)", "95 % interval", "P(violation)", "95 % interval")}
	for _, c := range s.of(scenario) {
		rows = append(rows, []string{c.System, fmt.Sprint(c.Runs), fmt.Sprint(c.Failed), fmt.Sprint(c.Invalid),
			c.Loss.text(), say.interval(c.Loss), c.Violation.text(), say.interval(c.Violation)})
	}
	return rows
}

func (s Share) text() string {
	if s.N == 0 {
		return "-"
	}
	return fmt.Sprintf("%d/%d = %s %%", s.K, s.N, s.percent().Fixed(2))
}

func (s *Summary) quantiles(scenario, metric string, say language) [][]string {
	rows := [][]string{{metric, say.text("min"), "p50", "p90", "p99", say.text("max"), say.text("runs")}}
	interesting, flawless := false, result.Number(0)
	if unitOf(metric) == result.UnitPercent {
		flawless = result.Int(100)
	}
	for _, c := range s.of(scenario) {
		for _, d := range c.Distributions {
			if d.Metric == metric {
				interesting = interesting || d.Min != flawless || d.Max != flawless
				row := []string{c.System}
				for _, v := range []result.Number{d.Min, d.P50, d.P90, d.P99, d.Max} {
					row = append(row, say.value(metric, v))
				}
				rows = append(rows, append(row, fmt.Sprint(d.N)))
			}
		}
	}
	if !interesting {
		return nil
	}
	return rows
}

func (s *Summary) anomalies(scenario string, say language) [][]string {
	rows := [][]string{say.row("system", "outcome", "class", "attributed to", "runs", "messages", "first seed")}
	for _, c := range s.of(scenario) {
		for _, t := range c.Anomalies {
			rows = append(rows, []string{c.System, t.Cause, say.text(classNames[t.Class]), say.text(i18n.Msg(t.By)),
				fmt.Sprint(t.Runs), fmt.Sprint(t.Count), fmt.Sprint(t.First)})
		}
	}
	return rows
}

func (s *Summary) findings(say language) [][]string {
	rows := [][]string{say.row("model", "finding", "runs", "first run", "seeds", "example")}
	for _, f := range s.Findings {
		seeds := strings.Trim(fmt.Sprint(f.Seeds), "[]")
		if f.Runs > len(f.Seeds) {
			seeds += " ..."
		}
		rows = append(rows, []string{f.Model, f.Class, fmt.Sprint(f.Runs), f.Name + " " + f.System, seeds, f.Example})
	}
	return rows
}

// Where the columns of the tables stand: l left, r right, as numbers do.
const (
	overviewColumns  = "lrrrllll"
	objectionColumns = "llrr"
	quantileColumns  = "lrrrrrr"
	anomalyColumns   = "llllrrr"
	findingsColumns  = "llrlll"
	ruleBelowTheHead = "-"
)

// grid writes rows as a table; the first row is the head. In Markdown the cells are Markdown.
func grid(b *strings.Builder, markdown bool, columns string, rows [][]string) {
	t := layout.Table{Rule: ruleBelowTheHead}
	for i, title := range rows[0] {
		t.Columns = append(t.Columns, layout.Column{Title: title, Right: columns[i] == 'r'})
	}
	for _, r := range rows[1:] {
		t.Rows = append(t.Rows, layout.Row(r...))
	}
	if markdown {
		_ = t.Markdown(b) // a builder takes everything
	} else {
		_ = t.Write(b, 0)
	}
}

// language renders the text of a summary. Names of metrics, anomalies and systems are not translated.
type language string

const (
	interrupted   i18n.Msg = "INTERRUPTED: these are the results so far"
	findingsTitle i18n.Msg = "Findings"
)

var classNames = map[result.Class]i18n.Msg{
	result.Allowed: "allowed", result.Known: "known defect", result.Violation: "violation",
}

func (l language) text(msg i18n.Msg, args ...any) string {
	if len(args) == 0 {
		return msg.In(string(l))
	}
	return i18n.Sprintf(string(l), msg, args...)
}

func (l language) row(titles ...i18n.Msg) (cells []string) {
	for _, title := range titles {
		cells = append(cells, l.text(title))
	}
	return cells
}

// value returns the value of a metric with its unit.
func (l language) value(metric string, n result.Number) string {
	switch {
	case n.IsNever():
		return l.text("never ended")
	case unitOf(metric) != result.UnitCount:
		return n.Fixed(3) + " " + string(unitOf(metric))
	}
	return n.String()
}

// interval returns the confidence interval of a share.
func (l language) interval(s Share) string {
	switch {
	case s.N == 0:
		return "-"
	case s.K == 0:
		return l.text("<= %s %% (rule of three)", s.High.Fixed(2))
	}
	return s.Low.Fixed(2) + " .. " + s.High.Fixed(2) + " %"
}
