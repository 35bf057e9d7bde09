package shell

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file keeps the variables and the arguments.

// variable is a shell variable with the place of its assignment.
type variable struct {
	expand.Variable
	at      source.Place
	convert string // the option of declare that converts each assigned value: i, l or u
}

// Get implements expand.Environ.
func (sh *Shell) Get(name string) expand.Variable {
	text := func(s string) expand.Variable {
		sh.tainted = sh.tainted || strings.Contains(s, source.Opaque)
		return expand.Variable{Set: true, Kind: expand.String, Str: s}
	}
	sh.Trace.Variables[name] = true
	if v := sh.vars[name]; v.Set {
		text(v.Str)
		return v.Variable
	}
	switch n, err := strconv.Atoi(name); {
	case name == "@" || name == "*":
		return expand.Variable{Set: true, Kind: expand.Indexed, List: sh.Args}
	case sh.hasMoreArguments() && (name == "#" || (err == nil && n >= len(sh.Args))):
		return text(source.Opaque)
	case name == "#":
		return text(strconv.Itoa(len(sh.Args)))
	case err == nil && n > 0 && n <= len(sh.Args):
		return text(sh.Args[n-1])
	case name == "?":
		return text([...]string{"0", "0", cmp.Or(sh.Trace.exitCode, "1")}[sh.last]) // programs are assumed to succeed
	}
	if value, ok := sh.ambient(name); ok {
		return text(value)
	}
	return expand.Variable{}
}

// ambient returns a variable that is there before the script begins.
func (sh *Shell) ambient(name string) (string, bool) {
	switch {
	case strings.HasSuffix(name, "HOME") || strings.HasPrefix(name, "HOME "):
		return sh.relativeDirectory(""), true
	case name == "PWD":
		return sh.relativeDirectory(sh.Folder), true
	case slices.Contains([]string{"0", "$", "!", "RANDOM", "PATH", "UID", "USER", "BASH_SOURCE"}, name):
		return source.Opaque, true
	}
	return sh.system().Variable(name)
}

func (sh *Shell) hasMoreArguments() bool {
	return len(sh.Args) > 0 && sh.Args[len(sh.Args)-1] == moreArguments
}

// shift drops arguments. After a shift that may not run, the positions of unknown arguments are not known either.
func (sh *Shell) shift(n int) {
	if (sh.hasMoreArguments() && n >= len(sh.Args)) || (sh.Doubt > 0 && slices.Contains(sh.Args, source.Opaque)) {
		sh.Args = []string{moreArguments}
		return
	}
	if n >= 0 && n <= len(sh.Args) {
		sh.Args = sh.Args[n:]
	}
}

// Each implements expand.Environ.
func (sh *Shell) Each(yield func(string, expand.Variable) bool) {
	sh.Trace.ListsVariables = true
	for _, name := range source.SortedKeys(sh.vars) {
		if v := sh.vars[name]; v.Set && !yield(name, v.Variable) {
			return
		}
	}
}

// Set implements expand.WriteEnviron.
func (sh *Shell) Set(name string, v expand.Variable) error {
	old := sh.vars[name]
	if v.Kind == expand.String {
		v.Str = sh.converted(old.convert, v.Str)
	}
	if len(v.Str) > source.MaxLine || len(v.List) > source.MaxSteps {
		v = expand.Variable{Set: true, Kind: expand.String, Str: sh.tooLarge(), Exported: v.Exported}
	}
	if sh.Doubt > 0 && old.Exported && old.Str != "" && old.Str != v.Str {
		v = expand.Variable{Set: true, Kind: expand.String, Str: source.Opaque, Exported: v.Exported}
	}
	v.Exported = v.Exported || old.Exported || sh.exportsAll
	sh.vars[name] = variable{v, sh.At, old.convert}
	return nil
}

func (sh *Shell) setText(name, value string) {
	_ = sh.Set(name, expand.Variable{Set: true, Kind: expand.String, Str: value}) // Set never fails
}

