package yamlerror

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// scenarios/testdata/broken/yaml has the mistakes of one document, with their whole messages.
func TestExplain(t *testing.T) {
	for text, want := range map[string]string{
		"a: 1\n---\nb:\n  c: 1\n d: 2\n": "5:2: invalid YAML: the indentation",
		"a: 1\n---\nb:\n\tc: 1\n":        "4:1: invalid YAML: indent with spaces",
		"a:\n  b: [\n":                   "2:1: invalid YAML: did not find expected node content",
		"a: 1\nb: *\nc: 1\n":             "2:1: invalid YAML: did not find expected alphabetic",
		"a: 1\n密码: *hunter2\n":           "2:5: invalid YAML: no anchor",
		"a: 1\nb: {c: 1，d: [2]}\ne: 1\n": "2:9: invalid YAML: this is a full-width comma",
	} {
		_, err := parse(text)
		require.Error(t, err, text)
		mistake := Explain(text, err)
		require.Contains(t, fmt.Sprintf("%d:%d: %s", mistake.Line, mistake.Col, mistake.Text.En), want)
		require.NotContains(t, mistake.Text.En, "hunter2")
	}
}
