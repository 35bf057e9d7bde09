package product

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

const (
	// recordOverhead is more than any broker stores with the body of a message.
	recordOverhead = 512
	// spare is how many times a size must hold the load. A third is below every share at which a broker acts by default.
	spare = 3
)

// Load is a system with upper bounds of what its run sends. They decide which sizes and limits the run cannot reach.
type Load struct {
	*scenarios.System
	Hardware scenarios.Hardware
	Duration sim.Time

	messages []float64 // of each stream
	bytes    float64   // of all streams
}

// LoadOf returns the load of a system. It takes every producer to send at its highest rate throughout.
func LoadOf(sc *scenarios.Scenario, sys *scenarios.System) *Load {
	l := &Load{System: sys, Hardware: sc.HardwareOf(sys), Duration: sc.Duration}
	var operated int64
	for _, op := range sc.OperationsOf(sys.Name) {
		operated = max(operated, highest(op.Rate))
	}
	for _, s := range sys.Streams {
		messages := float64(s.Backlog)
		for _, g := range s.Producers {
			messages += float64(max(operated, highest(g.Rate))) / 1e6 * float64(sc.Duration) / float64(sim.Second)
		}
		l.messages, l.bytes = append(l.messages, messages), l.bytes+messages*float64(s.MessageSize+recordOverhead)
	}
	return l
}

// highest returns the highest rate of a schedule, in millionths of a message per second.
func highest(rate []models.RateStep) (micros int64) {
	for _, step := range rate {
		micros = max(micros, step.Micros())
	}
	return micros
}

// FitsInto reports whether the run stays far below a size in bytes.
func (l *Load) FitsInto(size int64) bool { return spare*l.bytes < float64(size) }
