// Package bug turns a panic into an error, so that a bug in one piece of work does not end the others.
package bug

import (
	"runtime/debug"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// Catch calls f, and returns an error if it panics. The first line of the error says what happened, and the others are the stack.
func Catch(f func()) (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = i18n.Errorf("internal error (please report it): %v\n%s", value, debug.Stack())
		}
	}()
	f()
	return nil
}
