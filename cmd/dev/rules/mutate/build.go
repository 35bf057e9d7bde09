package main

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/packages"
)

//go:embed switch.go.txt
var switchSource string

// A subject is a package whose mutants are all compiled into one test binary.
type subject struct {
	scope
	dir     string
	work    string    // a folder for temporary files
	mutants []*mutant // mutants[i] has the number i+1
	binary  string
}

// build finds the mutants of a package and compiles its tests with them. The source stays as it is.
func build(root string, sc scope, work string) (*subject, error) {
	s := &subject{scope: sc, dir: filepath.Join(root, sc.Package), work: work, binary: filepath.Join(work, "mutants.test")}
	const needs = packages.NeedName | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo
	loaded, err := packages.Load(&packages.Config{Mode: needs, Dir: s.dir}, ".")
	if err != nil {
		return nil, err
	}
	if len(loaded[0].Errors) > 0 {
		return nil, loaded[0].Errors[0]
	}
	sources, err := s.instrument(loaded[0])
	if err != nil {
		return nil, err
	}
	return s, s.compile(sources)
}

// instrument fills s.mutants, and returns the files that replace those of the package.
func (s *subject) instrument(pkg *packages.Package) (map[string]string, error) {
	sources, unmatched := map[string]string{}, map[string]bool{}
	for _, name := range slices.Concat(s.Files, s.Except) {
		unmatched[name] = true
	}
	for _, file := range pkg.Syntax {
		lines := pkg.Fset.File(file.Pos())
		name := filepath.Base(lines.Name())
		if !slices.Contains(s.Files, name) {
			continue
		}
		delete(unmatched, name)
		first := len(s.mutants)
		for _, decl := range file.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			delete(unmatched, functionName(fn))
			if !slices.Contains(s.Except, functionName(fn)) {
				s.mutants = append(s.mutants, mutantsOf(pkg.Fset, pkg.TypesInfo, fn)...)
			}
		}
		text, err := os.ReadFile(filepath.Join(s.dir, name))
		if err != nil {
			return nil, err
		}
		sources[name] = rewrite(string(text), lines, s.mutants[first:], first+1)
	}
	if len(unmatched) > 0 {
		return nil, fmt.Errorf("%s names what the package does not have: %s", scopeFile, strings.Join(slices.Sorted(maps.Keys(unmatched)), ", "))
	}
	sources["mutant_switch.go"] = strings.NewReplacer("PACKAGE", pkg.Name, "COUNT", strconv.Itoa(len(s.mutants))).Replace(switchSource)
	return sources, nil
}

// rewrite wraps the expression of each mutant in a call of its helper. Lines keep their numbers.
func rewrite(text string, lines *token.File, mutants []*mutant, firstNumber int) string {
	type edit struct {
		from, to token.Pos
		text     string
	}
	// Outer expressions come first, so calls open in the order of the mutants and close in the reverse order.
	var opens, cuts, closes []edit
	for i, m := range mutants {
		opens = append(opens, edit{m.from, m.from, fmt.Sprintf(" %s(%d,", m.helper, firstNumber+i)})
		if m.cutFrom.IsValid() {
			cuts = append(cuts, edit{m.cutFrom, m.cutTo, m.paste})
		}
		if !m.call {
			closes = append(closes, edit{m.to, m.to, "," + m.extra + ")"})
		}
	}
	slices.Reverse(closes)
	edits := slices.Concat(closes, opens, cuts)
	slices.SortStableFunc(edits, func(a, b edit) int { return cmp.Compare(a.from, b.from) })
	var out strings.Builder
	done := 0
	for _, e := range edits {
		out.WriteString(text[done:lines.Offset(e.from)] + e.text)
		done = lines.Offset(e.to)
	}
	return out.String() + text[done:]
}

func (s *subject) compile(sources map[string]string) error {
	replace := map[string]string{}
	for name, text := range sources {
		path := filepath.Join(s.work, name)
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			return err
		}
		replace[filepath.Join(s.dir, name)] = path
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return err
	}
	path := filepath.Join(s.work, "overlay.json")
	if err := os.WriteFile(path, overlay, 0o644); err != nil {
		return err
	}
	// The package itself is not optimised, which costs its tests less time than it saves the compiler.
	cmd := exec.Command("go", "test", "-c", "-vet=off", "-gcflags=-N -l -dwarf=false", "-ldflags=-s -w", "-overlay", path, "-o", s.binary, ".")
	cmd.Dir = s.dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%w\n%s", err, out)
	}
	return nil
}
