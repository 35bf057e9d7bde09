package importer

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/group"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

// rocketmq makes an entry of the machines of a cluster.
func (r *clusterReader) rocketmq(machines []*deployment.Machine) *Cluster {
	var brokers, namesrvs, controllers []*deployment.Machine
	number := r.nearby.VersionOf(machines, deployment.Written(machines)).Number
	for _, m := range machines {
		if !m.Wired() {
			r.native.ParseAsRocketMQ(m, cmp.Or(r.Options.Version, m.Version.Number, number))
		}
		switch m.Role {
		case "namesrv":
			namesrvs = append(namesrvs, m)
		case "controller":
			controllers = append(controllers, m)
		default:
			brokers = append(brokers, m)
		}
	}
	if len(brokers) == 0 {
		r.Log.Warn(machines[0].At, machines[0].Name, "this coordinator belongs to no broker in the files; it was left out")
		return nil
	}
	c := &Cluster{Model: "rocketmq", style: brokers[0].Style}
	all := deployment.Written(brokers)
	mode := deployment.RocketMode(all)
	r.version(c, machines, all, func(l *models.VersionLine) bool {
		switch mode {
		case "dledger":
			return models.CompareVersions(l.Last, "4.5") >= 0
		case "classic":
			return true
		}
		return models.CompareVersions(l.Last, "5.0") >= 0
	})
	groups := r.groups.RocketGroups(r.groups.Each(brokers), mode)
	c.key("mode", mode, modeAt(all, mode), result.Text{})
	r.rocketSize(c, groups, len(deployment.EachServer(brokers)), mode)
	r.rocketCoordinators(c, groups, all, namesrvs, controllers, mode)
	var hosts []string
	var members []*deployment.Machine
	slaves, _ := strconv.Atoi(c.Topological("slaves"))
	for i, g := range groups {
		for id := range slaves + 1 {
			members = append(members, g.Members[min(id, len(g.Members)-1)])
			hosts = append(hosts, fmt.Sprintf("broker-%c-%d", 'a'+rune(i), id))
		}
	}
	r.settings(c, members, hosts, func(_ *deployment.Machine, it source.Item) (source.Item, bool) {
		return r.useRocketSetting(c, mode, it)
	})
	c.master()
	r.coordinatorSettings(c, slices.Concat(namesrvs, controllers), rocketCoordinatorSetting)
	brokers = slices.DeleteFunc(brokers, func(m *deployment.Machine) bool { // those that were left out
		return !slices.ContainsFunc(groups, func(g *group.RocketGroup) bool { return slices.Contains(g.Members, m) })
	})
	simulated, _ := strconv.Atoi(c.Topological("nameservers"))
	r.Work.Check(startup.RocketMQ{Brokers: brokers, NameServers: namesrvs, Controllers: controllers, Mode: mode,
		Simulated: simulated, Version: cmp.Or(c.real, c.full), VersionAssumed: c.Version.From == Assumed})
	c.spread(members, func(host int) int { return host % (slaves + 1) })
	onHosts := slices.Clone(members)
	for i, m := range namesrvs[:min(len(namesrvs), simulated)] {
		onHosts, hosts = append(onHosts, m), append(hosts, "namesrv-"+strconv.Itoa(i+1))
	}
	if n, _ := strconv.Atoi(c.Topological("controllers")); n > 0 && len(controllers) == n {
		onHosts, hosts = append(onHosts, controllers...), append(hosts, numbered("controller", n)...)
	}
	c.sharedHosts(onHosts, hosts)
	c.volumesOf("broker", brokers)
	c.sizesOf(brokers)
	if mode == "controller" {
		c.volumesOf("controller", controllers)
	}
	return c
}

var rocketCoordinatorSetting = source.AnyOf(`electMasterMaxRetryCount enableElectUncleanMaster notifyBrokerRoleChanged scan\w+Interval
	supportActingMaster notifyMinBrokerIdChanged`)

func modeAt(all source.Items, mode string) Place {
	name := deployment.RocketModeKeys[mode]
	if it := all.Find(name); it != nil {
		return it.At
	}
	return Place{}
}

