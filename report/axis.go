package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
)

// This file places series, ticks and faults on the time axis of the strips.

// axis divides the load of some runs into cells.
type axis struct {
	end   result.Number
	cells int
	// room is the length of a line, into which the name of a mark may go on.
	room int
	// fullRate and fullLag are what a full cell stands for. The former is the highest rate at which messages were due, so that the
	// burst after an outage does not flatten the rest.
	fullRate, fullLag int64
}

// rateScale is how many units of a rate make one message a second.
const rateScale = 1000

// newAxis returns the axis of some runs that have series, with about as many cells as there is room for.
func newAxis(runs []*result.Result, room int) axis {
	room = max(minStrip, min(room, maxStrip))
	a := axis{cells: room, room: room, fullRate: 1, fullLag: 1}
	for _, r := range runs {
		a.end = max(a.end, r.Window[1])
		if r.Ledger != nil {
			a.cells = min(a.cells, max(minStrip, int(r.Ledger.Writes.Due/4))) // else cells between two messages would look like outages
		}
	}

	for _, r := range runs {
		offered := r.Series.Due
		if r.Metrics["offered_rate"].IsNever() || len(offered) == 0 { // a producer at the maximum rate has no schedule
			offered = r.Series.Acked
		}
		a.fullRate = max(a.fullRate, slices.Max(a.average(r, offered)))
		a.fullLag = max(a.fullLag, slices.Max(a.highest(r, r.Series.Lag)))
	}
	return a
}

// locate returns the cell of a time.
func (a axis) locate(at result.Number) int {
	if at.IsNever() {
		return a.cells - 1
	}
	return max(0, min(a.cells-1, int(int64(at)*int64(a.cells)/int64(a.end))))
}

// divide returns the steps of a series in each cell that the load of its run covers. In a short run, neighbouring cells share a step.
func (a axis) divide(r *result.Result, series []int64) (cells [][]int64) {
	steps := int(max(1, (r.Window[1]+r.Series.Step-1)/r.Series.Step))
	series = onAxis(series, steps)
	n := max(1, int(int64(a.cells)*int64(r.Window[1])/int64(a.end)))
	for i := range n {
		from := i * steps / n
		cells = append(cells, series[from:max(from+1, (i+1)*steps/n)])
	}
	return cells
}

// average returns the rate of a series of counts in each cell.
func (a axis) average(r *result.Result, series []int64) (rates []int64) {
	for _, steps := range a.divide(r, series) {
		var total int64
		for _, n := range steps {
			total += n
		}
		rate := result.PerSecond(total, int64(len(steps))*r.Series.Step.Nanoseconds())
		rates = append(rates, max(min(total, 1), int64(rate/(second/rateScale))))
	}
	return rates
}

// highest returns the maximum of a series in each cell.
func (a axis) highest(r *result.Result, series []int64) (values []int64) {
	for _, steps := range a.divide(r, series) {
		values = append(values, slices.Max(steps))
	}
	return values
}

// listTicks returns some six round times from 0 on. They leave room for a label at the end, even on a phone.
func listTicks(end result.Number) (times []result.Number) {
	step := result.Int(1)
	for _, n := range []int64{1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 3600, 7200, 14400} {
		step = result.Int(n)
		if end <= 6*step {
			break
		}
	}
	for at := result.Number(0); at < end-end/8; at += step {
		times = append(times, at)
	}
	return times
}

// drawTicks is "0    20    40    60 s".
func (a axis) drawTicks() string {
	last := seconds(a.end) + " s"
	var line string
	for _, at := range listTicks(a.end) {
		column, text := a.locate(at), seconds(at)
		if isClear := (line == "" || column > len(line)+1) && column+len(text)+2 <= a.cells-len(last); isClear {
			line = layout.Pad(line, column, false) + text
		}
	}
	return layout.Pad(line, a.cells-len(last), false) + last
}

// mark is a fault or an operation on the axis, from its first to its last cell.
type mark struct {
	name        string
	first, last int
}

// maxMarkLines is how many lines the marks of a run may take. Further marks go into the last one without their names.
const maxMarkLines = 4

// drawMarks draws the faults and operations of a run. Those that would overlap go to further lines.
func (a axis) drawMarks(st style, r *result.Result) []string {
	var lines [][]rune
	for _, m := range a.listMarks(r) {
		at, text := a.wordMark(st, m)
		isFree := func(line []rune) bool { return strings.TrimSpace(string(line[at:min(a.room, at+len(text))])) == "" }
		i := slices.IndexFunc(lines, isFree)
		if i < 0 && len(lines) < maxMarkLines {
			i, lines = len(lines), append(lines, slices.Repeat([]rune{' '}, a.room))
		}
		if i >= 0 {
			copy(lines[i][at:], text)
		} else if last := lines[len(lines)-1]; last[m.first] == ' ' {
			last[m.first] = '^'
		}
	}

	texts := make([]string, len(lines))
	for i, line := range lines {
		texts[i] = strings.TrimRight(string(line), " ")
	}
	return texts
}

// listMarks returns the marks of a run in order of time. The occurrences of a fault share one if no cell is free between them.
func (a axis) listMarks(r *result.Result) (marks []mark) {
	latest := map[string]int{} // for each fault, an index of marks
	add := func(fault, name string, from, to result.Number) {
		m := mark{name, a.locate(from), a.locate(to)}
		i, isKnown := latest[fault]
		switch {
		case from < 0 || from >= a.end || slices.Contains(marks, m):
		case isKnown && m.first <= marks[i].last+1:
			marks[i].last = max(marks[i].last, m.last)
		default:
			latest[fault], marks = len(marks), append(marks, m)
		}
	}
	for _, f := range r.Faults {
		if f.TookHold {
			add(f.Name+" "+f.Action, f.Action, f.From, f.To)
		}
	}
	for _, o := range r.Operations {
		if o.Do != "wait" {
			add("do "+o.Do, o.Do, o.At, o.At)
		}
	}
	slices.SortStableFunc(marks, func(x, y mark) int { return x.first - y.first })
	return marks
}

// wordMark returns the text of a mark and its first cell. The name stands within the span, or else beside it.
func (a axis) wordMark(st style, m mark) (at int, text []rune) {
	inner := m.last - m.first - 1
	if rest := inner - len(m.name); rest >= 0 {
		return m.first, []rune(st.span[0] + m.name + strings.Repeat(st.span[1], rest) + st.span[2])
	}

	bar := "^"
	if inner >= 0 {
		bar = st.span[0] + strings.Repeat(st.span[1], inner) + st.span[2]
	}
	if before := m.first - len(m.name); m.last+len(m.name) >= a.room && before >= 0 {
		return before, []rune(m.name + bar)
	}
	return m.first, []rune(bar + m.name)
}
