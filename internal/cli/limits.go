package cli

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// What one run may take without --no-limit. Both are far above what somebody wants to know of a broker, and below what a
// unit too much in a rate or a duration asks for.
const (
	mostMemory = 64 << 30
	mostTime   = time.Hour
	// muchMemory is what a laptop may lack: it is said in advance.
	muchMemory = 8 << 30
)

func (a *app) limitFlag(c *cobra.Command, to *bool) {
	c.Flags().BoolVar(to, "no-limit", false, a.say("allow very large clusters, and runs that are estimated to need more than 64 GiB of memory or one hour"))
}

// affordable refuses runs that would take forever or all memory, before they begin.
func (a *app) affordable(list []*scenarios.Scenario, o *runOptions) error {
	type run struct {
		runner.Estimate
		name string
	}
	var runs []run
	for _, s := range list {
		for _, sys := range selected(s, o.systems) {
			runs = append(runs, run{runner.EstimateOf(s, sys), s.Name + ", " + sys.Name})
		}
	}
	if o.noLimit || len(runs) == 0 {
		return nil
	}
	slices.SortStableFunc(runs, func(a, b run) int { return cmp.Compare(b.Memory, a.Memory) })
	longest := slices.MaxFunc(runs, func(a, b run) int { return cmp.Compare(a.Time, b.Time) })
	for _, r := range []run{runs[0], longest} {
		if r.Memory > mostMemory || r.Time > mostTime {
			return usage("%s: %s would need about %s of memory and %s of CPU time; lower the rate or the duration, or add --no-limit",
				r.name, countOf(r.Messages), bytesOf(r.Memory), timeOf(r.Time))
		}
	}
	if i := slices.IndexFunc(runs, run.Oversized); i >= 0 {
		return usage("%s: the run would need about %s of memory and %s of CPU time, because %s, as in a real cluster; make the cluster smaller, or add --no-limit",
			runs[i].name, bytesOf(runs[i].Memory), timeOf(runs[i].Time), runs[i].Quadratic.Cause)
	}
	seeds := max(1, len(o.seeds.seeds))
	together := int64(0) // what the largest take that may go on at the same time
	for i := range min(cmp.Or(o.jobs, runtime.GOMAXPROCS(0)), len(runs)*seeds) {
		together += runs[i/seeds].Memory
	}
	switch {
	case together <= muchMemory || o.quiet:
	case together > runs[0].Memory:
		a.note("this needs about %s of memory, or %s with -j 1", bytesOf(together), bytesOf(runs[0].Memory))
	default:
		a.note("this needs about %s of memory", bytesOf(together))
	}
	return nil
}

func bytesOf(n int64) string {
	number, unit := scaled(float64(n), 1024, "B", "KiB", "MiB", "GiB", "TiB", "PiB")
	return number + " " + unit
}

func countOf(n int64) i18n.Text { return i18n.Textf("%s messages", i18n.Number(n)) }

func timeOf(d time.Duration) i18n.Text {
	n, unit := max(1, d.Minutes()), i18n.Msg("%s minutes")
	switch hours := d.Hours(); {
	case hours >= 48:
		n, unit = hours/24, "%s days"
	case hours >= 2:
		n, unit = hours, "%s hours"
	}
	return i18n.Textf(unit, rounded(n))
}

// scaled returns n in the largest unit that keeps it at 1 or more.
func scaled(n, step float64, units ...string) (number, unit string) {
	for len(units) > 1 && n >= step {
		n, units = n/step, units[1:]
	}
	return rounded(n), units[0]
}

// rounded formats n with one decimal below 10, and with none otherwise.
func rounded(n float64) string {
	if n < 10 {
		return fmt.Sprintf("%.1f", n)
	}
	return fmt.Sprintf("%.0f", n)
}
