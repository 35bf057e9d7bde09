package cli

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// traceOptions are the flags of trace.
type traceOptions struct {
	format        choice
	message       string
	at            time.Duration
	count         int
	systems, sets []string
	seed          uint64
	noLimit       bool
}

func (a *app) traceCommand() *cobra.Command {
	o := &traceOptions{format: choice{value: "table", words: []string{"table", "json", "diagram"}}}
	c := &cobra.Command{
		Use:   "trace SCENARIO [--message ID]",
		Short: a.say("trace one message: where it was stored, acknowledged and removed"),
		Long: a.long("Runs the scenario again and follows one message. Tracing does not change the run, so the trace hash stays the same. "+
			"Without --message and --at, it follows the first message with the run's worst outcome, and ends with the cause.") +
			"\n\n" + a.long("It prints the requests as a sequence diagram. For the ID of a message, the default is a table of its replicas."),
		Example: "  mqsim trace acks-ladder --systems kafka-acks1\n  mqsim trace acks-ladder --systems kafka-acks1 --message p2-1900\n" +
			"  mqsim trace one-message --systems kafka --at 2s --count 2",
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: a.scenarioArgs,
		RunE:              func(c *cobra.Command, args []string) error { return a.trace(c, args, o) },
	}
	fs := c.Flags()
	fs.StringVar(&o.message, "message", "", a.say("the `ID` of the message, such as p0-20418; 'lost' for the first lost message; "+
		"'harmed' for the first with the run's worst outcome"))
	fs.DurationVar(&o.at, "at", 0, a.say("follow the first message that is sent at or after `TIME`, for example 12.5s"))
	fs.IntVar(&o.count, "count", 1, a.say("follow `N` consecutive messages"))
	fs.StringSliceVar(&o.systems, "systems", nil, a.say("run only the systems `A,B`"))
	fs.StringArrayVar(&o.sets, "set", nil, a.say(scenarioSetHelp))
	a.seedFlag(fs, &o.seed)
	a.limitFlag(c, &o.noLimit)
	fs.VarP(&o.format, "format", "f", a.say("output format: %s", "table, json, diagram"))
	mustComplete(c, "format", o.format.words)
	return c
}

// check validates the flags, and chooses the diagram if they ask for what only it shows.
func (o *traceOptions) check(changed func(flag string) bool) (err error) {
	if o.message == "" && !changed("at") {
		o.message = result.FirstHarmed
	}
	byID := !slices.Contains([]string{"", result.FirstLost, result.FirstHarmed}, o.message)
	diagram := !byID || changed("count")
	switch {
	case byID && changed("at"):
		return usage("--at cannot be combined with the ID of a message")
	case o.at < 0:
		return usage("--at must not be negative")
	case diagram && changed("format") && o.format.value != "diagram":
		return usage("this selection of messages needs -f diagram; a table and JSON need --message ID")
	case diagram:
		o.format.value = "diagram"
	}
	if byID {
		_, err = runner.ParseMessage(o.message)
	}
	return err
}

func (a *app) trace(c *cobra.Command, args []string, o *traceOptions) error {
	if err := o.check(c.Flags().Changed); err != nil {
		return err
	}
	if _, err := a.files(false, scenarioFiles(args)...); err != nil {
		return err
	}
	run := &runOptions{systems: o.systems, sets: o.sets, noLimit: o.noLimit, jobs: 1, cases: oneCase}
	chosen, err := a.load(args, run)
	if err != nil {
		return err
	}
	a.warnOfMemory((&runner.Options{Scenarios: chosen, Systems: o.systems}).Estimates(), run)
	if !c.Flags().Changed("seed") {
		o.seed = chosen[0].Seed
	}
	var b bytes.Buffer
	systems := selected(chosen[0], o.systems)
	for i, sys := range systems {
		if i > 0 && o.format.value != "json" {
			b.WriteString("\n")
		}
		err := a.traceSystem(c.Context(), &b, chosen[0], sys, o)
		if errors.Is(err, runner.ErrNoHarm) || (errors.Is(err, runner.ErrNoLoss) && len(systems) > 1) {
			b.WriteString(i18n.ErrorText(err).In(a.lang.value) + "\n")
		} else if err != nil {
			return err
		}
	}
	_, err = a.out.Write(b.Bytes())
	return err
}

func (a *app) traceSystem(ctx context.Context, w io.Writer, sc *scenarios.Scenario, sys *scenarios.System, o *traceOptions) error {
	if o.format.value == "diagram" {
		s, err := runner.Follow(ctx, sc, sys, o.seed, result.Selection{First: o.message, From: result.Seconds(int64(o.at)), Count: o.count})
		if err != nil {
			return err
		}
		return report.WriteFollowed(w, a.say("%s, %s, seed %d", sc.Name, sys.Name, o.seed), s, a.look(a.lang.value))
	}
	id, err := runner.ParseMessage(o.message)
	if err != nil {
		return err
	}
	life, err := runner.Trace(sc, sys, o.seed, id)
	if err != nil {
		return err
	}
	return report.WriteBiography(w, life, o.format.value, a.look(a.lang.value))
}

func selected(s *scenarios.Scenario, names []string) []*scenarios.System {
	if len(names) == 0 {
		return s.Systems
	}
	var out []*scenarios.System
	for _, name := range names {
		if sys := s.System(name); sys != nil {
			out = append(out, sys)
		}
	}
	return out
}
