// Package credential says what counts as a credential, and replaces it in what users give to mqsim. No setting that is a credential
// has an effect on a run, so nothing needs its value.
package credential

import "github.com/mqsim/mqsim/internal/text/lazyregexp"

// Redacted stands in the place of a credential.
const Redacted = "REDACTED"

const (
	// nameEnd is the last part of a credential's name. In camel case, "useR" begins another word, as in useReentrantLock.
	nameEnd = `(?:(?:(?i:pass|secret|token|cookie|credential|licen[cs]e|(?:api|access|private)[_-]?key)|user|User|USER)[\w-]*` +
		`|\.key|jaas\.config|user\.info)`
	// embedded is a credential within the value of another setting: in a URL, or in JSON.
	embedded = `://[^/\s]*@|[?&"]\w*(?i:password|secret|token)["=]`
	// section is a key of a scenario that has settings below it. Elsewhere, keys can be names that the user has chosen.
	section = `(?:^|\.)(?:broker|topic|queue|policy|producers?|consumers?|hosts|settings|definition)(?:\[\d+\])?\.`
)

var (
	credentialName = lazyregexp.New(nameEnd + `$`)
	embeddedValue  = lazyregexp.New(embedded)
	settingPath    = lazyregexp.New(section)
	mention        = lazyregexp.New(nameEnd + `["']?\s*[:=：]|` + embedded)
	assignment     = lazyregexp.New(`(` + nameEnd + `(?:\s*=\s*|[:：]))(?:\\?"[^"]+"|[^\s"]+)`)
)

// IsName reports whether a setting, a variable or a field is named like a credential. Of a dotted name, only the end counts.
func IsName(name string) bool { return credentialName.MatchString(name) }

// IsAt reports whether a value of a scenario is a credential, or stands for one. path is its key as --set takes it.
func IsAt(path, value string) bool {
	return settingPath.MatchString(path) && (value == Redacted || IsName(path) || embeddedValue.MatchString(value))
}

// IsMentioned reports whether a text may hold a credential, also in a comment or in a line that cannot be parsed.
func IsMentioned(text string) bool { return mention.MatchString(text) }

// RedactMessage replaces the value of each NAME=VALUE or NAME:VALUE that a message quotes from malformed input.
func RedactMessage(message string) string {
	return assignment.ReplaceAllString(message, "${1}"+Redacted)
}
