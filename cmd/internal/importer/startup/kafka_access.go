package startup

import (
	"cmp"
	"maps"
	"net"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file warns of listeners and authorizers that keep clients or peers from some Kafka brokers. A client needs every
// broker on the listener on which it bootstraps. The files seldom show which one that is, so nothing here is certain.

const sharedAddress i18n.Msg = "all replicas of %s advertise the same address, so the brokers cannot tell each other apart; " +
	"they are simulated with distinct addresses"

const sharedListener i18n.Msg = "all replicas advertise the same address on the listener %s, " +
	"so its clients cannot choose a broker; all are simulated as reachable"

// checkClientListeners checks the listeners other than those between the servers.
func (k kafkaCheck) checkClientListeners() {
	taken := map[string]*deployment.Machine{}
	for _, m := range k.Brokers {
		it := cmp.Or(m.Items.Find("advertised.listeners"), m.Items.Find("listeners"))
		own := map[string]*deployment.Machine{}
		endpoints := m.Endpoints()
		if m.Wired() { // only what the values advertise is known
			endpoints = deployment.ListenersOf(m.Items.Get("advertised.listeners"))
		}
		for _, l := range endpoints {
			if it == nil || slices.Contains(m.ControllerListeners(), l.Name) || (len(k.Brokers) > 1 && l.Name == m.InterBrokerName() && !m.Wired()) {
				continue
			}
			if i := slices.IndexFunc(k.Brokers, func(o *deployment.Machine) bool { return len(o.Endpoints()) > 0 && !hasListener(o.Endpoints(), l.Name) }); i >= 0 {
				k.r.Deviates(*it, "%s lacks the listener %s, so clients of that listener do not reach the partitions that it leads; it is simulated as reachable",
					k.Brokers[i].Label(), source.Short(l.Name))
			}
			if it.Name != "advertised.listeners" || source.Unset(l.Host) || !deployment.DottedName.MatchString(l.Host) ||
				source.PlaceholderHost.MatchString(l.Host) || strings.Contains(l.Host, "placeholder") || !source.Digits.MatchString(l.Port) {
				continue
			}
			k.checkClientAddress(taken, m, it, endpoints, l)
			own[l.Host+":"+l.Port] = m
		}
		maps.Copy(taken, own)
	}
}

// checkClientAddress checks the address that a broker advertises on one of its endpoints.
func (k kafkaCheck) checkClientAddress(taken map[string]*deployment.Machine, m *deployment.Machine, it *source.Item,
	endpoints []deployment.Listener, l deployment.Listener) {
	switch other := taken[l.Host+":"+l.Port]; {
	case other != nil && m.Wired() && len(endpoints) == 1 && l.Name == m.InterBrokerName(): // the brokers use it too
		k.r.suspect(m, *it, sharedAddress, m.Label())
	case other != nil && other.At == m.At && (m.Contained || m.Wired()):
		k.r.Deviates(*it, sharedListener, source.Short(l.Name))
	case other != nil && other.At != m.At:
		k.r.Deviates(*it,
			"%s advertises the same address to clients as %s, so they reach only one of them; both are simulated as reachable", m.Label(), other.Label())
	case m.Isolated() && !m.Network.Swarm && !m.Network.Project.OwnAddresses:
		k.checkForwarding(m, l, *it)
	}
}

// checkForwarding warns of an address that a Compose service advertises and that does not lead to its listener.
func (k kafkaCheck) checkForwarding(m *deployment.Machine, l deployment.Listener, it source.Item) {
	port, to := m.BoundPort(l.Name), m.Network.Published[l.Port]
	ofHost := namesDockerHost(m, l)
	used := to != "" || m.Network.Publishes(port) || (!m.Network.OtherPorts && slices.ContainsFunc(k.Brokers, func(o *deployment.Machine) bool {
		return o.Network != nil && o.Network.Publishes(o.BoundPort(l.Name))
	}))
	switch {
	case !source.Digits.MatchString(port) || to == port || (!m.Complete && !m.Items.Has("listeners")):
	case ofHost && used:
		k.r.Deviates(it,
			"the listener %s advertises port %s, which the host does not forward to it, so clients outside the containers do not reach it; "+
				"it is simulated as reachable", source.Short(l.Name), l.Port)
	case ofHost || l.Name == m.InterBrokerName(): // see checkListeners
	case m.NamesAnother(deployment.Link{Host: l.Host}, k.Brokers), deployment.AnswersTo(m.Hosts, l.Host) && l.Port != port,
		deployment.HostLabel.MatchString(l.Host) && !m.Network.Project.Resolves(l.Host) && !m.Network.Project.Open && !m.Network.OtherPorts:
		k.r.Deviates(it, "the address that the listener %s advertises does not lead to it, so its clients do not reach the broker; it is simulated as reachable",
			source.Short(l.Name))
	}
}

// namesDockerHost says that a listener has an address of the container's host.
func namesDockerHost(m *deployment.Machine, l deployment.Listener) bool {
	return l.Host == "localhost" || l.Host == "host.docker.internal" || (net.ParseIP(l.Host) != nil && !slices.Contains(m.Hosts, l.Host))
}

// aclAuthorizer matches Kafka's own authorizers, which deny what no ACL allows.
var aclAuthorizer = lazyregexp.New(`\.(Standard|(Simple)?Acl)Authorizer$`)

// checkAuthorizer warns of an authorizer that denies the requests between the servers, unless an ACL allows them.
func (k kafkaCheck) checkAuthorizer(m *deployment.Machine) {
	const name = "authorizer.class.name"
	users, everyone := m.Items.Get("super.users"), m.Items.Get("allow.everyone.if.no.acl.found")
	if !aclAuthorizer.MatchString(m.Items.Get(name)) || strings.EqualFold(source.Unquoted(everyone), "true") ||
		source.Unset(users+everyone) || len(m.Endpoints()) == 0 {
		return
	}
	protocols := "," + strings.ToUpper(strings.Join(strings.Fields(m.Items.Get("listener.security.protocol.map")), ""))
	names := m.ControllerListeners()
	if deployment.IsBroker(m) && (len(k.Brokers) > 1 || len(names) == 0) {
		names = append(names, m.InterBrokerName())
	}
	anonymous := !m.Items.Has("principal.builder.class") && slices.ContainsFunc(names, func(name string) bool {
		return strings.Contains(protocols, ","+name+":PLAINTEXT") || (protocols == "," && name == "PLAINTEXT")
	})
	if users == "" || (anonymous && !strings.Contains(users, "User:ANONYMOUS")) {
		k.r.Deviates(*m.Items.Find(name),
			"super.users lacks the servers' own principal (User:ANONYMOUS on a PLAINTEXT listener), "+
				"so they deny each other's requests unless an ACL allows them; such an ACL is assumed")
	}
}

// checkCredentials warns of a listener of Apache's or Confluent's image that lacks its keystore or its JAAS configuration.
func (s serverCheck) checkCredentials() {
	if !s.Machine.Complete || !s.Machine.FormatsItself || s.TakesSecrets() {
		return
	}
	mentions := func(words ...string) bool {
		return slices.ContainsFunc(slices.Concat(s.Env, s.Machine.Items), func(it source.Item) bool {
			return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(strings.ToLower(it.Name+it.Value), word) })
		})
	}
	it := cmp.Or(s.Machine.Items.Find("listener.security.protocol.map"), &source.Item{})
	listeners := deployment.ListenersOf(cmp.Or(s.Machine.Items.Get("listeners"), s.Machine.Items.Get("advertised.listeners")))
	for entry := range strings.SplitSeq(strings.ToUpper(it.Value), ",") {
		switch name, protocol, _ := strings.Cut(strings.TrimSpace(entry), ":"); {
		case !hasListener(listeners, name):
		case strings.HasPrefix(protocol, "SASL_") && !mentions("jaas", "auth.login.config"):
			s.r.suspect(s.Machine, *it, stops, i18n.Textf("the listener %s uses SASL and has no JAAS configuration", source.Short(name)))
		case strings.HasSuffix(protocol, "SSL") && !mentions("keystore", "factory"):
			s.r.Log.Assume("kafka", it.At, it.Spelling(),
				"the listener %s uses TLS, and no setting names a keystore; it is simulated as working", source.Short(name))
		}
	}
}
