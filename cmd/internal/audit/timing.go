package audit

import (
	"slices"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// timing is a course of a failure that loses messages which the usual course keeps. Only loss is measured in it.
type timing uint8

const (
	usual         timing = iota
	quickRepair          // see quickRepairs
	slowFollowers        // the other brokers pause from stallMillis before the failure until as long after it
)

// stallMillis is half of a usual pause of a garbage collector. Without it, whether the followers lack a message that their
// leader has acknowledged alone is a matter of luck.
const stallMillis = 30

// stallName names that pause among the faults of a run.
const stallName = "stall"

// quickRepairs are the seconds after which a fault is repaired quickly. A server that has lost data is back before any
// failover, so it can lead again with less than it had acknowledged. One that was only silent is back just after the
// failover, while it and some clients still take it for the leader.
var quickRepairs = map[string]int{"power-loss": 1, "wipe": 1, "pause": 20, "partition": 20}

// timingClauses qualify an effect that only one timing has.
var timingClauses = map[timing]i18n.Msg{
	quickRepair:   "%s (if the repair takes only seconds)",
	slowFollowers: "%s (if the followers are a few milliseconds behind)",
}

// timings returns the unusual timings with which a failure is run too.
func (p *plan) timings(f *failure) (list []timing) {
	if len(f.faults) > 1 || f.lossOnly {
		return nil
	}
	if len(f.faults) == 1 && quickRepairs[f.faults[0].action] > 0 && !f.faults[0].permanent {
		list = append(list, quickRepair)
	}
	if n := len(p.survivors(f)); p.electsLaggingReplicas() && n > 0 && n < len(p.brokers()) {
		list = append(list, slowFollowers)
	}
	return list
}

// electsLaggingReplicas reports whether a replica for which the leader does not wait can take over from it.
func (p *plan) electsLaggingReplicas() bool {
	return (p.Model == kafka && p.set.Str(models.ProducerSection, "acks") != "all") ||
		(p.topology("mode") == "controller" && !p.set.Bool(models.Broker, "allAckInSyncStateSet"))
}

// survivors returns the brokers that do not fail, or that are not the first to be restarted.
func (p *plan) survivors(f *failure) []string {
	return slices.DeleteFunc(p.brokers(), func(host string) bool {
		return slices.Index(f.restarts, host) == 0 || slices.ContainsFunc(f.faults, func(x fault) bool { return slices.Contains(x.targets, host) })
	})
}

// timed returns the failure with a timing.
func (f *failure) timed(t timing) *failure {
	other := *f
	other.timing = t
	if t == quickRepair && len(f.faults) > 0 {
		other.seconds = failsAt + quickRepairs[f.faults[0].action]
	}
	return &other
}