// declare evaluates an assignment.
func (sh *Shell) declare(a *syntax.Assign, export bool) {
	if a.Name == nil { // an option, or export "NAME=value"
		for _, w := range sh.fields([]*syntax.Word{a.Value}) {
			name, value, assigns := strings.Cut(w.Text, "=")
			if assigns {
				sh.setText(name, value)
			}
			if export {
				sh.markExported(name)
			}
		}
		return
	}
	old := sh.vars[a.Name.Value]
	v := expand.Variable{Set: true, Kind: expand.String, Exported: export}
	switch {
	case a.Naked:
		old.Exported = old.Exported || export
		sh.vars[a.Name.Value] = old
		return
	case old.Kind == expand.Associative:
		v = sh.withEntries(old.Variable, a)
	case a.Index != nil:
		v.Str = source.Opaque
	case a.Array != nil && slices.ContainsFunc(a.Array.Elems, func(e *syntax.ArrayElem) bool { return e.Index != nil }):
		v.Str = source.Opaque
	case a.Array != nil:
		v.Kind = expand.Indexed
		if a.Append {
			v.List = slices.Clone(old.List)
		}
		for _, element := range a.Array.Elems {
			if element.Value != nil {
				v.List = append(v.List, TextsOf(sh.fields([]*syntax.Word{element.Value}))...)
			}
		}
	case a.Append && old.convert == "i":
		v.Str = old.Str + "+(" + sh.literal(a.Value) + ")"
	case a.Append:
		v.Str = old.Str + sh.literal(a.Value)
	default:
		v.Str = sh.literal(a.Value)
	}
	_ = sh.Set(a.Name.Value, v) // Set never fails
}

// declaration evaluates declare, typeset, local, export and readonly.
func (sh *Shell) declaration(c *syntax.DeclClause) {
	options, typed := "", c.Variant.Value != "export" && c.Variant.Value != "readonly"
	for _, a := range c.Args {
		if a.Name != nil && typed {
			sh.applyOptions(a, options)
		} else if a.Name == nil && strings.HasPrefix(a.Value.Lit(), "-") {
			options += a.Value.Lit()
		}
		if (a.Name == nil && strings.HasPrefix(a.Value.Lit(), "+")) || strings.Contains(options, "n") {
			sh.NotRead(c.Variant.Value, "this command was not read, and it can change the configuration")
		}
		sh.declare(a, c.Variant.Value == "export" || strings.Contains(options, "x"))
	}
}

// applyOptions gives a variable the scope and the conversion that the options of declare ask for. In a function it holds
// until that returns.
func (sh *Shell) applyOptions(a *syntax.Assign, options string) {
	name := a.Name.Value
	v := sh.vars[name]
	if _, again := sh.shadowed[name]; sh.shadowed != nil && !again && !strings.ContainsAny(options, "gpfF") {
		sh.shadowed[name], v.convert = v, ""
		if a.Naked {
			v = variable{}
		}
	}
	if i := strings.LastIndexAny(options, "ilu"); i >= 0 {
		v.convert = options[i : i+1]
	}
	if strings.Contains(options, "A") {
		v.Kind = expand.Associative
	}
	sh.vars[name] = v
}

// withEntries returns an associative array after an assignment. It becomes opaque if a key is not known.
func (sh *Shell) withEntries(old expand.Variable, a *syntax.Assign) expand.Variable {
	entries, elements := map[string]string{}, []*syntax.ArrayElem{{Index: a.Index, Value: a.Value}}
	if a.Array != nil {
		elements = a.Array.Elems
	}
	if a.Array == nil || a.Append {
		maps.Copy(entries, old.Map)
	}
	for _, e := range elements {
		name := source.Opaque
		if index, ok := e.Index.(*syntax.Word); ok {
			name = sh.literal(index)
		}
		value := sh.literal(e.Value)
		if strings.Contains(name, source.Opaque) || sh.Doubt > 0 || (a.Append && a.Array == nil) {
			return expand.Variable{Set: true, Kind: expand.String, Str: source.Opaque}
		}
		if len(entries) > source.MaxLoop || len(value) > source.MaxLine {
			return expand.Variable{Set: true, Kind: expand.String, Str: sh.tooLarge()}
		}
		entries[name] = value
	}
	return expand.Variable{Set: true, Kind: expand.Associative, Map: entries}
}

// converted returns the value that a variable which was declared with an option gets from a text.
func (sh *Shell) converted(option, text string) string {
	switch {
	case option == "l":
		return strings.ToLower(text)
	case option == "u":
		return strings.ToUpper(text)
	case option != "i" || (source.Digits.MatchString(text) && text[0] != '0'):
		return text
	case len(text) > source.MaxSteps || strings.ContainsAny(text, "$`"+source.Opaque):
		return source.Opaque
	}
	sum, err := syntax.NewParser().Document(strings.NewReader("$((" + cmp.Or(text, "0") + "))"))
	if err != nil {
		return source.Opaque
	}
	return sh.literal(sum)
}

// markExported exports a variable that is set. A name that is not known can be that of any.
func (sh *Shell) markExported(name string) {
	names := []string{name}
	if name == source.Opaque {
		names = source.SortedKeys(sh.vars)
	}
	for _, name := range names {
		if v := sh.vars[name]; v.Set {
			v.Exported = true
			sh.vars[name] = v
		}
	}
}

// Export sets a variable and exports it.
func (sh *Shell) Export(name, value string) {
	_ = sh.Set(name, expand.Variable{Set: true, Kind: expand.String, Str: value, Exported: true}) // Set never fails
}
