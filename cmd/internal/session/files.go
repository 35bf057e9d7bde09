package session

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/serve"
)

// files are the files that a session writes besides its report.
type files struct {
	ready   *outfile.File // --ready-file
	own     string        // the ready file by which 'mqsim fault' finds this process
	record  *outfile.File // --record
	partial *os.File      // holds the recording while the session runs, and survives kill -9
	keep    bool          // partial is all that is left of the session
	written []string      // ready files
}

// planFiles checks the outputs as all others are checked, and creates the partial recording.
func planFiles(plan *outfile.Plan, ready, record string) (f *files, err error) {
	f = &files{}
	if ready != "" {
		if f.ready, err = plan.File("--ready-file", ready, "ready file"); err != nil {
			return nil, err
		}
		f.ready.Private = true // it holds the token
	}
	if record == "" {
		return f, nil
	}
	if f.record, err = plan.File("--record", record, outfile.Recording); err != nil {
		return nil, err
	}
	f.record.Private = true // it holds the messages
	if !isStream(record) {
		ext := filepath.Ext(record)
		f.partial, err = os.OpenFile(strings.TrimSuffix(record, ext)+".incomplete"+ext, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if errors.Is(err, os.ErrExist) { // an earlier session has left it
			f.partial, err = os.CreateTemp(filepath.Dir(record), strings.TrimSuffix(filepath.Base(record), ext)+".incomplete-*"+ext)
		}
	}
	if f.partial == nil {
		f.partial, err = os.CreateTemp("", "mqsim-recording-*")
	}
	return f, err
}

// isStream reports whether a name is that of a pipe, a device or a standard stream.
func isStream(name string) bool {
	info, err := os.Stat(name)
	return name == "-" || strings.HasPrefix(name, "/dev/") || (err == nil && !info.Mode().IsRegular())
}

// announce writes the ready files.
func (f *files) announce(ready serve.Ready) error {
	dir := servedDir()
	if dir == "" || os.MkdirAll(dir, 0o700) != nil {
		dir = os.TempDir()
	}
	if own := filepath.Join(dir, fmt.Sprintf("served-%d.json", ready.PID)); ready.Write(own) == nil {
		f.own, f.written = own, append(f.written, own)
	}
	if f.ready == nil {
		return nil
	}
	if isStream(f.ready.Name()) {
		text, err := json.Marshal(ready)
		return cmp.Or(err, f.ready.Put(append(text, '\n')))
	}
	text, err := json.MarshalIndent(ready, "", "  ")
	if err := cmp.Or(err, f.ready.Put(append(text, '\n'))); err != nil {
		return i18n.Errorf("writing %s: %w", f.ready, err)
	}
	path, err := filepath.EvalSymlinks(f.ready.Name())
	f.written = append(f.written, path)
	return err
}

// saveRecording replaces the file of --record by the whole recording. If that fails, the old file stays.
func (f *files) saveRecording(s *serve.Server) error {
	if f.record == nil {
		return nil
	}
	recording, err := s.Recording()
	if err == nil {
		_, err = io.Copy(f.record, recording)
		err = cmp.Or(err, f.record.Close(err == nil), recording.Close())
	}
	f.keep = err != nil
	if f.keep {
		return i18n.Errorf("--record %s: %w; the partial recording is in %s", f.record.Name(), err, f.partial.Name())
	}
	return nil
}

// cleanUp removes the ready files of this process and the partial recording.
func (f *files) cleanUp() {
	for _, path := range f.written {
		if r, err := serve.ReadReady(path); err == nil && r.PID == os.Getpid() {
			_ = os.Remove(path) // 'mqsim fault' copes with a stale one
		}
	}
	if f.partial != nil {
		_ = f.partial.Close()
		if !f.keep { // every write has been checked
			_ = os.Remove(f.partial.Name())
		}
	}
}
