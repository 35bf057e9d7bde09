//go:build !js

package play

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStaticSiteReplacesOnlyItsOwnFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	site := map[string][]byte{"index.html": []byte("page"), engineFile: []byte("engine")}
	write := func(path string) { require.NoError(t, os.WriteFile(path, []byte("mine"), 0o600)) }

	write(engineFile)
	require.ErrorContains(t, checkFolder(".", nil), "contains other files", "another program has an engine.wasm too")

	require.NoError(t, writeFolder("site", site))
	write(filepath.Join("site", "about.html"))
	site["index.html"] = []byte("newer page")
	require.NoError(t, writeFolder("site", site))
	require.NoError(t, checkFolder("site", nil))

	site["about.html"] = []byte("a new file of the site")
	require.ErrorContains(t, writeFolder("site", site), "about.html is not as mqsim wrote it")
	write(filepath.Join("site", "index.html"))
	require.ErrorContains(t, checkFolder("site", nil), "index.html is not as mqsim wrote it")
}
