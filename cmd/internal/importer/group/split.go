package group

import (
	"cmp"
	"net"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file tells the clusters of one Compose file or one set of manifests apart.

// peerOf returns the name of the server behind a link: that of its service, or else its address.
func peerOf(m *deployment.Machine, l deployment.Link, machines []*deployment.Machine) string {
	if target, _ := m.Reached(l, machines); target != nil {
		return target.Hosts[0]
	}
	if m.Network != nil {
		return l.Host
	}
	return deployment.ShortHost(l.Host)
}

// splitClusters names the clusters of containers that do not belong together: they use other controllers, another
// ZooKeeper ensemble or path, other NameServers or another Erlang cookie. A server whose addresses say nothing
// belongs to the first cluster. It returns a copy of a ZooKeeper server for each further cluster that uses it.
func (r *Grouper) splitClusters(machines []*deployment.Machine) (shared []*deployment.Machine) {
	services, linked, groups := map[string]bool{}, map[string]bool{}, deployment.Sets{}
	markPeers(machines, services, linked)
	keys := joinPeers(machines, services, linked, groups)
	names := map[string]string{} // of the clusters, by their set and ZooKeeper path
	var order []string
	keyOf := func(m *deployment.Machine) string { return groups.Root(keys[m]) + "/" + m.Chroot() }
	for _, m := range machines {
		if k := keyOf(m); m.Role == "broker" && keys[m] != "" && names[k] == "" {
			it := m.Items.Find("zookeeper.connect")
			if i := slices.IndexFunc(order, func(o string) bool { return source.Within(o, groups.Root(keys[m])) }); i >= 0 && it != nil {
				r.Log.Warn(it.At, it.Spelling(),
					"%s and %s have different chroot paths in ZooKeeper, so they are separate clusters", m.Label(), source.Short(names[order[i]]))
			}
			names[k], order = m.Name, append(order, k)
		}
	}
	if len(order) < 2 {
		return nil
	}
	if first := machines[0]; len(order) == len(machines) && first.Network != nil && first.Model == "kafka" && deployment.IsController(first) {
		r.Log.Warn(first.At, first.Name, "each of the %d servers names only itself as a controller, so they are separate clusters", len(order))
	}
	for _, m := range machines {
		own := slices.IndexFunc(order, func(k string) bool { return strings.HasPrefix(k, groups.Root(cmp.Or(m.Hosts...))+"/") })
		m.Cluster = cmp.Or(names[keyOf(m)], names[order[max(own, 0)]])
		for _, k := range order {
			if m.Role == "zookeeper" && source.Within(k, groups.Root(keys[m])) && names[k] != m.Cluster {
				one := *m
				one.Cluster = names[k]
				shared = append(shared, &one)
			}
		}
	}
	return shared
}

// joinPeers puts each server into one set with those that it names, and returns a member of the set of each.
func joinPeers(machines []*deployment.Machine, services, linked map[string]bool, groups deployment.Sets) map[*deployment.Machine]string {
	keys := map[*deployment.Machine]string{}
	for _, m := range machines {
		names := slices.DeleteFunc(slices.Clone(m.Hosts), func(name string) bool {
			return deployment.Loopback(name) || (!linked[name] && m.HasNamesake(name, machines))
		})
		placed := false
		for _, l := range m.Links() {
			peer := peerOf(m, l, machines)
			alone := deployment.Loopback(peer) && deployment.IsController(m) && (m.Network == nil || m.Isolated()) // its only controller is itself
			if services[peer] {
				names = append(names, peer)
			}
			if m.Network != nil && !deployment.Loopback(l.Host) && net.ParseIP(l.Host) != nil { // the same server, from whichever host
				names = append(names, l.Host+":"+l.Port)
			}
			placed = placed || services[peer] || alone
		}
		if cookie := m.Cookie.Value; cookie != "" && !source.Unset(cookie) {
			names, placed = append(names, "cookie "+cookie), true
		}
		groups.Join(names)
		if len(names) > 0 && (placed || m.Role != "broker") {
			keys[m] = names[0]
		}
	}
	return keys
}

// markPeers notes the names that can tell clusters apart in services, and those that a server names in linked.
func markPeers(machines []*deployment.Machine, services, linked map[string]bool) {
	for _, m := range machines {
		for _, host := range m.Hosts {
			services[host] = host != "" && !deployment.Loopback(host)
		}
	}
	ids, repeated := map[string]bool{}, false
	for _, m := range machines {
		id := deployment.BrokerID(m)
		repeated, ids[id] = repeated || (ids[id] && source.Digits.MatchString(id)), true
	}
	for _, m := range machines {
		for _, l := range m.Links() { // with repeated ids, coordinators outside the files tell clusters apart too
			peer := peerOf(m, l, machines)
			linked[peer] = true
			services[peer] = services[peer] || (repeated && !deployment.Loopback(peer) && !source.Unset(peer))
		}
	}
}

// mergeNodeFiles merges the files of RabbitMQ that belong to one node: rabbitmq.conf, the files of conf.d, and
// advanced.config, which counts most. Files that set mostly the same keys are those of different nodes.
func (r *Grouper) mergeNodeFiles(machines []*deployment.Machine) []*deployment.Machine {
	var nodes, advanced, rest []*deployment.Machine
	add := func(list []*deployment.Machine, m *deployment.Machine) []*deployment.Machine {
		if len(list) == 0 || (sameKeys(list[len(list)-1].Items, m.Items) && !strings.Contains(m.At.File, "conf.d")) {
			return append(list, m)
		}
		last := list[len(list)-1]
		if both := last.At.File + m.At.File; !strings.Contains(both, "conf.d") && !strings.Contains(both, "-env") && !strings.Contains(both, "advanced") {
			r.Log.Assume("rabbitmq", m.At, "", "this file and %s set different keys, so they are assumed to belong to one node", source.Short(last.At.File))
		}
		last.Items = append(last.Items, m.Items...)
		return list
	}
	for _, m := range machines {
		switch {
		case m.Model != "rabbitmq" || !m.Loose:
			rest = append(rest, m)
		case m.Style == product.ErlangStyle:
			advanced = add(advanced, m)
		default:
			nodes = add(nodes, m)
		}
	}
	if len(nodes) == 0 {
		return append(rest, advanced...)
	}
	for i, m := range nodes {
		if len(advanced) > 0 {
			m.Items = append(m.Items, advanced[min(i, len(advanced)-1)].Items...)
		}
	}
	return append(rest, nodes...)
}

// sameKeys says that a has more than half of the names of b.
func sameKeys(a, b source.Items) bool {
	names, shared := map[string]bool{}, 0
	for _, it := range a {
		names[it.Name] = true
	}
	for _, it := range b {
		if names[it.Name] {
			shared++
		}
	}
	return 2*shared > len(b)
}

// separateDeployments handles containers in the cluster of a chart or a service, which configures only its own servers. They
// are another cluster if only one side uses KRaft.
func (r *Grouper) separateDeployments(machines []*deployment.Machine) {
	i := slices.IndexFunc(machines, func(m *deployment.Machine) bool { return m.Wired() && deployment.IsBroker(m) && m.Cluster == "" })
	k := slices.IndexFunc(machines, func(m *deployment.Machine) bool { return m.Contained && deployment.IsBroker(m) && m.Cluster == "" })
	if i < 0 || k < 0 {
		return
	}
	installed, own := machines[i], machines[k]
	kraft := installed.Items.Get("process.roles") != ""
	if kraft == (own.Items.Get("process.roles") != "") {
		r.Log.Assume(own.Model, own.At, own.Name,
			"this server is assumed to be in one cluster with those of %s; if it is not, pass each by itself", installed.At.String())
		return
	}
	r.Log.Warn(own.At, own.Name, "this server and those of %s do not both use KRaft, so they are separate clusters", installed.At.String())
	for _, m := range machines {
		if m.Cluster == "" && ((m.Role == "zookeeper" && kraft) || (m.Role != "zookeeper" && m.Contained)) {
			m.Cluster = own.Name
		}
	}
}
