// Package translations finds the messages in mqsim's source and keeps the catalogue of package i18n in step with them.
// Its test is the check of the catalogue, and with -update the tool that maintains it.
package translations

import (
	"errors"
	"fmt"
	"go/ast"
	"go/constant"
	"go/token"
	"go/types"
	"strings"

	"golang.org/x/tools/go/packages"
)

const module = "github.com/mqsim/mqsim/"

// Message is one use of a message in the source.
type Message struct {
	ID     string // the English format string
	Plural string // its plural form, if it has one
	Args   int    // the number of arguments that it is formatted with; -1 if that is not known
	At     token.Position
}

// Go returns the constants of type i18n.Msg in the packages that match the patterns, by the name of each package's
// catalogue file. Tests are not read.
func Go(root string, patterns ...string) (map[string][]Message, error) {
	mode := packages.NeedName | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesInfo
	pkgs, err := packages.Load(&packages.Config{Mode: mode, Dir: root}, patterns...)
	if err != nil {
		return nil, err
	}
	found := map[string][]Message{}
	for _, pkg := range pkgs {
		for _, e := range pkg.Errors {
			err = errors.Join(err, e)
		}
		name := strings.ReplaceAll(strings.TrimPrefix(pkg.PkgPath, module), "/", "-") + ".po"
		found[name] = nil
		for _, file := range pkg.Syntax {
			found[name] = append(found[name], messagesIn(pkg, file)...)
		}
	}
	if err != nil {
		return nil, fmt.Errorf("the source does not compile: %w", err)
	}
	return found, nil
}

func messagesIn(pkg *packages.Package, file *ast.File) (found []Message) {
	// literal returns the message that e spells out. A named constant counts where it is declared, unless it is untyped.
	literal := func(e ast.Expr) string {
		tv := pkg.TypesInfo.Types[e]
		if tv.Value == nil || !isMsg(tv.Type) {
			return ""
		}
		if selector, ok := e.(*ast.SelectorExpr); ok {
			e = selector.Sel
		}
		if name, ok := e.(*ast.Ident); ok && isMsg(pkg.TypesInfo.ObjectOf(name).Type()) {
			return ""
		}
		return constant.StringVal(tv.Value)
	}
	taken := map[ast.Expr]bool{}
	ast.Inspect(file, func(n ast.Node) bool {
		e, ok := n.(ast.Expr)
		if !ok {
			return true
		}
		if id := literal(e); id != "" {
			if !taken[e] {
				found = append(found, Message{ID: id, Args: -1, At: pkg.Fset.Position(e.Pos())})
			}
			return false
		}
		if call, ok := e.(*ast.CallExpr); ok {
			if formats, args := formatCall(pkg.TypesInfo, call); len(formats) > 0 && literal(formats[0]) != "" {
				m := Message{ID: literal(formats[0]), Args: args, At: pkg.Fset.Position(e.Pos())}
				if len(formats) == 2 {
					m.Plural = literal(formats[1])
				}
				for _, format := range formats {
					taken[format] = true
				}
				found = append(found, m)
			}
		}
		return true
	})
	return found
}

// formatCall recognises a call of a function whose parameters end in (format Msg, args ...any) or, for plural forms,
// in (one, many Msg, args ...any). It returns the formats and the number of arguments, which is -1 for args....
func formatCall(info *types.Info, call *ast.CallExpr) (formats []ast.Expr, args int) {
	sig, ok := info.TypeOf(call.Fun).(*types.Signature)
	if !ok || !sig.Variadic() {
		return nil, 0
	}
	params := sig.Params()
	last := params.Len() - 1
	if rest, ok := params.At(last).Type().(*types.Slice); !ok || !types.IsInterface(rest.Elem()) || len(call.Args) < last {
		return nil, 0
	}
	first := last
	if last >= 1 && isMsg(params.At(last-1).Type()) {
		first--
		if last >= 2 && params.At(last-2).Name() == "one" {
			first--
		}
	}
	if call.Ellipsis.IsValid() {
		return call.Args[first:last], -1
	}
	return call.Args[first:last], len(call.Args) - last
}

func isMsg(t types.Type) bool {
	named, ok := types.Unalias(t).(*types.Named)
	return ok && named.Obj().Name() == "Msg" && named.Obj().Pkg().Path() == module+"internal/base/i18n"
}
