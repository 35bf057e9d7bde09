package scenarios

import (
	"bytes"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/textfile"
)

// Changes are what somebody did to a scenario without writing YAML.
type Changes struct {
	// Name is what the changed scenario is called; "" keeps the name.
	Name string
	// Detach names systems whose changes must reach no other. Otherwise a system with "like: NAME" inherits the changes to NAME.
	Detach []string
	// OwnStreams names those of Detach that get a copy of the load, so that Set can change SYSTEM.streams.
	OwnStreams []string
	// Set are PATH=VALUE as --set takes them.
	Set []string
	// Faults follow those of the file, each as its keys in order.
	Faults [][]Key
	// KeepExpect keeps the expectations, which then judge the changed scenario.
	KeepExpect bool
	// KeepAllowed keeps allowProblems even without them.
	KeepAllowed bool
}

// Key is one key of an entry with its value in YAML.
type Key struct{ Name, Value string }

// Rewrite is the text of a scenario with changes, which loads to what the scenario and Set would be. Comments stay. What the author
// says about the old one goes: its lesson, its cases and, without KeepExpect, what it expects.
// problems are those of the old text, or of a path in Set.
func Rewrite(file string, data []byte, c Changes) (text []byte, problems Problems) {
	s, problems := LoadFor(file, data, c.Detach)
	if len(problems) > 0 {
		return nil, problems
	}
	root, err := decodeDocuments(withoutVersion(textfile.ReplaceInvalid(textfile.Decode(data))))
	if err != nil {
		return nil, Problems{{File: file, Line: 1, Col: 1, Text: i18n.Raw(err.Error())}}
	}
	for i := 0; i+1 < len(root.Content); i += 2 {
		root.Content[i].HeadComment = withoutSchema(root.Content[i].HeadComment)
	}
	for _, key := range []string{"lesson", "teaches", "seeAlso", "cases"} {
		drop(root, key)
	}
	if !c.KeepExpect {
		drop(root, "expect")
	}
	if !c.KeepExpect && !c.KeepAllowed {
		drop(root, "allowProblems")
	}
	if c.Name != "" {
		put(root, []string{"name"}, valueOf(c.Name))
	}
	s.separate(root, c)
	problems = append(s.putSettings(root, c.Set), putFaults(root, file, c.Faults)...)
	if len(problems) > 0 {
		return nil, problems
	}
	plainMerges(root)
	var out bytes.Buffer
	enc := yaml.NewEncoder(&out)
	enc.SetIndent(2)
	if err := enc.Encode(root); err != nil {
		return nil, Problems{{File: file, Line: 1, Col: 1, Text: i18n.Raw(err.Error())}}
	}
	return out.Bytes(), nil
}

func (s *Scenario) putSettings(root *yaml.Node, sets []string) (problems Problems) {
	for _, set := range sets {
		path, value, _ := strings.Cut(set, "=")
		fail := func(hint string, text i18n.Text) {
			problems = append(problems, Problem{File: "--set", Line: 1, Col: 1, Path: path, Text: text, Hint: hint, Source: set})
		}
		routes, hint, wrong := s.routes(path)
		v := valueOf(value)
		switch {
		case !wrong.IsZero():
			fail(hint, wrong)
			continue
		case v == nil:
			fail("", invalidValue(value))
			continue
		}
		for _, keys := range routes {
			if !put(root, keys, v) {
				fail("", i18n.T("cannot be set, because its parent is a single value"))
			}
		}
	}
	return problems
}

func putFaults(root *yaml.Node, file string, faults [][]Key) (problems Problems) {
	for _, keys := range faults {
		entry := &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map"}
		for _, k := range keys {
			v := valueOf(k.Value)
			if v == nil {
				text := invalidValue(k.Value)
				problems = append(problems, Problem{File: file, Line: 1, Col: 1, Path: "faults." + k.Name, Text: text})
				continue
			}
			put(entry, []string{k.Name}, v)
		}
		list := member(root, "faults")
		if list == nil || list.Kind != yaml.SequenceNode {
			put(root, []string{"faults"}, &yaml.Node{Kind: yaml.SequenceNode, Tag: "!!seq"})
			list = member(root, "faults")
		}
		if len(list.Content) == 0 {
			list.Style = 0
		}
		list.Content = append(list.Content, entry)
	}
	return problems
}

