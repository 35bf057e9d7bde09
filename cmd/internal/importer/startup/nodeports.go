package startup

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file finds node ports that are requested twice. Kubernetes rejects the Service that comes second.

// checkNodePorts compares the node ports of the servers' Services with each other, and with those of the Services that are
// applied with them. Neighbouring files may be alternatives.
func (p pods) checkNodePorts() {
	var services []*source.Tree
	for _, t := range p.around("Service") {
		if !slices.ContainsFunc(services, func(old *source.Tree) bool { return source.NameOf(old) == source.NameOf(t) }) { // a namesake is a copy or an alternative
			services = append(services, t)
		}
	}
	for _, own := range sliceutil.Filter(services, func(t *source.Tree) bool { return manifest.Selects(t, p.Workload) }) {
		var ports []*source.Tree
		for _, other := range services {
			together := other.At.File == own.At.File || (slices.Contains(p.r.manifests.Resources(), own) && slices.Contains(p.r.manifests.Resources(), other))
			if !together {
				continue
			}
			ports = append(ports, sliceutil.Filter(nodePortsOf(other), func(port *source.Tree) bool {
				return slices.ContainsFunc(nodePortsOf(own), func(t *source.Tree) bool { return t.Text == port.Text })
			})...)
		}
		p.r.checkDistinctPorts(p.Machine.Model, ports)
	}
}

// nodePortsOf returns the TCP node ports of a Service.
func nodePortsOf(service *source.Tree) (out []*source.Tree) {
	for _, port := range service.Items("spec", "ports") {
		if protocol := port.Str("protocol"); port.Has("nodePort") && (protocol == "" || protocol == "TCP") {
			out = append(out, port.Peek("nodePort"))
		}
	}
	return out
}

// checkDistinctPorts warns of each node port that repeats an earlier one.
func (r *Runner) checkDistinctPorts(model string, ports []*source.Tree) {
	seen := map[int]bool{}
	for _, port := range ports {
		n := port.Num(0)
		if n > 0 && seen[n] {
			r.Log.Assume(model, port.At, "nodePort", "the node port %d is requested twice, so Kubernetes rejects a Service; the servers are simulated as reachable", n)
		}
		seen[n] = true
	}
}
