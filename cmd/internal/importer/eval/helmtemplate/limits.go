package helmtemplate

import (
	"reflect"
	"text/template/parse"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file limits the work of Helm templates, which can loop and can build values that are huge or contain themselves.

// maxTemplateWork is how many values and iterations the templates of a chart may touch.
const maxTemplateWork = 10_000_000

// spend counts some work.
func (e *Engine) spend(work int) error {
	e.work += max(0, min(work, maxTemplateWork)) + 1
	if e.work > maxTemplateWork {
		return errTooLarge
	}
	return nil
}

// bounded returns a value, or an error if it is too large or too deep.
func (e *Engine) bounded(v any) (any, error) {
	var size int64
	var visit func(v any, depth int) error
	visit = func(v any, depth int) (err error) {
		if depth > source.MaxNesting || e.spend(0) != nil {
			return errTooLarge
		}
		switch v := v.(type) {
		case string:
			size += source.Length(v)
			if len(v) > source.MaxRendered || !e.budget.Allows(e.at, size) {
				return errTooLarge
			}
			return e.spend(len(v) >> 8)
		case []any:
			for i := 0; i < len(v) && err == nil; i++ {
				err = visit(v[i], depth+1)
			}
		case map[string]any:
			for _, element := range v {
				if err = visit(element, depth+1); err != nil {
					break
				}
			}
		}
		return err
	}
	return v, visit(v, 0)
}

// iterated returns the operand of a range, and counts its iterations.
func (e *Engine) iterated(v any) (any, error) {
	switch value := reflect.ValueOf(v); {
	case value.CanInt():
		return v, e.spend(int(value.Int()))
	case value.Kind() == reflect.Slice || value.Kind() == reflect.Map:
		return v, e.spend(value.Len())
	}
	return v, nil
}

// limit makes the actions of a template, and of those that it calls, pass their values through bounded or iterated.
func (e *Engine) limit(name string) {
	t := e.templates.Lookup(name)
	if t == nil || t.Tree == nil || e.limited[t.Tree] {
		return
	}
	e.limited[t.Tree] = true
	through := func(pipe *parse.PipeNode, function string) {
		pipe.Cmds = append(pipe.Cmds, &parse.CommandNode{NodeType: parse.NodeCommand, Pos: pipe.Pos,
			Args: []parse.Node{parse.NewIdentifier(function).SetTree(t.Tree).SetPos(pipe.Pos)}})
	}
	var built func(pipe *parse.PipeNode)
	built = func(pipe *parse.PipeNode) { // only a call builds a value
		for _, command := range pipe.Cmds {
			for _, argument := range command.Args {
				if inner, ok := argument.(*parse.PipeNode); ok && len(inner.Decl) > 0 {
					built(inner)
				}
			}
		}
		if first := pipe.Cmds[0].Args; len(pipe.Cmds) > 1 || len(first) > 1 || first[0].Type() == parse.NodePipe {
			through(pipe, "bounded")
		}
	}
	var visit func(lists ...*parse.ListNode)
	visit = func(lists ...*parse.ListNode) {
		for _, list := range lists {
			for i := 0; list != nil && i < len(list.Nodes); i++ {
				switch n := list.Nodes[i].(type) {
				case *parse.ActionNode:
					built(n.Pipe)
				case *parse.RangeNode:
					built(n.Pipe)
					through(n.Pipe, "iterated")
					visit(n.List, n.ElseList)
				case *parse.IfNode:
					built(n.Pipe)
					visit(n.List, n.ElseList)
				case *parse.WithNode:
					built(n.Pipe)
					visit(n.List, n.ElseList)
				case *parse.TemplateNode:
					e.limit(n.Name)
					if n.Pipe != nil {
						built(n.Pipe)
					}
				}
			}
		}
	}
	visit(t.Root)
}
