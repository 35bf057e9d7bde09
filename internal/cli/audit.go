package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/audit"
	"github.com/mqsim/mqsim/importer"
	"github.com/mqsim/mqsim/scenarios"
)

// auditOptions are the flags of audit.
type auditOptions struct {
	importOptions
	form   choice
	acks   choice
	copies []int
	rate   int
	output string
	force  bool
	failOn string
	jobs   int
	quiet  bool
}

func (a *app) auditCommand() *cobra.Command {
	o := auditOptions{form: choice{value: audit.Formats[0], words: audit.Formats}, acks: choice{words: []string{"0", "1", "all"}}}
	c := &cobra.Command{
		Use:   "audit FILE ...",
		Short: a.say("test your cluster's configuration against common failures, and suggest fixes"),
		Long: a.long("audit reads a cluster's configuration files, as import does, or a scenario, and shows what it understood. It simulates the " +
			"healthy cluster and then common failures: each kind of host crashes, freezes, is partitioned, loses power, loses its disk or " +
			"runs out of disk space; a zone or rack fails; and the brokers are restarted in turn. It reports which failures lose " +
			"acknowledged messages and which cause an outage that lasts more than a minute or until the failure is repaired. Each finding " +
			"names its cause, the setting in your files, a fix that helped in simulations, and its trade-off.\n\n" +
			"--fail-on uncertain fails on probable faults, and on configuration that was not read or is listed as uncertain.\n\n" +
			"Exit codes: 0 when the audit ran; 1 with --fail-on if it found such a problem, if the cluster does not work without a " +
			"failure, if a failure could not be simulated, or if something exceeds a limit of mqsim; 2 if the files cannot be read."),
		Example: `  mqsim audit server.properties --nodes 3
  mqsim audit docker-compose.yml --acks 1
  mqsim audit rabbitmq.conf definitions.json --nodes 3 --fail-on loss,outage=30s
  mqsim audit values.yaml -f sarif -o audit.sarif`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error { return a.audit(c.Context(), args, &o) },
	}
	o.register(a, c)
	fs := c.Flags()
	fs.Var(&o.acks, "acks", a.say("acks of Kafka's producers: 0, 1 or all (default: from producer.properties, or the version's default)"))
	fs.IntSliceVar(&o.copies, "copies", nil, a.say("replication factors `N,N` of Kafka's topics, if no file lists topics (default 3)"))
	fs.IntVar(&o.rate, "rate", 0, a.say("messages per second for each topic or queue (default 5; RocketMQ 10)"))
	fs.VarP(&o.form, "format", "f", a.say("output format: %s", strings.Join(audit.Formats, ", ")))
	fs.StringVarP(&o.output, "output", "o", "", a.say("write to `FILE` instead of standard output"))
	fs.StringVar(&o.failOn, "fail-on", "", a.say("exit with code 1 if a problem listed in `WHAT` is found: loss, outage=30s, uncertain"))
	fs.IntVarP(&o.jobs, "jobs", "j", 0, a.say("run `N` simulations in parallel (0: one per core)"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("do not show progress"))
	a.forceFlag(c, &o.force)
	mustComplete(c, "format", audit.Formats)
	mustComplete(c, "acks", o.acks.words)
	return c
}

func (a *app) audit(ctx context.Context, args []string, o *auditOptions) error {
	var gate *audit.Gate
	if o.failOn != "" {
		var err error
		if gate, err = audit.ParseGate(o.failOn); err != nil {
			return usage("--fail-on %w", err)
		}
	}
	for _, n := range o.copies {
		if n < 1 || n > 9 {
			return usage("--copies %d: must be from 1 to 9", n)
		}
	}
	if o.rate < 0 || o.rate > 1000 {
		return usage("--rate %d: must be from 1 to 1000 (the rate has little effect on the findings)", o.rate)
	}
	to, err := a.output(o.force, "-o", o.output, o.form.value, kindOf(o.form.value, audit.Schema), args...)
	if err != nil {
		return err
	}
	clusters, err := a.clusters(args, o)
	if err != nil {
		return err
	}
	opt := audit.Options{Acks: o.acks.value, Copies: o.copies, Rate: o.rate, Jobs: o.jobs}
	var p *progress
	if a.errTerminal && !o.quiet {
		p = startProgress(a.err)
		opt.Progress = func(done, total int) { p.update(done, total, "") }
	}
	r, err := audit.Run(ctx, clusters, opt)
	if p != nil {
		p.end()
	}
	if problems, ok := errors.AsType[scenarios.Problems](err); ok {
		a.printProblems(problems)
		return usage("%s in the files", problemCount(len(problems)))
	} else if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := r.Write(&b, to.format, to.look(a.look(a.wordsOf(to)))); err != nil {
		return err
	}
	if err := a.put(to, b.Bytes()); err != nil || gate == nil {
		return err
	}
	failures := r.Failures(gate, a.lang.value)
	if len(failures) == 0 {
		return nil
	}
	_, _ = fmt.Fprintf(a.err, "--fail-on %s:\n  %s\n", o.failOn, strings.Join(failures, "\n  "))
	return &exitError{code: codeFail}
}

var isScenario = regexp.MustCompile(`(?m)^\s*"?systems"?\s*:`)

// clusters reads the arguments: scenarios, and files by which a cluster runs.
func (a *app) clusters(args []string, o *auditOptions) ([]*importer.Cluster, error) {
	var files, written []string
	for _, arg := range args {
		data, err := readConfig(arg) // it leaves a pipe unread
		if err == nil && isScenario.Match(data) || err != nil && slices.Contains(a.names(), arg) {
			written = append(written, arg)
		} else {
			files = append(files, arg)
		}
	}
	var out []*importer.Cluster
	if len(written) > 0 {
		list, err := a.load(written, &runOptions{quiet: true})
		if err != nil {
			return nil, err
		}
		for _, s := range list {
			for _, sys := range s.Systems {
				out = append(out, importer.Of(sys))
			}
		}
	}
	if len(files) == 0 {
		return out, nil
	}
	inv, _, err := a.inventory(files, &o.importOptions)
	if err != nil {
		return nil, err
	}
	return append(out, inv.Clusters...), nil
}
