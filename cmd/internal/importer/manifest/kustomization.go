package manifest

import (
	"cmp"
	"path"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file connects package kustomize to the readers of resources and charts.

// Kustomizer returns a builder that adds its resources to the store.
func (r *Store) Kustomizer() *kustomize.Builder {
	return kustomize.New(kustomizeReceiver{r}, r.Files, r.Log)
}

// Kustomize adds the resources of a Kustomization.
func (r *Store) Kustomize(t *source.Tree) {
	k := r.Kustomizer()
	k.Finish(k.Build(t, nil, 0))
}

// kustomizeReceiver implements kustomize.Receiver.
type kustomizeReceiver struct{ r *Store }

func (k kustomizeReceiver) Add(resource *source.Tree) { k.r.Add(resource) }

func (k kustomizeReceiver) Account(t *source.Tree, harmless *lazyregexp.Regexp) {
	k.r.Log.AccountForKeys("", t, harmless)
}

// Inflate reads an entry of helmCharts.
func (k kustomizeReceiver) Inflate(t, chart *source.Tree) { k.r.Inflate(t, chart) }

// Inflate hands an entry of helmCharts to the work list.
func (r *Store) Inflate(t, chart *source.Tree) {
	rel := deployment.Release{At: chart.At, Chart: chart.Str("repo") + "/" + chart.Str("name"), Version: chart.Str("version"), Pin: chart.PlaceOf("version")}
	rel.Name, rel.Namespace = chart.Str("releaseName"), cmp.Or(t.Str("namespace"), chart.Str("namespace"))
	if !chart.Has("repo") {
		rel.Folder = r.nearby.ChartIn(chart.At, path.Join(cmp.Or(t.Str("helmGlobals", "chartHome"), "charts"), chart.Str("name")))
	}
	overlay := func(names *source.Tree) {
		for _, name := range names.Scalars() {
			for _, doc := range r.Kustomizer().Documents(name) {
				rel.Values = rel.Values.Overlay(doc)
			}
		}
	}
	overlay(chart.Get("valuesFile"))
	switch chart.Str("valuesMerge") {
	case "replace":
		rel.Values = chart.Get("valuesInline")
	case "merge":
		rel.Values = chart.Get("valuesInline").Overlay(rel.Values)
	default:
		rel.Values = rel.Values.Overlay(chart.Get("valuesInline"))
	}
	overlay(chart.Get("additionalValuesFiles"))
	r.Work.Add(work.Release{Release: rel})
}
