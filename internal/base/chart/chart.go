// Package chart draws line charts as inline SVG, which needs neither scripts nor a style sheet. Its axes also serve the time series of a report.
package chart

import (
	"fmt"
	"html/template"
	"math"
	"strings"
)

// Chart is a line chart. Its axes start at 0, unless the vertical one is logarithmic.
type Chart struct {
	Title  string // names the vertical axis, with its unit
	XLabel string
	// Categories, if set, label the positions X = 0, 1, 2 and so on.
	Categories []string
	LogY       bool
	Series     []Series
}

// Series is one line.
type Series struct {
	Name   string
	Points []Point
}

// Point is a measurement. Tip is shown when the pointer rests on it.
type Point struct {
	X, Y   float64
	Tip    string
	Hollow bool
}

// The size of the picture and the edges of its plot.
const (
	width, height            = 520, 290
	left, right, top, bottom = 52, 490, 12, 244
)

// colours are those of Okabe and Ito, which stay apart for colour-blind readers.
var colours = []string{"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9"}

// HTML returns a figure with the title, the chart and a legend. All texts are escaped.
func (c Chart) HTML() template.HTML {
	var b strings.Builder
	escape := template.HTMLEscapeString
	x, y := c.axes()
	fmt.Fprintf(&b, `<figure style="margin:12px 0;flex:1 1 300px;max-width:640px"><figcaption><b>%s</b></figcaption>`, escape(c.Title))
	fmt.Fprintf(&b, `<svg viewBox="0 0 %d %d" role="img" aria-label="%s" font-size="12" fill="currentColor" text-anchor="middle">`, width, height, escape(c.Title))
	for _, t := range y.Ticks {
		at := y.Place(t.Value, bottom, top)
		fmt.Fprintf(&b, `<path d="M%d %dH%d" stroke="currentColor" opacity=".15"/>`, left, at, right)
		fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="end">%s</text>`, left-8, at+4, t.Label)
	}
	for _, t := range x.Ticks {
		fmt.Fprintf(&b, `<text x="%d" y="%d">%s</text>`, x.Place(t.Value, left, right), bottom+18, escape(t.Label))
	}
	fmt.Fprintf(&b, `<text x="%d" y="%d" opacity=".7">%s</text>`, (left+right)/2, height-6, escape(c.XLabel))
	var legend []string
	for i, s := range c.Series {
		colour := colours[i%len(colours)]
		s.draw(&b, x, y, colour)
		legend = append(legend, fmt.Sprintf(`<span style="color:%s">●</span>&nbsp;%s`, colour, escape(s.Name)))
	}
	fmt.Fprintf(&b, `</svg><small>%s</small></figure>`, strings.Join(legend, " &ensp;"))
	return template.HTML(b.String())
}

func (s Series) draw(b *strings.Builder, x, y Axis, colour string) {
	var line []string
	for _, p := range s.Points {
		px, py := x.Place(p.X, left, right), y.Place(p.Y, bottom, top)
		opacity := 1
		if p.Hollow {
			opacity = 0
		}
		line = append(line, fmt.Sprintf("%d,%d", px, py))
		fmt.Fprintf(b, `<circle cx="%d" cy="%d" r="4.5" fill="%s" stroke="%[3]s" fill-opacity="%d"><title>%s</title></circle>`,
			px, py, colour, opacity, template.HTMLEscapeString(p.Tip))
	}
	fmt.Fprintf(b, `<polyline points="%s" fill="none" stroke="%s" stroke-width="1.8" pointer-events="none"/>`, strings.Join(line, " "), colour)
}

func (c Chart) axes() (x, y Axis) {
	maxX, maxY, minY := 0.0, 0.0, math.Inf(1)
	for _, s := range c.Series {
		for _, p := range s.Points {
			maxX, maxY = max(maxX, p.X), max(maxY, p.Y)
			if p.Y > 0 {
				minY = min(minY, p.Y)
			}
		}
	}
	x, y = Linear(maxX), Linear(maxY)
	if c.LogY && maxY > 0 {
		y = Logarithmic(minY, maxY)
	}
	if n := len(c.Categories); n > 0 {
		const maxLabels = 10
		x = Axis{from: -0.5, to: float64(n) - 0.5}
		for i := 0; i < n; i += 1 + (n-1)/maxLabels {
			x.Ticks = append(x.Ticks, Tick{float64(i), c.Categories[i]})
		}
	}
	return x, y
}
