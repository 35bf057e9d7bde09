package filetree

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Git runs git in a folder, without the user's configuration, and returns its output.
func Git(t *testing.T, dir string, args ...string) string {
	t.Helper()
	c := exec.Command("git", append([]string{"-c", "user.name=x", "-c", "user.email=x@example.com", "-c", "protocol.file.allow=always"}, args...)...)
	c.Dir, c.Env = dir, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull)
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
	return strings.TrimSpace(string(out))
}

// CommitAll commits the work tree, and returns the ID of the commit.
func CommitAll(t *testing.T, dir string) string {
	t.Helper()
	Git(t, dir, "add", "-A")
	Git(t, dir, "commit", "-q", "--allow-empty", "-m", "x")
	return Git(t, dir, "rev-parse", "HEAD")
}

// RequireGit skips the test where it cannot have a repository.
func RequireGit(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil || runtime.GOOS == "windows" {
		t.Skip("it needs git, a shell and symbolic links")
	}
}

// NewRepository returns the folder of a new repository whose only commit has some files.
func NewRepository(t *testing.T, content Files) string {
	t.Helper()
	RequireGit(t)

	dir := t.TempDir()
	Git(t, dir, "init", "-q", "-b", "main")
	content.Write(t, dir)
	CommitAll(t, dir)
	return dir
}
