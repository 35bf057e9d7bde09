package scenarios

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/models"
)

// This file reads the key models, with which a case, a fault or an operation addresses all systems of a model.

// previewEntries resolves like ahead of the decoder, which reports the problems.
func previewEntries(sources []source, systems *node) *entries {
	return &entries{d: &decoder{sources: sources}, root: systems, done: map[string]*node{}}
}

// findModel returns the model of an entry, as it is written.
func (e *entries) findModel(name string) string {
	if model := e.resolved(name).get("model"); model != nil {
		return model.text
	}
	return name
}

func (d *decoder) checkModel(word string, at models.Pos, path string) {
	if !slices.Contains(modelNames, word) {
		d.failHint(at, path, d.nearest(word, modelNames), "%s is not one of %s", quoted(word), strings.Join(modelNames, ", "))
	}
}

// checkCaseModels checks the form of the models of a case. Their settings are checked in each system that gets them.
func (o *object) checkCaseModels() {
	all := o.d.object(o.field("models"), join(o.path, "models"))
	if all == nil {
		return
	}

	for _, name := range all.n.names() {
		p, path := all.n.find(name), join(all.path, short(name))
		o.d.checkModel(name, p.at, path)

		entry := o.d.object(p.value, path)
		for _, key := range []string{"model", "like"} {
			if entry != nil && entry.n.find(key) != nil {
				entry.fail(key, "belongs under systems")
			}
		}
	}
}

// applyModels returns the systems of the top level with the models of a case. e has the systems as that case changes them.
func (e *entries) applyModels(systems, byModel *node) *node {
	out := *systems
	out.pairs = slices.Clone(systems.pairs)
	for i, p := range out.pairs {
		whole := e.resolved(p.key)
		if whole == nil || (p.value.kind != mapping && !p.value.null) {
			continue
		}

		model, like := e.findModel(p.key), whole.get("like")
		entry, keys := p.value, byModel.get(model).orEmpty().without("model", "like")
		if like != nil && (e.findModel(like.text) != model || dropsSection(entry, keys)) { // it cannot inherit the right keys
			entry, like = whole.without("like"), nil
		}
		out.pairs[i].value = overlay(entry, selectKeys(keys, entry, like != nil))
		out.pairs[i].value.at = entry.at
	}
	return &out
}

// orEmpty returns n if it is a mapping, or else an empty one.
func (n *node) orEmpty() *node {
	if n == nil || n.kind != mapping {
		return &node{kind: mapping}
	}
	return n
}

// dropsSection reports whether an entry removes with null a mapping in which keys set something.
func dropsSection(entry, keys *node) bool {
	return slices.ContainsFunc(keys.pairs, func(p pair) bool {
		own := entry.get(p.key)
		return own != nil && p.value.kind == mapping && (own.null || dropsSection(own, p.value))
	})
}

// selectKeys returns those of a model's keys that must be written into an entry. One that inherits them needs only those that it
// overrides, and so still follows what the case or --set change in the entry that it is like. A null needs a key to remove.
func selectKeys(keys, entry *node, inherits bool) *node {
	out := &node{kind: mapping, at: keys.at}
	for _, p := range keys.pairs {
		own := entry.get(p.key)
		if own == nil && (inherits || p.value.null) {
			continue
		}

		if p.value.kind == mapping {
			p.value = selectKeys(p.value, own, inherits)
		}
		out.pairs = append(out.pairs, p)
	}
	return out
}

// listAddressed returns the systems that a fault or an operation names with systems or models; none stands for all.
func (c *schedule) listAddressed(n *node) []string {
	names, wanted := listOf(n.get("systems")), listOf(n.get("models"))
	if len(wanted) == 0 || len(c.names) > maxSystems {
		return names
	}

	for _, name := range sliceutil.Without(c.names, names) {
		if slices.Contains(wanted, c.findModel(name)) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return []string{"models: " + strings.Join(wanted, ", ")} // no system can have this name
	}
	return names
}

// warnIfIdle warns of a list of faults or operations, which may be nil, if no entry addresses a system that runs. Its checks would be met
// although nothing has happened. One idle entry is no mistake, since a list can have one for each model. only is nil if all systems run.
func (c *schedule) warnIfIdle(list *pair, only []string) {
	running := only
	if only == nil {
		running = c.names
	}
	if list == nil || len(list.value.items) == 0 || len(running) == 0 {
		return
	}

	for _, item := range list.value.items {
		names := c.listAddressed(item)
		if len(names) == 0 || len(sliceutil.Without(names, running)) < len(names) {
			return
		}
	}
	c.d.warn(list.at, list.key, "no entry applies to a system that runs, so none takes effect; correct their `systems` or `models`")
}
