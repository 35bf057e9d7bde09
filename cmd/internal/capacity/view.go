package capacity

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/checker/impact"
)

// view is the text of a report in one language, which the table, Markdown and HTML share.
type view struct {
	Title    string
	Answer   *answer // nil without a target
	Table    layout.Table
	Sections []section
	Notes    []string
}

// section explains the rows of a system.
type section struct {
	Title string
	Items []string
}

func (r *Report) view(lang string) view {
	cpuLow, cpuHigh := impact.LimitCPU.Range()
	waitLow, waitHigh := impact.LimitWaiting.Range()
	v := view{Title: "mqsim capacity: " + r.Scenario, Answer: r.wordAnswer(lang), Table: r.table(lang)}
	if r.Vary != nil {
		v.Title += ", " + r.Vary.String()
	}
	for _, sys := range r.Systems {
		s := section{Title: sys.title().In(lang)}
		for _, item := range sys.items() {
			s.Items = append(s.Items, item.In(lang))
		}
		for _, note := range sys.Notes {
			if slices.ContainsFunc(r.Systems, func(other System) bool { return !slices.Contains(other.Notes, note) }) {
				s.Items = append(s.Items, note.In(lang))
			} else if len(v.Sections) == 0 {
				v.Notes = append(v.Notes, note.In(lang))
			}
		}
		v.Sections = append(v.Sections, s)
	}
	v.Notes = append(v.Notes,
		i18n.Sprintf(lang, "A range is %d to %d %% of a rate that CPU time limits, and %d to %d %% of one that waiting limits, as for four of five real "+
			"rates. It is narrower if a link, a disk or the consumers' processing time is the limit.", cpuLow, cpuHigh, waitLow, waitHigh),
		i18n.Sprintf(lang, "The p99 is a lower bound."))
	isDerived := func(s State) bool { return s.Basis == byCalculation }
	if slices.ContainsFunc(r.Systems, func(sys System) bool { return slices.ContainsFunc(sys.States, isDerived) }) {
		v.Notes = append(v.Notes, i18n.Sprintf(lang, "A rate marked * is derived from the disk's bandwidth."))
	}
	return v
}

func (r *Report) table(lang string) layout.Table {
	const headroomColumn = 5
	t := layout.Table{}
	for i, title := range []i18n.Msg{"system", "state", "messages/s", "range", "MB/s", "headroom", "limited by"} {
		t.Columns = append(t.Columns, layout.Column{Title: title.In(lang), Right: i >= 2 && i <= headroomColumn})
	}
	headroom, assumed := false, false
	for _, sys := range r.Systems {
		name := sys.Name
		for _, s := range sys.States {
			load := s.headroomText(sys.Load)
			if sys.Setup.assumes(assumedLoad) {
				load, assumed = i18n.T("assumed").In(lang), true
			}
			limit := s.limitLabel()
			if s.Offline > 0 {
				limit = i18n.Join([]i18n.Text{s.offlineText(), limit}, "; ")
			}
			t.Rows = append(t.Rows, layout.Row(name, s.Failure.label().In(lang), s.rateText(), s.rangeText(), megabytes(float64(s.Bytes)),
				load, limit.In(lang)))
			name, headroom = "", headroom || s.Headroom != nil
		}
	}
	switch {
	case headroom:
	case assumed: // such a load has no headroom
		t.Columns[headroomColumn] = layout.Column{Title: i18n.T("load").In(lang)}
	default:
		t.Columns = slices.Delete(t.Columns, headroomColumn, headroomColumn+1)
		for i, row := range t.Rows {
			t.Rows[i] = slices.Delete(row, headroomColumn, headroomColumn+1)
		}
	}
	return t
}

func (s State) rateText() string {
	if s.Basis == byCalculation {
		return "*" + figure(s.Rate)
	}
	return figure(s.Rate)
}

func (s State) rangeText() string {
	if s.Range == nil {
		return "-"
	}
	return abbreviated(s.Range[0]) + "-" + abbreviated(s.Range[1])
}

// headroomText divides the ends of the range by the scenario's rate. It rounds down, so that 1 is never a shortfall.
func (s State) headroomText(load float64) string {
	if s.Headroom == nil || s.Range == nil || s.Offline > 0 {
		return "-"
	}

	divide := func(rate float64) string {
		if rate >= 10*load {
			return abbreviated(math.Floor(rate / load))
		}
		return figure(math.Floor(10*rate/load) / 10)
	}
	return divide(s.Range[0]) + "-" + divide(s.Range[1]) + "×"
}

