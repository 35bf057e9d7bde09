//go:build !js

package cited

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"strconv"
	"strings"
)

// Sentence is a source that some table of a model names.
type Sentence struct {
	Text string
	Pos  string // file:line
}

// Sentences finds what the Go files of a folder give as Source, in literals and assignments.
func Sentences(dir string) (out []Sentence, err error) {
	files, err := filepath.Glob(filepath.Join(dir, "*.go"))
	if err != nil {
		return nil, err
	}
	set, consts := token.NewFileSet(), map[string]ast.Expr{}
	var parsed []*ast.File
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		f, err := parser.ParseFile(set, file, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		parsed = append(parsed, f)
		ast.Inspect(f, func(n ast.Node) bool {
			if spec, ok := n.(*ast.ValueSpec); ok && len(spec.Values) == len(spec.Names) {
				for i, name := range spec.Names {
					consts[name.Name] = spec.Values[i]
				}
			}
			return true
		})
	}
	add := func(e ast.Expr) {
		if text := textOf(e, consts); text != "" {
			at := set.Position(e.Pos())
			out = append(out, Sentence{text, filepath.Base(dir) + "/" + filepath.Base(at.Filename) + ":" + strconv.Itoa(at.Line)})
		}
	}
	for _, f := range parsed {
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.KeyValueExpr:
				if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Source" {
					add(n.Value)
				}
			case *ast.AssignStmt:
				for i, to := range n.Lhs {
					if field, ok := to.(*ast.SelectorExpr); ok && field.Sel.Name == "Source" && len(n.Rhs) == len(n.Lhs) {
						add(n.Rhs[i])
					}
				}
			}
			return true
		})
	}
	return out, nil
}

// textOf is the value of a string that literals and constants make up; empty for others.
func textOf(e ast.Expr, consts map[string]ast.Expr) string {
	switch e := e.(type) {
	case *ast.BasicLit:
		text, _ := strconv.Unquote(e.Value)
		return text
	case *ast.BinaryExpr:
		return textOf(e.X, consts) + textOf(e.Y, consts)
	case *ast.Ident:
		if value := consts[e.Name]; value != nil {
			return textOf(value, nil)
		}
	}
	return ""
}
