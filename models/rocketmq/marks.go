package rocketmq

import (
	"slices"

	"github.com/mqsim/mqsim/models/rocketmq/broker"
	"github.com/mqsim/mqsim/sim"
)

// uncleanElection marks the messages that a master from outside the SyncStateSet may lack.
const uncleanElection = "unclean-election"

// extendMarksOverTerms lets the mishaps of controller mode also cover what the masters of that time went on to store.
// A deposed master takes sends until it learns of its successor, and those are lost for the same reason.
func (c *Cluster) extendMarksOverTerms() {
	for i := range c.w.Trace.Mishaps {
		m := &c.w.Trace.Mishaps[i]
		if !slices.Contains([]string{uncleanElection, broker.SharedEpoch, broker.HastyShrink}, m.What) {
			continue
		}

		for _, s := range c.brokers {
			if c.names[s.group]+"/" == m.Part {
				m.SentBy = max(m.SentBy, c.findEndOfTerm(s.host, m.At, s.host == m.Host))
			}
		}
	}
}

// findEndOfTerm returns when a broker that was master at a time, or was elected by then, stepped down or died; 0 for any other.
func (c *Cluster) findEndOfTerm(h *sim.Host, at sim.Time, elected bool) sim.Time {
	master := elected
	for _, r := range c.w.Trace.Roles {
		switch {
		case r.Host != h:
		case r.At <= at:
			master = elected || r.Role == "master"
		case master && r.Role != "master":
			return r.At
		}
	}

	if master {
		return c.w.Now()
	}
	return 0
}
