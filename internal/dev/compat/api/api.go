// Package api compares mqsim's exported Go names with those of its releases, using golang.org/x/exp/apidiff.
// The API of a release is kept as export data in testdata; that of f673f9e8 includes what efe7ec5 promised.
// To pin a new release from a checkout of it:
//
//	go test ./internal/dev/compat/api -pin COMMIT=DIR
package api

import (
	"archive/zip"
	"cmp"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

const module = "github.com/mqsim/mqsim"

// Load returns the public packages of the checkout in dir: all but commands, internal/ and the engines in models/*.
func Load(dir string) ([]*types.Package, error) {
	pkgs, err := packages.Load(&packages.Config{Mode: packages.NeedName | packages.NeedTypes, Dir: dir}, "./...")
	var public []*types.Package
	for _, pkg := range pkgs {
		for _, e := range pkg.Errors {
			err = errors.Join(err, e)
		}
		internal := slices.Contains(strings.Split(pkg.PkgPath, "/"), "internal")
		if pkg.Name != "main" && !internal && !strings.HasPrefix(pkg.PkgPath, module+"/models/") {
			public = append(public, pkg.Types)
		}
	}
	return public, err
}

// Write stores packages as a zip file that holds the export data of each.
func Write(w io.Writer, pkgs []*types.Package) error {
	archive := zip.NewWriter(w)
	for _, pkg := range pkgs {
		f, err := archive.Create(path.Join(pkg.Path(), "export"))
		if err != nil {
			return err
		}
		if err := gcexportdata.Write(f, nil, pkg); err != nil {
			return err
		}
	}
	return archive.Close()
}

// Read reads what Write has stored.
func Read(archive *zip.Reader) ([]*types.Package, error) {
	var pkgs []*types.Package
	for _, file := range archive.File {
		f, err := file.Open()
		if err != nil {
			return nil, err
		}
		pkg, err := gcexportdata.Read(f, token.NewFileSet(), map[string]*types.Package{}, path.Dir(file.Name))
		if err := errors.Join(err, f.Close()); err != nil {
			return nil, err
		}
		pkgs = append(pkgs, pkg)
	}
	return pkgs, nil
}

// Breaks lists the changes from the released packages to the current ones that could stop a program from compiling.
func Breaks(released, current []*types.Package) []string {
	var breaks []string
	aliases := aliasesIn(current)
	for _, old := range released {
		i := slices.IndexFunc(current, func(p *types.Package) bool { return p.Path() == old.Path() })
		if i < 0 {
			breaks = append(breaks, old.Path()+": removed")
			continue
		}
		for _, change := range apidiff.Changes(old, current[i]).Changes {
			if !change.Compatible && !onlyMoved(change.Message, aliases) && !isNewVersion(old, change.Message) {
				breaks = append(breaks, old.Path()+": "+change.Message)
			}
		}
		breaks = append(breaks, movedTypes(old, current[i])...)
	}
	slices.Sort(breaks)
	return breaks
}

// isNewVersion reports whether a change is that of the value of result.Version, the one constant that is meant to change.
func isNewVersion(pkg *types.Package, change string) bool {
	return pkg.Path() == module+"/result" && strings.HasPrefix(change, "Version: value changed")
}

// aliasesIn maps the full name of each type that the packages alias to the name of its alias.
func aliasesIn(pkgs []*types.Package) map[string]string {
	aliases := map[string]string{}
	for _, pkg := range pkgs {
		for _, name := range pkg.Scope().Names() {
			if t, ok := pkg.Scope().Lookup(name).(*types.TypeName); ok && t.IsAlias() && t.Exported() {
				aliases[types.Unalias(t.Type()).String()] = name
			}
		}
	}
	return aliases
}

var (
	typeChange = regexp.MustCompile(`: changed from (.*) to (.*)$`)
	qualified  = regexp.MustCompile(`[\w./]+\.(\w+)`)
)

// onlyMoved reports whether a change is no more than the move of a type that left an alias. Programs still compile
// then, but apidiff does not follow an alias into another package.
func onlyMoved(change string, aliases map[string]string) bool {
	m := typeChange.FindStringSubmatch(change)
	if m == nil {
		return false
	}
	short := func(t string) string {
		return qualified.ReplaceAllStringFunc(t, func(name string) string {
			return cmp.Or(aliases[name], qualified.ReplaceAllString(name, "$1"))
		})
	}
	return short(m[1]) == short(m[2])
}

// movedTypes checks that a type which has become an alias keeps its fields and methods.
func movedTypes(old, current *types.Package) (breaks []string) {
	for _, name := range old.Scope().Names() {
		was, ok := old.Scope().Lookup(name).(*types.TypeName)
		is, _ := current.Scope().Lookup(name).(*types.TypeName)
		if !ok || !was.Exported() || is == nil || !is.IsAlias() {
			continue
		}
		for _, member := range members(was.Type()) {
			found, _, _ := types.LookupFieldOrMethod(is.Type(), true, nil, member.Name())
			if member.Exported() && (found == nil || spelling(found.Type()) != spelling(member.Type())) {
				breaks = append(breaks, fmt.Sprintf("%s: %s.%s: removed or changed", old.Path(), name, member.Name()))
			}
		}
	}
	return breaks
}

// members returns the fields and methods of a type.
func members(t types.Type) (all []types.Object) {
	if s, ok := t.Underlying().(*types.Struct); ok {
		for field := range s.Fields() {
			all = append(all, field)
		}
	}
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		all = append(all, method.Obj())
	}
	return all
}

// spelling writes a type without the names of packages and parameters.
func spelling(t types.Type) string {
	sig, ok := t.(*types.Signature)
	if !ok {
		return types.TypeString(t, func(*types.Package) string { return "" })
	}
	var parts []string
	for _, tuple := range []*types.Tuple{sig.Params(), sig.Results()} {
		for v := range tuple.Variables() {
			parts = append(parts, spelling(v.Type()))
		}
		parts = append(parts, ";")
	}
	return strings.Join(parts, " ")
}
