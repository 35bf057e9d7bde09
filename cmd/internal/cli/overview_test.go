package cli

import (
	"os"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/chinese"
	"github.com/mqsim/mqsim/scenarios"
)

// screen is what a terminal of 80 columns shows for a command; width 0 is a pipe.
func screen(t *testing.T, width int, locale string, args ...string) string {
	t.Helper()
	env := func(name string) string { return map[string]string{"LANG": locale, "NO_COLOR": "1"}[name] }
	var out, errs strings.Builder
	require.Equal(t, codeOK, run(realEngine{}, args, streams{out: &out, err: &errs, outWidth: width, env: env}), errs.String())
	return out.String()
}

// mqsim alone shows one screen on a terminal, in the language of the person. A pipe gets English.
func TestFirstScreen(t *testing.T) {
	for _, locale := range []string{"en_US.UTF-8", "zh_CN.UTF-8"} {
		first := screen(t, 80, locale)
		require.Less(t, strings.Count(first, "\n"), 24)
		for line := range strings.Lines(first) {
			require.LessOrEqual(t, utf8.RuneCountInString(line), 81, line)
		}
	}
	require.Contains(t, screen(t, 80, "zh_CN.UTF-8"), "按主题")
	require.Contains(t, screen(t, 80, "zh_CN.UTF-8", "explain", "K05"), "controller 从 ISR 中选出新 leader")
	require.Contains(t, screen(t, 80, "zh_CN.UTF-8", "explain", "K05", "--lang", "en"), "The controller elects")
	require.Contains(t, screen(t, 0, "zh_CN.UTF-8", "explain", "K05"), "The controller elects")
	for _, list := range [][]suggestion{byTopic, byBroker} {
		for _, w := range list {
			for name := range strings.FieldsSeq(w.scenarios) {
				_, _, ok := scenarios.Find(name)
				require.True(t, ok, name)
			}
		}
	}
	t.Chdir(t.TempDir())
	screen(t, 80, "zh_CN.UTF-8", "new", "my.yaml")
	text, err := os.ReadFile("my.yaml")
	require.NoError(t, err)
	english, _ := scenarios.Starter("my", "en")
	require.Equal(t, english, string(text), "files are English")
}

func TestListHasOneLineForEachScenario(t *testing.T) {
	list := screen(t, 0, "zh_CN.UTF-8", "list")
	require.Regexp(t, "^The brokers compared.*\n  comparison .*\n\nBasics", list)
	require.Equal(t, len(scenarios.Library()), strings.Count(list, "\n  "))
	for _, e := range scenarios.Library() {
		require.Contains(t, list, "\n  "+e.Name+" ")
	}
}

func TestHelpGroupsCommandsByTask(t *testing.T) {
	help := screen(t, 0, "en_US.UTF-8", "--help")
	require.Regexp(t, `(?s)Learn:\n  play .*Test your cluster:\n  audit `, help)
	require.Regexp(t, `Other commands:\n  completion .*\n  help .*\n  version .*\n\n`, help, "a new command needs its place in tasks")
	require.Contains(t, screen(t, 0, "en_US.UTF-8", "completion", "--help"), "Available Commands:\n  bash ")
}

// Every command and every flag is explained in Chinese, too.
func TestHelpInChinese(t *testing.T) {
	a := &app{engine: realEngine{}, streams: streams{out: &strings.Builder{}, err: &strings.Builder{}, env: func(string) string { return "" }}}
	a.lang.value = "zh"
	root := newRoot(a)
	for _, c := range append(root.Commands(), root) {
		assert.True(t, translated(c.Short) && (c.Long == "" || translated(c.Long)), c.Name())
		c.LocalFlags().VisitAll(func(f *pflag.Flag) { assert.True(t, translated(f.Usage), "%s --%s", c.Name(), f.Name) })
	}
	require.Contains(t, screen(t, 80, "zh_CN.UTF-8", "run", "--help"), "选项：")
	require.Contains(t, screen(t, 0, "en_US.UTF-8", "run", "--help", "--lang", "zh"), "不显示进度和警告")
	require.Contains(t, screen(t, 0, "zh_CN.UTF-8", "run", "--help"), "show neither progress nor warnings")
}

func translated(text string) bool {
	return chinese.Pending(text) || strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}
