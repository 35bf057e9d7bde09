package helm

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file reads the wrappers that install charts: Flux, Argo CD, the Helm controller of K3s, and Helmfile.

// ReleaseResource reads a resource if it installs a chart.
func (r *Reader) ReleaseResource(t *source.Tree) {
	switch source.KindOf(t) {
	case "helm.toolkit.fluxcd.io HelmRelease", "helm.fluxcd.io HelmRelease", "flux.weave.works HelmRelease":
		r.flux(t)
	case "helm.cattle.io HelmChart":
		rel := deployment.Release{Chart: t.Str("spec", "repo") + "/" + t.Str("spec", "chart"),
			Version: t.Str("spec", "version"), Pin: t.Peek("spec").PlaceOf("version"),
			At: t.At, Values: r.Log.InlineValues(t.Get("spec", "valuesContent"))}
		rel.Name, rel.Namespace = source.NameOf(t), t.Str("spec", "targetNamespace")
		for _, k := range t.Pairs("spec", "set") {
			rel.Set(k.Name, k.Value)
		}
		r.Read(rel)
	case "kustomize.toolkit.fluxcd.io Kustomization":
		r.fluxFolder(t.Get("spec"))
	case "argoproj.io Application":
		r.argo(t)
	case "argoproj.io ApplicationSet":
		r.argo(t.Get("spec", "template"))
	}
}

// lacks warns of values that were not found, if the release may install a broker.
func (r *Reader) lacks(rel deployment.Release, at source.Place, key, name string) {
	if model := productOf(rel); model != "" || !rel.Folder.IsZero() {
		r.Files.NotFound(model, at, key, name)
	}
}

// flux reads a HelmRelease of Flux.
func (r *Reader) flux(t *source.Tree) {
	chart := cmp.Or(t.Get("spec", "chart", "spec"), t.Get("spec", "chart"))
	ref := cmp.Or(chart.Get("sourceRef"), t.Get("spec", "chartRef"))
	sourceName, name := r.manifests.Resource(t, ref.Str("kind"), ref.Str("name")).Get("spec"), cmp.Or(chart.Str("chart"), chart.Str("name"), chart.Str("path"))
	rel := deployment.Release{At: t.At, Hint: source.NameOf(t),
		Version: cmp.Or(chart.Str("version"), sourceName.Str("ref", "tag"), sourceName.Str("ref", "semver")),
		Chart:   strings.TrimSuffix(cmp.Or(sourceName.Str("url"), chart.Str("repository"), ref.Str("name"))+"/"+name, "/")}
	rel.Pin = cmp.Or(chart.PlaceOf("version"), sourceName.PlaceOf("ref"))
	target := t.Str("spec", "targetNamespace")
	rel.Name, rel.Namespace = cmp.Or(t.Str("spec", "releaseName"), strings.TrimPrefix(target+"-"+rel.Hint, "-")), cmp.Or(target, source.NamespaceOf(t))
	if ref.Str("kind") == "GitRepository" || chart.Has("git") {
		rel.Folder, rel.Version = r.nearby.ChartAbove(t.At, name, source.MaxDepth), ""
	}
	for _, file := range chart.Get("valuesFiles").Scalars() {
		r.addValues(&rel, file, "valuesFiles")
	}
	for _, from := range t.Items("spec", "valuesFrom") {
		find, target := r.manifests.ConfigMap, from.Str("targetPath")
		if from.Str("kind") == "Secret" {
			find = r.manifests.SecretFiles
		}
		switch values := find(t, from.Str("name")).Get(cmp.Or(from.Str("valuesKey"), "values.yaml")); {
		case target != "" && (values != nil || !source.CommonKeys.MatchString(target)):
			rel.Set(target, cmp.Or(values, &source.Tree{Text: source.UnknownValue, At: from.At}))
		case values != nil:
			rel.Values = rel.Values.Overlay(r.Log.InlineValues(values))
		case target == "":
			r.lacks(rel, from.At, "valuesFrom", from.Str("kind")+" "+from.Str("name"))
		}
	}
	rel.Values = rel.Values.Overlay(t.Get("spec", "values"))
	before := len(r.Out.Machines) + len(r.manifests.Resources())
	r.Read(rel)
	if len(t.Items("spec", "postRenderers")) > 0 && len(r.Out.Machines)+len(r.manifests.Resources()) > before {
		r.Log.Unread("", t.Get("spec").PlaceOf("postRenderers"), "postRenderers", "this patch could not be applied")
	}
}

