package runner

import (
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

	var offered judged
	offered.collectMitigations(x.cluster)
	for _, m := range offered.safest {
		m.Against = []string{"lost", "skipped"}
		offered.mitigations = append(offered.mitigations, m.Last())
	}
	return offered.mitigations, nil
}
