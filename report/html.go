package report

import (
	_ "embed"
	"html/template"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/htmlframe"
	"github.com/mqsim/mqsim/result"
)

var (
	//go:embed html/page.tmpl
	pageText string
	//go:embed html/style.css
	pageStyle string
	//go:embed html/script.js
	pageScript string

	pageTemplate = htmlframe.New(pageText, template.FuncMap{"released": released})
)

var htmlFormat = format{
	Name: "html",
	doc:  "one self-contained page with charts, timelines and events; it needs no network or JavaScript",
	Render: func(w io.Writer, f *result.File, o Options) error {
		return pageTemplate().Execute(w, newHTMLPage(f, o))
	},
}

// htmlPage is what the template prints: every text ready, every number placed.
type htmlPage struct {
	Lang, Title, Version string
	Style                template.CSS
	Script               template.JS
	W                    map[string]string // see pageLabels
	Legend               []htmlLegend
	Incomplete           string
	Overview             string        // of several scenarios; "" for one
	Play                 template.HTML // a script element with the page that plays the runs; "": the result has no pictures
	Matrices             []*Matrix
	Sections             []htmlSection
}

type htmlLegend struct{ Class, Text string }

type htmlSection struct {
	Name, Title, Verdict, VerdictWord, Lesson, Losses, Command string
	Alarms, Failures, Notes, ThroughputNotes, RerunNotes       []string
	WhatIf                                                     string
	Answer, Setting                                            []string
	SeedWarnings                                               []string
	Blocks                                                     []block
	ChartNote                                                  string
	Unfolded                                                   bool
	Curves                                                     []template.HTML
	Results, Reruns, Performance, Throughput                   htmlGrid
	Whys                                                       []htmlWhy
	Checks                                                     []htmlCheck
	Systems                                                    []htmlSystem
	End                                                        string
	Events                                                     []htmlEvent
	EventsOmitted                                              string
	HostNames                                                  []string
}

// HasBlock reports whether a system has a block, to which its cell of a matrix then leads.
func (s htmlSection) HasBlock(system string) bool {
	return slices.ContainsFunc(s.Blocks, func(b block) bool { return b.Name == system })
}

type htmlGrid struct {
	Heads []htmlHead
	Rows  []htmlRow
}

type htmlHead struct {
	Lines []string
	Right bool
}

type htmlCell struct {
	Class, Head string
	Lines       []string
}

type htmlRow struct {
	Cells []htmlCell
	// Below has the texts that follow the row.
	Below    []string
	IsChange bool
}

type htmlCheck struct {
	System, Check, Because, Actual, Place string
	Failed                                bool
}

type htmlEvent struct{ T, System, Host, Kind, Text string }

type htmlSetting struct{ Name, Value, Instead string }

// htmlMoment is an entry of a timeline; the page can point at its time in all lanes.
type htmlMoment struct {
	T, Clock, Kind, Text string
	Notes                []string
}

type htmlWhy struct{ About, Text, Source string }

// maxHTMLEvents keeps a page small; what is left out stands in the JSON and is counted.
const maxHTMLEvents = 1200

func newHTMLPage(f *result.File, o Options) *htmlPage {
	t := newTable(io.Discard, f, Options{Lang: o.Lang, Timeline: o.Timeline, Verbose: o.Verbose}, unlimited)
	p := &htmlPage{
		Lang: string(t.language), Version: f.Version, Title: "mqsim", W: t.labels(), Legend: t.legend(),
		Style: template.CSS(pageStyle), Script: template.JS(pageScript),
		Incomplete: incomplete(f, o.Lang), Play: player(t.f, FindingsOfSeeds(f), string(t.language)),
	}
	all := sections(t.f)
	p.Matrices = t.composeMatrices(all)
	if isOneMatrix(p.Matrices, all) {
		p.Title += " " + p.Matrices[0].Name
	} else if len(all) > 1 {
		p.Overview = t.overview(all)
	}
	for _, s := range all {
		t.s = s
		h := &htmlTable{table: t, end: axisEnd(s)}
		p.Sections = append(p.Sections, h.section())
		if len(all) == 1 {
			p.Title += " " + s.Name
		}
	}
	return p
}

// htmlTable renders one section with the cells of the table.
type htmlTable struct {
	*table
	end result.Number // of the time axis
}

