// Package credential says what counts as a credential, and replaces it in what users give to mqsim. No setting that is a credential
// has an effect on a run, so nothing needs its value.
package credential

import (
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// Redacted stands in the place of a credential.
const Redacted = "REDACTED"

// Each key of each scenario is compared with these lists, for which regular expressions are too slow.
var (
	// words mark a credential in the last part of a name, in any case.
	words = strings.Fields(`pass secret token cookie credential licence license exporterheader
		apikey api_key api-key accesskey access_key access-key privatekey private_key private-key`)
	// exactWords do so in this case only. In camel case, "useR" begins another word, as in useReentrantLock.
	exactWords = strings.Fields("user User USER")
	endings    = strings.Fields(".key .pem jaas.config oauthbearer.config user.info")
	// families mark all settings of TLS, SASL or authentication, as a whole word of their names. Plug-ins add to those freely.
	families = strings.Fields("ssl tls sasl oauth oauth2 auth")
)

var (
	// nameEnd finds the names of IsName within a text. secretEnd leaves out those of users, which are common in routing keys.
	secretEnd = `(?i:` + anyOf(words) + `)[\w-]*`
	nameEnd   = `(?:` + secretEnd + `|(?:` + anyOf(exactWords) + `)[\w-]*|` + anyOf(endings) + `)`
	inFamily  = `\b(?:` + anyOf(families) + `)[._][\w.-]*`

	// embedded is a credential within the value of another setting. A bare colon is not enough: password:reset is a routing key.
	embedded = strings.Join([]string{
		secretEnd + `(?:\s*=|\\?["']\s*:|:\s)`,                                 // options, JSON, headers
		`(?:\w[._][\w-]*` + secretEnd + `|` + anyOf(endings) + `)[ \t]+[^\s#]`, // a property with a space in place of =
		`://[^/\s]*(?::\S*)?@|[?&](?i:key|sig|signature)=`,                     // URLs
		`(?i:authorization)["']?[:=]`,
	}, "|")

	// Every match of embeddedValue and of mention has one of the clues, in some case.
	clues = slices.Concat(words, endings, families, strings.Fields("user :// key= sig= signature="))

	embeddedValue = lazyregexp.New(embedded)
	mention       = lazyregexp.New(`(?:` + nameEnd + `|` + inFamily + `)["']?\s*[:=：]|(?m:^\s*[\w.-]*` + secretEnd + `[ \t]+\S+\s*$)|` + embedded)
	assignment    = lazyregexp.New(`(` + nameEnd + `(?:\s*=\s*|[:：]))(?:\\?"[^"]+"|[^\s"]+)`)
	property      = lazyregexp.New(`(?s)(` + nameEnd + `\s*[\s=]).+`)

	// prose finds everyday words where no key can begin: within a sentence, or within a routing key.
	prose = lazyregexp.New(`(\pL +)(?:pass|users?):|(["':])users?:\b`)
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

// Is reports whether the value of a setting is a credential, holds one, or stands for one.
func Is(name, value string) bool {
	mayEmbed := strings.ContainsAny(value, "=: \t")
	return value == Redacted || IsName(name) || (mayEmbed && hasClue(value) && embeddedValue.MatchString(withoutProse(value)))
}

// IsSetting is Is for the name of a setting without any path. It also holds for every setting of TLS, SASL or authentication.
func IsSetting(name, value string) bool {
	words := strings.FieldsFunc(name, func(r rune) bool { return r == '.' || r == '_' })
	return Is(name, value) || (len(words) > 1 && sliceutil.Overlap(words, families))
}

// IsMentioned reports whether a text may hold a credential, also in a comment or in a line that cannot be parsed.
func IsMentioned(text string) bool { return hasClue(text) && mention.MatchString(withoutProse(text)) }

// hasClue spares most texts the patterns, which take a second for each megabyte.
func hasClue(text string) bool {
	folded := strings.ToLower(strings.ToUpper(text)) // as (?i) does, which takes ſ for s
	return slices.ContainsFunc(clues, func(clue string) bool { return strings.Contains(folded, clue) })
}

func withoutProse(text string) string { return prose.ReplaceAllString(text, "$1$2") }

// RedactMessage replaces the value of each NAME=VALUE or NAME:VALUE that a message quotes from malformed input.
func RedactMessage(message string) string {
	return assignment.ReplaceAllString(message, "${1}"+Redacted)
}
