package advice

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// This file has the mitigations that change what surrounds the brokers and the applications.

// supervisor returns the mitigation for consumers that stay down after a crash, and leave their work undone or to the others.
func supervisor(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	const restart = 5 * sim.Second
	m := models.Mitigation(models.AgainstReads, "it requires a supervisor, such as systemd or Kubernetes").Whole().Given("slow-consumer", "client-down").
		Noting("It helps only if the consumers do not crash again.")
	m.Action = i18n.Textf("restarting a crashed consumer within %d s", int(restart/sim.Second))
	for i, f := range sc.Faults {
		kind := faults.KindOf(f.Action)
		isProducer := func(t faults.Term) bool { return strings.HasPrefix(t.Word, "producer") }
		supervised := kind.Crashes && !kind.CutsPower && f.AimsAtClients() && !slices.ContainsFunc(f.Selector.Terms, isProducer)
		if supervised && !f.Permanent && f.Concerns(sys.Name) && (f.Duration == 0 || f.Duration >= 2*restart) {
			m.Set = append(m.Set, fmt.Sprintf("/faults[%d].duration=%s", i, restart))
		}
	}
	return m
}

// withShorterSession adds to a supervisor the model's shorter session, for which a group would still wait after a restart.
func withShorterSession(supervisor models.Cure, model []models.Cure) models.Cure {
	i := slices.IndexFunc(model, func(m models.Cure) bool {
		return len(m.Set) > 0 && strings.HasPrefix(m.Set[0], "consumer.session.timeout.ms=")
	})
	if i < 0 || len(supervisor.Set) == 0 {
		return models.Cure{}
	}
	m := supervisor.Plus(model[i]).Whole().Given("consumer.session.timeout.ms")
	m.Action = i18n.Textf("%s, with %s", supervisor.Action, strings.ReplaceAll(strings.Join(model[i].Set, " + "), "consumer.", ""))
	return m
}

// stopSlowServer returns the mitigation for one broker whose slow disk holds up the others.
func stopSlowServer(sc *scenarios.Scenario, sys *scenarios.System, r *result.Result) models.Cure {
	const noticed = 10 // seconds
	i := slices.IndexFunc(r.Faults, func(f result.Fault) bool { return faults.KindOf(f.Action).SlowsDisk })
	if i < 0 || len(r.Faults) > 1 || len(r.Faults[i].Hosts) != 1 {
		return models.Cure{}
	}
	host, at := r.Faults[i].Hosts[0], r.Faults[i].From.Whole()+noticed
	m := models.Mitigation(models.AgainstDowntime, "the cluster runs with one replica less until the disk is replaced",
		fmt.Sprintf("/faults[%d]={at: %ds, action: kill, selector: %s, systems: [%s]}", len(sc.Faults), at, host, sys.Name))
	m.Action = i18n.Textf("killing %s within %d s", host, noticed)
	return m.Noting("Check first that its other replicas are in sync.").Given(string(blocker.DiskSlow))
}

// fasterLinks returns the mitigation for a load that links of up to 1 Gbit/s cannot carry.
func fasterLinks(sc *scenarios.Scenario, sys *scenarios.System) models.Cure {
	const bytesPerMbit = 125_000
	have := sc.HardwareOf(sys).NIC
	change := fmt.Sprintf("/systems.%s.network.bandwidth=%dMbit", sys.Name, 10*have/bytesPerMbit)
	m := models.Mitigation(models.AgainstWrites, "it requires a faster network", change)
	m.Action = i18n.Textf("using links of %s instead of %s", blocker.Bits(10*have), blocker.Bits(have))
	return m.Given("common.busy-links", "common.interface-saturated").Last().If(have >= bytesPerMbit && have <= 1000*bytesPerMbit)
}
