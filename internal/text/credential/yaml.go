package credential

import (
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// RedactYAML replaces the credentials in a scenario, or in its value at a path. It reports whether there were any. An anchor outside
// the settings keeps its value, but no setting refers to it any more.
func RedactYAML(n *yaml.Node, path string) bool {
	r := redactor{visited: map[visit]bool{}}
	r.walk(n, path)
	return r.found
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
		document.Content[0].Style = yaml.FlowStyle
		text, _ := yaml.Marshal(&document) // it was read from YAML
		return path + "=" + strings.TrimSpace(string(text))
	case IsAt(path, value):
		return path + "=" + Redacted
	}
	return argument
}

// RedactArguments is RedactArgument for a list, of which it returns a copy.
func RedactArguments(arguments []string) []string {
	out := slices.Clone(arguments)
	for i, argument := range out {
		out[i] = RedactArgument(argument)
	}
	return out
}

type redactor struct {
	visited map[visit]bool // aliases can form cycles, and multiply a node
	found   bool
}

// visit is a node in one role: what an anchor holds is a credential only where it is used for settings.
type visit struct {
	node       *yaml.Node
	inSettings bool
}

func (r *redactor) walk(n *yaml.Node, path string) {
	n = resolve(n)
	this := visit{n, hasSettings(path)}
	if n.Kind == yaml.ScalarNode || r.visited[this] {
		return
	}
	r.visited[this] = true

	if n.Kind == yaml.SequenceNode {
		for _, item := range n.Content {
			r.walk(item, path)
		}
		return
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := resolve(n.Content[i]), n.Content[i+1]
		text, isValue := textOf(resolve(value))
		switch {
		case key.Tag == "!!merge":
			r.walk(value, path)
		case !isValue:
			r.walk(value, path+"."+key.Value)
		case this.inSettings && isCredential(key.Value, text):
			n.Content[i+1] = &yaml.Node{Kind: yaml.ScalarNode, Tag: "!!str", Value: Redacted, Line: value.Line, Column: value.Column}
			r.found = true
		}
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
