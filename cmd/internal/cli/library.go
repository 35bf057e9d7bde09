package cli

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
)

// maxFile bounds what is read of a file: a byte more than the loader takes, so that it can say so.
const maxFile = 1<<20 + 1

// names lists the library.
func (a *app) names() []string {
	var names []string
	for _, e := range a.Library() {
		names = append(names, e.Name)
	}
	return names
}

// open reads and checks one scenario; with systems only what concerns these.
func (a *app) open(t target, sets []string, systems ...string) (*scenarios.Scenario, scenarios.Problems, error) {
	var s *scenarios.Scenario
	var problems scenarios.Problems
	text, err := a.source(t)
	if err == nil {
		s, problems = a.Load(a.path(t), []byte(text), sets, systems)
	}

	if failed := err != nil || len(problems) > 0; failed && isClusterFile(t.file) {
		return nil, nil, refuseClusterFile(t.file)
	}
	if s != nil {
		s.OnDisk = t.file != ""
	}
	return s, problems, err
}

// path is the name of a scenario's file in messages and results.
func (a *app) path(t target) string {
	for _, e := range a.Library() {
		if t.file == "" && e.Name == t.name {
			return e.File
		}
	}
	return t.file
}

// source is the text of a scenario.
func (a *app) source(t target) (string, error) {
	for _, e := range a.Library() {
		if t.file == "" && e.Name == t.name {
			return string(e.Data), nil
		}
	}
	f, err := os.Open(t.file)
	if err != nil {
		if path, ok := errors.AsType[*fs.PathError](err); ok {
			err = i18n.Errorf("cannot read %s: %w", path.Path, i18n.FileError(path.Err))
		}
		if errors.Is(err, fs.ErrNotExist) {
			dir, name := filepath.Split(t.file)
			return "", usage("%w%s", err, didYouMean(name, yamlFilesIn(dir)))
		}
		return "", usage("%w", err)
	}
	defer f.Close()
	text, err := io.ReadAll(io.LimitReader(f, maxFile))
	if err != nil {
		return "", usage("%w", err)
	}
	return string(text), nil
}

// yamlFilesIn returns the names of the YAML files in a directory; "" is the current one.
func yamlFilesIn(dir string) (names []string) {
	entries, _ := os.ReadDir(filepath.Clean(dir)) // an unreadable directory has nothing to suggest
	for _, e := range entries {
		if !e.IsDir() && isFile(e.Name()) {
			names = append(names, e.Name())
		}
	}
	return names
}
