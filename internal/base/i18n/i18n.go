// Package i18n translates the text that users read. A message is written once, in English, as a constant of type
// [Msg]. Its Chinese is looked up by that format string in one catalogue: the gettext files zh/*.po, one for each
// package. Formatted text is never parsed again, so a sentence carries both languages as a [Text].
//
// After adding or changing a message, run
//
//	go test ./cmd/dev/generate/translations -update
//
// and fill in the empty translations, or mark them as untranslated. A test fails on a missing, unused or mismatched one.
package i18n

import (
	"cmp"
	"fmt"
	"io/fs"
	"strconv"
	"strings"
	"sync"

	"github.com/mqsim/mqsim/internal/base/i18n/zh"
)

// Msg is an English message and the key of its translation. Every constant of this type belongs in the catalogue.
// Package-level tables hold Msg rather than Text, so that the catalogue is read only when it is needed.
type Msg string

// entries returns the unparsed entries of the catalogue by their first lines, which package translations writes as msgid and
// the quoted message. Parsing all of them takes longer than most commands do. A message that is in several files has the
// same translation in each.
var entries = sync.OnceValue(func() map[string]string {
	all := make(map[string]string, 8<<10)
	names, _ := fs.Glob(zh.Files(), "*.po") // the pattern is valid
	for _, name := range names {
		data, _ := zh.Files().ReadFile(name) // it has just been listed
		for entry := range strings.SplitSeq(strings.ReplaceAll(string(data), "\r", ""), "\n\n") {
			first, _, _ := strings.Cut(entry, "\n") // an entry that is marked as untranslated begins with the mark
			all[first] = entry
		}
	}
	return all
})

// translated has the Chinese of each Msg that has been needed.
var translated sync.Map

// chinese returns the translation of m, or "". Chinese has one plural form, stored under the English singular.
func chinese(m Msg) string {
	known, _ := translated.Load(m)
	text, ok := known.(string)
	if !ok {
		entry := strings.TrimSpace(entries()["msgid "+strconv.Quote(string(m))])
		_, quoted, _ := strings.Cut(entry[strings.LastIndexByte(entry, '\n')+1:], " ")
		text, _ = strconv.Unquote(quoted) // a missing entry has no translation
		translated.Store(m, text)
	}
	return text
}

// In returns the message in "en" or "zh", without formatting it. A message without a translation stays English.
func (m Msg) In(lang string) string {
	if lang == "zh" {
		return cmp.Or(chinese(m), string(m))
	}
	return string(m)
}

// Text returns the message in both languages, without formatting it.
func (m Msg) Text() Text { return Text{En: string(m), Zh: m.In("zh")} }

// T returns a message without arguments in both languages. A percent sign in it needs no escape.
func T(msg Msg) Text { return msg.Text() }

// Raw returns a text that is the same in both languages: a name, a number, or the user's own words.
func Raw(s string) Text { return Text{En: s} }

// Textf formats a message in both languages. An argument that is a Text, a Msg or an error, or has a method
// Text() Text, appears in the language of the sentence around it.
func Textf(format Msg, args ...any) Text {
	return Text{En: sprintf("en", string(format), args), Zh: sprintf("zh", format.In("zh"), args)}
}

// Pluralf is Textf with the form that suits the count n, which is not itself an argument. Both forms use all
// arguments.
func Pluralf[N ~int | ~int32 | ~int64 | ~uint32 | ~uint64](n N, one, many Msg, args ...any) Text {
	format := many
	if n == 1 {
		format = one
	}
	translation := cmp.Or(chinese(one), string(format))
	return Text{En: sprintf("en", string(format), args), Zh: sprintf("zh", translation, args)}
}

// Sprintf formats a message in one language, "en" or "zh". Its arguments are treated as in Textf.
func Sprintf(lang string, format Msg, args ...any) string {
	return sprintf(lang, format.In(lang), args)
}

func sprintf(lang, format string, args []any) string {
	local := make([]any, len(args))
	for i, arg := range args {
		switch arg := arg.(type) {
		case Text:
			local[i] = arg.In(lang)
		case Msg:
			local[i] = arg.In(lang)
		case error:
			local[i] = arg.Error()
			if lang != "en" {
				local[i] = ErrorText(arg).In(lang)
			}
		case interface{ Text() Text }:
			local[i] = arg.Text().In(lang)
		default:
			local[i] = arg
		}
	}
	return fmt.Sprintf(strings.ReplaceAll(strings.ReplaceAll(format, "%w", "%v"), "]w", "]v"), local...)
}
