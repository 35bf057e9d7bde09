// Package edits finds the keys that differ between two revisions of a deployment's files, and tells which of them concern a cluster.
//
// It splits the files into entries without evaluating them (entries.go, terraform.go), so it also sees what no reader takes and what another
// file overrides. scope.go selects the entries of a cluster. What each server and resource gets in the end becomes entries too (resolved.go).
// diff.go compares either kind between two revisions.
package edits

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Entry is a key with its value, an element of a list, or a line of text.
type Entry struct {
	// Path has the keys that lead to it. An element of a list that has a name counts as a key in brackets, and any other as none.
	Path []string
	// Value has single blanks between its words.
	Value string
	// At is the place of the key, and From that of the value.
	At, From source.Place
	// Variable is the dotted name by which other entries refer to it, if they can.
	Variable string
	// IsEmpty says that it is null, or a list or mapping with nothing in it. That can switch something on, or remove a default.
	IsEmpty bool
	// OfCluster says that it configures the cluster; see Select.
	OfCluster bool
	// IsComputed says of a resolved entry that its line does not spell its value, which comes from a variable or a template; see Anchor.
	IsComputed bool

	unit    *unit
	element *element // the innermost one
	file    string   // in which Split has found it; "" if it is resolved
}

// Name returns its own key; "" for a line of text.
func (e *Entry) Name() string {
	for _, key := range slices.Backward(e.Path) {
		if !isIdentity(key) {
			return key
		}
	}
	return ""
}

func isIdentity(key string) bool { return strings.HasPrefix(key, "[") }

// collection matches the keys whose children have names that users choose.
var collection = lazyregexp.New(`(?i)^(services|volumes|configs|secrets)$|(topics|queues|exchanges|policies|vhosts|clusters|brokers|pools)$`)

// endsWithName reports whether the last key of a path is the name of something, such as a service or a topic.
func endsWithName(path []string) bool {
	return isIdentity(lastOf(path)) || (len(path) > 1 && collection.MatchString(path[len(path)-2]))
}

// unit is a part of a file that belongs to one thing, such as a service, a resource, a container, a task or a variable.
type unit struct {
	kind   unitKind
	name   string
	parent *unit
	lines  map[int]bool
	// callee is the folder of a local module of Terraform, whose variables are the keys of this unit.
	callee string
}

type unitKind uint8

const (
	section  unitKind = iota // a top-level key of values, a variable, or a block of Terraform
	workload                 // it runs containers, and only the importer knows whether one is a server
	resource                 // of Kubernetes or Compose, to which others refer by its name
	step                     // a task, a play or a patch
	variable                 // of an environment file
	textFile
)

// cursor is the position of a splitter in a file.
type cursor struct {
	path []string
	// variable is where in path the name of a variable begins, or -1.
	variable int
	unit     *unit
	element  *element
	file     string
}

func (c cursor) below(keys ...string) cursor {
	c.path = slices.Concat(c.path, keys)
	return c
}

func (c cursor) inUnit(kind unitKind, name string) cursor {
	c.unit = &unit{kind: kind, name: name, parent: c.unit, lines: map[int]bool{}}
	return c
}

func (c cursor) inElement() cursor {
	c.element = &element{parent: c.element, file: c.file, path: joinPath(c.path)}
	if c.element.parent != nil {
		c.element.depth = c.element.parent.depth + 1
	}
	return c
}

// inVariable begins a variable, whose name is the next key.
func (c cursor) inVariable(name string) cursor {
	c.variable = len(c.path)
	return c.inUnit(section, name)
}

type splitter struct{ entries []*Entry }

var (
	dataFile      = lazyregexp.New(`\.(ya?ml|json|lock)$|(^|/)(group|host)_vars/[^.]*$`)
	chartTemplate = lazyregexp.New(`(^|/)templates/`)
)

// Split returns the entries of a file.
func Split(name, text string) []*Entry {
	s, at := &splitter{}, source.StartOf(name)
	root := cursor{variable: -1, file: name}
	isTemplate := chartTemplate.MatchString(filepath.ToSlash(name)) && strings.Contains(text, "{{")

	switch {
	case strings.ContainsRune(text, 0): // an archive
	case terraformFile.MatchString(name) && s.addTerraform(root, text, at):
	case dataFile.MatchString(filepath.ToSlash(name)) && !isTemplate && s.addDocuments(root, text, at):
	default:
		s.addLines(root.inUnit(textFile, filepath.Base(name)), text, at)
	}
	return s.entries
}

