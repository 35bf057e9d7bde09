package report

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
)

// controls are the labels of the page that explain themselves.
var controls = []string{"Theme", "Play", "Deterministic", "NoResults", "Filter", "EverySystem", "EveryHost"}

// Explain knows every heading and label that a report prints, in both languages.
func TestEveryWordIsExplained(t *testing.T) {
	var words []i18n.Msg
	for key, msg := range pageLabels {
		if !slices.Contains(controls, key) {
			words = append(words, msg)
		}
	}
	source, err := parser.ParseFile(token.NewFileSet(), "vocabulary.go", nil, 0)
	require.NoError(t, err)
	ast.Inspect(source, func(n ast.Node) bool {
		if spec, ok := n.(*ast.ValueSpec); ok && strings.HasPrefix(spec.Names[0].Name, "label") {
			text, err := strconv.Unquote(spec.Values[0].(*ast.BasicLit).Value)
			require.NoError(t, err)
			words = append(words, i18n.Msg(text))
		}
		return true
	})
	require.Greater(t, len(words), 90)
	for _, word := range words {
		for _, lang := range []string{"en", "zh"} {
			text, ok := Explain(word.In(lang), lang)
			require.True(t, ok, "%q", word.In(lang))
			require.NotEmpty(t, text)
		}
	}
	for _, word := range []string{"down", "Weak acks", "availability", "new leader", "failed sends", "可用率", "发送失败", "ack latency"} {
		_, ok := Explain(word, "en")
		require.True(t, ok, word)
	}
	_, ok := Explain("no such word", "en")
	require.False(t, ok)
}
