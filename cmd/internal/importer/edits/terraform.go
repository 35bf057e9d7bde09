package edits

import (
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/format/terraform"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file splits the files of Terraform.

var terraformFile = lazyregexp.New(`\.tf$|\.tfvars`)

// addTerraform reports whether a text has Terraform's syntax, and if so adds its entries.
func (s *splitter) addTerraform(c cursor, text string, at source.Place) bool {
	body, _ := terraform.Parse(source.File{At: at, Text: text}, &source.Notes{})
	if body == nil {
		return false
	}

	s.addVariables(c, body, text)
	for _, b := range body.Blocks {
		name := strings.Join(b.Labels, ".")
		switch b.Type {
		case "locals":
			s.addVariables(c, b.Body, text)
		case "variable":
			if a := b.Body.Attributes["default"]; a != nil {
				s.addExpression(c.inVariable(name).below(name), a.Expr, a.NameRange, text)
			}
		case "data":
			s.addBody(c.inVariable("").below("data."+name), b.Body, text)
		case "resource", "module":
			own := c.inUnit(section, name).below("[" + name + "]")
			own.unit.lines[b.TypeRange.Start.Line] = true
			if a := b.Body.Attributes["source"]; a != nil && strings.HasPrefix(spell(a.Expr, text), ".") {
				own.variable, own.unit.callee = len(own.path), source.Resolve(at, spell(a.Expr, text))
			}
			s.addBody(own, b.Body, text)
		}
	}
	return true
}

func (s *splitter) addVariables(c cursor, body *hclsyntax.Body, text string) {
	for _, name := range source.SortedKeys(body.Attributes) {
		a := body.Attributes[name]
		s.addExpression(c.inVariable(name).below(name), a.Expr, a.NameRange, text)
	}
}

func (s *splitter) addBody(c cursor, body *hclsyntax.Body, text string) {
	for _, name := range source.SortedKeys(body.Attributes) {
		a := body.Attributes[name]
		s.addExpression(c.below(name), a.Expr, a.NameRange, text)
	}
	for _, b := range body.Blocks {
		if len(b.Body.Attributes)+len(b.Body.Blocks) == 0 {
			s.addEmpty(c.below(b.Type), startOf(b.TypeRange))
		}
		s.addBody(c.below(b.Type).below(b.Labels...).inElement(), b.Body, text)
	}
}

func (s *splitter) addExpression(c cursor, expr hclsyntax.Expression, key hcl.Range, text string) {
	switch e := expr.(type) {
	case *hclsyntax.ObjectConsExpr:
		if len(e.Items) == 0 {
			s.addEmpty(c, startOf(key))
		}
		for _, item := range e.Items {
			s.addExpression(c.below(spell(item.KeyExpr, text)), item.ValueExpr, item.KeyExpr.Range(), text)
		}
		return
	case *hclsyntax.TupleConsExpr:
		if len(e.Exprs) == 0 {
			s.addEmpty(c, startOf(key))
		}
		for _, element := range e.Exprs {
			s.addExpression(c.inElement(), element, element.Range(), text)
		}
		return
	case *hclsyntax.FunctionCallExpr:
		if len(e.Args) == 1 && strings.HasSuffix(e.Name, "encode") {
			s.addExpression(c, e.Args[0], key, text)
			return
		}
	}

	value, from := spell(expr, text), startOf(expr.Range())
	if !strings.HasPrefix(value, "<<") {
		s.add(c, value, startOf(key), from)
		return
	}
	lines := strings.Split(strings.TrimSpace(value), "\n")
	s.addLines(c, strings.Join(lines[1:max(1, len(lines)-1)], "\n"), source.Place{File: from.File, Line: from.Line + 1, Col: 1})
}

func startOf(r hcl.Range) source.Place {
	return source.Place{File: r.Filename, Line: r.Start.Line, Col: r.Start.Column}
}

// spell returns an expression as its file has it, without quotation marks.
func spell(e hclsyntax.Expression, text string) string {
	return source.Unquoted(text[e.Range().Start.Byte:e.Range().End.Byte])
}
