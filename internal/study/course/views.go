package course

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/mqsim/mqsim/result"
)

// view selects the messages that some stops follow. Its fields are those of result.Selection.
type view struct {
	Name, System    string
	Start           moment `yaml:",inline"`
	Then            moment // later messages, which get the next letters
	For             time.Duration
	Producer, First string
	Consumed        bool
	Requests        []string
	Show, Hide      []string
	CommitLog       bool `yaml:"commit-log"`
}

// moment is a time at which a view picks messages.
type moment struct {
	From     anchor
	Shift    time.Duration
	Messages int
}

// find returns the time of the moment, if a run is that of the system and has it.
func (m moment) find(system string, res *result.Result) (result.Number, bool) {
	from := cmp.Or(m.From, anchor{Load: "start"})
	from.System = system
	t, ok := from.find(res)
	return max(0, t+result.Seconds(int64(m.Shift))), ok
}

// Follow returns the selections of the lesson's views of a run. It is the value for runner.Options.Follow.
func (l *Lesson) Follow(res *result.Result) (selections []result.Selection) {
	omitted := slices.Clone(l.script.Omits)
	for _, later := range Lessons()[l.Number:] {
		omitted = append(omitted, later.script.Introduces...)
	}
	for _, v := range l.script.Views {
		from, starts := v.Start.find(v.System, res)
		then, continues := v.Then.find(v.System, res)
		if starts && continues {
			selections = append(selections, result.Selection{
				Name: v.Name, Count: v.Start.Messages, From: from, ThenCount: v.Then.Messages, ThenFrom: then, For: result.Seconds(int64(v.For)),
				Producer: v.Producer, First: v.First, Consumed: v.Consumed, Requests: v.Requests, Show: v.Show, Hide: v.Hide, CommitLog: v.CommitLog,
				Omit: omitted,
			})
		}
	}
	return selections
}

// sequence returns what was recorded for a view, and the run that it belongs to; nil if the run lacks it.
func (r *resolver) sequence(name string) (*result.Sequence, *result.Result) {
	for _, v := range r.lesson.script.Views {
		if res := r.results[v.System]; v.Name == name && res != nil && res.Picture != nil {
			if i := slices.IndexFunc(res.Picture.Sequences, func(s *result.Sequence) bool { return s.Name == name }); i >= 0 {
				return res.Picture.Sequences[i], res
			}
		}
	}
	return nil, nil
}

// is reports whether a value is the wanted one. The zero value wants any.
func is[T comparable](wanted, value T) bool { return cmp.Or(wanted, value) == value }

func concerns(wanted int, messages []int) bool {
	return wanted == 0 || slices.Contains(messages, wanted)
}

func (a anchor) matchesRequest(r *result.SequenceRequest) bool {
	return r != nil && (a.Step == "any" || a.Step == r.Kind) && is(a.From, r.From) && is(a.Host, r.To) && concerns(a.Message, r.Messages) && a.Dropped == r.Stuck
}

func (a anchor) matchesEffect(e result.SequenceEffect) bool {
	return a.Step == e.Kind && is(a.Host, e.Host) && concerns(a.Message, e.Messages)
}

// findStep returns the index of the step that an anchor describes; -1 stands for the state before the first one.
func (a anchor) findStep(s *result.Sequence) (index int, ok bool) {
	switch a.Step {
	case "start":
		return -1, true
	case "last":
		return len(s.Steps) - 1, true
	}
	for i, step := range s.Steps {
		if a.Step == "first" || a.matchesRequest(step.Request) || slices.ContainsFunc(step.Effects, a.matchesEffect) {
			a.Skip--
			if a.Skip < 0 {
				return i, true
			}
		}
	}
	return 0, false
}

// addViews adds the facts of a run's sequences. Message 1 of the first one is also the system's message.
func (r *resolver) addViews(res *result.Result) {
	if res.Picture == nil {
		return
	}
	for i, s := range res.Picture.Sequences {
		if slices.Contains(r.lesson.SystemNames(), s.Name) {
			r.failf("view %s has the name of a system", s.Name)
		}
		lost := int64(0)
		for n, m := range s.Messages {
			r.addMessage(s, n+1, s.Name+"."+strconv.Itoa(n+1))
			if m.Lost {
				lost++
			}
		}
		r.facts[s.Name+".lost"] = fact{value: result.Int(lost)}
		if i == 0 && len(s.Messages) > 0 {
			r.addMessage(s, 1, res.System+".message")
		}
	}
}

// visitCells visits the cells that hold a message after a step.
func visitCells(s *result.Sequence, step, number int, visit func(h *result.SequenceHost, row *result.SequenceRow, cell result.SequenceCell)) {
	for _, h := range s.After(step) {
		for _, row := range h.Rows {
			for _, cell := range row.Cells {
				if cell.Message == number {
					visit(&h, &row, cell)
				}
			}
		}
	}
}

func (r *resolver) addMessage(s *result.Sequence, number int, prefix string) {
	found := map[string]bool{}
	first := func(name string, f fact) {
		if !found[name] {
			r.facts[prefix+"."+name], found[name] = f, true
		}
	}
	for i, step := range s.Steps {
		elapsed := fact{step.T - s.Messages[number-1].Sent, result.UnitSeconds}
		visitCells(s, i, number, func(_ *result.SequenceHost, row *result.SequenceRow, cell result.SequenceCell) {
			switch {
			case row.Kind == result.RowLog:
				first("offset", fact{value: result.Int(cell.At)})
			case cell.State == result.CellAcked:
				first("acked", elapsed)
			case wasProcessed(row, cell):
				first("read", elapsed)
			}
		})
	}
	var stored, processed int64
	visitCells(s, len(s.Steps)-1, number, func(h *result.SequenceHost, row *result.SequenceRow, cell result.SequenceCell) {
		if wasProcessed(row, cell) {
			processed++
		} else if row.Kind != result.RowCommitLog && (row.Role == "leader" || row.Role == "master" || h.Role == "master") {
			stored++
		}
	})
	first("stored", fact{value: result.Int(stored)})
	first("processed", fact{value: result.Int(processed)})
}

func wasProcessed(row *result.SequenceRow, cell result.SequenceCell) bool {
	return row.Kind == result.RowProcessed && (cell.State == "" || cell.State == result.CellDuplicate)
}

// viewStop returns the stop for a step of a view. earlier are the stops before it.
func (r *resolver) viewStop(at anchor, highlight []element, earlier []Stop) (Stop, error) {
	s, res := r.sequence(at.View)
	if s == nil {
		return Stop{}, fmt.Errorf("the run has no view %q", at.View)
	}
	index, ok := at.findStep(s)
	if !ok {
		return Stop{}, fmt.Errorf("the run has no %+v", at)
	}
	stop := Stop{T: s.From, System: res.System, Host: at.Host, View: at.View, Step: index, Sequence: s}
	if index >= 0 {
		stop.T = s.Steps[index].T
	}
	for _, e := range earlier {
		if e.View == at.View {
			stop.Since = max(0, min(e.Step+1, index))
		}
	}
	var err error
	stop.Highlight, err = elementsOf(s, index, highlight)
	return stop, err
}
