package kustomize

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the resources that a target or a patch means.

// groupAndVersion splits the apiVersion of a resource.
func groupAndVersion(resource *source.Tree) (group, version string) {
	group, version = path.Split(resource.Str("apiVersion"))
	return strings.TrimSuffix(group, "/"), version
}

// matches compares a whole text with a regular expression. An empty one matches any text, and a bad one none.
func matches(pattern, text string) bool {
	found, err := regexp.MatchString("^(?:"+cmp.Or(pattern, ".*")+")$", text)
	return err == nil && found
}

// selector returns the test for the resources that a target selects.
func selector(target *source.Tree) func(*source.Tree) bool {
	return func(resource *source.Tree) bool {
		had := func(key, former, current string) bool {
			return slices.ContainsFunc(append(resource.Get("metadata", former).Texts(), current), func(text string) bool { return matches(target.Str(key), text) })
		}
		group, version := groupAndVersion(resource)
		return !slices.Contains([]bool{
			had("name", formerNames, source.NameOf(resource)),
			had("namespace", formerNamespaces, namespaceOf(resource)),
			matches(target.Str("kind"), resource.Str("kind")),
			matches(target.Str("group"), group),
			matches(target.Str("version"), version),
			hasLabels(resource.Get("metadata", "labels"), target.Str("labelSelector")),
			hasLabels(resource.Get("metadata", "annotations"), target.Str("annotationSelector")),
		}, false)
	}
}

func namespaceOf(resource *source.Tree) string {
	return cmp.Or(source.NamespaceOf(resource), "default")
}

// targetOf returns the target of a patch that has none: the resource that it names.
func targetOf(patch *source.Tree) *source.Tree {
	group, version := groupAndVersion(patch)
	return source.Object(patch.At, "group", group, "version", version, "kind", patch.Str("kind"),
		"name", regexp.QuoteMeta(source.NameOf(patch)), "namespace", source.NamespaceOf(patch))
}

var targetKey = source.AnyOf(`group version kind name namespace (label|annotation)Selector`)

// understood says that selector evaluates every part of a target.
func understood(target *source.Tree) bool {
	rest := requirement.ReplaceAllString(target.Str("labelSelector")+","+target.Str("annotationSelector"), "")
	return strings.Trim(rest, ", \n") == "" && !slices.ContainsFunc(target.Pairs(), func(k source.Key) bool { return !targetKey.MatchString(k.Name) })
}

var requirement = lazyregexp.New(`(!?)([\w./-]+)(?:\s*(==?|!=|\s(?:not)?in\s)\s*(\([^)]*\)|[\w.-]*))?`)

// hasLabels evaluates a label selector, such as "app=kafka,tier notin (test),!skip".
func hasLabels(labels *source.Tree, selector string) bool {
	for _, m := range requirement.FindAllStringSubmatch(selector, -1) {
		holds := labels.Has(m[2])
		if m[3] != "" {
			holds = holds && slices.Contains(strings.FieldsFunc(m[4], func(r rune) bool { return strings.ContainsRune("(), ", r) }), labels.Str(m[2]))
		}
		if holds == (m[1] == "!" || m[3] == "!=" || strings.Contains(m[3], "not")) {
			return false
		}
	}
	return true
}
