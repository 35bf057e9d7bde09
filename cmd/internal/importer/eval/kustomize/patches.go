package kustomize

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file changes resources: strategic merge patches, JSON patches, and the replacements of Kustomize.

// patch applies a strategic merge patch or a JSON patch.
func (k *Builder) patch(resources []*source.Tree, patch, target *source.Tree) []*source.Tree {
	if !understood(target) {
		k.notApplied(target.At, "target")
		return resources
	}
	var out []*source.Tree
	applied := false
	for _, resource := range resources {
		selected := selector(cmp.Or(target, targetOf(patch)))(resource)
		applied = applied || selected
		switch {
		case !selected:
		case patch.Str("$patch") == "delete":
			continue
		case patch.Kind == source.List:
			for _, operation := range patch.List {
				if !applyOperation(resource, operation.Clone()) {
					k.notApplied(operation.At, "patch")
				}
			}
		default:
			resource = Patched(resource, patch.Clone()).Overlay(source.Nested([]string{"kind"}, resource.Get("kind"))).
				Overlay(source.Nested([]string{"apiVersion"}, resource.Get("apiVersion"))).
				Overlay(source.Nested([]string{"metadata", "name"}, resource.Get("metadata", "name"))).
				Overlay(source.Nested([]string{"metadata", "namespace"}, resource.Get("metadata", "namespace")))
		}
		out = append(out, resource)
	}
	if !applied && (target == nil || decidingKind.MatchString(target.Str("kind"))) {
		k.notApplied(patch.At, "patch")
	}
	return out
}

// decidingKind matches the kinds of resources that can describe a server, and a target that names no kind.
var decidingKind = lazyregexp.New(`^$|Set|Deployment|ConfigMap|Kafka|Rabbit|Broker|Helm`)

// Patched merges a patch into a resource. In the built-in kinds, the elements of a list are merged by their names.
func Patched(resource, patch *source.Tree) *source.Tree {
	return strategic(resource, patch, !strings.Contains(resource.Str("apiVersion"), "."))
}

func strategic(t, patch *source.Tree, builtIn bool) *source.Tree {
	switch {
	case patch.Str("$patch") == "delete":
		return &source.Tree{Kind: source.Null, At: patch.At}
	case patch.Str("$patch") == "replace":
		return strategic(&source.Tree{Kind: source.Mapping}, source.Replaced(patch, source.Object(patch.At, "$patch", "merge")), builtIn)
	case t == nil || t.Kind != patch.Kind:
	case t.Kind == source.Mapping:
		out := t.Overlay(source.Object(patch.At))
		for _, k := range patch.Keys {
			if k.Name != "$patch" {
				k.Value = strategic(t.Peek(k.Name), k.Value, builtIn)
				out.Set(k)
			}
		}
		return out.WithoutNulls()
	case builtIn && mergeKey(cmp.Or(t.List...)) != "":
		return mergedList(t, patch)
	}
	return patch
}

// mergeKey returns what identifies an element of a list in a built-in kind; "" if such lists are replaced.
func mergeKey(element *source.Tree) string {
	for _, key := range []string{"mountPath", "containerPort", "port", "ip", "name"} {
		if element.Has(key) {
			return element.Str(key)
		}
	}
	return ""
}

// mergedList returns the elements of a patch, each merged into its original, and then the other originals.
func mergedList(t, patch *source.Tree) *source.Tree {
	out, rest := &source.Tree{Kind: source.List, At: t.At}, slices.Clone(t.List)
	replaces := func(element *source.Tree) bool { return len(element.Keys) == 1 && element.Str("$patch") == "replace" }
	if slices.ContainsFunc(patch.List, replaces) {
		rest = nil
	}
	for _, element := range slices.DeleteFunc(slices.Clone(patch.List), replaces) {
		same := func(old *source.Tree) bool { return mergeKey(old) == mergeKey(element) }
		if merged := strategic(cmp.Or(sliceutil.Filter(rest, same)...), element, true); merged.Kind != source.Null {
			out.List = append(out.List, merged)
		}
		rest = slices.DeleteFunc(rest, same)
	}
	out.List = append(out.List, rest...)
	return out
}

// applyOperation applies add, replace, remove or test of a JSON patch, and reports whether it could.
func applyOperation(t, operation *source.Tree) bool {
	steps := strings.Split(strings.TrimPrefix(operation.Str("path"), "/"), "/")
	for i, step := range steps {
		steps[i] = strings.NewReplacer("~1", "/", "~0", "~").Replace(step)
	}
	verb, value := operation.Str("op"), operation.Peek("value")
	switch verb {
	case "test":
		found := fieldsOf(t, steps, false)
		return len(found) == 1 && value != nil && reflect.DeepEqual(found[0].Plain(), value.Plain())
	case "remove":
		return len(fieldsOf(t, steps, false)) > 0 && change(t, steps, verb, nil, operation.At)
	}
	return value != nil && (verb == "add" || verb == "replace") && change(t, steps, verb, value, operation.At)
}

