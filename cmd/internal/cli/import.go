package cli

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/cmd/internal/importer/inputs"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/outfile"
	"github.com/mqsim/mqsim/internal/base/shell"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// importOptions are what configuration files do not say.
type importOptions struct {
	nodes    int
	version  string
	chart    string
	profiles []string
	roots    []string
}

func (o *importOptions) register(a *app, c *cobra.Command) {
	fs := c.Flags()
	fs.IntVar(&o.nodes, "nodes", 0, a.say("the cluster has `N` servers with the configuration in the files"))
	fs.StringVar(&o.version, "version", "", a.say("`VERSION` of the brokers, if the files do not specify it or you want to override it"))
	fs.StringVar(&o.chart, "chart", "", a.say("the Helm chart `NAME[@VERSION]` of the values files, if their keys do not identify it"))
	fs.StringSliceVar(&o.profiles, "profile", nil, a.say("activate the Compose or Spring Boot profile `NAME`"))
	fs.StringArrayVar(&o.roots, "root", nil, a.say("allow the configuration to refer to files below `DIR`, outside its own repository"))
	mustCompleteLazily(c, "chart", importer.Charts)
}

func (o *importOptions) describesCluster() bool {
	return o.nodes != 0 || cmp.Or(o.version, o.chart) != "" || len(o.profiles) > 0
}

func (a *app) importCommand() *cobra.Command {
	var o importOptions
	var output string
	var force bool
	c := &cobra.Command{
		Use:   "import DIR | FILE ...",
		Short: a.say("generate a scenario from a cluster's configuration files"),
		Long: a.long("import reads a cluster's configuration files and writes a scenario, with a comment on each line that it had to assume.\n\nIt reads " +
			"the brokers' own files (server.properties, broker.conf, rabbitmq.conf, definitions.json), the output of kafka-topics.sh --describe and " +
			"kafka-configs.sh --describe, Compose files, Kubernetes and operator resources, Helm values (also in Flux and Argo CD resources), Terraform for " +
			"Amazon MSK, Ansible inventories and playbooks, and the client settings of Spring Boot. It adds the defaults of well-known images and charts, and " +
			"warns of everything that it could not read.\n\nPass the files of one cluster together, or a directory: each cluster that it deploys becomes a " +
			"system. Users, passwords and permissions are not read."),
		Example: `  mqsim import server.properties --nodes 3 -o my.yaml && mqsim run my.yaml
  mqsim import docker-compose.yml
  mqsim import deploy/ -o my.yaml
  kafka-topics.sh --bootstrap-server kafka:9092 --describe |
    mqsim import server.properties -`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(_ *cobra.Command, args []string) error { return a.importFiles(args, output, force, &o) },
	}
	o.register(a, c)
	c.Flags().StringVarP(&output, "output", "o", "", a.say("write to `FILE` instead of standard output"))
	c.Flags().BoolVar(&force, "force", false, a.say("overwrite an existing file"))
	return c
}

func (a *app) importFiles(args []string, file string, force bool, o *importOptions) error {
	files, err := a.files(force, args...)
	if err != nil {
		return err
	}
	to, err := sinkOf(files, "-o", file, "", outfile.Editable)
	if err != nil {
		return err
	}
	in, err := a.importClusters(args, o, files)
	if err != nil {
		return err
	}
	bugs := inputs.JoinCrashes(in.Crashes)
	if bugs != nil && len(in.Clusters) == 0 {
		return bugs
	}
	inv := in.Inventory
	a.printNotes(inv)
	page := inv.Scenario(in.Named, a.wordsIn(file != ""))
	s, problems := page.Load(cmp.Or(file, "scenario"))
	if len(problems) > 0 {
		return a.explainProblems(problems)
	}
	if len(s.Warnings) > 0 {
		a.printWarnings(s.Warnings)
	}
	a.printAbridgements(inv)
	if err := a.put(to, []byte(page.String())); err != nil || to.file == nil {
		return cmp.Or(err, bugs)
	}
	return cmp.Or(a.tell("%s: review the assumptions, then run it with 'mqsim run %s'\n", result.Plain(file), shell.File(file)), bugs)
}

