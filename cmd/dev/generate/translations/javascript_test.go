package translations

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJavaScript(t *testing.T) {
	dir := t.TempDir()
	code := "tell(say(on ? msg('it\\'s on') : other, 'no message'));\r\nsay(\r\n  'at %s', t);\r\n" +
		"plural(Math.max(a, b), '%s cat', '%s cats', a); essay('no message');\r\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a.js"), []byte(code), 0o600))
	found, err := JavaScript(dir)
	require.NoError(t, err)
	var got [][]any
	for _, m := range found {
		got = append(got, []any{m.At.Line, m.ID, m.Plural})
	}
	require.Equal(t, [][]any{{1, "it's on", ""}, {2, "at %s", ""}, {4, "%s cat", "%s cats"}}, got)
}
