package importer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
)

// spread deals the hosts of a cluster to zones, if the files say anything about them. brokers are the machines of
// c.Hosts, and turn says which of the zones in turn each host gets. coordinators has one machine for each controller or
// ZooKeeper server that the files describe.
func (c *Cluster) spread(brokers []*deployment.Machine, turn func(host int) int, coordinators ...*deployment.Machine) {
	first := slices.IndexFunc(brokers, func(m *deployment.Machine) bool { return m.Placement.Spread })
	if first < 0 || len(c.Hosts) < len(brokers) {
		return
	}
	from, members := FromFile, map[string][]string{}
	var usual []string // the zones of brokers that may run anywhere
	for _, m := range slices.Concat(brokers, coordinators) {
		usual = source.Distinct(append(usual, m.Placement.Zones...))
	}
	if len(usual) < 2 {
		usual = append(usual, deployment.ZoneNames(deployment.AssumedZones)[len(usual):]...)
	}
	for i, m := range brokers {
		zones := m.Placement.Zones
		if zones == nil {
			from, zones = Assumed, usual
		}
		for _, zone := range zones {
			zone = cmp.Or(source.PlainName(zone), "zone")
			if !slices.Contains(c.Zones, zone) {
				c.Zones = append(c.Zones, zone)
			}
		}
		zone := cmp.Or(source.PlainName(zones[turn(i)%len(zones)]), "zone")
		members[zone] = append(members[zone], c.Hosts[i].Name)
		c.pinned = c.pinned || zone != c.Zones[turn(i)%len(c.Zones)] || len(zones) != len(c.Zones)
		if m.Placement.RackAware && !m.Items.Has("broker.rack") {
			c.Hosts[i].Settings = append(c.Hosts[i].Settings, Value{Name: "broker.rack", Value: zone, At: m.Placement.At, From: FromOperator})
		}
	}
	if c.Model == "kafka" && !slices.ContainsFunc(brokers, func(m *deployment.Machine) bool { return m.Placement.RackAware || m.Items.Has("broker.rack") }) {
		c.Settings[models.Broker] = append(c.Settings[models.Broker], Value{Name: "broker.rack", From: FromBroker,
			Why: i18n.T("not set, so replicas are placed without regard to zones")})
	}
	c.spreadCoordinators(brokers, coordinators, first, members)
	for _, zone := range c.Zones {
		why := i18n.Textf("zone %s", strings.TrimPrefix(zone, "zone-"))
		if from == Assumed {
			why = i18n.Textf("%s, one of %d assumed zones", zone, len(c.Zones))
		}
		if hosts := members[zone]; len(hosts) > 0 {
			slices.SortStableFunc(hosts, func(a, b string) int { return strings.Compare(a[:1], b[:1]) })
			c.Together = append(c.Together, Group{Hosts: hosts, Rack: true, Zone: zone, From: from, At: brokers[first].Placement.At, Why: why})
		}
	}
}

// spreadCoordinators adds the controllers, ZooKeeper servers and NameServers to the members of the zones.
func (c *Cluster) spreadCoordinators(brokers, coordinators []*deployment.Machine, first int, members map[string][]string) {
	for _, pair := range [][2]string{{"controllers", "controller-"}, {"zookeepers", "zk-"}, {"nameservers", "namesrv-"}} {
		key, prefix := pair[0], pair[1]
		n, _ := strconv.Atoi(c.Topological(key))
		if brokers[first].Placement.Managed && len(c.Zones) < 3 {
			n, c.pinned = 0, true
		}
		for i := range n {
			zone := c.Zones[i%len(c.Zones)]
			if len(coordinators) == n && coordinators[i].Placement.Zones != nil {
				own := coordinators[i].Placement.Zones
				pinned := cmp.Or(source.PlainName(own[i%len(own)]), "zone")
				zone, c.pinned = pinned, c.pinned || pinned != zone
				c.Zones = source.Distinct(append(c.Zones, zone))
			}
			members[zone] = append(members[zone], prefix+strconv.Itoa(i+1))
		}
	}
}

// writeZones writes the zones of an entry.
func (c *Cluster) writeZones(p *Page, lang string) {
	first := slices.IndexFunc(c.Together, func(g Group) bool { return g.Zone != "" })
	if first < 0 {
		return
	}
	comment, at := "", c.Together[first].At
	if c.Together[first].From == Assumed {
		comment = say(lang, "assumed: the files do not name the zones")
	}
	if !c.pinned {
		p.Add(2, "zones: ["+strings.Join(c.Zones, ", ")+"]", comment, at)
		return
	}
	p.Add(2, "zones:", comment, at)
	for _, g := range c.Together {
		hosts := slices.DeleteFunc(slices.Clone(g.Hosts), func(name string) bool { // a change can remove a coordinator
			return !slices.ContainsFunc(c.Hosts, func(h Host) bool { return h.Name == name })
		})
		if g.Zone != "" && len(hosts) > 0 {
			p.Add(3, quoted(g.Zone)+": ["+strings.Join(hosts, ", ")+"]", "", at)
		}
	}
}
