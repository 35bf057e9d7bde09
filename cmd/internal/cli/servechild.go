package cli

import (
	"context"
	"errors"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/proctree"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/serve"
)

// childEnvironment returns the variables by which the command of 'mqsim serve -- COMMAND' finds the clusters.
func childEnvironment(ready serve.Ready, readyFile string, users []string) []string {
	env := []string{readyVariable + "=" + readyFile}
	if ready.Kafka != "" {
		env = append(env, "KAFKA_BOOTSTRAP_SERVERS="+ready.Kafka)
	}
	if first, _, _ := strings.Cut(ready.RabbitMQ, ","); first != "" {
		u := url.URL{Scheme: "amqp", User: url.UserPassword("guest", "guest"), Host: first} // with a slash, Java's client asks for the virtual host ""
		if ready.CA != "" {
			u.Scheme = "amqps"
		}
		if len(users) > 0 {
			name, password, _ := strings.Cut(users[0], ":")
			u.User = url.UserPassword(name, password)
		}
		env = append(env, "AMQP_URL="+u.String(), "RABBITMQ_ADDRESSES="+ready.RabbitMQ)
	}
	if ready.CA != "" {
		env = append(env, "MQSIM_CA_FILE="+ready.CA)
	}
	if ready.RocketMQ != "" {
		env = append(env, "NAMESRV_ADDR="+ready.RocketMQ)
	}
	return env
}

// runChild runs a command on mqsim's own streams until it exits. failure is nil if it succeeds.
func (a *app) runChild(ctx context.Context, command, env []string) (failure, err error) {
	child := childCommand(ctx, command, env)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, a.out, a.err
	if out, ok := a.out.(*standardOutput); ok {
		child.Stdout = out.Writer // the file itself, so that the command can detect a terminal
	}
	return awaitChild(ctx, child)
}

// childCommand returns a command that receives SIGTERM when ctx ends.
func childCommand(ctx context.Context, command, env []string) *exec.Cmd {
	child := exec.CommandContext(ctx, command[0], command[1:]...)
	child.Env = append(os.Environ(), env...)
	child.WaitDelay = 10 * time.Second
	child.Cancel = func() error {
		if child.Process.Signal(syscall.SIGTERM) != nil { // Windows has no such signal
			return child.Process.Kill()
		}
		return nil
	}
	return child
}

// awaitChild starts a command and waits for it. failure is nil if it succeeds.
func awaitChild(ctx context.Context, child *exec.Cmd) (failure, err error) {
	if err := child.Start(); err != nil {
		return nil, usage("cannot run %s: %w", child.Args[0], err)
	}
	if untie, err := proctree.Tie(child.Process.Pid); err == nil { // without that, only a kill of mqsim leaves the command behind
		defer untie()
	}
	ended, failed := errors.AsType[*exec.ExitError](child.Wait())
	switch {
	case ctx.Err() != nil:
		return &exit.Error{Code: exit.Interrupted, Err: ctx.Err()}, nil
	case !failed:
		return nil, nil
	}
	code := ended.ExitCode()
	if status, ok := ended.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		code = 128 + int(status.Signal()) // as shells report it
	}
	return exit.Errorf(code, "%s failed: %v", child.Args[0], ended), nil
}

// commandOutcome is the outcome of a session whose command has succeeded. The report has a result for each server.
func commandOutcome(f *result.File, servers []*serve.Server, connected bool) error {
	if f.Worst() == result.Invalid {
		return exit.ForResults(f)
	}
	for i, s := range servers {
		if loss := describeLoss(s, f.Results[i]); !loss.IsZero() {
			return exit.Errorf(exit.Fail, "%s; if that is intended, pass --allow-loss NAME", loss)
		}
	}
	if err := exit.ForResults(f); err != nil {
		return err
	}
	if !connected {
		return exit.Errorf(exit.Nothing, "nothing was tested: no client connected to the cluster")
	}
	return nil
}

// describeLoss says which acknowledged messages the subscribers of a session will never get. The text is zero if there are none.
func describeLoss(s *serve.Server, r *result.Result) i18n.Text {
	switch missing := s.Missing(r); {
	case len(missing) > 0 && len(missing[0].Partitions) > 0:
		return i18n.Textf("acknowledged messages were lost or skipped in %s", i18n.Names(missing[0].Partitions))
	case len(missing) > 0:
		return i18n.T("acknowledged messages were lost or skipped")
	case len(r.Missed) > 0:
		return r.Missed[0].Text
	}
	return i18n.Text{}
}
