package translations

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

var (
	root      = repo.Path(".")
	catalogue = repo.Path("internal/base/i18n/zh")
)

// TestCatalogue fails on a missing, unused or mismatched translation in any package.
func TestCatalogue(t *testing.T) {
	sources, err := Go(root, "./...")
	require.NoError(t, err)
	sources["report-page-js.po"], err = JavaScript(repo.Path("report/page"))
	require.NoError(t, err)
	c, err := Read(catalogue)
	require.NoError(t, err)
	for name := range c {
		if _, ok := sources[name]; !ok {
			sources[name] = nil // the package is gone
		}
	}
	if testflag.Update() {
		require.NoError(t, c.Write(catalogue, sources))
		c, err = Read(catalogue)
		require.NoError(t, err)
	}
	if problems := c.Problems(sources); len(problems) > 0 {
		t.Fatalf("run with -update, then translate the entries in internal/base/i18n/zh/*.po, or write %q above them:\n%s",
			untranslated, strings.Join(problems, "\n"))
	}
}

func TestProblems(t *testing.T) {
	c := Catalogue{
		"a.po": {"%s has %d": "%[2]d 个属于 %[1]s", "%d left": "剩 %s", "old": "旧", "up": "上", "%d%% of it": "%d%%"},
		"b.po": {"up": "在线"},
	}
	got := c.Problems(map[string][]Message{"a.po": {
		{ID: "%s has %d", Args: 2}, {ID: "%s has %d", Args: 1}, {ID: "%d left", Args: -1}, {ID: "new"}, {ID: "up"},
		{ID: "%d%% of it", Plural: "all of them", Args: 1},
	}})
	require.Equal(t, []string{
		`-: "%d left" has other verbs than its translation "剩 %s"`,
		`-: "%d%% of it" has other verbs than its plural`,
		`-: "%s has %d" uses 2 arguments and is given 1`,
		`-: "new" has no translation in a.po`,
		`-: "up" is "上" here and "在线" in b.po`,
		`a.po: "old" is unused`,
	}, got)
}

func TestUntranslatedEntriesPassUntilARelease(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "a.po")
	save := func(mark, translation string) string {
		text := header + mark + "\nmsgid \"%d left\"\nmsgstr \"" + translation + "\"\n"
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		return text
	}
	sources := map[string][]Message{"a.po": {{ID: "%d left", Args: 1}}}

	text := save("\n"+untranslated, "")
	c, err := Read(dir)
	require.NoError(t, err)
	require.Empty(t, c.Problems(sources))
	require.NoError(t, c.Write(dir, sources))
	written, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, text, string(written), "an update keeps the mark")

	save("\n"+untranslated, "剩 %d")
	_, err = Read(dir)
	require.ErrorContains(t, err, "remove the line")

	if _, err := exec.LookPath("make"); err != nil {
		t.Skip("the release check needs make")
	}
	out, err := exec.Command("make", "-C", root, "translated", "CATALOGUE="+dir).CombinedOutput()
	require.Error(t, err)
	require.Contains(t, string(out), "%d left")
	save("", "剩 %d")
	out, err = exec.Command("make", "-C", root, "translated", "CATALOGUE="+dir).CombinedOutput()
	require.NoError(t, err, string(out))
}
