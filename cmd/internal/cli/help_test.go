package cli

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
)

// englishCommands returns the tree of commands as a pipe sees it.
func englishCommands() (*app, *cobra.Command) {
	a := &app{engine: realEngine{}, streams: streams{env: func(string) string { return "" }}}
	a.lang.value = "en"
	return a, newRoot(a)
}

func TestLongListsOfFlagsAreGrouped(t *testing.T) {
	const longestPlainList = 12
	_, root := englishCommands()
	for name := range flagPurposes {
		_, _, err := root.Find([]string{name})
		require.NoError(t, err)
	}

	for _, c := range root.Commands() {
		groups := groupFlags(c)
		var names []string // of the last group
		seen := map[string]bool{}
		for _, group := range groups {
			names = nil
			for _, f := range group.flags {
				require.NotNil(t, f, "%q of %s has a flag that does not exist", group.heading, c.Name())
				assert.False(t, seen[f.Name], "%s --%s is in two groups", c.Name(), f.Name)
				names, seen[f.Name] = append(names, f.Name), true
			}
		}

		if len(groups) > 1 {
			assert.Equal(t, []string{"help", "lang"}, names, "a new flag of %s needs its place in flagPurposes", c.Name())
		} else {
			assert.LessOrEqual(t, len(names), longestPlainList, "%s needs groups in flagPurposes", c.Name())
		}
	}
}

func TestHelpFitsEightyColumns(t *testing.T) {
	_, root := englishCommands()
	for _, lang := range []string{"en", "zh"} {
		for _, c := range append(root.Commands(), root) {
			args := append(strings.Fields(c.CommandPath())[1:], "--help", "--lang", lang)
			for line := range strings.SplitSeq(screen(t, 0, "", args...), "\n") {
				assert.LessOrEqual(t, layout.Columns(line), 80, "%s: %s", c.Name(), line)
			}
		}
	}
}

func TestHelpShowsHowAFlagIsWritten(t *testing.T) {
	words := func(command string) string {
		return strings.Join(strings.Fields(screen(t, 0, "", command, "--help")), " ")
	}
	assert.Regexp(t, `What to compare: --against REV compare .* --changed also .* --fail-on-loss\[=false\] exit [^-]* \(default true\) `, words("compare"))
	assert.Regexp(t, `--chaos\[=DURATION\] inject [^-]* \(without a value: 30s\) .* -j, --jobs N with --runs, [^-]* \(default 1\) `, words("serve"))
	assert.NotContains(t, words("serve"), "(default 0)")
}
