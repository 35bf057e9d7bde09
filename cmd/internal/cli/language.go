package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/layout"
	"github.com/mqsim/mqsim/result"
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
			lines = append(lines, layout.Wrap(line, a.columns(helpWidth))...)
		}
	}
	return strings.Join(lines, "\n")
}

// tell prints a message on standard output. It adds no newline.
func (a *app) tell(format i18n.Msg, args ...any) error {
	_, err := fmt.Fprint(a.out, a.say(format, args...))
	return err
}

// log prints one line on standard error, whatever the names in it hold.
func (a *app) log(format i18n.Msg, args ...any) {
	_, _ = fmt.Fprintln(a.err, result.Plain(i18n.Sprintf(a.errLang, format, args...)))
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

// flagError returns an error of the flag parser as a translatable one.
func flagError(c *cobra.Command, err error) error {
	if e, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if e.GetSpecifiedShortnames() != "" {
			return i18n.Errorf("unknown flag: %s", "-"+e.GetSpecifiedName())
		}
		return i18n.Errorf("unknown flag: %s%s", "--"+e.GetSpecifiedName(), nearestFlag(c, e.GetSpecifiedName()))
	}
	if e, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		return i18n.Errorf("--%s needs a value", e.GetFlag().Name)
	}
	if e, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		return i18n.Errorf("invalid value %q for --%s: %w", e.GetValue(), e.GetFlag().Name, e.Unwrap())
	}
	return err
}

// nearestFlag returns the end of an error that suggests the closest flag of a command, or nothing if none is close.
func nearestFlag(c *cobra.Command, name string) i18n.Text {
	var flags []string
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			flags = append(flags, "--"+f.Name)
		}
	})
	return didYouMean("--"+name, flags)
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
