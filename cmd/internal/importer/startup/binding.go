package startup

import (
	"cmp"
	"net"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file checks the addresses and ports on which servers listen.

// checkBinds warns of a Compose service that listens on an address that it does not have, or that nothing else reaches.
func (r *Runner) checkBinds(m *deployment.Machine) {
	if !m.Isolated() {
		return
	}
	for _, l := range m.Binds() {
		address, mapped := m.Network.Extra[l.Host]
		switch own := deployment.AnswersTo(m.Hosts, l.Host) || deployment.AnswersTo(m.Hosts, deployment.ShortHost(l.Host)) ||
			(mapped && (deployment.Loopback(address) || deployment.AnswersTo(m.Hosts, address))); {
		case own || source.Unset(l.Host) || source.PlaceholderHost.MatchString(l.Host) || strings.Contains(l.Host, ":") || net.ParseIP(l.Host).IsUnspecified():
		case !deployment.Loopback(l.Host) && deployment.AnswersTo(m.Network.Project.Names, l.Host):
			r.broken(m, l.Item, "%s belongs to another service, so %s cannot listen on it and does not start; it is simulated as running", l.Host, m.Label())
		case !deployment.Loopback(l.Host) && !m.Network.Project.Resolves(l.Host):
			r.suspect(m, l.Item,
				"no file gives the container the address %s, without which the server cannot listen on it and does not start; it is simulated as running", l.Host)
		case deployment.Loopback(l.Host) && (m.NamedToOthers(l) || m.Network.Publishes(l.Port)):
			r.Log.Assume(m.Model, l.Item.At, l.Item.Spelling(),
				"port %s is open only on localhost, which is the container itself, so neither the host nor other containers reach it; it is simulated as reachable",
				source.Short(cmp.Or(l.Port, m.Items.Get("clientPort"))))
		}
	}
}

// checkSharedPorts warns of servers that listen on the same port of one host.
func (r *Runner) checkSharedPorts(machines Servers) {
	taken := map[string]*deployment.Machine{}
	for _, m := range machines {
		network, ports, from := m.SharedPorts()
		for _, port := range ports {
			if other := taken[network+" "+port]; other != nil && other.At != m.At && source.Digits.MatchString(port) {
				r.Log.Assume(m.Model, cmp.Or(from.At, m.At), from.Spelling(),
					"%s and %s listen on the same port %s, so only one of them starts on a host; both are simulated", other.Label(), m.Label(), port)
				break
			}
			taken[network+" "+port] = m
		}
	}
}

// checkPublishedPorts warns of servers that publish the same port of their host.
func (r *Runner) checkPublishedPorts(machines Servers) {
	type hostPort struct {
		project      *deployment.Project
		placed, port string
	}
	ports := map[hostPort]*deployment.Machine{}
	for _, m := range machines {
		if m.Network == nil {
			continue
		}
		for _, port := range source.SortedKeys(m.Network.Published) {
			key := hostPort{m.Network.Project, m.Network.Placed, port}
			if other := ports[key]; other != nil && other.Name != m.Name && !m.Network.Project.OwnAddresses {
				r.suspect(m, source.Item{Name: "ports", At: m.Network.PortsAt},
					"%s and %s publish the same port %s, so only one of them starts on a host; both are simulated", other.Label(), m.Label(), port)
				break
			}
			ports[key] = m
		}
	}
}

// checkAllBinds checks the addresses on which servers listen, in containers and elsewhere.
func (r *Runner) checkAllBinds(machines Servers) {
	for _, m := range machines {
		r.checkBinds(m)
		r.checkLocalBinds(m, machines)
	}
}
