package verify

import (
	"errors"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// This file removes from a scenario what a real cluster does not get, so that the prediction is of what runs.

// leaveOut removes the idle settings, and the overrides of the hardware, of which the checker has left only idle ones.
func (p *Plan) leaveOut() scenarios.Problems {
	sc := p.scenario
	var treatments []func(models.Section, models.Entry) product.Treatment
	var sets []string
	for _, t := range p.targets {
		load := product.LoadOf(sc, t.system)
		treatments = append(treatments, product.Of(t.system.Model).Treatments(load))
		if passesMemory(t.system) && len(hardwareKeys(sc, t.system)) > 0 {
			sets = append(sets, fmt.Sprintf("%s.cpu.memory=%dB", t.system.Name, load.Hardware.Memory))
		}
	}
	if problems, failed := errors.AsType[scenarios.Problems](sc.SetAll(append(clearHardware(sc), sets...))); failed {
		return problems
	}
	for i := range p.targets {
		t := &p.targets[i]
		t.system = sc.System(t.system.Name)
		for in, settings := range settingsOf(t.system) {
			*settings = slices.DeleteFunc(slices.Clone(*settings), func(e models.Entry) bool { return treatments[i](in.section, e) == product.Idle })
		}
		t.system.Set, _ = models.Resolve(t.system.Table, t.system.System) // the rest was valid before
	}
	return nil
}

// passesMemory reports whether a system's brokers can be told the size of their memory, as RabbitMQ's nodes can.
func passesMemory(sys *scenarios.System) bool { return sys.Model == "rabbitmq" }

// clearHardware returns the arguments of --set that empty every override of the hardware. One in an entry is emptied in all
// entries, because it may come from another that the entry is like.
func clearHardware(sc *scenarios.Scenario) (sets []string) {
	for _, sys := range sc.Systems {
		for _, key := range hardwareKeys(sc, sys) {
			if key.owner == "" {
				sets = append(sets, key.section+"={}")
				continue
			}
			for _, name := range sc.Names() {
				sets = append(sets, name+"."+key.section+"={}")
			}
		}
	}
	return sliceutil.SortedSet(sets)
}
