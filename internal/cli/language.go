package cli

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/internal/text/i18n"
	"github.com/mqsim/mqsim/internal/text/layout"
	"github.com/mqsim/mqsim/scenarios"
)

// languages returns the languages of standard output and standard error. They are needed before the command line
// is parsed, because help texts are translated when the commands are built and the parser itself can fail.
// --lang decides both; without it, a stream follows the locale if it is a terminal and is English otherwise.
func (s streams) languages(args []string) (out, err string) {
	out, err = s.speaks(), "en"
	if s.errTerminal {
		err = s.locale()
	}
	for i, arg := range args {
		if arg == "--" { // the rest belongs to another command
			break
		}
		lang, ok := strings.CutPrefix(arg, "--lang=")
		if arg == "--lang" && i+1 < len(args) {
			lang, ok = args[i+1], true
		}
		if ok && (lang == "en" || lang == "zh") {
			out, err = lang, lang
		}
	}
	return out, err
}

// say formats a message in the language of standard output. Help texts and flag descriptions use it, too.
func (a *app) say(format i18n.Msg, args ...any) string {
	return i18n.Sprintf(a.lang.value, format, args...)
}

// long formats the long help of a command. It wraps each line to the terminal, except lines that are indented.
func (a *app) long(format i18n.Msg, args ...any) string {
	var lines []string
	for line := range strings.SplitSeq(a.say(format, args...), "\n") {
		if strings.HasPrefix(line, " ") {
			lines = append(lines, line)
		} else {
			lines = append(lines, layout.Wrap(line, a.columns(90))...)
		}
	}
	return strings.Join(lines, "\n")
}

// tell prints a message on standard output. It adds no newline.
func (a *app) tell(format i18n.Msg, args ...any) error {
	_, err := fmt.Fprint(a.out, a.say(format, args...))
	return err
}

// log prints a line on standard error.
func (a *app) log(format i18n.Msg, args ...any) {
	_, _ = fmt.Fprintln(a.err, i18n.Sprintf(a.errLang, format, args...))
}

// note prints a remark about the output on standard error.
func (a *app) note(format i18n.Msg, args ...any) {
	a.log("mqsim: note: %s", i18n.Textf(format, args...))
}

// printProblems prints problems on standard error, each with its source line.
func (a *app) printProblems(problems scenarios.Problems) {
	_, _ = fmt.Fprintln(a.err, problems.Report(a.errLang))
}

// printWarnings prints warnings on standard error, one per line.
func (a *app) printWarnings(warnings scenarios.Problems) {
	for _, w := range warnings {
		a.log("warning: %s", w.Summary())
	}
}

// problemCount returns "1 problem" or "3 problems".
func problemCount(n int) i18n.Text { return i18n.Pluralf(n, "%d problem", "%d problems", n) }

// flagDefault matches the suffix that pflag, which has no translations, appends to the description of a flag.
var flagDefault = regexp.MustCompile(`(?m) \(default (.*)\)$`)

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
	flags := func(set *pflag.FlagSet) string {
		return flagDefault.ReplaceAllString(set.FlagUsages(), a.say(" (default %s)", "${1}"))
	}
	use, commands := "  "+c.UseLine(), ""
	for _, sub := range c.Commands() {
		if sub.IsAvailableCommand() || sub.Name() == "help" {
			commands += fmt.Sprintf("  %-*s %s\n", sub.NamePadding(), sub.Name(), sub.Short)
		}
	}
	if commands != "" {
		use += "\n  " + c.CommandPath() + " [command]"
	}
	section("Usage:", use)
	section("Examples:", c.Example)
	section("Available Commands:", commands)
	section("Flags:", flags(c.LocalFlags()))
	section("Global Flags:", flags(c.InheritedFlags()))
	if commands != "" {
		sections = append(sections, a.say("Use \"%s [command] --help\" for more information about a command.", c.CommandPath()))
	}
	return strings.Join(sections, "\n\n") + "\n"
}

// flagError returns an error of the flag parser as a translatable one.
func flagError(err error) error {
	if e, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if e.GetSpecifiedShortnames() != "" {
			return i18n.Errorf("unknown flag: %s", "-"+e.GetSpecifiedName())
		}
		return i18n.Errorf("unknown flag: %s", "--"+e.GetSpecifiedName())
	}
	if e, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		return i18n.Errorf("--%s needs a value", e.GetFlag().Name)
	}
	if e, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		return i18n.Errorf("invalid value %q for --%s: %w", e.GetValue(), e.GetFlag().Name, e.Unwrap())
	}
	return err
}

// argumentError describes why cobra's check of positional arguments rejected args. That check returns only English
// text, so this finds out whether it accepts a shorter list.
func argumentError(c *cobra.Command, check cobra.PositionalArgs, args []string) error {
	for n := len(args) - 1; n >= 0; n-- {
		if check(c, args[:n]) == nil {
			return i18n.Errorf("unexpected argument %q%s", args[n], didYouMean(args[n], c.ValidArgs))
		}
	}
	return i18n.Errorf("an argument is missing")
}
