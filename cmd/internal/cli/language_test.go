package cli

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Errors follow whoever reads them: a terminal's locale, or --lang, also where it stands behind the mistake.
func TestErrorsInChinese(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("x.yaml", []byte("bogus: there is no fault here\n"), 0o600))
	complaint := func(terminal bool, args ...string) string {
		var err strings.Builder
		env := map[string]string{"LANG": "zh_CN.UTF-8"}
		require.Equal(t, codeUsage, run(realEngine{}, args, streams{out: &strings.Builder{}, err: &err, errTerminal: terminal, env: func(k string) string { return env[k] }}))
		return err.String()
	}
	require.Equal(t, "mqsim: 未知选项：--sead（是否想写 --seed？）\n运行 'mqsim run --help' 查看可用选项\n", complaint(true, "run", "--sead", "3"))
	require.Equal(t, "mqsim: unknown flag: --sead (did you mean --seed?)\nrun 'mqsim run --help' to list the flags\n", complaint(false, "run", "--sead", "3"))
	require.Contains(t, complaint(false, "run", "--sead", "--lang", "zh"), "未知选项")
	require.Contains(t, complaint(true, "run", "nosuch", "--lang=en"), "no built-in scenario")
	wrong := complaint(true, "validate", "x.yaml")
	require.Contains(t, wrong, "未知的键")
	require.Contains(t, wrong, "| bogus: there is no fault here\n", "lines of a file stay as they are")
}
