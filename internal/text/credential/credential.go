// Package credential says what counts as a credential, and replaces it in what users give to mqsim. No setting that is a credential
// has an effect on a run, so nothing needs its value.
package credential

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// Redacted stands in the place of a credential.
const Redacted = "REDACTED"

// Each key of each scenario is compared with these lists, for which regular expressions are too slow.
var (
	// words mark a credential in the last part of a name, in any case.
	words = strings.Fields("pass secret token cookie credential licence license apikey api_key accesskey access_key privatekey private_key")
	// exactWords do so in this case only. In camel case, "useR" begins another word, as in useReentrantLock.
	exactWords = strings.Fields("user User USER")
	endings    = strings.Fields(".key jaas.config user.info")

	// sections are the keys of a scenario that have settings below them. Elsewhere, keys can be names that the user has chosen.
	sections = strings.Fields("broker topic queue policy producer producers consumer consumers hosts settings definition")
)

// embedded is a credential within the value of another setting: in a URL, or in JSON.
const embedded = `://[^/\s]*@|[?&"]\w*(?i:password|secret|token)["=]`

var (
	// nameEnd finds the names of IsName within a text.
	nameEnd = `(?:(?:(?i:` + anyOf(words) + `)|` + anyOf(exactWords) + `)[\w-]*|` + anyOf(endings) + `)`

	embeddedValue = lazyregexp.New(embedded)
	mention       = lazyregexp.New(nameEnd + `["']?\s*[:=：]|` + embedded)
	assignment    = lazyregexp.New(`(` + nameEnd + `(?:\s*=\s*|[:：]))(?:\\?"[^"]+"|[^\s"]+)`)
)

func anyOf(texts []string) string {
	return strings.ReplaceAll(regexp.QuoteMeta(strings.Join(texts, " ")), " ", "|")
}

// IsName reports whether a setting, a variable or a field is named like a credential. Of a dotted name, only the end counts.
func IsName(name string) bool {
	last := name[strings.LastIndexByte(name, '.')+1:]
	lower := strings.ToLower(last)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(lower, word) }) ||
		slices.ContainsFunc(exactWords, func(word string) bool { return strings.Contains(last, word) }) ||
		slices.ContainsFunc(endings, func(ending string) bool { return strings.HasSuffix(name, ending) })
}

// IsAt reports whether a value of a scenario is a credential, or stands for one. path is its key as --set takes it.
func IsAt(path, value string) bool {
	parent := path[:max(strings.LastIndexByte(path, '.'), 0)]
	return hasSettings(parent) && isCredential(path, value)
}

func isCredential(name, value string) bool {
	mayEmbed := strings.ContainsAny(value, `@"=`)
	return value == Redacted || IsName(name) || (mayEmbed && embeddedValue.MatchString(value))
}

// hasSettings reports whether the keys below a path are settings.
func hasSettings(path string) bool {
	for key := range strings.SplitSeq(path, ".") {
		name, _, _ := strings.Cut(key, "[")
		if slices.Contains(sections, name) {
			return true
		}
	}
	return false
}

// IsMentioned reports whether a text may hold a credential, also in a comment or in a line that cannot be parsed.
func IsMentioned(text string) bool { return mention.MatchString(text) }

// RedactMessage replaces the value of each NAME=VALUE or NAME:VALUE that a message quotes from malformed input.
func RedactMessage(message string) string {
	return assignment.ReplaceAllString(message, "${1}"+Redacted)
}
