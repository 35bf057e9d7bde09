// Package chart draws line charts as inline SVG, which needs neither scripts nor a style sheet.
package chart

import (
	"fmt"
	"html/template"
	"math"
	"strconv"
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
	for _, t := range y.ticks {
		at := y.place(t.value, bottom, top)
		fmt.Fprintf(&b, `<path d="M%d %dH%d" stroke="currentColor" opacity=".15"/>`, left, at, right)
		fmt.Fprintf(&b, `<text x="%d" y="%d" text-anchor="end">%s</text>`, left-8, at+4, t.label)
	}
	for _, t := range x.ticks {
		fmt.Fprintf(&b, `<text x="%d" y="%d">%s</text>`, x.place(t.value, left, right), bottom+18, escape(t.label))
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

func (s Series) draw(b *strings.Builder, x, y axis, colour string) {
	var line []string
	for _, p := range s.Points {
		px, py, opacity := x.place(p.X, left, right), y.place(p.Y, bottom, top), 1
		if p.Hollow {
			opacity = 0
		}
		line = append(line, fmt.Sprintf("%d,%d", px, py))
		fmt.Fprintf(b, `<circle cx="%d" cy="%d" r="4.5" fill="%s" stroke="%[3]s" fill-opacity="%d"><title>%s</title></circle>`,
			px, py, colour, opacity, template.HTMLEscapeString(p.Tip))
	}
	fmt.Fprintf(b, `<polyline points="%s" fill="none" stroke="%s" stroke-width="1.8" pointer-events="none"/>`, strings.Join(line, " "), colour)
}

type axis struct {
	from, to float64
	log      bool
	ticks    []tick
}

type tick struct {
	value float64
	label string
}

func (c Chart) axes() (x, y axis) {
	maxX, maxY, minY := 0.0, 0.0, math.Inf(1)
	for _, s := range c.Series {
		for _, p := range s.Points {
			maxX, maxY = max(maxX, p.X), max(maxY, p.Y)
			if p.Y > 0 {
				minY = min(minY, p.Y)
			}
		}
	}
	x, y = linear(maxX), linear(maxY)
	if c.LogY && maxY > 0 {
		y = logarithmic(minY, maxY)
	}
	if n := len(c.Categories); n > 0 {
		const maxLabels = 10
		x = axis{from: -0.5, to: float64(n) - 0.5}
		for i := 0; i < n; i += 1 + (n-1)/maxLabels {
			x.ticks = append(x.ticks, tick{float64(i), c.Categories[i]})
		}
	}
	return x, y
}

// linear returns an axis with at most five steps of 1, 2 or 5 times a power of ten.
func linear(highest float64) axis {
	if highest <= 0 {
		highest = 1
	}
	step := 0.0
	for i := 0; 5*step < highest; i++ {
		step = []float64{1, 2, 5}[i%3] * math.Pow10(i/3-6)
	}
	var a axis
	for i := 0.0; a.to < highest; i++ {
		a.extend(i * step)
	}
	return a
}

// logarithmic returns an axis of whole decades.
func logarithmic(lowest, highest float64) axis {
	exponent := int(math.Floor(math.Log10(lowest)))
	a := axis{from: math.Pow10(exponent), log: true}
	for ; a.to < highest || len(a.ticks) < 2; exponent++ {
		a.extend(math.Pow10(exponent))
	}
	return a
}

// extend lengthens the axis to a further tick.
func (a *axis) extend(to float64) {
	short, suffix := to, ""
	switch {
	case to >= 1e6:
		short, suffix = to/1e6, "M"
	case to >= 1e3:
		short, suffix = to/1e3, "k"
	}
	a.to, a.ticks = to, append(a.ticks, tick{to, strconv.FormatFloat(short, 'g', 6, 64) + suffix})
}

// place returns the coordinate of a value, given those of the ends of the axis.
func (a axis) place(v float64, from, to int) int {
	share := (v - a.from) / (a.to - a.from)
	if a.log {
		share = math.Log(max(v, a.from)/a.from) / math.Log(a.to/a.from)
	}
	return from + int(math.Round(share*float64(to-from)))
}
