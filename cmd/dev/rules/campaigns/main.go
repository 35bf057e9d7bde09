// Campaigns lists the tests that -exhaustive changes, so that .ci/nightly repeats no others. It runs in the root of the repository.
// Each line has the arguments of go test for one package.
//
// A test counts if a chain of references leads from it to the switch, through whichever functions, variables, types and packages.
package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"log"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/tools/go/packages"
)

const switches = "github.com/mqsim/mqsim/internal/testutil/testflag"

var (
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)
	// setupName matches the declarations that run before any test, also in an imported package, and so can change each.
	setupName = regexp.MustCompile(`^(TestMain|init|_)$`)
)

func main() {
	lines, err := listCampaigns(".")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(lines, "\n"))
}

// listCampaigns returns a line for each package of a module that has such tests.
func listCampaigns(dir string) (lines []string, err error) {
	pkgs, err := packages.Load(&packages.Config{Dir: dir, Mode: packages.LoadAllSyntax | packages.NeedForTest, Tests: true}, "./...")
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(pkgs) > 0 {
		return nil, fmt.Errorf("the packages in %s do not compile", dir)
	}

	changed, patterns := findChanged(pkgs), map[string][]string{}
	for _, p := range pkgs {
		if p.ForTest != "" {
			patterns[p.ForTest] = append(patterns[p.ForTest], selectTests(p, changed)...)
		}
	}

	for _, path := range slices.Sorted(maps.Keys(patterns)) {
		if names := slices.Sorted(slices.Values(patterns[path])); len(names) > 0 {
			lines = append(lines, fmt.Sprintf("%s -run ^(%s)$", path, strings.Join(names, "|")))
		}
	}
	if len(lines) == 0 {
		return nil, fmt.Errorf("no test refers to Exhaustive of %s", switches)
	}
	return lines, nil
}

// findChanged returns the declarations from which references lead to the switch. They are known by their position, because a package
// is loaded again for each test that it is compiled into.
func findChanged(pkgs []*packages.Package) map[token.Pos]bool {
	users, changed := graph{}, map[token.Pos]bool{}
	var queue []token.Pos
	var quick token.Pos // Quick reads the switch too, but answers the same with -long
	for _, p := range pkgs {
		users.addPackage(p)
		if p.PkgPath == switches {
			queue, quick = []token.Pos{p.Types.Scope().Lookup("Exhaustive").Pos()}, p.Types.Scope().Lookup("Quick").Pos()
		}
	}

	for ; len(queue) > 0; queue = queue[1:] {
		if at := queue[0]; !changed[at] && at != quick {
			changed[at] = true
			queue = append(queue, users[at]...)
		}
	}
	return changed
}

// selectTests returns a pattern for each changed test of a package.
func selectTests(p *packages.Package, changed map[token.Pos]bool) (patterns []string) {
	for linked := range packages.Postorder([]*packages.Package{p}) {
		for _, d := range listDeclarations(linked) {
			switch {
			case !changed[d.name.Pos()]:
			case setupName.MatchString(d.name.Name):
				return []string{".*"}
			case linked == p && testName.MatchString(d.name.Name):
				patterns = append(patterns, d.name.Name)
			}
		}
	}
	return patterns
}

// graph has, for each declaration, those that refer to it.
type graph map[token.Pos][]token.Pos

func (g graph) addPackage(p *packages.Package) {
	for _, d := range listDeclarations(p) {
		for _, used := range listReferences(p, d.node) {
			g[used] = append(g[used], d.name.Pos())
		}

		// An interface hides which method is called, so a type refers to all of its own.
		if f, ok := d.node.(*ast.FuncDecl); ok && f.Recv != nil {
			g[d.name.Pos()] = append(g[d.name.Pos()], listReferences(p, f.Recv)...)
		}
	}
}

// declaration is a top-level function, method, type, variable or constant.
type declaration struct {
	name *ast.Ident
	node ast.Node
}

func listDeclarations(p *packages.Package) (all []declaration) {
	for _, file := range p.Syntax {
		ast.Inspect(file, func(node ast.Node) bool {
			switch n := node.(type) {
			case *ast.FuncDecl:
				all = append(all, declaration{n.Name, n})
			case *ast.TypeSpec:
				all = append(all, declaration{n.Name, n})
			case *ast.ValueSpec:
				for _, name := range n.Names {
					all = append(all, declaration{name, n})
				}
			default:
				return true
			}
			return false
		})
	}
	return all
}

func listReferences(p *packages.Package, root ast.Node) (used []token.Pos) {
	for node := range ast.Preorder(root) {
		if id, ok := node.(*ast.Ident); ok && p.TypesInfo.Uses[id] != nil {
			used = append(used, p.TypesInfo.Uses[id].Pos())
		}
	}
	return used
}
