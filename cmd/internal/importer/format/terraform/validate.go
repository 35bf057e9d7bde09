package terraform

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
)

// This file has the checks of terraform validate that need no provider. A mistake anywhere in a module keeps Terraform from
// creating its cluster, so the first of each kind is named.

// Validate checks a module that deploys a broker.
func (m *Module) Validate() {
	if !m.malformed.IsZero() {
		m.rejected(m.malformed, "", i18n.T("this file of the module is not valid Terraform syntax"))
		return // what it declares is not known
	}
	m.checkReferences(m.declarations())
	for _, b := range m.blocks {
		if source, local := m.localSource(b); local && !isOverride(b) && m.checkArguments(b, m.r.loadModule(source, nil)) {
			return
		}
	}
}

func (m *Module) rejected(at source.Place, name string, why i18n.Text) {
	m.r.Log.Assume("", at, name, "%s, so Terraform rejects the module; the cluster is simulated as created", why)
}

// isOverride reports whether Terraform merges a block into another one of the same name.
func isOverride(b *hclsyntax.Block) bool {
	return strings.HasSuffix("_"+filepath.Base(b.TypeRange.Filename), "_override.tf")
}

// declarations returns the places of the module's objects by their addresses, and warns of one that is declared twice.
func (m *Module) declarations() map[string]source.Place {
	declared, told := map[string]source.Place{}, false
	prefixes := map[string]string{"resource": "", "variable": "var.", "data": "data.", "module": "module.", "output": "output."}
	declare := func(address string, at source.Place) {
		if first, again := declared[address]; again && first != at && !told {
			told = true
			m.rejected(at, address, i18n.Textf("this is also declared at %s", first.String()))
		}
		declared[address] = at
	}
	for _, b := range m.blocks {
		switch prefix, named := prefixes[b.Type]; {
		case isOverride(b):
		case named:
			declare(prefix+strings.Join(b.Labels, "."), placeOfRange(b.TypeRange))
		case b.Type == "locals":
			for _, name := range source.SortedKeys(b.Body.Attributes) {
				declare("local."+name, placeOfRange(b.Body.Attributes[name].NameRange))
			}
		}
	}
	return declared
}

// checkReferences warns of a reference to an object that is not declared. A lone file may be an excerpt, so only its
// references to modules are checked.
func (m *Module) checkReferences(declared map[string]source.Place) {
	if m.hasJSON() {
		return
	}
	whole := slices.ContainsFunc(m.blocks, func(b *hclsyntax.Block) bool { return b.TypeRange.Filename != m.blocks[0].TypeRange.Filename })
	for _, b := range m.blocks {
		if !slices.Contains([]string{"resource", "data", "module", "locals", "output", "provider"}, b.Type) {
			continue
		}
		for _, reference := range referencesIn(b.Body) {
			if address := addressOf(reference); address != "" && declared[address].IsZero() && (whole || reference.RootName() == "module") {
				m.rejected(placeOfRange(reference.SourceRange()), address, i18n.T("no file of the module declares this"))
				return
			}
		}
	}
}

// hasJSON reports whether the module has files in JSON, which are not read.
func (m *Module) hasJSON() bool {
	return slices.ContainsFunc(m.r.Files.List(m.at, "."), func(name string) bool { return strings.HasSuffix(name, ".tf.json") })
}

// referencesIn returns the references in a body, without those to the iterators of dynamic blocks.
func referencesIn(body *hclsyntax.Body) (out []hcl.Traversal) {
	for _, name := range source.SortedKeys(body.Attributes) {
		if name != "ignore_changes" { // it names attributes
			out = append(out, body.Attributes[name].Expr.Variables()...)
		}
	}
	for _, b := range body.Blocks {
		iterator := source.FirstOr(b.Labels, "")
		if a := b.Body.Attributes["iterator"]; a != nil {
			iterator = hcl.ExprAsKeyword(a.Expr)
		}
		out = append(out, slices.DeleteFunc(referencesIn(b.Body), func(t hcl.Traversal) bool { return t.RootName() == iterator })...)
	}
	return out
}

// addressOf returns the address of the object to which a reference leads; "" if that needs no declaration.
func addressOf(reference hcl.Traversal) string {
	address, steps := reference.RootName(), 1
	if address == "data" {
		steps = 2
	} else if address != "var" && address != "local" && address != "module" && !strings.Contains(address, "_") {
		return ""
	}
	if len(reference) <= steps {
		return ""
	}
	for _, step := range reference[1 : steps+1] {
		attribute, ok := step.(hcl.TraverseAttr)
		if !ok {
			return ""
		}
		address += "." + attribute.Name
	}
	return address
}

// checkArguments warns of a call that does not fit the variables of a local module, and reports whether it did.
func (m *Module) checkArguments(call *hclsyntax.Block, callee *Module) bool {
	if len(callee.blocks) == 0 || !callee.malformed.IsZero() || callee.hasJSON() || slices.ContainsFunc(slices.Concat(m.blocks, callee.blocks), isOverride) {
		return false
	}
	accepted := []string{"source", "version", "count", "for_each", "providers", "depends_on"}
	for _, b := range callee.blocks {
		if b.Type != "variable" || len(b.Labels) != 1 {
			continue
		}
		// Before Terraform 0.12, a map could be written as a block.
		given := func(body *hclsyntax.Body, name string) bool {
			return body.Attributes[name] != nil || slices.ContainsFunc(body.Blocks, func(o *hclsyntax.Block) bool { return o.Type == name })
		}
		accepted = append(accepted, b.Labels[0])
		if !given(b.Body, "default") && !given(call.Body, b.Labels[0]) {
			m.rejected(placeOfRange(call.TypeRange), b.Labels[0], i18n.T("the call lacks this required argument"))
			return true
		}
	}
	for _, name := range source.SortedKeys(call.Body.Attributes) {
		if !slices.Contains(accepted, name) {
			m.rejected(placeOfRange(call.Body.Attributes[name].NameRange), name, i18n.T("the called module has no such variable"))
			return true
		}
	}
	return false
}
