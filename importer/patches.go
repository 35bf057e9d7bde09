package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file changes resources: strategic merge patches, JSON patches, and the replacements of Kustomize.

// patch applies a strategic merge patch or a JSON patch.
func (r *reader) patch(resources []*tree, patch, target *tree) []*tree {
	var out []*tree
	applied := false
	for _, resource := range resources {
		selected := selector(cmp.Or(target, patch))(resource)
		switch applied = applied || selected; {
		case !selected:
		case patch.str("$patch") == "delete":
			continue
		case patch.kind == list:
			for _, operation := range patch.list {
				if !applyOperation(resource, operation.clone()) {
					r.unread("", operation.at, "", "this patch could not be applied")
				}
			}
		default:
			resource = patched(resource, patch.clone()).overlay(nested([]string{"kind"}, resource.get("kind"))).
				overlay(nested([]string{"metadata", "name"}, resource.get("metadata", "name"))).
				overlay(nested([]string{"metadata", "namespace"}, resource.get("metadata", "namespace")))
		}
		out = append(out, resource)
	}
	if !applied && (target == nil || decidingKind.MatchString(target.str("kind"))) {
		r.unread("", patch.at, "", "this patch could not be applied")
	}
	return out
}

// decidingKind matches the kinds of resources that can describe a server, and a target that names no kind.
var decidingKind = lazyregexp.New(`^$|Set|Deployment|ConfigMap|Kafka|Rabbit|Broker|Helm`)

// patched merges a patch into a resource. In the built-in kinds, the elements of a list are merged by their names.
func patched(resource, patch *tree) *tree {
	return strategic(resource, patch, !strings.Contains(resource.str("apiVersion"), "."))
}

func strategic(t, patch *tree, builtIn bool) *tree {
	id := func(t *tree) string { return cmp.Or(t.str("mountPath"), t.str("name")) }
	switch {
	case patch.str("$patch") == "delete":
		return &tree{kind: null, at: patch.at}
	case t == nil || t.kind != patch.kind || patch.str("$patch") == "replace":
	case t.kind == mapping:
		out := t.overlay(&tree{kind: mapping})
		for _, k := range patch.keys {
			out.set(key{k.name, k.at, strategic(t.peek(k.name), k.value, builtIn)})
		}
		out = out.withoutNulls()
		return out
	case t.kind == list && builtIn && len(patch.list) > 0 && id(patch.list[0]) != "":
		out := &tree{kind: list, at: t.at, list: slices.Clone(t.list)}
		for _, element := range patch.list {
			switch i := slices.IndexFunc(out.list, func(old *tree) bool { return id(old) == id(element) }); {
			case i < 0:
				out.list = append(out.list, element)
			case element.str("$patch") == "delete":
				out.list = slices.Delete(out.list, i, i+1)
			default:
				out.list[i] = strategic(out.list[i], element, builtIn)
			}
		}
		return out
	}
	return patch
}

// withoutNulls returns a mapping without the keys that a patch has deleted.
func (t *tree) withoutNulls() *tree {
	out := &tree{kind: mapping, at: t.at}
	for _, k := range t.keys {
		if k.value.kind != null {
			out.set(k)
		}
	}
	return out
}

// applyOperation applies add, replace or remove of a JSON patch, and reports whether it could.
func applyOperation(t, operation *tree) bool {
	steps := strings.Split(strings.TrimPrefix(operation.str("path"), "/"), "/")
	verb, value := operation.str("op"), operation.peek("value")
	if verb != "remove" && (value == nil || verb != "add" && verb != "replace") {
		return verb == "test"
	}
	for n, step := range steps {
		step = strings.NewReplacer("~1", "/", "~0", "~").Replace(step)
		i, err := strconv.Atoi(strings.Replace(step, "-", strconv.Itoa(len(t.items())), 1))
		switch last := n == len(steps)-1; {
		case t == nil || t.kind == scalar || t.kind == list && (err != nil || i < 0 || i > len(t.list)):
			return false
		case t.kind != list && !last:
			t = t.peek(step)
		case t.kind != list:
			t.kind = mapping
			t.set(key{step, operation.at, cmp.Or(value, &tree{kind: null})})
			*t = *t.withoutNulls()
		case last && verb == "add":
			t.list = slices.Insert(slices.Clone(t.list), i, value)
		case i == len(t.list):
			return false
		case !last:
			t = t.list[i]
		case verb == "remove":
			t.list = slices.Delete(slices.Clone(t.list), i, i+1)
		default:
			t.list[i] = value
		}
	}
	return true
}

