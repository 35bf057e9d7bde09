package ansible

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file renders a Compose file that is a Jinja template outside of an Ansible project.

var (
	variablesFile = lazyregexp.New(`^(env|vars|variables|values|defaults|data|config)\.ya?ml$`)
	servicesKey   = lazyregexp.New(`(?m)^services:`)
	goField       = lazyregexp.New(`\{\{-?\s*\.`)
)

// RenderedCompose returns the documents of a template, with the variables of YAML files in its folder and above, within
// its repository. The nearest definition counts. It returns nil for any other text, and if no file has such a variable.
func (r *Reader) RenderedCompose(text string, at source.Place) []*source.Tree {
	names := native.TemplateWord.FindAllString(strings.Join(source.TemplateExpression.FindAllString(text, -1), " "), -1)
	if len(names) == 0 || !servicesKey.MatchString(text) || goField.MatchString(text) {
		return nil
	}
	var variables *source.Tree
	var files []string
	for up := range r.nearby.DepthInRepository(at) + 1 {
		folder := path.Join(".", strings.Repeat("../", up))
		for _, name := range r.Files.List(at, folder) {
			if !variablesFile.MatchString(name) {
				continue
			}
			if t := r.Files.YamlAt(at, folder+"/"+name); slices.ContainsFunc(names, func(name string) bool { return t.Has(name) }) {
				variables, files = t.Overlay(variables), append(files, t.At.File)
			}
		}
	}
	if variables == nil {
		return nil
	}
	s := (&ansibleProject{r: r, inventory: &inventory{}}).scope()
	s.at, s.host, s.vars = at, &ansibleHost{Host: r.hosts.NewHost(source.Opaque, at)}, variables
	d := s.jinja().Render(strings.ReplaceAll(text, "%}\n", "%} \n"), at) // unlike Ansible, Jinja keeps the line break after a tag
	for i, line := range d.Lines {
		d.Lines[i].Text = strings.ReplaceAll(line.Text, source.Opaque, "${"+source.TemplateVariable+"}")
	}
	docs := d.YAML()
	if docs != nil {
		first := source.TemplateExpression.FindStringIndex(text)[0]
		r.Log.Assume("", at.Below(strings.Count(text[:first], "\n"), ""), "",
			"the file is a template, and is assumed to be rendered with the variables in %s; otherwise pass the rendered file", strings.Join(files, ", "))
	}
	return docs
}
