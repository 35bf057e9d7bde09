package deployment

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// Publishes says that the host forwards one of its ports to a port of the container.
func (n *Network) Publishes(port string) bool {
	return slices.Contains(slices.Collect(maps.Values(n.Published)), port)
}

// Network is how a Compose service is connected.
type Network struct {
	Project    *Project
	Namespace  string            // services with the same one share localhost
	Published  map[string]string // the ports in the container by those on the host
	PortsAt    source.Place
	OtherPorts bool              // it also publishes ports whose numbers are not known
	Extra      map[string]string // the addresses of extra_hosts by name
	Networks   []string          // that the service is attached to; none if it uses the namespace of another
	NoDNS      bool              // it is on no network of the project, and so does not resolve the names of services
	Swarm      bool              // the service has a key that only a swarm uses
	Placed     string            // the constraints of a swarm; services with the same ones can share a host
}

// HostNamespace is the Namespace of a container that uses the network of its host.
const HostNamespace = "host"

// AnswersTo says that Docker's DNS resolves a name to a service with these names.
func AnswersTo(names []string, host string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return name != "" && strings.EqualFold(name, host) })
}

// containerName matches the name that Compose gives the container of a service: PROJECT_SERVICE_1.
var containerName = lazyregexp.New(`[-_]\d+$`)

// Reached returns the server of a Compose project that m reaches by a link, or nil. direct says that the link's port
// is one in the container, and not one that the host publishes.
func (m *Machine) Reached(l Link, all []*Machine) (target *Machine, direct bool) {
	first := func(matches func(*Machine) bool) *Machine {
		var found *Machine
		for _, other := range all { // of the servers in one container, the one with the port
			if other.Network != nil && matches(other) && (found == nil || slices.Contains(other.Listens(), l.Port)) {
				found = other
			}
		}
		return found
	}
	if m.Network == nil || source.Unset(l.Host) {
		return nil, false
	}
	named := func(host string) *Machine {
		return first(func(o *Machine) bool { return AnswersTo(o.Hosts, host) })
	}
	if _, mapped := m.Network.Extra[l.Host]; !Loopback(l.Host) {
		target = cmp.Or(named(l.Host), named(ShortHost(l.Host)))
		if target != nil {
			return target, !mapped && m.Network.Namespace != HostNamespace
		}
	} else {
		target = first(func(o *Machine) bool {
			return o.Network.Namespace == m.Network.Namespace && o.Network.Project == m.Network.Project && slices.Contains(o.Listens(), l.Port)
		})
		if target != nil || m.Network.Namespace != HostNamespace {
			return target, true
		}
	}
	if !Loopback(l.Host) && !strings.Contains(l.Host, ".") {
		return nil, false
	}
	return first(func(o *Machine) bool {
		return o.Network.Project == m.Network.Project && o.Network.Published[l.Port] != ""
	}), false
}

// NamesAnother says that a link is the name of another service among all, and not one of m.
func (m *Machine) NamesAnother(l Link, all []*Machine) bool {
	target, direct := m.Reached(l, all)
	return direct && target != nil && target.Name != m.Name && !Loopback(l.Host) && !AnswersTo(m.Hosts, l.Host) && !AnswersTo(m.Hosts, ShortHost(l.Host))
}

// Isolated says that localhost is a container in which no other service runs.
func (m *Machine) Isolated() bool {
	return m.Network != nil && m.Network.Namespace != HostNamespace && !m.Network.Project.Shared[m.Network.Namespace]
}

// Apart says that two services of a project are on different networks.
func (n *Network) Apart(other *Network) bool {
	p := n.Project
	if p != other.Project || (p.Open && len(p.Networks.Keys) == 0) { // only the networks of Compose files are read
		return false
	}
	for _, a := range n.Networks {
		if slices.ContainsFunc(other.Networks, func(b string) bool { return p.mayAlias(a, b) || p.mayAlias(b, a) }) {
			return false
		}
	}
	return len(n.Networks) > 0 && len(other.Networks) > 0
}
