package sweep

import (
	_ "embed"
	"io"
	"strings"

	"github.com/mqsim/mqsim/internal/base/htmlframe"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

const bins = 24

// bar is one bar of a histogram, in units of its drawing.
type bar struct {
	X, Y, H int
	Title   string
}

type chart struct {
	Label, Caption string
	Bars           []bar
}

type htmlPage struct {
	*Summary
	Lang                 string
	Overview, Objections map[string][][]string
	Names                []string
	Charts               map[string][]chart
	Rows                 [][]string
	Say                  map[string]string
}

//go:embed page.tmpl
var pageTemplate string

// page is one file without scripts or anything to load.
var page = htmlframe.New(pageTemplate, nil)

func (s *Summary) html(w io.Writer, say language) error {
	p := htmlPage{Summary: s, Overview: map[string][][]string{}, Names: s.scenarios(), Charts: map[string][]chart{}, Rows: s.findings(say),
		Objections: map[string][][]string{}, Lang: string(say),
		Say: map[string]string{"caveats": strings.Join(s.listCaveats(say), " "), "findings": say.text(findingsTitle), "clean": s.conclude(say)}}
	for _, name := range p.Names {
		p.Overview[name], p.Objections[name] = s.overview(name, say), s.tabulateObjections(name, say)
		for _, metric := range s.listMetrics() {
			for _, c := range s.of(name) {
				for _, d := range c.Distributions {
					if d.Metric == metric && d.Min != d.Max && len(d.values) > 0 {
						p.Charts[name] = append(p.Charts[name], d.chart(c.System, say))
					}
				}
			}
		}
	}
	return page().Execute(w, p)
}

// chart counts the values in bins of equal width; what never ended is the last bar of all.
func (d Distribution) chart(system string, say language) chart {
	top := d.Min
	for _, v := range d.values {
		if !v.IsNever() {
			top = max(top, v)
		}
	}
	if d.Min.IsNever() {
		top = 0
	}
	counts := make([]int, bins+1)
	span := max(1, int64(top-d.Min))
	for _, v := range d.values {
		switch {
		case v.IsNever():
			counts[bins]++
		default:
			counts[min(bins-1, int(float64(v-d.Min)/float64(span)*bins))]++
		}
	}
	highest := 1
	for _, n := range counts {
		highest = max(highest, n)
	}
	c := chart{Label: say.text("histogram of %s, %s", d.Metric, system),
		Caption: say.text("%s: %s, %s to %s", system, d.Metric, say.value(d.Metric, d.Min), say.value(d.Metric, d.Max))}
	for i, n := range counts {
		if n == 0 {
			continue
		}
		h := max(2, 100*n/highest)
		from := d.Min + result.Number(span*int64(i)/bins)
		title := i18n.Pluralf(n, "from %s: %d run", "from %s: %d runs", say.value(d.Metric, from), n).In(string(say))
		if i == bins {
			title = i18n.Pluralf(n, "never ended: %d run", "never ended: %d runs", n).In(string(say))
		}
		c.Bars = append(c.Bars, bar{X: i * 10, Y: 102 - h, H: h, Title: title})
	}
	return c
}
