package source

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// InOrder sorts notes by the order of the files, then by place, and drops repetitions: a setting of three brokers that
// one template describes is written once.
func InOrder(ps scenarios.Problems, files []string) scenarios.Problems {
	rank := map[string]int{}
	for i, name := range files {
		if _, again := rank[name]; !again {
			rank[name] = i - len(files) // files that others name come last
		}
	}
	slices.SortStableFunc(ps, func(a, b scenarios.Problem) int {
		return cmp.Or(cmp.Compare(rank[a.File], rank[b.File]), strings.Compare(a.File, b.File), a.Line-b.Line, a.Col-b.Col, strings.Compare(a.Text.En, b.Text.En))
	})
	// What stands in the files of several machines alike is told once.
	type told struct{ path, text, hint string }
	type toldAt struct {
		told
		file string
		line int
	}
	first, again, lines := map[told]int{}, map[told][]i18n.Text{}, map[toldAt]bool{}
	out, seen := ps[:0], map[string]bool{}
	for _, p := range ps {
		k := told{p.Path, p.Text.En, p.Hint}
		if seen[p.Error()] {
			continue
		}
		line := toldAt{k, p.File, p.Line}
		newLine := !lines[line]
		seen[p.Error()], lines[line] = true, true
		if i, there := first[k]; there && p.Path != "" {
			place := i18n.Raw(fmt.Sprintf("%s:%d", p.File, p.Line))
			if p.File == out[i].File {
				place = i18n.Textf("line %d", p.Line)
			}
			if newLine { // replicas share their lines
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
		p.Text = i18n.Textf("%s; the same in %s", p.Text, i18n.Join(places, ", "))
	}
	return out
}

const maxFolded = 10 // names in one warning

const maxRepeated = 5 // places in one warning

// Folded tells once what holds for three or more names of one file, except for those that decide replication.
func Folded(ps scenarios.Problems) (out scenarios.Problems) {
	type told struct{ file, text string }
	groups := map[told][]int{}
	folds := func(p scenarios.Problem) bool {
		return p.Path != "" && p.Hint == "" && !Decisive.MatchString(SettingWords.Replace(p.Path))
	}
	for i, p := range ps {
		if folds(p) {
			groups[told{p.File, p.Text.En}] = append(groups[told{p.File, p.Text.En}], i)
		}
	}
	for i, p := range ps {
		if group := groups[told{p.File, p.Text.En}]; len(group) > 2 && folds(p) {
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
			p.Text = i18n.Textf("%s; the same for %s", p.Text, i18n.Join(others, ", "))
		}
		out = append(out, p)
	}
	return out
}
