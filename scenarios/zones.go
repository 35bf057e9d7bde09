package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/faults"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

const maxZones = 100

// zoneLinks are the links between zones as network: describes them.
type zoneLinks struct {
	usual  *sim.ZoneLink // betweenZones; nil if it is not written
	single []sim.ZoneLink
}

// zones gives every system its zones, those of its entry or else those of the scenario, and the links between them.
func (d *decoder) zones(root *object, systems []*System, wants func(string) bool, h Hardware) {
	shared := root.field("zones")
	var names []string
	for _, s := range systems {
		problems := len(d.problems)
		if own := s.node.get("zones"); own != nil && !own.null {
			s.Zones = d.zoneList(own, "systems."+s.Name+".zones", s)
		} else if shared != nil {
			s.Zones = d.zoneList(shared, "zones", s)
		}
		s.implyZones()
		if !wants(s.Name) {
			d.problems = d.problems[:problems]
		}
		names = append(names, s.ZoneNames()...)
	}
	links := d.zoneLinks(root.n.get("network"), names, h)
	for _, s := range systems {
		own := links
		if s.hardware != nil {
			own = d.silent().zoneLinks(root.n.get("network"), names, *s.hardware)
		}
		s.ZoneLinks = own.between(s.ZoneNames())
	}
}

// zoneList reads zones: for one system, as a list of names or as a mapping from names to servers.
func (d *decoder) zoneList(n *node, path string, s *System) (zones []models.Zone) {
	add := func(name string, at models.Pos) bool {
		switch {
		case !isName(name):
			d.fail(at, path, "%s is not a valid zone name: use ASCII letters, digits, - _ and .", quoted(name))
		case slices.ContainsFunc(zones, func(z models.Zone) bool { return z.Name == name }):
			d.fail(at, path, "%s is listed twice", name)
		default:
			zones = append(zones, models.Zone{Name: name})
			return true
		}
		return false
	}
	switch count := len(n.items) + len(n.pairs); {
	case n.kind == scalar || count == 0:
		d.fail(n.at, path, "must be a list of zones ([a, b, c]) or a mapping from zones to servers ({a: [broker-1, zk-1]})")
		return nil
	case count > maxZones:
		d.fail(n.at, path, "has %d zones; the limit is %d", count, maxZones)
		return nil
	}
	for i, item := range n.items {
		item = d.scalarOf(item, index(path, i), "a name")
		if item != nil {
			add(item.text, item.at)
		}
	}
	if len(zones) > 0 {
		distribute(s.Hosts, zones)
	}
	var placed []string
	for _, p := range n.pairs {
		if strings.HasPrefix(p.key, "x-") || !add(p.key, p.at) {
			continue
		}
		hosts, nodes := (&object{d: d, n: n, path: path}).words(p.key)
		for i, host := range hosts {
			switch at, where := nodes[i].at, join(path, p.key); {
			case strings.HasPrefix(host, "producer-") || strings.HasPrefix(host, "consumer-"):
				d.fail(at, where, "%s is a client; write `zone: %s` among its own keys", quoted(host), p.key)
			case slices.Contains(placed, host):
				d.fail(at, where, "%s is listed twice", host)
			case d.host(s, host, at, where):
				placed = append(placed, host)
				zones[len(zones)-1].Servers = append(zones[len(zones)-1].Servers, host)
			}
		}
	}
	return zones
}

// distribute assigns the servers of each kind to the zones in turn. The kind is the first word of a server's name.
func distribute(servers []string, zones []models.Zone) {
	turn := map[string]int{}
	for _, host := range servers {
		kind := host[:strings.IndexAny(host, "-0123456789")]
		z := &zones[turn[kind]%len(zones)]
		z.Servers = append(z.Servers, host)
		turn[kind]++
	}
}

// implyZones puts each Kafka broker that is in no zone into the zone that its broker.rack names.
func (s *System) implyZones() {
	if s.Table.Find(models.Broker, "broker.rack") == nil {
		return
	}
	for _, host := range s.data() {
		if rack := s.Set.ForHost(host).Str(models.Broker, "broker.rack"); rack != "" && s.ZoneOf(host) == "" {
			s.Zones = append(s.Zones, models.Zone{Name: rack, Servers: []string{host}, Implied: true})
		}
	}
}

