package cli

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/capacity"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/plain"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

func (a *app) compareCommand() *cobra.Command {
	format := choice{value: gate.Formats[0], words: gate.Formats}
	var percent, output, acceptFile string
	var budgets []string
	var all, changed, exact, failOnLoss, force bool
	c := &cobra.Command{
		Use:   "compare BASE.json NEW.json [BASE-AUDIT.json NEW-AUDIT.json]",
		Short: a.say("check in CI whether a new result is worse than a baseline"),
		Long: a.long("compare checks a new result against a baseline, for each scenario and system over all its seeds. A figure "+
			"regresses if it is worse by more than the noise between seeds, its budget (--max-regress) and a small floor. A loss "+
			"that no seed of the baseline had, a missing system and a worse verdict also fail.\n\nIf the settings, load or "+
			"faults of a scenario differ from the baseline, compare lists the differences and shows their effect. It names "+
			"what it could not judge, such as a changed setting that is not simulated or that the scenario does not "+
			"exercise.\n\nExit codes: 0 if no regression was found, 1 for a regression, 2 if a file cannot be read or a scenario "+
			"changed. With --changed, a changed scenario is compared like any other.") + "\n\n" +
			a.long("Two audits (audit -f json) are compared failure by failure, alone or after two results. A new loss or outage fails, "+
				"and so does a cluster that no longer works or has gone. Problems that both have do not."),
		Example: "  mqsim run primary-crash -f baseline -o new.json\n  mqsim compare baseline.json new.json --changed --budget p99=10%",
		Args:    cobra.RangeArgs(2, 4),
		RunE: func(c *cobra.Command, args []string) error {
			if exact && (c.Flags().Changed("max-regress") || len(budgets) > 0) {
				return usage("--exact allows no difference, so it cannot be combined with --max-regress or --budget")
			}
			if exact && (failOnLoss || acceptFile != "") {
				return usage("--exact allows no difference, so it cannot be combined with --fail-on-loss or --accept")
			}
			rules, err := rulesOf(percent, budgets)
			if err != nil {
				return err
			}
			accepted, err := readAccepted(acceptFile)
			if err != nil {
				return usage("%w", err)
			}
			to, err := a.output(force, "-o", output, format.value, kindOf(format.value, gate.Schema), args...)
			if err != nil {
				return err
			}
			return a.compare(args, to, all, &compareOptions{rules, accepted, changed, exact, failOnLoss})
		},
	}
	fs := c.Flags()
	fs.VarP(&format, "format", "f", a.say("format: %s", strings.Join(gate.Formats, ", ")))
	fs.StringVarP(&output, "output", "o", "", a.say("write to `FILE` instead of standard output"))
	fs.StringVar(&percent, "max-regress", "5%", a.say("how much worse times, rates and bytes may get, in `PERCENT`"))
	fs.StringArrayVar(&budgets, "budget", nil, a.say("how much worse one metric may get, without a floor: `METRIC=PERCENT` or METRIC=AMOUNT (repeatable)"))
	fs.BoolVarP(&all, "verbose", "v", false, a.say("show every figure that moved, also within its budget or the noise"))
	fs.BoolVar(&changed, "changed", false, a.say("treat scenario changes as intended: exit with 0 or 1, not 2"))
	fs.BoolVar(&failOnLoss, "fail-on-loss", false, a.say("exit with 1 if a changed setting newly allows a loss, even if no run loses a message"))
	fs.StringVar(&acceptFile, "accept", "", a.say("accept the losses and removed systems that `FILE` lists, if it exists"))
	fs.BoolVar(&exact, "exact", false, a.say("exit with 1 if any trace, verdict or metric differs, or a run is new or missing"))
	a.forceFlag(c, &force)
	mustComplete(c, "format", gate.Formats)
	return c
}

func rulesOf(percent string, own []string) ([]gate.Budget, error) {
	share, err := result.ParseNumber(strings.TrimSuffix(percent, "%"))
	if err != nil || share.IsNever() || share < 0 {
		return nil, usage("--max-regress %s: expected a percentage such as 5%%", percent)
	}
	var budgets []gate.Budget
	for _, text := range own {
		b, err := gate.ParseBudget(text)
		if err != nil {
			return nil, usage("--%w", err)
		}
		budgets = append(budgets, b)
	}
	return gate.Budgets(share, budgets), nil
}

