package importer

import (
	"slices"

	"github.com/mqsim/mqsim/models"
)

// With is the cluster with another value of a setting, on every server. It shares nothing with c that may change.
func (c *Cluster) With(section models.Section, name, value string) *Cluster {
	out := *c
	put := func(list []Value) []Value {
		list = slices.DeleteFunc(slices.Clone(list), func(v Value) bool { return v.Name == name })
		if value == "" {
			return list
		}
		return append(list, Value{Name: name, Value: value})
	}
	if section == models.Topology {
		out.Topology = put(c.Topology)
		return &out
	}
	out.Settings[section] = put(c.Settings[section])
	out.Hosts = slices.Clone(c.Hosts)
	for i := range out.Hosts {
		if section == models.Broker {
			out.Hosts[i].Settings = slices.DeleteFunc(slices.Clone(out.Hosts[i].Settings), func(v Value) bool { return v.Name == name })
		}
	}
	return &out
}
