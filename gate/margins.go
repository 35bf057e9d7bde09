package gate

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file compares how many failures two clusters tolerate. A cluster that already has a finding can lose redundancy without
// a further one, so the effects of single failures do not show that.

// The measures that follow from the hosts and the topics, and so also from an audit that records no margins.
const (
	brokers     = "brokers"
	voters      = "voters"
	nameServers = "nameservers"
	zones       = "zones"
	durable     = "durable"
)

// reductions say what it means that a measure has fallen.
var reductions = map[string]i18n.Msg{
	brokers:              "fewer failures of brokers or nodes are tolerated",
	voters:               "fewer failures of controllers or ZooKeeper servers are tolerated",
	nameServers:          "fewer failures of NameServers are tolerated",
	zones:                "fewer failures of zones are tolerated",
	durable:              "the queue is no longer durable",
	auditrecord.Replicas: fewerReplicas,
	auditrecord.Majority: fewerReplicas,
	auditrecord.Volume:   "no volume holds the data any more",
}

const fewerReplicas i18n.Msg = "fewer failures of replicas are tolerated"

// decidingKeys are the settings from which a measure follows.
var decidingKeys = map[string]string{
	brokers:              serverKeys,
	voters:               "controllers zookeepers",
	nameServers:          "nameservers",
	zones:                serverKeys + " zones broker.rack",
	durable:              "durable auto-delete exclusive",
	auditrecord.Replicas: replicaKeys,
	auditrecord.Majority: replicaKeys,
}

const (
	serverKeys  = "brokers nodes brokerGroups slaves"
	replicaKeys = "brokers nodes slaves mode replication.factor x-queue-type x-quorum-initial-group-size x-initial-cluster-size ha-mode ha-params"
)

// nameTopicsOf returns the topics for which a setting stands as the subject of a margin; zero for any other name.
func nameTopicsOf(setting string) i18n.Text {
	return map[string]i18n.Text{
		"default.replication.factor":               i18n.T("new topics"),
		"offsets.topic.replication.factor":         i18n.Raw("__consumer_offsets"),
		"transaction.state.log.replication.factor": i18n.Raw("__transaction_state"),
	}[setting]
}

// usualReplicas is the number beyond which brokers and zones add capacity. They add redundancy only through more replicas, which
// have their own measure.
const usualReplicas = 3

// measureMargins adds the margins of the servers and of durability to the recorded ones. Servers on one machine count as one.
func (c *auditedCluster) measureMargins() auditrecord.Margins {
	m, domains := auditrecord.Margins{}, auditrecord.Margins{}
	maps.Copy(m, c.Record.Margins)
	for name, kinds := range c.Record.Topics {
		m.Set(durable, name, min(len(kinds), 1))
	}

	for _, h := range c.Hosts {
		switch {
		case strings.HasPrefix(h.Name, "namesrv"):
			domains.Set(nameServers, h.Machine, 1)
		case h.Coordinator:
			domains.Set(voters, h.Machine, 1)
		default:
			domains.Set(brokers, h.Machine, 1)
			domains.Set(zones, h.Zone.En, 1)
		}
	}

	for measure, of := range domains {
		n := len(of)
		m.Set(measure, "", map[string]int{nameServers: n - 1, voters: (n - 1) / 2, brokers: min(n, usualReplicas) - 1, zones: min(n, usualReplicas) - 1}[measure])
	}
	if c.Record.Settings["controllers"].Value == "combined" {
		m.Set(voters, "", m[brokers][""]/2)
	}
	return m
}

// compareMargins reports each measure by which a subject tolerates fewer failures.
func (p *clusterPair) compareMargins() (shrinks bool) {
	was, is := p.base.measureMargins(), p.now.measureMargins()
	for _, key := range slices.Sorted(maps.Keys(was)) {
		measure, _, _ := strings.Cut(key, ":")
		names := findReduced(was[key], is[key], measure != durable) // a temporary queue is hardly the successor of a durable one
		if names == nil {
			continue
		}

		problem := Problem{Class: Regression, Why: qualify(reductions[measure].Text(), names)}
		for _, name := range names {
			problem.Failures = append(problem.Failures, strings.TrimSuffix(measure+":"+name, ":"))
		}
		if measure == auditrecord.Volume { // no setting explains it
			p.report(problem, nil)
		} else {
			p.reportCauses(problem, p.selectKeys(names), func(d Difference) bool { return p.decides(d, measure, names) })
		}
		shrinks = true
	}
	return shrinks
}

// decides reports whether a changed key can have reduced a measure of some subjects.
func (p *clusterPair) decides(d Difference, measure string, subjects []string) bool {
	if _, name, _ := strings.Cut(d.Key, ".broker."); !nameTopicsOf(name).IsZero() {
		return slices.Contains(subjects, name)
	}
	if measure == voters && p.now.Record.Settings["controllers"].Value == "combined" && d.names("brokers") {
		return true
	}
	return slices.ContainsFunc(strings.Fields(decidingKeys[measure]), d.names)
}

// findReduced returns the subjects whose margin has fallen, in order. With renames, new subjects succeed those that have gone.
// Which succeeds which is unknown, so the safest new ones are compared with the weakest old ones.
func findReduced(was, is map[string]int, renames bool) (names []string) {
	var gone []int
	var added []string
	for name, before := range was {
		if _, stays := is[name]; !stays && renames {
			gone = append(gone, before)
		}
	}
	for name, after := range is {
		if before, known := was[name]; !known {
			added = append(added, name)
		} else if after < before {
			names = append(names, name)
		}
	}

	slices.Sort(gone)
	slices.SortFunc(added, func(a, b string) int { return cmp.Or(is[a]-is[b], strings.Compare(a, b)) })
	for i, name := range added[max(0, len(added)-len(gone)):] {
		if is[name] < gone[i] {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
