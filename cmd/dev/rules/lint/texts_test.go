package lint

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
)

// storedPairs are the fields, by folder, that stand for a _zh key which a format already has. The list must not grow:
// a new key holds an i18n.Text, which is {"en": ..., "zh": ...} in JSON.
var storedPairs = map[string][]string{
	"internal/auditrecord": {"eventJSON.Chinese"},
	"result": {
		"Biography.WhyZH", "Copy.ByZH", "Event.TextZH", "Expectation.ActualZH", "Fault.NoteZH", "Operation.AnswerZH", "Promise.WhyZH",
		"Result.FidelityZH", "Result.InvalidZH", "Result.StuckZH", "Step.DetailZH",
	},
}

// chineseHalf matches the name of a field that has the Chinese of another field.
var chineseHalf = regexp.MustCompile(`ZH$|.Zh$|^zh$|[cC]hinese$`)

func TestTextInTwoLanguagesIsOneField(t *testing.T) {
	root := repo.Path(".")
	declared := map[string][]string{}
	for _, folder := range folders(t, root) {
		dir := filepath.ToSlash(strings.TrimPrefix(folder, root+string(filepath.Separator)))
		if strings.HasPrefix(dir, ".") || strings.Contains(dir, "node_modules") {
			continue
		}
		names, err := filepath.Glob(filepath.Join(folder, "*.go"))
		require.NoError(t, err)
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
			f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
			require.NoError(t, err)
			declared[dir] = append(declared[dir], chineseFields(f)...)
			if storedPairs[dir] == nil {
				require.Empty(t, usesOfStoredPairs(f), "%s: use the methods that get and set an i18n.Text", name)
			}
		}
		slices.Sort(declared[dir])
	}
	maps.DeleteFunc(declared, func(_ string, fields []string) bool { return len(fields) == 0 })
	require.Equal(t, storedPairs, declared, "text in two languages is one field of type i18n.Text")
}

func TestPairsAreFound(t *testing.T) {
	f, err := parser.ParseFile(token.NewFileSet(), "", `package p
type Text struct{ En, Zh string }
type Fault struct {
	Note, NoteZH string
	whyZh        []string
	chinese      string
	Other        string "json:\"other_zh,omitempty\""
}
var _ = Fault{NoteZH: text.Zh}
var _ = f.StuckZH`, 0)
	require.NoError(t, err)
	require.Equal(t, []string{"Fault.NoteZH", "Fault.whyZh", "Fault.chinese", "Fault.Other"}, chineseFields(f))
	require.Equal(t, []string{"NoteZH", "NoteZH", "StuckZH"}, usesOfStoredPairs(f))
}

// chineseFields returns the fields of a file, as TYPE.FIELD, whose name or key says that they hold only the Chinese of a text.
func chineseFields(f *ast.File) (found []string) {
	var owner string
	for n := range ast.Preorder(f) {
		switch n := n.(type) {
		case *ast.TypeSpec:
			owner = n.Name.Name
		case *ast.StructType:
			for _, field := range n.Fields.List {
				hasChineseKey := field.Tag != nil && strings.Contains(field.Tag.Value, "_zh")
				for _, name := range field.Names {
					if hasChineseKey || chineseHalf.MatchString(name.Name) {
						found = append(found, owner+"."+name.Name)
					}
				}
			}
		}
	}
	return found
}

func usesOfStoredPairs(f *ast.File) (found []string) {
	for n := range ast.Preorder(f) {
		if id, ok := n.(*ast.Ident); ok && strings.HasSuffix(id.Name, "ZH") {
			found = append(found, id.Name)
		}
	}
	return found
}