func (s *splitter) add(c cursor, value string, at, from source.Place) {
	e := &Entry{Path: c.path, Value: strings.Join(strings.Fields(value), " "), At: at, From: from, unit: c.unit, element: c.element, file: c.file}
	if c.variable >= 0 {
		e.Variable = strings.Join(c.path[c.variable:], ".")
	}
	if upperName.MatchString(e.Name()) || (c.variable < 0 && c.unit.kind == textFile && len(c.path) == 1) {
		e.Variable = e.Name()
	}
	c.unit.lines[at.Line], c.unit.lines[from.Line] = true, true
	s.entries = append(s.entries, e)
}

func (s *splitter) addEmpty(c cursor, at source.Place) {
	if lastOf(c.path) != "" && !isIdentity(lastOf(c.path)) {
		s.add(c, "", at, at)
		s.entries[len(s.entries)-1].IsEmpty = true
	}
}

// addDocuments reports whether a text is YAML or JSON, and if so adds its entries.
func (s *splitter) addDocuments(c cursor, text string, at source.Place) bool {
	var notes source.Notes
	var docs []*source.Tree
	if filepath.Ext(at.File) == ".json" {
		docs = []*source.Tree{notes.ReadJSON(text, at)}
		c = c.inUnit(textFile, filepath.Base(at.File))
	} else {
		docs = notes.ReadYAML(text, at)
	}
	if len(notes.Problems) > 0 {
		return false
	}

	for _, doc := range docs {
		kind, name := doc.Str("kind"), source.NameOf(doc)
		switch {
		case c.unit != nil || doc.Kind != source.Mapping:
			s.addTree(c, doc, doc.At)
		case kind != "" && kind != "Kustomization" && kind != "Component":
			s.addTree(enterResource(c, doc, name), doc, doc.At)
		default:
			for _, k := range doc.Keys {
				s.addTree(c.inVariable(k.Name).below(k.Name), k.Value, k.At)
			}
		}
	}
	return true
}

// enterResource tells namesakes in different namespaces apart by their paths. A patch has no namespace, so the unit's name has none.
func enterResource(c cursor, t *source.Tree, name string) cursor {
	kind := t.Str("kind")
	c = c.below("[" + kind + "/" + t.Str("metadata", "namespace") + "/" + name + "]")
	if source.WorkloadKind.MatchString(kind) {
		return c.inUnit(workload, kind+"/"+name)
	}
	return c.inUnit(resource, kind+"/"+name)
}

var (
	// The keys whose children are units.
	containerList = source.AnyOf(`containers`)
	stepList      = source.AnyOf(`(pre_|post_)?tasks handlers block roles patches\w* releases dependencies helmCharts \w+Generator replacements images replicas`)
	variableMap   = source.AnyOf(`vars values valuesInline valuesObject`)
	composeParts  = source.AnyOf(`volumes configs secrets`)

	upperName = lazyregexp.New(`^[A-Z][A-Z0-9_]*$`)
	// assignment matches KEY=VALUE, KEY: VALUE, an option with its value, and a pair of Erlang.
	assignment = lazyregexp.New(`^(?:export |ENV |ARG |- )?["']?(?:--)?([A-Za-z_][\w.*/-]*)["']?(?:\s*=\s*|:\s+|:$)(.*)$|^\[?\{\s*([a-z_]+)\s*,\s*(.*?)[\]},. ]*$`)
	definition = lazyregexp.New(`\{\{-? *define "([^"]+)"`)
)

func (s *splitter) addTree(c cursor, t *source.Tree, at source.Place) {
	if c.unit == nil { // a list of tasks or of patches
		c = c.inUnit(section, "")
	}
	if c.unit.kind != section { // a release has the place of the first key of its values, whatever that holds
		c.unit.lines[at.Line], c.unit.lines[t.At.Line] = true, true
	}

	if t.Kind != source.Scalar && len(t.List)+len(t.Keys) == 0 {
		s.addEmpty(c, at)
	}
	switch t.Kind {
	case source.Scalar:
		s.addScalar(c, t, at)
	case source.List:
		for _, element := range t.List {
			s.addElement(c, element)
		}
	case source.Mapping:
		for _, k := range t.Keys {
			s.addTree(enterKey(c, k).below(k.Name), k.Value, k.At)
		}
	}
}

