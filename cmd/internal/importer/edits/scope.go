package edits

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file tells the entries of a cluster from those of the applications and databases in the same files.

// productWords match the names that belong to each product.
var productWords = map[string]*lazyregexp.Regexp{
	"kafka":    lazyregexp.New(`(?i)kafka|zookeeper|msk|kraft|broker`),
	"rabbitmq": lazyregexp.New(`(?i)rabbit|aws_mq_|broker`),
	"rocketmq": lazyregexp.New(`(?i)rocketmq|namesrv|nameserver|broker`),
}

var (
	// bystander matches what is named after a broker and only uses it, or surrounds it in a cloud.
	bystander = lazyregexp.New(`(?i)user|_url$|_uri$|bootstrap|_iam_|_cloudwatch_|_ssm_|_route53_|_secretsmanager_|_s3_|^random_`)

	// expression matches what can refer to variables: $NAME, a tag of a template, and a reference of Terraform.
	expression     = lazyregexp.New(`\$[{(]?\w+|\{[{%].*?[%}]\}|\b(?:var|local)\.[\w.-]+`)
	dottedName     = lazyregexp.New(`[A-Za-z_][\w.-]*`)
	namespace      = lazyregexp.New(`^(?:.*\bValues|var|local)\.`)
	inlineVariable = lazyregexp.New(`\s(\w+)=`)
	word           = lazyregexp.New(`[\w.-]+`)
)

// scope is what is known to belong to a cluster.
type scope struct {
	model string
	units map[*unit]bool
	// names are those of the units, because a patch or an override file has the name of what it changes. resources has them without their kinds.
	names, resources map[string]bool
	// words are in the cluster's values, and variables are those that they refer to. parents hold such variables.
	words, variables, parents map[string]bool
	// subcharts has the key under which the values of a file stand in those of its parent chart.
	subcharts map[string]string
}

// Select sets OfCluster. The cluster has the units in which the importer found a part of it, those that are named after its product,
// and whatever these refer to.
func Select(entries []*Entry, model string, cited map[source.Place]bool) {
	s := &scope{model: model, units: map[*unit]bool{}, names: map[string]bool{}, resources: map[string]bool{}, words: map[string]bool{},
		variables: map[string]bool{}, parents: map[string]bool{}, subcharts: findSubcharts(entries)}
	seen := map[*unit]bool{}
	for _, e := range entries {
		for u := e.unit; u != nil && !seen[u]; u = u.parent {
			seen[u] = true
			if s.isNamedAfterProduct(u, e.At.File) || isCited(u, e.At.File, cited) {
				s.addUnit(u, e)
			}
		}
	}

	for hasGrown := true; hasGrown; {
		hasGrown = false
		for _, e := range entries {
			if e.unit.kind == step && !s.units[e.unit] && s.mentionsCluster(e.Value) {
				s.units[e.unit], hasGrown = true, true
			}
			if !e.OfCluster && s.has(e) {
				e.OfCluster, hasGrown = true, true
				s.addReferences(e)
			}
		}
	}
}

func findSubcharts(entries []*Entry) map[string]string {
	keys := map[string]string{}
	for _, e := range entries {
		keys[e.At.File] = ""
	}
	for file := range keys {
		parent, rest, isBelow := strings.Cut("/"+filepath.ToSlash(file), "/charts/")
		for _, name := range []string{"Chart.yaml", "values.yaml"} {
			if _, hasParent := keys[filepath.Join(strings.TrimPrefix(parent, "/"), name)]; isBelow && hasParent {
				keys[file], _, _ = strings.Cut(rest, "/")
			}
		}
	}
	return keys
}

// qualify keeps the names in a subchart apart from those of its parent, which often deploys an application with the same keys.
func (s *scope) qualify(name string, e *Entry) string {
	subchart := s.subcharts[e.At.File]
	if subchart == "" || name == "" || strings.HasPrefix(name, "global.") {
		return name
	}
	return subchart + "." + name
}

func isCited(u *unit, file string, cited map[source.Place]bool) bool {
	for line := range u.lines {
		if cited[source.Place{File: file, Line: line}] {
			return true
		}
	}
	return u.kind == textFile && cited[source.Place{File: file, Line: 1}]
}

// isNamedAfterProduct does not go by the name of a workload, because the importer has told the servers from their clients.
func (s *scope) isNamedAfterProduct(u *unit, file string) bool {
	switch u.kind {
	case section, resource:
		return s.namesProduct(u.name)
	case step:
		_, role, _ := strings.Cut(filepath.ToSlash(file), "roles/")
		return s.namesProduct(role)
	}
	return false
}

func (s *scope) namesProduct(name string) bool {
	return productWords[s.model].MatchString(name) && !product.Companion.MatchString(name) && !bystander.MatchString(name)
}

func (s *scope) mentionsCluster(value string) bool {
	return slices.ContainsFunc(word.FindAllString(value, -1), func(w string) bool { return s.resources[w] || s.namesProduct(w) })
}

// addUnit adds the unit of an entry. A container brings the keys of its pod, though not the other containers.
func (s *scope) addUnit(u *unit, e *Entry) {
	s.units[u] = true
	if u.name != "" && u.kind != textFile {
		s.names[s.qualify(u.name, e)] = true
	}
	if words := strings.Split(u.name, "/"); len(words) == 2 && u.kind != section {
		s.resources[words[1]] = true
	}
	if u.kind == workload && u.parent != nil && u.parent.kind == workload {
		s.addUnit(u.parent, e)
	}
}

func (s *scope) has(e *Entry) bool {
	u := e.unit
	switch {
	case s.units[u], s.names[s.qualify(u.name, e)], s.isReferredTo(s.qualify(e.Variable, e)):
		return true
	case u.kind == variable: // an environment file is often shared with applications
		return s.words[u.parent.name] && s.namesProduct(u.name)
	case u.kind == textFile: // a line of an inventory sets several variables
		isSet := func(m []string) bool { return s.variables[m[1]] }
		return s.words[u.name] || slices.ContainsFunc(inlineVariable.FindAllStringSubmatch(e.Value, -1), isSet)
	}
	return u.kind == resource && s.words[path.Base(u.name)]
}

// isReferredTo reports whether the cluster uses a variable, the mapping that holds it, or a part of its value.
func (s *scope) isReferredTo(variable string) bool {
	return s.parents[variable] || slices.ContainsFunc(listPrefixes(variable), func(name string) bool { return s.variables[name] })
}

// listPrefixes returns a, a.b and a.b.c for a.b.c.
func listPrefixes(name string) (prefixes []string) {
	for i, r := range name + "." {
		if r == '.' && i > 0 {
			prefixes = append(prefixes, name[:i])
		}
	}
	return prefixes
}

func (s *scope) addReferences(e *Entry) {
	for _, w := range word.FindAllString(e.Value, -1) {
		s.words[w] = true
	}
	for _, name := range ListVariables(e.Value) {
		name = s.qualify(name, e)
		s.variables[name] = true
		for _, parent := range listPrefixes(name) {
			s.parents[parent] = true
		}
	}
}

// ListVariables returns the names to which a text may refer.
func ListVariables(text string) (names []string) {
	for _, e := range expression.FindAllString(text, -1) {
		for _, name := range dottedName.FindAllString(e, -1) {
			names = append(names, strings.TrimRight(namespace.ReplaceAllString(name, ""), ".-"))
		}
	}
	return names
}
