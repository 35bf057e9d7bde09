package terraform

import (
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/function"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file applies the budget to the loops, templates and functions of Terraform.

// evaluation is the expression that module.value is evaluating.
type evaluation struct {
	at    source.Place
	built int64 // the size of what its loops and templates have produced
}

// meteredExpr is a part of a loop or of a template whose values count towards the current evaluation. The library has
// no limits of its own, and walks through this node as through parentheses.
type meteredExpr struct {
	*hclsyntax.ParenthesesExpr
	m *Module
}

// Value implements hcl.Expression.
func (e meteredExpr) Value(scope *hcl.EvalContext) (cty.Value, hcl.Diagnostics) {
	if e.m.r.Budget.Exceeded {
		return cty.DynamicVal, nil
	}
	v, diagnostics := e.Expression.Value(scope)
	e.m.current.built += valueSize(v)
	if !e.m.r.Budget.Allows(e.m.current.at, e.m.current.built) {
		return cty.DynamicVal, nil
	}
	return v, diagnostics[:min(len(diagnostics), 1)] // nested loops would multiply them
}

// meter wraps the parts of the loops and templates below a node in meteredExpr.
func (m *Module) meter(root hclsyntax.Node) {
	wrap := func(e *hclsyntax.Expression) {
		if *e != nil {
			*e = meteredExpr{&hclsyntax.ParenthesesExpr{Expression: *e, SrcRange: (*e).Range()}, m}
		}
	}
	_ = hclsyntax.VisitAll(root, func(n hclsyntax.Node) hcl.Diagnostics { // the visitor reports nothing
		switch n := n.(type) {
		case *hclsyntax.ForExpr:
			wrap(&n.KeyExpr)
			wrap(&n.ValExpr)
		case *hclsyntax.TemplateExpr:
			for i, part := range n.Parts {
				if _, literal := part.(*hclsyntax.LiteralValueExpr); !literal || len(n.Parts) > 1 {
					wrap(&n.Parts[i])
				}
			}
		}
		return nil
	})
}

// valueSize is the approximate size of a printed value. It stops counting beyond maxValueSize.
func valueSize(v cty.Value) int64 {
	size := int64(source.ElementSize)
	switch {
	case v == cty.NilVal || !v.IsKnown() || v.IsNull():
	case v.Type() == cty.String:
		size += source.Length(v.AsString())
	case v.Type() == cty.Number:
		exponent := int64(v.AsBigFloat().MantExp(nil))
		size += max(exponent, -exponent)
	case v.CanIterateElements():
		named := v.Type().IsObjectType() || v.Type().IsMapType()
		for it := v.ElementIterator(); size <= source.MaxValueSize && it.Next(); {
			name, element := it.Element()
			size += valueSize(element)
			if named {
				size += source.Length(name.AsString())
			}
		}
	}
	return size
}

// budgeted wraps those functions whose result can be larger than each argument, so that they are not called if it can
// exceed the budget.
func (m *Module) budgeted(functions map[string]function.Function) map[string]function.Function {
	for name := range strings.FieldsSeq("join format formatlist concat flatten split replace indent jsonencode jsondecode yamldecode tostring toset") {
		f := functions[name]
		functions[name] = withParameters(f, func(args []cty.Value, _ cty.Type) (cty.Value, error) {
			size := valueSize(cty.TupleVal(args))
			if !m.r.Budget.Allows(m.current.at, size+terraformGrowth(name, args, size)) {
				return cty.DynamicVal, nil
			}
			return f.Call(args)
		})
	}
	return functions
}

// withParameters returns a function with the parameters of f, because HCL converts the arguments to their types. It gets
// unknown arguments too, since f knows the type of its result.
func withParameters(f function.Function, impl function.ImplFunc) function.Function {
	spec := &function.Spec{Params: f.Params(), VarParam: f.VarParam(), Type: function.StaticReturnType(cty.DynamicPseudoType), Impl: impl}
	for i := range spec.Params {
		spec.Params[i].AllowUnknown = true
	}
	if spec.VarParam != nil {
		spec.VarParam.AllowUnknown = true
	}
	return function.New(spec)
}

// terraformGrowth returns at most how many bytes a function adds to its arguments, whose size is given.
func terraformGrowth(name string, args []cty.Value, size int64) int64 {
	if size > source.MaxValueSize {
		return 0
	}
	texts, elements, repeated := make([]string, len(args)+3), 0, int64(0)
	for i, arg := range args {
		if arg.IsKnown() && !arg.IsNull() && arg.CanIterateElements() {
			elements += arg.LengthInt()
		} else if t := treeOf(arg, source.Place{}); t != nil {
			texts[i], repeated = t.Text, repeated+source.Length(t.Text)
		}
	}
	switch name {
	case "join":
		return source.Times(elements, source.Length(texts[0]))
	case "format":
		return source.FormatGrowth(texts[0], 1, size)
	case "formatlist":
		return source.Times(elements, repeated+source.FormatGrowth(texts[0], 1, repeated)) + source.FormatGrowth(texts[0], 1, size)
	case "split":
		return source.Times(strings.Count(texts[1], texts[0]), source.ElementSize)
	case "replace":
		return source.Times(strings.Count(texts[0], texts[1]), source.Length(texts[2]))
	case "indent":
		width, _ := strconv.ParseFloat(texts[0], 64) // the function rejects what is no number
		return source.Times(int(min(width, source.MaxValueSize)), int64(strings.Count(texts[1], "\n")+1))
	case "jsondecode", "yamldecode":
		return source.DecodingGrowth(texts[0])
	}
	return 0
}

// maxBranches limits the brackets and operators of a file. The parser and the evaluator recurse at each of them.
const maxBranches = 30_000

// tooDeep reports whether the tokens of a text could nest deeply enough to overflow the stack.
func tooDeep(text string, lex func([]byte, string, hcl.Pos) (hclsyntax.Tokens, hcl.Diagnostics)) bool {
	tokens, _ := lex([]byte(text), "", hcl.InitialPos) // the parser reports mistakes
	branches := 0
	for _, t := range tokens {
		switch t.Type {
		case hclsyntax.TokenOParen, hclsyntax.TokenOBrack, hclsyntax.TokenOBrace, hclsyntax.TokenTemplateInterp, hclsyntax.TokenTemplateControl,
			hclsyntax.TokenBang, hclsyntax.TokenQuestion, hclsyntax.TokenAnd, hclsyntax.TokenOr,
			hclsyntax.TokenPlus, hclsyntax.TokenMinus, hclsyntax.TokenStar, hclsyntax.TokenSlash, hclsyntax.TokenPercent,
			hclsyntax.TokenEqualOp, hclsyntax.TokenNotEqual, hclsyntax.TokenLessThan, hclsyntax.TokenLessThanEq,
			hclsyntax.TokenGreaterThan, hclsyntax.TokenGreaterThanEq:
			branches++
		}
	}
	return branches > maxBranches
}
