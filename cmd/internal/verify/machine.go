package verify

import (
	"math"
	"runtime"
	"slices"
	"time"

	"github.com/mqsim/mqsim/cmd/internal/verify/cpuspeed"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// Machine is what all processes of a real run share. Predictions are made for it.
type Machine struct {
	Cores int `json:"cores"`
	// Speed is its cpu.speed. Reports of earlier releases do not have it.
	Speed float64 `json:"cpu_speed,omitempty"`
}

// Reference is the machine of the stored runs. It stands in for this one until that has been measured.
var Reference = Machine{Cores: 2, Speed: 1.0 / sim.Speedup}

// harnessDelay is what driving a real consumer adds to the processing of each message: two passes through its pipes.
// A consumer without a processing time is not slowed like that: it finishes a whole burst as it comes through the pipe.
const harnessDelay = sim.Millisecond

func measureMachine() (Machine, error) {
	speed, err := cpuspeed.OfThisMachine(time.Second / 2)
	return Machine{Cores: runtime.NumCPU(), Speed: max(0.01, math.Round(100*speed)/100)}, err
}

// host returns a copy of a scenario with only one of its systems, as that runs on the machine.
func (m Machine) host(sc *scenarios.Scenario, sys *scenarios.System) (*scenarios.Scenario, *scenarios.System) {
	sys = sc.OnOneMachine(sys, m.Cores, int64(math.Round(1000*m.Speed)))
	sys.Streams = slices.Clone(sys.Streams)
	for i := range sys.Streams {
		stream := &sys.Streams[i]
		stream.Consumers = slices.Clone(stream.Consumers)
		for j := range stream.Consumers {
			if c := &stream.Consumers[j]; c.Process > 0 {
				c.Process += harnessDelay
			}
		}
	}
	hosted := *sc
	hosted.Systems = []*scenarios.System{sys}
	return &hosted, sys
}
