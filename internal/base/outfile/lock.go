package outfile

import (
	"os"
	"runtime"

	"github.com/gofrs/flock"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// ErrBusy says that another process writes to a place.
var ErrBusy = i18n.Errorf("another process is writing to it; wait for it to finish, or choose another path")

// Lock keeps other processes of mqsim from writing to a file or a directory. The system ends it with the process, however that
// ends.
func Lock(path string) (unlock func(), err error) {
	flags := os.O_RDWR | os.O_CREATE
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		flags = os.O_RDONLY
	} else if runtime.GOOS == "windows" { // there a lock keeps others from reading, too
		path += ".lock"
		defer func() {
			if release := unlock; release != nil {
				unlock = func() { release(); _ = os.Remove(path) }
			}
		}()
	}
	l := flock.New(path, flock.SetFlag(flags), flock.SetPermissions(0o644))
	if locked, err := l.TryLock(); err == nil && !locked {
		return nil, ErrBusy
	} // where the file system knows no locks there is none
	return func() { _ = l.Unlock() }, nil
}