// importClusters is readInputs with the flags of import. It refuses an output that turns out to be an input.
func (a *app) importClusters(args []string, o *importOptions, files *outfile.Plan) (inputs.Given, error) {
	opt, err := o.confine(args)
	if err != nil {
		return inputs.Given{}, err
	}
	opt.Open = files.Watch(opt.Open)
	in, err := a.readInputs(args, opt)
	if err != nil {
		return in, err
	}
	if err := files.Check(); err != nil {
		return in, usage("%w", err)
	}
	return in, nil
}

// printAbridgements warns of what the scenario leaves out of large clusters.
func (a *app) printAbridgements(inv *importer.Inventory) {
	for _, c := range inv.Clusters {
		if text := c.Abridgement(); !text.IsZero() {
			a.log("warning: %s: %s", c.Name, text)
		}
	}
}

// readInputs reads files, or one directory. It prints the problems of those that cannot be read.
func (a *app) readInputs(args []string, opt importer.Options) (inputs.Given, error) {
	given, err := inputs.Read(args, opt)
	a.printWarnings(given.Warnings)
	if len(given.Problems) > 0 {
		a.printProblems(given.Problems)
	}
	return given, err
}

// explainProblems prints the problems of files, if the error has any, and returns their count in its place.
func (a *app) explainProblems(err error) error {
	problems, found := errors.AsType[scenarios.Problems](err)
	if !found {
		return err
	}
	a.printProblems(problems)
	return inputs.RefuseProblems(problems)
}

// confine is forImporter, with access to the files that the named ones may refer to.
func (o *importOptions) confine(args []string) (importer.Options, error) {
	opt, err := o.forImporter()
	if err != nil {
		return opt, err
	}
	return inputs.Confine(opt, args, o.roots)
}

// forImporter checks the flags.
func (o *importOptions) forImporter() (opt importer.Options, err error) {
	if o.nodes < 0 || o.nodes > 100 {
		return opt, usage("--nodes %d: must be from 1 to 100", o.nodes)
	}
	if o.version != "" && !regexp.MustCompile(`^\d+(\.\d+)*$`).MatchString(o.version) {
		return opt, usage("--version %s: expected a version number, such as 3.9", o.version)
	}
	if chart, _, _ := strings.Cut(o.chart, "@"); chart != "" && !slices.Contains(importer.Charts(), chart) {
		return opt, usage("--chart %s: must be one of %s", o.chart, strings.Join(importer.Charts(), ", "))
	}
	return importer.Options{Nodes: o.nodes, Version: o.version, Chart: o.chart, Profiles: o.profiles}, nil
}

// maxPartitionWarnings is how many partitions that are offline, or lack a replica, get a warning of their own.
const maxPartitionWarnings = 3

// printNotes prints what is odd about the files.
func (a *app) printNotes(inv *importer.Inventory) {
	a.printWarnings(inv.Warnings)
	for _, c := range inv.Clusters {
		seen, more := map[string]int{}, 0
		for _, f := range c.Facts {
			seen[f.Kind]++
			if f.Partition != "" && seen[f.Kind] > maxPartitionWarnings {
				more++
			} else {
				a.log("warning: %s: %s", f.At, f.Text)
			}
		}
		if more > 0 {
			a.log("warning: %s", i18n.Pluralf(more, "%d more partition is offline or lacks a replica", "%d more partitions are offline or lack a replica", more))
		}
	}
	if inv.Idle > 0 {
		a.log("%s", i18n.Pluralf(inv.Idle, "%d setting was left out because it does not affect the simulation",
			"%d settings were left out because they do not affect the simulation", inv.Idle))
	}
}
