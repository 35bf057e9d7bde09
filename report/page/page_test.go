package page

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestACheckoutWithCRLFGivesTheSamePage(t *testing.T) {
	names, err := fs.Glob(sources, "*")
	require.NoError(t, err)
	windows := fstest.MapFS{}
	for _, name := range names {
		windows[name] = &fstest.MapFile{Data: []byte(strings.ReplaceAll(text(name), "\n", "\r\n"))}
	}
	require.Equal(t, files(), assemble(windows))
}

func TestTranslationsReachTheServerAndTheOfflinePage(t *testing.T) {
	const entry = `"Next event":"下一个事件"`
	module, err := fs.ReadFile(Files(), "translations.js")
	require.NoError(t, err)
	require.Contains(t, string(module), entry)
	offline := Offline([]byte("{}"), "zh")
	require.True(t, strings.Contains(offline, entry))
	require.False(t, strings.Contains(offline, "\nimport "), "every module is inlined")
}
