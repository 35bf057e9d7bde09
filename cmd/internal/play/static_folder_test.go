//go:build !js

package play

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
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

func TestStaticSiteLeavesNoCopyOfAnEarlierEngine(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, writeFolder(".", map[string][]byte{engineFile: []byte("old"), engineFile + ".br": []byte("old, compressed")}))
	require.NoError(t, os.WriteFile("CNAME", []byte("mine"), 0o600))

	require.NoError(t, writeFolder(".", map[string][]byte{engineFile: []byte("new")}))
	left, err := filepath.Glob("*")
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"CNAME", engineFile, checksumFile}, left)
}

func TestCompressedEnginesOpenInABrowser(t *testing.T) {
	const browserWindow = 8 << 20
	code := bytes.Repeat([]byte("engine"), browserWindow/5) // larger than that window
	withZstd, withGzip, err := compress(code)
	require.NoError(t, err)

	fromZstd, err := zstd.NewReader(bytes.NewReader(withZstd), zstd.WithDecoderMaxWindow(browserWindow))
	require.NoError(t, err)
	defer fromZstd.Close()
	fromGzip, err := gzip.NewReader(bytes.NewReader(withGzip))
	require.NoError(t, err)

	for _, r := range []io.Reader{fromZstd, fromGzip} {
		got, err := io.ReadAll(r)
		require.NoError(t, err)
		require.True(t, bytes.Equal(code, got))
	}
}

// The release wrote the list of checksums for two stand-ins of a site's files, which take minutes to build.
func TestSiteOfAnEarlierReleaseIsRecognised(t *testing.T) {
	require.NoError(t, checkFolder(repo.Path("cmd/internal/stored/testdata/01bed2a0d/site"), []string{"index.html"}))
}
