package mqsimtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
)

// errFailed is the cause of a test's context after FailNow or SkipNow.
var errFailed = errors.New("the test has ended")

// tb is the testing.TB of one execution of a test function. It keeps failures to itself, because exploration expects
// many executions to fail. Its methods may be called from any goroutine.
type tb struct {
	testing.TB // the caller's test, for Name, TempDir and the like
	ctx        context.Context
	cancel     context.CancelCauseFunc

	mu              sync.Mutex
	out             io.Writer // nil once the execution is over
	failed, skipped bool
	helpers         map[string]bool
	cleanups        []func()
}

func (t *tb) locked(f func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	f()
}

// log writes a message with the position of the first caller that is not a helper. The message of mqsimtest's own
// goroutines has none.
func (t *tb) log(message string) {
	var pcs [50]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(3, pcs[:])])
	position := ""
	t.locked(func() {
		for more := true; more && position == ""; {
			var f runtime.Frame
			f, more = frames.Next()
			if !t.helpers[f.Function] && !isInfrastructure(f.Function) {
				position = fmt.Sprintf("%s:%d: ", filepath.Base(f.File), f.Line)
			}
		}
	})
	_, _ = fmt.Fprintln(t, position+strings.ReplaceAll(strings.TrimSuffix(message, "\n"), "\n", "\n    "))
}

// isInfrastructure reports whether a function belongs to the Go runtime or to mqsim rather than to the test.
func isInfrastructure(function string) bool {
	for _, prefix := range []string{"runtime.", "sync.", "internal/", "testing.", "testing/", "time.",
		"github.com/mqsim/mqsim/mqsimtest.", "github.com/mqsim/mqsim/serve", "github.com/mqsim/mqsim/internal/"} {
		if strings.HasPrefix(function, prefix) {
			return true
		}
	}
	return false
}

// Write adds to the test's log. A goroutine that outlives the execution writes to nothing.
func (t *tb) Write(p []byte) (n int, err error) {
	n = len(p)
	t.locked(func() {
		if t.out != nil {
			n, err = t.out.Write(p)
		}
	})
	return n, err
}

func (t *tb) Helper() {
	var pc [1]uintptr
	runtime.Callers(2, pc[:])
	f, _ := runtime.CallersFrames(pc[:]).Next()
	t.locked(func() { t.helpers[f.Function] = true })
}

func (t *tb) exit() {
	t.cancel(errFailed)
	runtime.Goexit()
}

func (t *tb) Context() context.Context { return t.ctx }
func (t *tb) Output() io.Writer        { return t }
func (t *tb) Cleanup(f func())         { t.locked(func() { t.cleanups = append(t.cleanups, f) }) }
func (t *tb) Fail()                    { t.locked(func() { t.failed = true }) }
func (t *tb) FailNow()                 { t.Fail(); t.exit() }
func (t *tb) SkipNow()                 { t.locked(func() { t.skipped = true }); t.exit() }
func (t *tb) Failed() (failed bool)    { t.locked(func() { failed = t.failed }); return failed }
func (t *tb) Skipped() (skipped bool)  { t.locked(func() { skipped = t.skipped }); return skipped }

func (t *tb) Log(args ...any)                   { t.log(fmt.Sprintln(args...)) }
func (t *tb) Logf(format string, args ...any)   { t.log(fmt.Sprintf(format, args...)) }
func (t *tb) Error(args ...any)                 { t.log(fmt.Sprintln(args...)); t.Fail() }
func (t *tb) Errorf(format string, args ...any) { t.log(fmt.Sprintf(format, args...)); t.Fail() }
func (t *tb) Fatal(args ...any)                 { t.log(fmt.Sprintln(args...)); t.FailNow() }
func (t *tb) Fatalf(format string, args ...any) { t.log(fmt.Sprintf(format, args...)); t.FailNow() }
func (t *tb) Skip(args ...any)                  { t.log(fmt.Sprintln(args...)); t.SkipNow() }
func (t *tb) Skipf(format string, args ...any)  { t.log(fmt.Sprintf(format, args...)); t.SkipNow() }

// nextCleanup removes and returns the function that was registered last, or nil.
func (t *tb) nextCleanup() (f func()) {
	t.locked(func() {
		if n := len(t.cleanups); n > 0 {
			f, t.cleanups = t.cleanups[n-1], t.cleanups[:n-1]
		}
	})
	return f
}
