package group

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
)

// Gather completes the machines: it joins the files of each server, and tells clusters apart. It reports false if there
// are too many servers.
func (r *Grouper) Gather() bool {
	total := 0
	for _, m := range r.Out.Machines {
		total += max(m.Count, 1)
		if total > 5*source.MaxServers {
			r.Log.Fail(m.At, "", "at most %d servers of a kind can be simulated", source.MaxServers)
			return false
		}
	}
	all, first := r.mergeNodeFiles(r.Out.Machines), r.Out.Machines
	r.Out.Machines = nil
	for _, f := range first {
		if slices.ContainsFunc(r.Out.Machines, func(m *deployment.Machine) bool { return m.Model == f.Model }) {
			continue
		}
		machines := r.pairUp(slices.DeleteFunc(slices.Clone(all), func(m *deployment.Machine) bool { return m.Model != f.Model }))
		for _, m := range machines {
			m.Items, m.Defaults = append(slices.Clone(m.Defaults), m.Items...), nil
			r.dropKRaftSettings(m)
		}
		shared := r.splitClusters(slices.DeleteFunc(slices.Clone(machines), func(m *deployment.Machine) bool { return m.Hosts == nil }))
		for _, m := range machines {
			if m.Loose && m.Cluster == "" {
				m.Cluster = machines[0].Cluster
			}
		}
		r.separateDeployments(machines)
		r.Work.Check(startup.Servers(machines))
		switch f.Model {
		case "rabbitmq":
			r.separateNodes(machines)
		case "rocketmq":
			machines = r.splitModes(machines)
		}
		machines = append(machines, shared...)
		hostPerProject(machines)
		r.Out.Machines = append(r.Out.Machines, machines...)
	}
	return true
}

// pairUp gives containers the settings of the files that were given beside them: a Compose file names the brokers, and
// each broker.conf says what one of them is. Containers whose own file is missing come first.
func (r *Grouper) pairUp(machines []*deployment.Machine) []*deployment.Machine {
	var containers, loose, rest []*deployment.Machine
	for _, m := range machines {
		switch {
		case m.Role != "broker":
			rest = append(rest, m)
		case m.Loose && m.Cluster == "":
			loose = append(loose, m)
		default:
			containers = append(containers, m)
		}
	}
	if len(containers) == 0 || len(loose) == 0 {
		return machines
	}
	takers := slices.DeleteFunc(slices.Clone(containers), func(m *deployment.Machine) bool {
		return !r.Out.LacksFile(m)
	})
	if len(takers) == 0 {
		takers = containers
	}
	for i, m := range takers {
		if len(loose) > 1 && i >= len(loose) {
			break
		}
		from := loose[min(i, len(loose)-1)]
		r.Log.Assume(m.Model, from.At, "", "no file shows which server uses this one; it is assumed to configure %s", m.Label())
		m.Items, m.ConfigAt = append(slices.Clone(from.Items), m.Items...), from.At
		if !m.Contained { // a host gets the container
			m.Defaults, m.Version, m.Disk = slices.Concat(from.Defaults, m.Defaults), cmp.Or(m.Version, from.Version), cmp.Or(m.Disk, from.Disk)
		}
		if m.Style != product.EnvStyle && m.Style != product.CfgStyle {
			m.Style = from.Style
		}
		r.Out.Missing = slices.DeleteFunc(r.Out.Missing, func(f deployment.Missing) bool {
			return f.Machine == m && !strings.HasSuffix(f.File, ".json") && !strings.HasSuffix(f.File, "Dockerfile")
		})
	}
	return slices.Concat(containers, loose[min(len(loose), len(takers)):], rest)
}

// Each is one machine after the other, as often as the files and --nodes say.
func (r *Grouper) Each(machines []*deployment.Machine) []*deployment.Machine {
	out := deployment.EachServer(machines)
	if n := r.Options.Nodes; n > 0 && len(out) > 0 && out[0].CountFrom != source.FromFlag { // otherwise the flag has set the number of hosts
		for len(out) < n {
			out = append(out, out[len(out)-1])
		}
	}
	return out
}

// hostPerProject puts the servers of a Compose file on one host if the brokers of their cluster are in several files
// that publish the same port, and so cannot run on one.
func hostPerProject(machines []*deployment.Machine) {
	spread := map[string]bool{} // by cluster
	for i, a := range machines {
		for _, b := range machines[:i] {
			if a.Cluster == b.Cluster && deployment.IsBroker(a) && deployment.IsBroker(b) &&
				a.Network != nil && b.Network != nil && a.Network.Project != b.Network.Project {
				spread[a.Cluster] = spread[a.Cluster] ||
					slices.ContainsFunc(source.SortedKeys(a.Network.Published), func(port string) bool { return b.Network.Published[port] != "" })
			}
		}
	}
	for _, m := range machines {
		if spread[m.Cluster] && m.Network != nil && !m.Network.Swarm && (m.Host == "" || m.Host == m.Name) {
			m.Host = filepath.ToSlash(m.Network.Project.At.File)
		}
	}
}
