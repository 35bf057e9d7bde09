package terraform

import (
	"cmp"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/ext/tryfunc"
	"github.com/hashicorp/hcl/v2/ext/typeexpr"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"
	"github.com/zclconf/go-cty/cty/convert"
	"github.com/zclconf/go-cty/cty/function"
	"github.com/zclconf/go-cty/cty/function/stdlib"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file evaluates the expressions of Terraform. What only terraform apply knows stays unknown.

// lenient returns a function that also gets unknown arguments.
func lenient(impl func(args []cty.Value) (cty.Value, error)) function.Function {
	return function.New(&function.Spec{Type: function.StaticReturnType(cty.DynamicPseudoType),
		VarParam: &function.Parameter{Type: cty.DynamicPseudoType, AllowUnknown: true, AllowDynamicType: true, AllowNull: true},
		Impl:     func(args []cty.Value, _ cty.Type) (cty.Value, error) { return impl(args) }})
}

// unknowns returns a list of which only the length is known.
func unknowns(n int) cty.Value {
	return cty.TupleVal(slices.Repeat([]cty.Value{cty.DynamicVal}, max(0, min(n, source.MaxLoop))))
}

// coalesce is Terraform's function, which unlike that of cty also skips empty strings.
func coalesce(args []cty.Value) (cty.Value, error) {
	return stdlib.Coalesce(slices.DeleteFunc(slices.Clone(args), cty.StringVal("").RawEquals)...)
}

// functions returns those of Terraform's functions that decide sizes and settings.
func (m *Module) functions() map[string]function.Function {
	opaque := lenient(func([]cty.Value) (cty.Value, error) { return cty.DynamicVal, nil })
	same := lenient(func(args []cty.Value) (cty.Value, error) { return append(args, cty.DynamicVal)[0], nil })
	return m.budgeted(map[string]function.Function{
		"length": stdlib.LengthFunc, "join": stdlib.JoinFunc, "merge": stdlib.MergeFunc, "lookup": stdlib.LookupFunc,
		"min": stdlib.MinFunc, "max": stdlib.MaxFunc, "coalesce": lenient(coalesce), "coalescelist": stdlib.CoalesceListFunc,
		"format": stdlib.FormatFunc, "concat": stdlib.ConcatFunc, "element": stdlib.ElementFunc, "try": tryfunc.TryFunc, "can": tryfunc.CanFunc,
		"tostring": stdlib.MakeToFunc(cty.String), "tonumber": stdlib.MakeToFunc(cty.Number), "tobool": stdlib.MakeToFunc(cty.Bool),
		"toset": stdlib.MakeToFunc(cty.Set(cty.DynamicPseudoType)), "tolist": same, "tomap": same, "sensitive": same,
		"trimspace": stdlib.TrimSpaceFunc, "keys": stdlib.KeysFunc, "values": stdlib.ValuesFunc, "flatten": stdlib.FlattenFunc,
		"contains": stdlib.ContainsFunc, "lower": stdlib.LowerFunc, "upper": stdlib.UpperFunc,
		"split": stdlib.SplitFunc, "ceil": stdlib.CeilFunc, "floor": stdlib.FloorFunc, "zipmap": stdlib.ZipmapFunc, "compact": stdlib.CompactFunc,
		"jsonencode": stdlib.JSONEncodeFunc, "jsondecode": stdlib.JSONDecodeFunc, "cidrsubnet": opaque,
		"replace": stdlib.ReplaceFunc, "formatlist": stdlib.FormatListFunc, "distinct": stdlib.DistinctFunc, "substr": stdlib.SubstrFunc,
		"indent": stdlib.IndentFunc, "chomp": stdlib.ChompFunc, "trimprefix": stdlib.TrimPrefixFunc, "trimsuffix": stdlib.TrimSuffixFunc,
		"abspath": same, "nonsensitive": same,
		"slice": lenient(func(args []cty.Value) (cty.Value, error) {
			if len(args) == 3 && !args[0].IsKnown() && args[1].IsKnown() && args[2].IsKnown() {
				return unknowns(treeOf(args[2], source.Place{}).Num(0) - treeOf(args[1], source.Place{}).Num(0)), nil
			}
			return stdlib.SliceFunc.Call(args)
		}),
		"range": lenient(func(args []cty.Value) (cty.Value, error) {
			if m.r.generated > source.MaxSteps { // nested loops multiply
				return cty.DynamicVal, nil
			}
			list, err := stdlib.RangeFunc.Call(args)
			if err == nil && list.IsKnown() {
				m.r.generated += list.LengthInt()
			}
			return list, err
		}),
		"file": lenient(func(args []cty.Value) (cty.Value, error) {
			if f := m.r.Files.FromDisk(source.Resolve(m.at, treeOf(args[0], source.Place{}).Str())); !f.At.IsZero() {
				return cty.StringVal(f.Text), nil
			}
			return cty.DynamicVal, fs.ErrNotExist
		}),
		"templatefile": lenient(func(args []cty.Value) (cty.Value, error) {
			if f := m.r.Files.FromDisk(source.Resolve(m.at, treeOf(args[0], source.Place{}).Str())); !f.At.IsZero() &&
				len(args) == 2 && m.r.generated <= source.MaxSteps {
				m.r.generated += 1 + len(f.Text)/1000
				return cty.StringVal(m.filled(f, args[1]).Text), nil
			}
			return cty.DynamicVal, nil
		}),
		"yamldecode": lenient(func(args []cty.Value) (cty.Value, error) {
			if !args[0].IsKnown() {
				return cty.DynamicVal, nil
			}
			return valueOfTree(cmp.Or((&source.Notes{}).ReadYAML(args[0].AsString(), source.Place{})...)), nil
		}),
	})
}

// valueOfTree is the reverse of treeOf.
func valueOfTree(t *source.Tree) cty.Value {
	switch {
	case t == nil:
		return cty.DynamicVal
	case t.Kind == source.Mapping:
		values := map[string]cty.Value{}
		for _, k := range t.Keys {
			values[k.Name] = valueOfTree(k.Value)
		}
		return cty.ObjectVal(values)
	case t.Kind == source.List:
		values := sliceutil.Map(t.List, valueOfTree)
		return cty.TupleVal(values)
	case t.Kind == source.Null:
		return cty.NullVal(cty.String)
	case t.Tag == "!!bool":
		return cty.BoolVal(t.Text == "true")
	case t.Tag == "!!int":
		return cty.NumberIntVal(int64(t.Num(0)))
	}
	return cty.StringVal(t.Text)
}

// variables returns the inputs of the module, with their defaults and those of their optional attributes.
func (m *Module) variables() cty.Value {
	variables := map[string]cty.Value{}
	for _, b := range m.blocks {
		if b.Type != "variable" || len(b.Labels) != 1 {
			continue
		}
		value, given := m.values[b.Labels[0]]
		if a := b.Body.Attributes["default"]; !given && a != nil {
			value = m.value(a.Expr)
		} else if example, ok := m.examples[b.Labels[0]]; !given && ok {
			value = example
		} else if !given {
			value = cty.DynamicVal
		}
		if a := b.Body.Attributes["type"]; a != nil {
			_ = source.Safely(func() error { // a value that does not fit its type stays as it is
				constraint, defaults, _ := typeexpr.TypeConstraintWithDefaults(a.Expr)
				if defaults != nil {
					value = defaults.Apply(value)
				}
				if constraint.Equals(constraint.WithoutOptionalAttributesDeep()) {
					return nil
				}
				if converted, err := convert.Convert(value, constraint); err == nil { // unset optional attributes become null
					value = converted
				}
				return nil
			})
		}
		variables[b.Labels[0]] = value
	}
	for name, value := range m.values {
		if _, declared := variables[name]; !declared {
			variables[name] = value
		}
	}
	return cty.ObjectVal(variables)
}

// evaluate computes variables and locals, the number of subnets, and the outputs of local modules.
func (m *Module) evaluate() {
	m.scope = &hcl.EvalContext{Functions: m.functions(), Variables: map[string]cty.Value{"data": cty.DynamicVal, "terraform": cty.DynamicVal,
		"module": cty.DynamicVal, "local": cty.DynamicVal,
		"path": cty.ObjectVal(map[string]cty.Value{"module": cty.StringVal("."), "root": cty.StringVal("."), "cwd": cty.StringVal(".")})}}
	m.scope.Variables["var"] = m.variables()
	m.moves = append(m.moves, m.listMoves()...)
	for _, b := range m.blocks {
		if b.Type == "resource" && len(b.Labels) == 2 {
			m.scope.Variables[b.Labels[0]] = cty.DynamicVal
		}
	}
	for round := range source.MaxDepth { // they refer to each other
		found := map[string]map[string]cty.Value{"local": {}, "aws_subnet": {}, "module": {}}
		for _, b := range m.blocks {
			switch {
			case b.Type == "locals":
				for _, name := range source.SortedKeys(b.Body.Attributes) {
					found["local"][name] = m.kept(b.Body.Attributes[name].Expr)
				}
			case b.Type == "resource" && len(b.Labels) == 2 && b.Labels[0] == "aws_subnet":
				found["aws_subnet"][b.Labels[1]] = m.shape(b)
			case b.Type == "module" && len(b.Labels) == 1 && round == source.MaxDepth-2:
				found["module"][b.Labels[0]] = m.outputs(b)
			}
		}
		for name, values := range found {
			if len(values) > 0 {
				m.scope.Variables[name] = cty.ObjectVal(values)
			}
		}
	}
	m.evaluated = nil
}

// instances returns the variables count and each for every instance of a block. If their number is not known, there is
// one with unknown values.
func (m *Module) instances(b *hclsyntax.Block) (out []map[string]cty.Value, known bool) {
	if a := b.Body.Attributes["count"]; a != nil {
		n := treeOf(m.value(a.Expr), source.Place{}).Num(-1)
		if n > source.MaxElements {
			m.r.Log.OverLimit("", placeOfRange(a.NameRange), source.TooMany, source.MaxElements)
		}
		for i := range min(n, source.MaxElements) {
			out = append(out, map[string]cty.Value{"count": cty.ObjectVal(map[string]cty.Value{"index": cty.NumberIntVal(int64(i))})})
		}
		known = n >= 0
	} else if a := b.Body.Attributes["for_each"]; a != nil {
		elements := m.value(a.Expr)
		known = elements.IsKnown() && !elements.IsNull() && elements.CanIterateElements()
		if known {
			for it := elements.ElementIterator(); it.Next(); {
				name, value := it.Element()
				isListOfNames := name.Type() == cty.Number && value.Type() == cty.String
				if isListOfNames && b.Type != "dynamic" { // a resource or a module takes no list, so a variable's type has made it a set
					name = value
				}
				out = append(out, map[string]cty.Value{"each": cty.ObjectVal(map[string]cty.Value{"key": name, "value": value})})
			}
		}
	}
	if !known {
		return []map[string]cty.Value{{"count": cty.DynamicVal, "each": cty.DynamicVal}}, false
	}
	return out, true
}

// shape returns the value of a resource of which only the instances are known.
func (m *Module) shape(b *hclsyntax.Block) cty.Value {
	instances, known := m.instances(b)
	if !known {
		return cty.DynamicVal
	}
	if b.Body.Attributes["count"] != nil {
		return unknowns(len(instances))
	}
	values := map[string]cty.Value{}
	for _, variables := range instances {
		values[treeOf(variables["each"], source.Place{}).Str("key")] = cty.DynamicVal
	}
	return cty.ObjectVal(values)
}

// outputs returns the outputs of a local module for a network or a broker, or what is known of those of a remote one.
// terraform-aws-modules/vpc returns a subnet for each range that it gets.
func (m *Module) outputs(call *hclsyntax.Block) cty.Value {
	values, address := map[string]cty.Value{}, strings.ToLower(m.own(call, "source").Str())
	relevant := slices.ContainsFunc([]string{"vpc", "net", "kafka", "rabbit", "rocketmq"}, func(word string) bool { return strings.Contains(address, word) })
	if source, local := m.localSource(call); local && relevant && m.depth < 2 {
		callee := m.call(call, source)
		for _, b := range callee.blocks {
			if a := b.Body.Attributes["value"]; b.Type == "output" && len(b.Labels) == 1 && a != nil {
				values[b.Labels[0]] = callee.value(a.Expr)
			}
		}
	} else if strings.HasPrefix(address, "terraform-aws-modules/vpc") {
		for name := range call.Body.Attributes {
			if n := len(m.own(call, name).Items()); n > 0 && strings.HasSuffix(name, "_subnets") {
				values[name] = unknowns(n)
			}
		}
	} else if strings.Contains(address, "cloudposse/") && strings.Contains(address, "dynamic-subnets") {
		values = m.dynamicSubnets(call)
	} else if address == "cloudposse/label/null" && cmp.Or(m.own(call, "enabled"), m.own(call, "context").Get("enabled")).Str() == "true" {
		values["enabled"] = cty.True
	}
	if len(values) == 0 || call.Body.Attributes["count"] != nil || call.Body.Attributes["for_each"] != nil {
		return cty.DynamicVal
	}
	return cty.ObjectVal(values)
}

// dynamicSubnets returns the outputs of cloudposse/dynamic-subnets, which by default creates a private and a public subnet in
// each zone. It returns nil if their number is not known.
func (m *Module) dynamicSubnets(call *hclsyntax.Block) map[string]cty.Value {
	zones := cmp.Or(len(m.own(call, "availability_zone_ids").Items()), len(m.own(call, "availability_zones").Items()))
	limit, perZone := m.own(call, "max_subnet_count"), m.own(call, "private_subnets_per_az_count", "public_subnets_per_az_count", "subnets_per_az_count")
	if zones == 0 || source.Unset(limit.Str()) || (perZone != nil && perZone.Num(0) != 1) {
		return nil
	}
	subnets := unknowns(min(zones, cmp.Or(limit.Num(0), zones)))
	return map[string]cty.Value{"private_subnet_ids": subnets, "public_subnet_ids": subnets}
}

func (m *Module) value(e hcl.Expression) cty.Value {
	defer func(outer evaluation) { m.current = outer }(m.current)
	m.current, m.evaluated = evaluation{at: placeOfRange(e.Range())}, append(m.evaluated, e)
	v := cty.DynamicVal
	if m.r.Budget.Exceeded || source.Safely(func() error { v, _ = e.Value(m.scope); return nil }) != nil || v == cty.NilVal {
		return cty.DynamicVal
	}
	if size := valueSize(v); !m.r.Budget.Allows(m.current.at, size) || (v.Type() == cty.String && !m.r.Budget.Spend(m.current.at, size)) {
		return cty.DynamicVal
	}
	return v
}

// kept is value for a local or a variable. It stays in memory, so a collection counts towards the budget as a text does.
func (m *Module) kept(e hcl.Expression) cty.Value {
	v := m.value(e)
	if v.Type() != cty.String && !m.r.Budget.Spend(placeOfRange(e.Range()), valueSize(v)) {
		return cty.DynamicVal
	}
	return v
}

// treeOf turns a value into a tree.
func treeOf(v cty.Value, at source.Place) *source.Tree {
	t := &source.Tree{Text: source.UnknownValue, At: at, From: at}
	switch {
	case !v.IsKnown():
	case v.IsNull():
		return nil
	case v.CanIterateElements():
		t.Kind, t.Text = source.List, ""
		if v.Type().IsObjectType() || v.Type().IsMapType() {
			t.Kind = source.Mapping
		}
		for it := v.ElementIterator(); it.Next(); {
			k, element := it.Element()
			if e := treeOf(element, at); e != nil && t.Kind == source.Mapping {
				t.Set(source.Key{Name: k.AsString(), At: at, Value: e})
			} else if e != nil {
				t.List = append(t.List, e)
			}
		}
	default:
		if text, err := convert.Convert(v, cty.String); err == nil {
			t.Text, t.Tag = text.AsString(), map[string]string{"bool": "!!bool", "number": "!!int"}[v.Type().FriendlyName()]
		}
	}
	return t
}

// text evaluates an expression. It reads the file of file or templatefile, and keeps the known parts of a template.
func (m *Module) text(e hcl.Expression, at source.Place) *source.Tree {
	if t := m.dataText(e); t != nil {
		return t
	}
	switch e := e.(type) {
	case *hclsyntax.TemplateWrapExpr:
		return m.text(e.Wrapped, at)
	case *hclsyntax.ScopeTraversalExpr:
		if a := m.local(e.Traversal); a != nil && m.nested < source.MaxDepth {
			m.nested++
			defer func() { m.nested-- }()
			return m.text(a.Expr, placeOfRange(a.NameRange))
		}
	case *hclsyntax.FunctionCallExpr:
		switch {
		case len(e.Args) == 0:
		case e.Name == "yamlencode" || e.Name == "base64encode" || e.Name == "trimspace" || e.Name == "chomp":
			return m.text(e.Args[0], at)
		case e.Name == "yamldecode":
			return m.r.Log.InlineValues(m.text(e.Args[0], at))
		case e.Name == "file" || e.Name == "templatefile":
			if text, from, ok := m.r.Files.Open(m.at, treeOf(m.value(e.Args[0]), source.Place{}).Str()); ok {
				return m.template(source.File{At: from, Text: text}, e.Args[1:])
			}
		}
	case *hclsyntax.ObjectConsExpr:
		return m.objectText(at, e)
	case *hclsyntax.TemplateExpr:
		return m.templateText(at, e)
	}
	return treeOf(m.value(e), at)
}

// objectText is text for an object, whose unknown values are read one by one.
func (m *Module) objectText(at source.Place, e *hclsyntax.ObjectConsExpr) *source.Tree {
	t := treeOf(m.value(e), at)
	for _, pair := range e.Items {
		if name := treeOf(m.value(pair.KeyExpr), at).Str(); t.Peek(name) != nil && !m.value(pair.ValueExpr).IsWhollyKnown() {
			own := placeOfRange(pair.KeyExpr.Range())
			t.Set(source.Key{Name: name, At: own, Value: cmp.Or(m.text(pair.ValueExpr, own), t.Peek(name))})
		}
	}
	return t
}

// templateText is text for a string with interpolations.
func (m *Module) templateText(at source.Place, e *hclsyntax.TemplateExpr) *source.Tree {
	t := &source.Tree{At: at, From: at}
	for i, part := range e.Parts { // an unknown part does not hide the other lines
		if i == 0 && part.Range().Filename == at.File {
			t.From = placeOfRange(part.Range())
		}
		if piece := cmp.Or(m.dataText(part), treeOf(m.value(part), at)); piece != nil && m.r.Budget.Allows(at, source.Length(t.Text)+source.Length(piece.Text)) {
			t.Text += piece.Text
		}
	}
	return t
}

// dataSource returns the data source to which an expression refers, or nil.
func (m *Module) dataSource(e hcl.Expression) *hclsyntax.Block {
	switch e := e.(type) {
	case *hclsyntax.ScopeTraversalExpr, *hclsyntax.RelativeTraversalExpr, *hclsyntax.IndexExpr:
	case *hclsyntax.TemplateWrapExpr:
		return m.dataSource(e.Wrapped)
	case meteredExpr:
		return m.dataSource(e.Expression)
	case *hclsyntax.FunctionCallExpr:
		if e.Name != "element" && e.Name != "base64encode" {
			return nil
		}
	default:
		return nil
	}
	// With count.index, the instance of the data source is that of the resource.
	references := slices.DeleteFunc(e.Variables(), func(t hcl.Traversal) bool { return t.RootName() == "count" })
	if len(references) != 1 || references[0].RootName() != "data" || len(references[0]) < 3 {
		return nil
	}
	kind, _ := references[0][1].(hcl.TraverseAttr)
	name, _ := references[0][2].(hcl.TraverseAttr)
	for _, b := range m.blocks {
		if b.Type == "data" && slices.Equal(b.Labels, []string{kind.Name, name.Name}) {
			return b
		}
	}
	return nil
}

// dataText returns the text of a data source of the type template_file or local_file to which an expression refers, or nil.
func (m *Module) dataText(e hcl.Expression) *source.Tree {
	b := m.dataSource(e)
	if b == nil || m.nested >= source.MaxDepth || m.r.generated > source.MaxSteps {
		return nil
	}
	m.nested++
	m.r.generated++ // templates that include each other multiply
	defer func() { m.nested-- }()
	if t := m.own(b, "template"); t != nil {
		if variables := m.templateVariables(b); len(variables) > 0 {
			return m.filled(source.File{At: t.From, Text: t.Text}, cty.ObjectVal(variables))
		}
		return &source.Tree{Text: strings.ReplaceAll(t.Text, "$${", "${"), At: t.At, From: t.From}
	}
	if text, from, ok := m.r.Files.Open(m.at, m.own(b, "filename").Str()); ok && b.Labels[0] == "local_file" {
		return &source.Tree{Text: text, At: from, From: from}
	}
	return nil
}

// templateVariables returns the vars of a template_file, which are a block before Terraform 0.12. One can hold another template.
func (m *Module) templateVariables(b *hclsyntax.Block) map[string]cty.Value {
	out := map[string]cty.Value{}
	add := func(name string, e hcl.Expression) {
		out[name] = m.value(e)
		if !out[name].IsKnown() {
			if t := m.dataText(e); t != nil {
				out[name] = cty.StringVal(t.Text)
			}
		}
	}
	if a := b.Body.Attributes["vars"]; a != nil {
		if v := m.value(a.Expr); v.IsKnown() && !v.IsNull() && (v.Type().IsObjectType() || v.Type().IsMapType()) {
			maps.Copy(out, v.AsValueMap())
		}
		pairs, _ := hcl.ExprMap(a.Expr) // a computed map has no pairs
		for _, pair := range pairs {
			add(treeOf(m.value(pair.Key), source.Place{}).Str(), pair.Value)
		}
	}
	for _, inner := range b.Body.Blocks {
		for _, name := range source.SortedKeys(inner.Body.Attributes) {
			add(name, inner.Body.Attributes[name].Expr)
		}
	}
	return out
}

// local returns the definition of the local value that a reference names, or nil.
func (m *Module) local(reference hcl.Traversal) *hclsyntax.Attribute {
	for _, b := range m.blocks {
		if name, ok := reference[len(reference)-1].(hcl.TraverseAttr); ok && len(reference) == 2 && reference.RootName() == "local" &&
			b.Type == "locals" && b.Body.Attributes[name.Name] != nil {
			return b.Body.Attributes[name.Name]
		}
	}
	return nil
}

// template returns the text of a file; with arguments, that which templatefile makes of it.
func (m *Module) template(f source.File, arguments []hclsyntax.Expression) *source.Tree {
	if len(arguments) == 0 {
		return f.Scalar()
	}
	return m.filled(f, m.value(arguments[0]))
}

// filled returns what templatefile makes of a file.
func (m *Module) filled(f source.File, variables cty.Value) *source.Tree {
	out := f.Scalar()
	if m.nested >= source.MaxDepth || !source.Code.Allows(f.Text) || tooDeep(f.Text, hclsyntax.LexTemplate) {
		return out
	}
	e, diagnostics := hclsyntax.ParseTemplate([]byte(f.Text), f.At.File, hcl.InitialPos)
	outer := m.scope
	if diagnostics.HasErrors() || !variables.IsKnown() || variables.IsNull() || (!variables.Type().IsObjectType() && !variables.Type().IsMapType()) {
		return out
	}
	m.meter(e)
	m.scope, m.nested = &hcl.EvalContext{Functions: m.functions(), Variables: variables.AsValueMap()}, m.nested+1
	if t := m.text(e, f.At); t != nil {
		out.Text = t.Text
	}
	m.scope, m.nested = outer, m.nested-1
	return out
}

// own returns the first of the named attributes in a block itself, or nil.
func (m *Module) own(b *hclsyntax.Block, names ...string) *source.Tree {
	return m.attribute(&hclsyntax.Body{Attributes: b.Body.Attributes}, names...)
}

// inner visits the blocks in a body. A dynamic block stands for one for each of its elements.
func (m *Module) inner(body *hclsyntax.Body, visit func(name string, body *hclsyntax.Body)) {
	for _, b := range body.Blocks {
		if b.Type != "dynamic" || len(b.Labels) != 1 || len(b.Body.Blocks) != 1 {
			visit(b.Type, b.Body)
			continue
		}
		iterator, outer := b.Labels[0], m.scope
		if a := b.Body.Attributes["iterator"]; a != nil {
			iterator = hcl.ExprAsKeyword(a.Expr)
		}
		instances, _ := m.instances(b)
		for _, variables := range instances {
			m.scope = outer.NewChild()
			m.scope.Variables = map[string]cty.Value{iterator: variables["each"]}
			visit(b.Labels[0], b.Body.Blocks[0].Body)
		}
		m.scope = outer
	}
}

// attribute returns the first of the named attributes in a block or in the blocks inside it, or nil.
func (m *Module) attribute(body *hclsyntax.Body, names ...string) *source.Tree {
	for _, name := range names {
		a := body.Attributes[name]
		if a == nil {
			continue
		}
		return m.text(a.Expr, placeOfRange(a.NameRange))
	}
	var found *source.Tree
	m.inner(body, func(_ string, body *hclsyntax.Body) {
		if found == nil {
			found = m.attribute(body, names...)
		}
	})
	return found
}
