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

	// toolKey matches the values with which a broker's chart also deploys its tools.
	toolKey     = source.AnyOf(`(?i:(kafka-?)?(connect|mirror-?maker2?|bridge|ui|rest-?proxy|(schema-?)?registry|dashboard))`)
	renamingKey = source.AnyOf(`namespace namePrefix nameSuffix`)

	// expression matches what can refer to variables: $NAME, a tag of a template, and a reference of Terraform.
	expression     = lazyregexp.New(`(?:\$\{|\b)(?:var|local|data)\.[\w.-]+|\$[{(]?\w+|\{[{%].*?[%}]\}`)
	dottedName     = lazyregexp.New(`[A-Za-z_][\w.-]*`)
	namespace      = lazyregexp.New(`^(?:.*\bValues|var|local)\.|\.rendered$`)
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
	// foreignWords are in the values of other workloads.
	foreignWords map[string]bool
	// namespaces has what begins the names in each file; see qualify.
	namespaces map[string]string
}

// Select sets OfCluster. The cluster has the units in which the importer found a part of it, those that are named after its product,
// unless they define a part of another cluster, and whatever these refer to.
func Select(entries []*Entry, model string, own, foreign []source.Place) {
	cited, citedByOthers := indexLines(own), indexLines(foreign)
	s := &scope{model: model, units: map[*unit]bool{}, names: map[string]bool{}, resources: map[string]bool{}, words: map[string]bool{},
		variables: map[string]bool{}, parents: map[string]bool{}, foreignWords: map[string]bool{}, namespaces: findNamespaces(entries)}
	seen := map[*unit]bool{}
	for _, e := range entries {
		for u := e.unit; u != nil && !seen[u]; u = u.parent {
			seen[u] = true
			isNamed := s.isNamedAfterProduct(u, e.At.File) && !isCited(u, e.At.File, citedByOthers)
			if isNamed || isCited(u, e.At.File, cited) {
				s.addUnit(u, e)
			}
		}
	}

	for _, e := range entries {
		if e.unit.kind == workload && !s.units[e.unit] {
			s.foreignWords[path.Base(e.Value)] = true
		}
	}

	for hasGrown := true; hasGrown; {
		hasGrown = false
		for _, e := range entries {
			if e.unit.kind == step && !s.units[e.unit] && s.mentionsCluster(e.Value) {
				s.addUnit(e.unit, e)
				hasGrown = true
			}
			if !e.OfCluster && s.has(e) {
				e.OfCluster, hasGrown = true, true
				s.addReferences(e)
			}
		}
	}
}

// findNamespaces returns, for each file, the folder of its Terraform module or the key of its subchart in the values of the parent chart.
func findNamespaces(entries []*Entry) map[string]string {
	names, isModule := map[string]string{}, map[string]bool{}
	for _, e := range entries {
		names[e.At.File] = ""
		if filepath.Ext(e.At.File) == ".tf" {
			isModule[filepath.Dir(e.At.File)] = true
		}
	}

	for file := range names {
		if terraformFile.MatchString(file) && isModule[filepath.Dir(file)] {
			names[file] = nameModule(filepath.Dir(file))
		}
		parent, rest, isBelow := strings.Cut("/"+filepath.ToSlash(file), "/charts/")
		for _, name := range []string{"Chart.yaml", "values.yaml"} {
			if _, hasParent := names[filepath.Join(strings.TrimPrefix(parent, "/"), name)]; isBelow && hasParent {
				subchart, _, _ := strings.Cut(rest, "/")
				names[file] = subchart + "."
			}
		}
	}
	return names
}

// nameModule returns a namespace without a dot, which separates the parts of a variable.
func nameModule(folder string) string { return strings.ReplaceAll(folder, ".", "%") + "/" }

// qualify keeps the names of a subchart or a module apart from those of others, which often deploy an application with the same keys.
func (s *scope) qualify(name string, e *Entry) string {
	if name == "" || strings.HasPrefix(name, "global.") {
		return name
	}
	return s.namespaces[e.At.File] + name
}

func indexLines(places []source.Place) map[source.Place]bool {
	lines := map[source.Place]bool{}
	for _, at := range places {
		lines[source.Place{File: filepath.Clean(at.File), Line: at.Line}] = true
	}
	return lines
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
		renamesAll := strings.HasPrefix(filepath.Base(file), "kustomization.") && renamingKey.MatchString(u.name)
		return renamesAll || s.namesProduct(u.name)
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

// addUnit adds the unit of an entry. A container brings the keys of its pod, though not the other containers, and a task those of its play.
func (s *scope) addUnit(u *unit, e *Entry) {
	s.units[u] = true
	if u.name != "" && u.kind != textFile {
		s.names[s.qualify(u.name, e)] = true
	}
	if words := strings.Split(u.name, "/"); len(words) == 2 && u.kind != section {
		s.resources[words[1]] = true
	}
	if isNested := u.parent != nil && u.parent.kind == u.kind; isNested && (u.kind == workload || u.kind == step) {
		s.addUnit(u.parent, e)
	}
}

func (s *scope) has(e *Entry) bool {
	u, name := e.unit, s.qualify(e.Variable, e)
	if u.callee != "" {
		name = nameModule(u.callee) + e.Variable
	}

	switch {
	case s.isReferredTo(name):
		return true
	case s.units[u], s.names[s.qualify(u.name, e)]:
		return u.kind != section || len(e.Path) == 0 || !slices.ContainsFunc(e.Path[:len(e.Path)-1], toolKey.MatchString)
	case u.kind == variable:
		isShared := u.parent.name == ".env" || s.foreignWords[u.parent.name]
		return s.words[u.parent.name] && (!isShared || s.namesProduct(u.name))
	case u.kind == textFile: // a line of an inventory sets several variables
		isSet := func(m []string) bool { return s.variables[m[1]] }
		return s.words[u.name] || slices.ContainsFunc(inlineVariable.FindAllStringSubmatch(e.Value, -1), isSet)
	}
	return u.kind == resource && (s.words[path.Base(u.name)] || s.resources[path.Base(u.name)])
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
		s.addVariable(s.qualify(name, e))
		if terraformFile.MatchString(e.At.File) { // a .tfvars file in another folder can set it
			s.addVariable(name)
		}
	}
}

func (s *scope) addVariable(name string) {
	s.variables[name] = true
	for _, parent := range listPrefixes(name) {
		s.parents[parent] = true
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
