package credential

import (
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// Hidden stands for a value that is not known to be harmless. Unlike that of a credential, its setting is still named.
const Hidden = "…"

// Rule reports whether the value of a setting has to be hidden. That takes the brokers' tables, which this package does not know.
type Rule func(name, value string) bool

// HideNothing leaves all but credentials as they are.
func HideNothing(_, _ string) bool { return false }

// HidesAt reports whether the rule covers a value of a scenario. path is its key as --set takes it.
func (hides Rule) HidesAt(path, value string) bool {
	name := SettingAt(path)
	return name != "" && hides(name, value)
}

// HideYAML replaces the values that the rule covers in a scenario, and reports whether there were any.
func (hides Rule) HideYAML(n *yaml.Node) bool { return replaceYAML(n, "", hides, Hidden) }

// HideArgument returns an argument PATH=VALUE of --set without its credentials and the values that the rule covers.
func (hides Rule) HideArgument(argument string) string {
	argument = RedactArgument(argument)
	path, value, _ := strings.Cut(argument, "=")

	var document yaml.Node
	isYAML := yaml.Unmarshal([]byte(value), &document) == nil && len(document.Content) == 1
	switch {
	case value == "" || value == "null": // null removes a setting
	case hides.HidesAt(path, value):
		return path + "=" + Hidden
	case isYAML && replaceYAML(document.Content[0], path, hides, Hidden):
		return path + "=" + writeInline(document.Content[0])
	}
	return argument
}

// HideArguments is HideArgument for a list, of which it returns a copy.
func (hides Rule) HideArguments(arguments []string) []string {
	out := slices.Clone(arguments)
	for i, argument := range out {
		out[i] = hides.HideArgument(argument)
	}
	return out
}
