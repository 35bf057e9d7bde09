// Package source is what all parts of the importer build on: places in files, parsed values that know their place,
// access to the files that other files name, the log of what was wrong or not read, and limits on computed values.
// It knows no format of a deployment.
package source

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"
)

// OrPlace returns a, or b if a is zero.
func OrPlace(a, b Place) Place { return cmp.Or(a, b) }

// Place is where something stands in the files that were read. The zero Place is in no file.
type Place struct {
	File      string
	Line, Col int // from 1, in characters
}

// StartOf returns the place at which a file begins.
func StartOf(file string) Place { return Place{File: file, Line: 1, Col: 1} }

// String returns FILE:LINE:COLUMN.
func (p Place) String() string { return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Col) }

// IsZero says that the place is in no file.
func (p Place) IsZero() bool { return p == Place{} }

// Below is the place of the first character of a line, n lines below p. A text inside of another file begins at p.
func (p Place) Below(n int, line string) Place {
	indent := len(line) - len(strings.TrimLeft(line, " \t\f"))
	return Place{p.File, p.Line + n, p.Col + utf8.RuneCountInString(line[:indent])}
}
