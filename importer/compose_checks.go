package importer

import (
	"cmp"
	"net"
	"regexp"
	"slices"
)

// checkServices warns of what makes Compose reject a project, or start only some of its servers.
func (r *reader) checkServices(p *project, machines []*machine) {
	names, addresses := map[string]string{}, map[string]string{}
	for _, m := range machines {
		t := p.services.peek(m.name)
		if name := t.peek("container_name"); name != nil && !unset(name.text) {
			if other := cmp.Or(names[name.text], m.name); other != m.name {
				r.broken(m, item{name: "container_name", at: name.at}, "%s has the same container name, so Compose starts only one of them; both are simulated", short(other))
			}
			names[name.text] = m.name
		}
		if n := m.network; m.count > 1 && n != nil && !n.swarm && !t.has("deploy", "restart_policy") && !t.has("deploy", "update_config") &&
			(t.has("container_name") || len(n.published) > 0) {
			r.assume(m.model, m.countAt, "replicas", "the replicas have the same container name or published port, so outside of a swarm only one starts; all are simulated")
		}
		for _, k := range t.pairs("networks") {
			if address := k.value.peek("ipv4_address"); address != nil && !unset(address.text) {
				if other := cmp.Or(addresses[address.text], m.name); other != m.name {
					r.broken(m, item{name: "ipv4_address", at: address.at}, "%s has the same address, so Compose starts only one of them; both are simulated", short(other))
				}
				addresses[address.text] = m.name
				if subnets, ip := p.networks[k.name], net.ParseIP(address.text); len(subnets) > 0 && !slices.ContainsFunc(subnets, func(s *net.IPNet) bool { return s.Contains(ip) }) {
					r.broken(m, item{name: "ipv4_address", at: address.at}, "the address is outside of the network's subnet, so the container does not start; it is simulated as running")
				}
			}
		}
		r.checkHealthConditions(p, m, machines)
		for _, other := range p.services.pairs() { // checkSharing compares the servers
			port := clash(cmp.Or(m.network, &network{}), p.connections[other.name])
			if port != "" && !p.ownAddresses && !other.value.has("profiles") && !slices.ContainsFunc(machines, func(o *machine) bool { return o.name == other.name }) {
				r.assume(m.model, m.network.portsAt, "ports", "%s and %s publish the same port %s, so only one of them starts on a host; both are simulated", short(other.name), m.label(), port)
			}
		}
		if p.declares && !p.partial {
			r.checkReferences(p, t, m)
		}
	}
}

// checkReferences warns of the volumes, networks and services that a service names and the project lacks.
func (r *reader) checkReferences(p *project, t *tree, m *machine) {
	for _, v := range t.items("volumes") {
		if name := p.volume(v, "").volume; name != "" && !unset(name) && p.volumes.peek(name) == nil {
			r.warn(v.at, "volumes", "Compose rejects a volume that is not declared under volumes:; it is read as if it were")
		}
	}
	for _, name := range cmp.Or(m.network, &network{}).networks {
		if _, declared := p.networks[name]; name != "default" && !unset(name) && !declared {
			r.warn(t.placeOf("networks"), "networks", "Compose rejects a network that is not declared under networks:; it is read as if it were")
		}
	}
	needed := t.peek("depends_on").texts()
	for _, k := range t.peek("depends_on").pairs() {
		if k.value.str("required") != "false" {
			needed = append(needed, k.name)
		}
	}
	for _, name := range needed {
		if !unset(name) && p.services.peek(name) == nil {
			r.assume(m.model, t.placeOf("depends_on"), "depends_on", "no service is called %s, so Compose rejects the project; if another file defines it, pass that file too", short(name))
		}
	}
}

// clash returns a port of the host that two services publish, or "".
func clash(a, b *network) string {
	for _, port := range sortedKeys(a.published) {
		if b != nil && b.published[port] != "" && a.placed == b.placed {
			return port
		}
	}
	return ""
}

// needsQuorum matches the health checks that succeed only when a KRaft server has found the active controller.
var needsQuorum = regexp.MustCompile(`kafka-(topics|broker-api-versions|cluster|metadata-quorum)|kafka-ready`)

// checkHealthConditions warns of a server that waits for a service which never becomes healthy.
func (r *reader) checkHealthConditions(p *project, m *machine, machines []*machine) {
	waits := func(m *machine, name string) bool {
		return p.services.peek(m.name).peek("depends_on").peek(name).str("condition") == "service_healthy"
	}
	for _, other := range machines {
		if !waits(m, other.name) {
			continue
		}
		it, check := item{name: "depends_on", at: p.services.peek(m.name).placeOf("depends_on")}, p.services.peek(other.name)
		quorum := len(linksOf(voters(other.items)))
		waiting := slices.DeleteFunc(slices.Clone(machines), func(o *machine) bool { return !isController(o) || !waits(o, other.name) })
		if !check.has("healthcheck") && !check.has("build") && other.complete {
			r.broken(m, it, "%s has no health check, so Compose never starts this service; it is simulated as running", other.label())
		} else if test := check.peek("healthcheck").peek("test"); isController(m) && 2*len(waiting) >= quorum && quorum > 1 && needsQuorum.MatchString(test.str()+words(test)) {
			r.suspect(m, it, "%s becomes healthy only with a quorum, which needs the controllers that wait for it; they are simulated as running", other.label())
		}
	}
}

// subnetsOf returns the subnets of a network of Compose; none if one of them is not known.
func subnetsOf(network *tree) (out []*net.IPNet) {
	for _, config := range network.items("ipam", "config") {
		_, subnet, err := net.ParseCIDR(config.str("subnet"))
		if err != nil {
			return nil
		}
		out = append(out, subnet)
	}
	return out
}
