package session

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/serve"
)

// application is what uses the clusters of one session: a command and the workers.
type application struct {
	o         *Options
	servers   []*serve.Server
	ready     serve.Ready
	readyFile string
	env       []string  // for all its processes, besides the addresses
	output    io.Writer // of the workers

	failedStarts []i18n.Text // of the workers, once run has returned
}

// run calls test with the environment of the command, and supervises the workers until it returns. failure is that
// of the test.
func (app *application) run(ctx context.Context, test func(ctx context.Context, env []string) (failure, err error)) (failure, err error) {
	if len(app.o.Workers) == 0 {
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
	var supervisors []*supervisor
	output := &sharedOutput{to: app.output}
	errs := make([]error, len(app.o.Workers))
	for i, worker := range app.o.Workers {
		w := app.newSupervisor(worker, output)
		supervisors = append(supervisors, w)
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
	for _, w := range supervisors {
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
	return append(childEnvironment(ready, app.readyFile, app.o.Login), app.env...)
}

func (app *application) newSupervisor(w Worker, output *sharedOutput) *supervisor {
	own := app.ready
	for _, s := range app.servers {
		*map[string]*string{"kafka": &own.Kafka, "rabbitmq": &own.RabbitMQ, "rocketmq": &own.RocketMQ}[s.Model()] = s.BootstrapFor(w.Name)
	}
	return &supervisor{Worker: w, env: append(app.environment(own), "MQSIM_WORKER="+w.Name), servers: app.servers, output: output, lang: app.o.Lang}
}
