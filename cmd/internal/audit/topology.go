package audit

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/result"
)

// leaders returns the servers that can lead a partition or queue when a run starts.
func (p *plan) leaders() (hosts []string) {
	for i := range p.count("brokers") {
		hosts = append(hosts, brokerName(i+1))
	}
	for i := range p.count("brokerGroups") {
		hosts = append(hosts, fmt.Sprintf("broker-%c-0", 'a'+rune(i)))
	}
	for i := range p.count("nodes") {
		hosts = append(hosts, "n"+strconv.Itoa(i+1))
	}
	return hosts
}

func brokerName(id int) string { return "broker-" + strconv.Itoa(id) }

// roleOf returns the role of a host: broker, node, controller, zk or namesrv.
func roleOf(host string) string {
	if role, _, ok := strings.Cut(host, "-"); ok {
		return role
	}
	return "node"
}

func storesMessages(host string) bool { return roleOf(host) == "broker" || roleOf(host) == "node" }

// brokers returns the servers that store messages.
func (p *plan) brokers() []string {
	return slices.DeleteFunc(slices.Clone(p.hosts), func(h string) bool { return !storesMessages(h) })
}

// allBrokersIn reports whether some hosts include all servers that store messages.
func (p *plan) allBrokersIn(hosts []string) bool {
	return sliceutil.ContainsAll(hosts, p.brokers())
}

// machine returns a server and all that share its machine.
func (p *plan) machine(host string) []string {
	hosts := []string{host}
	for i := 0; i < len(hosts); i++ {
		for _, g := range p.Together {
			if g.Rack || !slices.Contains(g.Hosts, hosts[i]) {
				continue
			}
			for _, h := range g.Hosts {
				if !slices.Contains(hosts, h) && slices.Contains(p.hosts, h) {
					hosts = append(hosts, h)
				}
			}
		}
	}
	return hosts
}

// distinctServers returns one leader for each distinct configuration and machine. It prefers those that have a machine to
// themselves, whose failure is not also that of a coordinator.
func (p *plan) distinctServers() (hosts []string) {
	leaders := p.leaders()
	slices.SortStableFunc(leaders, func(a, b string) int { return len(p.machine(a)) - len(p.machine(b)) })
	for _, alike := range grouped(leaders, p.identify) {
		hosts = append(hosts, alike[0])
	}
	return hosts
}

// identify returns a key that is equal for the leaders whose failures are alike.
func (p *plan) identify(leader string) string {
	key := p.ownSettings(leader)
	for _, slave := range p.slavesOf(leader) {
		key += p.ownSettings(slave)
	}

	// A machine with several brokers or several coordinators takes more with it. For one of each, see coordinatorFailures.
	machine := p.machine(leader)
	if others := len(slices.DeleteFunc(slices.Clone(machine), storesMessages)); others > 1 || len(machine)-others > 1 {
		key += fmt.Sprint(len(machine), others)
	}
	return key
}

// ownSettings describes the settings in which a server differs from the others, apart from its rack.
func (p *plan) ownSettings(host string) string {
	var own []importer.Value
	for _, h := range p.Hosts {
		if h.Name == host {
			own = slices.DeleteFunc(slices.Clone(h.Settings), func(v importer.Value) bool { return v.Name == "broker.rack" })
		}
	}
	return flow(own)
}

// slavesOf returns the slaves of a RocketMQ master.
func (p *plan) slavesOf(master string) (hosts []string) {
	for i := range p.count("slaves") {
		hosts = append(hosts, strings.TrimSuffix(master, "0")+strconv.Itoa(i+1))
	}
	return hosts
}

// isVoter reports whether a server is a broker that is also a KRaft controller.
func (p *plan) isVoter(host string) bool {
	return p.topology("controllers") == "combined" && slices.Contains(p.hosts[:min(3, len(p.hosts))], host)
}

// withCoordinators returns the servers of a zone, and the coordinators without a zone that share their machines.
func (p *plan) withCoordinators(zone importer.Group) []string {
	hosts := slices.Clone(zone.Hosts)
	for _, host := range zone.Hosts {
		machine := p.machine(host)
		if slices.ContainsFunc(machine, func(h string) bool { return storesMessages(h) && !slices.Contains(zone.Hosts, h) }) {
			continue // the zones are only labels
		}
		for _, h := range machine {
			if !slices.Contains(hosts, h) && !slices.ContainsFunc(p.Together, func(g importer.Group) bool { return g.Rack && slices.Contains(g.Hosts, h) }) {
				hosts = append(hosts, h)
			}
		}
	}
	return hosts
}

// zones returns the availability zones and racks.
func (p *plan) zones() []importer.Group {
	zones := slices.DeleteFunc(slices.Clone(p.Together), func(g importer.Group) bool { return !g.Rack })
	for i := range zones {
		zones[i].Hosts = p.withCoordinators(zones[i])
	}
	return zones
}

// zoneOf returns the index of a host's zone, or -1.
func (p *plan) zoneOf(host string) int {
	return slices.IndexFunc(p.zones(), func(g importer.Group) bool { return slices.Contains(g.Hosts, host) })
}

func zoneName(g importer.Group) result.Text {
	if g.Zone == "" {
		return g.Why
	}
	return i18n.Textf("zone %s", strings.TrimPrefix(g.Zone, "zone-"))
}

// distinctZones returns the indexes of the zones that fail in the audit: one for each distinct set of servers.
func (p *plan) distinctZones() (indexes []int) {
	seen, leaders := map[string]bool{}, p.leaders()
	zones := slices.All(p.zones())
	if p.count("zookeepers") > 0 { // the last zone has ZooKeeper's leader, and usually the controller
		zones = slices.Backward(p.zones())
	}
	for i, g := range zones {
		var roles []string
		for _, h := range g.Hosts {
			roles = append(roles, fmt.Sprint(roleOf(h), slices.Contains(leaders, h), p.isVoter(h)))
		}
		slices.Sort(roles)
		if key := strings.Join(roles, " "); !seen[key] {
			seen[key], indexes = true, append(indexes, i)
		}
	}
	slices.Sort(indexes)
	return indexes
}
