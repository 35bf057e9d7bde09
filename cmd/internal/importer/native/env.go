package native

import (
	"strings"

	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/template"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// TemplateWord matches a word that may be the name of a variable.
var TemplateWord = lazyregexp.New(`\w+`)

// ReferencedName matches a reference to a variable, and captures its name.
var ReferencedName = lazyregexp.New(`\$\{?(\w+)`)

// Interpolate replaces the variables in all values of a file.
func Interpolate(file *source.Tree, env map[string]string, b *source.Budget) {
	file.Walk(func(t *source.Tree) {
		if t.Kind == source.Scalar && strings.Contains(t.Text, "$") && b.Spend(t.At, ReferencedSize(t.Text, env)) {
			if text, err := template.Substitute(t.Text, lookup(t.Text, env)); err == nil {
				t.Text = text
			}
		}
	})
}

// ReferencedSize returns the size of the values to which a text refers.
func ReferencedSize(text string, env map[string]string) (size int64) {
	for _, reference := range ReferencedName.FindAllStringSubmatch(text, -1) {
		size += source.Length(env[reference[1]])
	}
	return size
}

// WithoutDefault matches a reference that gives its variable no default.
var WithoutDefault = lazyregexp.New(`\$(?:\{(\w+)(?:\}|:?\?)|(\w+))`)

// lookup finds the variables of text in env. One that has neither a value nor a default may be set in the user's
// shell, so it stays a placeholder instead of becoming empty.
func lookup(text string, env map[string]string) func(string) (string, bool) {
	open := map[string]bool{}
	for _, m := range WithoutDefault.FindAllStringSubmatch(text, -1) {
		open[m[1]+m[2]] = true
	}
	return func(name string) (string, bool) {
		if value, ok := env[name]; ok || !open[name] {
			return value, ok
		}
		return "${" + name + "}", true
	}
}

var nextAssignment = lazyregexp.New(`["'][\s\x{85}\x{a0}]*(?:export\s+)?(\w+)[\s\x{85}\x{a0}]*[=:]`)

// envLineSize estimates the size of the values of a line. After a quoted value, the library reads further assignments
// from the same line, and they can refer to each other.
func envLineSize(line string, env map[string]string) (size int64) {
	sizes, name, from := map[string]int64{}, TemplateWord.FindString(strings.TrimPrefix(strings.TrimSpace(line), "export ")), 0
	for _, next := range append(nextAssignment.FindAllStringSubmatchIndex(line, -1), []int{len(line), len(line), 0, 0}) {
		text := line[from:next[0]]
		own := source.Length(text)
		for _, reference := range ReferencedName.FindAllStringSubmatch(text, -1) {
			own += max(source.Length(env[reference[1]]), sizes[reference[1]])
		}
		size += own
		if size > source.MaxValueSize {
			break
		}
		sizes[name] = own
		name, from = line[next[2]:next[3]], next[1]
	}
	return size
}

// ReadEnv reads a .env file or an env_file. Its values can refer to outer and to earlier lines.
func (r *Reader) ReadEnv(text string, at source.Place, outer map[string]string) source.Items {
	if !r.Log.Admits(source.Settings, text, at) {
		return nil
	}
	var out source.Items
	env := map[string]string{}
	for name, value := range outer {
		env[name] = value
	}
	for i, line := range strings.Split(text, "\n") {
		if !strings.ContainsAny(line, "=:") {
			continue
		}
		if !r.Budget.Spend(at.Below(i, line), envLineSize(line, env)) {
			break
		}
		parsed, err := dotenv.UnmarshalWithLookup(line, lookup(line, env))
		if err != nil {
			continue // a part of a value of several lines, such as a certificate
		}
		r.Log.Extents.Mark(at.Below(i, line), 0)
		for _, name := range source.SortedKeys(parsed) {
			env[name] = parsed[name]
			out = append(out, source.Item{Name: name, Value: parsed[name], At: at.Below(i, line)})
		}
	}
	return out
}
