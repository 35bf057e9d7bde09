package compare

import (
	"errors"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/capacity"
	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file applies --set: the settings of clients, and the real load of deployments.

// loadSet matches a --set that states a part of the load. As in run, it can begin with a system, a broker or *.
var loadSet = lazyregexp.New(`^(?:([^=]+)\.)?workload\.([^=]*)=(.*)$`)

// applySets gives both sides the sets. Each has to apply to a cluster of the work tree, if that has any. Options.Sets keeps those of the clients.
func (ch *Change) applySets() (err error) {
	var ofClients, ofLoad []string
	for _, set := range ch.opt.Sets {
		if loadSet.MatchString(set) {
			ofLoad = append(ofLoad, set)
		} else {
			ofClients = append(ofClients, set)
		}
	}
	ch.opt.Sets = ofClients
	ch.base.loadSets, ch.now.loadSets = ofLoad, ofLoad

	_ = audit.ApplySets(ch.base.clusters, ofClients) // the change may add the cluster that a setting is for
	if len(ch.now.clusters) == 0 {
		return nil
	}

	for _, set := range ofLoad {
		m := loadSet.FindStringSubmatch(set)
		isSubject := func(c *importer.Cluster) bool { return takesLoad(c, m[1]) }
		if problem := new(capacity.Load).Set(m[2], m[3]); problem != nil {
			err = errors.Join(err, refuse("--set %s: %s", set, problem))
		} else if !slices.ContainsFunc(ch.now.clusters, isSubject) {
			err = errors.Join(err, refuse("--set %s: the paths have no such deployment; a scenario states its load in its own file", set))
		}
	}
	return errors.Join(err, audit.ApplySets(ch.now.clusters, ofClients))
}

// takesLoad reports whether a load that is stated for a system is that of a cluster.
func takesLoad(c *importer.Cluster, system string) bool {
	return c.Scenario == "" && slices.Contains([]string{"", "*", c.Model, c.Name}, system)
}

// findLoad returns what the sets state about the load of a cluster.
func (s *side) findLoad(c *importer.Cluster) (load capacity.Load) {
	for _, set := range s.loadSets {
		if m := loadSet.FindStringSubmatch(set); takesLoad(c, m[1]) {
			_ = load.Set(m[2], m[3]) // applySets has checked it
		}
	}
	return load
}
