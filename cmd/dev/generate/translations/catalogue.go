package translations

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/leonelquinteros/gotext"
)

const header = `msgid ""
msgstr ""
"Language: zh_CN\n"
"Content-Type: text/plain; charset=UTF-8\n"
"Plural-Forms: nplurals=1; plural=0;\n"
`

// untranslated, on the line above an entry, says that its translation is left empty on purpose. The message is then
// shown in English, and 'make dist' refuses to build a release.
const untranslated = "#, untranslated"

// Catalogue holds the translations of a folder of PO files: by file name, then by message. An entry that is marked as
// untranslated has the mark in place of its translation.
type Catalogue map[string]map[string]string

var marked = regexp.MustCompile(`(?m)^` + untranslated + `\r?\nmsgid (".*")`)

// Read reads the PO files of a folder.
func Read(dir string) (Catalogue, error) {
	names, err := filepath.Glob(filepath.Join(dir, "*.po"))
	if err != nil {
		return nil, err
	}
	c := Catalogue{}
	for _, name := range names {
		data, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		po := gotext.NewPo()
		po.Parse(data)
		entries := map[string]string{}
		for id, t := range po.GetDomain().GetTranslations() {
			if id != "" {
				entries[id] = t.Trs[0]
			}
		}
		for _, m := range marked.FindAllSubmatch(data, -1) {
			id, err := strconv.Unquote(string(m[1]))
			if err != nil {
				return nil, fmt.Errorf("%s: %s: %w", name, m[1], err)
			}
			if entries[id] != "" {
				return nil, fmt.Errorf("%s: %q is translated, so remove the line %q above it", name, id, untranslated)
			}
			entries[id] = untranslated
		}
		c[filepath.Base(name)] = entries
	}
	return c, nil
}

// lookup returns the translation of id from the named file, or else from any other; "" if there is none.
func (c Catalogue) lookup(file, id string) string {
	for _, name := range append([]string{file}, slices.Sorted(maps.Keys(c))...) {
		if zh := c[name][id]; zh != "" && zh != untranslated {
			return zh
		}
	}
	return ""
}

// Write makes each file of sources hold exactly its messages, sorted, with the translations that are known.
func (c Catalogue) Write(dir string, sources map[string][]Message) error {
	for name, messages := range sources {
		path := filepath.Join(dir, name)
		if len(messages) == 0 {
			if err := os.RemoveAll(path); err != nil {
				return err
			}
			continue
		}
		plurals := map[string]string{}
		for _, m := range messages {
			plurals[m.ID] = max(plurals[m.ID], m.Plural)
		}
		var b strings.Builder
		b.WriteString(header)
		for _, id := range slices.Sorted(maps.Keys(plurals)) {
			zh := c.lookup(name, id)
			if zh == "" && c[name][id] == untranslated {
				b.WriteString("\n" + untranslated)
			}
			if plurals[id] == "" {
				fmt.Fprintf(&b, "\nmsgid %q\nmsgstr %q\n", id, zh)
			} else {
				fmt.Fprintf(&b, "\nmsgid %q\nmsgid_plural %q\nmsgstr[0] %q\n", id, plurals[id], zh)
			}
		}
		if err := os.WriteFile(path, []byte(b.String()), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Problems lists the translations that are missing, unused or mismatched in the files that sources names.
func (c Catalogue) Problems(sources map[string][]Message) []string {
	var problems []string
	for name, messages := range sources {
		unused := maps.Clone(c[name])
		for _, m := range messages {
			delete(unused, m.ID)
			if problem := c.problem(name, m); problem != "" {
				problems = append(problems, fmt.Sprintf("%s: %q %s", m.At, m.ID, problem))
			}
		}
		for id := range unused {
			problems = append(problems, fmt.Sprintf("%s: %q is unused", name, id))
		}
	}
	slices.Sort(problems)
	return problems
}

func (c Catalogue) problem(file string, m Message) string {
	zh, used := c[file][m.ID], verbs(m.ID)
	switch {
	case zh == "":
		return "has no translation in " + file
	case m.Args >= 0 && m.Args != len(used):
		return fmt.Sprintf("uses %d arguments and is given %d", len(used), m.Args)
	case m.Plural != "" && !maps.Equal(used, verbs(m.Plural)):
		return "has other verbs than its plural"
	case zh == untranslated:
		return ""
	case !maps.Equal(used, verbs(zh)):
		return fmt.Sprintf("has other verbs than its translation %q", zh)
	}
	for _, other := range slices.Sorted(maps.Keys(c)) {
		if theirs := c[other][m.ID]; theirs != "" && theirs != untranslated && theirs != zh {
			return fmt.Sprintf("is %q here and %q in %s", zh, theirs, other)
		}
	}
	return ""
}

var verb = regexp.MustCompile(`%[-+#0]*(\*|\d+)?(?:\.(\*|\d+))?(?:\[(\d+)\])?([a-zA-Z%])`)

// verbs returns the verb by which a format prints each argument, by the argument's number.
func verbs(format string) map[int]string {
	used, next := map[int]string{}, 1
	for _, m := range verb.FindAllStringSubmatch(format, -1) {
		if m[4] == "%" {
			continue
		}
		for _, size := range m[1:3] {
			if size == "*" {
				used[next], next = size, next+1
			}
		}
		if index, err := strconv.Atoi(m[3]); err == nil {
			next = index
		}
		used[next], next = m[4], next+1
	}
	return used
}
