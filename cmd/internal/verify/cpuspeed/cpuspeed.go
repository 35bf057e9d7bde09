// Package cpuspeed measures a machine's cpu.speed with a reference workload.
package cpuspeed

import (
	"math"
	"runtime"
	"time"

	"github.com/mqsim/mqsim/sim"
)

// Reference is the CPU time, in nanoseconds, of one step of each half of the reference workload.
type Reference struct {
	User   int64 `json:"user"`
	Kernel int64 `json:"kernel"`
}

// Calibration is the reference workload on all vCPUs of the machine on which the models' costs were measured.
var Calibration = Reference{User: 1330, Kernel: 12485}

// Speed returns the cpu.speed of a machine with these times: the geometric mean over both halves.
func (r Reference) Speed() float64 {
	user, kernel := float64(Calibration.User)/float64(r.User), float64(Calibration.Kernel)/float64(r.Kernel)
	return math.Sqrt(user*kernel) / sim.Speedup
}

// OfThisMachine runs each half of the workload on all cores for some time, and returns their cpu.speed.
func OfThisMachine(length time.Duration) (float64, error) {
	r, err := Measure(runtime.NumCPU(), length)
	return r.Speed(), err
}
