package importer

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/edits"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/models"
)

// This file compares the effective configuration of each server and resource: what it gets after all overrides, variables and templates.
// That can change although no line does, if lines or files change their order, or if a line moves to the file of another server.

// receiver is something that gets a configuration: a server, a topic, a queue, a policy, the bindings between an exchange and a queue,
// or the clients of a kind.
type receiver struct {
	kind, name string
	id         string // of a server, by which it is known if it is renamed
	isServer   bool

	settings   source.Items
	definition *source.Tree
}

// listReceivers returns those of a cluster.
func (r *clusterReader) listReceivers(model, cluster string, machines []*deployment.Machine) (list []*receiver) {
	for _, m := range machines {
		list = append(list, &receiver{kind: m.Role, name: cmp.Or(m.Name, m.At.File), id: m.DataOwner() + m.Items.Get("brokerId"), isServer: true,
			settings: slices.Concat(m.Env, m.Items), definition: m.Definition})
	}

	known := map[[2]string]*receiver{} // a later declaration overrides an earlier one
	add := func(kind, name string, settings source.Items) *receiver {
		key := [2]string{kind, name}
		if known[key] == nil {
			known[key] = &receiver{kind: kind, name: name}
			list = append(list, known[key])
		}
		known[key].settings = append(known[key].settings, settings...)
		return known[key]
	}

	for _, section := range []models.Section{models.ProducerSection, models.ConsumerSection} {
		add("client", section.String(), r.Out.Clients[deployment.Client{Model: model, Section: section}])
	}
	switch model {
	case "kafka":
		for _, t := range r.topicsOf(cluster) {
			add("topic", t.Name, t.Items)
		}
		for _, d := range r.Out.Dynamic {
			add("running broker", d.ID, d.Items)
		}
	case "rabbitmq":
		addDefinitions(&r.Out.Definitions, add)
	}
	return list
}

func addDefinitions(all *deployment.Definitions, add func(kind, name string, settings source.Items) *receiver) {
	for _, q := range all.Queues {
		add("queue", q.Vhost+"/"+q.Name, q.Items)
	}
	for _, p := range all.Policies {
		add("policy", p.Vhost+"/"+p.Name, p.Items)
	}
	for _, p := range all.Operator {
		add("operator policy", p.Vhost+"/"+p.Name, p.Items)
	}

	for _, b := range all.Bindings { // a queue can be bound with several keys
		route := add("binding", fmt.Sprintln(b.Vhost, b.Exchange, b.Queue), nil)
		route.definition = cmp.Or(route.definition, source.Object(b.At))
		route.definition.Keys = append(route.definition.Keys, source.Key{Name: "routing_key", At: b.At, Value: &source.Tree{Text: b.Key, At: b.At}})
	}
}

// pairReceivers returns what has become of each receiver. A server that has neither its name nor its ID is taken for a new one of its role.
func pairReceivers(was, is []*receiver) map[*receiver]*receiver {
	only := func(holds bool, sign string) string {
		if !holds {
			return ""
		}
		return sign
	}
	return edits.Pair(was, is,
		func(r *receiver) string { return fmt.Sprintln(r.kind, r.name, r.id) },
		func(r *receiver) string { return only(r.id != "", r.kind+" "+r.id) },
		func(r *receiver) string { return r.kind + " " + r.name },
		func(r *receiver) string { return only(r.isServer, r.kind) })
}

// compareReceivers returns the changes of the receivers that both sides have, and all their entries.
// written has the entries of the files, as far as those are known.
func compareReceivers(was, is []*receiver, written sides) (changes []edits.Edit, resolved sides) {
	resolved, pairs := newSides(), pairReceivers(was, is)
	for _, old := range was {
		now := pairs[old]
		if now == nil {
			continue
		}

		before, after := edits.Resolve(old.settings, old.definition), edits.Resolve(now.settings, now.definition)
		written.before.Anchor(before)
		written.after.Anchor(after)
		resolved.add(before, after)
		own, _ := edits.Diff(before, after)
		changes = append(changes, own...)
	}
	return changes, resolved
}

// sides has entries of both revisions by their lines.
type sides struct{ before, after edits.Lines }

func newSides() sides { return sides{edits.Lines{}, edits.Lines{}} }

func (s sides) add(before, after []*edits.Entry) {
	s.before.Add(before...)
	s.after.Add(after...)
}

func indexEdits(list []edits.Edit) sides {
	s := newSides()
	for _, e := range list {
		s.before.Add(e.Old)
		s.after.Add(e.New)
	}
	return s
}

// find returns the entries on the lines of an edit.
func (s sides) find(e edits.Edit) []*edits.Entry {
	return slices.Concat(s.before.Find(e.Old), s.after.Find(e.New))
}

// touches reports whether an edit shares a line with any entry.
func (s sides) touches(e edits.Edit) bool { return len(s.find(e)) > 0 }

// repeats reports whether an edit adds or removes a line whose key and value one of the entries has taken literally.
func (s sides) repeats(e edits.Edit) bool {
	line := e.Entry()
	return (e.Old == nil || e.New == nil) && slices.ContainsFunc(s.find(e), func(resolved *edits.Entry) bool {
		return resolved.Value == line.Value && spellsKey(line.Name(), resolved.Name())
	})
}
