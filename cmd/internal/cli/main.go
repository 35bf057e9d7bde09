// Package cli is the command line of mqsim, a file for each subcommand. It parses arguments and prints; everything
// else is below it.
package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// Main runs the command line of this process and ends it.
func Main() { runProcess(processIO()) }

func runProcess(outside streams) {
	tuneHeap(os.Args[1:], outside.memory.usable())
	runner.LimitMemory(outside.memory.forRuns())
	signal.Ignore(syscall.SIGPIPE) // see standardOutput
	os.Exit(run(realEngine{}, os.Args[1:], outside))
}

// Exit codes. Before anything runs only codeUsage and codeNothing are possible; afterwards an INVALID
// run outranks a failed expectation, because it says nothing about expectations.
const (
	codeOK          = 0
	codeFail        = 1 // an expectation failed or a violation was found
	codeUsage       = 2 // the command line or a scenario is wrong
	codeInvalid     = 3 // a run is INVALID, or an internal error
	codeNothing     = 4 // nothing was selected
	codeInterrupted = 130
)

// exitError ends the program with a code; without an error nothing more is printed.
type exitError struct {
	code int
	err  error
}

func (e *exitError) Error() string {
	if e.err == nil {
		return fmt.Sprintf("exit code %d", e.code)
	}
	return e.err.Error()
}

func (e *exitError) Unwrap() error { return e.err }

// usage makes an error of the command line or of a scenario.
func usage(format i18n.Msg, args ...any) error {
	return &exitError{codeUsage, i18n.Errorf(format, args...)}
}

// run is main without the process: it gives the exit code.
func run(e engine, args []string, streams streams) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	out := &standardOutput{Writer: streams.out}
	streams.out = out
	a := &app{engine: e, streams: streams, words: args}
	a.lang.value, a.errLang = streams.languages(args)
	defer context.AfterFunc(ctx, func() {
		stop() // a second signal ends anything at once
		if !a.orderly.Load() {
			a.log("mqsim: interrupted")
			os.Exit(codeInterrupted)
		}
	})()
	root := newRoot(a)
	root.SetArgs(args)
	err := root.ExecuteContext(ctx)
	if code := exitCode(err); code == codeOK || code == codeFail {
		err = cmp.Or(out.err, err)
	}
	code := exitCode(err)
	switch exit, ok := errors.AsType[*exitError](err); {
	case err == nil, ok && exit.err == nil:
	case code == codeInterrupted:
		a.log("mqsim: interrupted")
	default:
		_, _ = fmt.Fprintln(streams.err, "mqsim: "+result.PlainLines(i18n.ErrorText(err).In(a.errLang)))
	}
	return code
}

// exitCode maps an error of a command to the code of the process.
func exitCode(err error) int {
	if err == nil {
		return codeOK
	}
	if errors.Is(err, context.Canceled) {
		return codeInterrupted
	}
	if exit, ok := errors.AsType[*exitError](err); ok {
		return exit.code
	}
	if _, ok := errors.AsType[*runner.InputError](err); ok {
		return codeUsage
	}
	return codeInvalid
}
