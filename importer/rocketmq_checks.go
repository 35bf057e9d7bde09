package importer

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/models"
)

// This file warns where the brokers of a RocketMQ cluster would not start, or would not be found.

// checkRocketBrokers warns of brokers that would not form the cluster that is simulated. simulated is the number of its
// NameServers.
func (r *reader) checkRocketBrokers(brokers, namesrvs, controllers []*machine, mode string, simulated int) {
	r.checkRocketAddresses(brokers)
	if addresses := brokers[0].items.find("namesrvAddr"); len(brokers) > 1 && brokers[0].loose && addresses != nil && !slices.ContainsFunc(brokers, func(m *machine) bool {
		return slices.ContainsFunc(append(m.addresses(), m.peers()...), func(a string) bool { return !loopback(a) })
	}) {
		r.assume("rocketmq", addresses.at, addresses.name, "the brokers run on localhost; each server is simulated on a host of its own")
	}
	ids := map[string]bool{}
	for _, m := range brokers {
		lacksFile := slices.ContainsFunc(r.missing, func(f missing) bool { return f.machine == m })
		if own := rocketMode(m.items); own != mode && !lacksFile {
			r.assume("rocketmq", m.at, m.name, "this broker runs in %s mode and another in %s mode; all are simulated in the latter", own, mode)
		}
		for _, other := range brokers {
			if a, b := m.items.find("brokerClusterName"), other.items.get("brokerClusterName"); a != nil && b != "" && strings.TrimSpace(a.value) != b && !unset(a.value+b) &&
				m.items.get("brokerName") == other.items.get("brokerName") && other.items.get("brokerId") == "0" && m.items.get("brokerId") != "0" {
				r.warn(a.at, a.name, "%s has another brokerClusterName than its master, so commands that address a cluster treat them differently", m.label())
			}
		}
		if a, b := m.items.find("brokerClusterName"), brokers[0].items.get("brokerClusterName"); a != nil && b != "" && strings.TrimSpace(a.value) != b && !unset(a.value+b) &&
			m.items.get("brokerName") != brokers[0].items.get("brokerName") {
			r.assume("rocketmq", a.at, a.name, "the brokers have different cluster names; they are simulated as one cluster, with each topic on all of them")
		}
		if mode == "dledger" {
			r.checkDLedgerName(m, brokers)
			r.checkDLedgerGroup(m, brokers)
			r.checkDLedgerSettings(m)
		}
		addresses := m.items.find("namesrvAddr")
		switch links := linksOf(addresses); {
		case addresses == nil && m.network != nil && m.host != m.name && !lacksFile && m.ownCommand:
			r.broken(m, item{name: m.name}, "neither -n, NAMESRV_ADDR nor namesrvAddr names a NameServer, so the broker does not register; it is simulated as if it did")
		case addresses == nil && m.network == nil && !lacksFile && (m.complete && m.ownCommand || r.installedWhole(m)):
			r.suspect(m, item{name: m.name}, "neither -n, NAMESRV_ADDR nor namesrvAddr names a NameServer, so the broker does not register; it is simulated as if it did")
		case addresses != nil && strings.Contains(addresses.value, ",") && !unset(addresses.value):
			r.broken(m, *addresses, "RocketMQ separates addresses with semicolons; the list is read as if it had them")
		case m.network != nil && len(links) > 0 && len(links) < min(simulated, len(namesrvs)) && !unset(addresses.value) && !lacksFile && !addresses.built:
			r.assume("rocketmq", addresses.at, cmp.Or(addresses.as, addresses.name), "only %d of the %d NameServers are listed; the broker is simulated as registering with all", len(links), len(namesrvs))
		default:
			r.checkLinks(m, links, namesrvs)
		}
		if !strings.EqualFold(written(namesrvs).get("enableControllerInNamesrv"), "true") {
			r.checkLinks(m, linksOf(m.items.find("controllerAddr")), controllers)
		}
		if it := m.items.find("enableControllerMode"); mode == "controller" && it != nil && !m.items.has("controllerAddr") && (m.complete || m.loose) {
			r.suspect(m, *it, "controllerAddr is not set, so the broker finds no controller; it is simulated as if it did")
		}
		r.checkReplicationAddress(m, brokers)
		if m.items.get("brokerRole") == "SLAVE" {
			r.checkLinks(m, linksOf(m.items.find("haMasterAddress")), brokers)
		}
		if self := m.items.find("dLegerSelfId"); mode == "dledger" && self != nil && !unset(self.value) {
			peers, id := linksOf(m.items.find("dLegerPeers")), m.items.get("dLegerSelfId")
			if r.checkLinks(m, peers, brokers); strings.Contains(m.items.get("dLegerPeers"), ",") {
				r.broken(m, *m.items.find("dLegerPeers"), "RocketMQ separates addresses with semicolons; the list is read as if it had them")
			}
			group := m.items.get("dLegerGroup") + " " + id
			if ids[group] || !unset(m.items.get("dLegerPeers")) && !slices.ContainsFunc(peers, func(l link) bool { return l.id == id }) {
				r.broken(m, *self, "the id is repeated or is not in dLegerPeers, so the broker does not join its group; it is simulated as a member")
			}
			if i := slices.IndexFunc(peers, func(l link) bool { return l.id == id }); i >= 0 && m.namesAnother(peers[i], brokers) {
				r.broken(m, peers[i].item, "the list does not name %s under its id %s, so it does not join the others; it is simulated as a member", m.label(), short(id))
			} else if i >= 0 && peers[i].port == cmp.Or(m.items.get("listenPort"), "10911") && !unset(peers[i].port) {
				r.broken(m, peers[i].item, portOfClients, peers[i].port)
			}
			ids[group] = true
		}
	}
}

