package startup

import (
	"cmp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// notCreated says why, and by whom, servers are never created.
const notCreated i18n.Msg = "%s, so %s does not create the servers; they are simulated as running"

const sameContainerName i18n.Msg = "%s has the same container name, so Compose starts only one of them; both are simulated"

const sameAddress i18n.Msg = "%s has the same address, so Compose starts only one of them; both are simulated"

// broken notes why a server cannot start or join its cluster. The audit makes a finding of it, which is certain unless
// something that was not read can change how the server starts.
func (r *Runner) broken(m *deployment.Machine, it source.Item, why i18n.Msg, args ...any) {
	r.addFault("broken", m, it, why, args)
}

// serverID matches the settings that the start scripts of images usually derive from the name of a pod.
var serverID = source.AnyOf(`(broker|node)\.id myid dLegerSelfId`)

func (r *Runner) addFault(kind string, m *deployment.Machine, it source.Item, why i18n.Msg, args []any) {
	text, key := i18n.Textf(why, args...), it.Spelling()
	if m.UnreadImage && m.InKubernetes && serverID.MatchString(it.Name) {
		r.Log.Assume(m.Model, it.At, key, "unless the image's script changes this: %s", text)
		return
	}
	if strings.Contains(it.Value, source.UnknownValue) {
		r.Log.Assume(m.Model, cmp.Or(it.At, m.At), key, "unless the unknown part of the value changes this: %s", text)
		return
	}
	at := cmp.Or(it.At, m.At)
	if slices.ContainsFunc(r.Out.Faults, func(f deployment.Fault) bool {
		return f.At == at && f.Why == why && f.Of != m && f.Of.Installed && f.Of.Cluster == m.Cluster
	}) {
		return // one template configures all hosts
	}
	if source.Short(key) != "" {
		text = i18n.Textf("%s: %s", source.Short(key), text)
	}
	r.Out.Faults = append(r.Out.Faults, deployment.Fault{Of: m, Why: why, Fact: deployment.Fact{Kind: kind, At: at, Text: text}})
}

// suspect is broken for a reason that something outside the files can remove, such as an image that was pulled long ago.
func (r *Runner) suspect(m *deployment.Machine, it source.Item, why i18n.Msg, args ...any) {
	r.addFault(probablyBroken, m, it, why, args)
}

const probablyBroken = "probably-broken"

// dependsOnUnread says that something which was not read can remove the fault. Nothing in a container can if the
// container is never created. A resource of an operator, a chart or a service is whole.
func dependsOnUnread(f deployment.Fault) bool {
	if f.Of.Contained && (f.Why == notCreated || f.Why == sameContainerName || f.Why == sameAddress) {
		return false
	}
	return f.Of.Leftovers || (!f.Of.Complete && !f.Of.Wired())
}

// FaultsOf returns the faults of a cluster, and those of servers that belong to none. What holds for several servers
// is reported once.
func (r *Runner) FaultsOf(model, cluster string) (out []deployment.Fact) {
	for _, f := range r.Out.Faults {
		elsewhere := f.Of.Cluster != cluster && slices.ContainsFunc(r.Out.Machines, func(m *deployment.Machine) bool {
			return m.Model == model && m.Cluster == f.Of.Cluster
		})
		if f.Of.Model != model || elsewhere || slices.ContainsFunc(out, func(old deployment.Fact) bool { return old.Text == f.Text }) {
			continue
		}
		if f.Kind != ignoredSetting && dependsOnUnread(f) {
			f.Kind = probablyBroken
		}
		out = append(out, f.Fact)
	}
	return out
}
