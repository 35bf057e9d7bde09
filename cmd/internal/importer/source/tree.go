package source

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Tree is a value of a YAML or JSON file. Asking a nil tree, or one of another kind, gives nothing, so that a path into a
// file needs no checks.
type Tree struct {
	Text     string         // of a scalar
	From     Place          // where that text begins: of a block, on the line below
	List     []*Tree        // of a list
	Keys     []Key          // of a mapping
	Index    map[string]int // of keys, if there are many
	Tag      string         // such as !reset
	Kind     kind
	At       Place
	Unquoted bool // a scalar has neither quotation marks nor a tag, so its type depends on the tool that reads it
	Read     bool // a reader has asked for this scalar; see keys.go
}

type kind uint8

// The kinds of trees.
const (
	Scalar kind = iota
	Null
	List
	Mapping
)

// Key is an entry of a mapping.
type Key struct {
	Name   string
	At     Place
	Value  *Tree
	Number bool // the name is an integer
}

// Find returns the position of a key, or -1.
func (t *Tree) Find(name string) int {
	if t.Index == nil {
		return slices.IndexFunc(t.Keys, func(k Key) bool { return k.Name == name })
	}
	if i, ok := t.Index[name]; ok {
		return i
	}
	return -1
}

// Set adds a key, or replaces the one of that name.
func (t *Tree) Set(k Key) {
	if i := t.Find(k.Name); i >= 0 {
		t.Keys[i] = k
		return
	}
	t.Keys = append(t.Keys, k)
	if t.Index == nil && len(t.Keys) > 32 {
		t.Index = map[string]int{}
		for i, k := range t.Keys {
			t.Index[k.Name] = i
		}
	} else if t.Index != nil {
		t.Index[k.Name] = len(t.Keys) - 1
	}
}

// Get follows keys down from a mapping, and marks a scalar as read.
func (t *Tree) Get(path ...string) *Tree {
	t = t.Peek(path...)
	if t != nil {
		t.Read = true
	}
	return t
}

// Peek is get without the mark.
func (t *Tree) Peek(path ...string) *Tree {
	for _, name := range path {
		if t == nil || t.Find(name) < 0 {
			return nil
		}
		t = t.Keys[t.Find(name)].Value
	}
	return t
}

// Place returns where a tree stands; zero if it is nil.
func (t *Tree) Place() Place {
	if t == nil {
		return Place{}
	}
	return t.At
}

// PlaceOf returns where a key of a mapping stands.
func (t *Tree) PlaceOf(name string) Place {
	if t == nil || t.Find(name) < 0 {
		return Place{}
	}
	return t.Keys[t.Find(name)].At
}

// Scalars returns a scalar as a list of one, or the scalars of a list.
func (t *Tree) Scalars() []*Tree {
	if t.Get() == nil {
		return nil
	}
	return slices.DeleteFunc(append([]*Tree{t}, t.List...), func(e *Tree) bool { return e.Get().Kind != Scalar })
}

// Texts returns the texts of scalars.
func (t *Tree) Texts() []string {
	var out []string
	for _, s := range t.Scalars() {
		out = append(out, s.Text)
	}
	return out
}

// Walk visits a tree and everything in it.
func (t *Tree) Walk(visit func(*Tree)) {
	if t == nil {
		return
	}
	visit(t)
	for _, e := range t.List {
		e.Walk(visit)
	}
	for _, k := range t.Keys {
		k.Value.Walk(visit)
	}
}

// Plain returns the value as maps, slices and strings.
func (t *Tree) Plain() any {
	switch t.Kind {
	case Scalar:
		return t.Text
	case List:
		out := make([]any, len(t.List))
		for i, e := range t.List {
			out[i] = e.Plain()
		}
		return out
	case Mapping:
		out := map[string]any{}
		for _, k := range t.Keys {
			out[k.Name] = k.Value.Plain()
		}
		return out
	}
	return nil
}

// Overlay merges over into a copy of t as Helm merges values: mappings key by key, and anything else is replaced.
func (t *Tree) Overlay(over *Tree) *Tree {
	if over == nil || (over.Kind == Null && t != nil && t.Kind == Mapping) {
		return t
	}
	if t == nil || t.Kind != Mapping || over.Kind != Mapping {
		return over
	}
	out := &Tree{Kind: Mapping, At: OrPlace(t.At, over.At)}
	for _, k := range t.Keys {
		out.Set(k)
	}
	for _, k := range over.Keys {
		k.Value = t.Peek(k.Name).Overlay(k.Value)
		out.Set(k)
	}
	return out
}

