package startup

import (
	"cmp"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file warns where the brokers of a RocketMQ cluster would not start, or would not be found.

// checkElectionModes reports a broker with both DLedger and a controller. RocketMQ 4 has no controller, and ignores its switch.
func (r *Runner) checkElectionModes(c RocketMQ) {
	report := r.broken
	if c.VersionAssumed {
		report = r.suspect
	}
	for _, m := range c.Brokers {
		if it := m.Items.Find("enableControllerMode"); it != nil && it.Value == "true" &&
			deployment.RocketMode(m.Items) == "dledger" && models.CompareVersions(c.Version, "5.0") >= 0 {
			report(m, *it, stops, i18n.T("enableDLegerCommitLog is set too"))
		}
	}
}

// checkDLedgerSettings warns of the first setting of DLedger that is missing. None has a default (MessageStoreConfig),
// and without a group, DLedgerServer starts but fails every request.
func (r *Runner) checkDLedgerSettings(m *deployment.Machine) {
	it, missing := m.Items.Find("enableDLegerCommitLog"), deployment.RocketModeLacks("dledger", m.Items)
	if it != nil && deployment.RocketMode(m.Items) == "dledger" && len(missing) > 0 && (m.Complete || m.Loose || m.Installed) {
		r.suspect(m, *it, "DLedger needs %s, so the broker does not join a group; it is simulated as a member", missing[0].Name)
	}
}

// checkDLedgerGroup warns of a broker that has the peers of another and not its group. DLedgerServer rejects the requests
// of other groups.
func (r *Runner) checkDLedgerGroup(m *deployment.Machine, brokers []*deployment.Machine) {
	peers, group := m.Items.Get("dLegerPeers"), m.Items.Find("dLegerGroup")
	first := brokers[slices.IndexFunc(brokers, func(o *deployment.Machine) bool { return o.Items.Get("dLegerPeers") == peers })]
	if want := first.Items.Get("dLegerGroup"); peers != "" && group != nil && want != "" &&
		!source.Unset(peers+group.Value+want) && m.Items.Get("dLegerGroup") != want {
		r.broken(m, *group, "%s and %s have the same peers and different groups, so they reject each other; they are simulated as running", m.Label(), first.Label())
	}
}

// checkDLedgerName warns of a member of a DLedger group that has another brokerName than the first. NameServers know only
// that name, so they take the two for different broker groups.
func (r *Runner) checkDLedgerName(m *deployment.Machine, brokers []*deployment.Machine) {
	group, name := m.Items.Get("dLegerGroup"), m.Items.Find("brokerName")
	first := brokers[slices.IndexFunc(brokers, func(o *deployment.Machine) bool { return o.Items.Get("dLegerGroup") == group })]
	if want := first.Items.Get("brokerName"); group != "" && name != nil && want != "" &&
		!source.Unset(group+name.Value+want) && m.Items.Get("brokerName") != want {
		r.broken(m, *name, "the members of a DLedger group need the same brokerName to share topics and consumer offsets; they are simulated as if they had it")
	}
}

// checkRocketAddresses warns of brokers that clients do not reach at the address that they register, brokerIP1 with
// listenPort, and of brokers on one host whose ports overlap.
func (r *Runner) checkRocketAddresses(c RocketMQ) {
	brokers := c.Brokers
	for i, m := range brokers {
		ip, port := cmp.Or(m.Items.Find("brokerIP1"), m.Items.Find("listenPort"), &source.Item{At: m.At}), strconv.Itoa(portOf(m))
		address := r.addressOf(m)
		if ip.Name == "brokerIP1" && strings.TrimSpace(ip.Value) == "" { // MixAll.properties2Object sets an empty text too
			r.Log.Assume("rocketmq", ip.At, ip.Name, "the empty value replaces the default, so the broker registers no host; it is simulated as reachable")
		}
		if (source.PlaceholderHost.MatchString(m.Items.Get("brokerIP1")) && m.Items.Has("brokerIP1")) || address == "" ||
			source.Unset(address) || portOf(m) == 0 || r.Out.SharesSubstitute(m) {
			continue
		}
		r.checkRegisteredAddress(c, i, ip, port, address)
	}
}

// checkRegisteredAddress compares the address of the broker at index i with its names and with the brokers before it.
func (r *Runner) checkRegisteredAddress(c RocketMQ, i int, ip *source.Item, port, address string) {
	brokers, m := c.Brokers, c.Brokers[i]
	neighbour := func(matches func(*deployment.Machine) bool) *deployment.Machine {
		return cmp.Or(slices.DeleteFunc(slices.Clone(brokers[:i]), func(o *deployment.Machine) bool {
			return r.addressOf(o) != address || o.At == m.At || !matches(o)
		})...)
	}
	near := neighbour(func(o *deployment.Machine) bool {
		return sliceutil.Overlap(c.derivedPorts(o), c.derivedPorts(m))
	})
	switch twin := neighbour(func(o *deployment.Machine) bool { return portOf(o) == portOf(m) }); {
	case twin != nil:
		r.broken(m, *ip, "%s registers the same address and port as %s, so clients reach only one of them; both are simulated as reachable", m.Label(), twin.Label())
	case m.NamesAnother(deployment.Link{Host: address}, brokers):
		r.broken(m, *ip, "%s advertises the name of another broker, so the others do not reach it; it is simulated as reachable", m.Label())
	case deployment.DottedNumber.MatchString(address) && net.ParseIP(address) == nil,
		isStrangeName(m, address):
		r.Log.Assume("rocketmq", ip.At, ip.Name,
			"no file gives the broker the address %s, at which clients look for it; it is simulated as reachable", source.Short(address))
	case net.ParseIP(address).IsUnspecified(): // BrokerController.getBrokerAddr registers it unchanged
		r.Log.Assume("rocketmq", ip.At, ip.Name,
			"clients connect to this address, and %s leads each to its own host or container; the broker is simulated as reachable", address)
	case m.Isolated() && deployment.Loopback(address) &&
		((len(brokers) > 1 && m.Items.Get("brokerId") != "0") || hasRocketClient(m.Network.Project, r.Out.Machines)):
		r.Log.Assume("rocketmq", ip.At, ip.Name,
			"the broker registers localhost, so clients and brokers in other containers do not reach it; it is simulated as reachable")
	default:
		r.checkRegisteredPort(m, ip, port, address, near)
	}
}

// isStrangeName says that a container does not answer to a name, or that the name is another service's.
func isStrangeName(m *deployment.Machine, address string) bool {
	return m.Isolated() && deployment.HostLabel.MatchString(address) && !deployment.Loopback(address) &&
		!deployment.AnswersTo(m.Hosts, address) && m.Network.Extra[address] == "" &&
		(deployment.AnswersTo(m.Network.Project.Names, address) || !m.Network.Project.Resolves(address))
}

// checkRegisteredPort checks the port of a broker. near is another one on its host whose ports overlap.
func (r *Runner) checkRegisteredPort(m *deployment.Machine, ip *source.Item, port, address string, near *deployment.Machine) {
	switch {
	case m.Isolated() && (isHostAddress(m, address)) && !m.Network.OtherPorts && !m.Network.Publishes(port) && m.Network.Published[port] == "":
		r.Log.Assume("rocketmq", ip.At, ip.Name,
			"%s registers port %s at an address of the host, which does not publish it; it is simulated as reachable", m.Label(), port)
	case near != nil && m.Loose:
		r.Log.Warn(ip.At, ip.Name,
			"a broker also uses the ports two below and one above its listenPort, so %s and %s do not both start unless they run in separate containers",
			m.Label(), near.Label())
	case near != nil && !m.Isolated() && !m.InKubernetes && (!m.Contained || m.Network != nil):
		r.broken(m, *ip, "a broker also uses the ports two below and one above its listenPort, so %s and %s do not both start; both are simulated as running",
			m.Label(), near.Label())
	case m.Isolated() && net.ParseIP(address) != nil && !slices.Contains(m.Hosts, address) && len(m.Network.Published) > 0 && m.Network.Published[port] != port &&
		m.Network.Publishes(port):
		r.Log.Assume("rocketmq", ip.At, ip.Name,
			"%s registers port %s, and the host publishes it under another number, so clients do not reach it; it is simulated as reachable", m.Label(), port)
	}
}

// isHostAddress says that an address which a container registers is one of its host.
func isHostAddress(m *deployment.Machine, address string) bool {
	return deployment.Loopback(address) || (net.ParseIP(address) != nil && !slices.Contains(m.Hosts, address))
}

// hasRocketClient says that a service that is no server is given the address of a NameServer.
func hasRocketClient(p *deployment.Project, servers []*deployment.Machine) bool {
	return slices.ContainsFunc(p.Services.Pairs(), func(s source.Key) bool {
		text := source.Words(s.Value.Peek("environment")) + source.Words(s.Value.Peek("command"))
		return strings.Contains(text, ":9876") && !slices.ContainsFunc(servers, func(m *deployment.Machine) bool { return m.Name == s.Name })
	})
}

// checkReplicationAddress warns of a master that its slaves do not reach at brokerIP2 and haListenPort.
func (r *Runner) checkReplicationAddress(c RocketMQ, m *deployment.Machine) {
	brokers, ip, name := c.Brokers, m.Items.Find("brokerIP2"), m.Items.Get("brokerName")
	for _, slave := range brokers { // the default is the container's own address, whatever brokerIP1 says
		if ip == nil && slave.Items.Get("brokerName") == name && m.Items.Get("brokerId") == "0" && deployment.RocketMode(m.Items) == "classic" &&
			!slave.Items.Has("haMasterAddress") && m.HiddenFrom(slave) {
			r.suspect(m, *cmp.Or(m.Items.Find("brokerIP1"), &source.Item{}),
				"brokerIP2 is not set, so %s replicates from the container's own address, which it does not reach; it is simulated as if it did", slave.Label())
		}
	}
	if ip == nil || !m.Isolated() || m.Items.Get("brokerId") != "0" || m.Network.OtherPorts ||
		!slices.ContainsFunc(brokers, func(o *deployment.Machine) bool { return o != m && o.Items.Get("brokerName") == name }) {
		return
	}
	address, port := strings.TrimSpace(ip.Value), cmp.Or(c.chosenHAPort(m), strconv.Itoa(portOf(m)+1))
	if deployment.Loopback(address) || m.NamesAnother(deployment.Link{Host: address}, brokers) ||
		(net.ParseIP(address) != nil && !slices.Contains(m.Hosts, address) && m.Network.Published[port] != port) {
		r.suspect(m, *ip, "slaves replicate from port %s at this address, which does not lead to the container; they are simulated as if it did", source.Short(port))
	}
}

// checkBrokerIP reports a value of brokerIP1 that is no address.
func (r *Runner) checkBrokerIP(s work.ServerSetting) {
	m, it := s.Server, s.Item
	switch trimmed := strings.TrimSpace(it.Value); {
	case m.Model != "rocketmq" || it.Name != "brokerIP1":
	case strings.Contains(it.Value, "#"):
		r.suspect(m, it, "the value extends to the end of the line; put the comment on its own line")
	case trimmed != it.Value && s.Untrimmed:
		r.suspect(m, it, "before 5.2, the blank after the value is part of the address, so clients do not reach the broker; it is simulated as reachable")
	case (source.PlaceholderHost.MatchString(trimmed) || strings.HasPrefix(trimmed, "{") || (strings.Count(trimmed, ":") == 1 && !source.Unset(trimmed))):
		r.Log.Warn(it.At, it.Name, "the value is not an address; the broker is simulated as reachable")
	}
}

// checkRegistration reports a broker that cannot have its name and id.
func (r *Runner) checkRegistration(b Registration) {
	switch m := b.Broker; {
	case b.Taken:
		r.broken(m, source.Item{Name: m.Name},
			"several brokers register as %s with id %s and displace each other at the NameServers; one is simulated", source.Short(b.Name), source.Short(b.ID))
	case b.ID == "0" && strings.EqualFold(m.Items.Get("brokerRole"), "SLAVE"):
		r.broken(m, source.Item{Name: "brokerId", At: b.At}, "a slave does not start with id 0; it is simulated with another id")
	}
}

// checkLocalBrokers notes brokers whose files are meant for one machine.
func (r *Runner) checkLocalBrokers(c RocketMQ) {
	if addresses := c.Brokers[0].Items.Find("namesrvAddr"); len(c.Brokers) > 1 && c.Brokers[0].Loose &&
		addresses != nil && !slices.ContainsFunc(c.Brokers, func(m *deployment.Machine) bool {
		return slices.ContainsFunc(append(m.Addresses(), m.Peers()...), func(a string) bool { return !deployment.Loopback(a) })
	}) {
		r.Log.Assume("rocketmq", addresses.At, addresses.Name, "the brokers run on localhost; each server is simulated on a host of its own")
	}
}

// checkModes warns of brokers that replicate in different ways.
func (r *Runner) checkModes(c RocketMQ) {
	for _, m := range c.Brokers {
		if own := deployment.RocketMode(m.Items); own != c.Mode && !r.Out.LacksFile(m) {
			r.Log.Assume("rocketmq", m.At, m.Name, "this broker runs in %s mode and another in %s mode; all are simulated in the latter", own, c.Mode)
		}
	}
}

// checkClusterNames warns of brokers with different values of brokerClusterName.
func (r *Runner) checkClusterNames(c RocketMQ) {
	for _, m := range c.Brokers {
		for _, other := range c.Brokers {
			if a, b := m.Items.Find("brokerClusterName"), other.Items.Get("brokerClusterName"); a != nil && b != "" &&
				strings.TrimSpace(a.Value) != b && !source.Unset(a.Value+b) &&
				m.Items.Get("brokerName") == other.Items.Get("brokerName") && other.Items.Get("brokerId") == "0" && m.Items.Get("brokerId") != "0" {
				r.Log.Warn(a.At, a.Name, "%s has another brokerClusterName than its master, so commands that address a cluster treat them differently", m.Label())
			}
		}
		if a, b := m.Items.Find("brokerClusterName"), c.Brokers[0].Items.Get("brokerClusterName"); a != nil &&
			b != "" && strings.TrimSpace(a.Value) != b && !source.Unset(a.Value+b) &&
			m.Items.Get("brokerName") != c.Brokers[0].Items.Get("brokerName") {
			r.Log.Assume("rocketmq", a.At, a.Name, "the brokers have different cluster names; they are simulated as one cluster, with each topic on all of them")
		}
	}
}

// checkNameServerList warns of brokers that do not register with all NameServers.
func (r *Runner) checkNameServerList(c RocketMQ) {
	for _, m := range c.Brokers {
		addresses := m.Items.Find("namesrvAddr")
		switch links := deployment.LinksOf(addresses); {
		case addresses == nil && m.Network != nil && m.Host != m.Name && !r.Out.LacksFile(m) && m.OwnCommand:
			r.broken(m, source.Item{Name: m.Name},
				"neither -n, NAMESRV_ADDR nor namesrvAddr names a NameServer, so the broker does not register; it is simulated as if it did")
		case addresses == nil && m.Network == nil && !r.Out.LacksFile(m) && ((m.Complete && m.OwnCommand) || r.installedWhole(m)):
			r.suspect(m, source.Item{Name: m.Name},
				"neither -n, NAMESRV_ADDR nor namesrvAddr names a NameServer, so the broker does not register; it is simulated as if it did")
		case addresses != nil && strings.Contains(addresses.Value, ",") && !source.Unset(addresses.Value):
			r.broken(m, *addresses, "RocketMQ separates addresses with semicolons; the list is read as if it had them")
		case r.listsTooFew(c, m, addresses, links):
			r.Log.Assume("rocketmq", addresses.At, addresses.Spelling(),
				"only %d of the %d NameServers are listed; the broker is simulated as registering with all", len(links), len(c.NameServers))
		default:
			r.checkLinks(m, links, c.NameServers)
		}
	}
}

// listsTooFew says that a Compose service names only some of the NameServers.
func (r *Runner) listsTooFew(c RocketMQ, m *deployment.Machine, addresses *source.Item, links []deployment.Link) bool {
	return m.Network != nil && len(links) > 0 && len(links) < min(c.Simulated, len(c.NameServers)) &&
		!source.Unset(addresses.Value) && !r.Out.LacksFile(m) && !addresses.Built
}

// checkControllerList warns of brokers that do not reach their controllers.
func (r *Runner) checkControllerList(c RocketMQ) {
	for _, m := range c.Brokers {
		if !strings.EqualFold(deployment.Written(c.NameServers).Get("enableControllerInNamesrv"), "true") {
			r.checkLinks(m, deployment.LinksOf(m.Items.Find("controllerAddr")), c.Controllers)
		}
		if it := m.Items.Find("enableControllerMode"); c.Mode == "controller" && it != nil && !m.Items.Has("controllerAddr") && (m.Complete || m.Loose) {
			r.suspect(m, *it, "controllerAddr is not set, so the broker finds no controller; it is simulated as if it did")
		}
	}
}

// checkReplication warns of slaves that do not reach their master.
func (r *Runner) checkReplication(c RocketMQ) {
	for _, m := range c.Brokers {
		r.checkReplicationAddress(c, m)
		if m.Items.Get("brokerRole") == "SLAVE" {
			r.checkLinks(m, deployment.LinksOf(m.Items.Find("haMasterAddress")), c.Brokers)
		}
	}
}

// checkDLedger warns of brokers that do not join their DLedger group.
func (r *Runner) checkDLedger(c RocketMQ) {
	if c.Mode != "dledger" {
		return
	}
	ids := map[string]bool{}
	for _, m := range c.Brokers {
		r.checkDLedgerName(m, c.Brokers)
		r.checkDLedgerGroup(m, c.Brokers)
		r.checkDLedgerSettings(m)
		if self := m.Items.Find("dLegerSelfId"); self != nil && !source.Unset(self.Value) {
			peers, id := deployment.LinksOf(m.Items.Find("dLegerPeers")), m.Items.Get("dLegerSelfId")
			r.checkLinks(m, peers, c.Brokers)
			if strings.Contains(m.Items.Get("dLegerPeers"), ",") {
				r.broken(m, *m.Items.Find("dLegerPeers"), "RocketMQ separates addresses with semicolons; the list is read as if it had them")
			}
			group := m.Items.Get("dLegerGroup") + " " + id
			if ids[group] || (!source.Unset(m.Items.Get("dLegerPeers")) && !slices.ContainsFunc(peers, func(l deployment.Link) bool { return l.ID == id })) {
				r.broken(m, *self, "the id is repeated or is not in dLegerPeers, so the broker does not join its group; it is simulated as a member")
			}
			if i := slices.IndexFunc(peers, func(l deployment.Link) bool { return l.ID == id }); i >= 0 && m.NamesAnother(peers[i], c.Brokers) {
				r.broken(m, peers[i].Item,
					"the list does not name %s under its id %s, so it does not join the others; it is simulated as a member", m.Label(), source.Short(id))
			} else if i >= 0 && peers[i].Port == cmp.Or(m.Items.Get("listenPort"), "10911") && !source.Unset(peers[i].Port) {
				r.broken(m, peers[i].Item, portOfClients, peers[i].Port)
			}
			ids[group] = true
		}
	}
}

// portOf returns the listenPort of a broker; 0 if it is not known.
func portOf(m *deployment.Machine) int {
	port, _ := strconv.Atoi(cmp.Or(m.Items.Get("listenPort"), "10911"))
	return port
}

// chosenHAPort returns the haListenPort of a broker, or "" if it uses listenPort+1. Before 5.1.1, BrokerStartup
// overwrites the setting; since then it replaces only a value of 0.
func (c RocketMQ) chosenHAPort(m *deployment.Machine) string {
	if port := m.Items.Get("haListenPort"); port != "0" && models.CompareVersions(c.Version, "5.1.1") >= 0 {
		return port
	}
	return ""
}

// derivedPorts returns the ports that a broker binds because of its listenPort: that port, the VIP channel, and the HA port.
func (c RocketMQ) derivedPorts(m *deployment.Machine) []int {
	port := portOf(m)
	if c.chosenHAPort(m) != "" || deployment.RocketMode(m.Items) == "dledger" {
		return []int{port, port - 2}
	}
	return []int{port, port - 2, port + 1}
}

// addressOf identifies the host that a broker registers; "" if that is not known.
func (r *Runner) addressOf(m *deployment.Machine) string {
	if m.Network != nil && m.Network.Namespace == deployment.HostNamespace && !m.Network.Swarm &&
		(m.Complete || (m.UnreadImage && !r.Out.LacksFile(m))) {
		return cmp.Or(m.Items.Get("brokerIP1"), m.Network.Project.At.File)
	}
	return m.Items.Get("brokerIP1")
}
