package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file reads the wrappers that install charts: Flux, Argo CD, the Helm controller of K3s, and Helmfile.

// releaseResource reads a resource if it installs a chart.
func (r *reader) releaseResource(t *tree) {
	switch kindOf(t) {
	case "helm.toolkit.fluxcd.io HelmRelease", "helm.fluxcd.io HelmRelease", "flux.weave.works HelmRelease":
		r.flux(t)
	case "helm.cattle.io HelmChart":
		rel := release{chart: t.str("spec", "repo") + "/" + t.str("spec", "chart"), version: t.str("spec", "version"), pin: t.peek("spec").placeOf("version"),
			at: t.at, values: r.inlineValues(t.get("spec", "valuesContent"))}
		for _, k := range t.pairs("spec", "set") {
			rel.set(k.name, k.value)
		}
		r.helm(rel)
	case "kustomize.toolkit.fluxcd.io Kustomization":
		r.fluxFolder(t.get("spec"))
	case "argoproj.io Application":
		r.argo(t.get("spec"))
	case "argoproj.io ApplicationSet":
		r.argo(t.get("spec", "template", "spec"))
	}
}

var setStep = lazyregexp.New(`\[\d+\]|(?:\\+\.|[^.\[])+`)

// set changes a value as helm --set does. A name can have indexes and escaped dots.
func (rel *release) set(name string, value *tree) {
	steps := setStep.FindAllString(name, maxNesting)
	if value == nil || len(steps) == 0 {
		return
	}
	if value = value.clone(); value.kind == scalar { // Helm infers the type
		if _, err := strconv.Atoi(value.text); err == nil {
			value.tag = "!!int"
		} else if value.text == "true" || value.text == "false" {
			value.tag = "!!bool"
		}
	}
	rel.values = cmp.Or(rel.values, &tree{kind: mapping, at: rel.at}).clone()
	t := rel.values
	for _, step := range steps {
		if i, err := strconv.Atoi(strings.Trim(step, "[]")); err == nil && step[0] == '[' && i < maxShellLoop {
			for t.kind = list; len(t.list) <= i; {
				t.list = append(t.list, &tree{kind: null, at: value.at})
			}
			t = t.list[i]
			continue
		}
		if step, t.kind = strings.ReplaceAll(step, `\`, ""), mapping; t.find(step) < 0 {
			t.set(key{step, value.at, &tree{kind: null, at: value.at}})
		}
		t = t.peek(step)
	}
	*t = *value
}

// lacks warns of values that were not found, if the release may install a broker.
func (r *reader) lacks(rel release, at Place, key, name string) {
	if model := productOf(rel); model != "" || !rel.folder.IsZero() {
		r.notFound(model, at, key, name)
	}
}

// flux reads a HelmRelease of Flux.
func (r *reader) flux(t *tree) {
	chart := cmp.Or(t.get("spec", "chart", "spec"), t.get("spec", "chart"))
	ref := cmp.Or(chart.get("sourceRef"), t.get("spec", "chartRef"))
	source, name := r.resource(t, ref.str("kind"), ref.str("name")).get("spec"), cmp.Or(chart.str("chart"), chart.str("name"), chart.str("path"))
	rel := release{at: t.at, hint: nameOf(t), version: cmp.Or(chart.str("version"), source.str("ref", "tag"), source.str("ref", "semver")),
		chart: strings.TrimSuffix(cmp.Or(source.str("url"), chart.str("repository"), ref.str("name"))+"/"+name, "/")}
	rel.pin = cmp.Or(chart.placeOf("version"), source.placeOf("ref"))
	if ref.str("kind") == "GitRepository" || chart.has("git") {
		rel.folder, rel.version = r.chartAbove(t.at, name, maxDepth), ""
	}
	for _, file := range chart.get("valuesFiles").scalars() {
		r.addValues(&rel, file, "valuesFiles")
	}
	for _, from := range t.items("spec", "valuesFrom") {
		find, target := r.configMap, from.str("targetPath")
		if from.str("kind") == "Secret" {
			find = r.secretFiles
		}
		switch values := find(t, from.str("name")).get(cmp.Or(from.str("valuesKey"), "values.yaml")); {
		case target != "" && (values != nil || !commonKeys.MatchString(target)):
			rel.set(target, cmp.Or(values, &tree{text: unknownValue, at: from.at}))
		case values != nil:
			rel.values = rel.values.overlay(r.inlineValues(values))
		case target == "":
			r.lacks(rel, from.at, "valuesFrom", from.str("kind")+" "+from.str("name"))
		}
	}
	rel.values = rel.values.overlay(t.get("spec", "values"))
	before := len(r.machines) + len(r.resources)
	if r.helm(rel); len(t.items("spec", "postRenderers")) > 0 && len(r.machines)+len(r.resources) > before {
		r.unread("", t.get("spec").placeOf("postRenderers"), "postRenderers", "this patch could not be applied")
	}
}

var valuesReference = lazyregexp.New(`^\$\w+/`)

// addValues overlays the values of a file whose path is relative to the chart, or to the root of a repository.
func (r *reader) addValues(rel *release, file *tree, key string) {
	name := valuesReference.ReplaceAllString(file.text, "")
	text, at, ok := "", Place{}, false
	if !rel.folder.IsZero() && name == file.text {
		text, at, ok = r.open(rel.folder, name)
	}
	for up := 0; up < maxDepth && !ok; up++ {
		text, at, ok = r.open(file.at, strings.Repeat("../", up)+name)
	}
	if !ok || at.File == file.at.File {
		r.lacks(*rel, file.at, key, file.text)
		return
	}
	for _, doc := range r.readTemplate(text, at) {
		rel.values = rel.values.overlay(doc)
	}
}

// argo reads the sources of an Application of Argo CD.
func (r *reader) argo(spec *tree) {
	sources := spec.items("sources")
	if len(sources) == 0 { // otherwise Argo CD ignores source
		sources = []*tree{spec.get("source")}
	}
	for _, source := range sources {
		helm, folder := source.get("helm"), source.str("path")
		rel := release{at: source.place(), chart: source.str("repoURL") + "/" + cmp.Or(source.str("chart"), folder)}
		if source.has("chart") || strings.HasPrefix(rel.chart, "oci://") {
			rel.chart, rel.version = strings.TrimSuffix(rel.chart, "/."), source.str("targetRevision")
			rel.pin = source.placeOf("targetRevision")
		} else if folder != "" {
			rel.folder = r.chartAbove(source.at, folder, maxDepth)
			repository := strings.TrimSuffix(path.Base(source.str("repoURL")), ".git")
			if rel.folder.IsZero() && unnamedFolder.MatchString(path.Clean(folder)) && productName.MatchString(repository) && !companion.MatchString(repository) &&
				!helm.has("values") && !helm.has("valuesObject") && !helm.has("valueFiles") && len(r.given) == 1 {
				r.unread("", source.placeOf("repoURL"), "repoURL", "the chart or manifests in this repository were not read; pass them from a clone of it")
				continue
			}
		}
		if rel.version == "" && helm == nil && rel.folder.IsZero() && !source.has("chart") {
			r.sourceFolder(source, source.get("kustomize"))
			continue
		}
		for _, file := range helm.items("valueFiles") {
			r.addValues(&rel, file, "valueFiles")
		}
		rel.values = rel.values.overlay(cmp.Or(helm.get("valuesObject"), r.inlineValues(helm.get("values"))))
		for _, parameter := range helm.items("parameters") {
			rel.set(parameter.str("name"), parameter.get("value"))
		}
		for _, parameter := range helm.items("fileParameters") {
			r.lacks(rel, parameter.at, "fileParameters", parameter.str("path"))
		}
		r.helm(rel)
	}
}

// unnamedFolder matches the paths in a repository that do not tell what they deploy.
var unnamedFolder = anyOf(`[./] charts? helm(-charts?)? k8s kubernetes manifests deploy`)

// fluxFolder reads the folder of a Kustomization of Flux, and substitutes its variables.
func (r *reader) fluxFolder(spec *tree) {
	first := len(r.resources)
	r.sourceFolder(spec, object(spec.place(), "patches", spec.get("patches"), "images", spec.get("images")))
	values := spec.get("postBuild", "substitute")
	for _, resource := range r.resources[first:] {
		resource.walk(func(t *tree) {
			t.text = fluxVariable.ReplaceAllStringFunc(t.text, r.budget.replacing(t.at, func(reference string) string {
				found := fluxVariable.FindStringSubmatch(reference)
				if spec.has("postBuild", "substituteFrom") || !spec.has("postBuild") { // the default may not apply
					found[2] = ""
				}
				return cmp.Or(values.str(found[1]), found[2], reference)
			}))
		})
	}
}

var fluxVariable = lazyregexp.New(`\$\{(\w+)(?::?[=-]([^}]*))?\}`)

// sourceFolder adds the resources at the path of a source if that is named after a broker or has one, unless some of its
// files were given. changes are keys of a Kustomization that the source applies to them.
func (r *reader) sourceFolder(from, changes *tree) {
	name := from.str("path")
	named := productName.MatchString(name)
	if r.releases++; path.Base(path.Clean("/"+name)) == "/" || companion.MatchString(path.Base(name)) || r.releases > maxReleases {
		return
	}
	for up := range maxDepth {
		folder := resolve(from.at, path.Join(strings.Repeat("../", up), name))
		if slices.ContainsFunc(r.given, func(f source) bool { return within(filepath.ToSlash(f.at.File), filepath.ToSlash(folder)) }) {
			return
		}
		if (named || r.folderHasBroker(folder, changes)) && r.addFolder(folder, changes) {
			return
		}
		if !named && slices.Contains(r.entries(from.at, "./"+strings.Repeat("../", up)), ".git/") {
			return
		}
	}
	if named {
		r.notFound("", from.at, "path", name)
	}
}

// addFolder adds the resources of a folder, and reports whether it has any.
func (r *reader) addFolder(folder string, changes *tree) bool {
	var resources []*tree
	for _, t := range r.resourcesIn(folder) {
		resources = append(resources, t.clone())
	}
	k := &kustomizer{reader: r}
	if i := slices.IndexFunc(resources, isKustomization); i >= 0 {
		resources = k.build(resources[i], nil, 0)
	}
	if len(resources) > 0 {
		k.finish(k.build(cmp.Or(changes, &tree{}), resources, 0))
	}
	return len(resources) > 0
}

// folderHasBroker says that the resources of a folder define a server, a topic, a queue or a policy.
func (r *reader) folderHasBroker(folder string, changes *tree) bool {
	probe := r.probe()
	probe.resources, probe.releases = nil, r.releases
	probe.given = append(slices.Clone(r.given), source{at: inFolderOf(folder)}) // a source in the folder may name it again
	if probe.addFolder(folder, changes) {
		probe.kubernetes()
	}
	r.releases = probe.releases
	return len(probe.machines)+len(probe.topics) > 0 || !probe.broker.empty()
}

func isHelmfile(t *tree) bool { return cmp.Or(t.items("releases")...).has("chart") }

// helmfile reads the releases of a Helmfile.
func (r *reader) helmfile(t *tree) {
	for _, entry := range t.items("releases") {
		rel := release{at: entry.at, hint: entry.str("name"), chart: entry.str("chart"), version: entry.str("version"), pin: entry.placeOf("version"),
			folder: r.chartIn(entry.at, entry.str("chart"))}
		for _, repository := range t.items("repositories") {
			if name, ok := strings.CutPrefix(rel.chart, repository.str("name")+"/"); ok {
				rel.chart = repository.str("url") + "/" + name
			}
		}
		if entry.str("installed") == "false" {
			r.skip(entry.at, rel.hint, "it is not enabled")
			continue
		}
		for _, values := range entry.items("values") {
			if values.kind == scalar {
				r.addValues(&rel, values, "values")
			} else {
				rel.values = rel.values.overlay(values)
			}
		}
		for _, set := range entry.items("set") {
			rel.set(set.str("name"), set.get("value"))
		}
		r.helm(rel)
	}
}
