package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// flagPurposes groups the flags of the commands that have many. The groups, and the flags in each, begin with the most common.
var flagPurposes = map[string][]struct {
	heading i18n.Msg
	flags   string
}{
	"run": {
		{"What to run:", "systems case match"},
		{"Change the scenario:", "set what-if vary"},
		{"What the report shows:", "timeline verbose advice"},
		{"Seeds:", "seed seeds other-seeds"},
		{"Output:", "format output out quiet force summary picture"},
		{"Debugging:", "history trace data-dir check"},
		{"Resources:", "jobs no-limit"},
	},
	"audit": {
		{"Describe the cluster:", "nodes version copies acks set"},
		{"What fails the check:", "fail-on ignore"},
		{"Output:", "verbose format output out quiet force anchor"},
		{"How to read the files:", "profile chart root"},
		{"What to simulate:", "seeds rate jobs"},
	},
	"compare": {
		{"What to compare:", "against changed exact"},
		{"What fails the check:", "accept budget max-regress fail-on-loss fail-on-incomplete fail-on-unsimulated"},
		{"Output:", "verbose format output out force"},
		{"With --against, as for audit:", "nodes version copies acks set ignore profile chart root seeds rate jobs quiet"},
		{"Resources:", "no-limit"},
	},
	"capacity": {
		{"What to measure:", "target systems allow-overload"},
		{"Change the scenario:", "set vary workload compression-ratio"},
		{"With a cluster's own files, as for audit:", "nodes version profile chart root"},
		{"Output:", "format output out quiet force"},
		{"Resources:", "jobs no-limit"},
	},
	"serve": {
		{"Describe the cluster:", "kafka rocketmq rabbitmq topic set definitions vhost systems case"},
		{"Faults:", "chaos faults worker runs jobs timeout seed"},
		{"What fails the check:", "allow-loss allow-problem"},
		{"Network and logins:", "port listen advertise user tls control"},
		{"Output:", "timeline verbose format output out quiet force summary"},
		{"Test tools:", "ready-file record fixture"},
		{"Resources:", "memory"},
	},
	"sweep": {
		{"What to run:", "seeds seed systems case match set ties"},
		{"Random scenarios:", "random model wide faults unbounded shrink shrink-runs"},
		{"Long sweeps:", "results shard check-every"},
		{"Output:", "format output quiet force"},
		{"Resources:", "jobs no-limit"},
	},
	"verify": {
		{"Real brokers:", "dry-run fetch home keep"},
		{"What to run:", "systems case set seeds"},
		{"With a cluster's own files, as for audit:", "nodes version profile chart root"},
		{"Output:", "format output out quiet force"},
	},
}

type flagGroup struct {
	heading i18n.Msg
	flags   []*pflag.Flag
}

// groupFlags returns the flags of c by purpose. The last group has all others, in alphabetical order.
func groupFlags(c *cobra.Command) (groups []flagGroup) {
	all := pflag.NewFlagSet(c.Name(), pflag.ContinueOnError)
	all.AddFlagSet(c.LocalFlags())
	all.AddFlagSet(c.InheritedFlags())

	rest, grouped := flagGroup{heading: "Flags:"}, map[string]bool{}
	for _, purpose := range flagPurposes[c.Name()] {
		group := flagGroup{heading: purpose.heading}
		for name := range strings.FieldsSeq(purpose.flags) {
			group.flags = append(group.flags, all.Lookup(name))
			grouped[name] = true
		}
		groups = append(groups, group)
		rest.heading = "Other flags:"
	}

	all.VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && !grouped[f.Name] {
			rest.flags = append(rest.flags, f)
		}
	})
	return append(groups, rest)
}

// flagColumn is the width of the column of flags.
const flagColumn = 25

// flagRows lists flags with their descriptions. pflag's own list is in English only, and cannot wrap Chinese.
func (a *app) flagRows(flags []*pflag.Flag) string {
	var rows []string
	for _, f := range flags {
		spelling, description := a.describeFlag(f)
		if f.Shorthand == "" {
			spelling = "    " + spelling
		}
		rows = append(rows, a.helpRow(spelling, flagColumn, description))
	}
	return strings.Join(rows, "\n")
}

// describeFlag returns how a flag is written, such as "-o, --output FILE", and what it does.
func (a *app) describeFlag(f *pflag.Flag) (spelling, description string) {
	value, description := pflag.UnquoteUsage(f)
	spelling = "--" + f.Name
	if f.Shorthand != "" {
		spelling = "-" + f.Shorthand + ", " + spelling
	}

	defaultValue := f.DefValue
	switch isSwitch := f.Value.Type() == "bool"; {
	case isSwitch && f.DefValue == "true":
		spelling += "[=false]"
	case isSwitch:
	case f.NoOptDefVal != "":
		spelling, defaultValue = spelling+"[="+value+"]", ""
		description += a.say(" (without a value: %s)", f.NoOptDefVal)
	default:
		spelling += " " + value
	}

	if !slices.Contains([]string{"", "0", "0s", "false", "[]"}, defaultValue) {
		description += a.say(" (default %s)", defaultValue)
	}
	return spelling, description
}
