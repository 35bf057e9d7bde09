package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/cmd/internal/session"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/serve/chaos"
)

const maxChaosRuns = 100_000

// checkChaosFlags checks --faults, --runs and the flags that go with them.
func (o *serveOptions) checkChaosFlags(fs *pflag.FlagSet) (err error) {
	if fs.Changed("faults") {
		if o.chaos != 0 {
			return usage("--faults and --chaos cannot be combined")
		}
		if o.schedule, err = chaos.Parse(o.faults); err != nil {
			return usage("--faults: %w", err)
		}
	}
	switch {
	case !fs.Changed("runs") && (fs.Changed("jobs") || fs.Changed("timeout")):
		return usage("--jobs and --timeout require --runs")
	case !fs.Changed("runs"):
	case o.chaos == 0 || len(o.command) == 0:
		return usage("--runs requires --chaos and a command after --")
	case o.runs < 1 || o.runs > maxChaosRuns:
		return usage("--runs %d: expected 1 to %d", o.runs, maxChaosRuns)
	case o.jobs < 1 || o.timeout <= 0:
		return usage("--jobs and --timeout must be positive")
	case o.record != "" || o.ready != "" || (o.port != 0 && o.jobs > 1):
		return usage("each run has a cluster of its own, so --runs excludes --record and --ready-file, and --jobs excludes --port")
	case o.addresses.control != "" && o.jobs > 1:
		return usage("each run has a control endpoint of its own, so --jobs excludes --control")
	}
	return nil
}

// registerApplicationFlags adds the flags that describe the application.
func (o *serveOptions) registerApplicationFlags(a *app, fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.workers, "worker", nil, a.say("run the shell command `'NAME: COMMAND'` as a process that faults can kill, stop and pause (repeatable)"))
	fs.StringSliceVar(&o.allowLoss, "allow-loss", nil, a.say(allowLossHelp))
}

func (o *serveOptions) checkApplicationFlags() (err error) {
	for i, arg := range o.workers {
		if o.worker(i).Command == "" {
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

// worker reads the i-th --worker.
func (o *serveOptions) worker(i int) session.Worker {
	if m := namedWorker.FindStringSubmatch(o.workers[i]); m != nil {
		return session.Worker{Name: m[1], Command: strings.TrimSpace(m[2])}
	}
	return session.Worker{Name: fmt.Sprint("worker-", i+1), Command: strings.TrimSpace(o.workers[i])}
}

// attachFixture gives standard output to the framework of --fixture. What is meant for people then goes to standard error.
func (a *app) attachFixture(o *serveOptions) error {
	switch {
	case !o.asFixture:
		return nil
	case len(o.command) > 0:
		return usage("--fixture and a command after -- cannot be combined")
	}
	o.fixtureOut = a.out
	a.out, a.outWidth = a.err, 0
	return nil
}

// topicFlag gives --topic an error in its own terms.
type topicFlag struct{ pflag.Value }

func (f topicFlag) Set(text string) error {
	if f.Value.Set(text) != nil {
		return i18n.Errorf("expected NAME=PARTITIONS, such as orders=3")
	}
	return nil
}

const allowLossHelp i18n.Msg = "do not fail if the topics or queues `A,B` lose messages; * matches any text (repeatable)"

// allowedProblems is the value of --allow-problem.
type allowedProblems []string

func (p *allowedProblems) register(a *app, c *cobra.Command) {
	c.Flags().Var(p, "allow-problem", a.say("do not fail on problems of these `KINDS`: %s", strings.Join(session.AllowableProblems(), ", ")))
	mustComplete(c, "allow-problem", session.AllowableProblems())
}

func (p *allowedProblems) Set(list string) error {
	for kind := range strings.SplitSeq(list, ",") {
		if !slices.Contains(session.AllowableProblems(), kind) {
			return i18n.Errorf("expected one of %s; --allow-loss accepts problems with messages", strings.Join(session.AllowableProblems(), ", "))
		}
		*p = append(*p, kind)
	}
	return nil
}

func (p *allowedProblems) String() string { return strings.Join(*p, ",") }
func (p *allowedProblems) Type() string   { return "KINDS" }
