package credential

import (
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// place says what the keys of a mapping in a scenario are. Only a setting can be a credential.
type place int

const (
	inLanguage place = iota
	inNames          // which the user has chosen
	inSettings
)

var (
	// The keys of the scenario language that have settings below them, and those that have names.
	sections   = strings.Fields("broker topic queue policy producer producers consumer consumers hosts settings definition")
	namedLists = strings.Fields("systems cases zones expect")
)

// below returns the place of the value of a key.
func (p place) below(key string) place {
	switch {
	case p == inNames:
		return inLanguage
	case p == inSettings || isSection(key):
		return inSettings
	case slices.Contains(namedLists, key):
		return inNames
	}
	return inLanguage
}

func isSection(key string) bool {
	name, _, _ := strings.Cut(key, "[")
	return slices.Contains(sections, name)
}

// placeAt returns the place of the value at a path as --set takes it. That can leave out "systems", and begin with a system's name.
func placeAt(path string) place {
	first, rest, _ := strings.Cut(path, ".")
	if first == "systems" || first == "expect" || first == "allowProblems" {
		if rest == "" {
			return inNames
		}
		_, rest, _ = strings.Cut(rest, ".")
	}

	for key := range strings.SplitSeq(rest, ".") {
		if isSection(key) {
			return inSettings
		}
	}
	return inLanguage
}

// IsAt reports whether a value of a scenario is a credential, or stands for one. path is its key as --set takes it.
func IsAt(path, value string) bool {
	name := SettingAt(path)
	return name != "" && IsSetting(name, value)
}

// SettingAt returns the name of the setting at such a path, or "" if the path leads to none.
func SettingAt(path string) string {
	for end := range len(path) {
		if path[end] != '.' || placeAt(path[:end]) != inSettings {
			continue
		}

		name := path[end+1:]
		if _, own, hasHost := strings.Cut(name, "."); hasHost && strings.HasSuffix(path[:end], ".hosts") {
			return own
		}
		return name
	}
	return ""
}

// RedactYAML replaces the credentials in a scenario, or in its value at a path. It reports whether there were any. An anchor outside
// the settings keeps its value, but no setting refers to it any more.
func RedactYAML(n *yaml.Node, path string) bool {
	return replaceYAML(n, path, IsSetting, Redacted)
}

// replaceYAML puts a mark in the place of the values that a rule covers, and reports whether there were any.
func replaceYAML(n *yaml.Node, path string, covers Rule, mark string) bool {
	r := redactor{covers: covers, mark: mark, visited: map[visit]bool{}}
	r.walk(n, placeAt(path))
	return r.found
}

// Withheld returns the value that RedactYAML has replaced by a scalar, if that was only because of the setting's family. It is for
// telling whether the setting has changed, and must not be shown or stored.
func Withheld(n *yaml.Node) string {
	if n.Alias == nil {
		return ""
	}
	text, _ := textOf(n.Alias)
	return text
}

// RedactArgument returns an argument PATH=VALUE of --set without its credentials.
func RedactArgument(argument string) string {
	path, value, hasValue := strings.Cut(argument, "=")
	if !hasValue {
		return RedactMessage(argument)
	}
	if value == "" || value == "null" || !IsMentioned(argument) { // null removes a setting
		return argument
	}

	var document yaml.Node
	isYAML := yaml.Unmarshal([]byte(value), &document) == nil && len(document.Content) == 1
	switch {
	case !isYAML || IsAt(path, ""):
		return path + "=" + Redacted
	case RedactYAML(document.Content[0], path):
		return path + "=" + writeInline(document.Content[0])
	case IsAt(path, value):
		return path + "=" + Redacted
	}
	return argument
}

func writeInline(n *yaml.Node) string {
	n.Style = yaml.FlowStyle
	text, _ := yaml.Marshal(n) // it was read from YAML
	return strings.TrimSpace(string(text))
}

type redactor struct {
	covers  Rule
	mark    string
	visited map[visit]bool // aliases can form cycles, and multiply a node
	found   bool
}

// visit is a node in one role: what an anchor holds is a credential only where it is used for settings.
type visit struct {
	node  *yaml.Node
	place place
}

func (r *redactor) walk(n *yaml.Node, at place) {
	n = resolve(n)
	if n.Kind == yaml.ScalarNode {
		r.cutProperty(n, at)
		return
	}
	if r.visited[visit{n, at}] {
		return
	}
	r.visited[visit{n, at}] = true

	if n.Kind == yaml.SequenceNode {
		for _, item := range n.Content {
			r.walk(item, at)
		}
		return
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := resolve(n.Content[i]), n.Content[i+1]
		r.cutProperty(key, at)
		text, isValue := textOf(resolve(value))
		switch {
		case key.Tag == "!!merge":
			r.walk(value, at)
		case at == inLanguage && strings.HasPrefix(key.Value, "x-"): // its anchors are visited where they are used
		case at != inSettings || !isValue:
			r.walk(value, at.below(key.Value))
		case r.covers(key.Value, text):
			n.Content[i+1] = &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: r.mark, Line: value.Line, Column: value.Column}
			if !Is(key.Value, text) {
				n.Content[i+1].Alias = resolve(value) // for Withheld; a scalar has no other use for the field
			}
			r.found = true
		}
	}
}

// cutProperty replaces the value of a credential in the syntax of a properties file, which YAML reads as one key or one text.
func (r *redactor) cutProperty(n *yaml.Node, at place) {
	if at == inSettings && strings.ContainsAny(n.Value, "= \t") && property.MatchString(n.Value) {
		n.Value = property.ReplaceAllString(n.Value, "${1}"+Redacted)
		r.found = true
	}
}

func resolve(n *yaml.Node) *yaml.Node {
	if n.Kind == yaml.AliasNode {
		return n.Alias
	}
	return n
}

// textOf returns what a setting can have as its value: a scalar other than null, or a list of scalars.
func textOf(n *yaml.Node) (text string, ok bool) {
	if n.Kind != yaml.SequenceNode {
		return n.Value, n.Kind == yaml.ScalarNode && n.Tag != "!!null"
	}

	var items []string
	for _, item := range n.Content {
		if resolve(item).Kind != yaml.ScalarNode {
			return "", false
		}
		items = append(items, resolve(item).Value)
	}
	return strings.Join(items, ","), true
}