// rocketSize counts groups and slaves. All groups have as many slaves in a scenario. brokers is the number in the files.
func (r *clusterReader) rocketSize(c *Cluster, groups []*group.RocketGroup, brokers int, mode string) {
	from, why := r.originOfGroups(groups, brokers)
	c.keyFrom("brokerGroups", len(groups), groups[0].Members[0].At, from, why)
	slaves := func(g *group.RocketGroup) int {
		if group.FixedRoles(mode) && strings.EqualFold(g.Members[0].Items.Get("brokerRole"), "SLAVE") {
			return len(g.Members) // the master's file was not given
		}
		return max(len(g.Members), g.Peers) - 1
	}
	least, most := 9, 0
	if mode == "dledger" && !slices.ContainsFunc(groups, func(g *group.RocketGroup) bool { return deployment.RocketMode(deployment.Written(g.Members)) == mode }) {
		least = 0
	}
	for _, g := range groups {
		if mode != "dledger" || deployment.RocketMode(deployment.Written(g.Members)) == mode { // a smaller DLedger group would lose its majority
			least, most = min(least, slaves(g)), max(most, slaves(g))
		}
	}
	for _, g := range groups {
		if m := g.Members[0]; group.FixedRoles(mode) && slaves(g) == len(g.Members) {
			r.Log.Assume("rocketmq", m.Items.Find("brokerName").Where(m.At), m.Name, "no master has the brokerName of this slave; one is assumed")
		}
		if m := g.Members[len(g.Members)-1]; slaves(g) > least {
			r.Log.Assume("rocketmq", m.Items.Find("brokerName").Where(m.At), g.Name,
				"all groups are simulated with the smallest number of slaves, which is %d; this group has %d", least, slaves(g))
		}
	}
	switch {
	case least != most:
		why = i18n.Textf("some groups have %d", most)
	case groups[0].Guessed:
		why = i18n.T("assumed")
	case r.isLoneFile(groups, mode, least):
		least = max(map[string]int{"dledger": 2}[mode], 1)
		why = i18n.T("assumed: one file describes one broker; set the number with --nodes")
	}
	c.key("slaves", min(least, 9), Place{}, why)
}

// originOfGroups returns why the number of broker groups is assumed, if it is.
func (r *clusterReader) originOfGroups(groups []*group.RocketGroup, brokers int) (Origin, result.Text) {
	from, why := Origin(""), result.Text{}
	if first := groups[0].Members[0]; first.CountFrom == Assumed {
		from, why = Assumed, first.CountWhy
	} else if first.Loose && brokers == 1 && r.Options.Nodes == 0 {
		from, why = Assumed, i18n.T("assumed: one file describes one broker; pass the files of the others too")
	}
	if slices.ContainsFunc(groups, func(g *group.RocketGroup) bool { return strings.Contains(g.Name, source.UnknownValue) }) && r.Options.Nodes == 0 {
		from, why = Assumed, i18n.T("assumed: the files do not determine brokerName; pass the brokers' files as they are deployed")
	}
	if slices.ContainsFunc(r.Out.Missing, func(f deployment.Missing) bool {
		return f.Machine.Model == "rocketmq" && !f.Machine.Items.Has("brokerName")
	}) {
		from, why = Assumed, i18n.T("assumed: a broker whose file was not found counts as a master")
	}
	for _, g := range groups {
		if m := g.Members[0]; r.Out.SharesSubstitute(m) || (m.Contained && !m.Complete && len(groups) > 1 && !m.Items.Has("brokerName")) {
			from, why = Assumed, i18n.T("assumed: a broker whose file was not found counts as a master")
		}
	}
	return from, why
}

// isLoneFile says that one file stands for a group that needs several members.
func (r *clusterReader) isLoneFile(groups []*group.RocketGroup, mode string, least int) bool {
	return mode != "classic" && least == 0 && r.Options.Nodes == 0 && groups[0].Members[0].Loose && groups[0].Peers == 0
}

// rocketCoordinators counts name servers and controllers, and finds those that share a machine with a broker.
func (r *clusterReader) rocketCoordinators(c *Cluster, groups []*group.RocketGroup, all source.Items,
	namesrvs, controllers []*deployment.Machine, mode string) {
	addresses := all.Find("namesrvAddr")
	for _, g := range groups {
		for _, m := range g.Members {
			if own := m.Items.Find("namesrvAddr"); len(deployment.LinksOf(own)) > len(deployment.LinksOf(addresses)) {
				addresses = own
			}
		}
	}
	registered, list := r.groups.MastersNameServers(groups)
	reached := slices.DeleteFunc(slices.Clone(namesrvs), func(m *deployment.Machine) bool { return group.WrongPort(m, addresses) })
	switch {
	case len(reached) > 0 && len(reached) < len(namesrvs):
		c.key("nameservers", min(len(deployment.EachServer(reached)), 9), addresses.At, i18n.T("those that the brokers can reach"))
	case registered > 0 && registered < max(len(namesrvs), len(deployment.LinksOf(addresses))):
		addresses = list
		c.key("nameservers", min(registered, 9), list.At, i18n.T("those that the masters register with"))
		r.Log.Warn(list.At, list.Spelling(), "the masters do not list all NameServers; the others have no route to them and were left out")
	case len(namesrvs) > 0:
		n := len(deployment.EachServer(namesrvs))
		if namesrvs[0].Items.Has("controllerDLegerPeers") && n == 1 { // one file of several
			n = len(strings.Split(strings.Trim(namesrvs[0].Items.Get("controllerDLegerPeers"), ";"), ";"))
		}
		if listed := slices.DeleteFunc(deployment.HostsOf(group.WithoutRepeats(cmp.Or(addresses, &source.Item{}).Value)), deployment.Loopback); len(listed) > n &&
			!source.Unset(addresses.Value) {
			c.key("nameservers", min(len(listed), 9), addresses.At, i18n.Textf("the files deploy %d of them", n))
		} else {
			c.countKey("nameservers", min(n, 9), namesrvs)
		}
	case addresses != nil && !source.Unset(addresses.Value):
		c.key("nameservers", min(max(len(deployment.HostsOf(addresses.Value)), 1), 9), addresses.At, result.Text{})
	default:
		c.key("nameservers", min(2, len(groups)*len(groups[0].Members)+groups[0].Peers), Place{}, i18n.T("assumed: no file sets it"))
	}
	var members []*deployment.Machine
	var names []string
	slaves, _ := strconv.Atoi(c.Topological("slaves"))
	for i, g := range groups {
		for id, m := range g.Members[:min(len(g.Members), slaves+1)] {
			members, names = append(members, m), append(names, fmt.Sprintf("broker-%c-%d", 'a'+rune(i), id))
		}
	}
	servers := deployment.HostsOf(cmp.Or(addresses, &source.Item{}).Value)
	if c.Topological("nameservers") != strconv.Itoa(len(servers)) {
		servers = nil
	}
	c.sharedAddresses(members, names, "namesrv", servers)
	if mode != "controller" {
		return
	}
	countControllers(c, all, namesrvs, controllers)
}

