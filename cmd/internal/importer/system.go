package importer

import (
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
)

// Of describes a system of a scenario as if its cluster had been read from files.
func Of(sys *scenarios.System) *Cluster {
	c := &Cluster{Name: sys.Name, Title: sys.Name, Model: sys.Model, Version: Value{Name: "version", Value: sys.Set.Version()}, style: product.YamlStyle}
	c.Topology = valuesOf(sys.Sections[models.Topology])
	var quirks []string
	for _, q := range sys.Quirks {
		quirks = append(quirks, map[bool]string{false: "-"}[q.On]+q.Name)
	}
	if len(quirks) > 0 {
		c.Topology = append(c.Topology, Value{Name: "quirks", Value: "[" + strings.Join(quirks, ", ") + "]"})
	}
	for s := models.Broker; s < models.NumSections; s++ {
		c.Settings[s] = valuesOf(sys.Sections[s])
	}
	for _, h := range sys.Hosts {
		c.Hosts = append(c.Hosts, Host{Name: h})
		for _, over := range sys.System.Hosts {
			if over.Host == h {
				c.Hosts[len(c.Hosts)-1].Settings = valuesOf(over.Settings)
			}
		}
	}
	for i := range sys.Streams {
		s := &sys.Streams[i]
		one := Stream{Name: s.Name, Names: []string{s.Name}, Partitions: s.Partitions, Assignment: s.Assignment,
			Settings: valuesOf(sys.Sections[models.Topic].With(s.Topic)), Policy: valuesOf(sys.Set.SelectPolicy(s))}
		one.Settings = append(one.Settings, valuesOf(sys.Sections[models.Queue].With(s.Queue))...)
		if own := sys.Set.ForStream(s); sys.Model == "kafka" && !own.IsSet(models.Topic, "replication.factor") {
			one.Settings = append(one.Settings, Value{Name: "replication.factor", Value: own.Str(models.Topic, "replication.factor")})
		}
		c.Streams = append(c.Streams, one)
	}
	if sys.Model == "kafka" {
		c.racks(int(sys.Set.Int(models.Topology, "brokers")))
	}
	if len(c.Together) == 0 {
		c.addZonesOf(sys)
	}
	return c
}

// addZonesOf lets the servers of each zone of a system fail together. A Kafka broker's rack is its zone, unless it has its own.
func (c *Cluster) addZonesOf(sys *scenarios.System) {
	for _, zone := range sys.ZoneNames() {
		group := Group{Rack: true, Zone: zone}
		for i, name := range sys.Hosts {
			if sys.ZoneOf(name) != zone {
				continue
			}
			group.Hosts = append(group.Hosts, name)
			if sys.Model == "kafka" && strings.HasPrefix(name, "broker-") && !sys.Set.ForHost(name).IsSet(models.Broker, "broker.rack") {
				c.Hosts[i].Settings = append(c.Hosts[i].Settings, Value{Name: "broker.rack", Value: zone})
			}
		}

		if len(group.Hosts) > 0 {
			c.Zones, c.Together, c.pinned = append(c.Zones, zone), append(c.Together, group), true
		}
	}
}

func valuesOf(list models.Settings) []Value {
	var out []Value
	for _, e := range list {
		out = append(out, Value{Name: e.Name, Value: e.Value})
	}
	return out
}