func (f Failure) label() i18n.Text {
	return map[Failure]i18n.Msg{noFailure: "healthy", brokerDown: "broker down", zoneDown: "zone down"}[f].Text()
}

// label names the state with what is down.
func (s State) label() i18n.Text {
	switch s.Failure {
	case brokerDown:
		return i18n.Textf("without %s", s.Down[0])
	case zoneDown:
		return i18n.Textf("without zone %s", s.Zone)
	}
	return s.Failure.label()
}

var shortfallLabels = map[Shortfall]i18n.Msg{
	noWrites: "takes no writes", noReads: "serves no reads", failedSends: "failed sends", producersLag: "waiting for acks",
	followersLag: "follower lag", consumersLag: "consumer lag", pageCacheOnly: "disk bandwidth", tooSlow: "latency SLO",
	linkFull: "link bandwidth", unsteady: "unsteady backlog",
}

func (s State) limitLabel() i18n.Text {
	switch {
	case s.Limit != nil:
		return s.Limit.Label()
	case s.Rate == 0 && s.Shortfall == producersLag:
		return i18n.T("some writes stall")
	}
	return shortfallLabels[s.Shortfall].Text()
}

func (sys System) title() i18n.Text {
	size, slo := figure(math.Round(sys.MessageSize)), span(float(sys.SLO))
	if sys.Load == 0 || sys.Setup.assumes(assumedLoad) {
		return i18n.Textf("%s: messages of %s B, p99 within %s", sys.Name, size, slo)
	}
	return i18n.Textf("%s: the scenario sends %s messages/s of %s B, p99 within %s", sys.Name, figure(sys.Load), size, slo)
}

func (sys System) items() (items []i18n.Text) {
	items = sys.Setup.items(sys.Model, sys.MessageSize)
	for _, s := range sys.States {
		items = append(items, i18n.Textf("%s: %s", s.label(), sentences(s.verdictOn(sys.Load), s.Why, sentences(s.Notes...))))
		if len(s.Helps) > 0 {
			items = append(items, i18n.Textf("what helps: %s", sentences(s.Helps...)))
		}
	}
	if sys.CatchUp != nil {
		items = append(items, i18n.Textf("catch-up: %s", sys.CatchUp.Why))
	}
	for _, s := range sys.Space {
		items = append(items, i18n.Textf("disk space: %s", s.describe()))
	}
	return items
}

// verdictOn warns if the scenario's rate is not surely sustained.
func (s State) verdictOn(load float64) i18n.Text {
	switch {
	case s.isOverloaded(load):
		return i18n.T("The scenario's rate is NOT sustained.")
	case s.Headroom == nil || s.Rate == 0:
	case s.Range != nil && s.Range[0] < load:
		return i18n.T("The scenario's rate lies within the range, so a real cluster may not sustain it.")
	}
	return i18n.Text{}
}

// sentences joins the texts that are not empty into a paragraph.
//
//mqsim:typography Chinese has no blank between sentences
func sentences(texts ...i18n.Text) (all i18n.Text) {
	for _, t := range texts {
		all = i18n.Text{En: strings.TrimSpace(all.En + " " + t.En), Zh: all.Zh + t.In("zh")}
	}
	return all
}

// figure formats a number, a large one with separators and without a fraction.
func figure(v float64) string {
	if v >= 1000 {
		return i18n.Number(int64(math.Round(v)))
	}
	return strconv.FormatFloat(v, 'f', -1, 64)
}

// abbreviated formats a number with two significant digits: 850k, 2.5M.
func abbreviated(v float64) string {
	v = significant(v, 2)
	switch {
	case v >= 1e6:
		return figure(v/1e6) + "M"
	case v >= 1e3:
		return figure(v/1e3) + "k"
	}
	return figure(v)
}

func megabytes(bytes float64) string { return figure(round(bytes / 1e6)) }

func span(seconds float64) i18n.Text {
	switch {
	case seconds < 1:
		return i18n.Textf("%s ms", figure(round(seconds*1000)))
	case seconds < 120:
		return i18n.Textf("%s s", figure(round(seconds)))
	case seconds < 3*3600:
		return i18n.Textf("%s minutes", figure(significant(seconds/60, 2)))
	}
	return i18n.Textf("%s hours", figure(significant(seconds/3600, 2)))
}
