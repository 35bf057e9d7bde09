//go:build unix

package cli

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

// runWithFiles runs the program and returns its exit code and all that it prints.
func runWithFiles(args ...string) (int, string) {
	var out bytes.Buffer
	code := run(fakeEngine{}, args, streams{out: &out, err: &out, env: func(string) string { return "" }})
	return code, out.String()
}

func TestFileRootMustBeAFolder(t *testing.T) {
	t.Chdir(filetree.New(t, map[string]string{"server.properties": "broker.id=1"}))
	for _, command := range []string{"import", "audit"} {
		for _, dir := range []string{"", "missing", "server.properties"} {
			code, out := runWithFiles(command, "server.properties", "--root", dir)
			require.Equal(t, 2, code)
			require.Contains(t, out, "not a directory")
		}
	}
}

func TestFileRootHoldsOnEveryRoute(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/routes.txtar")
	require.NoError(t, err)
	files := map[string]string{}
	for _, f := range archive.Files {
		files[f.Name] = strings.TrimSuffix(string(f.Data), "\n")
	}
	top := filetree.New(t, files)
	t.Setenv("MARKER", "7654321")
	for line := range strings.Lines(string(archive.Comment)) {
		if line[0] == '#' {
			continue
		}
		words := strings.Fields(line)
		t.Run(words[1], func(t *testing.T) {
			t.Chdir(filepath.Join(top, words[1]))
			args := append([]string{"import"}, words[2:]...)
			code, out := runWithFiles(args...)
			require.Zero(t, code, out)
			require.NotRegexp(t, "7654321|not found|is missing", out)
			if words[0] == "quiet" {
				require.NotContains(t, out, " leads ")
				return
			}
			require.Equal(t, 1, strings.Count(out, " leads "+words[0]), out)

			code, out = runWithFiles(append(args, "--root", top)...)
			require.Zero(t, code, out)
			require.Equal(t, words[0] == "outside", strings.Contains(out, "7654321"), out)
			require.NotContains(t, out, "leads outside")
		})
	}
}

// A pull request can replace a file that the job names by a link.
func TestNamedLinkIsReadButNoOtherFileGetsItsText(t *testing.T) {
	top := filetree.New(t, map[string]string{
		"private": "min.insync.replicas=2\nKAFKA_LOG_RETENTION_MS=7654321\nbroker.id=1\n", "repo/.git/config": "", "repo/server.properties": "-> ../private",
		"repo/compose.yml": "services:\n  k:\n    image: apache/kafka:3.9.0\n    env_file: server.properties\n",
	})
	t.Chdir(filepath.Join(top, "repo"))
	code, out := runWithFiles("import", "server.properties", "compose.yml")
	require.Zero(t, code, out)
	require.Contains(t, out, "min.insync.replicas: 2")
	require.NotContains(t, out, "7654321")
	_, out = runWithFiles("import", "server.properties", "compose.yml", "--root", top)
	require.Contains(t, out, "7654321")
}
