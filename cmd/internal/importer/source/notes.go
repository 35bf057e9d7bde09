package source

import (
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/scenarios"
)

// Notes gather what is wrong with the files, and what is odd about them. They never quote a line: it may hold a password.
type Notes struct {
	Problems, Warnings scenarios.Problems
	Idle               map[string]bool    // names of settings that change nothing here
	Excess             scenarios.Problems // the one of the Problems that says that a text has too many values
	Extents            Extents

	values   int           // that count towards the limit Data
	valuesAt map[Place]int // the same, by the beginning of their text
}

// Fail notes a problem for which the files are refused.
func (n *Notes) Fail(at Place, key string, format i18n.Msg, args ...any) {
	n.Problems = append(n.Problems, note(at, key, "", i18n.Textf(format, args...)))
}

// Warn notes something odd.
func (n *Notes) Warn(at Place, key string, format i18n.Msg, args ...any) {
	n.Hint(at, key, "", format, args...)
}

// Hint is warn with the nearest word that is valid.
func (n *Notes) Hint(at Place, key, nearest string, format i18n.Msg, args ...any) {
	n.Warnings = append(n.Warnings, note(at, key, nearest, i18n.Textf(format, args...)))
}

func note(at Place, key, hint string, text i18n.Text) scenarios.Problem {
	return scenarios.Problem{File: at.File, Line: max(at.Line, 1), Col: max(at.Col, 1), Path: Short(key),
		Text: i18n.Text{En: Starred(text.En), Zh: Starred(text.Zh)}, Hint: hint}
}

// Short keeps what is no name out of messages, and a long name on one line.
func Short(key string) string {
	key = Starred(key)
	for _, r := range key {
		if r <= ' ' || strings.ContainsRune(`"'=`, r) {
			return ""
		}
	}
	if r := []rune(key); len(r) > 80 {
		return string(r[:79]) + "…"
	}
	return key
}

// PlainValue matches a value that is short and plain enough to be shown.
var PlainValue = lazyregexp.New(`^[\w.,+ -]{0,24}$`)

// Shown quotes the value of a known setting for a message. A long or odd value may hold the next line of a broken file,
// so it is not shown.
func Shown(value string) i18n.Text {
	if !PlainValue.MatchString(value) {
		return i18n.T("the value")
	}
	return i18n.Raw(strconv.Quote(value))
}

// SettingLike matches the forms that names of settings have. A line of a key or a password rarely has one of them.
var SettingLike = lazyregexp.New(`^([a-z][a-z0-9]*([._-][a-zA-Z0-9]+)+|[a-z]{2,}([A-Z]+[a-z]{2,})+|[A-Z0-9]+(_+[A-Z0-9]+)+)$`)

// Decisive matches the names of keys and variables that suggest an effect on replication or durability.
var Decisive = lazyregexp.New(`(?i)replication_?factor|in_?sync|min_?isr|partition_?handling|queue_?type|broker_?role|flush_?disk|ha_?(mode|policy)|unclean`)

// SettingWords separates the words of a setting's name by underscores.
var SettingWords = strings.NewReplacer(".", "_", "-", "_")
