package compose

import (
	"cmp"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file finds what a script that is run by hand takes from its caller: arguments, and variables that it never sets.

// CallersFirst moves the scripts that another one runs to the end, so that they are not read twice.
func (r *Reader) CallersFirst(scripts []source.File) []source.File {
	if len(scripts) < 2 {
		return scripts
	}
	probe := r.trial()
	for _, f := range scripts {
		probe.images.RunScript(f, nil)
	}
	byUse := map[bool][]source.File{}
	for _, f := range scripts {
		byUse[probe.Files.Used[f.At]] = append(byUse[probe.Files.Used[f.At]], f)
	}
	return slices.Concat(byUse[false], byUse[true])
}

// accountForInputs names the inputs that the script used. servers are those that it starts. If it starts one Kafka
// server of a kind and its id is not known, it is written to run once for each server.
func (r *Reader) accountForInputs(h *host.Host, servers []*deployment.Machine) {
	for _, it := range h.Inputs {
		if h.Trace.Variables[it.Name] && len(servers) > 0 && image.WorthNaming(it.Name) {
			r.Log.Assume("", it.At, "$"+it.Name,
				"the script takes this value from its caller, so what depends on it is not known; if the script runs on several hosts, set their number with --nodes")
		}
	}
	for _, m := range servers {
		alone := !slices.ContainsFunc(servers, func(o *deployment.Machine) bool { return o != m && o.Role == m.Role })
		if alone && m.Model == "kafka" && m.Contained &&
			(source.Unset(deployment.BrokerID(m)) || (m.Role == "zookeeper" && source.Unset(m.Name+m.Items.Get("myid")))) {
			m.Count, m.Network, m.Store, m.CountFrom, m.CountWhy = 3, nil, "", source.Assumed, i18n.T("assumed")
			if m.Role == "broker" {
				m.Count, m.CountWhy = cmp.Or(r.Options.Nodes, m.Count), i18n.T("assumed; set the number with --nodes")
			}
		}
	}
}
