package shell

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWord(t *testing.T) {
	bash, err := exec.LookPath("bash")
	if err != nil {
		t.Skip("no bash")
	}
	for _, text := range []string{"plain-1.yaml", "", "a b", "it's", `"x"`, `a\b`, "$HOME `id` !!", "*.x=[1, 2]", "~/x", "主节点.yaml", "=ls", "#x", "a\nb'c\\d", "\x1b[31mred", "a;b&c|d>e<f(g){h}"} {
		out, err := exec.Command(bash, "-c", "printf %s "+Word(text)).Output()
		require.NoError(t, err, text)
		require.Equal(t, text, string(out), Word(text))
		require.NotContains(t, Word(text), "\n")
	}
	require.Equal(t, "./-x.yaml", File("-x.yaml"))
}