// change adds, replaces or removes the value at a path.
func change(t *source.Tree, steps []string, verb string, value *source.Tree, at source.Place) bool {
	for n, step := range steps {
		i, err := strconv.Atoi(strings.Replace(step, "-", strconv.Itoa(len(t.Items())), 1))
		switch last := n == len(steps)-1; {
		case t == nil || t.Kind == source.Scalar || (t.Kind == source.List && (err != nil || i < 0 || i > len(t.List))):
			return false
		case t.Kind != source.List && !last:
			t = t.Peek(step)
		case t.Kind != source.List:
			t.Kind = source.Mapping
			t.Set(source.Key{Name: step, At: at, Value: cmp.Or(value, &source.Tree{Kind: source.Null})})
			*t = *t.WithoutNulls()
		case last && verb == "add":
			t.List = slices.Insert(slices.Clone(t.List), i, value)
		case i == len(t.List):
			return false
		case !last:
			t = t.List[i]
		case verb == "remove":
			t.List = slices.Delete(slices.Clone(t.List), i, i+1)
		default:
			t.List[i] = value
		}
	}
	return true
}

var fieldStep = lazyregexp.New(`\[[^\]]*\]|(?:\\\.|[^.\[])+`)

// fieldsOf returns the values at a path such as spec.containers.[name=kafka].env.0.value. With create it adds those that
// are missing.
func fieldsOf(t *source.Tree, steps []string, create bool) []*source.Tree {
	if t == nil || len(steps) == 0 || len(steps) > source.MaxNesting {
		return sliceutil.Filter([]*source.Tree{t}, func(t *source.Tree) bool { return t != nil })
	}
	var out []*source.Tree
	for _, child := range children(t, strings.ReplaceAll(strings.Trim(steps[0], "[]"), `\.`, "."), create) {
		out = append(out, fieldsOf(child, steps[1:], create)...)
	}
	return out
}

// children returns the values to which one step of a path leads.
func children(t *source.Tree, step string, create bool) []*source.Tree {
	name, value, keyed := strings.Cut(step, "=")
	var next []*source.Tree
	switch i, err := strconv.Atoi(step); {
	case keyed && (t.Kind == source.List || t.Kind == source.Null):
		next = sliceutil.Filter(t.List, func(e *source.Tree) bool { return e.Str(name) == value || (name == "" && e.Str() == value) })
		if len(next) == 0 && create {
			next = []*source.Tree{source.Nested([]string{name}, &source.Tree{Text: value, At: t.At})}
			t.Kind, t.List = source.List, append(t.List, next[0])
		}
	case t.Kind == source.List && step == "*":
		next = t.List
	case t.Kind == source.List && err == nil && i >= 0 && i < len(t.List):
		next = t.List[i : i+1]
	case t.Kind == source.Mapping || t.Kind == source.Null:
		if t.Find(step) < 0 && create {
			t.Kind = source.Mapping
			t.Set(source.Key{Name: step, At: t.At, Value: &source.Tree{Kind: source.Null, At: t.At}})
		}
		next = []*source.Tree{t.Peek(step)}
	}
	return next
}

// fieldOf returns the value at a path, which by default is that of the name; nil if there is none.
func fieldOf(resource *source.Tree, path string) *source.Tree {
	return cmp.Or(fieldsOf(resource, fieldStep.FindAllString(cmp.Or(path, "metadata.name"), -1), false)...)
}

// replace copies a field of one resource into fields of others.
func (k *Builder) replace(resources []*source.Tree, replacement *source.Tree) {
	value := sourceValue(resources, replacement)
	for _, target := range replacement.Items("targets") {
		selected := sliceutil.Filter(resources, func(t *source.Tree) bool {
			return selector(target.Get("select"))(t) && !slices.ContainsFunc(target.Items("reject"), func(reject *source.Tree) bool { return selector(reject)(t) })
		})
		applied := len(selected) > 0 && understood(target.Get("select"))
		for _, resource := range selected {
			for _, path := range cmp.Or(target.Get("fieldPaths"), &source.Tree{Text: "metadata.name"}).Texts() {
				fields := fieldsOf(resource, fieldStep.FindAllString(path, -1), target.Str("options", "create") == "true" && value != nil)
				applied = applied && len(fields) > 0
				for _, field := range fields {
					applied = value != nil && assign(field, value, target.Get("options")) && applied
				}
			}
		}
		if !applied {
			k.notApplied(target.At, "replacement")
		}
	}
}

// assign sets a field, or the part of its text that options name. It reports false if the value is too large.
func assign(field, value, options *source.Tree) bool {
	size := len(field.Text)
	value.Walk(func(t *source.Tree) { size += 100 + len(t.Text) })
	if size > source.MaxLine { // replacements can multiply a value
		return false
	}
	delimiter := options.Str("delimiter")
	if delimiter == "" {
		*field = *value.Clone()
		return true
	}
	switch parts, i := strings.Split(field.Text, delimiter), options.Num(0, "index"); {
	case i < 0:
		field.Text = value.Text + delimiter + field.Text
	case i >= len(parts):
		field.Text += delimiter + value.Text
	default:
		parts[i] = value.Text
		field.Text = strings.Join(parts, delimiter)
	}
	return true
}

// sourceValue returns what a replacement copies, or nil.
func sourceValue(resources []*source.Tree, replacement *source.Tree) *source.Tree {
	sourceName, value := replacement.Get("source"), replacement.Get("sourceValue")
	if sourceName != nil {
		value = fieldOf(cmp.Or(sliceutil.Filter(resources, selector(sourceName))...), sourceName.Str("fieldPath"))
	}
	if delimiter := sourceName.Str("options", "delimiter"); delimiter != "" && value != nil {
		parts, i := strings.Split(value.Text, delimiter), sourceName.Num(0, "options", "index")
		value = value.Clone()
		if i >= 0 && i < len(parts) {
			value.Text = parts[i]
		} else {
			value = nil
		}
	}
	return value
}
