package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/exit"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/report"
)

// auditOptions are the flags of audit.
type auditOptions struct {
	importOptions
	rendering
	acks   choice
	copies []int
	rate   int
	seeds  seedsFlag
	failOn string
	jobs   int
	quiet  bool
	ignore []string
	sets   []string
	anchor string
}

func (a *app) auditCommand() *cobra.Command {
	var o auditOptions
	c := &cobra.Command{
		Use:   "audit DIR | FILE ...",
		Short: a.say("test your cluster's configuration against common failures, and suggest fixes"),
		Long: a.long("audit reads a cluster's configuration files, as import does, the deployments in a directory, or a scenario. It simulates the " +
			"healthy cluster and then common failures: each kind of host crashes, freezes, is partitioned, loses power, loses its disk or " +
			"runs out of disk space; a zone or rack fails; the brokers are restarted in turn; and a Kafka leader loses power " +
			"after its followers fall behind. It reports which failures lose " +
			"acknowledged messages and which cause an outage that lasts more than a minute or until the failure is repaired. Each finding " +
			"names the setting in your files and a fix that helped in simulations, or else the goal of a migration.\n\n" +
			"Every finding fails the audit. With --fail-on loss, outage=30s or uncertain, a high or medium finding fails only if it is " +
			"of that kind, or if the cluster stays damaged; a critical one always does. " +
			"uncertain fails on probable faults, and on configuration that was not read or is listed as uncertain. " +
			"--fail-on none only reports.\n\n" +
			"Exit codes: 0 if the audit passes; 1 if it fails, if a failure could not be simulated, or if something exceeds a limit of " +
			"mqsim; 2 if the files cannot be read; " +
			"3 if mqsim itself failed on a deployment, after it has audited the others."),
		Example: `  mqsim audit .
  mqsim audit server.properties --nodes 3
  mqsim audit docker-compose.yml --acks 1 --copies 2
  mqsim audit rabbitmq.conf definitions.json --nodes 3 --fail-on loss
  mqsim audit values.yaml --out sarif=audit.sarif --fail-on none`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(c *cobra.Command, args []string) error { return a.audit(c.Context(), args, &o) },
	}
	o.registerCluster(a, c)
	o.registerOutputs(a, c, audit.Formats)
	fs := c.Flags()
	fs.StringVar(&o.failOn, "fail-on", audit.DefaultGate, a.say("exit with code 1 on `WHAT`: findings, loss, outage=30s, uncertain; or none"))
	fs.BoolVarP(&o.verbose, "verbose", "v", false, a.say("also show causes, every failure and all that was read"))
	fs.StringVar(&o.anchor, "anchor", "", a.say("in SARIF, attach the findings about piped input to `FILE` (default: the first file)"))
	return c
}

