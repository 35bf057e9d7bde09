package stored_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/result"
)

// runner.TestLibraryMatchesItsBaseline checks that runner/testdata/library-baseline.json has exactly the results of the source,
// so the file stands for this build.
func TestOtherResultsHaveAnotherVersion(t *testing.T) {
	now := readBaseline(t, "../../../runner/testdata/library-baseline.json")
	require.Equal(t, result.Version, now.Version, "renew the baseline: make baseline")
	files, err := filepath.Glob("testdata/*/library-baseline.json.gz")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		require.False(t, reusesVersion(readBaseline(t, file), now),
			"the results differ from those in %s, which has the same version: raise result.Version", file)
	}
}

func TestReusesVersion(t *testing.T) {
	const file = old + fourth + "library-baseline.json.gz"
	released, now := readBaseline(t, file), readBaseline(t, file)
	require.False(t, reusesVersion(released, now))
	now.Results = slices.Delete(now.Results, 0, 1)
	require.True(t, reusesVersion(released, now))
	now = readBaseline(t, file)
	now.Results[0].TraceHash = "0"
	require.True(t, reusesVersion(released, now))
	now.Version = "9.0.0"
	require.False(t, reusesVersion(released, now))
}

// reusesVersion reports whether now has the version of a release, but not its results.
func reusesVersion(released, now *result.File) bool {
	return now.Version == released.Version && gate.CompareExact(released, now, true).Verdict != "ok"
}

// readBaseline reads a file of results, which may be compressed with gzip.
func readBaseline(t *testing.T, path string) *result.File {
	data, err := os.ReadFile(path)
	require.NoError(t, err)
	if filepath.Ext(path) == ".gz" {
		r, err := gzip.NewReader(bytes.NewReader(data))
		require.NoError(t, err)
		data, err = io.ReadAll(r)
		require.NoError(t, err)
	}
	f, err := result.Read(path, data)
	require.NoError(t, err)
	return f
}

func TestFixturesHaveTheVersionOfTheProgram(t *testing.T) {
	for file, line := range map[string]string{
		"fixtures/pytest/pyproject.toml": "\nversion = \"%s\"\n",
		"fixtures/junit/pom.xml":         "<artifactId>mqsim-junit</artifactId>\n  <version>%s</version>",
	} {
		text, err := os.ReadFile(repo.Path(file))
		require.NoError(t, err)
		require.Contains(t, string(text), fmt.Sprintf(line, result.Version), file)
	}
}
