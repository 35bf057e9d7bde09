package runner

import (
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// Mitigations returns the changes that a system's model offers for its configuration, in order of preference. It runs
// nothing, so none of them is verified.
func Mitigations(sc *scenarios.Scenario, sys *scenarios.System) ([]models.Cure, error) {
	x, err := prepare(manner{plain: true}, sc, sys, sc.Seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer x.release()
	if c, ok := x.cluster.(models.Curer); ok {
		return c.Cures(), nil
	}
	return nil, nil
}
