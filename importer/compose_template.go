package importer

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file renders a Compose file that is a Jinja template outside of an Ansible project.

var (
	variablesFile = lazyregexp.New(`^(env|vars|variables|values|defaults|data|config)\.ya?ml$`)
	servicesKey   = lazyregexp.New(`(?m)^services:`)
	goField       = lazyregexp.New(`\{\{-?\s*\.`)
	templateWord  = lazyregexp.New(`\w+`)
)

// renderedCompose returns the documents of a template, with the variables of YAML files in its folder and above, within
// its repository. The nearest definition counts. It returns nil for any other text, and if no file has such a variable.
func (r *reader) renderedCompose(text string, at Place) []*tree {
	names := templateWord.FindAllString(strings.Join(templateExpression.FindAllString(text, -1), " "), -1)
	if len(names) == 0 || !servicesKey.MatchString(text) || goField.MatchString(text) {
		return nil
	}
	var variables *tree
	var files []string
	for up := range r.depthInRepository(at) + 1 {
		folder := path.Join(".", strings.Repeat("../", up))
		for _, name := range r.list(at, folder) {
			if !variablesFile.MatchString(name) {
				continue
			}
			if t := r.yamlAt(at, folder+"/"+name); slices.ContainsFunc(names, func(name string) bool { return t.has(name) }) {
				variables, files = t.overlay(variables), append(files, t.at.File)
			}
		}
	}
	if variables == nil {
		return nil
	}
	s := (&ansibleProject{reader: r, inventory: &inventory{}}).scope()
	s.at, s.host, s.vars = at, &ansibleHost{host: r.newHost(opaque, at)}, variables
	d := s.render(strings.ReplaceAll(text, "%}\n", "%} \n"), at) // unlike Ansible, Jinja keeps the line break after a tag
	for i, line := range d.lines {
		d.lines[i].text = strings.ReplaceAll(line.text, opaque, "${"+templateVariable+"}")
	}
	docs := d.yaml()
	if docs != nil {
		first := templateExpression.FindStringIndex(text)[0]
		r.assume("", at.below(strings.Count(text[:first], "\n"), ""), "", "the file is a template, and is assumed to be rendered with the variables in %s; otherwise pass the rendered file", strings.Join(files, ", "))
	}
	return docs
}
