package importer

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file traces the values of a cluster from the templates of a chart back to the values that the user edits.

// traceToValues moves the origins of a cluster's values from templates to values files.
func (r *clusterReader) traceToValues(c *Cluster) {
	settings := slices.Concat([][]Value{c.Controllers}, c.Settings[:])
	for _, h := range c.Hosts {
		settings = append(settings, h.Settings, h.Shared)
	}
	for _, s := range slices.Concat(c.Streams, c.Declared) {
		settings = append(settings, s.Settings, s.Policy)
	}
	traced := map[Value]Value{} // one line of a template can yield thousands of topics
	for _, list := range settings {
		for i, v := range list {
			if known, again := traced[v]; again {
				list[i] = known
			} else if at, path := r.valueBehind(v); !at.IsZero() {
				list[i].At, list[i].Key = at, cmp.Or(path, v.Key)
			} else if r.isComputed(v) {
				list[i].At = Place{File: v.At.File}
			}
			traced[v] = list[i]
		}
	}
	for i, v := range c.Topology {
		if at, _ := r.referredValue(v, v.At.Line); !at.IsZero() {
			c.Topology[i].At = at
		}
	}
}

var valuesPath = lazyregexp.New(`\.Values((?:\.\w+)+)`)

// isComputed reports whether a value comes from a template whose line does not have it, so that its origin is unknown.
func (r *clusterReader) isComputed(v Value) bool {
	if r.Out.Rendered[v.At.File] == nil || v.From != FromFile {
		return false
	}
	lines := strings.Split(strings.ToLower(r.Files.Disk[v.At.File].Text), "\n")
	own := lines[max(1, min(v.At.Line, len(lines)))-1 : min(v.At.Line+1, len(lines))] // the value of a variable is on the next line
	return !strings.Contains(strings.Join(own, "\n"), strings.ToLower(cmp.Or(v.Written, v.Value)))
}

// referredValue returns the value that a line of the template of v refers to, if v has its text.
func (r *clusterReader) referredValue(v Value, line int) (at Place, path string) {
	values := r.Out.Rendered[v.At.File]
	if values == nil || v.From != FromFile {
		return at, ""
	}
	lines := strings.Split(r.Files.Disk[v.At.File].Text, "\n")
	for _, m := range valuesPath.FindAllStringSubmatch(lines[max(1, min(line, len(lines)))-1], -1) {
		if t := values.Peek(strings.Split(m[1][1:], ".")...); t != nil && v.hasText(t.Text) {
			return t.At, m[1][1:]
		}
	}
	return at, ""
}

func (v Value) hasText(text string) bool {
	return strings.EqualFold(strings.TrimSpace(text), cmp.Or(v.Written, v.Value))
}

// valueBehind returns the place in the values from which a template takes a setting; zero if it takes it from none. path
// is the key there, if that is not the name of the setting.
func (r *clusterReader) valueBehind(v Value) (at Place, path string) {
	values, name := r.Out.Rendered[v.At.File], cmp.Or(v.Key, v.Name)
	if values == nil || v.From != FromFile {
		return at, ""
	}
	lines := strings.Split(r.Files.Disk[v.At.File].Text, "\n")
	for i, line := range lines {
		_, rest, found := strings.Cut(line, name)
		if !found {
			continue
		}
		if strings.Trim(rest, `"' `+"\r") == "" && i+1 < len(lines) { // the value of a variable is on the next line
			i, rest = i+1, strings.TrimPrefix(strings.TrimSpace(lines[i+1]), "value")
		}
		at, path = r.referredValue(v, i+1)
		if !at.IsZero() || v.hasText(strings.Trim(rest, `=:"' `)) {
			return at, path
		}
	}
	values.Walk(func(t *source.Tree) { // the template copies a whole mapping, list or text
		if own := t.Peek(name); own != nil && v.hasText(own.Text) {
			at = cmp.Or(at, t.PlaceOf(name))
		} else if t.Peek("name") != nil && t.Peek("name").Text == name && v.hasText(t.Peek("value").Str()) {
			at = cmp.Or(at, t.At)
		}
		for i, line := range strings.Split(t.Text, "\n") {
			if key, value, _ := strings.Cut(line, "="); strings.TrimSpace(key) == name && v.hasText(value) {
				at = cmp.Or(at, t.From.Below(i, line))
			}
		}
	})
	return at, ""
}
