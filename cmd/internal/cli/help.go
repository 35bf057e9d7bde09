package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
)

const rootExamples = `  mqsim run comparison
  mqsim run production-crash
  mqsim play
  mqsim learn
  mqsim explain "can acks=all lose data?"
  mqsim audit server.properties --nodes 3
  mqsim serve --kafka 3 --chaos -- pytest`

// tasks groups the commands for the help. Each group is in the order in which a user needs them.
var tasks = []struct {
	heading  i18n.Msg
	commands string
}{
	{"Learn:", "play learn explain list show bench"},
	{"Run scenarios:", "run trace inspect new validate schema sweep merge"},
	{"Test your cluster:", "audit import capacity verify"},
	{"Test your application:", "serve fault replay"},
	{"Check in CI:", "compare report"},
}

// helpWidth is the most columns that a line of help takes.
const helpWidth = 80

// translateHelp replaces the English text that cobra adds to the help of root and its subcommands.
func (a *app) translateHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range append(root.Commands(), root) {
		c.InitDefaultHelpFlag()
		c.Flags().Lookup("help").Usage = a.say("help for %s", c.Name())
		switch c.Name() {
		case "help":
			c.Short, c.Long = a.say("show help for a command"), ""
		case "completion":
			c.Short, c.Long = a.say("generate a shell completion script"), ""
		}
	}
	root.SetUsageFunc(func(c *cobra.Command) error {
		_, err := fmt.Fprint(c.OutOrStderr(), a.usageOf(c))
		return err
	})
}

// usageOf returns the part of a command's help that follows its description, in cobra's layout.
func (a *app) usageOf(c *cobra.Command) string {
	var sections []string
	section := func(heading i18n.Msg, body string) {
		if body != "" {
			sections = append(sections, a.say(heading)+"\n"+strings.TrimRight(body, "\n"))
		}
	}
	use, commands := a.helpRow("", 0, c.UseLine()), a.commandSections(c)
	if len(commands) > 0 {
		use += "\n  " + c.CommandPath() + " [command]"
	}
	section("Usage:", use)
	section("Examples:", c.Example)
	sections = append(sections, commands...)
	for _, group := range groupFlags(c) {
		section(group.heading, a.flagRows(group.flags))
	}
	if len(commands) > 0 {
		sections = append(sections, a.say("Use \"%s [command] --help\" for more information about a command.", c.CommandPath()))
	}
	return strings.Join(sections, "\n\n") + "\n"
}

// commandSections lists the subcommands of c by task, and then those that belong to no task.
func (a *app) commandSections(c *cobra.Command) (sections []string) {
	line := func(sub *cobra.Command) string { return "\n" + a.helpRow(sub.Name(), sub.NamePadding()+2, sub.Short) }
	rest := slices.DeleteFunc(slices.Clone(c.Commands()), func(sub *cobra.Command) bool { return sub.Hidden })
	last := a.say("Available Commands:")
	for _, task := range tasks {
		lines := ""
		for name := range strings.FieldsSeq(task.commands) {
			if i := slices.IndexFunc(rest, func(sub *cobra.Command) bool { return sub.Name() == name }); i >= 0 {
				lines += line(rest[i])
				rest = slices.Delete(rest, i, i+1)
			}
		}
		if lines != "" {
			sections = append(sections, a.say(task.heading)+lines)
			last = a.say("Other commands:")
		}
	}
	if len(rest) == 0 {
		return sections
	}
	for _, sub := range rest {
		last += line(sub)
	}
	return append(sections, last)
}

// helpRow returns a name in a column of some width, and its description wrapped beside it. A longer name gets a line of its own.
func (a *app) helpRow(name string, width int, description string) string {
	newLine := "\n  " + strings.Repeat(" ", width)
	start := "  " + layout.Pad(name, width, false)
	if name != "" && len(name)+2 > width {
		start = "  " + name + newLine
	}
	return start + strings.Join(layout.Wrap(description, a.columns(helpWidth)-width-2), newLine)
}
