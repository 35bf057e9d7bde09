package importer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/lazyregexp"
	"github.com/mqsim/mqsim/scenarios"
)

// Place is where something stands in the files that were read. The zero Place is in no file.
type Place struct {
	File      string
	Line, Col int // from 1, in characters
}

func (p Place) String() string { return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Col) }

// IsZero says that the place is in no file.
func (p Place) IsZero() bool { return p == Place{} }

// notes gather what is wrong with the files, and what is odd about them. They never quote a line: it may hold a password.
type notes struct {
	problems, warnings scenarios.Problems
	idle               map[string]bool // names of settings that change nothing here
}

func (n *notes) fail(at Place, key string, format i18n.Msg, args ...any) {
	n.problems = append(n.problems, note(at, key, "", i18n.Textf(format, args...)))
}

func (n *notes) warn(at Place, key string, format i18n.Msg, args ...any) {
	n.hint(at, key, "", format, args...)
}

// hint is warn with the nearest word that is valid.
func (n *notes) hint(at Place, key, nearest string, format i18n.Msg, args ...any) {
	n.warnings = append(n.warnings, note(at, key, nearest, i18n.Textf(format, args...)))
}

func note(at Place, key, hint string, text i18n.Text) scenarios.Problem {
	return scenarios.Problem{File: at.File, Line: max(at.Line, 1), Col: max(at.Col, 1), Path: short(key), Text: starred(text.En), TextZH: starred(text.Zh), Hint: hint}
}

// starred writes the unknown parts of a name as a pattern: kafka-*.
func starred(text string) string { return unknownPart.ReplaceAllString(text, "*$1") }

var unknownPart = lazyregexp.New(regexp.QuoteMeta(unknownValue) + `|\$\{` + templateVariable + `(\w*)\}|\$` + templateVariable)

// short keeps what is no name out of messages, and a long name on one line.
func short(key string) string {
	key = starred(key)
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

// inOrder sorts notes by the order of the files, then by place, and drops repetitions: a setting of three brokers that
// one template describes is written once.
func inOrder(ps scenarios.Problems, files []File) scenarios.Problems {
	rank := map[string]int{}
	for i, f := range files {
		if _, again := rank[f.Name]; !again {
			rank[f.Name] = i - len(files) // files that others name come last
		}
	}
	slices.SortStableFunc(ps, func(a, b scenarios.Problem) int {
		return cmp.Or(cmp.Compare(rank[a.File], rank[b.File]), strings.Compare(a.File, b.File), a.Line-b.Line, a.Col-b.Col, strings.Compare(a.Text, b.Text))
	})
	// What stands in the files of several machines alike is told once.
	type told struct{ path, text, hint string }
	first, again := map[told]int{}, map[told][]i18n.Text{}
	out, seen := ps[:0], map[string]bool{}
	for _, p := range ps {
		k := told{p.Path, p.Text, p.Hint}
		if seen[p.Error()] {
			continue
		}
		seen[p.Error()] = true
		if i, there := first[k]; there && p.Path != "" {
			place := i18n.Raw(fmt.Sprintf("%s:%d", p.File, p.Line))
			if p.File == out[i].File {
				place = i18n.Textf("line %d", p.Line)
			}
			if (p.File != out[i].File || p.Line != out[i].Line) && !slices.Contains(again[k], place) { // replicas share their lines
				again[k] = append(again[k], place)
			}
			continue
		}
		first[k] = len(out)
		out = append(out, p)
	}
	for k, places := range again {
		if more := len(places) - maxRepeated; more > 0 {
			places = append(places[:maxRepeated], i18n.Textf("%d more", more))
		}
		p := &out[first[k]]
		text := i18n.Textf("%s; the same in %s", p.Message(), i18n.Join(places, ", "))
		p.Text, p.TextZH = text.En, text.Zh
	}
	return out
}

const (
	maxFolded   = 10 // names in one warning
	maxRepeated = 5  // places in one warning
)

// folded tells once what holds for three or more names of one file, except for those that decide replication.
func folded(ps scenarios.Problems) (out scenarios.Problems) {
	type told struct{ file, text string }
	groups := map[told][]int{}
	folds := func(p scenarios.Problem) bool {
		return p.Path != "" && p.Hint == "" && !decisive.MatchString(settingWords.Replace(p.Path))
	}
	for i, p := range ps {
		if folds(p) {
			groups[told{p.File, p.Text}] = append(groups[told{p.File, p.Text}], i)
		}
	}
	for i, p := range ps {
		if group := groups[told{p.File, p.Text}]; len(group) > 2 && folds(p) {
			if group[0] != i {
				continue
			}
			var others []i18n.Text
			for _, k := range group[1:min(len(group), maxFolded)] {
				others = append(others, i18n.Textf("%s (line %d)", ps[k].Path, ps[k].Line))
			}
			if len(group) > maxFolded {
				others = append(others, i18n.Textf("%d more", len(group)-maxFolded))
			}
			text := i18n.Textf("%s; the same for %s", p.Message(), i18n.Join(others, ", "))
			p.Text, p.TextZH = text.En, text.Zh
		}
		out = append(out, p)
	}
	return out
}

var plainValue = lazyregexp.New(`^[\w.,+ -]{0,24}$`)

// shown quotes the value of a known setting for a message. A long or odd value may hold the next line of a broken file,
// so it is not shown.
func shown(value string) i18n.Text {
	if !plainValue.MatchString(value) {
		return i18n.T("the value")
	}
	return i18n.Raw(strconv.Quote(value))
}

// settingLike matches the forms that names of settings have. A line of a key or a password rarely has one of them.
var settingLike = lazyregexp.New(`^([a-z][a-z0-9]*([._-][a-zA-Z0-9]+)+|[a-z]{2,}([A-Z]+[a-z]{2,})+|[A-Z0-9]+(_+[A-Z0-9]+)+)$`)