// enterKey begins the unit of a key, if it is one.
func enterKey(c cursor, k source.Key) cursor {
	parent := lastOf(c.path)
	switch {
	case len(c.path) == 1 && parent == "services":
		return c.inUnit(workload, k.Name)
	case len(c.path) == 1 && composeParts.MatchString(parent):
		return c.inUnit(resource, k.Name)
	case variableMap.MatchString(parent):
		return c.inVariable(k.Name)
	}
	return c
}

func lastOf(path []string) string {
	if len(path) == 0 {
		return ""
	}
	return path[len(path)-1]
}

func (s *splitter) addScalar(c cursor, t *source.Tree, at source.Place) {
	text, isBlock := strings.TrimSpace(t.Text), t.From.Line > t.At.Line
	if !strings.Contains(text, "\n") && (!isBlock || !assignment.MatchString(text)) {
		s.add(c, text, at, cmp.Or(t.From, at))
		return
	}

	first := len(s.entries)
	s.addLines(c, t.Text, t.From)
	for _, e := range s.entries[first:] {
		if !isBlock { // its line breaks are escaped
			e.At, e.From = t.From, t.From
		}
	}
}

// addElement gives a variable the same path whether it is written as a key, as NAME=VALUE, or with the keys name and value.
func (s *splitter) addElement(c cursor, t *source.Tree) {
	name, list := cmp.Or(t.Str("name"), source.NameOf(t)), lastOf(c.path)
	switch {
	case t.Kind == source.Scalar && !strings.Contains(t.Text, "\n"):
		key, value := splitAssignment(t.Text)
		if key != "" {
			c = c.below(key)
		}
		s.add(c, value, t.At, t.From)
		return
	case name != "" && t.Has("value"):
		s.addTree(c.below(name), t.Peek("value"), t.At)
		return
	case t.Has("apiVersion") && t.Has("kind"):
		s.addTree(enterResource(c, t, name), t, t.At)
		return
	case containerList.MatchString(list):
		c = c.inUnit(workload, c.unit.name+"/"+name)
	case list == "" || stepList.MatchString(list):
		c = c.inUnit(step, name)
	}

	if name != "" {
		c = c.below("[" + t.Str("vhost") + name + "]")
	}
	s.addTree(c.inElement(), t, t.At)
}

// splitAssignment returns the whole line as the value if it has no key. A line of a private key can end with "=", and is no assignment.
func splitAssignment(line string) (key, value string) {
	m := assignment.FindStringSubmatch(line)
	if m == nil {
		return "", line
	}
	key, value = m[1]+m[3], m[2]+m[4]
	isPadding := strings.Trim(value, "=") == "" && strings.HasSuffix(line, "=") && !source.SettingLike.MatchString(key)
	if isPadding {
		return "", line
	}
	return key, source.Unquoted(strings.TrimSuffix(value, ","))
}

// addLines adds a text of any syntax. A key without a value is the parent of the lines that are indented below it.
func (s *splitter) addLines(c cursor, text string, start source.Place) {
	type level struct {
		cursor
		indent int
	}
	levels, lines := []level{{c, -1}}, strings.Split(text, "\n")
	for i := 0; i < len(lines); i++ {
		line, at := strings.TrimSpace(lines[i]), start.Below(i, lines[i])
		if line == "" || comment.MatchString(line) {
			continue
		}
		for source.Continued(line) && i+1 < len(lines) {
			i++
			line = line[:len(line)-1] + " " + strings.TrimSpace(lines[i])
		}

		for levels[len(levels)-1].indent >= at.Col {
			levels = levels[:len(levels)-1]
		}
		if m := definition.FindStringSubmatch(line); m != nil {
			levels = []level{{c.inVariable("").below(m[1]), -1}}
			continue
		}

		own := levels[len(levels)-1].cursor
		key, value := splitAssignment(line)
		if c.unit.kind == textFile && environmentFile.MatchString(c.unit.name) {
			own = own.inUnit(variable, key)
		}
		if key != "" && value == "" && !emptyValue.MatchString(line) {
			levels = append(levels, level{own.below(key), at.Col})
		} else {
			s.add(own.below(key), value, at, at)
		}
	}
}

var (
	comment         = lazyregexp.New(`^(#|%%|//|;|\{\{-? */\*)`)
	emptyValue      = lazyregexp.New(`(=|""|''|\[\s*\][\]}. ]*),?$`)
	environmentFile = lazyregexp.New(`(^|\.)env(\.|$)`)
)
