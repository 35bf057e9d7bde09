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
		list = append(list, m.Last())
	}
	list[0] = list[0].For("lost", "skipped", "discarded") // a report has the recommended setup in place of the migration
	return list
}