// Str is the text of a scalar, "" of anything else.
func (t *Tree) Str(path ...string) string {
	t = t.Get(path...)
	if t == nil || t.Kind != Scalar {
		return ""
	}
	return strings.TrimSpace(t.Text)
}

// Num is a whole number; def if there is none.
func (t *Tree) Num(def int, path ...string) int {
	if n, err := strconv.Atoi(t.Str(path...)); err == nil {
		return n
	}
	return def
}

// Items returns the elements of the list at a path.
func (t *Tree) Items(path ...string) []*Tree {
	t = t.Peek(path...)
	if t == nil {
		return nil
	}
	return t.List
}

// Pairs returns the entries of the mapping at a path.
func (t *Tree) Pairs(path ...string) []Key {
	t = t.Peek(path...)
	if t == nil {
		return nil
	}
	return t.Keys
}

// Has says that a key is there and has a value.
func (t *Tree) Has(path ...string) bool {
	t = t.Peek(path...)
	return t != nil && t.Kind != Null
}

// Settings are the scalars of a mapping.
func (t *Tree) Settings(path ...string) Items {
	var out Items
	for _, k := range t.Pairs(path...) {
		if k.Value.Get().Kind == Scalar {
			out = append(out, Item{Name: k.Name, Value: k.Value.Text, At: k.At})
		}
	}
	return out
}

// MarkRead marks everything in a tree as read.
func (t *Tree) MarkRead() { t.Walk(func(t *Tree) { t.Read = true }) }

// ForgetReads removes the marks that were set while the kind of a document was determined.
func (t *Tree) ForgetReads() { t.Walk(func(t *Tree) { t.Read = false }) }

// Object returns a mapping of names and values, without those that are nil.
func Object(at Place, pairs ...any) *Tree {
	out := &Tree{Kind: Mapping, At: at}
	for i := 0; i+1 < len(pairs); i += 2 {
		var value *Tree
		switch v := pairs[i+1].(type) {
		case string:
			value = &Tree{Text: v, At: at, From: at}
		case []*Tree:
			value = &Tree{Kind: List, List: v, At: at}
		case *Tree:
			value = v
		}
		if name, _ := pairs[i].(string); value != nil {
			out.Set(Key{Name: name, At: cmp.Or(value.At, at), Value: value})
		}
	}
	return out
}

// Nested returns a mapping that has value at a path.
func Nested(keys []string, value *Tree) *Tree {
	if value == nil || len(keys) > MaxNesting {
		return nil
	}
	for _, name := range slices.Backward(keys) {
		value = &Tree{Kind: Mapping, At: value.At, Keys: []Key{{Name: name, At: value.At, Value: value}}}
	}
	return value
}

// Replaced returns a mapping with the keys of two. Unlike overlay, it does not merge their values.
func Replaced(t, over *Tree) *Tree {
	out := &Tree{Kind: Mapping, At: t.Place()}
	for _, k := range slices.Concat(t.Pairs(), over.Pairs()) {
		out.Set(k)
	}
	return out
}

// WithoutNulls returns a mapping without the keys that a patch has deleted.
func (t *Tree) WithoutNulls() *Tree {
	out := &Tree{Kind: Mapping, At: t.At}
	for _, k := range t.Keys {
		if k.Value.Kind != Null {
			out.Set(k)
		}
	}
	return out
}

// Clone returns a copy that shares nothing with t.
func (t *Tree) Clone() *Tree {
	out := *t
	out.List, out.Keys, out.Index = nil, nil, nil
	for _, element := range t.List {
		out.List = append(out.List, element.Clone())
	}
	for _, k := range t.Keys {
		out.Set(Key{Name: k.Name, At: k.At, Value: k.Value.Clone()})
	}
	return &out
}

// MoveLines gives the places in a tree other line numbers.
func (t *Tree) MoveLines(lines []int) {
	move := func(p *Place) {
		if p.Line >= 1 && p.Line <= len(lines) {
			p.Line = lines[p.Line-1]
		}
	}
	t.Walk(func(t *Tree) {
		move(&t.At)
		move(&t.From)
		for i := range t.Keys {
			move(&t.Keys[i].At)
		}
	})
}

// Words joins the words of a command or list.
func Words(t *Tree) string { return strings.Join(t.Texts(), " ") }
