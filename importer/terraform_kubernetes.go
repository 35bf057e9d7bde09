package importer

import (
	"cmp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads the resources of Terraform's providers for Helm and Kubernetes.

// release reads a helm_release.
func (m *module) release(b *hclsyntax.Block) {
	chart := m.own(b, "chart").str()
	rel := release{at: placeOfRange(b.TypeRange), version: m.own(b, "version").str(), pin: m.own(b, "version").place(), hint: m.own(b, "name").str(),
		chart: m.own(b, "repository").str() + "/" + chart}
	if m.own(b, "repository") == nil {
		rel.folder = m.chartIn(m.at, chart)
	}
	var unknown []key
	if a := b.Body.Attributes["values"]; a != nil {
		at := placeOfRange(a.NameRange)
		list, _ := hcl.ExprList(a.Expr) // anything else is evaluated as a whole
		var texts []*tree
		for _, e := range list {
			texts = append(texts, m.text(e, at))
		}
		if whole := m.own(b, "values"); list == nil {
			texts = append(whole.scalars(), only(whole.items(), func(t *tree) bool { return t.kind == mapping })...)
		}
		for _, text := range texts {
			var quiet notes
			if text != nil && text.kind == scalar {
				text = cmp.Or(quiet.readYAML(text.text, text.from)...)
			}
			if text.str() != "" || len(quiet.problems) > 0 {
				unknown = append(unknown, key{name: "values", at: at})
			} else {
				rel.values = rel.values.overlay(text)
			}
		}
	}
	sets := append(m.own(b, "set").items(), m.own(b, "set_list").items()...)
	if all := m.own(b, "set"); all.str() != "" {
		unknown = append(unknown, key{name: "set", at: all.at})
	}
	m.inner(b.Body, func(name string, body *hclsyntax.Body) {
		if name == "set" || name == "set_list" {
			sets = append(sets, object(placeOfRange(body.SrcRange), "name", m.attribute(body, "name"), "value", m.attribute(body, "value")))
		}
	})
	for _, set := range sets {
		if unset(set.str("name")) {
			unknown = append(unknown, key{name: "set", at: set.at})
		} else {
			rel.set(set.str("name"), set.get("value"))
		}
	}
	before := len(m.machines) + len(m.resources)
	m.helm(rel)
	for _, k := range unknown {
		if len(m.machines)+len(m.resources) > before {
			m.undetermined("", k.at, k.name)
		}
	}
}

var (
	typedResource = lazyregexp.New(`^kubernetes_(stateful_set|deployment|pod|job|config_map|service|persistent_volume_claim)(_v1)?$`)
	// repeatedBlock matches the blocks that are elements of a list in a manifest.
	repeatedBlock = anyOf(`(init_)?container volume(_mount|_claim_template)? port topology_spread_constraint node_selector_term`)
	listedBlock   = anyOf(`env env_from items sources match_expressions`)
	snakeJoint    = lazyregexp.New(`_[a-z]`)
)

func camelCase(name string) string {
	return snakeJoint.ReplaceAllStringFunc(name, func(joint string) string { return strings.ToUpper(joint[1:]) })
}

// kubernetesResource adds the resources of a manifest, or the one that a typed resource describes.
func (m *module) kubernetesResource(b *hclsyntax.Block) {
	at := placeOfRange(b.TypeRange)
	if typed := typedResource.FindStringSubmatch(b.Labels[0]); typed != nil {
		m.addResource(m.manifest(b.Body).overlay(object(at, "apiVersion", "v1", "kind", camelCase("_"+typed[1]))))
		return
	}
	docs := []*tree{m.own(b, "manifest", "yaml_body")}
	if text := docs[0]; text.str() != "" {
		docs = (&notes{}).readYAML(text.text, text.from)
	}
	found := only(docs, func(t *tree) bool { return t.has("kind") })
	for _, t := range found {
		m.addResource(t)
	}
	if name := b.Labels[len(b.Labels)-1]; len(found) == 0 && strings.HasSuffix(b.Labels[0], "_manifest") && brokerWord.MatchString(name) {
		m.unread("", at, name, "the manifest cannot be determined from the files; pass the rendered file")
	}
}

// manifest turns the blocks of a typed resource into the keys of a manifest.
func (m *module) manifest(body *hclsyntax.Body) *tree {
	out := &tree{kind: mapping, at: placeOfRange(body.SrcRange)}
	for _, name := range sortedKeys(body.Attributes) {
		a := body.Attributes[name]
		value := m.text(a.Expr, placeOfRange(a.NameRange))
		if reference := a.Expr.Variables(); value.str() == unknownValue && len(reference) == 1 {
			value = cmp.Or(m.referredName(reference[0]), value)
		}
		if value != nil && name != "depends_on" && name != "count" && name != "for_each" {
			out.set(key{camelCase(name), placeOfRange(a.NameRange), value})
		}
	}
	m.inner(body, func(name string, body *hclsyntax.Body) {
		k := key{camelCase(name), placeOfRange(body.SrcRange), m.manifest(body)}
		if repeatedBlock.MatchString(name) {
			k.name += "s"
		}
		if repeatedBlock.MatchString(name) || listedBlock.MatchString(name) {
			k.value = &tree{kind: list, at: k.at, list: append(out.items(k.name), k.value)}
		}
		out.set(k)
	})
	return out
}

// referredName returns the value of a reference such as kubernetes_config_map.broker.metadata[0].name, or nil.
func (m *module) referredName(reference hcl.Traversal) *tree {
	label, _ := reference[min(1, len(reference)-1)].(hcl.TraverseAttr)
	last, _ := reference[len(reference)-1].(hcl.TraverseAttr)
	for _, b := range m.blocks {
		if b.Type == "resource" && len(b.Labels) == 2 && b.Labels[0] == reference.RootName() && b.Labels[1] == label.Name && last.Name == "name" {
			return m.attribute(b.Body, "name")
		}
	}
	return nil
}