// registerCluster adds the flags that compare --against has too.
func (o *auditOptions) registerCluster(a *app, c *cobra.Command) {
	o.acks.words = []string{"0", "1", "all"}
	o.importOptions.register(a, c)
	fs := c.Flags()
	fs.Var(&o.acks, "acks", a.say("acks of Kafka's producers: 0, 1 or all (default: from producer.properties, or the version's default)"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say("audit with the client setting `PATH=VALUE` (repeatable): rocketmq.producer.sendLatencyFaultEnable=true"))
	fs.IntSliceVar(&o.copies, "copies", nil, a.say("the replication factor of Kafka's topics, if no file lists topics; `N,N` audits "+
		"several (default 3)"))
	fs.IntVar(&o.rate, "rate", 0, a.say("send `N` messages per second to each topic or queue (default 5; RocketMQ 10)"))
	o.seeds.most = maxAuditSeeds
	fs.Var(&o.seeds, "seeds", a.say("simulate every failure with these `SEEDS`, from 1 up: 20 or 1..20 (default: repeat "+
		"only the failures whose outcome can depend on the seed)"))
	fs.IntVarP(&o.jobs, "jobs", "j", 0, a.say("run `N` simulations in parallel (0: one per core)"))
	fs.BoolVarP(&o.quiet, "quiet", "q", false, a.say("do not show progress"))
	fs.StringArrayVar(&o.ignore, "ignore", nil, a.say("suppress the check `ID`, as the report names it; can be repeated"))
	mustCompleteLazily(c, "ignore", audit.IgnorableIDs)
	mustComplete(c, "acks", o.acks.words)
}

// validate checks the flags that only audit has, and returns the gate if there is one.
func (o *auditOptions) validate() (*audit.Gate, error) {
	for _, n := range o.copies {
		if n < 1 || n > 9 {
			return nil, usage("--copies %d: must be from 1 to 9", n)
		}
	}
	if o.rate < 0 || o.rate > 1000 {
		return nil, usage("--rate %d: must be from 1 to 1000", o.rate)
	}
	if n := len(o.seeds.seeds); n > 0 && o.seeds.text != fmt.Sprint("1..", n) {
		return nil, usage("--seeds %s: an audit takes two or more consecutive seeds from 1, so that audits can be compared; write --seeds 1..%d",
			o.seeds.text, max(n, 2))
	}
	for _, id := range o.ignore {
		if !importer.Ignorable(id) && !slices.Contains(audit.IgnorableIDs(), id) {
			return nil, usage("--ignore %s: no check has this ID; the report shows IDs after \"Check\" and in brackets", id)
		}
	}
	if o.anchor != "" {
		if _, err := inputs.ReadRegular(o.anchor); err != nil {
			return nil, usage("--anchor: %w", err)
		}
	}
	gate, err := audit.ParseGate(cmp.Or(o.failOn, audit.DefaultGate))
	if err != nil {
		return nil, usage("--fail-on %w", err)
	}
	return gate, nil
}

func (a *app) audit(ctx context.Context, args []string, o *auditOptions) error {
	gate, err := o.validate()
	if err != nil {
		return err
	}
	files, err := a.files(o.force, append([]string{o.anchor}, args...)...)
	if err != nil {
		return err
	}
	sinks, err := o.sinks(files, auditrecord.Schema)
	if err != nil {
		return err
	}
	reading, err := o.confine(args)
	if err != nil {
		return err
	}
	reading.Ignore = o.ignore
	reading.Open = files.Watch(reading.Open)
	found, err := a.deployments(args, reading)
	if err != nil {
		return err
	}
	if err := files.Check(); err != nil {
		return usage("%w", err)
	}
	if err := audit.ApplySets(found.Clusters, o.sets); err != nil {
		return err
	}

	opt := o.forAudit()
	opt.Gate, opt.Open = gate, reading.Open
	opt.SeeksLoss = true
	opt.Brief = !o.verbose && allIn(sinks, "table", "markdown")
	if slices.ContainsFunc(sinks, func(s sink) bool { return s.format == "sarif" }) {
		opt.Anchor = cmp.Or(o.anchor, audit.FindAnchor(args, found.Clusters, reading.Open))
		if opt.Anchor == "" {
			a.log("warning: no input is a file, so a code host cannot show where the results belong; name one with --anchor")
		}
	}
	return a.auditDeployments(ctx, found, opt, sinks, o)
}

func (o *auditOptions) forAudit() audit.Options {
	return audit.Options{Acks: o.acks.value, Copies: o.copies, Rate: o.rate, Seeds: len(o.seeds.seeds), Jobs: o.jobs, Ignore: o.ignore}
}

// deployments reads the arguments of audit: a directory, or scenarios and the files by which a cluster runs. It prints no warnings
// about those files, because the report has them.
func (a *app) deployments(args []string, opt importer.Options) (given inputs.Given, err error) {
	if err := inputs.CheckDirectory(args); err != nil {
		return given, err
	}

	var written, others []string
	for _, arg := range args {
		data, err := inputs.ReadRegular(arg) // it leaves a pipe unread
		isScenario := err == nil && inputs.IsScenario(data)
		isBuiltIn := errors.Is(err, os.ErrNotExist) && slices.Contains(a.names(), arg)
		switch {
		case isScenario && !isFile(arg): // load would look for it in the library
			written = append(written, "./"+arg)
		case isScenario || isBuiltIn:
			written = append(written, arg)
		default:
			others = append(others, arg)
		}
	}

	var systems []*importer.Cluster
	if len(written) > 0 {
		list, err := a.load(written, &runOptions{quiet: true, cases: baseOnly})
		if err != nil {
			return given, err
		}
		for _, s := range list {
			systems = append(systems, inputs.ClustersOf(s)...)
		}
	}
	if len(others) > 0 {
		given, err = a.readInputs(others, opt)
	}
	given.Clusters = append(systems, given.Clusters...)
	return given, err
}

// auditDeployments audits the clusters, writes the reports and applies the gate. A bug of mqsim outranks the gate.
func (a *app) auditDeployments(ctx context.Context, found inputs.Given, opt audit.Options, sinks []sink, o *auditOptions) error {
	p := a.startProgress(o.quiet)
	opt.Progress = func(done, total int) { p.update(done, total, "") }
	r, err := audit.Run(ctx, found.Clusters, opt)
	p.end()
	if r == nil {
		return a.explainProblems(err)
	}
	bugs := err // with a report, these are the only errors
	for _, crash := range found.Crashes {
		r.AddError(crash.Name, crash.At, crash.Err)
		bugs = errors.Join(bugs, crash.Err)
	}
	if err := a.putAll(sinks, func(w io.Writer, format string, look report.Options) error {
		look.Verbose = o.verbose
		return r.Write(w, format, look)
	}); err != nil {
		return err
	}
	var failures []string
	if opt.Gate != nil {
		failures = r.Failures(opt.Gate, a.lang.value)
	}
	if len(failures) > 0 {
		a.log("The audit fails. If you expect these problems, pass --fail-on none.")
		_, _ = fmt.Fprintf(a.err, "  %s\n", strings.Join(failures, "\n  "))
	}
	switch {
	case bugs != nil:
		return &exit.Error{Code: exit.Invalid, Err: bugs}
	case len(failures) > 0:
		return &exit.Error{Code: exit.Fail}
	}
	return nil
}
