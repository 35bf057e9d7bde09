// Package shell writes command lines that can be pasted.
package shell

import (
	"fmt"
	"strings"
)

const safe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:=,+@%"

// Word quotes what a shell would not take as one word, as it is.
func Word(s string) string {
	switch {
	case s != "" && strings.Trim(s, safe) == "" && s[0] != '=': // zsh looks =WORD up
		return s
	case strings.ContainsFunc(s, isControl):
		return "$'" + escaped(s) + "'" // one line, and nothing that a terminal obeys
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// File is Word for the name of a file, which must not look like a flag.
func File(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return Word(name)
}

func isControl(r rune) bool { return r < ' ' || (r >= 0x7f && r < 0xa0) }

func escaped(s string) string {
	var b strings.Builder
	for _, r := range s {
		switch {
		case r == '\'' || r == '\\':
			b.WriteString(`\` + string(r))
		case isControl(r):
			for _, c := range []byte(string(r)) {
				fmt.Fprintf(&b, `\x%02x`, c)
			}
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