var valuesReference = lazyregexp.New(`^\$\w+/`)

// addValues overlays the values of a file whose path is relative to the chart, or to the root of a repository.
func (r *Reader) addValues(rel *deployment.Release, file *source.Tree, key string) {
	name := valuesReference.ReplaceAllString(file.Text, "")
	text, at, ok := "", source.Place{}, false
	if !rel.Folder.IsZero() && name == file.Text {
		text, at, ok = r.Files.Open(rel.Folder, name)
	}
	for up := 0; up < source.MaxDepth && !ok; up++ {
		text, at, ok = r.Files.Open(file.At, strings.Repeat("../", up)+name)
	}
	if !ok || at.File == file.At.File {
		r.lacks(*rel, file.At, key, file.Text)
		return
	}
	for _, doc := range r.Log.ReadTemplate(text, at) {
		rel.Values = rel.Values.Overlay(doc)
	}
}

// argo reads the sources of an Application of Argo CD.
func (r *Reader) argo(application *source.Tree) {
	spec := application.Get("spec")
	sources := spec.Items("sources")
	if len(sources) == 0 { // otherwise Argo CD ignores source
		sources = []*source.Tree{spec.Get("source")}
	}
	for _, sourceName := range sources {
		helm, folder := sourceName.Get("helm"), sourceName.Str("path")
		rel := deployment.Release{At: sourceName.Place(), Chart: sourceName.Str("repoURL") + "/" + cmp.Or(sourceName.Str("chart"), folder)}
		rel.Name, rel.Namespace = cmp.Or(helm.Str("releaseName"), source.NameOf(application)), spec.Str("destination", "namespace")
		if sourceName.Has("chart") || strings.HasPrefix(rel.Chart, "oci://") {
			rel.Chart, rel.Version = strings.TrimSuffix(rel.Chart, "/."), sourceName.Str("targetRevision")
			rel.Pin = sourceName.PlaceOf("targetRevision")
		} else if folder != "" {
			rel.Folder = r.nearby.ChartAbove(sourceName.At, folder, source.MaxDepth)
			repository := strings.TrimSuffix(path.Base(sourceName.Str("repoURL")), ".git")
			if r.needsClone(helm, folder, rel, repository) {
				r.Log.Unread("", sourceName.PlaceOf("repoURL"), "repoURL", "the chart or manifests in this repository were not read; pass them from a clone of it")
				continue
			}
		}
		if rel.Version == "" && helm == nil && rel.Folder.IsZero() && !sourceName.Has("chart") {
			r.sourceFolder(sourceName, sourceName.Get("kustomize"))
			continue
		}
		for _, file := range helm.Items("valueFiles") {
			r.addValues(&rel, file, "valueFiles")
		}
		rel.Values = rel.Values.Overlay(cmp.Or(helm.Get("valuesObject"), r.Log.InlineValues(helm.Get("values"))))
		for _, parameter := range helm.Items("parameters") {
			rel.Set(parameter.Str("name"), parameter.Get("value"))
		}
		for _, parameter := range helm.Items("fileParameters") {
			r.lacks(rel, parameter.At, "fileParameters", parameter.Str("path"))
		}
		r.Read(rel)
	}
}

// needsClone says that all of a source is in a repository which is named after a broker.
func (r *Reader) needsClone(helm *source.Tree, folder string, rel deployment.Release, repository string) bool {
	return rel.Folder.IsZero() && unnamedFolder.MatchString(path.Clean(folder)) && product.Name.MatchString(repository) &&
		!product.Companion.MatchString(repository) &&
		!helm.Has("values") && !helm.Has("valuesObject") && !helm.Has("valueFiles") && len(r.Files.Given) == 1
}

// unnamedFolder matches the paths in a repository that do not tell what they deploy.
var unnamedFolder = source.AnyOf(`[./] charts? helm(-charts?)? k8s kubernetes manifests deploy`)

// fluxFolder reads the folder of a Kustomization of Flux, and substitutes its variables.
func (r *Reader) fluxFolder(spec *source.Tree) {
	first := len(r.manifests.Resources())
	r.sourceFolder(spec, source.Object(spec.Place(), "patches", spec.Get("patches"), "images", spec.Get("images"),
		"namespace", spec.Get("targetNamespace")))
	values := spec.Get("postBuild", "substitute")
	for _, resource := range r.manifests.Resources()[first:] {
		resource.Walk(func(t *source.Tree) {
			t.Text = fluxVariable.ReplaceAllStringFunc(t.Text, r.Budget.Replacing(t.At, func(reference string) string {
				found := fluxVariable.FindStringSubmatch(reference)
				if spec.Has("postBuild", "substituteFrom") || !spec.Has("postBuild") { // the default may not apply
					found[2] = ""
				}
				return cmp.Or(values.Str(found[1]), found[2], reference)
			}))
		})
	}
}

