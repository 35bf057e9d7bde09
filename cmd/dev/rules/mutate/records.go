package main

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

const (
	home      = "cmd/dev/rules/mutate"
	scopeFile = home + "/scope.yaml"
	page      = home + "/README.md"
	// open is the reason of a survivor that may change behaviour, and has no test yet.
	open = "open"
)

// A scope says what is mutated in one package, and which of its tests count.
type scope struct {
	Package string
	Files   []string
	Except  []string // functions of these files that are left alone
	Tests   string   // as for go test -run; all by default
	Skip    string   // as for go test -skip
}

func readScopes(root string) ([]scope, error) {
	text, err := os.ReadFile(filepath.Join(root, scopeFile))
	if err != nil {
		return nil, err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	var scopes []scope
	err = decoder.Decode(&scopes)
	return scopes, err
}

// file returns the path of the package's file in a folder.
func (s scope) file(root, folder string) string {
	return filepath.Join(root, folder, strings.ReplaceAll(strings.TrimPrefix(s.Package, "models/"), "/", "-")+".txt")
}

// readLines returns the lines of a file that are neither empty nor comments. A missing file has none.
func readLines(path string) ([]string, error) {
	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || line[0] == '#' }), nil
}

// readReasons returns why each listed mutant survives, by key. The file has reasons, each followed by indented keys.
func readReasons(path string) (map[string]string, error) {
	lines, err := readLines(path)
	reasons, reason := map[string]string{}, ""
	for _, line := range lines {
		key, indented := strings.CutPrefix(line, "\t")
		switch {
		case !indented:
			reason = line
		case reason == "" || reasons[key] != "":
			return nil, fmt.Errorf("%s: %q needs exactly one reason", path, key)
		default:
			reasons[key] = reason
		}
	}
	return reasons, err
}

// recordOpen adds some mutants to a file of reasons, as open.
func recordOpen(path string, keys []string) error {
	if len(keys) == 0 {
		return nil
	}

	text, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	text = fmt.Appendf(text, "\n%s\n\t%s\n", open, strings.Join(keys, "\n\t"))
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, text, 0o644))
}

// readCatches returns the test that caught each mutant, by id. A line of the file has a test and ids.
func readCatches(path string) (map[string]string, error) {
	lines, err := readLines(path)
	catches := map[string]string{}
	for _, line := range lines {
		name, ids, _ := strings.Cut(line, " ")
		for _, id := range strings.Fields(ids) {
			catches[id] = name
		}
	}
	return catches, err
}

func writeCatches(path string, catches map[string]string) error {
	byTest := map[string][]string{}
	for _, id := range slices.Sorted(maps.Keys(catches)) {
		byTest[catches[id]] = append(byTest[catches[id]], id)
	}
	text := "# Written by make mutants: each test, and the ids of the mutants that it caught.\n"
	for _, name := range slices.Sorted(maps.Keys(byTest)) {
		text += name + " " + strings.Join(byTest[name], " ") + "\n"
	}
	return errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(text), 0o644))
}

// A score counts the mutants of a package.
type score struct{ caught, equivalent, open int }

func readScore(root string, sc scope) (score, error) {
	catches, err := readCatches(sc.file(root, home+"/caught"))
	if err != nil {
		return score{}, err
	}
	reasons, err := readReasons(sc.file(root, home+"/reasons"))
	s := score{caught: len(catches)}
	for _, reason := range reasons {
		if reason == open {
			s.open++
		} else {
			s.equivalent++
		}
	}
	return s, err
}

// row rounds the share down, so that 100 % means all.
func (s score) row(name string) string {
	return fmt.Sprintf("| %s | %d | %d | %d | %d | %d %% |\n", name, s.caught+s.equivalent+s.open, s.equivalent, s.caught, s.open,
		100*s.caught/max(s.caught+s.open, 1))
}

const tableHead = "| package | mutants | equivalent | caught | open | score |\n|---|--:|--:|--:|--:|--:|\n"

var scoreTable = regexp.MustCompile(regexp.QuoteMeta(tableHead) + `(\|.*\n)*`)

// scoredPage returns the README with the scores that the records give.
func scoredPage(root string, scopes []scope) ([]byte, error) {
	table, all := tableHead, score{}
	for _, sc := range scopes {
		s, err := readScore(root, sc)
		if err != nil {
			return nil, err
		}
		table += s.row("`" + sc.Package + "`")
		all = score{all.caught + s.caught, all.equivalent + s.equivalent, all.open + s.open}
	}
	text, err := os.ReadFile(filepath.Join(root, page))
	return scoreTable.ReplaceAllLiteral(text, []byte(table+all.row("all"))), err
}
