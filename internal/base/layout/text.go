package layout

import (
	"strings"
	"unicode"

	"github.com/olekukonko/tablewriter/pkg/twwidth"
)

// Glue is a blank, and Bond a hyphen, at which no line breaks: between a number and its unit, within
// a name. They are written as a blank and a hyphen.
const (
	Glue = "\u00a0"
	Bond = "\u2011"
)

var (
	binding   = strings.NewReplacer(" ", Glue, "-", Bond)
	releasing = strings.NewReplacer(Glue, " ", Bond, "-")
)

// Keep makes s one piece for Wrap.
func Keep(s string) string { return binding.Replace(s) }

// Release writes Glue and Bond as what they look like.
func Release(s string) string { return releasing.Replace(s) }

// Columns is the width of s on a terminal: CJK takes two columns, a combining mark or a colour none.
// Block elements and arrows are "ambiguous" in Unicode; they count as one, as terminals outside of
// legacy CJK locales draw them, because a report must not depend on a locale.
func Columns(s string) int { return twwidth.WidthWithOptions(s, twwidth.Options{}) }

func wide(r rune) bool { return r > unicode.MaxLatin1 && Columns(string(r)) == 2 }

// Pad fills s with blanks to a width; right puts them in front.
func Pad(s string, width int, right bool) string {
	blanks := strings.Repeat(" ", max(0, width-Columns(s)))
	if right {
		return blanks + s
	}
	return s + blanks
}

// Wrap breaks s into lines of at most width columns: at blanks and between CJK characters, unless one
// is closing punctuation. A newline in s always breaks. What has no place to break is longer than
// width; nothing is ever cut off.
func Wrap(s string, width int) []string { return wrap(s, width, false) }

// wrap may also break behind hyphens and within the names of settings, as narrow cells need.
func wrap(s string, width int, hyphens bool) []string {
	var lines []string
	for _, paragraph := range strings.Split(s, "\n") {
		line, used, blank := "", 0, ""
		for _, piece := range pieces(paragraph, hyphens) {
			if piece == " " {
				blank = " "
				continue
			}
			w := Columns(piece)
			if line != "" && used+len(blank)+w > width {
				lines = append(lines, line)
				line, used, blank = "", 0, ""
			}
			line += blank + piece
			used += len(blank) + w
			blank = ""
		}
		lines = append(lines, line)
	}
	for i, line := range lines {
		lines[i] = Release(line)
	}
	return lines
}

// pieces are the parts of s between which a line may break.
func pieces(s string, hyphens bool) []string {
	var out []string
	start := 0
	cut := func(end int) {
		if end > start {
			out = append(out, s[start:end])
		}
		start = end
	}
	previous := rune(0)
	for i, r := range s {
		switch {
		case r == ' ':
			cut(i)
			out = append(out, " ")
			start = i + 1
		case strings.ContainsRune("，。；：、）」！？),.;:!?%]", r):
			// stays with what it closes
		case wide(r) || (wide(previous) && previous != '（' && previous != '「'):
			if previous != '（' && previous != '「' {
				cut(i)
			}
		case hyphens && strings.ContainsRune("-_=.", previous) && i-start > 3 && unicode.IsLetter(r):
			cut(i)
		}
		previous = r
	}
	cut(len(s))
	return out
}

// widestLine is the width at which a cell does not have to break.
func widestLine(s string) int {
	n := 0
	for _, line := range strings.Split(s, "\n") {
		n = max(n, Columns(line))
	}
	return n
}

// longestPiece is the least width that a cell can keep.
func longestPiece(s string) int {
	n := 0
	for _, paragraph := range strings.Split(s, "\n") {
		for _, piece := range pieces(paragraph, true) {
			n = max(n, Columns(piece))
		}
	}
	return n
}
