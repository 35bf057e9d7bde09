package startup

import (
	"net"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file warns of addresses in a Compose project that reach no server, and of servers that share their data.

// checkLinks warns of the links that cannot reach their server. candidates are the servers that
// the links should name.
func (r *Runner) checkLinks(m *deployment.Machine, links []deployment.Link, candidates []*deployment.Machine) {
	if m.Network == nil {
		r.checkAddresses(m, links, candidates)
		return
	}
	if len(candidates) == 0 && !m.Complete {
		return
	}
	c := linkCheck{r: r, m: m, candidates: candidates, sufficient: slices.ContainsFunc(links, func(l deployment.Link) bool { return suffices(m, l, candidates) })}
	byAddress := slices.ContainsFunc(links, c.isFixedAddress)
	inside := slices.ContainsFunc(candidates, func(other *deployment.Machine) bool { return other.Name == m.Name })
	local := 0
	for _, l := range links {
		if deployment.Loopback(l.Host) {
			local++
		}
		switch target, direct := m.Reached(l, candidates); {
		case source.Unset(l.Host) || (l.Item.From != "" && !deployment.Loopback(l.Host)):
		case deployment.Loopback(l.Host) && m.Isolated() && (!inside || local > 1):
			c.broken(l, "localhost is the container itself, so this address does not reach the other server; the cluster is simulated as if it did")
		case byAddress && !direct && deployment.DottedNumber.MatchString(l.Host):
			r.suspect(m, l.Item, "no service has the address %s; the cluster is simulated as if that server were reachable", l.Host)
		case target == nil:
			c.checkUnresolved(l)
		default:
			c.checkRoute(l, target, direct)
		}
	}
}

// linkCheck checks a list of addresses in a Compose service.
type linkCheck struct {
	r          *Runner
	m          *deployment.Machine
	candidates []*deployment.Machine
	sufficient bool // one address works, and the server needs no more
}

// broken reports an address that does not work. That is no fault if another one suffices.
func (c linkCheck) broken(l deployment.Link, why i18n.Msg, args ...any) {
	if c.sufficient {
		c.assume(l, why, args...)
	} else {
		c.r.broken(c.m, l.Item, why, args...)
	}
}

func (c linkCheck) assume(l deployment.Link, why i18n.Msg, args ...any) {
	c.r.Log.Assume(c.m.Model, l.Item.At, l.Item.Spelling(), why, args...)
}

// isFixedAddress says that a link has the fixed IP address of a container.
func (c linkCheck) isFixedAddress(l deployment.Link) bool {
	return net.ParseIP(l.Host) != nil && !deployment.Loopback(l.Host) &&
		slices.ContainsFunc(c.candidates, func(o *deployment.Machine) bool { return deployment.AnswersTo(o.Hosts, l.Host) })
}

// asksDocker says that the container's own /etc/hosts does not have the host of a link.
func (c linkCheck) asksDocker(l deployment.Link) bool {
	_, mapped := c.m.Network.Extra[l.Host]
	return !mapped && !deployment.Loopback(l.Host)
}

const noPort i18n.Msg = "the address has no port, so the broker does not register; it is simulated as if it did"

// lacksPort says that a link to a NameServer has no port, for which there is no default.
func lacksPort(l deployment.Link) bool {
	return l.Port == "" && l.Item.Name == "namesrvAddr" && !source.PlaceholderHost.MatchString(l.Host)
}

// checkUnresolved warns of a link that leads to none of the candidates.
func (c linkCheck) checkUnresolved(l deployment.Link) {
	n := c.m.Network
	switch open := n.Project.Open || n.Namespace == deployment.HostNamespace; {
	case source.PlaceholderHost.MatchString(l.Host) && c.r.Log.WarnedAt(l.Item.At):
	case len(c.candidates) == 0 && open:
	case c.asksDocker(l) && deployment.HostLabel.MatchString(l.Host) && !n.Project.Resolves(l.Host):
		if open || n.Published[l.Port] != "" {
			c.assume(l, "no service is called %s; it is assumed to be a host or a service outside of the files", l.Host)
		} else {
			c.r.suspect(c.m, l.Item, "no service is called %s; the cluster is simulated as if that server were reachable", l.Host)
		}
	case lacksPort(l):
		c.broken(l, noPort)
	case c.asksDocker(l) && deployment.AnswersTo(n.Project.Names, l.Host):
		c.assume(l, "the service %s is not among the servers that were read; the address is assumed to reach one", l.Host)
	case c.isForeign(l) && c.allPortsKnown():
		c.assume(l, "no server in the files has the address %s or publishes port %s; the address is assumed to reach one", l.Host, l.Port)
	}
}

// isForeign says that a link is a complete address outside of the project.
func (c linkCheck) isForeign(l deployment.Link) bool {
	complete := !source.PlaceholderHost.MatchString(l.Host) && deployment.DottedName.MatchString(l.Host) && source.Digits.MatchString(l.Port)
	return complete && !deployment.Loopback(l.Host) && !c.m.Network.Project.Resolves(deployment.ShortHost(l.Host))
}

// allPortsKnown says that the host reaches the candidates only through the ports that the project publishes.
func (c linkCheck) allPortsKnown() bool {
	return len(c.candidates) > 0 && !slices.ContainsFunc(c.candidates, func(o *deployment.Machine) bool {
		return !o.Isolated() || o.Network.Project != c.m.Network.Project || o.Network.OtherPorts
	})
}

// checkRoute warns of a link that names a server and does not get through to it.
func (c linkCheck) checkRoute(l deployment.Link, target *deployment.Machine, direct bool) {
	const apart i18n.Msg = "%s and %s have no network in common; the cluster is simulated as if they had"
	switch m := c.m; {
	case target.Name != m.Name && m.Network.NoDNS && c.asksDocker(l) && deployment.HostLabel.MatchString(l.Host) && target.Network.Project == m.Network.Project:
		c.r.suspect(m, l.Item, "with this network_mode, Docker does not resolve the name %s; the cluster is simulated as if it did", l.Host)
	case lacksPort(l):
		c.broken(l, noPort)
	case !direct:
		c.checkPort(l, target, target.Label(), target.Network.Published[l.Port])
	case deployment.Loopback(l.Host) || !m.Network.Apart(target.Network):
		c.checkPort(l, target, source.Short(l.Host), l.Port)
	case m.Network.Project.Open && !c.sufficient: // a container outside of the files can have the name
		c.r.suspect(m, l.Item, apart, m.Label(), target.Label())
	default:
		c.broken(l, apart, m.Label(), target.Label())
	}
}

// checkPort warns of a link that arrives at a port of a container on which its server does not listen.
func (c linkCheck) checkPort(l deployment.Link, target *deployment.Machine, name, port string) {
	if open := target.Listens(); source.Digits.MatchString(port) && len(open) > 0 && !source.Unset(strings.Join(open, " ")) && !slices.Contains(open, port) {
		c.broken(l, "%s listens on port %s inside the network, so brokers do not reach it on %s", name, source.Short(strings.Join(open, ",")), port)
	}
}

// suffices reports whether an address reaches a NameServer or a ZooKeeper server, of which a broker needs only one.
func suffices(m *deployment.Machine, l deployment.Link, candidates []*deployment.Machine) bool {
	target, direct := m.Reached(l, candidates)
	return (l.Item.Name == "namesrvAddr" || l.Item.Name == "zookeeper.connect") && target != nil && direct && !deployment.Loopback(l.Host) &&
		!m.Network.Apart(target.Network) && slices.Contains(target.Listens(), l.Port)
}

// checkPlaceholders warns of the addresses of a server that the user has yet to fill in.
func (r *Runner) checkPlaceholders(m *deployment.Machine) {
	for _, name := range append([]string{"advertised.listeners", "advertised.host.name", "listeners",
		"brokerIP2", "controllerAddr", "dLegerPeers"}, deployment.LinkSettings...) {
		for _, l := range deployment.LinksOf(m.Items.Find(name)) {
			it := l.Item
			if it.From != "" || source.Unset(it.Value) || strings.ContainsAny(it.Value, "#$") ||
				strings.Contains(it.Value, "_{") || (m.Network != nil && m.Network.Project.Resolves(l.Host)) {
				continue
			}
			if (l.Host != "" && source.PlaceholderHost.MatchString(l.Host)) || strings.HasPrefix(l.Host, "{") {
				r.Log.Warn(it.At, it.Spelling(), "the value has a placeholder for an address; the cluster is simulated as if it were filled in")
				break
			}
		}
	}
}

// checkSharing warns of servers that claim the same data directory.
func (r *Runner) checkSharing(machines Servers) {
	stores := map[string]*deployment.Machine{}
	for _, m := range machines {
		store, at := m.Store, m.StoreAt
		if m.Loose {
			store, at = m.LocalStore()
		}
		switch other := stores[store]; {
		case store == "":
		case other != nil && m.Loose:
			r.Log.Warn(at, "",
				"%s and %s have the same host and data directory, so only one of them starts unless they run in separate containers", other.Label(), m.Label())
		case other != nil && other.At != m.At && m.Network != nil && m.Network.Swarm && m.Host == "": // each node has its own volumes
			r.Log.Assume(m.Model, at, "",
				"%s and %s use the same data directory if the swarm puts them on one node; each is simulated with its own", other.Label(), m.Label())
		case other != nil && other.At != m.At:
			r.broken(m, source.Item{At: at},
				"%s and %s use the same data directory, so only one of them starts; each is simulated with its own", other.Label(), m.Label())
		case other != nil || m.Count > 1:
			r.suspect(m, source.Item{At: at},
				"the replicas of %s use the same data directory, so only one of them starts on a host; each is simulated with its own", m.Label())
		default:
			stores[store] = m
		}
		if m.Network == nil {
			continue
		}
		r.checkNestedStores(machines, m, at)
	}
}

// checkNestedStores reports the data of another server inside the log directory of a Kafka broker.
func (r *Runner) checkNestedStores(machines Servers, m *deployment.Machine, at source.Place) {
	for _, other := range machines { // Kafka takes each folder in its directory for a partition
		if m.Model == "kafka" && m.Role == "broker" && m.Store != "" && other.Store != m.Store && source.Within(other.Store, m.Store) {
			r.broken(m, source.Item{At: at},
				"the data of %s lies in the log directory of %s, which then does not start; each is simulated with its own", other.Label(), m.Label())
		}
	}
}
