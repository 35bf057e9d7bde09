package shell

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWordIsReadable(t *testing.T) {
	for text, want := range map[string]string{
		"kafka.brokers=3,6": "kafka.brokers=3,6", "主节点.yaml": "主节点.yaml", "": "''", "=": "'='", "=ls": "'=ls'", "*.brokers=5": "'*.brokers=5'",
		"it's": `"it's"`, "a!b": "'a!b'", "it's!": `'it'\''s!'`, "^a": "'^a'", "a\nb!": `$'a\nb!'`, "a\x00b": `$'a\ufffdb'`, "\xd6": `$'\xd6'`,
	} {
		require.Equal(t, want, Word(text))
	}
	require.Equal(t, "./-x.yaml", File("-x.yaml"))
}

func TestShellsReadAWordBack(t *testing.T) {
	printable := []string{
		"plain-1.yaml", "", "a b", "it's", `"x"`, `a\b`, "$HOME `id` !!", "it's $HOME `id` \\", "it's!", "*.x=[1, 2]", "~/x", "a=~", "a=b,c",
		"主节点.yaml", "主\u3000节点", "=ls", "#x", "^x", "done", "a;b&c|d>e<f(g){h,i}",
	}
	escaped := append([]string{"a\nb'c\\d", "\x1b[31mred", "\xd6\xf7"}, printable...) // an old sh lacks $'...'
	for name, texts := range map[string][]string{"sh": printable, "bash": escaped, "zsh": escaped} {
		t.Run(name, func(t *testing.T) {
			if _, err := exec.LookPath(name); err != nil {
				t.Skip(err)
			}
			line := "printf '%s|'"
			for _, text := range texts {
				line += " " + Word(text)
			}
			require.NotContains(t, line, "\n")
			out, err := exec.Command(name, "-c", line).Output()
			require.NoError(t, err, line)
			require.Equal(t, strings.Join(texts, "|")+"|", string(out), line)
		})
	}
}
