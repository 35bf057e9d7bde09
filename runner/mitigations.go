package runner

import (
	"slices"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// Mitigations returns the changes that a system's model offers for its configuration, in order of preference. It runs
// nothing, so none of them is verified. The safest settings come last, as last resorts against a loss.
func Mitigations(sc *scenarios.Scenario, sys *scenarios.System) ([]models.Cure, error) {
	x, err := prepare(manner{plain: true}, sc, sys, sc.Seed, "", nil)
	if err != nil {
		return nil, err
	}
	defer x.release()

	c, ok := x.cluster.(models.Curer)
	if !ok {
		return nil, nil
	}
	return slices.Concat(c.Cures(), listSafest(c)), nil
}

func listSafest(c models.Curer) (list []models.Cure) {
	for _, m := range c.Harden() {
		m.Against = []string{"lost", "skipped"}
		list = append(list, m.For("lost", "skipped", "discarded").Last())
	}
	return list
}
