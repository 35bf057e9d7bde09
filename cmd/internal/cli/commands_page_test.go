package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

//go:generate go test . -run TestPageOfCommands -update

const commandsPageStart = `# Commands

<!-- Generated from the help of the commands by "make generate-quick". Do not edit. -->

This page lists every command of mqsim with its flags. 'mqsim COMMAND --help' prints the same text.
`

const languageSection = `
## Language

On a terminal with a Chinese locale, such as 'LANG=zh_CN.UTF-8', mqsim prints its help, errors and reports in Chinese. What it writes to a file or a pipe
is in English. Every command takes '--lang zh' or '--lang en', which sets the language for terminals, files and pipes alike.

Formats for programs, such as JSON, CSV and JUnit, are the same in both languages. So are the names of settings and metrics,
and the brokers' own error messages.
`

func TestPageOfCommands(t *testing.T) {
	a, root := englishCommands()
	var contents, sections strings.Builder
	listed := map[string]bool{"help": true}
	list := func(heading string, commands []*cobra.Command) {
		fmt.Fprintf(&contents, "\n%s\n\n", heading)
		for _, c := range commands {
			if !listed[c.Name()] {
				fmt.Fprintf(&contents, "- [%s](#mqsim-%[1]s): %s\n", c.Name(), markdownOfHelp(c.Short))
				sections.WriteString(commandSection(a, c))
			}
			listed[c.Name()] = true
		}
	}
	for _, task := range tasks {
		var commands []*cobra.Command
		for name := range strings.FieldsSeq(task.commands) {
			c, _, err := root.Find([]string{name})
			require.NoError(t, err)
			commands = append(commands, c)
		}
		list(string(task.heading), commands)
	}
	list("Other commands:", root.Commands())

	_, exitCodes, found := strings.Cut(root.Long, "Exit codes:\n")
	require.True(t, found)
	page := strings.ReplaceAll(commandsPageStart, "'", "`") + contents.String() +
		"\n## Exit codes\n\nThese hold for every command, unless its section says more.\n\n" + fenced("text", exitCodes) +
		quotedCode.ReplaceAllString(languageSection, "$1`$2`") + sections.String()

	path := repo.Path("docs/reference/commands.md")
	if testflag.Update() {
		require.NoError(t, os.WriteFile(path, []byte(page), 0o644))
	}
	require.Equal(t, page, read(path), "run make generate-quick")
}

func commandSection(a *app, c *cobra.Command) string {
	description := c.Long
	if description == "" {
		description = strings.ToUpper(c.Short[:1]) + c.Short[1:] + "."
	}

	usage := c.UseLine()
	if c.HasSubCommands() {
		var names []string
		for _, sub := range c.Commands() {
			names = append(names, sub.Name())
		}
		usage = c.CommandPath() + " " + strings.Join(names, " | ")
	}

	section := fmt.Sprintf("\n## %s\n\n%s\n", c.CommandPath(), layout.Code(usage))
	for paragraph := range strings.SplitSeq(description, "\n\n") {
		if strings.HasPrefix(paragraph, " ") {
			section += "\n" + fenced("text", paragraph)
		} else {
			section += "\n" + strings.Join(layout.Wrap(markdownOfHelp(strings.ReplaceAll(paragraph, "\n", " ")), 160), "\n") + "\n"
		}
	}
	if c.Example != "" {
		section += "\n" + fenced("sh", c.Example)
	}

	for _, group := range groupFlags(c) {
		rows := ""
		for _, f := range group.flags {
			if f.Name != "help" && f.Name != "lang" {
				spelling, text := a.describeFlag(f)
				rows += fmt.Sprintf("| %s | %s |\n", layout.Code(spelling), markdownOfHelp(text))
			}
		}
		if rows != "" {
			section += fmt.Sprintf("\n| %s | Meaning |\n|---|---|\n%s", strings.TrimSuffix(string(group.heading), ":"), rows)
		}
	}
	return section
}

func fenced(kind, indented string) string {
	return "```" + kind + strings.ReplaceAll("\n"+indented, "\n  ", "\n") + "\n```\n"
}