// checkElectionModes reports a broker with both DLedger and a controller. RocketMQ 4 has no controller, and ignores its switch.
func (r *reader) checkElectionModes(c *Cluster, brokers []*machine) {
	report := r.broken
	if c.Version.From == Assumed {
		report = r.suspect
	}
	for _, m := range brokers {
		if it := m.items.find("enableControllerMode"); it != nil && it.value == "true" && rocketMode(m.items) == "dledger" && models.CompareVersions(c.full, "5.0") >= 0 {
			report(m, *it, "%s, so the server does not start; it is simulated as running", i18n.T("enableDLegerCommitLog is set too"))
		}
	}
}

// checkDLedgerSettings warns of the first setting of DLedger that is missing. None has a default (MessageStoreConfig),
// and without a group, DLedgerServer starts but fails every request.
func (r *reader) checkDLedgerSettings(m *machine) {
	for _, name := range []string{"dLegerPeers", "dLegerSelfId", "dLegerGroup"} {
		if it := m.items.find("enableDLegerCommitLog"); it != nil && rocketMode(m.items) == "dledger" && m.items.get(name) == "" && (m.complete || m.loose || m.installed) {
			r.suspect(m, *it, "DLedger needs %s, so the broker does not join a group; it is simulated as a member", name)
			return
		}
	}
}

// checkDLedgerGroup warns of a broker that has the peers of another and not its group. DLedgerServer rejects the requests
// of other groups.
func (r *reader) checkDLedgerGroup(m *machine, brokers []*machine) {
	peers, group := m.items.get("dLegerPeers"), m.items.find("dLegerGroup")
	first := brokers[slices.IndexFunc(brokers, func(o *machine) bool { return o.items.get("dLegerPeers") == peers })]
	if want := first.items.get("dLegerGroup"); peers != "" && group != nil && want != "" && !unset(peers+group.value+want) && m.items.get("dLegerGroup") != want {
		r.broken(m, *group, "%s and %s have the same peers and different groups, so they reject each other; they are simulated as running", m.label(), first.label())
	}
}

// checkDLedgerName warns of a member of a DLedger group that has another brokerName than the first. NameServers know only
// that name, so they take the two for different broker groups.
func (r *reader) checkDLedgerName(m *machine, brokers []*machine) {
	group, name := m.items.get("dLegerGroup"), m.items.find("brokerName")
	first := brokers[slices.IndexFunc(brokers, func(o *machine) bool { return o.items.get("dLegerGroup") == group })]
	if want := first.items.get("brokerName"); group != "" && name != nil && want != "" && !unset(group+name.value+want) && m.items.get("brokerName") != want {
		r.broken(m, *name, "the members of a DLedger group need the same brokerName to share topics and consumer offsets; they are simulated as if they had it")
	}
}

