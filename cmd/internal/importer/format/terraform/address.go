package terraform

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the address under which Terraform's state has an object, and those that it had before.

// move is a moved block with addresses from the root module. That of an import block comes from an unknown address.
type move struct{ from, to string }

var (
	instanceKey  = lazyregexp.New(`\[("[^"]*"|[^\]]*)\]`)
	endsInModule = lazyregexp.New(`(^|\.)module\.[^.]+$`)
)

func withoutKeys(address string) string { return instanceKey.ReplaceAllString(address, "") }

// locate returns the address of the instance of a block that is being read.
func (m *Module) locate(b *hclsyntax.Block) deployment.Volume {
	instance := m.spellInstance(b)
	formerly := m.listFormerAddresses(instance)
	v := deployment.Volume{"address": withoutKeys(instance)}
	if len(formerly) > 0 {
		v["address"] = source.UnknownValue
	}

	// Terraform moves a resource by itself only when count is added or removed (refactoring/move_statement.go).
	all := append([]string{instance}, formerly...)
	for i, address := range all {
		if !endsInModule.MatchString(withoutKeys(address)) {
			all[i] = strings.TrimSuffix(address, "[0]")
		}
	}
	v[auditrecord.Instance], v[auditrecord.Formerly] = all[0], strings.Join(all[1:], auditrecord.FormerlySeparator)
	return v
}

// spellInstance returns the address of the instance of a resource or a module that is being read. Of an unknown number, that is the first.
func (m *Module) spellInstance(b *hclsyntax.Block) string {
	address := m.prefix + strings.TrimPrefix(b.Type+"."+strings.Join(b.Labels, "."), "resource.")
	key := func(variable, attribute string, unknown cty.Value) string {
		if v := m.scope.Variables[variable]; v != cty.NilVal && v.IsKnown() && v.Type().IsObjectType() && v.Type().HasAttribute(attribute) {
			return spellKey(v.GetAttr(attribute))
		}
		return spellKey(unknown)
	}

	if b.Body.Attributes["count"] != nil {
		return address + key("count", "index", cty.Zero)
	}
	if b.Body.Attributes["for_each"] != nil {
		return address + key("each", "key", cty.UnknownVal(cty.String))
	}
	return address
}

func spellKey(key cty.Value) string {
	text := treeOf(key, source.Place{}).Str()
	if key.Type() == cty.Number {
		return "[" + text + "]"
	}
	return `["` + text + `"]`
}

func spellReference(reference hcl.Traversal) string {
	text := reference.RootName()
	for _, step := range reference[1:] {
		switch step := step.(type) {
		case hcl.TraverseAttr:
			text += "." + step.Name
		case hcl.TraverseIndex:
			text += spellKey(step.Key)
		}
	}
	return text
}

// listMoves returns the module's own moves.
func (m *Module) listMoves() (moves []move) {
	for _, b := range m.blocks {
		address := func(name string) string {
			if a := b.Body.Attributes[name]; a != nil && len(a.Expr.Variables()) > 0 {
				return m.prefix + spellReference(a.Expr.Variables()[0])
			}
			return source.UnknownValue
		}
		if b.Type == "moved" || b.Type == "import" {
			moves = append(moves, move{address("from"), address("to")})
		}
	}
	return moves
}

// listFormerAddresses returns the addresses from which one move, or a chain of them, leads to an instance.
func (m *Module) listFormerAddresses(instance string) []string {
	const maxFormer = 100 // Terraform rejects a cycle, which could give ever longer addresses here
	found := []string{instance}
	for i := 0; i < len(found) && len(found) <= maxFormer; i++ {
		for _, one := range m.moves {
			if former := one.undo(found[i]); former != "" && !slices.Contains(found, former) {
				found = append(found, former)
			}
		}
	}

	if slices.ContainsFunc(found[1:], func(address string) bool { return strings.HasPrefix(address, source.UnknownValue) }) {
		return []string{source.UnknownValue}
	}
	return found[1:]
}

// undo returns the address that an object had before the move; "" if the move does not concern it.
func (one move) undo(address string) string {
	rest, isInside := strings.CutPrefix(address, one.to)
	movesAllInstances := !strings.HasSuffix(one.from, "]") && !strings.HasSuffix(one.to, "]")
	hasUnknownKey := strings.Contains(address, source.UnknownValue)
	switch {
	case isInside && (rest == "" || rest[0] == '.' || (rest[0] == '[' && movesAllInstances)):
		return one.from + rest
	case strings.HasPrefix(one.to, address+"."): // into a module that was not read
		return one.from
	case hasUnknownKey && strings.HasPrefix(withoutKeys(address)+".", withoutKeys(one.to)+"."): // it may be that of the move
		return source.UnknownValue
	}
	return ""
}
