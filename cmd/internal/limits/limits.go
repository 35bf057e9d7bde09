// Package limits finds the memory that this process can have, and compares it with the estimates of runs before they begin.
//
// It may import only the packages outside cmd.
package limits

import (
	"cmp"
	"runtime"
	"slices"
	"time"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// What one run may take without --no-limit: more memory only on a machine that has it. Both are far above what a user wants
// to know of a broker, and below what a unit too much in a rate or a duration asks for.
const (
	mostMemory = 64 << 30
	mostTime   = time.Hour
)

// Machine is what this process can have. The zero value knows of no limit on memory.
type Machine struct {
	memory memory
	ulimit memory // a run that does not fit into this one is refused
}

// Detect returns the limits of this process. It must be called before the program sets a memory limit of its own.
func Detect() Machine { return Machine{memory: detectMemory(), ulimit: detectUlimit()} }

// Heap returns the bytes that the heap may take, or 0 if that is not known.
func (m Machine) Heap() int64 { return m.memory.usable() }

// ForRuns returns the bytes that runs may hold together, or 0 if that is not known.
func (m Machine) ForRuns() int64 { return m.memory.forRuns() }

// Check refuses a run that would take forever, many times the memory or more than ulimit allows.
func (m Machine) Check(s *scenarios.Scenario, sys *scenarios.System) error {
	e, name := runner.EstimateOf(s, sys), s.Name+", "+sys.Name
	if m.ulimit.bytes > 0 && e.Memory > m.ulimit.forRuns() {
		return i18n.Errorf("%s needs about %s of memory and does not fit into %s; raise that limit, %s, or add --no-limit",
			name, bytesOf(peakOf(e.Memory)), m.ulimit.text(), smallerRun(e.RateWithin(m.memory.safe(), mostTime)))
	}
	if e.Memory > max(mostMemory, m.memory.forRuns()) || e.Time > mostTime {
		return i18n.Errorf("%s: %s would need about %s of memory and %s of CPU time; %s, or add --no-limit",
			name, countOf(e.Messages), bytesOf(peakOf(e.Memory)), RoughTime(e.Time), smallerRun(e.RateWithin(cmp.Or(m.memory.safe(), mostMemory), mostTime)))
	}
	if e.Oversized() {
		return i18n.Errorf("%s: the run would need about %s of memory and %s of CPU time, because %s, as in a real cluster; "+
			"make the cluster smaller, or add --no-limit", name, bytesOf(peakOf(e.Memory)), RoughTime(e.Time), e.Quadratic.Cause)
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

// Warnings names the runs that may not fit into memory even alone. If there are none, note says whether memory keeps some
// of the jobs idle. 0 jobs means one per core.
func (m Machine) Warnings(runs []runner.RunEstimate, jobs int) (warnings []i18n.Text, note i18n.Text) {
	room := m.memory.forRuns()
	if room == 0 || len(runs) == 0 {
		return nil, note
	}
	slices.SortStableFunc(runs, func(a, b runner.RunEstimate) int { return cmp.Compare(b.Memory, a.Memory) })
	warned := map[string]bool{}
	for _, r := range runs {
		if name := r.Scenario + ", " + r.System; r.Memory > room && !warned[name] {
			warned[name] = true
			warnings = append(warnings, i18n.Textf("%s needs about %s of memory and may not fit into %s; %s",
				name, bytesOf(peakOf(r.Memory)), m.memory.text(), smallerRun(r.RateWithin(m.memory.safe(), r.Time))))
		}
	}
	together := int64(0)
	for _, r := range runs[:min(len(runs), cmp.Or(max(0, jobs), runtime.GOMAXPROCS(0)))] {
		together += r.Memory
	}
	if len(warnings) == 0 && together > room {
		note = i18n.Textf("a run needs up to %s of memory, so fewer run at once to fit into %s", bytesOf(peakOf(runs[0].Memory)), m.memory.text())
	}
	return warnings, note
}
