package startup

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// Change is what an operator changes in the servers of one cluster.
type Change struct {
	Servers     []*deployment.Machine
	Settings    source.Items // of the brokers
	Version     string       // "" if it stays
	Mode        string       // of RocketMQ, with placeholders for the settings that it needs; "" if it stays
	MoreBrokers int
}

// Rerun checks every subject again with a change, and returns the faults of a cluster. It leaves the deployment and the log
// as they were.
func (r *Runner) Rerun(c Change, model, cluster string) []deployment.Fact {
	r.rerunning.Lock()
	defer r.rerunning.Unlock()
	defer replace(r.Log, *source.NewLog())()
	defer replace(&r.Out.Faults, nil)()
	defer replace(&r.Files.Opened, 0)()
	defer replace(&r.Files.Marks, nil)() // the servers have lost what a mark hides, and a change adds its settings on other lines
	defer replace(&r.subjects, r.subjects)()
	if c.Version != "" {
		defer replace(&r.Options.Version, c.Version)()
	}
	grows := slices.IndexFunc(c.Servers, func(m *deployment.Machine) bool {
		return deployment.IsBroker(m) && ((m.Wired() && m.Host == "") || r.workloadOf(m).Has("spec", "template"))
	})
	if grows >= 0 && c.MoreBrokers != 0 {
		defer r.addPods(r.workloadOf(c.Servers[grows]), c.MoreBrokers)()
	}
	for i, m := range c.Servers {
		defer replace(m, c.server(*m, i == grows))()
	}
	for _, subject := range r.subjects {
		r.Run(c.subject(subject))
	}
	return r.FaultsOf(model, cluster)
}

// addPods raises the replicas of a Kubernetes workload, if there is one, and returns the function that restores them.
func (r *Runner) addPods(workload *source.Tree, more int) (restore func()) {
	i := slices.IndexFunc(r.Out.Pods, func(p deployment.Pods) bool { return p.Workload == workload })
	if i < 0 {
		return func() {}
	}
	spec := workload.Get("spec")
	raised := source.Object(spec.At, "replicas", strconv.Itoa(spec.Num(1, "replicas")+more))
	restoreSpec, restoreContainer := replace(spec, *spec.Overlay(raised)), replace(&r.Out.Pods[i].Container.Replicas, raised.Get("replicas"))
	return func() {
		restoreSpec()
		restoreContainer()
	}
}

// replace sets a variable, and returns the function that restores it.
func replace[T any](variable *T, value T) (restore func()) {
	old := *variable
	*variable = value
	return func() { *variable = old }
}

// server returns a server with the change. grows says that it stands for the added brokers too.
func (c Change) server(m deployment.Machine, grows bool) deployment.Machine {
	if m.Role != "broker" {
		return m
	}
	m.Items = slices.Concat(m.Items, c.Settings)
	if key := deployment.RocketModeKeys[c.Mode]; key != "" {
		m.Items = slices.Concat(m.Items, source.Items{{Name: key, Value: "true", At: m.At}}, deployment.RocketModeLacks(c.Mode, m.Items))
	}
	if c.Version != "" {
		m.Version = product.Version{Number: c.Version, Image: m.Version.Image, At: m.Version.At}
	}
	if grows && c.MoreBrokers != 0 {
		m.Count, m.CountFrom = max(m.Count, 1)+c.MoreBrokers, ""
	}
	return m
}

// subject returns a subject with the change, if it has values of its own beside those of its servers.
func (c Change) subject(subject any) any {
	switch s := subject.(type) {
	case Kafka:
		s.Version = cmp.Or(c.Version, s.Version)
		return s
	case RocketMQ:
		s.Version, s.Mode = cmp.Or(c.Version, s.Version), cmp.Or(c.Mode, s.Mode)
		return s
	}
	return subject
}
