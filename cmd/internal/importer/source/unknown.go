package source

import (
	"regexp"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// TemplateVariable is the variable that stands for an expression of a template. Messages show it as *.
const TemplateVariable = "_UNKNOWN"

// Starred writes the unknown parts of a name as a pattern: kafka-*.
func Starred(text string) string { return unknownPart.ReplaceAllString(text, "*$1") }

var unknownPart = lazyregexp.New(regexp.QuoteMeta(UnknownValue) + `|\$\{` + TemplateVariable + `(\w*)\}|\$` + TemplateVariable)

// Opaque stands for text that only the running container knows. It is one character, so that it survives splitting.
const Opaque = "\ue000"

// Revealed replaces opaque by a placeholder that the other readers recognise.
func Revealed(text string) string { return strings.ReplaceAll(text, Opaque, UnknownValue) }

// Status is the exit status of a command, as far as it is known.
type Status uint8

// The values of a Status.
const (
	Unsure Status = iota
	Succeeds
	Fails
)

// StatusOf returns the status of a known outcome.
func StatusOf(ok bool) Status {
	if ok {
		return Succeeds
	}
	return Fails
}

// Not swaps success and failure.
func (s Status) Not() Status { return [...]Status{Unsure, Fails, Succeeds}[s] }

// Both is the status of "a and b".
func Both(a, b Status) Status {
	if a == Fails || b == Fails {
		return Fails
	}
	return min(a, b)
}

// Either is the status of "a or b".
func Either(a, b Status) Status { return Both(a.Not(), b.Not()).Not() }

// UnknownValue is the placeholder for what the files do not determine.
const UnknownValue = "${unknown}"

// Unset says that a value is a placeholder: ${IMAGE}, $(POD_NAME), {{ tag }}, <version>, ROCKETMQ_VERSION.
func Unset(value string) bool { return placeholder.MatchString(value) }

var placeholder = lazyregexp.New("\\$[{(]|\\{\\{|\\$[A-Za-z_]|`|<%|<[\\w -]+>|%[A-Z_]+%|@[A-Z_]+@|\\b[A-Z]+_VERSION\\b|__[A-Z_]+__")

// PlaceholderHost matches what stands for an address that the user is to fill in: nothing, REPLACE_IT, your-ip, 10.x.x.x.
var PlaceholderHost = lazyregexp.New(
	`^$|^[A-Z_]+$|(?i:your|replace|change_?me|todo|(^|\.)(x+|\*+)(\.|$)|^(server|host|public|local|vm)[_-]?ip$)|[^\w.:%\[\]${}()-]`)