// checkRocketAddresses warns of brokers that clients do not reach at the address that they register, brokerIP1 with
// listenPort, and of brokers on one host whose ports overlap.
func (r *reader) checkRocketAddresses(brokers []*machine) {
	portOf := func(m *machine) int {
		port, _ := strconv.Atoi(cmp.Or(m.items.get("listenPort"), "10911"))
		return port
	}
	addressOf := func(m *machine) string {
		if m.network != nil && m.network.namespace == hostNamespace && !m.network.swarm &&
			(m.complete || m.unreadImage && !slices.ContainsFunc(r.missing, func(f missing) bool { return f.machine == m })) {
			return cmp.Or(m.items.get("brokerIP1"), m.network.project.at.File)
		}
		return m.items.get("brokerIP1")
	}
	for i, m := range brokers {
		ip, port := cmp.Or(m.items.find("brokerIP1"), m.items.find("listenPort"), &item{at: m.at}), strconv.Itoa(portOf(m))
		address := addressOf(m)
		if ip.name == "brokerIP1" && strings.TrimSpace(ip.value) == "" { // MixAll.properties2Object sets an empty text too
			r.assume("rocketmq", ip.at, ip.name, "the empty value replaces the default, so the broker registers no host; it is simulated as reachable")
		}
		if placeholderHost.MatchString(m.items.get("brokerIP1")) && m.items.has("brokerIP1") || address == "" || unset(address) || portOf(m) == 0 || r.sharesSubstitute(m) {
			continue
		}
		neighbour := func(distances ...int) *machine {
			return cmp.Or(slices.DeleteFunc(slices.Clone(brokers[:i]), func(o *machine) bool {
				return addressOf(o) != address || o.at == m.at || !slices.Contains(distances, max(portOf(o)-portOf(m), portOf(m)-portOf(o)))
			})...)
		}
		near := neighbour(2)
		if !m.items.has("haListenPort") && rocketMode(m.items) != "dledger" {
			near = neighbour(1, 2, 3)
		}
		switch twin := neighbour(0); {
		case twin != nil:
			r.broken(m, *ip, "%s registers the same address and port as %s, so clients reach only one of them; both are simulated as reachable", m.label(), twin.label())
		case m.namesAnother(link{host: address}, brokers):
			r.broken(m, *ip, "%s advertises the name of another broker, so the others do not reach it; it is simulated as reachable", m.label())
		case dottedNumber.MatchString(address) && net.ParseIP(address) == nil,
			m.isolated() && hostLabel.MatchString(address) && !loopback(address) && !answersTo(m.hosts, address) && m.network.extra[address] == "" &&
				(answersTo(m.network.project.names, address) || !m.network.project.resolves(address)):
			r.assume("rocketmq", ip.at, ip.name, "no file gives the broker the address %s, at which clients look for it; it is simulated as reachable", short(address))
		case net.ParseIP(address).IsUnspecified(): // BrokerController.getBrokerAddr registers it unchanged
			r.assume("rocketmq", ip.at, ip.name, "clients connect to this address, and %s leads each to its own host or container; the broker is simulated as reachable", address)
		case m.isolated() && loopback(address) && (len(brokers) > 1 && m.items.get("brokerId") != "0" || m.network.project.hasRocketClient(r.machines)):
			r.assume("rocketmq", ip.at, ip.name, "the broker registers localhost, so clients and brokers in other containers do not reach it; it is simulated as reachable")
		case m.isolated() && (loopback(address) || net.ParseIP(address) != nil && !slices.Contains(m.hosts, address)) && !m.network.otherPorts && !m.network.publishes(port) && m.network.published[port] == "":
			r.assume("rocketmq", ip.at, ip.name, "%s registers port %s at an address of the host, which does not publish it; it is simulated as reachable", m.label(), port)
		case near != nil && m.loose:
			r.warn(ip.at, ip.name, "a broker also uses the ports two below and one above its listenPort, so %s and %s do not both start unless they run in separate containers", m.label(), near.label())
		case near != nil && !m.isolated() && !m.inKubernetes && (!m.contained || m.network != nil):
			r.broken(m, *ip, "a broker also uses the ports two below and one above its listenPort, so %s and %s do not both start; both are simulated as running", m.label(), near.label())
		case m.isolated() && net.ParseIP(address) != nil && !slices.Contains(m.hosts, address) && len(m.network.published) > 0 && m.network.published[port] != port &&
			m.network.publishes(port):
			r.assume("rocketmq", ip.at, ip.name, "%s registers port %s, and the host publishes it under another number, so clients do not reach it; it is simulated as reachable", m.label(), port)
		}
	}
}

