package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"time"

	"github.com/gofrs/flock"

	"github.com/mqsim/mqsim/internal/study"
)

// learnedFormat is the version of the file of a learner's progress.
const learnedFormat = 1

// learned is that file.
type learned struct {
	Format int `json:"format"`
	study.Progress
}

// today returns the learner's date, as study.Progress writes it.
func today() string { return time.Now().Format(time.DateOnly) }

// unknownFirst puts the cards that are known after the others.
func (l *learned) unknownFirst(cards []study.QuizItem) []study.QuizItem {
	var unknown, known []study.QuizItem
	for _, c := range cards {
		if l.Known[c.ID] {
			known = append(known, c)
		} else {
			unknown = append(unknown, c)
		}
	}
	return append(unknown, known...)
}

// statePath is where the user's programs keep such files on this system; "" if that is unknown.
func (s streams) statePath() string {
	dir := s.env("XDG_STATE_HOME")
	home := s.env("HOME")
	switch {
	case filepath.IsAbs(dir):
	case runtime.GOOS == "windows":
		dir = s.env("LocalAppData")
	case home == "":
		return ""
	case runtime.GOOS == "darwin":
		dir = filepath.Join(home, "Library", "Application Support")
	default:
		dir = filepath.Join(home, ".local", "state")
	}
	if dir == "" {
		return ""
	}
	return filepath.Join(dir, "mqsim", "learn.json")
}

// errStateFormat says that a file of progress is damaged or was written by a newer version.
var errStateFormat = errors.New("unknown format")

// readState reads the progress. A missing file is an empty state.
func readState(path string) (learned, error) {
	state := learned{Format: learnedFormat, Progress: study.Progress{Known: map[string]bool{}}}
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return state, nil
	}
	var read learned
	if err != nil || json.Unmarshal(b, &read) != nil || read.Format != learnedFormat || read.Known == nil {
		return state, errStateFormat
	}
	return read, nil
}

// openState loads the progress. A file that it cannot read is left alone, and nothing is saved.
func (l *lesson) openState() {
	var err error
	l.file = l.statePath()
	if l.state, err = readState(l.file); err != nil {
		l.stopSaving(err)
	}
}

// remember records whether a card was known. If saving fails, the lesson continues without it.
func (l *lesson) remember(id string, known bool) {
	if l.in == nil {
		return
	}
	l.state.Record(id, known, today())
	if l.file == "" {
		return
	}
	if err := saveAnswer(l.file, id, known); err != nil {
		l.stopSaving(err)
	}
}

func (l *lesson) stopSaving(err error) {
	text := l.say("progress is not saved: %v", err)
	if errors.Is(err, errStateFormat) {
		text = l.say("%s: incompatible with this version; progress is not saved until you remove the file", l.file)
	}
	_, _ = fmt.Fprintln(l.err, "mqsim:", text)
	l.file = ""
}

// saveAnswer adds one answer to the file. It rereads the file under a lock, so concurrent lessons keep each other's answers.
func saveAnswer(path, id string, known bool) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	if lock := flock.New(path + ".lock"); lock.Lock() == nil { // some file systems have no locks
		defer func() { _ = lock.Unlock() }()
	}
	state, err := readState(path)
	if err != nil {
		return err
	}
	state.Record(id, known, today())
	b, err := json.MarshalIndent(state, "", "  ")
	if err != nil {
		return err
	}
	if err := os.WriteFile(path+".new", append(b, '\n'), 0o644); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}