var (
	quotedCode = regexp.MustCompile(`(^|\s)'([^']+)'`)
	// codeInHelp matches a quoted command, or a flag.
	codeInHelp = regexp.MustCompile(`\B'[^']+'\B|\B--[a-z][a-z-]*`)
)

func markdownOfHelp(text string) (markdown string) {
	code := append(codeInHelp.FindAllString(text, -1), "")
	for i, prose := range codeInHelp.Split(text, -1) {
		markdown += layout.Escape(prose)
		if code[i] != "" {
			markdown += layout.Code(strings.Trim(code[i], "'"))
		}
	}
	return markdown
}

var (
	// anyFencedBlock also matches a block within a list.
	anyFencedBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")
	// shownCall matches mqsim where a shell or a CI job runs a program, up to the end of that command.
	shownCall      = regexp.MustCompile(`(?m)(?:^|[|;&(]|run:|Reproduce:|\$ )[ -]*(?:\w+=\S+ +)*(?:go run )?(?:\S*/)?mqsim +([^|;&#\n]*)`)
	quotedArgument = regexp.MustCompile(`'[^'\n]*'|"[^"\n]*"`)
	shownFlag      = regexp.MustCompile(`^\[?(--?[a-zA-Z][\w-]*)`)
	commandName    = regexp.MustCompile(`^[a-z][a-z-]*$`)
)

// unknownWords returns the commands and flags in the code blocks of a page that mqsim does not have, and how many calls it has read.
func unknownWords(root *cobra.Command, page string) (unknown []string, calls int) {
	for _, block := range anyFencedBlock.FindAllStringSubmatch(page, -1) {
		code := quotedArgument.ReplaceAllString(strings.ReplaceAll(block[2], "\\\n", " "), "ARGUMENT")
		for _, call := range shownCall.FindAllStringSubmatch(code, -1) {
			words := strings.Fields(call[1])
			if end := slices.Index(words, "--"); end >= 0 {
				words = words[:end]
			}

			c, _, _ := root.Find(words) // root, if they name no command
			if c == root && len(words) > 0 && !shownFlag.MatchString(words[0]) {
				isOutput := block[1] == "text" // a sentence of a report can begin with "mqsim"
				if commandName.MatchString(words[0]) && !isOutput {
					unknown = append(unknown, "mqsim "+words[0])
				}
				continue
			}

			calls++
			unknown = append(unknown, unknownFlags(c, words)...)
		}
	}
	return unknown, calls
}

func unknownFlags(c *cobra.Command, words []string) (unknown []string) {
	known := map[string]bool{}
	for _, group := range groupFlags(c) {
		for _, f := range group.flags {
			known["--"+f.Name], known["-"+f.Shorthand] = true, true
		}
	}

	for _, word := range words {
		if flag := shownFlag.FindStringSubmatch(word); flag != nil && !known[flag[1]] {
			unknown = append(unknown, c.CommandPath()+" "+flag[1])
		}
	}
	return unknown
}

func TestShownCommandsAndFlagsExist(t *testing.T) {
	_, root := englishCommands()
	total := 0
	for _, pattern := range []string{"README*.md", "docs/*.md", "docs/*/*.md"} {
		pages, err := filepath.Glob(repo.Path(pattern))
		require.NoError(t, err)
		for _, page := range pages {
			unknown, calls := unknownWords(root, read(page))
			assert.Empty(t, unknown, page)
			total += calls
		}
	}
	require.Greater(t, total, 100)
}

func TestUnknownWordsAreFound(t *testing.T) {
	_, root := englishCommands()
	unknown, _ := unknownWords(root, fenced("sh", `mqsim rnu x
mqsim run NAME [--seed N] --sead=3 -f json | jq --raw-output . # --comment
cat x | ./mqsim compare --against "$BASE --quoted" \
    --fail-on loss && go run ./cmd/mqsim list -z
mqsim serve --kafka 3 -- pytest --verbose-of-pytest
mqsim COMMAND --help`)+fenced("text", "mqsim has no answer\nReproduce: mqsim run x --gone")+fenced("yaml", "- run: mqsim audit . --node 3"))
	require.Equal(t, []string{"mqsim rnu", "mqsim run --sead", "mqsim compare --fail-on", "mqsim list -z", "mqsim run --gone", "mqsim audit --node"}, unknown)
}
