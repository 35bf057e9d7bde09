package cli

import (
	"errors"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// app is what the commands share.
type app struct {
	engine
	streams
	words   []string // of the command line
	lang    choice
	errLang string // the language of standard error
	// langSet: --lang was written.
	langSet bool
	// caseName is the value of --case.
	caseName string
	// orderly says that the command ends by itself soon after a signal, with what is known by then. Others are ended.
	orderly atomic.Bool
}

// wordsOf is the language of what goes to a sink. Files are English unless --lang says otherwise: others read them, too.
func (a *app) wordsOf(s sink) string { return a.wordsIn(s.file != nil) }

func (a *app) wordsIn(file bool) string {
	if file && !a.langSet {
		return "en"
	}
	return a.lang.value
}

func newRoot(a *app) *cobra.Command {
	a.lang.words = []string{"en", "zh"}
	root := &cobra.Command{
		Use:   "mqsim",
		Short: a.say("simulate failures of Kafka, RocketMQ and RabbitMQ, deterministically"),
		Long: a.long("mqsim reimplements the storage and replication engines of Kafka, RocketMQ and RabbitMQ and runs them in " +
			"a deterministic simulation. It injects the faults of a YAML scenario and reports their effect on availability, " +
			"acknowledged messages and throughput.\n\nExit codes:\n" +
			"  0    success\n  1    an unexpected problem, a failed expectation or a violated guarantee\n" +
			"  2    the command line or an input file has an error\n  3    a run is INVALID, output could not be written, or mqsim itself failed\n" +
			"  4    nothing was selected\n  130  interrupted"),
		Example: rootExamples,
		Version: result.Version,
		Args:    cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if a.outWidth > 0 {
				a.overview()
				return nil
			}
			return c.Help()
		},
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	root.SetOut(a.out)
	root.SetErr(a.streams.err)
	root.Flags().Bool("version", false, a.say("print the version")) // without it cobra would take -v for this
	root.PersistentFlags().Var(&a.lang, "lang", a.say("language of the output: en, zh"))
	mustComplete(root, "lang", a.lang.words)
	root.PersistentPreRunE = func(c *cobra.Command, _ []string) error {
		a.langSet = c.Flags().Changed("lang")
		redactSettings(c.Flags())
		return inferFormat(c.Flags())
	}
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		return usage("%w\nrun '%s --help' to list the flags", flagError(c, err), c.CommandPath())
	})
	root.AddCommand(a.runCommand(), a.sweepCommand(), a.mergeCommand(), a.reportCommand(), a.compareCommand(), a.traceCommand(), a.playCommand(), a.listCommand(), a.showCommand(), a.newCommand(), a.importCommand(), a.auditCommand(),
		a.serveCommand(), a.faultCommand(), a.replayCommand(), a.validateCommand(), a.schemaCommand(), a.explainCommand(), a.learnCommand(), a.inspectCommand(), a.benchCommand(), a.versionCommand())
	root.AddCommand(a.capacityCommand(), a.verifyCommand())
	for _, c := range root.Commands() {
		if slices.Contains([]string{"run", "sweep", "trace", "verify", "play", "serve", "show", "validate"}, c.Name()) {
			a.caseFlag(c)
		}
	}
	a.translateHelp(root)
	for _, c := range append(root.Commands(), root) {
		c.Args = usageArgs(c.Args, a.words)
	}
	return root
}

// redactSettings removes credentials and hidden values from the flags that change settings, since reports and errors repeat their arguments.
func redactSettings(flags *pflag.FlagSet) {
	flags.Visit(func(f *pflag.Flag) {
		list, isList := f.Value.(pflag.SliceValue)
		if isList && (f.Name == "set" || f.Name == "what-if") {
			_ = list.Replace(scenarios.HideArguments(list.GetSlice())) // any text is a valid argument
		}
	})
}

// usageArgs gives errors about arguments, unknown commands and flags that exclude each other the code
// of a wrong command line.
func usageArgs(check cobra.PositionalArgs, words []string) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if err := c.ValidateFlagGroups(); err != nil {
			if _, both, ok := strings.Cut(err.Error(), "; ["); ok { // cobra's sentence is hard to read
				both, _, _ = strings.Cut(both, "]")
				return usage("%s cannot be used together", i18n.Names(strings.Fields("--"+strings.ReplaceAll(both, " ", " --"))))
			}
			return usage("%w", err)
		}
		accepted := check == nil || check(c, args) == nil
		if err := detachedValues(c, words, accepted); err != nil || accepted {
			return err
		}
		if !c.HasParent() && len(args) > 0 {
			return unknownCommand(c, args[0])
		}
		return usage("%w\nusage: %s", argumentError(c, check, args), c.UseLine())
	}
}

// detachedValues finds flags whose optional value follows after a space, which makes it an argument of the command.
// accepted says that the command takes that many arguments.
func detachedValues(c *cobra.Command, words []string, accepted bool) (err error) {
	for i := 0; i+1 < len(words) && words[i] != "--"; i++ {
		name, isFlag := strings.CutPrefix(words[i], "--")
		f, next := c.Flags().Lookup(name), words[i+1]
		if !isFlag || f == nil || f.NoOptDefVal == "" || !slices.Contains(c.Flags().Args(), next) || isFile(next) {
			continue
		}
		isValue := !accepted // any text could also be an argument
		switch f.Value.Type() {
		case "bool":
			isValue = next == "true" || next == "false"
		case "duration":
			isValue = durationLike.MatchString(next)
		}
		if isValue {
			err = errors.Join(err, usage("the value of --%s is optional, so it needs an equals sign: write --%s=%s", name, name, next))
		}
	}
	return err
}

// durationLike also matches a duration whose unit is wrong or missing.
var durationLike = lazyregexp.New(`^([0-9.]+[a-zµ]{0,3})+$`)

func unknownCommand(root *cobra.Command, word string) error {
	if _, _, inLibrary := scenarios.Find(word); inLibrary || isFile(word) {
		return usage("unknown command %q; to run a scenario, use 'mqsim run %s'", word, word)
	}
	var names []string
	for _, c := range root.Commands() {
		if c.IsAvailableCommand() {
			names = append(names, c.Name())
		}
	}
	return usage("unknown command %q%s\ncommands: %s", word, didYouMean(word, names), strings.Join(names, ", "))
}

// choice is a flag that takes one of a few words.
type choice struct {
	value string
	words []string
}

func (c *choice) String() string { return c.value }

func (c *choice) Type() string { return "WORD" }

func (c *choice) Set(s string) error {
	for _, w := range c.words {
		if s == w {
			c.value = s
			return nil
		}
	}
	return i18n.Errorf("expected one of %s", strings.Join(c.words, ", "))
}

// mustComplete registers the words of a flag for shell completion; the flag exists.
func mustComplete(c *cobra.Command, flag string, words []string) {
	must(c, flag, cobra.FixedCompletions(words, cobra.ShellCompDirectiveNoFileComp))
}

// mustCompleteLazily is mustComplete for words that are too slow to list at the start of every command.
func mustCompleteLazily(c *cobra.Command, flag string, words func() []string) {
	must(c, flag, func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		return words(), cobra.ShellCompDirectiveNoFileComp
	})
}
