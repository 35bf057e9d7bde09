package terraform

import (
	"cmp"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file reads the resources of Terraform's providers for Helm and Kubernetes.

// release reads a helm_release.
func (m *Module) release(b *hclsyntax.Block) {
	chart := m.own(b, "chart").Str()
	rel := deployment.Release{At: placeOfRange(b.TypeRange), Version: m.own(b, "version").Str(), Pin: m.own(b, "version").Place(), Hint: m.own(b, "name").Str(),
		Chart: m.own(b, "repository").Str() + "/" + chart}
	rel.Name, rel.Namespace = rel.Hint, m.own(b, "namespace").Str()
	if m.own(b, "repository") == nil {
		rel.Folder = m.r.nearby.ChartIn(m.at, chart)
	}
	var unknown []source.Key
	if a := b.Body.Attributes["values"]; a != nil {
		at := placeOfRange(a.NameRange)
		list, _ := hcl.ExprList(a.Expr) // anything else is evaluated as a whole
		var texts []*source.Tree
		for _, e := range list {
			texts = append(texts, m.text(e, at))
		}
		if whole := m.own(b, "values"); list == nil {
			texts = append(whole.Scalars(), sliceutil.Filter(whole.Items(), func(t *source.Tree) bool { return t.Kind == source.Mapping })...)
		}
		for _, text := range texts {
			quiet := m.r.Log.Quiet()
			if text != nil && text.Kind == source.Scalar {
				text = cmp.Or(quiet.ReadYAML(text.Text, text.From)...)
			}
			if text.Str() != "" || len(quiet.Problems) > 0 {
				unknown = append(unknown, source.Key{Name: "values", At: at})
			} else {
				rel.Values = rel.Values.Overlay(text)
			}
		}
	}
	sets := append(m.own(b, "set").Items(), m.own(b, "set_list").Items()...)
	if all := m.own(b, "set"); all.Str() != "" {
		unknown = append(unknown, source.Key{Name: "set", At: all.At})
	}
	m.inner(b.Body, func(name string, body *hclsyntax.Body) {
		if name == "set" || name == "set_list" {
			sets = append(sets, source.Object(placeOfRange(body.SrcRange), "name", m.attribute(body, "name"), "value", m.attribute(body, "value")))
		}
	})
	for _, set := range sets {
		if source.Unset(set.Str("name")) {
			unknown = append(unknown, source.Key{Name: "set", At: set.At})
		} else {
			rel.Set(set.Str("name"), set.Get("value"))
		}
	}
	before := len(m.r.Out.Machines) + len(m.r.manifests.Resources())
	m.r.Work.Add(work.Release{Release: rel})
	for _, k := range unknown {
		if len(m.r.Out.Machines)+len(m.r.manifests.Resources()) > before {
			m.r.Log.Undetermined("", k.At, k.Name)
		}
	}
}

var (
	typedResource = lazyregexp.New(`^kubernetes_(stateful_set|deployment|pod|job|config_map|service|persistent_volume_claim)(_v1)?$`)
	// repeatedBlock matches the blocks that are elements of a list in a manifest.
	repeatedBlock = source.AnyOf(`(init_)?container volume(_mount|_claim_template)? port topology_spread_constraint node_selector_term`)
	listedBlock   = source.AnyOf(`env env_from items sources match_expressions`)
	snakeJoint    = lazyregexp.New(`_[a-z]`)
)

func camelCase(name string) string {
	return snakeJoint.ReplaceAllStringFunc(name, func(joint string) string { return strings.ToUpper(joint[1:]) })
}

// kubernetesResource adds the resources of a manifest, or the one that a typed resource describes.
func (m *Module) kubernetesResource(b *hclsyntax.Block) {
	at := placeOfRange(b.TypeRange)
	if typed := typedResource.FindStringSubmatch(b.Labels[0]); typed != nil {
		m.r.manifests.Add(m.manifest(b.Body).Overlay(source.Object(at, "apiVersion", "v1", "kind", camelCase("_"+typed[1]))))
		return
	}
	docs := []*source.Tree{m.own(b, "manifest", "yaml_body")}
	if text := docs[0]; text.Str() != "" {
		docs = m.r.Log.Quiet().ReadYAML(text.Text, text.From)
	}
	found := sliceutil.Filter(docs, func(t *source.Tree) bool { return t.Has("kind") })
	for _, t := range found {
		m.r.manifests.Add(t)
	}
	if name := b.Labels[len(b.Labels)-1]; len(found) == 0 && strings.HasSuffix(b.Labels[0], "_manifest") && product.BrokerWord.MatchString(name) {
		m.r.Log.Unread("", at, name, "the manifest cannot be determined from the files; pass the rendered file")
	}
}

// manifest turns the blocks of a typed resource into the keys of a manifest.
func (m *Module) manifest(body *hclsyntax.Body) *source.Tree {
	out := source.Object(placeOfRange(body.SrcRange))
	for _, name := range source.SortedKeys(body.Attributes) {
		a := body.Attributes[name]
		value := m.text(a.Expr, placeOfRange(a.NameRange))
		if reference := a.Expr.Variables(); value.Str() == source.UnknownValue && len(reference) == 1 {
			value = cmp.Or(m.referredName(reference[0]), value)
		}
		if value != nil && name != "depends_on" && name != "count" && name != "for_each" {
			out.Set(source.Key{Name: camelCase(name), At: placeOfRange(a.NameRange), Value: value})
		}
	}
	m.inner(body, func(name string, body *hclsyntax.Body) {
		k := source.Key{Name: camelCase(name), At: placeOfRange(body.SrcRange), Value: m.manifest(body)}
		if repeatedBlock.MatchString(name) {
			k.Name += "s"
		}
		if repeatedBlock.MatchString(name) || listedBlock.MatchString(name) {
			k.Value = &source.Tree{Kind: source.List, At: k.At, List: append(out.Items(k.Name), k.Value)}
		}
		out.Set(k)
	})
	return out
}

// referredName returns the value of a reference such as kubernetes_config_map.broker.metadata[0].name, or nil.
func (m *Module) referredName(reference hcl.Traversal) *source.Tree {
	label, _ := reference[min(1, len(reference)-1)].(hcl.TraverseAttr)
	last, _ := reference[len(reference)-1].(hcl.TraverseAttr)
	for _, b := range m.blocks {
		if b.Type == "resource" && len(b.Labels) == 2 && b.Labels[0] == reference.RootName() && b.Labels[1] == label.Name && last.Name == "name" {
			return m.attribute(b.Body, "name")
		}
	}
	return nil
}
