package source

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// seemingKeys have a word of commonKeys, and yet replace the server's command or hold its settings.
var seemingKeys = AnyOf(`diagnosticMode secretConfig initScriptsSecret extraEnvVarsSecret`)

// AccountForKeys names the keys of a tree that no reader asked for, and that match neither commonKeys nor harmless.
func (l *Log) AccountForKeys(model string, t *Tree, harmless *lazyregexp.Regexp) {
	l.AccountForSwitches(model, t)
	for _, k := range UnreadKeys(t, harmless, false) {
		l.Unread(model, k.At, k.Name, "this key was not read")
	}
}

// UnreadKeys returns the keys below t that were not read, with their paths as names. A key stands for all below it if
// none of those was read. excused says that t is below a harmless key, where only decisive names count.
func UnreadKeys(t *Tree, harmless *lazyregexp.Regexp, excused bool) []Key {
	var out []Key
	for _, element := range t.Items() {
		out = append(out, UnreadKeys(element, harmless, excused)...)
	}
	for _, k := range t.Pairs() {
		v := k.Value
		off := cmp.Or(v.Peek("enabled"), v).Text == "false" && !Decisive.MatchString(k.Name)
		if off || (harmless != nil && harmless.MatchString(k.Name)) {
			continue
		}
		pardon := (excused || CommonKeys.MatchString(k.Name)) && !Decisive.MatchString(k.Name)
		below, anyRead := UnreadKeys(v, harmless, pardon), false
		v.Walk(func(t *Tree) { anyRead = anyRead || (t.Read && t.Kind == Scalar) })
		switch {
		case !excused && seemingKeys.MatchString(k.Name) && UnreadValue(cmp.Or(v.Peek("enabled"), v)),
			!pardon && slices.ContainsFunc(append([]*Tree{v}, v.List...), UnreadValue), !pardon && !anyRead && len(below) > 0:
			out = append(out, k)
		default:
			for _, inner := range below {
				out = append(out, Key{Name: k.Name + "." + inner.Name, At: inner.At})
			}
		}
	}
	return out
}

// UnreadValue says that a scalar was not read and is not empty.
func UnreadValue(t *Tree) bool {
	return t.Kind == Scalar && !t.Read && !t.At.IsZero() && strings.TrimSpace(t.Text) != ""
}

// UnresolvedValue is the warning for a placeholder that decides the shape of a cluster.
const UnresolvedValue i18n.Msg = "the value cannot be determined from the files, so what follows from it is assumed"

var shapingKey = AnyOf(`enabled type controllerOnly size storage roles partitions topologyKey`)

// AccountForSwitches names the keys of a resource or of Helm values that were read and hold a placeholder.
func (l *Log) AccountForSwitches(model string, t *Tree) {
	t.Walk(func(t *Tree) {
		for _, k := range t.Keys {
			if v := k.Value; v != nil && v.Read && shapingKey.MatchString(k.Name) && Unset(v.Text) && !l.WarnedAt(v.At) {
				l.Assume(model, v.At, k.Name, UnresolvedValue)
			}
		}
	})
}