var fluxVariable = lazyregexp.New(`\$\{(\w+)(?::?[=-]([^}]*))?\}`)

// sourceFolder adds the resources at the path of a source if that is named after a broker or has one, unless some of its
// files were given. changes are keys of a Kustomization that the source applies to them.
func (r *Reader) sourceFolder(from, changes *source.Tree) {
	name := from.Str("path")
	named := product.Name.MatchString(name)
	r.Out.Releases++
	if path.Base(path.Clean("/"+name)) == "/" || product.Companion.MatchString(path.Base(name)) || r.Out.Releases > deployment.MaxReleases {
		return
	}
	for up := range source.MaxDepth {
		folder := source.Resolve(from.At, path.Join(strings.Repeat("../", up), name))
		if slices.ContainsFunc(r.Files.Given, func(f source.File) bool { return source.Within(filepath.ToSlash(f.At.File), filepath.ToSlash(folder)) }) {
			return
		}
		if (named || r.folderHasBroker(folder, changes)) && r.addFolder(folder, changes) {
			return
		}
		if !named && slices.Contains(r.Files.Entries(from.At, "./"+strings.Repeat("../", up)), ".git/") {
			return
		}
	}
	if named {
		r.Files.NotFound("", from.At, "path", name)
	}
}

// addFolder adds the resources of a folder, and reports whether it has any.
func (r *Reader) addFolder(folder string, changes *source.Tree) bool {
	var resources []*source.Tree
	for _, t := range r.manifests.ResourcesIn(folder) {
		resources = append(resources, t.Clone())
	}
	k := r.manifests.Kustomizer()
	if i := slices.IndexFunc(resources, kustomize.IsKustomization); i >= 0 {
		resources = k.Build(resources[i], nil, 0)
	}
	if len(resources) > 0 {
		k.Finish(k.Build(cmp.Or(changes, &source.Tree{}), resources, 0))
	}
	return len(resources) > 0
}

// folderHasBroker says that the resources of a folder define a server, a topic, a queue or a policy.
func (r *Reader) folderHasBroker(folder string, changes *source.Tree) bool {
	probe := r.trial()
	probe.manifests.Clear()
	probe.Out.Releases = r.Out.Releases
	probe.Files.Given = append(slices.Clone(r.Files.Given), source.File{At: source.InFolderOf(folder)}) // a source in the folder may name it again
	if probe.addFolder(folder, changes) {
		probe.Work.Add(work.Resources{})
	}
	r.Out.Releases = probe.Out.Releases
	return len(probe.Out.Machines)+len(probe.Out.Topics) > 0 || !probe.Out.Definitions.Empty()
}

// IsHelmfile says that a document lists releases as Helmfile does.
func IsHelmfile(t *source.Tree) bool { return cmp.Or(t.Items("releases")...).Has("chart") }

// ReadHelmfile reads the releases of a Helmfile.
func (r *Reader) ReadHelmfile(t *source.Tree) {
	for _, entry := range t.Items("releases") {
		rel := deployment.Release{At: entry.At, Hint: entry.Str("name"), Chart: entry.Str("chart"), Version: entry.Str("version"), Pin: entry.PlaceOf("version"),
			Folder: r.nearby.ChartIn(entry.At, entry.Str("chart")), Name: entry.Str("name"), Namespace: entry.Str("namespace")}
		for _, repository := range t.Items("repositories") {
			if name, ok := strings.CutPrefix(rel.Chart, repository.Str("name")+"/"); ok {
				rel.Chart = repository.Str("url") + "/" + name
			}
		}
		if entry.Str("installed") == "false" {
			r.Log.Skip(entry.At, rel.Hint, "it is not enabled")
			continue
		}
		for _, values := range entry.Items("values") {
			if values.Kind == source.Scalar {
				r.addValues(&rel, values, "values")
			} else {
				rel.Values = rel.Values.Overlay(values)
			}
		}
		for _, set := range entry.Items("set") {
			rel.Set(set.Str("name"), set.Get("value"))
		}
		r.Read(rel)
	}
}
