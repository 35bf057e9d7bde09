// Package cli is the command line of mqsim, a file for each subcommand. It parses arguments and prints; everything
// else is below it.
//
// It may import the other commands, and every package outside cmd.
package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

// Main runs the command line of this process and ends it.
func Main() { runProcess(processIO()) }

func runProcess(outside streams) {
	tuneHeap(os.Args[1:], outside.machine.Heap())
	runner.LimitMemory(outside.machine.ForRuns())
	signal.Ignore(syscall.SIGPIPE) // see standardOutput
	os.Exit(run(realEngine{}, os.Args[1:], outside))
}

// usage makes an error of the command line or of a scenario.
func usage(format i18n.Msg, args ...any) error {
	return exit.Errorf(exit.Usage, format, args...)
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
			os.Exit(exit.Interrupted)
		}
	})()
	root := newRoot(a)
	root.SetArgs(args)
	err := root.ExecuteContext(ctx)
	if code := exit.Code(err); code == exit.OK || code == exit.Fail {
		err = cmp.Or(out.err, err)
	}
	code := exit.Code(err)
	switch failure, ok := errors.AsType[*exit.Error](err); {
	case err == nil, ok && failure.Err == nil:
	case code == exit.Interrupted:
		a.log("mqsim: interrupted")
	default:
		_, _ = fmt.Fprintln(streams.err, "mqsim: "+result.PlainLines(i18n.ErrorText(err).In(a.errLang)))
	}
	return code
}
