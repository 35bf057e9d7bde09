// Package shell writes command lines that can be pasted into sh, bash and zsh.
package shell

import (
	"strings"
	"unicode"

	"mvdan.cc/sh/v3/syntax"
)

// Word quotes an argument, if a shell would not take it as it is. Control characters are escaped, so that the
// argument stays on one line and a terminal obeys none of them.
func Word(s string) string {
	// The library quotes for scripts. It leaves ! and ^ open to an interactive shell, and escapes wide spaces in a way that sh lacks.
	if strings.ContainsAny(s, "!^\u00a0\u3000") && !strings.ContainsFunc(s, unicode.IsControl) {
		return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
	}
	// In an argument, KEY=VALUE is no assignment. Only a leading = is special, in zsh.
	if bare := strings.ReplaceAll(s, "=", ""); quote(bare) == bare && s[0] != '=' {
		return s
	}
	return quote(s)
}

func quote(s string) string {
	quoted, _ := syntax.Quote(strings.ReplaceAll(s, "\x00", "\ufffd"), syntax.LangBash) // it refuses only NUL, which no argument can hold
	return quoted
}

// File is Word for the name of a file, which must not look like a flag.
func File(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return Word(name)
}
