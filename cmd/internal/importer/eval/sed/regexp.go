package sed

import (
	"regexp"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file translates the regular expressions of GNU's tools into those of Go.

const bracket = `\[\^?\]?(?:\[:\w+:\]|[^\]])*\]`

var (
	basicToken    = lazyregexp.New(`(?s)` + bracket + `|\\\{\d+,?\d*\\\}|\\.|.`)
	extendedToken = lazyregexp.New(`(?s)` + bracket + `|\{\d+,?\d*\}|\\.|.`)
	wordCharacter = source.AnyOf(`\w`)
	// inBrackets makes a backslash an ordinary character.
	inBrackets = strings.NewReplacer(`\n`, `\n`, `\t`, `\t`, `\r`, `\r`, `\`, `\\`)
)

// Regexp compiles a basic or an extended regular expression. It returns nil if that is not valid, or has no equivalent in Go.
func Regexp(expression string, extended, ignoreCase bool) *regexp.Regexp {
	tokens := extendedToken.FindAllString(expression, -1)
	if !extended {
		tokens = extend(basicToken.FindAllString(expression, -1))
	}
	out, previous := []string{"(?s)"}, ""
	if ignoreCase {
		out[0] = "(?is)"
	}
	for i, token := range tokens {
		text, ok := translate(previous, token, source.FirstOr(tokens[i+1:], ""))
		if !ok {
			return nil
		}
		out, previous = append(out, text), token
	}
	re, err := regexp.Compile(strings.Join(out, ""))
	if err != nil {
		return nil
	}
	re.Longest()
	return re
}

// extend turns the tokens of a basic expression into those of an extended one.
func extend(tokens []string) []string {
	previous := "("
	for i, token := range tokens {
		next := source.FirstOr(tokens[i+1:], `\)`)
		begins, ends := previous == "(" || previous == "|", next == `\)` || next == `\|`
		switch {
		case len(token) > 1 && token[0] == '\\' && strings.Contains("(){+?|", token[1:2]):
			tokens[i] = strings.ReplaceAll(token, `\`, "")
		case strings.Contains("(){}+?|", token), token == "^" && !begins, token == "$" && !ends, token == "*" && (begins || previous == "^"):
			tokens[i] = `\` + token
		}
		previous = tokens[i]
	}
	return tokens
}

// translate returns a token of an extended expression in Go's syntax.
func translate(previous, token, next string) (text string, ok bool) {
	switch token {
	case `\<`:
		return `\b`, wordCharacter.MatchString(next)
	case `\>`:
		return `\b`, wordCharacter.MatchString(previous)
	case "{", source.Opaque, "\\`", `\'`:
		return "", false
	case "?": // it makes a repetition optional, not lazy
		if previous == "*" {
			return "", true
		}
		return token, !strings.Contains("(+?", previous) && previous[0] != '{'
	}
	switch {
	case token[0] == '[':
		return inBrackets.Replace(token), !strings.Contains(token[1:], "[.") && !strings.Contains(token[1:], "[=")
	case token[0] == '\\' && wordCharacter.MatchString(token[1:]):
		return token, strings.Contains("wWsSbBntr_", token[1:])
	}
	return token, true
}
