package play

import (
	"encoding/json"
	"flag"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report/page"
)

var firstPlay = flag.Int("first-play", 1, "the seed of the first random play on each small cluster")

// nodeScript prepares a script of page/test, which runs the page's modules in Node.js. The function runs it with the address of an engine
// and further arguments, and returns what it has printed.
func nodeScript(t *testing.T, name string) func(t *testing.T, args ...string) string {
	node, err := exec.LookPath("node")
	if err != nil && os.Getenv("CI") != "true" {
		t.Skip("the front page's actions are tried in Node.js, which this machine lacks")
	}
	require.NoError(t, err)

	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, page.Files()))
	require.NoError(t, os.CopyFS(filepath.Join(dir, "test"), os.DirFS(repo.Path("report/page/test"))))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "package.json"), []byte(`{"type": "module"}`), 0o600))

	engine := New()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var request Request
		assert.NoError(t, json.NewDecoder(r.Body).Decode(&request))
		answer, err := engine.Play(r.Context(), &request)
		assert.NoError(t, err)
		assert.NoError(t, json.NewEncoder(w).Encode(answer))
	}))
	t.Cleanup(server.Close)

	return func(t *testing.T, args ...string) string {
		out, err := exec.CommandContext(t.Context(), node, append([]string{filepath.Join(dir, "test", name), server.URL}, args...)...).CombinedOutput()
		require.NoError(t, err, "%s", out)
		return string(out)
	}
}

// TestEveryClick runs the logic of the front page in Node.js, against this engine. page/test/clicks.js has the properties.
func TestEveryClick(t *testing.T) {
	run := nodeScript(t, "clicks.js")
	stride, plays := testflag.Size(5, 1), testflag.Size(1, 8)
	if testflag.Quick() {
		stride, plays = 23, 0
	}
	for _, s := range New().small {
		t.Run(s.Name, func(t *testing.T) {
			testflag.OneIn(t, 3)
			t.Parallel()
			run(t, s.Name, strconv.Itoa(stride), strconv.Itoa(plays), strconv.Itoa(*firstPlay))
		})
	}
}

func TestAnEditReplacesOnlyItsOwnSetting(t *testing.T) { nodeScript(t, "edits.js")(t) }