// countControllers adds the key for the controllers, which may run inside the NameServers.
func countControllers(c *Cluster, all source.Items, namesrvs, controllers []*deployment.Machine) {
	inside := slices.ContainsFunc(namesrvs, func(m *deployment.Machine) bool {
		return strings.EqualFold(m.Items.Get("enableControllerInNamesrv"), "true")
	})
	address := all.Find("controllerAddr")
	switch {
	case inside:
		n, _ := strconv.Atoi(c.Topological("nameservers"))
		c.key("controllers", n, namesrvs[0].At, i18n.T("inside the NameServers, so they fail together"))
		for i := range n {
			c.Together = append(c.Together, Group{Hosts: []string{"namesrv-" + strconv.Itoa(i+1), "controller-" + strconv.Itoa(i+1)},
				Why: result.Text{En: "enableControllerInNamesrv=true", Zh: "enableControllerInNamesrv=true"}})
		}
	case len(controllers) > 0:
		n := len(deployment.EachServer(controllers))
		if peers := controllers[0].Items.Get("controllerDLegerPeers"); peers != "" {
			n = max(n, len(strings.Split(strings.Trim(peers, ";"), ";")))
		}
		c.countKey("controllers", min(n, 9), controllers)
	case address != nil && !source.Unset(address.Value):
		c.key("controllers", min(max(len(deployment.HostsOf(address.Value)), 1), 9), address.At, result.Text{})
	default:
		c.key("controllers", 3, Place{}, i18n.T("assumed: no file sets it"))
	}
}

// master writes the role of the masters for the whole entry: slaves get theirs by themselves, so that the hosts of a group
// differ in it by nature.
func (c *Cluster) master() {
	role := Value{}
	same := true
	for _, h := range c.Hosts {
		for _, v := range h.Settings {
			if v.Name == "brokerRole" {
				same = same && (role.Value == "" || role.Value == v.Value)
				role = v
			}
		}
	}
	if !same || role.Value == "" {
		return
	}
	for i := range c.Hosts {
		h := &c.Hosts[i]
		if k := slices.IndexFunc(h.Settings, func(v Value) bool { return v.Name == "brokerRole" }); k >= 0 {
			h.Shared = append(h.Shared, h.Settings[k])
			h.Settings = slices.Delete(h.Settings, k, k+1)
		}
	}
	c.Settings[models.Broker] = append([]Value{role}, c.Settings[models.Broker]...)
}

// useRocketSetting returns a setting as the scenario has it; see settings.
func (r *clusterReader) useRocketSetting(c *Cluster, mode string, it source.Item) (source.Item, bool) {
	if now, old := native.Renamed[it.Name]; old && models.CompareVersions(c.full, "4.5.2") >= 0 {
		if usual, _ := product.Tables()["rocketmq"].Find(models.Broker, now).DefaultAt(c.full); strings.TrimSpace(it.Value) == usual ||
			now != "mappedFileSizeCommitLog" {
			r.Log.Idle[it.Name] = true
		} else {
			r.Log.Warn(it.At, it.Name, "since 4.5.2, rocketmq ignores this name; the setting is called %s", now)
		}
		return it, false
	} else if old {
		it.Name = now
	}
	if n, err := strconv.Atoi(strings.TrimSpace(it.Value)); err == nil && it.Name == "diskMaxUsedSpaceRatio" && (n < 10 || n > 95) {
		it.Value = strconv.Itoa(max(10, min(n, 95))) // MessageStoreConfig.getDiskMaxUsedSpaceRatio
		r.Log.Warn(it.At, it.Name, "rocketmq limits the value to %s", it.Value)
	}
	if it.Name == "haMasterAddress" { // an address; slaves here ask the name servers
		return it, false
	}
	if it.Name == "brokerRole" {
		return it, group.FixedRoles(mode) && !strings.EqualFold(strings.TrimSpace(it.Value), "SLAVE")
	}
	return it, !slices.Contains(product.RocketIdentity, it.Name)
}
