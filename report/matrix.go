package report

import (
	"cmp"
	"io"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/result"
)

// This file arranges the cases of a scenario as a matrix. matrix_cells.go measures its cells, matrix_tables.go words them,
// matrix_price.go does both for the last table, matrix_names.go has what is known of the built-in comparison, matrix_answer.go and
// matrix_notes.go have what stands above and below the tables, and matrix_text.go prints it all.

// Matrix compares the systems of a scenario in its cases. Its texts have one language.
type Matrix struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	// Answer says which systems lost nothing, and how many had an outage.
	Answer string `json:"answer"`
	// Setting says what ran: the brokers, the seeds and the load, and what the command has changed.
	Setting []string       `json:"setting"`
	Columns []MatrixColumn `json:"columns"`
	Rows    []MatrixRow    `json:"rows"`
	// Tables are what a reader sees: availability, losses and rates, as far as a case shows them. That of the rates also has the cases that
	// show latency or traffic.
	Tables []MatrixTable `json:"tables"`
	// Findings name the objections that no table shows.
	Findings []string `json:"findings,omitempty"`
	// Troubles are the failed expectations and invalid runs.
	Troubles []string `json:"troubles,omitempty"`
	Lesson   string   `json:"lesson,omitempty"`
	// Command explains one cell.
	Command string `json:"command"`

	cases []*section
	// outcomes are arranged as the cells of Rows.
	outcomes [][]*outcome
}

// MatrixColumn is a case. Scenario is its full name, and Label its short label, or else its name.
type MatrixColumn struct {
	Name     string      `json:"name"`
	Scenario string      `json:"scenario"`
	Title    string      `json:"title,omitempty"`
	Show     result.Show `json:"show"`
	Label    string      `json:"label"`
}

// MatrixRow is a system, with a cell for each column. That of a case which does not apply is nil.
type MatrixRow struct {
	System   string        `json:"system"`
	Machines int           `json:"machines,omitempty"`
	Cells    []*MatrixCell `json:"cells"`
	// Servers divides Machines into brokers and coordinators: "3+3".
	Servers string `json:"servers,omitempty"`
	// Broker and Label name the system in plain words. Only the built-in comparison has them.
	Broker string `json:"broker,omitempty"`
	Label  string `json:"label,omitempty"`
}

// MatrixCell has the details of one system in one case, from its worst seed.
type MatrixCell struct {
	// Range has the figures of all seeds, as the case's own report does.
	Range  string   `json:"range,omitempty"`
	Causes []string `json:"causes,omitempty"`
	Seed   uint64   `json:"seed"`
}

// MatrixTable has one figure for each system and case.
type MatrixTable struct {
	Show    result.Show `json:"show"`
	Heading string      `json:"heading"`
	// Hint says what its entries count.
	Hint string `json:"hint,omitempty"`
	// Columns are indexes of Matrix.Columns.
	Columns []int `json:"columns"`
	// Entries has a list for each of Matrix.Rows, with an entry for each of these Columns.
	Entries [][]MatrixEntry `json:"entries"`
	// Notes stand below the table.
	Notes []string `json:"notes,omitempty"`
}

// MatrixEntry is what a table says of a cell.
type MatrixEntry struct {
	Text string `json:"text"`
	// Note marks a loss that real brokers have not shown.
	Note string `json:"note,omitempty"`
	// Tone chooses the colour. It is empty, or else one of short, long, stuck and lost.
	Tone string `json:"tone,omitempty"`
	// Value is the availability, the messages, the rate or the traffic, and Seed is the seed that gave it.
	Value result.Number `json:"value,omitempty"`
	Seed  uint64        `json:"seed"`
}

// Matrices returns a matrix, in "en" or "zh", for each scenario of which a file has several cases.
func Matrices(f *result.File, lang string) []*Matrix {
	t := newTable(io.Discard, f, Options{Lang: lang}, unlimited)
	return t.composeMatrices(sections(t.f))
}

func (t *table) composeMatrices(all []*section) (list []*Matrix) {
	for _, s := range all {
		cases := slices.DeleteFunc(slices.Clone(all), func(o *section) bool { return s.Case == nil || o.Case == nil || o.Case.Of != s.Case.Of })
		if len(cases) > 1 && cases[0] == s {
			list = append(list, t.composeMatrix(cases))
		}
	}
	return list
}

// findMatrix returns the matrix that has a section, or nil.
func findMatrix(list []*Matrix, s *section) *Matrix {
	if i := slices.IndexFunc(list, func(m *Matrix) bool { return slices.Contains(m.cases, s) }); i >= 0 {
		return list[i]
	}
	return nil
}

// isOneMatrix reports whether all sections are the cases of one scenario, which then need no overview.
func isOneMatrix(list []*Matrix, all []*section) bool {
	return len(list) == 1 && len(list[0].cases) == len(all)
}

func (t *table) composeMatrix(cases []*section) *Matrix {
	parent := cases[0].Case
	m := &Matrix{Name: parent.Of, Title: t.in(parent.Title), cases: cases}
	if !t.hasChanges() { // else it may no longer hold
		m.Lesson = t.in(parent.Lesson)
	}

	whole := &section{} // it has each system once, with the runs of its first case
	for k, s := range cases {
		column := MatrixColumn{Name: s.Case.Name, Scenario: s.Name, Show: s.Case.Show, Label: cmp.Or(t.in(s.Case.Label), s.Case.Name)}
		if s.Title != parent.Title {
			column.Title = t.in(s.Title)
		}
		m.Columns, t.s = append(m.Columns, column), s
		m.Troubles = append(m.Troubles, t.listTroubles()...)

		for _, y := range s.systems {
			i := slices.IndexFunc(m.Rows, func(row MatrixRow) bool { return row.System == y.name })
			if i < 0 {
				i, whole.systems = len(m.Rows), append(whole.systems, y)
				m.addRow(y)
			}
			m.outcomes[i][k] = measureOutcome(y, s.Case.Show)
			m.Rows[i].Cells[k] = t.composeCell(m.outcomes[i][k])
		}
	}

	t.s = whole
	t.labelRows(m)
	t.addTables(m)
	m.Answer, m.Findings = t.wordAnswer(m), t.listFindings(m)
	m.Setting, m.Command = t.describeSetting(m), t.explainCell(m)
	return m
}

func (m *Matrix) addRow(y *system) {
	r := y.runs[0]
	row := MatrixRow{System: y.name, Machines: r.Machines, Cells: make([]*MatrixCell, len(m.cases))}
	if r.Machines > 0 {
		row.Servers = strconv.Itoa(r.Machines - r.Coordinators)
	}
	if r.Coordinators > 0 {
		row.Servers += "+" + strconv.Itoa(r.Coordinators)
	}
	m.Rows, m.outcomes = append(m.Rows, row), append(m.outcomes, make([]*outcome, len(m.cases)))
}

// listOutcomes returns those of the systems to which some columns apply.
func (m *Matrix) listOutcomes(columns ...int) (list []*outcome) {
	for _, k := range columns {
		for _, row := range m.outcomes {
			if row[k] != nil {
				list = append(list, row[k])
			}
		}
	}
	return list
}
