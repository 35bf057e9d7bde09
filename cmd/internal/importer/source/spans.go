package source

import "math"

// This file records how far each entry of a file extends, so that the text of an omission can be compared without parsing it again.

// Span is a range of lines of a file, from 1. Last can be beyond its end.
type Span struct{ First, Last int }

// WholeFile is the span of any file.
var WholeFile = Span{1, math.MaxInt}

// Extents has the last line of the keys, list elements, settings, terms and blocks that the parsers have seen, by the file and the line
// on which they begin. Of several that begin on one line, it has the longest.
type Extents map[Place]int

// Mark records an entry. A nil map records nothing.
func (e Extents) Mark(begin Place, last int) {
	if e != nil {
		begin.Col = 0
		e[begin] = max(e[begin], begin.Line, last)
	}
}

// Adopt records the entries of a computed text at the places from which its lines come.
func (e Extents) Adopt(computed Extents, placeOf func(line int) Place) {
	for begin, last := range computed {
		if from, to := placeOf(begin.Line), placeOf(last); from.File == to.File {
			e.Mark(from, to.Line)
		}
	}
}

// Around returns the innermost entry that contains a place and begins no later than a line. No parser marks the commands of a script,
// because they affect each other; so a command has the span of the value or the file that holds its script.
func (e Extents) Around(at Place, latest int) Span {
	for line := latest; line > 0; line-- {
		if last := e[Place{File: at.File, Line: line}]; last >= at.Line {
			return Span{line, last}
		}
	}
	return WholeFile
}

// Quiet returns notes that nobody reads, for a text that the user did not pass. Its entries are still recorded.
func (n *Notes) Quiet() *Notes { return &Notes{Extents: n.Extents} }
