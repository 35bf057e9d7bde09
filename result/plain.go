package result

import (
	"reflect"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Plain makes text that somebody else wrote fit for a line of a terminal, a table or a log: it is one line, without
// escape sequences and other control characters, and it begins no command of GitHub's runner (::error ...). What
// scenarios and files bring passes through it where it is read, so that no view has to think of it.
func Plain(s string) string {
	if !suspect(s) && !strings.ContainsAny(s, "\n\t") {
		return s
	}
	return strings.TrimSpace(breaks.ReplaceAllString(PlainLines(s), " "))
}

// PlainLines is Plain for texts of several lines, which stay.
func PlainLines(s string) string {
	if !suspect(s) {
		return s
	}
	s = sequences.ReplaceAllString(strings.ToValidUTF8(s, "\uFFFD"), "")
	s = newlines.Replace(s)
	s = strings.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && hidden(r) {
			return -1
		}
		return r
	}, s)
	return commands.ReplaceAllString(s, "$1: :")
}

var (
	// sequences are those of ECMA-48: a control sequence, a string with its end, or a single function.
	sequences = regexp.MustCompile("(?:\x1b\\[|\u009b)[0-?]*[ -/]*[@-~]|(?:\x1b[\\]PX^_]|[\u009d\u0090\u0098\u009e\u009f])[^\x07\x1b\u009c]*(?:\x07|\x1b\\\\|\u009c)|\x1b[ -/]*[0-~]")
	newlines  = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")
	breaks    = regexp.MustCompile(`[ \t]*\n\s*|\t`)
	commands  = regexp.MustCompile(`(^|\s)::`) // a report may break its lines at any blank
)

// suspect says whether a text has anything in it that PlainLines changes.
func suspect(s string) bool {
	return !utf8.ValidString(s) || strings.Contains(s, "::") || strings.ContainsFunc(s, func(r rune) bool { return r != '\n' && r != '\t' && hidden(r) })
}

// hidden are characters that a reader does not see and that change what he sees: control characters, breaks of lines
// that only some programs know, and changes of direction.
func hidden(r rune) bool {
	return unicode.IsControl(r) || (r >= '\u2028' && r <= '\u202e') || (r >= '\u2066' && r <= '\u2069') || r == '\ufeff'
}

// MakePlain makes every text of what a file held plain; v is a pointer. Lessons keep their lines.
func MakePlain(v any) { makePlain(reflect.ValueOf(v), Plain) }

// makePlain passes each text of one line through clean.
func makePlain(v reflect.Value, clean func(string) string) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			makePlain(v.Elem(), clean)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			if !f.IsExported() {
				continue
			}
			if lesson, ok := v.Field(i).Addr().Interface().(*Text); ok && f.Name == "Lesson" {
				*lesson = Text{En: PlainLines(lesson.En), Zh: PlainLines(lesson.Zh)}
				continue
			}
			makePlain(v.Field(i), clean)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			if v.Index(i).CanInt() {
				return // a series, which is long
			}
			makePlain(v.Index(i), clean)
		}
	case reflect.Map:
		for _, key := range v.MapKeys() { //mqsim:unordered each entry for itself
			name, value := reflect.New(key.Type()).Elem(), reflect.New(v.Type().Elem()).Elem()
			name.Set(key)
			value.Set(v.MapIndex(key))
			makePlain(name, clean)
			makePlain(value, clean)
			v.SetMapIndex(key, reflect.Value{})
			v.SetMapIndex(name, value)
		}
	case reflect.String:
		if s := clean(v.String()); s != v.String() {
			v.SetString(s)
		}
	}
}