func (t *htmlTable) section() htmlSection {
	s := htmlSection{
		Name: t.s.Name, Title: t.join(colon, t.s.Name, t.in(t.s.Title)), Losses: t.summarizeObjections(), Setting: releasedAll(t.setting()), Unfolded: t.o.detailed(),
		End: t.end.String(), Command: t.command(), WhatIf: t.whatIf(),
		Verdict: string(t.s.verdict()), VerdictWord: t.say(verdictLabels[t.s.verdict()]),
		Answer: releasedAll(t.answer()), Results: t.grid(t.results()), Performance: t.grid(t.performanceMeasures()), Checks: t.checkRows(),
	}
	if t.s.verdict() == result.Pass && t.suffered() {
		s.Verdict = "met" // not green: the expectations may be that things go wrong
	}
	if t.s.verdict() == result.Pass && !slices.ContainsFunc(t.s.checks(), func(c *check) bool { return !c.routine() }) {
		s.VerdictWord = "" // the scenario has no expectations
	}
	for _, a := range t.alarms() {
		s.Alarms = append(s.Alarms, released(t.say(colon, a.kind, a.text)))
	}
	for _, c := range t.s.checks() {
		if len(c.failed) > 0 {
			s.Failures = append(s.Failures, released(t.join(semicolon, t.failureText(c), t.in(c.wordOptOut()))))
		}
	}
	if t.s.isBenchmark() {
		s.Throughput, s.ThroughputNotes, s.Curves = t.grid(t.throughputMeasures()), releasedAll(t.throughputNotes()), t.variationCharts()
	}
	s.Lesson, s.SeedWarnings = t.ownLesson(), releasedAll(t.bySystem(t.seedWarnings))
	s.Notes, s.Blocks = releasedAll(append(t.remarks(), t.caveats()...)), t.blocks(false)
	s.Reruns, s.RerunNotes = t.rerunsGrid(), releasedAll(t.noteReruns())
	for _, r := range t.rules() {
		why := htmlWhy{Text: t.in(r.why.Text), Source: r.why.Source}
		if len(t.s.systems) > 1 {
			why.About = released(t.list(r.about))
		}
		s.Whys = append(s.Whys, why)
	}
	var runs []*result.Result
	for _, y := range t.s.systems {
		if run := shownRun(y); run != nil {
			runs, s.Systems = append(runs, run), append(s.Systems, t.system(run))
			t.eventsOf(&s, run)
		}
	}
	t.addCharts(&s, runs)
	t.trimEvents(&s)
	return s
}

// suffered reports whether clients of any system suffered anything.
func (t *htmlTable) suffered() bool {
	return t.summarizeObjections()+t.seedSummary() != "" || slices.ContainsFunc(t.s.systems, func(y *system) bool {
		return y.writeDowntime().max > 0 ||
			slices.ContainsFunc(y.everySeed, func(r *result.Result) bool { return len(r.Incidents)+len(r.Harms) > 0 })
	})
}

func releasedAll(lines []string) []string {
	for i := range lines {
		lines[i] = released(lines[i])
	}
	return lines
}

func (t *htmlTable) rerunsGrid() (g htmlGrid) {
	if rows := t.listRerunRows(); len(rows) > 0 {
		g = t.grid(t.measureReruns(rows))
		for i, row := range rows {
			g.Rows[i].Below, g.Rows[i].IsChange = releasedAll(row.below), row.isChange
		}
	}
	return g
}

// grid makes a table of columns.
func (t *htmlTable) grid(all []measure) htmlGrid {
	var g htmlGrid
	for _, m := range all {
		g.Heads = append(g.Heads, htmlHead{linesOfCell(m.Title), m.Right})
	}
	for _, cells := range byRow(all) {
		var out htmlRow
		for i, c := range cells {
			class := map[paint]string{good: "pass", bad: "fail", loud: "invalid"}[c.paint]
			head := t.say(colon, t.oneLine(all[i].Title), "")
			if i == 0 {
				class, head = "name", ""
			}
			if all[i].Right {
				class += " n"
			}
			out.Cells = append(out.Cells, htmlCell{strings.TrimSpace(class), head, linesOfCell(c.text)})
		}
		g.Rows = append(g.Rows, out)
	}
	return g
}

// linesOfCell keeps what must not break together: a page has the blank for that.
func linesOfCell(text string) []string {
	return strings.Split(strings.ReplaceAll(text, bond, "-"), "\n")
}

func (t *htmlTable) checkRows() (out []htmlCheck) {
	all := t.s.checks()
	systems := map[string]int{}
	for _, c := range all {
		if len(c.failed) == 0 {
			systems[c.key()]++
		}
	}
	said := map[string]bool{}
	for _, failed := range []bool{true, false} {
		for _, c := range all {
			if (len(c.failed) > 0) != failed {
				continue
			}
			if n := len(t.s.systems); !failed && n > 1 && systems[c.key()] == n { // one row for what holds everywhere
				if said[c.key()] {
					continue
				}
				said[c.key()] = true
				c = &check{Expectation: c.Expectation, system: t.say(allSystems, n), actual: c.actual}
			}
			row := htmlCheck{System: c.system, Check: c.label(), Because: t.in(c.Because), Failed: failed, Actual: c.actual}
			if failed && len(c.owner.everySeed) > 1 {
				row.Actual = t.actual(c)
			}
			if c.Line > 0 {
				row.Place = t.s.File + ":" + strconv.Itoa(c.Line)
			}
			out = append(out, row)
		}
	}
	return out
}

func (t *htmlTable) eventsOf(s *htmlSection, r *result.Result) {
	for _, e := range r.Events {
		s.Events = append(s.Events, htmlEvent{e.T.Fixed(3), r.System, e.Host, e.Kind, e.Text})
		if e.Host != "" && !slices.Contains(s.HostNames, e.Host) {
			s.HostNames = append(s.HostNames, e.Host)
		}
	}
	slices.Sort(s.HostNames)
}

// trimEvents puts the events of all systems into one order of time and keeps the first ones.
func (t *htmlTable) trimEvents(s *htmlSection) {
	at := func(e htmlEvent) result.Number { n, _ := result.ParseNumber(e.T); return n }
	slices.SortStableFunc(s.Events, func(a, b htmlEvent) int { return at(a).Cmp(at(b)) })
	if n := len(s.Events); n > maxHTMLEvents {
		s.Events = s.Events[:maxHTMLEvents]
		s.EventsOmitted = t.say("The JSON result has %d more events.", n-maxHTMLEvents)
	}
}
