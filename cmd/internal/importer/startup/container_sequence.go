package startup

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
)

// This file checks the order of a start script. The evaluation takes every program to succeed and to return, which
// depends on what has run before it.

// sequence returns the calls of the container's own command; nil if a program that was not read may start or stop the server.
func (s serverCheck) sequence() []*shell.Call {
	calls := slices.DeleteFunc(s.OwnCalls(), func(c *shell.Call) bool { return c.Hook })
	if s.Machine.Installed || s.Trace.Incomplete() || strings.Contains(shell.Joined(s.CommandLine())+s.r.images.ScriptsOf(s.Container), "supervisord") ||
		slices.ContainsFunc(calls, func(c *shell.Call) bool { return c.Name == "service" || c.Name == "systemctl" }) {
		return nil
	}
	return calls
}

// checkBeforeStart warns of the first command that precedes the server and cannot succeed or return.
func (s serverCheck) checkBeforeStart() {
	calls := s.sequence()
	for _, c := range calls[:max(0, slices.IndexFunc(calls, shell.Starts))] {
		host := source.FirstOr(c.Operands("-w", "-c", "-W", "-i", "-q"), "")
		switch {
		case c.Background || c.Conditional:
			continue
		case c.NeverReturns():
			s.r.suspect(s.Machine, source.Item{Name: c.Name, At: c.At}, "this command never returns, so the server does not start; it is simulated as running")
		case c.ControlsOwnNode() && (c.Awaited || !c.Has("status")):
			s.r.Log.Assume(s.Machine.Model, c.At, c.Name, "this command needs the server, which starts only after it; it is simulated as if it succeeded")
		case c.Awaited && slices.Contains([]string{"nc", "ping", "nslookup"}, c.Name) && s.Machine.Isolated() && deployment.HostLabel.MatchString(host) &&
			!deployment.Loopback(host) && !source.Digits.MatchString(host) && s.Network.Extra[host] == "" && !s.Network.Project.Resolves(host):
			s.r.Log.Assume(s.Machine.Model, c.At, c.Name, "the script waits for %s, and no service has that name; the wait is assumed to end", host)
		default:
			continue
		}
		return
	}
}

// checkAfterStart warns of a RabbitMQ node that is started twice, is used before it has booted, or is left stopped.
func (s serverCheck) checkAfterStart() {
	var running, stopped *shell.Call
	calls := s.sequence()
	for i, c := range calls {
		switch {
		case c.Behind != nil:
		case c.Name == "rabbitmq-server" && running != nil && !c.Conditional && slices.Equal(c.Env, running.Env):
			s.reportSecondStart(stopped, calls, i, c)
			return
		case c.Name == "rabbitmq-server":
			stopped = nil
			if !c.Conditional {
				running = c
			}
		case followsAtOnce(running, calls, i, c):
			s.r.Log.Assume(s.Machine.Model, c.At, c.Name, "nothing waits for the node to boot, so this command can fail; it is simulated as if it succeeded")
			if c.Has("stop_app") {
				stopped = c
			}
		case endsNode(c):
			running, stopped = nil, nil
		case c.Has("start_app") || c.Has("join_cluster"): // see checkJoinCommand
			stopped = nil
		case c.ControlsOwnNode() && c.Has("stop_app") && !c.Conditional && running != nil:
			stopped = c
		}
	}
	if stopped != nil {
		s.r.suspect(s.Machine, source.Item{Name: "stop_app", At: stopped.At},
			"no rabbitmqctl start_app follows, so the node stays stopped; it is simulated as running")
	}
}

// reportSecondStart reports the call at index i, which starts a node that is running.
func (s serverCheck) reportSecondStart(stopped *shell.Call, calls []*shell.Call, i int, c *shell.Call) {
	if stopped == nil && s.survives(c, calls[i+1:]) {
		s.r.Log.Warn(c.At, c.Name, "the node is already running, so this second start has no effect")
	} else {
		s.r.suspect(s.Machine, source.Item{Name: c.Name, At: c.At},
			"the node is already running, so this second start fails, which can stop the container; the node is simulated as running")
	}
}

// followsAtOnce says that the call at index i needs the node that the call before it has only just started.
func followsAtOnce(running *shell.Call, calls []*shell.Call, i int, c *shell.Call) bool {
	return i > 0 && calls[i-1] == running && c.ControlsOwnNode() && !c.Awaited && !c.Conditional && !c.Has("status")
}

// endsNode says that a call may end the Erlang VM.
func endsNode(c *shell.Call) bool {
	return c.Has("stop") || c.Has("shutdown") || c.Has("eval") || strings.Contains(c.Name, "kill")
}

var (
	logSetting = lazyregexp.New(`^log($|\.(file|dir|console$))|^RABBITMQ_(LOG|CONFIG_FILES)`)
	// keepsLog matches code that may create a log file, or go on without one.
	keepsLog = lazyregexp.New(`(?m)LOGS|conf\.d|(touch|tee|ln|>).*/var/log|\btail\b.*(\|| -F|--retry)|^\s*wait\b`)
)

// checkFollowedLog warns of a script that keeps RabbitMQ's container running only by following a log file. The image logs to
// the console (conf.d/10-defaults.conf); older versions still write an upgrade log.
func (s serverCheck) checkFollowedLog() {
	const logs = "/var/log/rabbitmq"
	calls, number := s.sequence(), s.Machine.Version.Number
	if s.Preset.Name != "rabbitmq" || len(calls) == 0 || s.LacksFiles() || (number != "" && number != "3" && models.CompareVersions(number, "3.12") < 0) {
		return
	}
	last := calls[len(calls)-1]
	files, code := last.Operands("-n", "-c"), shell.Joined(s.CommandLine())+"\n"+strings.Join(s.Trace.Scripts, "\n")
	for _, step := range s.Steps {
		code += "\n" + shell.Joined(step.Command)
	}
	switch {
	case last.Name != "tail" || last.Behind != nil || last.Background || len(files) == 0 || keepsLog.MatchString(code):
	case slices.ContainsFunc(files, func(name string) bool { return !source.Within(name, logs) }):
	case slices.ContainsFunc(slices.Concat(s.Env, s.Machine.Items), func(it source.Item) bool { return logSetting.MatchString(it.Name) }):
	case slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool {
		return source.Within(m.Target, "/var/log") || source.Within("/etc/rabbitmq/conf.d/10-defaults.conf", m.Target)
	}):
	default:
		s.r.suspect(s.Machine, source.Item{Name: last.Name, At: last.At},
			"the image logs only to the console, so this command finds no file and ends, which stops the container; the server is simulated as running")
	}
}

// endsWithFailure matches shell syntax that stops a script when rabbitmq-server fails: set -e, sh -e, errexit or "rabbitmq-server &&".
var endsWithFailure = lazyregexp.New(`(\bset|sh) +-[a-z]*e|errexit|rabbitmq-server\s*&&`)

// survives says that the container keeps running if a start fails. later are the calls that follow it.
func (s serverCheck) survives(start *shell.Call, later []*shell.Call) bool {
	return start.Background || !start.StaysInForeground() ||
		(slices.ContainsFunc(later, (*shell.Call).NeverReturns) && !endsWithFailure.MatchString(shell.Joined(s.CommandLine())+s.r.images.ScriptsOf(s.Container)))
}
