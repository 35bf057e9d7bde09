// Package learnstate keeps a learner's state in the file that mqsim learn and mqsim play share.
package learnstate

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"syscall"

	"github.com/gofrs/flock"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/textfile"
	"github.com/mqsim/mqsim/internal/study/practice"
)

// format is the version of the file. New keys do not change it.
const format = 1

// content is the JSON of the file.
type content struct {
	Format int `json:"format"`
	practice.State
}

// Store applies changes to the file. It keeps no copy of it, so it sees what other processes write, and that the user has deleted it.
// It is safe for concurrent use. The zero Store has no file, and keeps the state in memory.
type Store struct {
	locate func() (string, error)
	warn   func(i18n.Text)

	mu      sync.Mutex
	unsaved []func(*practice.State) // the changes that the file lacks
	problem i18n.Text               // why the last attempt to use the file failed
}

// Open returns the store of the user whose environment env reads. It calls warn when a new problem keeps it from saving.
func Open(env func(string) string, warn func(i18n.Text)) *Store {
	return &Store{locate: func() (string, error) { return locate(env) }, warn: warn}
}

// locate returns the path of the file, in the directory where this system's programs keep their state.
func locate(env func(string) string) (string, error) {
	dir := env("XDG_STATE_HOME")
	home := env("HOME")
	switch {
	case filepath.IsAbs(dir):
	case runtime.GOOS == "windows":
		dir = env("LocalAppData")
	case home == "":
		dir = ""
	case runtime.GOOS == "darwin":
		dir = filepath.Join(home, "Library", "Application Support")
	default:
		dir = filepath.Join(home, ".local", "state")
	}
	if dir == "" {
		return "", i18n.Errorf("there is no home directory; set XDG_STATE_HOME to the absolute path of a directory")
	}
	return filepath.Join(dir, "mqsim", "learn.json"), nil
}

// Update applies changes, if there are any, and returns the present state.
//
// If the file cannot be read or written, it stays as it is, and problem says why. The state then still has the changes,
// and each later call tries again to save them. So a change may run more than once, and must have no other effect.
func (s *Store) Update(changes ...func(*practice.State)) (state practice.State, problem i18n.Text) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unsaved = append(s.unsaved, changes...)
	if s.locate == nil {
		return s.withUnsaved(practice.State{}), problem
	}

	state, err := s.save()
	if err == nil {
		s.unsaved = nil
	} else {
		problem = i18n.Textf("Progress is not saved: %v", err)
	}
	if err != nil && problem != s.problem {
		s.warn(problem)
	}
	s.problem = problem
	return state, problem
}

// save adds the unsaved changes to the file. If it fails, it still returns them on top of what it could read.
func (s *Store) save() (practice.State, error) {
	path, err := s.locate()
	if err != nil {
		return s.withUnsaved(practice.State{}), err
	}
	if len(s.unsaved) == 0 {
		return read(path) // a write replaces the file at once, so a read needs no lock
	}

	unlock, lockErr := lock(path)
	defer unlock()
	state, readErr := read(path)
	state = s.withUnsaved(state)
	if readErr != nil {
		return state, readErr
	}
	if lockErr != nil {
		return state, lockErr
	}
	return state, write(path, state)
}

func (s *Store) withUnsaved(state practice.State) practice.State {
	for _, change := range s.unsaved {
		change(&state)
	}
	return state
}

// lock waits until no other process is changing the file. The caller may call unlock after an error, too.
func lock(path string) (unlock func(), err error) {
	l := flock.New(path + ".lock")
	if err = os.MkdirAll(filepath.Dir(path), 0o755); err == nil {
		err = l.Lock()
	}
	if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) { // some file systems have no locks
		err = nil
	}
	return func() { _ = l.Unlock() }, err
}

// read returns the state in a file. A missing file is an empty state.
func read(path string) (practice.State, error) {
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return practice.State{}, nil
	}
	if err != nil {
		return practice.State{}, err
	}
	var c content
	if json.Unmarshal(textfile.Decode(data), &c) != nil || c.Format != format || c.Known == nil {
		return practice.State{}, i18n.Errorf("%s is damaged, or a newer mqsim wrote it; repair or remove the file", path)
	}
	return c.State, nil
}

func write(path string, state practice.State) error {
	if state.Known == nil {
		state.Known = map[string]bool{} // a file without it counts as damaged
	}
	text, err := json.MarshalIndent(content{format, state}, "", "  ")
	if err != nil {
		return err
	}
	plan := outfile.Plan{Force: true} // read has recognised the file
	file, err := plan.File("", path, "")
	if err != nil {
		return err
	}
	return file.Put(append(text, '\n'))
}