// clone returns a copy that shares nothing with t.
func (t *tree) clone() *tree {
	out := *t
	out.list, out.keys, out.index = nil, nil, nil
	for _, element := range t.list {
		out.list = append(out.list, element.clone())
	}
	for _, k := range t.keys {
		out.set(key{k.name, k.at, k.value.clone()})
	}
	return &out
}

var fieldStep = lazyregexp.New(`\[[^\]]*\]|(?:\\\.|[^.\[])+`)

// fieldsOf returns the values at a path such as spec.containers.[name=kafka].env.0.value. With create it adds those that
// are missing.
func fieldsOf(t *tree, steps []string, create bool) []*tree {
	if t == nil || len(steps) == 0 || len(steps) > maxNesting {
		return only([]*tree{t}, func(t *tree) bool { return t != nil })
	}
	step := strings.ReplaceAll(strings.Trim(steps[0], "[]"), `\.`, ".")
	name, value, keyed := strings.Cut(step, "=")
	var next []*tree
	switch i, err := strconv.Atoi(step); {
	case keyed && (t.kind == list || t.kind == null):
		next = only(t.list, func(e *tree) bool { return e.str(name) == value || name == "" && e.str() == value })
		if len(next) == 0 && create {
			next = []*tree{nested([]string{name}, &tree{text: value, at: t.at})}
			t.kind, t.list = list, append(t.list, next[0])
		}
	case t.kind == list && step == "*":
		next = t.list
	case t.kind == list && err == nil && i >= 0 && i < len(t.list):
		next = t.list[i : i+1]
	case t.kind == mapping || t.kind == null:
		if t.find(step) < 0 && create {
			t.kind = mapping
			t.set(key{step, t.at, &tree{kind: null, at: t.at}})
		}
		next = []*tree{t.peek(step)}
	}
	var out []*tree
	for _, element := range next {
		out = append(out, fieldsOf(element, steps[1:], create)...)
	}
	return out
}

// fieldOf returns the value at a path, which by default is that of the name; nil if there is none.
func fieldOf(resource *tree, path string) *tree {
	return cmp.Or(fieldsOf(resource, fieldStep.FindAllString(cmp.Or(path, "metadata.name"), -1), false)...)
}

// replace copies a field of one resource into fields of others.
func (r *reader) replace(resources []*tree, replacement *tree) {
	source, value := replacement.get("source"), replacement.get("sourceValue")
	if source != nil {
		value = fieldOf(cmp.Or(only(resources, selector(source))...), source.str("fieldPath"))
	}
	if delimiter := source.str("options", "delimiter"); delimiter != "" && value != nil {
		parts, i := strings.Split(value.text, delimiter), source.num(0, "options", "index")
		if value = value.clone(); i >= 0 && i < len(parts) {
			value.text = parts[i]
		} else {
			value = nil
		}
	}
	for _, target := range replacement.items("targets") {
		selected := only(resources, func(t *tree) bool {
			return selector(target.get("select"))(t) && !slices.ContainsFunc(target.items("reject"), func(reject *tree) bool { return selector(reject)(t) })
		})
		applied := false
		for _, resource := range selected {
			for _, path := range cmp.Or(target.get("fieldPaths"), &tree{text: "metadata.name"}).texts() {
				for _, field := range fieldsOf(resource, fieldStep.FindAllString(path, -1), target.str("options", "create") == "true" && value != nil) {
					applied = value != nil && assign(field, value, target.get("options"))
				}
			}
		}
		if !applied {
			r.unread("", target.at, "", "this replacement could not be applied")
		}
	}
}

// assign sets a field, or the part of its text that options name. It reports false if the value is too large.
func assign(field, value, options *tree) bool {
	size := len(field.text)
	if value.walk(func(t *tree) { size += 100 + len(t.text) }); size > maxShellValue { // replacements can multiply a value
		return false
	}
	delimiter := options.str("delimiter")
	if delimiter == "" {
		*field = *value.clone()
		return true
	}
	switch parts, i := strings.Split(field.text, delimiter), options.num(0, "index"); {
	case i < 0:
		field.text = value.text + delimiter + field.text
	case i >= len(parts):
		field.text += delimiter + value.text
	default:
		parts[i] = value.text
		field.text = strings.Join(parts, delimiter)
	}
	return true
}
