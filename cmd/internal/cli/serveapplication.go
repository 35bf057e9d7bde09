package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/serve"
)

// registerApplicationFlags adds the flags that describe the application.
func (o *serveOptions) registerApplicationFlags(a *app, fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.workers, "worker", nil, a.say("run the shell command `'NAME: COMMAND'` as a process that faults can kill, stop and pause (repeatable)"))
	fs.StringSliceVar(&o.allowLoss, "allow-loss", nil, a.say(allowLossHelp))
}

func (o *serveOptions) checkApplicationFlags() (err error) {
	for i, arg := range o.workers {
		if _, command := o.worker(i); command == "" {
			err = errors.Join(err, usage("--worker %q: expected 'NAME: COMMAND' or a command", arg))
		}
	}
	if slices.Contains(o.allowLoss, "") {
		err = errors.Join(err, usage("--allow-loss: the name of a topic or queue is empty"))
	}
	return err
}

// namedWorker is a line of a Procfile. The space after the colon tells it from a Windows path.
var namedWorker = lazyregexp.New(`(?s)^([^\s:]+):(\s.*)?$`)

// worker returns the name and the command of the i-th --worker.
func (o *serveOptions) worker(i int) (name, command string) {
	if m := namedWorker.FindStringSubmatch(o.workers[i]); m != nil {
		return m[1], strings.TrimSpace(m[2])
	}
	return fmt.Sprint("worker-", i+1), strings.TrimSpace(o.workers[i])
}

func (o *serveOptions) workerNames() (names []string) {
	for i := range o.workers {
		name, _ := o.worker(i)
		names = append(names, name)
	}
	return names
}

// application is what uses the clusters of one session: a command and the workers.
type application struct {
	o         *serveOptions
	servers   []*serve.Server
	ready     serve.Ready
	readyFile string
	env       []string  // for all its processes, besides the addresses
	output    io.Writer // of the workers
	lang      string

	failedStarts []i18n.Text // of the workers, once run has returned
}

// run calls test with the environment of the command, and supervises the workers until it returns. failure is that
// of the test.
func (app *application) run(ctx context.Context, test func(ctx context.Context, env []string) (failure, err error)) (failure, err error) {
	if len(app.o.workers) == 0 {
		return test(ctx, app.environment(app.ready))
	}
	dir, err := os.MkdirTemp("", "mqsim-application-*")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // it is temporary, and its content is the application's
	app.env = append(app.env, "MQSIM_TMPDIR="+dir)

	testing, abort := context.WithCancel(ctx)
	defer abort()
	supervising, shutDown := context.WithCancel(context.WithoutCancel(ctx)) // the workers outlive an interrupted command
	defer shutDown()
	var running sync.WaitGroup
	var workers []*worker
	output, errs := &sharedOutput{to: app.output}, make([]error, len(app.o.workers))
	for i := range app.o.workers {
		w := app.newWorker(i, output)
		workers = append(workers, w)
		running.Go(func() {
			errs[i] = w.supervise(supervising)
			if errs[i] != nil {
				abort()
			}
		})
	}
	failure, err = test(testing, app.environment(app.ready))
	for _, s := range app.servers {
		s.Conclude()
	}
	shutDown()
	running.Wait()
	for _, w := range workers {
		if problem := w.failedStart(); !problem.IsZero() {
			app.failedStarts = append(app.failedStarts, problem)
			if failure == nil || exit.Code(failure) == exit.Interrupted {
				w.note(problem)
			}
		}
	}
	return failure, errors.Join(err, errors.Join(errs...))
}

// blame puts the workers that could not start before a failure that has a message.
func (app *application) blame(failure error) error {
	if e, ok := errors.AsType[*exit.Error](failure); ok && e.Err != nil && e.Code != exit.Interrupted {
		for _, problem := range app.failedStarts {
			failure = exit.Errorf(e.Code, "%s; then %w", problem, failure)
		}
	}
	return failure
}

func (app *application) environment(ready serve.Ready) []string {
	return append(childEnvironment(ready, app.readyFile, app.o.users), app.env...)
}

func (app *application) newWorker(i int, output *sharedOutput) *worker {
	name, command := app.o.worker(i)
	own := app.ready
	for _, s := range app.servers {
		*map[string]*string{"kafka": &own.Kafka, "rabbitmq": &own.RabbitMQ, "rocketmq": &own.RocketMQ}[s.Model()] = s.BootstrapFor(name)
	}
	return &worker{name: name, command: command, env: append(app.environment(own), "MQSIM_WORKER="+name), servers: app.servers, output: output, lang: app.lang}
}
