package audit

import (
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// This file completes a plan that adds Kafka brokers. No failure of the present cluster shows what else the larger one needs, and
// nothing is searched on top of a plan.

// withMoreCoordinators gives the mitigations that add brokers the model's one for too few ZooKeeper servers or controllers, without which
// the new replicas could not fail over. A controller that shares a broker's machine grows with the brokers; see changeTopology.
func (p *plan) withMoreCoordinators(list []models.Cure) []models.Cure {
	isDedicated := p.count("controllers") > 0 && !slices.Contains(p.machine("broker-1"), "controller-1")
	i := slices.IndexFunc(list, func(m models.Cure) bool {
		return slices.Equal(m.Set, []string{"zookeepers=3"}) || (isDedicated && slices.Equal(m.Set, []string{"controllers=3"}))
	})

	for k, m := range list {
		if i >= 0 && slices.Contains(m.Set, "brokers=3") {
			list[k] = m.Plus(list[i])
		}
	}
	return list
}

// spellRestoredFactors returns the replication factors that a plan with more brokers keeps, and that tooFewBrokers advises to lower.
func (p *plan) spellRestoredFactors(larger *plan) (changes []result.Text) {
	if larger.count("brokers") == p.count("brokers") || p.tooFewBrokers() == nil {
		return nil
	}

	for _, name := range []string{offsetsFactor, defaultFactor} {
		if n := larger.number(name); n > p.count("brokers") && n == p.number(name) {
			changes = append(changes, p.spell(change{models.Broker, name, strconv.Itoa(n)}, p.settings(models.Broker, name)[0]))
		}
	}
	return changes
}
