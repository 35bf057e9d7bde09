package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/sim"
)

// Caveats names the blind spots that the run has reached, where a real cluster can fare worse than the model.
func (c *Cluster) Caveats() []i18n.Text {
	stopsBroker := func(e sim.DomainEvent) bool {
		return (e.Kind == "process-died" || e.Kind == "host-down") && e.Host != nil && c.brokerNamed(e.Host.Name) != nil
	}
	if c.mode() != "dledger" || !slices.ContainsFunc(c.w.Trace.Events, stopsBroker) {
		return nil
	}
	return []i18n.Text{i18n.T("a restarted DLedger leader is assumed to accept no sends until it is master; a real one accepts them, and can lose them")}
}
