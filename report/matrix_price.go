package report

import (
	"slices"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file measures and words the last table of a matrix: what a system costs in time, traffic and rate.

// priceShows are the figures that share that table.
var priceShows = []result.Show{result.ShowLatency, result.ShowTraffic, result.ShowRate}

// selectTable returns the Show of the table that has a case's column.
func selectTable(show result.Show) result.Show {
	if slices.Contains(priceShows, show) {
		return result.ShowRate
	}
	return show
}

// price is the figure of a cell in that table: its range over the seeds, and the worst of them.
type price struct {
	stat
	show  result.Show
	worst result.Number
	seed  uint64
	// isTop says that the figure is the rate of unlimited producers.
	isTop bool
}

func measurePrice(runs []*result.Result, show result.Show) price {
	measure := func(r *result.Result) (n result.Number, measured bool) {
		switch show {
		case result.ShowLatency:
			n, measured = r.Metrics["p50"]
		case result.ShowTraffic:
			n, measured = r.Metrics["traffic"]
		default:
			n, measured = impact.MeasureLastingRate(r), true
		}
		return n, measured && !n.IsNever()
	}

	p := price{stat: collect(runs, measure), show: show, seed: runs[0].Seed}
	p.worst = p.max
	if show == result.ShowRate {
		p.worst, p.isTop = p.min, runs[0].Metrics["offered_rate"].IsNever()
	}

	for _, r := range slices.Backward(runs) {
		if n, measured := measure(r); measured && n == p.worst {
			p.seed = r.Seed
		}
	}
	return p
}

func roundToDigits(n result.Number, digits int) result.Number {
	limit, unit := result.Number(1), result.Number(1)
	for range digits {
		limit *= 10
	}
	for n/unit >= limit {
		unit *= 10
	}
	return (n + unit/2) / unit * unit
}

// roundTopRate keeps one digit, because the estimate can be off by half. It also keeps 15, or 14 and 15 would seem a factor of two apart.
func roundTopRate(rate result.Number) result.Number {
	unit := result.Number(1)
	for rate/unit >= 100 {
		unit *= 10
	}
	if leading := rate / unit; leading >= 13 && leading <= 17 {
		return 15 * unit
	}
	return roundToDigits(rate, 1)
}

func (t *table) wordPrice(p price) MatrixEntry {
	e := MatrixEntry{Value: roundToDigits(p.worst, 2)}
	switch {
	case p.n == 0:
		e.Text = "-"
	case p.isTop:
		e.Text = t.wordRate(roundTopRate(p.worst))
	case p.show == result.ShowRate:
		e.Text = t.wordRate(e.Value)
	default:
		e.Text = released(t.selectFormat(p.show)(p.worst))
	}
	return e
}

// selectFormat returns the function that prints a figure with both of its digits.
func (t *table) selectFormat(show result.Show) func(result.Number) string {
	return func(n result.Number) string {
		n = roundToDigits(n, 2)
		switch show {
		case result.ShowLatency:
			return span(n)
		case result.ShowTraffic:
			return n.Fixed(max(0, pickDigits(n)-1)) + t.st.times
		}
		return rateText(n)
	}
}

// wordRate abbreviates a rate, so that it cannot be taken for a number of lost messages. Chinese counts in tens of thousands.
func (t *table) wordRate(rate result.Number) string {
	unit := result.Number(1000)
	if t.language == "zh" {
		unit *= 10
	}
	if rate/unit < result.Int(1) {
		return t.say("%s/s", rate.String())
	}
	return t.say("%sk/s", (rate / unit).String())
}

// explainPrice returns the details of a cell: what limits a rate, and how many hosts it took.
func (t *table) explainPrice(o *outcome) (lines []string) {
	if o.price.show == result.ShowRate {
		lines = append(lines, released(t.say(colon, labelLimit, t.bottleneckText(shownRun(o.system)))))
	}

	switch r := o.runs[0]; {
	case r.Coordinators > 0:
		lines = append(lines, t.say("hosts: %d for brokers, %d for coordinators", r.Machines-r.Coordinators, r.Coordinators))
	case r.Machines > 0:
		lines = append(lines, t.say("hosts: %d", r.Machines))
	}
	return lines
}

// describePriceTable adds the heading of the table, and the rates that have no column.
func (t *table) describePriceTable(m *Matrix, part *MatrixTable) {
	load := m.mergeLoads(priceShows...)
	switch {
	case m.shows(result.ShowLatency) || m.shows(result.ShowTraffic):
		part.Heading = t.say("Latency and throughput")
	case load.Unlimited:
		part.Heading = t.say("Sustainable throughput")
	default:
		part.Heading = t.say("Rate")
	}
	part.Hint = t.wordSizes(load)

	for k, column := range m.Columns {
		for i, row := range m.Rows {
			if m.isSecondRate(k) && row.Cells[k] != nil {
				rate := t.wordEntry(m, i, k, result.ShowRate).Text
				part.Notes = append(part.Notes, t.say("%s reaches %s with %s (--case %s).", row.Name(), rate, column.Label, column.Name))
			}
		}
	}
}

// isSecondRate reports whether a case measures a rate again, for one of the systems of the case before it. Its column would be
// nearly empty, so its figure stands below the table.
func (m *Matrix) isSecondRate(k int) bool {
	if k == 0 || m.Columns[k].Show != result.ShowRate || m.Columns[k-1].Show != result.ShowRate {
		return false
	}
	hasBoth := func(row []*outcome) bool { return row[k] != nil && row[k-1] != nil }
	return len(m.listOutcomes(k)) == 1 && len(m.listOutcomes(k-1)) > 1 && slices.ContainsFunc(m.outcomes, hasBoth)
}

// describePrices says what the figures of the table mean, and on which servers they hold.
func (t *table) describePrices(m *Matrix) (sentences []string) {
	if m.shows(result.ShowTraffic) {
		sentences = append(sentences, t.say("Traffic is what servers send for each byte produced"))
	}

	var servers []result.Server
	for _, s := range m.cases {
		if selectTable(s.Case.Show) == result.ShowRate {
			servers = append(servers, s.Case.Server)
		}
	}
	if len(slices.Compact(servers)) == 1 && servers[0].Cores > 0 {
		s, bandwidth := servers[0], result.Ratio(servers[0].DiskBandwidth, 1e6).Fixed(0)
		sentences = append(sentences, t.say("Servers have %s cores, and disks of %s MB/s that flush in %s", s.Cores.String(), bandwidth, span(s.Fsync)))
	}

	if m.shows(result.ShowRate) {
		sentences = append(sentences, t.say("Rates are estimates, to about a factor of two"))
	}
	return sentences
}

func (m *Matrix) shows(show result.Show) bool {
	return slices.ContainsFunc(m.Columns, func(c MatrixColumn) bool { return c.Show == show })
}
