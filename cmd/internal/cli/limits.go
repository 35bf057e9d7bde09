package cli

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// What one run may take without --no-limit: more memory only on a machine that has it. Both are far above what somebody wants
// to know of a broker, and below what a unit too much in a rate or a duration asks for.
const (
	mostMemory = 64 << 30
	mostTime   = time.Hour
)

func (a *app) limitFlag(c *cobra.Command, to *bool) {
	c.Flags().BoolVar(to, "no-limit", false,
		a.say("allow very large clusters, and runs that are estimated to need one CPU hour, or more memory than both 64 GiB and this machine"))
}

// affordable refuses runs that would take forever, many times the memory or more than ulimit allows, before they begin.
func (a *app) affordable(list []*scenarios.Scenario, o *runOptions) error {
	if o.noLimit {
		return nil
	}
	for _, s := range list {
		for _, sys := range selected(s, o.systems) {
			e, name := runner.EstimateOf(s, sys), s.Name+", "+sys.Name
			if a.ulimit.bytes > 0 && e.Memory > a.ulimit.forRuns() {
				return usage("%s needs about %s of memory and does not fit into %s; raise that limit, %s, or add --no-limit",
					name, bytesOf(peakOf(e.Memory)), a.ulimit.text(), smallerRun(e.RateWithin(a.memory.safe(), mostTime)))
			}
			if e.Memory > max(mostMemory, a.memory.forRuns()) || e.Time > mostTime {
				return usage("%s: %s would need about %s of memory and %s of CPU time; %s, or add --no-limit",
					name, countOf(e.Messages), bytesOf(peakOf(e.Memory)), timeOf(e.Time), smallerRun(e.RateWithin(cmp.Or(a.memory.safe(), mostMemory), mostTime)))
			}
			if e.Oversized() {
				return usage("%s: the run would need about %s of memory and %s of CPU time, because %s, as in a real cluster; make the cluster smaller, or add --no-limit",
					name, bytesOf(peakOf(e.Memory)), timeOf(e.Time), e.Quadratic.Cause)
			}
		}
	}
	return nil
}

// smallerRun says how to make a run fit, given the rate that would.
func smallerRun(rate int64) i18n.Text {
	if rate == 0 {
		return i18n.T("reduce the cluster or the backlog")
	}
	return i18n.Textf("lower the rate to %s messages/s or shorten the run", i18n.Number(rate))
}

// warnOfMemory names the runs that may not fit into memory even alone. Otherwise it says if memory keeps cores idle.
func (a *app) warnOfMemory(runs []runner.RunEstimate, o *runOptions) {
	room := a.memory.forRuns()
	if o.quiet || room == 0 || len(runs) == 0 {
		return
	}
	slices.SortStableFunc(runs, func(a, b runner.RunEstimate) int { return cmp.Compare(b.Memory, a.Memory) })
	warned := map[string]bool{}
	for _, r := range runs {
		if name := r.Scenario + ", " + r.System; r.Memory > room && !warned[name] {
			warned[name] = true
			a.log("warning: %s", i18n.Textf("%s needs about %s of memory and may not fit into %s; %s",
				name, bytesOf(peakOf(r.Memory)), a.memory.text(), smallerRun(r.RateWithin(a.memory.safe(), r.Time))))
		}
	}
	together := int64(0)
	for _, r := range runs[:min(len(runs), cmp.Or(max(0, o.jobs), runtime.GOMAXPROCS(0)))] {
		together += r.Memory
	}
	if len(warned) == 0 && together > room {
		a.note("a run needs up to %s of memory, so fewer run at once to fit into %s", bytesOf(peakOf(runs[0].Memory)), a.memory.text())
	}
}

func bytesOf(n int64) string {
	number, unit := scaled(float64(n), 1024, "B", "KiB", "MiB", "GiB", "TiB", "PiB")
	return number + " " + unit
}

func countOf(n int64) i18n.Text { return i18n.Textf("%s messages", i18n.Number(n)) }

func timeOf(d time.Duration) i18n.Text {
	n, unit := d.Minutes(), i18n.Msg("%s minutes")
	switch hours := d.Hours(); {
	case n < 2:
		return i18n.Textf("%s s", i18n.Number(int64(d/time.Second)+1))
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
