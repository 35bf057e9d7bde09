package startup

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file checks that the brokers of a cluster belong together, whichever reader found them. It covers the cases in
// which package group lacks the evidence to separate them.

// checkConnected warns of each group of brokers that shares no coordinator and no peer with the first.
func (r *Runner) checkConnected(machines Members) {
	groups := deployment.Sets{}
	var brokers []*deployment.Machine
	keys := map[*deployment.Machine]string{}
	for _, m := range machines {
		peers := peerKeys(m, machines)
		if len(peers) > 0 && deployment.IsBroker(m) &&
			!slices.ContainsFunc(r.Out.Faults, func(f deployment.Fault) bool { return f.At == m.MemberLinks()[0].Item.At }) {
			brokers, keys[m] = append(brokers, m), peers[0]
		}
		if m.Role == "zookeeper" && !m.Standalone && len(peers) == 0 {
			peers = []string{"an ensemble whose members are not known"}
		}
		if m.Role != "broker" || m.Model == "rabbitmq" || deployment.IsController(m) {
			peers = append(peers, m.Hosts[:min(1, len(m.Hosts))]...)
		}
		groups.Join(peers)
	}
	for _, m := range brokers {
		first, it := brokers[0], m.MemberLinks()[0].Item
		if groups.Root(keys[m]) == groups.Root(keys[first]) {
			continue
		}
		why := i18n.Msg("%s and %s name no peer in common, so they may be separate clusters; they are simulated as one")
		switch it.Name {
		case "namesrvAddr":
			why = "%s and %s have different NameServers; they are simulated as one cluster"
		case "zookeeper.connect":
			why = "%s and %s have different ZooKeeper addresses; they are simulated as one cluster"
			first.Complete, m.Complete = false, false // they may be two clusters, each of which works
		}
		r.Log.Assume(m.Model, source.OrPlace(it.At, m.At), it.Spelling(), why, m.Label(), first.Label())
		groups.Join([]string{keys[first], keys[m]})
	}
}

// peerKeys identifies the servers that m names: by their address, and by their first name if they are among the
// machines. It returns nil if one of them is not known.
func peerKeys(m *deployment.Machine, machines []*deployment.Machine) (out []string) {
	for _, l := range m.MemberLinks() {
		target := linkedServer(m, machines, l)
		if target != nil {
			out = append(out, target.Hosts[0])
		}
		switch {
		case source.Unset(l.Item.Value) || source.Unset(l.Host):
			return nil
		case !deployment.Loopback(l.Host) && (target == nil || !target.HasNamesake(l.Host, machines)):
			out = append(out, strings.ToLower(l.Host))
		case target == nil && (l.Item.Name == "zookeeper.connect" || (l.Item.Name == "namesrvAddr" && m.Loose)):
			out = append(out, "localhost")
		}
	}
	return out
}

// linkedServer returns the server that a link of m names, or nil.
func linkedServer(m *deployment.Machine, machines []*deployment.Machine, l deployment.Link) *deployment.Machine {
	target, _ := m.Reached(l, machines)
	for _, o := range append([]*deployment.Machine{m}, machines...) { // of namesakes, the one on its own host
		named := deployment.AnswersTo(o.Hosts, l.Host) || deployment.AnswersTo(o.Hosts, deployment.ShortHost(l.Host))
		if deployment.Loopback(l.Host) {
			named = o == m && len(m.Hosts) > 0 && m.Host != ""
		}
		if named && (target == nil || (m.Network == nil && o.Host == m.Host && target.Host != m.Host)) {
			target = o
		}
	}
	return target
}