func invalidValue(value string) i18n.Text {
	return i18n.Textf("%s is not a valid YAML value", quoted(value))
}

// plainMerges keeps the library from writing "!!merge <<".
func plainMerges(n *yaml.Node) {
	if n.Tag == "!!merge" {
		n.Tag = ""
	}
	for _, c := range n.Content {
		plainMerges(c)
	}
}

// valueOf reads a value in YAML; nil if it is none.
func valueOf(text string) *yaml.Node {
	n, err := decodeDocuments([]byte(text))
	if err != nil {
		return nil
	}
	return n
}

// withoutSchema leaves out the line that tells an editor where the schema is: the copy lies elsewhere.
func withoutSchema(comment string) string {
	lines := slices.DeleteFunc(strings.Split(comment, "\n"), func(l string) bool { return strings.HasPrefix(l, "# yaml-language-server:") })
	return strings.Join(lines, "\n")
}

func drop(n *yaml.Node, key string) {
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == key {
			n.Content = slices.Delete(n.Content, i, i+2)
			return
		}
	}
}

// member is the value of a key that may be changed: what an alias or a merge key brings is copied to its place before.
func member(n *yaml.Node, key string) *yaml.Node {
	var merged *yaml.Node
	for i := 0; i+1 < len(n.Content); i += 2 {
		k, v := n.Content[i], n.Content[i+1]
		if k.Value == key && k.Tag != "!!merge" {
			n.Content[i+1] = own(v)
			return n.Content[i+1]
		}
		if k.Tag != "!!merge" || merged != nil {
			continue
		}
		from := []*yaml.Node{own(v)}
		if from[0].Kind == yaml.SequenceNode {
			from = from[0].Content
		}
		for _, f := range from {
			f = own(f)
			if merged == nil && f.Kind == yaml.MappingNode {
				merged = member(f, key)
			}
		}
	}
	if merged == nil {
		return nil
	}
	merged = clone(merged)
	n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: key}, merged)
	return merged
}

// own is a node that nobody else uses.
func own(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return clone(n.Alias)
	}
	return n
}

func clone(n *yaml.Node) *yaml.Node {
	out := *n
	out.Anchor, out.Content = "", make([]*yaml.Node, len(n.Content))
	for i, c := range n.Content {
		out.Content[i] = clone(c)
	}
	return &out
}

// put sets the value at the end of a way of keys; entries of a list are found by their name or position. false: the way ends before.
func put(n *yaml.Node, keys []string, value *yaml.Node) bool {
	if n.Kind == yaml.SequenceNode {
		place, found := position(keys[0], len(n.Content))
		if found && len(keys) == 1 {
			n.Content[place] = clone(value)
			return true
		}
		for i, item := range n.Content {
			n.Content[i] = own(item)
			if name := member(n.Content[i], "name"); (found && i == place) || (name != nil && name.Value == keys[0] && len(keys) > 1) {
				return put(n.Content[i], keys[1:], value)
			}
		}
		return false
	}
	if n.Kind != yaml.MappingNode {
		return false
	}
	at := member(n, keys[0])
	if len(keys) > 1 && at != nil && at.Tag != "!!null" {
		return put(at, keys[1:], value)
	}
	if len(keys) > 1 {
		value = nested(keys[1:], value)
	}
	if at != nil {
		comment := at.LineComment
		*at = *clone(value)
		at.LineComment = comment
		return true
	}
	n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: keys[0]}, clone(value))
	return true
}

// nested is a value below keys that are not there yet.
func nested(keys []string, value *yaml.Node) *yaml.Node {
	for _, k := range slices.Backward(keys) {
		value = &yaml.Node{Kind: yaml.MappingNode, Tag: "!!map", Style: yaml.FlowStyle, Content: []*yaml.Node{{Kind: yaml.ScalarNode, Tag: "!!str", Value: k}, value}}
	}
	return value
}