// hasRocketClient says that a service that is no server is given the address of a NameServer.
func (p *project) hasRocketClient(servers []*machine) bool {
	return slices.ContainsFunc(p.services.pairs(), func(s key) bool {
		text := words(s.value.peek("environment")) + words(s.value.peek("command"))
		return strings.Contains(text, ":9876") && !slices.ContainsFunc(servers, func(m *machine) bool { return m.name == s.name })
	})
}

// checkReplicationAddress warns of a master that its slaves do not reach at brokerIP2 and haListenPort.
func (r *reader) checkReplicationAddress(m *machine, brokers []*machine) {
	ip, name := m.items.find("brokerIP2"), m.items.get("brokerName")
	for _, slave := range brokers { // the default is the container's own address, whatever brokerIP1 says
		if ip == nil && slave.items.get("brokerName") == name && m.items.get("brokerId") == "0" && rocketMode(m.items) == "classic" &&
			!slave.items.has("haMasterAddress") && m.hiddenFrom(slave) {
			r.suspect(m, *cmp.Or(m.items.find("brokerIP1"), &item{}), "brokerIP2 is not set, so %s replicates from the container's own address, which it does not reach; it is simulated as if it did", slave.label())
		}
	}
	if ip == nil || !m.isolated() || m.items.get("brokerId") != "0" || m.network.otherPorts ||
		!slices.ContainsFunc(brokers, func(o *machine) bool { return o != m && o.items.get("brokerName") == name }) {
		return
	}
	listenPort, _ := strconv.Atoi(cmp.Or(m.items.get("listenPort"), "10911"))
	address, port := strings.TrimSpace(ip.value), cmp.Or(m.items.get("haListenPort"), strconv.Itoa(listenPort+1))
	if loopback(address) || m.namesAnother(link{host: address}, brokers) || net.ParseIP(address) != nil && !slices.Contains(m.hosts, address) && m.network.published[port] != port {
		r.suspect(m, *ip, "slaves replicate from port %s at this address, which does not lead to the container; they are simulated as if it did", short(port))
	}
}

// splitModes gives the broker groups that replicate in another way than the first a cluster of their own, with the same
// coordinators, because all groups of a scenario's entry have one mode.
func (r *reader) splitModes(machines []*machine) []*machine {
	modes, first := map[string]string{}, map[string]string{} // by broker group, and by cluster
	for _, m := range machines {
		if name, mode := m.cluster+" "+m.items.get("brokerName"), rocketMode(m.items); m.role == "broker" {
			if !m.items.has("brokerName") || cmp.Or(modes[name], mode) != mode {
				return machines
			}
			modes[name], first[m.cluster] = mode, cmp.Or(first[m.cluster], mode)
		}
	}
	out, names := slices.Clone(machines), map[string]string{}
	for _, m := range machines {
		mode, cluster := rocketMode(m.items), m.cluster
		if m.role != "broker" || mode == first[cluster] {
			continue
		}
		if names[cluster+" "+mode] == "" {
			names[cluster+" "+mode] = cmp.Or(plainName(m.items.get("brokerName")), mode)
			r.assume("rocketmq", m.at, m.name, "this group runs in %s mode and another in %s mode; they are simulated as separate clusters, so producers do not switch between them", mode, first[cluster])
			for _, coordinator := range machines {
				if one := *coordinator; one.role != "broker" && one.cluster == cluster {
					one.cluster = names[cluster+" "+mode]
					out = append(out, &one)
				}
			}
		}
		m.cluster = names[cluster+" "+mode]
	}
	return out
}