// readAccepted reads the file of --accept. A job names it before the repository needs one, so it may be missing.
func readAccepted(name string) (gate.Accepted, error) {
	data, err := os.ReadFile(name)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return gate.ParseAccepted(name, string(plain.UTF8(data)))
}

// comparand is a file of compare: a result of run or capacity, or an audit.
type comparand struct {
	results *result.File
	audit   *gate.Audit
	command string // that wrote it
}

func decodeComparand(name string, data []byte) (*comparand, error) {
	if audit, err := gate.ReadAudit(name, data); audit != nil || err != nil {
		return &comparand{audit: audit, command: "audit"}, err
	}
	switch r, err := capacity.Read(name, data); {
	case err != nil:
		return nil, err
	case r != nil:
		return &comparand{results: r.Results(), command: "capacity"}, nil
	}
	results, err := result.Read(name, data)
	return &comparand{results: results, command: "run"}, err
}

// readPairs reads a pair of results, a pair of audits, or one of each, and returns the two sides.
func readPairs(paths []string) (base, now comparand, err error) {
	if len(paths)%2 != 0 {
		return base, now, usage(expectedPairs)
	}
	for pair := range slices.Chunk(paths, 2) {
		old, baseErr := readResultWith(pair[0], decodeComparand)
		fresh, newErr := readResultWith(pair[1], decodeComparand)
		switch {
		case baseErr != nil || newErr != nil:
			return base, now, errors.Join(baseErr, newErr)
		case old.command != fresh.command:
			return base, now, usage("%s is a result of %s, and cannot be compared with %s, a result of %s", pair[0], old.command, pair[1], fresh.command)
		case old.audit != nil && base.audit == nil:
			base.audit, now.audit = old.audit, fresh.audit
		case old.results != nil && base.results == nil:
			base.results, now.results = old.results, fresh.results
		default:
			return base, now, usage(expectedPairs)
		}
	}
	return base, now, nil
}

const expectedPairs i18n.Msg = "expected two results, two audits, or a pair of each"

// compareOptions are the flags that decide a comparison.
type compareOptions struct {
	rules                      []gate.Budget
	accepted                   gate.Accepted
	changed, exact, failOnLoss bool
}

func (o *compareOptions) judge(paths []string) (c *gate.Comparison, _ error) {
	base, now, err := readPairs(paths)
	switch {
	case err != nil:
		return nil, err
	case o.exact && base.audit != nil:
		return nil, usage("--exact compares traces, which an audit does not have")
	case base.results == nil:
		c = gate.CompareAudits(base.audit, now.audit)
	case gate.Comparable(base.results, now.results) != "":
		return nil, usage("%s", gate.WhyIncomparable(base.results, now.results))
	case o.exact:
		return gate.CompareExact(base.results, now.results, o.changed), nil
	default:
		c = gate.Compare(base.results, now.results, o.rules, o.changed)
		if base.audit != nil {
			c.AddAudits(base.audit, now.audit)
		}
	}

	c.Enforce(o.accepted, o.failOnLoss)
	return c, nil
}

func (a *app) compare(paths []string, to sink, all bool, o *compareOptions) error {
	c, err := o.judge(paths)
	if err != nil {
		return err
	}
	var b bytes.Buffer
	if err := c.Write(&b, to.format, a.wordsOf(to), all); err != nil {
		return err
	}
	if err := a.put(to, b.Bytes()); err != nil {
		return err
	}
	a.annotateComparison(c)
	switch c.Verdict {
	case "incomparable":
		return a.refuseChanged(c)
	case "regression", "different":
		return &exitError{code: codeFail}
	}
	return nil
}

// refuseChanged says what to do about scenarios that differ. After an upgrade, the change may not be the user's.
func (a *app) refuseChanged(c *gate.Comparison) error {
	changes := strings.Join(c.ChangedKeys(a.errLang), "\n")
	inLibrary := func(r gate.Run) bool {
		_, _, found := scenarios.Find(r.Scenario)
		return found
	}

	if c.Base != c.New && slices.ContainsFunc(c.Incomparable, inLibrary) {
		return usage("not comparable: %s\nthe baseline is from mqsim %s, and a release can change the scenarios of its library; "+
			"write the baseline again with mqsim %s", changes, c.Base, c.New)
	}
	return usage("not comparable: %s\nto judge the effect of the change, compare with --changed", changes)
}
