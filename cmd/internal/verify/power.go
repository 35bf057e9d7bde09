package verify

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/realrun"
	"github.com/mqsim/mqsim/cmd/internal/verify/sandbox"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// dropsUnflushed reports whether a system suffers a power loss that takes unflushed data.
func dropsUnflushed(sc *scenarios.Scenario, sys *scenarios.System) bool {
	return slices.ContainsFunc(sc.FaultsOf(sys.Name), realrun.DropsUnflushed)
}

// assumeWorstCrash makes such power losses take all that is unflushed, as the real ones do.
func assumeWorstCrash(sc *scenarios.Scenario) {
	for i, f := range sc.Faults {
		if realrun.DropsUnflushed(f) {
			sc.Faults[i].Crash = sim.CrashAll.String()
		}
	}
}

// probeDisks returns why this machine cannot play the power losses of the plan, or nil.
func (p *Plan) probeDisks() error {
	disks := 0
	for _, t := range p.targets {
		if dropsUnflushed(p.scenario, t.system) {
			disks = max(disks, len(t.system.Hosts))
		}
	}
	if disks == 0 {
		return nil
	}

	if err := sandbox.ProbeDisks(disks); err != nil {
		return i18n.Errorf("a power loss that drops unflushed data needs root, loop devices and mkfs.ext4 (%w); "+
			"with `crash: none`, the fault keeps that data and needs none of them", err)
	}
	return nil
}
