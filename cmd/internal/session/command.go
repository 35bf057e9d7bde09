package session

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
	"github.com/mqsim/mqsim/internal/base/proctree"
	"github.com/mqsim/mqsim/serve"
)

// childEnvironment returns the variables by which the command of 'mqsim serve -- COMMAND' finds the clusters.
func childEnvironment(ready serve.Ready, readyFile string, login string) []string {
	env := []string{ReadyVariable + "=" + readyFile}
	if ready.Kafka != "" {
		env = append(env, "KAFKA_BOOTSTRAP_SERVERS="+ready.Kafka)
	}
	if first, _, _ := strings.Cut(ready.RabbitMQ, ","); first != "" {
		u := url.URL{Scheme: "amqp", User: url.UserPassword("guest", "guest"), Host: first} // with a slash, Java's client asks for the virtual host ""
		if ready.CA != "" {
			u.Scheme = "amqps"
		}
		if login != "" {
			name, password, _ := strings.Cut(login, ":")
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

// runChild runs the command on mqsim's own streams until it exits. failure is nil if it succeeds.
func runChild(ctx context.Context, o *Options, env []string) (failure, err error) {
	child := childCommand(ctx, o.Command, env)
	child.Stdin = o.Stdin
	child.Stdout = o.Stdout
	child.Stderr = o.Stderr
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
		return nil, exit.Errorf(exit.Usage, "cannot run %s: %w", child.Args[0], err)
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