// zoneLinks reads betweenZones and links of network:. zones are the names that any system has.
func (d *decoder) zoneLinks(network *node, zones []string, h Hardware) (links zoneLinks) {
	if network == nil || network.kind != mapping {
		return links
	}
	net := &object{d: d, n: network, path: "network"}
	usual := sim.ZoneLink{Latency: h.Latency, Jitter: h.Jitter}
	if o := d.object(net.field("betweenZones"), "network.betweenZones"); o != nil {
		usual = o.zoneLink(usual)
		links.usual = &usual
		if len(zones) == 0 {
			d.warn(o.n.at, o.path, "has no effect, because the scenario has no zones")
		}
		o.done()
	}
	for i, item := range net.items("links") {
		o := d.object(item, index("network.links", i))
		if o == nil {
			continue
		}
		o.require("between", "the two zones that the link connects")
		ends, nodes := o.words("between")
		for k, name := range ends {
			if !slices.Contains(zones, name) {
				d.failHint(nodes[k].at, o.path+".between", d.nearest(name, zones), "there is no zone %s", quoted(name))
			}
		}
		l := o.zoneLink(usual)
		if len(ends) == 2 && ends[0] != ends[1] {
			l.Zones = [2]string(ends)
			links.single = append(links.single, l)
		} else if o.has("between") {
			o.fail("between", "must name two different zones, as in between: [a, b]")
		}
		o.done()
	}
	return links
}

// zoneLink reads the properties of a link over their defaults.
func (o *object) zoneLink(l sim.ZoneLink) sim.ZoneLink {
	l.Latency = o.span("latency", l.Latency)
	l.Jitter = o.span("jitter", min(l.Jitter, l.Latency))
	l.Bandwidth = o.bandwidth("bandwidth", l.Bandwidth)
	if l.Jitter > l.Latency {
		o.fail("jitter", "must not exceed latency (%s)", l.Latency)
	}
	if o.has("bandwidth") && l.Bandwidth < 1000 {
		o.fail("bandwidth", "must be at least 1kB")
	}
	return l
}

// between returns the links among some zones. Of two links between the same zones, the later one holds.
func (z zoneLinks) between(zones []string) (links []sim.ZoneLink) {
	for i := 0; z.usual != nil && i < len(zones); i++ {
		for _, other := range zones[i+1:] {
			l := *z.usual
			l.Zones = [2]string{zones[i], other}
			links = append(links, l)
		}
	}
	for _, l := range z.single {
		if slices.Contains(zones, l.Zones[0]) && slices.Contains(zones, l.Zones[1]) {
			links = append(links, l)
		}
	}
	return links
}

// clientZones checks that the zones of a system's clients exist.
func (d *decoder) clientZones(s *System) {
	check := func(zone string, at models.Pos) {
		if zone != "" && !slices.Contains(s.ZoneNames(), zone) {
			d.failFor(s, cmp.Or(at, s.Pos), "zone", d.nearest(zone, s.ZoneNames()), "there is no zone %s", quoted(zone))
		}
	}
	for i := range s.Streams {
		for _, g := range s.Streams[i].Producers {
			check(g.Zone, g.Pos)
		}
		for _, g := range s.Streams[i].Consumers {
			check(g.Zone, g.Pos)
		}
	}
}

// zoneProblem says why zone(NAME) selects nothing in a system; it is zero if the zone exists.
func (s *System) zoneProblem(name string) i18n.Text {
	switch zones := s.ZoneNames(); {
	case len(zones) == 0:
		return i18n.T("there are no zones; define them with `zones: [a, b, c]`")
	case !slices.Contains(zones, name):
		return i18n.Textf("there is no zone %s (available: %s)", quoted(name), strings.Join(zones, ", "))
	}
	return i18n.Text{}
}

// inZone returns the hosts that a term zone(NAME) selects.
func (s *System) inZone(t faults.Term) (hosts []string) {
	for _, host := range s.Hosts {
		if t.Among != faults.ClientHost && s.ZoneOf(host) == t.Arg {
			hosts = append(hosts, host)
		}
	}
	next := map[string]int{}
	add := func(kind, zone string, count int) {
		for range count {
			if t.Among != faults.ServerHost && zone == t.Arg {
				hosts = append(hosts, fmt.Sprintf("%s-%d", kind, next[kind]))
			}
			next[kind]++
		}
	}
	for i := range s.Streams {
		for _, g := range s.Streams[i].Producers {
			add("producer", g.Zone, g.Count)
		}
		for _, g := range s.Streams[i].Consumers {
			add("consumer", g.Zone, g.Count)
		}
	}
	return hosts
}

// narrowZones limits the zones of a selector to the hosts that a fault or an operation can apply to.
func narrowZones(sel faults.Selector, on victims) {
	for i := range sel.Terms {
		if t := &sel.Terms[i]; t.Word == faults.ZoneWord {
			t.Among = [...]faults.HostKind{onAll: faults.AnyHost, onServers: faults.ServerHost, onClients: faults.ClientHost}[on]
		}
	}
}
