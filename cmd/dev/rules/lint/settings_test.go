package lint

import (
	"fmt"
	"go/ast"
	"go/constant"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rocketmq"
)

// TestSettings: the tags of what models.Resolved.Fill fills name settings of the section that it is filled from, and quirks of the
// model; each setting that has an effect is read; and none of the table is also listed as idle.
func TestSettings(t *testing.T) {
	for _, m := range []models.Model{kafka.Model{}, rocketmq.Model{}, rabbitmq.Model{}} {
		t.Run(m.Name(), func(t *testing.T) {
			u := &uses{table: m.Table(), named: map[string]bool{}, tagged: map[string]bool{}, filled: map[string]bool{}}
			for _, folder := range append(folders(t, repo.Path("models/"+m.Name())), repo.Path("scenarios"), repo.Path("models")) {
				u.look(t, folder)
			}
			for name := range u.tagged {
				if !u.filled[name] {
					u.say("%s has tags, and nobody fills it", name)
				}
			}
			for _, s := range append(u.table.Topology, u.table.Settings...) {
				if s.Effect && !u.reads(&s) {
					u.say("nobody reads %s", s.Key())
				}
				if slices.Contains(u.table.Idle.Words(s.Section), s.Name) {
					u.say("%s is in the table, so remove it from profile/idle.go", s.Key())
				}
			}
			require.Empty(t, u.problems, strings.Join(u.problems, "\n"))
		})
	}
}

// uses is what code does with a model's table.
type uses struct {
	table    *models.Table
	named    map[string]bool // by a tag, or as an argument of a call
	tagged   map[string]bool // structs with tags
	filled   map[string]bool // structs that are given to Fill
	problems []string
}

func (u *uses) say(format string, args ...any) {
	u.problems = append(u.problems, fmt.Sprintf(format, args...))
}

// reads says whether the code has the name of a setting. Of a topic's setting and the broker's default, or of a queue's argument and
// the key of policies, one is enough: the other is read with it.
func (u *uses) reads(s *models.Setting) bool {
	if _, other, ok := strings.Cut(s.Fallback, "/"); u.named[s.Name] || (ok && u.named[other]) {
		return true
	}
	for i := range u.table.Settings {
		if x := &u.table.Settings[i]; x.Fallback == s.Section.String()+"/"+s.Name && u.named[x.Name] {
			return true
		}
	}
	return false
}

func (u *uses) look(t *testing.T, folder string) {
	fset := token.NewFileSet()
	names, err := filepath.Glob(filepath.Join(folder, "*.go"))
	require.NoError(t, err)
	var files []*ast.File
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			f, err := parser.ParseFile(fset, name, nil, 0)
			require.NoError(t, err)
			files = append(files, f)
		}
	}
	if len(files) == 0 {
		return
	}
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{}}
	conf := types.Config{Importer: importer.ForCompiler(fset, "gc", exportData), Error: func(error) {}}
	path := module + filepath.ToSlash(strings.TrimPrefix(folder, repo.Path(".")))
	conf.Check(path, fset, files, info) //nolint:errcheck // files of other systems declare things again
	for _, o := range info.Defs {
		if _, ok := o.(*types.TypeName); ok && hasTags(o.Type()) {
			u.tagged[types.Unalias(o.Type()).String()] = true
		}
	}
	for _, f := range files {
		ast.Inspect(f, func(n ast.Node) bool {
			call, ok := n.(*ast.CallExpr)
			if !ok {
				return true
			}
			for _, a := range call.Args {
				if v := info.Types[a].Value; v != nil && v.Kind() == constant.String {
					u.named[constant.StringVal(v)] = true
				}
			}
			if f, ok := call.Fun.(*ast.SelectorExpr); ok {
				if m := info.Selections[f]; m != nil && m.Obj().Name() == "Fill" && strings.HasSuffix(m.Recv().String(), "models.Resolved") {
					u.fill(fset.Position(call.Pos()), info.Types[call.Args[0]].Value, info.Types[call.Args[1]].Type)
				}
			}
			return true
		})
	}
}

// fill checks the tags of a struct that is filled from a section. Where that is a parameter, a producer or a consumer fills what both
// have: the settings of their connections.
func (u *uses) fill(at token.Position, section constant.Value, to types.Type) {
	sections := []models.Section{models.ProducerSection, models.ConsumerSection}
	if section != nil {
		n, _ := constant.Int64Val(section)
		sections = []models.Section{models.Section(n)}
	}
	to = types.Unalias(to.(*types.Pointer).Elem())
	u.filled[to.String()] = true
	fields := to.Underlying().(*types.Struct)
	for i := range fields.NumFields() {
		tag := reflect.StructTag(fields.Tag(i))
		if name := tag.Get("setting"); name != "" {
			u.named[name] = true
			for _, s := range sections {
				if u.table.Find(s, name) == nil {
					u.say("%s: %s of %s: %s has no such setting: %s", at, fields.Field(i).Name(), to, s, name)
				}
			}
		}
		if name := tag.Get("quirk"); name != "" && u.table.FindQuirk(name) == nil {
			u.say("%s: %s of %s: no such quirk: %s", at, fields.Field(i).Name(), to, name)
		}
	}
}

func hasTags(t types.Type) bool {
	s, ok := t.Underlying().(*types.Struct)
	for i := 0; ok && i < s.NumFields(); i++ {
		for _, key := range []string{"setting", "quirk", "since", "until"} {
			if reflect.StructTag(s.Tag(i)).Get(key) != "" {
				return true
			}
		}
	}
	return false
}
