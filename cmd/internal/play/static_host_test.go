package play

import (
	"flag"
	"mime"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/runner"
)

var keptSite = flag.String("site", "", "keep the static site's engine and stored runs in this folder, and reuse them if they are there")

// servedAndStatic runs a browser test twice, each time as a new learner: with the server of mqsim play, and on the static site.
// The address is what follows the page's own, such as "#course". The static half runs only with -exhaustive or -site.
func servedAndStatic(t *testing.T, address string, test func(*tab)) {
	t.Run("served", func(t *testing.T) {
		server := serve(t)
		b := browser(t, server.URL()+address)
		b.server = server
		test(b)
	})
	t.Run("static", func(t *testing.T) {
		test(browser(t, host(t, staticSite(t))+address))
	})
}

// builtSite holds the files of the static site, once a test has needed them.
var builtSite map[string][]byte

// staticSite returns the files of the static site, which all tests share. It skips the test without -exhaustive or -site, because it
// compiles the engine for the browser.
func staticSite(t *testing.T) map[string][]byte {
	if *keptSite == "" {
		testflag.Campaign(t)
	}
	if builtSite != nil {
		return builtSite
	}

	dir := *keptSite
	if dir == "" {
		dir = t.TempDir()
	}
	if _, err := os.Stat(filepath.Join(dir, checksumFile)); err != nil {
		storedSeeds = 0
		defer func() { storedSeeds = runner.AffordableSeeds }()
		require.NoError(t, Build(t.Context(), dir, func(text result.Text) { t.Log(text.En) }))
		require.NoError(t, checkFolder(dir, nil), "a build can be repeated")
	}

	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	files := map[string][]byte{}
	for _, entry := range entries {
		files[entry.Name()], err = os.ReadFile(filepath.Join(dir, entry.Name()))
		require.NoError(t, err)
	}
	require.NoError(t, pageInto(files)) // a kept site may have an older page
	builtSite = files
	return files
}

// host serves the files of a site from a subfolder, and returns the address of its page.
func host(t *testing.T, files map[string][]byte) string { return hostWith(t, sendFiles(files)) }

// hostWith is like host, with a handler whose paths are the names of the files.
func hostWith(t *testing.T, handler http.HandlerFunc) string {
	const folder = "/tools/mqsim/"
	server := httptest.NewServer(http.StripPrefix(folder, handler))
	t.Cleanup(server.Close)
	return server.URL + folder
}

// sendFiles sends the engine from a precompressed file, as the manual asks of a web server.
func sendFiles(files map[string][]byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		name := r.URL.Path
		if name == "" {
			name = "index.html"
		}
		content, found := files[name]
		if !found {
			http.NotFound(w, r)
			return
		}
		if small, found := files[name+".zst"]; found && strings.Contains(r.Header.Get("Accept-Encoding"), "zstd") {
			w.Header().Set("Content-Encoding", "zstd")
			content = small
		}
		w.Header().Set("Content-Type", mime.TypeByExtension(path.Ext(name)))
		_, _ = w.Write(content) // the browser may have left
	}
}
