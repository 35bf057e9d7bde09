// Package exit has the exit codes of mqsim, and the error that carries one from where it is decided to the end of the process.
//
// It may import only the packages outside cmd.
package exit

import (
	"context"
	"errors"
	"fmt"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// Exit codes. Before anything runs only Usage and Nothing are possible; afterwards an INVALID
// run outranks a failed expectation, because it says nothing about expectations.
const (
	OK          = 0
	Fail        = 1 // an expectation failed or a violation was found
	Usage       = 2 // the command line or a scenario is wrong
	Invalid     = 3 // a run is INVALID, or an internal error
	Nothing     = 4 // nothing was selected
	Interrupted = 130
)

// Error ends the program with a code. Without Err nothing more is printed.
type Error struct {
	Code int
	Err  error
}

func (e *Error) Error() string {
	if e.Err == nil {
		return fmt.Sprintf("exit code %d", e.Code)
	}
	return e.Err.Error()
}

func (e *Error) Unwrap() error { return e.Err }

// Errorf returns an Error with a translated message.
func Errorf(code int, format i18n.Msg, args ...any) error {
	return &Error{Code: code, Err: i18n.Errorf(format, args...)}
}

// Code maps an error of a command to the code of the process.
func Code(err error) int {
	if err == nil {
		return OK
	}
	if errors.Is(err, context.Canceled) {
		return Interrupted
	}
	if e, ok := errors.AsType[*Error](err); ok {
		return e.Code
	}
	if _, ok := errors.AsType[*runner.InputError](err); ok {
		return Usage
	}
	return Invalid
}

// ForResults returns the Error that the verdicts of a file ask for, or nil.
func ForResults(f *result.File) error {
	if len(f.Results) == 0 {
		return Errorf(Nothing, "nothing was selected")
	}
	return ForVerdict(f.Worst())
}

// ForVerdict returns the Error that a verdict asks for, or nil.
func ForVerdict(v result.Verdict) error {
	switch v {
	case result.Invalid:
		return &Error{Code: Invalid}
	case result.Fail:
		return &Error{Code: Fail}
	}
	return nil
}
