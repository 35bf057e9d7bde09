package cli

import (
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/study/course"
	"github.com/mqsim/mqsim/report"
)

// illustrate prints as a diagram or a table what the page draws for a stop.
func (l *lesson) illustrate(r *course.Resolved, stop course.Stop) {
	if stop.Sequence != nil {
		l.printSequence(stop)
	}
	switch stop.Show {
	case course.ShowLog, course.ShowSegments:
		t := l.numberTable("segment", "first offset", "last offset", "bytes")
		for i, s := range r.Lookup.Segments {
			t.Rows = append(t.Rows, markedRow(stop.Show == course.ShowSegments && i == r.Lookup.Segment, s.Name, s.Base, s.Next-1, s.Bytes))
		}
		l.printTable(t)
	case course.ShowIndex:
		t := l.numberTable("offset in the index", "position in the file")
		for i, e := range r.Lookup.Index {
			t.Rows = append(t.Rows, markedRow(i == r.Lookup.Entry, i18n.Number(e.Offset), e.Position))
		}
		l.printTable(t)
	case course.ShowScan:
		l.printBatches(r.Lookup.Scan, len(r.Lookup.Scan)-1)
	case course.ShowBatches:
		for _, s := range r.Storage {
			if s.System == stop.System {
				l.printBatches(s.Tail, -1)
			}
		}
	case course.ShowCache:
		t := l.numberTable("cluster", "messages stored", "batches", "fsync calls")
		for _, s := range r.Storage {
			t.Rows = append(t.Rows, markedRow(false, r.Label(s.System).In(l.lang.value), s.Messages, s.Batches, s.Fsyncs))
		}
		l.printTable(t)
	case course.ShowCopies:
		for _, p := range r.Paths {
			l.printCopies(p)
		}
	}
}

// printSequence prints the requests and rows that a stop names, and its own step. The picture of a question
// has no text, and prints every row.
func (l *lesson) printSequence(stop course.Stop) {
	x := report.SequenceExcerpt{Sequence: stop.Sequence, To: stop.Step, Only: []int{}}
	if !stop.Text.IsZero() {
		named, counted := stop.Requests()
		x.Only, x.Named = append(named, stop.Step), stop.Parts()
		if len(counted) > 1 {
			x.Numbered = counted
		}
	}
	_ = report.WriteSequence(l.out, x, l.look(l.lang.value))
	_, _ = fmt.Fprintln(l.out)
}

func (l *lesson) printBatches(batches []course.Batch, marked int) {
	t := l.numberTable("position in the file", "bytes", "first offset", "last offset")
	for i, b := range batches {
		t.Rows = append(t.Rows, markedRow(i == marked, i18n.Number(b.Position), b.Bytes, b.Base, b.Last))
	}
	l.printTable(t)
}

func (l *lesson) printCopies(p course.Path) {
	l.prose("  ", p.Label.In(l.lang.value))
	from := p.Start
	for i, c := range p.Copies {
		_, _ = fmt.Fprintf(l.out, "    %d. %s  %s -> %s\n", i+1, c.By, from.In(l.lang.value), c.To.In(l.lang.value))
		from = c.To
	}
	_, _ = fmt.Fprintln(l.out)
}

// numberTable returns an empty table for rows of markedRow.
func (l *lesson) numberTable(titles ...i18n.Msg) layout.Table {
	t := layout.Table{Columns: []layout.Column{{}}}
	for _, title := range titles {
		t.Columns = append(t.Columns, layout.Column{Title: title.In(l.lang.value), Right: true})
	}
	return t
}

// markedRow returns a row that starts with an arrow if it is marked.
func markedRow(marked bool, label string, numbers ...int64) []layout.Cell {
	cells := []string{"", label}
	if marked {
		cells[0] = "->"
	}
	for _, n := range numbers {
		cells = append(cells, i18n.Number(n))
	}
	return layout.Row(cells...)
}

func (l *lesson) printTable(t layout.Table) {
	_ = t.Write(l.out, l.outWidth)
	_, _ = fmt.Fprintln(l.out)
}
