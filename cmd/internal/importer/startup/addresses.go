package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file checks the addresses of servers on hosts and in pods. Those in a Compose project are left to network.go.

// workloadOf returns the workload that runs a server, or nil.
func (r *Runner) workloadOf(m *deployment.Machine) *source.Tree {
	if i := slices.IndexFunc(r.Out.Pods, func(p deployment.Pods) bool { return p.Machine.At == m.At && p.Machine.Name == m.Name }); i >= 0 {
		return r.Out.Pods[i].Workload
	}
	return nil
}

// apart says that localhost does not lead from one server to another.
func (r *Runner) apart(m, other *deployment.Machine) bool {
	if own := r.workloadOf(m); own != nil {
		return manifest.PodOf(own).Str("hostNetwork") != "true" && (own != r.workloadOf(other) || (m.Role == other.Role && m.Name != other.Name && m.At == other.At))
	}
	return m.Network == nil && m.Deployed() && other.Deployed() && m.Host != "" && other.Host != "" && m.Host != other.Host
}

// addressed returns the only candidate that has the name of a host or of a Service; nil if that is not known.
func (r *Runner) addressed(host string, candidates []*deployment.Machine) *deployment.Machine {
	service := cmp.Or(sliceutil.Filter(r.manifests.Resources(), manifest.IsNamed("Service", deployment.ShortHost(host)))...)
	found := slices.DeleteFunc(slices.Clone(candidates), func(c *deployment.Machine) bool {
		if workload := r.workloadOf(c); workload != nil {
			return service == nil || !manifest.Selects(service, workload)
		}
		return c.Network != nil || !c.Deployed() || !deployment.AnswersTo(c.Hosts, host)
	})
	if len(found) != 1 || found[0].Count > 1 || deployment.Loopback(host) || source.Unset(host) {
		return nil
	}
	return found[0]
}

// checkAddresses warns of the links of a server that lead to none of the candidates, or to the wrong one.
func (r *Runner) checkAddresses(m *deployment.Machine, links []deployment.Link, candidates []*deployment.Machine) {
	near := len(slices.DeleteFunc(slices.Clone(candidates), func(c *deployment.Machine) bool { return r.apart(m, c) }))
	local := 0
	for _, l := range links {
		if deployment.Localhost(l.Host) {
			local++
		}
		switch target := r.addressed(l.Host, candidates); {
		case l.Item.From != "" || source.Unset(l.Host):
		case deployment.Localhost(l.Host) && local > near && near < len(candidates):
			r.suspect(m, l.Item, "localhost does not lead to the servers on other hosts or in other pods; the cluster is simulated as if it did")
		case lacksPort(l):
			r.broken(m, l.Item, noPort)
		case target != nil:
			r.checkTarget(m, l, target)
		}
	}
}

// checkTarget compares the id and the port in a link with those of the server to which it leads.
func (r *Runner) checkTarget(m *deployment.Machine, l deployment.Link, target *deployment.Machine) {
	differs := func(id string) bool {
		return id != "" && l.ID != "" && l.ID != l.Host && id != l.ID && !source.Unset(id+l.ID)
	}
	open := target.Listens()
	switch name := l.Item.Name; {
	case name == "controller.quorum.voters" && differs(deployment.BrokerID(target)):
		r.broken(m, l.Item,
			"the voter %s is addressed as %s, which has the id %s; the quorum is simulated as if they matched", l.ID, source.Short(l.Host), deployment.BrokerID(target))
	case name == "dLegerPeers" && target == m && differs(m.Items.Get("dLegerSelfId")):
		r.broken(m, l.Item, "the list does not name %s under its id %s, so it does not join the others; it is simulated as a member",
			m.Label(), source.Short(m.Items.Get("dLegerSelfId")))
	case m.Model == "rabbitmq" && differs(target.Node.Prefix.Value):
		r.suspect(m, l.Item, "the node of %s is called %s, so the others do not find it; it is simulated as a member",
			target.Label(), source.Short(target.Node.Prefix.Value+"@"+l.Host))
	case target.Installed && linkRoles[name] != "" && source.Digits.MatchString(l.Port) && len(open) > 0 &&
		!source.Unset(strings.Join(open, " ")) && !slices.Contains(open, l.Port):
		r.broken(m, l.Item, "%s, so this address reaches no server; the cluster is simulated as if it did", notListening(target, l.Port))
	}
}

// checkLocalBinds warns of a listener that is bound to localhost, although servers elsewhere need it.
func (r *Runner) checkLocalBinds(m *deployment.Machine, all []*deployment.Machine) {
	for _, l := range m.Binds() {
		needed := l.ID == m.InterBrokerName() || m.NamedToOthers(l)
		if deployment.Localhost(l.Host) && needed && slices.ContainsFunc(all, func(o *deployment.Machine) bool { return o.Role == "broker" && r.apart(m, o) }) {
			r.suspect(m, l.Item, "the listener is bound to localhost, so servers on other hosts or in other pods do not reach it; it is simulated as reachable")
		}
	}
}
