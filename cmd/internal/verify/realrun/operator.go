package realrun

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/verify/agent"
	"github.com/mqsim/mqsim/cmd/internal/verify/product"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/sim"
)

// lagging is the role of the brokers that are not in sync, not registered, or of another opinion than the rest.
const lagging = "lagging"

// operator is the agent that executes operations and watches the roles. No fault hits it.
type operator struct {
	process
	roles   product.Roles // as last reported
	ever    product.Roles // all hosts that have had each role
	reports int           // of roles, since invalidate
	calls   []func(failure string)
}

func (r *run) startOperator() {
	o := &r.operator
	o.roles, o.ever, o.onLine, o.onExit = product.Roles{}, product.Roles{}, o.receive, o.abort
	r.start(&o.process, product.Operator, r.spec.Agent, agent.Marker)
	o.tell(r.spec.OperatorConfig())
}

// call starts an operation, on the first broker that serves unless it names a node.
func (o *operator) call(m agent.Message, done func(failure string)) {
	brokers := o.run.spec.Brokers
	if m.Get("node") == "" {
		m.Set("node", brokers[max(0, slices.IndexFunc(brokers, o.run.serves))])
	}
	m.Set("address", o.run.spec.Address(m.Get("node")))
	m.Set("call", fmt.Sprint(len(o.calls)))
	o.calls = append(o.calls, done)
	o.tell(m)
}

func (o *operator) receive(line string) {
	switch m := agent.Parse(line); m.Verb {
	case "answer":
		o.calls[m.Int("call")](o.run.readable(m.Get("error")))
	case "roles":
		o.reports++
		for role := range m.Values {
			o.roles[role] = m.List(role)
			o.ever[role] = sliceutil.SortedSet(append(o.ever[role], o.roles[role]...))
		}
	case "kept":
		o.run.kept(m)
	}
}

// invalidate says that the cluster has changed. The next report may have been begun before that; the one after it is fresh.
func (o *operator) invalidate() { o.reports = 0 }

// leaders returns the roles that one host has.
func (o *operator) leaders() map[string]string {
	out := map[string]string{}
	for role, hosts := range o.roles {
		if len(hosts) == 1 && role != lagging && !strings.HasPrefix(role, "replica") {
			out[role] = hosts[0]
		}
	}
	return out
}

func (r *run) serves(host string) bool {
	h := r.world.HostNamed(host)
	return h != nil && serviceOf(h).Running() && serviceOf(h).Ready && !serviceOf(h).Paused()
}

func (r *run) settled() bool {
	return r.operator.reports > 1 && !r.booting() && !slices.ContainsFunc(r.operator.roles[lagging], r.serves)
}

// Settled implements models.Cluster.
func (r *run) Settled() (bool, i18n.Text) { return r.settled(), i18n.Text{} }

// Do implements models.Cluster.
func (r *run) Do(op *models.Operation, done func(models.OpAnswer)) {
	if op.Do == "promote-slave" {
		r.promote(op, done)
		return
	}
	r.operator.call(r.spec.Operation(op), func(failure string) { done(models.OpAnswer{OK: failure == "", Text: failure}) })
}

// Select implements models.Cluster with the roles that the real cluster has reported last.
func (r *run) Select(role, arg string, all bool) (hosts []*sim.Host) {
	for _, name := range r.holders(role, arg, all) {
		if h := r.world.HostNamed(name); h != nil && !slices.Contains(hosts, h) && (all || len(hosts) == 0) {
			hosts = append(hosts, h)
		}
	}
	return hosts
}

func (r *run) holders(role, arg string, all bool) (names []string) {
	roles, partitions := r.operator.roles, r.spec.Named(arg)
	first := partitions[:min(1, len(partitions))]
	collect := func(word string, partitions []string) {
		for _, p := range partitions {
			names = append(names, roles[product.Role(word, p)]...)
		}
	}
	switch {
	case slices.Contains([]string{"primary", "leader", "master", "home"}, role):
		if !all {
			partitions = first
		}
		collect("primary", partitions)
	case slices.Contains([]string{"replica", "follower", "slave", "mirror"}, role):
		collect("replica", first)
	case role == "group-coordinator":
		collect(role, []string{arg})
	case role != "zookeeper" && r.spec.System.Model == "kafka":
		collect("controller", []string{""})
	default: // ZooKeeper servers and NameServers never change
		for _, h := range r.spec.Cluster.Select(role, arg, true) {
			names = append(names, h.Name)
		}
		return names
	}
	return slices.DeleteFunc(names, func(name string) bool {
		h := r.world.HostNamed(name)
		return h == nil || (role != "home" && !serviceOf(h).Running())
	})
}
