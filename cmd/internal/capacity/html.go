package capacity

import (
	_ "embed"
	"io"
	"slices"

	"github.com/mqsim/mqsim/internal/base/chart"
	"github.com/mqsim/mqsim/internal/base/htmlframe"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

//go:embed page.tmpl
var pageTemplate string

var page = htmlframe.New(pageTemplate, map[string]any{"release": layout.Release})

// systemPage is the part of the page for one system.
type systemPage struct {
	section
	Charts []chart.Chart
	Grids  []grid
}

// grid shows the load of each resource in one state, with a row for each host.
type grid struct {
	Title string
	Rows  []gridRow
}

type gridRow struct {
	Host string
	Bars [len(gridKinds)]bar
}

type bar struct {
	Percent, Name string
	Limit         bool
}

var (
	gridKinds  = [...]result.ResourceKind{result.NetworkIn, result.NetworkOut, result.Disk, result.CPU, result.Thread}
	gridTitles = []i18n.Msg{"host", "inbound link", "outbound link", "disk bandwidth", "all cores", "busiest thread"}
)

func (r *Report) html(w io.Writer, lang string) error {
	v := r.view(lang)
	var systems []systemPage
	for i, sys := range r.Systems {
		p := systemPage{section: v.Sections[i]}
		p.Charts = slices.DeleteFunc([]chart.Chart{
			sys.latencyChart(lang, "p99 until the acknowledgement, ms (lower bound)", func(p Point) result.Number { return p.P99 }),
			sys.latencyChart(lang, "p99 until the delivery, ms (lower bound)", func(p Point) result.Number { return p.EndToEnd }),
		}, func(c chart.Chart) bool { return len(c.Series) == 0 })
		for _, s := range sys.States {
			if s.Rate > 0 {
				p.Grids = append(p.Grids, s.grid(lang))
			}
		}
		systems = append(systems, p)
	}
	return page().Execute(w, map[string]any{"Lang": lang, "Version": r.Version, "View": v, "Curves": r.curves(lang), "Systems": systems, "Kinds": gridTitles})
}

func (sys System) latencyChart(lang string, title i18n.Msg, latency func(Point) result.Number) chart.Chart {
	c := chart.Chart{Title: title.In(lang), XLabel: i18n.Sprintf(lang, "offered messages/s (hollow: not sustained)"), LogY: true}
	for _, s := range sys.States {
		line := chart.Series{Name: s.label().In(lang)}
		for _, p := range s.Runs {
			if seconds := float(latency(p)); seconds > 0 && !latency(p).IsNever() && p.Offered <= 1.5*s.Rate {
				tip := figure(p.Offered) + "/s: " + span(seconds).In(lang)
				line.Points = append(line.Points, chart.Point{X: p.Offered, Y: 1000 * seconds, Tip: tip, Hollow: p.Shortfall != ""})
			}
		}
		if len(line.Points) > 0 {
			c.Series = append(c.Series, line)
		}
	}
	return c
}

// curves returns, for each system, its rates against the values of the variation.
func (r *Report) curves(lang string) (charts []chart.Chart) {
	if r.Vary == nil {
		return nil
	}
	for variants := range slices.Chunk(r.Systems, len(r.Vary.Values)) {
		name, _ := result.SplitVariant(variants[0].Name)
		c := chart.Chart{Title: i18n.Sprintf(lang, "%s: sustainable throughput (messages/s)", name), XLabel: r.Vary.Path, Categories: r.Vary.Values}
		for x, sys := range variants {
			for i, s := range sys.States {
				if i == len(c.Series) {
					c.Series = append(c.Series, chart.Series{Name: s.Failure.label().In(lang)})
				}
				c.Series[i].Points = append(c.Series[i].Points, chart.Point{X: float64(x), Y: s.Rate, Tip: figure(s.Rate) + "/s: " + s.limitLabel().In(lang)})
			}
		}
		charts = append(charts, c)
	}
	return charts
}

func (s State) grid(lang string) grid {
	g := grid{Title: i18n.Sprintf(lang, "Utilization at %s messages/s, %s", figure(s.Rate), s.label())}
	for _, r := range s.Resources {
		column := slices.Index(gridKinds[:], r.Kind)
		busy := func(other result.Resource) bool { return other.Host == r.Host && other.Load() >= result.Int(2) }
		if column < 0 || !slices.ContainsFunc(s.Resources, busy) {
			continue
		}
		row := slices.IndexFunc(g.Rows, func(row gridRow) bool { return row.Host == r.Host })
		if row < 0 {
			row, g.Rows = len(g.Rows), append(g.Rows, gridRow{Host: r.Host})
		}
		g.Rows[row].Bars[column] = bar{Percent: r.Load().Fixed(0), Name: r.Name, Limit: s.Limit != nil && s.Limit.Host == r.Host && s.Limit.Kind == r.Kind}
	}
	return g
}
