package zh

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Go recompiles a package if the compiled form of one of its imports has changed.
func TestAnEditedTranslationRecompilesNothingAboveI18n(t *testing.T) {
	dir := t.TempDir()
	original, err := filepath.Abs("runner.po")
	require.NoError(t, err)
	edited, overlay := filepath.Join(dir, "runner.po"), filepath.Join(dir, "overlay.json")
	require.NoError(t, os.WriteFile(edited, []byte("msgid \"up\"\nmsgstr \"在线\"\n"), 0o600))
	data, err := json.Marshal(map[string]any{"Replace": map[string]string{original: edited}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(overlay, data, 0o600))

	// A build ID changes with any input of the package's compilation.
	buildID := func(pkg string, flags ...string) string {
		args := append([]string{"list", "-export", "-f", "{{.BuildID}}"}, flags...)
		out, err := exec.Command("go", append(args, pkg)...).Output()
		require.NoError(t, err)
		return strings.TrimSpace(string(out))
	}
	const importer = "github.com/mqsim/mqsim/sim"
	require.NotEqual(t, buildID("."), buildID(".", "-overlay", overlay))
	require.Equal(t, buildID(importer), buildID(importer, "-overlay", overlay))
}
