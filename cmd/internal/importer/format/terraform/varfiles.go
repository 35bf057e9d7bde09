package terraform

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the variables that a cluster uses, and the files that set them although Terraform does not read those by itself.

// ExampleVariables matches the names of examples of tfvars files.
var ExampleVariables = lazyregexp.New(`tfvars.(example|sample|template|dist)$|(example|sample|template)\.tfvars$`)

func isAutomatic(name string) bool {
	return name == "terraform.tfvars" || strings.HasSuffix(name, ".auto.tfvars")
}

// readVariables parses a file of variables, whose path is relative to the module, without applying it.
func (m *Module) readVariables(name string) *Module {
	file := &Module{r: m.r, values: map[string]cty.Value{}}
	file.parse(m.r.Files.FromDisk(source.Resolve(m.at, name)), &source.Notes{})
	return file
}

// loadExample lets an example of a .tfvars file give the required variables that no file sets.
func (m *Module) loadExample() {
	names := m.r.Files.List(m.at, ".")
	if i := slices.IndexFunc(names, ExampleVariables.MatchString); i >= 0 {
		example := m.readVariables(names[i])
		m.examples, m.exampleAt = example.values, source.StartOf(source.Resolve(m.at, names[i]))
	}
}

// trace reads a block, and keeps its expressions in evaluated only if it deploys a part of a cluster, or may do so.
func (m *Module) trace(read func()) {
	r, first := m.r, len(m.evaluated)
	parts, omissions, resources, services := r.Out.CountParts(), len(r.Log.Omissions), len(r.manifests.Resources()), len(r.containers.Services.Keys)
	read()

	later := slices.Clone(r.manifests.Resources()[resources:]) // other readers find their servers afterwards
	for _, s := range r.containers.Services.Keys[services:] {
		later = append(later, s.Value)
	}

	isUnread := slices.ContainsFunc(r.Log.Omissions[omissions:], func(o source.Entry) bool { return o.Unread })
	if r.Out.CountParts() == parts && !isUnread && !slices.ContainsFunc(later, namesBroker) {
		m.evaluated = m.evaluated[:first]
	}
}

// namesBroker reports whether a resource or a container has a broker in its name, its API or an image.
func namesBroker(t *source.Tree) bool {
	words := source.NameOf(t)
	t.Walk(func(t *source.Tree) {
		for _, k := range t.Keys {
			if k.Name == "image" || k.Name == "apiVersion" {
				words += " " + k.Value.Text
			}
		}
	})
	return product.BrokerWord.MatchString(words)
}

// findUsed returns the addresses to which evaluated refers, also through locals.
func (m *Module) findUsed() map[string]bool {
	used := map[string]bool{}
	for i := 0; i < len(m.evaluated); i++ {
		for _, reference := range m.evaluated[i].Variables() {
			address := addressOf(reference)
			if a := m.local(reference[:min(2, len(reference))]); a != nil && !used[address] {
				m.evaluated = append(m.evaluated, a.Expr)
			}
			used[address] = true
		}
	}
	return used
}

// useArguments adds to evaluated the arguments of a call that the called module has used.
func (m *Module) useArguments(call *hclsyntax.Block, callee *Module) {
	used := callee.findUsed()
	for name, a := range call.Body.Attributes {
		if used["var."+name] {
			m.evaluated = append(m.evaluated, a.Expr)
		}
	}
}

// accountForExample says so if the cluster has a value from the example.
func (m *Module) accountForExample() {
	used := m.findUsed()
	if slices.ContainsFunc(m.blocks, func(b *hclsyntax.Block) bool {
		name := strings.Join(b.Labels, "")
		_, given := m.values[name]
		_, shown := m.examples[name]
		return b.Type == "variable" && b.Body.Attributes["default"] == nil && !given && shown && used["var."+name]
	}) {
		m.r.Log.Assume("", m.exampleAt, "", "the file of variables is missing, so those of this example are assumed")
	}
}

// accountForVariableFiles names the files for -var-file that set what the cluster uses, for a module and for its callers. chosen are the
// variables of those that were given: another file with the same variables is an alternative, which the user has decided against.
func (m *Module) accountForVariableFiles(chosen source.Items) {
	defer m.r.Files.Searching()()
	used := m.findUsed()
	for _, name := range m.listVariableFiles() {
		var parts []source.Place
		for _, it := range m.readVariables(name).assigned {
			if used["var."+it.Name] && !chosen.Has(it.Name) {
				parts = append(parts, it.At)
			}
		}

		slices.SortFunc(parts, func(a, b source.Place) int { return a.Line - b.Line })
		m.r.Log.UnreadParts("", parts, "", nearby.UnreadVariables, source.Resolve(m.at, "*.tf"))
	}

	if m.caller != nil {
		m.caller.useArguments(m.calledBy, m)
		m.caller.accountForVariableFiles(chosen)
	}
}

// listChosen returns the variables of the given files that Terraform reads only with -var-file.
func (m *Module) listChosen() source.Items {
	return slices.DeleteFunc(slices.Clone(m.assigned), func(it source.Item) bool {
		return isAutomatic(filepath.Base(it.At.File)) && source.FolderOf(it.At) == source.FolderOf(m.at)
	})
}

// listVariableFiles returns the files for -var-file in the module's folder, below it and beside it. A folder with .tf files has its own.
func (m *Module) listVariableFiles() (names []string) {
	var visit func(folder string, depth int)
	visit = func(folder string, depth int) {
		entries := m.r.Files.Entries(m.at, folder)
		if folder != "." && slices.ContainsFunc(entries, func(name string) bool { return path.Ext(name) == ".tf" }) {
			return
		}

		for _, name := range entries {
			switch file := path.Join(folder, name); {
			case strings.HasSuffix(name, "/") && depth > 0 && name[0] != '.':
				visit(file, depth-1)
			case path.Ext(name) == ".tfvars" && (folder != "." || !isAutomatic(name)) && !ExampleVariables.MatchString(name):
				names = append(names, file)
			}
		}
	}

	visit(".", 2)
	if m.r.nearby.DepthInRepository(m.at) > 0 {
		visit("..", 2)
	}
	return names
}
