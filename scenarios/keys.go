package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// Keys are what the file and --set say about everything that shapes the runs beside the settings of the systems:
// load, machines, faults, operations. A key is what --set takes, or a place in a list. So two files of one scenario can be
// told apart by what differs. Words for readers, expectations, credentials and the seed are left out.
func (s *Scenario) Keys() map[string]string {
	out := s.listKeys(func(n *node) string { return n.text })
	maps.DeleteFunc(out, credential.IsAt)
	for key, value := range out {
		if credential.Rule(IsHidden).HidesAt(key, value) {
			out[key] = credential.Hidden
		}
	}
	return out
}

// listKeys is Keys with nothing hidden. read returns the text of a scalar.
func (s *Scenario) listKeys(read func(*node) string) map[string]string {
	if s.root == nil {
		return nil // not made by Load
	}
	out := keyTable{}
	shaping := s.root.without("name", "title", "lesson", "teaches", "seeAlso", "seed", "maxOtherSeeds", "assumed", "expect", "systems",
		"only", "withoutFaults", "allowProblems", "cases")
	for _, p := range shaping.pairs {
		out.add(p.key, p.value, read)
	}
	for _, sys := range s.Systems {
		own := keyTable{}
		for _, p := range sys.node.pairs {
			if !slices.Contains([]string{"like", "model", "version", "assumed"}, p.key) {
				own.add(p.key, p.value, read)
			}
		}
		sys.Set.Visit(func(set *models.Setting, _ string, written bool) {
			if written { // otherwise the scenario language has taken a key of that name for itself
				delete(own, set.Key())
			}
		})
		for key, text := range own {
			out[sys.Name+"."+key] = text
		}
	}
	return out
}

// HiddenKeys returns the values that Keys hides or leaves out, except for credentials. They are only for telling what has changed.
func (s *Scenario) HiddenKeys() map[string]string {
	shown := s.Keys()
	out := s.listKeys(func(n *node) string { return cmp.Or(n.withheld, n.text) })
	maps.DeleteFunc(out, func(key, value string) bool {
		return value == shown[key] || credential.Is(credential.SettingAt(key), value)
	})
	return out
}

type keyTable map[string]string

// add puts in all values below n.
func (t keyTable) add(key string, n *node, read func(*node) string) {
	switch last := key[strings.LastIndexByte(key, '.')+1:]; {
	case (strings.HasPrefix(last, "x-") && !isSetting(last)) || n.null: // the author's own key, and no argument of a queue
	case n.kind == scalar:
		t[key] = read(n)
		if span, err := models.ParseSpan(n.text); err == nil {
			t[key] = result.Seconds(int64(span)).String() + "s" // 60s and 1m are the same
		}
	case n.kind == mapping:
		for _, p := range n.pairs {
			t.add(key+"."+p.key, p.value, read)
		}
	case slices.ContainsFunc(n.items, func(item *node) bool { return item.kind != scalar }):
		var names []string
		for i, item := range n.items {
			if name := item.get("name"); name != nil && !slices.Contains(names, name.text) {
				names = append(names, name.text)
				t.add(key+"."+name.text, item.without("name"), read)
			} else {
				t.add(index(key, i), item, read)
			}
		}
	default:
		var words []string
		for _, item := range n.items {
			words = append(words, item.text)
		}
		t[key] = "[" + strings.Join(words, ", ") + "]"
	}
}
