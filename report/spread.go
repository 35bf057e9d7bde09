package report

import "github.com/mqsim/mqsim/result"

// This file finds the guarantees that fail with other seeds; seeds.go has the words.

// otherSeeds returns the valid repetitions of a system's only run. They have figures and failed expectations, but no causes.
func (y *system) otherSeeds() []*result.Result {
	return y.everySeed[min(len(y.runs), len(y.everySeed)):]
}

// newViolations returns the other seeds that violate a guarantee, unless the chosen one does too.
func (y *system) newViolations() (seeds []uint64) {
	for _, r := range y.otherSeeds() {
		if r.Metrics["violations"] > 0 && y.runs[0].Metrics["violations"] == 0 {
			seeds = append(seeds, r.Seed)
		}
	}
	return seeds
}
