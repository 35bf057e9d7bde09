package rabbitmq

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/rabbitmq/stats"
	"github.com/mqsim/mqsim/models/rabbitmq/stream"
	"github.com/mqsim/mqsim/models/rabbitmq/tables"
	"github.com/mqsim/mqsim/sim"
)

// unsavedFor is how long a declaration may be missing from the disk of a real node. Ra saves the name of a new member on a timer
// (ra_directory:init), and only the node that runs a transaction syncs Mnesia's log (rabbit_mnesia:execute_mnesia_transaction).
// Both libraries lost a declaration to an earlier kill -9, and neither did after this time.
const unsavedFor = 3 * sim.Second

// Caveats names the blind spots that the run has reached, where a real cluster can fare worse than the model.
func (c *Cluster) Caveats() (caveats []i18n.Text) {
	if nodes := c.stats.Damaged; len(nodes) > 0 {
		caveats = append(caveats, i18n.Textf("%s started with damaged files; mqsim keeps what is readable, but a real node often fails to recover",
			nodes[0].Name))
	}
	if slices.ContainsFunc(c.w.Trace.Notices, func(e sim.DomainEvent) bool { return e.Kind == tables.EmptyMajority }) {
		caveats = append(caveats, i18n.T("a majority of the Khepri nodes started empty; here they rejoin the old cluster, but real ones can form a new one"))
	}
	if queue := c.findYoungQueue(); queue != "" {
		caveats = append(caveats, i18n.Textf("a crash came within %d s of declaring %s; mqsim keeps the queue, but a real one can lose its messages or never return",
			int(unsavedFor/sim.Second), queue))
	}
	return caveats
}

// findYoungQueue returns the first queue whose declaration a real cluster could have lost in a crash, or "".
func (c *Cluster) findYoungQueue() string {
	crashes := slices.DeleteFunc(slices.Clone(c.w.Trace.Events), func(e sim.DomainEvent) bool {
		isKill := e.Kind == "process-died" && strings.HasSuffix(e.Text, ": killed")
		return !isKill && e.Kind != "host-down"
	})

	for _, d := range c.stats.Declarations {
		if d.Queue != stream.CoordinatorName && c.couldForget(d, crashes) {
			return d.Queue
		}
	}
	return ""
}

// couldForget reports whether crashes hit all that would remember a declaration before it was saved.
func (c *Cluster) couldForget(d stats.Declaration, crashes []sim.DomainEvent) bool {
	survives := func(node *sim.Host) bool {
		return !slices.ContainsFunc(crashes, func(e sim.DomainEvent) bool { return e.Host == node && e.At >= d.At && e.At < d.At+unsavedFor })
	}
	if d.Member != nil {
		return !survives(d.Member)
	}

	// A single node has synced its own transaction, and a restarted one copies the tables of any that still runs.
	return len(c.servers) > 1 && !slices.ContainsFunc(c.servers, survives)
}
