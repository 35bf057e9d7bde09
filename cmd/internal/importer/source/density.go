package source

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file limits the number of values in a text. A value of two bytes takes hundreds once it is parsed, so a limit on
// bytes alone does not protect the memory. The values are counted before a parser sees them, and without allocating.

// Limit is the most values that a kind of text may have.
type Limit struct {
	most int
	// count counts the values in text, stopping at most+1. If it stops there, end is the byte offset after the first character of that value.
	count   func(text string, most int) (values, end int)
	message i18n.Msg
}

// The limits of texts.
var (
	// Data applies to all files of a deployment together. Definitions have about seven values for each queue or binding.
	Data = Limit{1_000_000, countValues, "the files have more than %s values up to here, which is too large for a configuration"}
	// Settings applies to one file of settings or variables, INI inventory or Dockerfile. It is lower because the checks
	// compare settings with each other.
	Settings = Limit{50_000, countValues, "the file has more than %s values, which is too large for a file of settings"}
	// Code applies to one script, command, Dockerfile or Terraform file, whose parser keeps every token.
	Code = Limit{500_000, countTokens, "the file has more than %s words and symbols, which is too large for a configuration"}
)

// Allows reports whether a text is within the limit.
func (l Limit) Allows(text string) bool {
	values, _ := l.count(text, l.most)
	return values <= l.most
}

// Shorten cuts a text after the first value beyond the limit, so that its parser still refuses it at the same place.
func (l Limit) Shorten(text string) string {
	if values, end := l.count(text, l.most); values > l.most {
		return strings.Clone(text[:end])
	}
	return text
}

// Admits reports whether a text that begins at a place may be parsed. If not, the files are refused.
func (n *Notes) Admits(l Limit, text string, at Place) bool {
	values, end := l.count(text, l.most)
	if values > l.most {
		n.refuse(l, text[:end], at)
	}
	return values <= l.most
}

// AdmitsData is Admits for the limit Data. A text counts once, however often it is parsed.
func (n *Notes) AdmitsData(text string, at Place) bool {
	room := Data.most - n.values + n.valuesAt[at]
	values, end := Data.count(text, room)
	if values > room {
		n.refuse(Data, text[:end], at)
		return false
	}
	if n.valuesAt == nil {
		n.valuesAt = map[Place]int{}
	}
	n.values += values - n.valuesAt[at]
	n.valuesAt[at] = values
	return true
}

// refuse notes that a limit is exceeded at the last character of a text. One such problem is enough.
func (n *Notes) refuse(l Limit, text string, at Place) {
	if n.Excess != nil {
		return
	}
	_, size := utf8.DecodeLastRuneInString(text)
	before := text[:len(text)-size]
	at.Line += strings.Count(before, "\n")
	at.Col += utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
	n.Fail(at, "", l.message, i18n.Number(l.most))
	n.Excess = slices.Clone(n.Problems[len(n.Problems)-1:])
}

// countValues counts each line, and each further element of a list or a mapping on a line. It ignores quotation marks,
// because readers split strings into lists too.
func countValues(text string, most int) (values, end int) {
	previous, spaced := '\n', false // the last character that is no blank, and whether a blank has followed it
	for i, c := range text {
		switch c {
		case ' ', '\t':
			spaced = true
			continue
		case '\u0085', '\u2028', '\u2029': // YAML's other line breaks
			c = '\n'
		}
		if beginsValue(previous, c, spaced) {
			values++
			if values > most {
				return values, endOfRune(text, i)
			}
		}
		previous, spaced = c, false
	}
	return values, len(text)
}

func beginsValue(previous, c rune, spaced bool) bool {
	switch previous {
	case '\n':
		return true
	case ',', ';', '[', '{':
		return c != '\n' && c != ']' && c != '}'
	case '-', '?': // YAML nests block collections on one line
		return spaced && (c == '-' || c == '?')
	}
	return false
}

// countTokens counts words, and all other characters but blanks.
func countTokens(text string, most int) (tokens, end int) {
	inWord := false
	for i, c := range text {
		letter := c == '_' || unicode.IsLetter(c) || unicode.IsDigit(c)
		if c != ' ' && c != '\t' && (!letter || !inWord) {
			tokens++
			if tokens > most {
				return tokens, endOfRune(text, i)
			}
		}
		inWord = letter
	}
	return tokens, len(text)
}

func endOfRune(text string, start int) int {
	_, size := utf8.DecodeRuneInString(text[start:])
	return start + size
}
