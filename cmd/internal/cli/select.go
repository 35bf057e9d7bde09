package cli

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/study"
)

// target is one scenario to load: a name of the library or a file.
type target struct {
	name string // of the library, else ""
	file string // path of a file, else ""
	// caseName is set if the argument is NAME.CASE.
	caseName string
}

func (t target) String() string { return t.name + t.file }

// choose turns arguments and a -k pattern into scenarios. An argument with a slash or ending in .yaml
// is a file, and so is any other that exists and is no name. Without arguments a pattern selects from the whole library.
func choose(args []string, pattern string, library []string) ([]target, error) {
	var all []target
	for _, arg := range args {
		parent, caseName, _ := strings.Cut(arg, ".")
		switch {
		case isFile(arg):
			all = append(all, target{file: arg})
		case slices.Contains(library, parent):
			all = append(all, target{name: parent, caseName: caseName})
		case exists(arg):
			all = append(all, target{file: arg})
		case slices.ContainsFunc(study.Questions(), func(q study.Question) bool { return strings.EqualFold(q.ID, arg) }):
			return nil, usage("%s is a question, not a scenario; 'mqsim explain %s' answers it and lists related scenarios", arg, arg)
		default:
			return nil, usage("no built-in scenario %q%s; run 'mqsim list' to see them, or give a file path that has a slash or ends in .yaml",
				arg, didYouMean(arg, append(yamlFilesIn(""), library...)))
		}
	}
	if len(args) == 0 && pattern != "" {
		for _, name := range library {
			all = append(all, target{name: name})
		}
	}
	if _, err := path.Match(strings.ToLower(pattern), ""); err != nil {
		return nil, usage("-k %s: %w", pattern, err)
	}
	var out []target
	for _, t := range all {
		if matches(pattern, t) && !slices.Contains(out, t) {
			out = append(out, t)
		}
	}
	switch {
	case len(out) > 0:
		return out, nil
	case pattern != "":
		return nil, exit.Errorf(exit.Nothing, "nothing matches -k %s", pattern)
	}
	return nil, exit.Errorf(exit.Nothing, "nothing selected: specify scenarios or files, or use -k PATTERN; 'mqsim list' shows the built-in scenarios")
}

func isFile(arg string) bool {
	return strings.ContainsAny(arg, `/\`) || strings.HasSuffix(arg, ".yaml") || strings.HasSuffix(arg, ".yml")
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// matches compares without regard to case: a pattern with * or ? must match the whole name, any other a part of it.
func matches(pattern string, t target) bool {
	name := strings.ToLower(t.name + strings.TrimSuffix(filepath.Base("/"+t.file), ".yaml"))
	if t.file == "" {
		name = strings.ToLower(t.name)
	}
	pattern = strings.ToLower(pattern)
	if strings.ContainsAny(pattern, "*?[") {
		ok, _ := path.Match(pattern, name)
		return ok
	}
	return strings.Contains(name, pattern)
}

// keepSystems finds out which scenarios (each given by the names of its systems) have at least one of the wanted
// systems. A name that none has is an error.
func keepSystems(wanted []string, systems [][]string) ([]bool, error) {
	keep := make([]bool, len(systems))
	var known []string
	for i, names := range systems {
		keep[i] = len(wanted) == 0
		for _, name := range names {
			if slices.Contains(wanted, name) {
				keep[i] = true
			}
			if !slices.Contains(known, name) {
				known = append(known, name)
			}
		}
	}
	for _, name := range wanted {
		if !slices.Contains(known, name) {
			return nil, usage("--systems: no system %q%s; available: %s", name, didYouMean(name, known), strings.Join(known, ", "))
		}
	}
	return keep, nil
}

// didYouMean returns the end of an error that suggests the closest word, or nothing if no word is close.
func didYouMean(word string, words []string) i18n.Text {
	best, least := "", max(2, len(word)/3)+1
	for _, w := range words {
		d := edlib.OSADamerauLevenshteinDistance(word, w)
		if (strings.HasPrefix(w, word) && len(word) > 2) || strings.TrimSuffix(w, path.Ext(w)) == word {
			d = 1
		}
		if d < least {
			best, least = w, d
		}
	}
	if best == "" {
		return i18n.Text{}
	}
	return i18n.Textf(" (did you mean %s?)", best)
}
