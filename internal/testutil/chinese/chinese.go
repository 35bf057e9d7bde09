// Package chinese lets tests require a translation, except for the messages that the catalogue marks as untranslated.
package chinese

import (
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/i18n/zh"
)

// Require fails the test if a text has no Chinese of its own, unless it is [Pending].
func Require(t testing.TB, text i18n.Text, msgAndArgs ...any) {
	t.Helper()
	if !Pending(text.En) {
		require.NotEqual(t, text.En, text.In("zh"), msgAndArgs...)
	}
}

// Pending reports whether an English text contains a message that is marked as untranslated.
func Pending(english string) bool { return matches(pending(), english) }

var pending = sync.OnceValue(func() []*regexp.Regexp { return markedIn(zh.Files()) })

func matches(patterns []*regexp.Regexp, english string) bool {
	english = strings.Join(strings.Fields(english), " ") // help texts are wrapped
	return slices.ContainsFunc(patterns, func(p *regexp.Regexp) bool { return p.MatchString(english) })
}

var (
	marked = regexp.MustCompile(`(?m)^#, untranslated\r?\nmsgid (".*")(?:\r?\nmsgid_plural (".*"))?`)
	verb   = regexp.MustCompile(`%[^a-zA-Z%]*[a-zA-Z%]`)
)

// markedIn returns a pattern for each English form of the marked messages in a catalogue.
func markedIn(catalogue fs.FS) (patterns []*regexp.Regexp) {
	names, _ := fs.Glob(catalogue, "*.po") // the pattern is valid
	for _, name := range names {
		data, _ := fs.ReadFile(catalogue, name) // it has just been listed
		for _, entry := range marked.FindAllStringSubmatch(string(data), -1) {
			for _, quoted := range entry[1:] {
				if format, err := strconv.Unquote(quoted); err == nil { // the plural may be absent
					format = regexp.QuoteMeta(strings.Join(strings.Fields(format), " "))
					patterns = append(patterns, regexp.MustCompile(verb.ReplaceAllString(format, ".*")))
				}
			}
		}
	}
	return patterns
}
