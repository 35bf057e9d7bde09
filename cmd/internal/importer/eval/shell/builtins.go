package shell

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file evaluates the builtins of the shell.

// builtin evaluates a builtin of the shell. ok is false if the command is none.
func (sh *Shell) builtin(c *Call) (result source.Status, ok bool) {
	args := TextsOf(c.Args)
	switch c.Path {
	case "set":
		sh.set(args)
	case ":", "true", "trap", "umask", "ulimit", "wait":
	case "shopt":
		if c.Has("-s") && slices.ContainsFunc(c.Operands(), func(name string) bool { return !harmlessOption.MatchString(name) }) {
			sh.unsupported(c.Name)
		}
	case "false":
		return source.Fails, true
	case "[", "test":
		return sh.test(slices.DeleteFunc(args, func(arg string) bool { return arg == "]" })), true
	case "break", "continue":
		if n, _ := strconv.Atoi(source.FirstOr(args, "1")); sh.loops > 0 {
			sh.Leaving, sh.levels = c.Path, min(n, sh.loops)
		}
	case "exit", "return":
		return sh.leave(c, args), true
	case "shift":
		n, _ := strconv.Atoi(source.FirstOr(args, "1"))
		sh.shift(n)
	case "unset":
		sh.unset(c)
	case "cd", "pushd", "popd":
		sh.changeDirectory(c)
	case "eval":
		return sh.Script(source.DocumentOf(Joined(c.Args), sh.At)), true
	case "source", ".":
		return sh.sourced(c), true
	case "read":
		return sh.readLine(c), true
	case "printenv", "compgen":
		sh.Trace.ListsVariables = true
		return source.Unsure, false
	default:
		return source.Unsure, false
	}
	return source.Succeeds, true
}

// leave evaluates exit and return.
func (sh *Shell) leave(c *Call, args []string) source.Status {
	ok := source.FirstOr(args, "0") == "0"
	if ok || c.Path != "exit" {
		sh.Leaving = c.Path
	} else if source.Digits.MatchString(args[0]) && !sh.mayHaveLeft && !slices.ContainsFunc(sh.Trace.Calls, Starts) {
		sh.Failing("exit", "with the variables in the files, the script ends here with an error; the server is simulated as running")
	}
	if len(args) == 0 {
		return sh.last
	}
	sh.Trace.exitCode = args[0]
	if strings.Contains(args[0], source.Opaque) {
		return source.Unsure
	}
	return source.StatusOf(ok)
}

func (sh *Shell) set(args []string) {
	if n := len(args) - 1; n >= 0 && args[n] == source.Opaque { // such as the output of getopt
		args[n] = moreArguments
	}
	if first := source.FirstOr(args, "-"); !strings.HasPrefix(first, "-") && !strings.HasPrefix(first, "+") {
		sh.Args = args
		return
	}
	if i := slices.Index(args, "--"); i >= 0 {
		args, sh.Args = args[:i], args[i+1:]
	}
	sh.setOptions(args)
}

func (sh *Shell) unset(c *Call) {
	for _, name := range c.Operands() {
		switch array, _, element := strings.Cut(name, "["); {
		case c.Has("-f"):
			delete(sh.funcs, name)
		case element:
			sh.setText(array, source.Opaque)
		default:
			delete(sh.vars, name)
		}
	}
}

// harmlessOption matches the options of shopt that concern only the names of files, errors or the terminal.
var harmlessOption = source.AnyOf(`(null|dot|ext|fail)glob globstar inherit_errexit \w*hist\w* check\w+`)

var exportOption = lazyregexp.New(`^[-+]\w*a\w*$`)

// setOptions applies the options of set or of a shell. Only allexport and pipefail have an effect.
func (sh *Shell) setOptions(args []string) {
	for i, arg := range args {
		if exportOption.MatchString(arg) || source.FirstOr(args[i+1:], "") == "allexport" {
			sh.exportsAll = strings.HasPrefix(arg, "-")
		}
		if source.FirstOr(args[i+1:], "") == "pipefail" {
			sh.pipefail = strings.HasPrefix(arg, "-")
		}
	}
}

func (sh *Shell) sourced(c *Call) source.Status {
	if len(c.Args) == 0 {
		return source.Fails
	}
	if len(c.Args) > 1 {
		defer func(outer []string) { sh.Args = outer }(sh.Args)
		sh.Args = TextsOf(c.Args[1:])
	}
	c = &Call{Path: c.Args[0].Text, Name: strings.TrimSuffix(path.Base(c.Args[0].Text), ".sh"), At: c.At, Setup: c.Setup}
	if script := sh.system().FindScript(c); script != nil {
		outcome := sh.Script(script)
		if sh.Leaving == "return" {
			sh.Leaving = ""
		}
		return outcome
	}
	sh.record(c)
	return source.Unsure
}

// readLine evaluates read.
func (sh *Shell) readLine(c *Call) source.Status {
	names, flags := c.Operands("-d", "-p", "-t", "-n", "-N", "-u"), c.flags()
	if len(names) == 0 {
		names = []string{"REPLY"}
	}
	array, raw := strings.Contains(flags, "a"), strings.Contains(flags, "r")
	if strings.Trim(flags, "arpste") != "" || sh.In == nil || sh.In.Base != "" || strings.Contains(sh.In.Text(), source.Opaque) {
		for _, name := range names {
			sh.setText(name, source.Opaque)
		}
		return source.Unsure
	}
	if len(sh.In.Lines) == 0 {
		return source.Fails
	}
	line := sh.In.Lines[0].Text
	sh.In.Lines = sh.In.Lines[1:]
	if array {
		elements := expand.ReadFields(sh.config(), line, -1, raw)
		sh.vars[names[0]] = variable{Variable: expand.Variable{Set: true, Kind: expand.Indexed, List: elements}, at: sh.At}
		return source.Succeeds
	}
	values := expand.ReadFields(sh.config(), line, len(names), raw)
	for i, name := range names {
		sh.setText(name, source.FirstOr(values[min(i, len(values)):], ""))
	}
	return source.Succeeds
}

var echoOption = source.AnyOf(`-[neE]+`)

func (sh *Shell) echo(args []string) {
	end, escapes := "\n", false
	for ; len(args) > 0 && echoOption.MatchString(args[0]); args = args[1:] {
		escapes = escapes || strings.Contains(args[0], "e")
		if strings.Contains(args[0], "n") {
			end = ""
		}
	}
	text := strings.Join(args, " ")
	if escapes || strings.Contains(text, `\n`) { // the echo of sh needs no option for this
		sh.printf("%b", []string{strings.ReplaceAll(text, `\c`, source.Opaque)})
		text = ""
	}
	sh.out.Write(text+end, sh.At)
}

// printfCommand evaluates printf with its options.
func (sh *Shell) printfCommand(args []string) {
	switch {
	case len(args) == 0:
	case args[0] == "--":
		sh.printfCommand(args[1:])
	case args[0] == "-v" && len(args) > 2:
		sub := sh.subshell()
		sub.out = &source.Document{}
		sub.printfCommand(args[2:])
		sh.setText(args[1], sub.out.Content())
	default:
		sh.printf(args[0], args[1:])
	}
}

var wideField = lazyregexp.New(`%\D?\d{4}`)

func (sh *Shell) printf(format string, args []string) {
	for {
		text, used, err := expand.Format(sh.config(), wideField.ReplaceAllString(format, source.Opaque), args)
		if err != nil || (strings.Contains(strings.Join(args[:used], ""), source.Opaque) && !strings.Contains(text, source.Opaque)) {
			text = source.Opaque
		}
		sh.out.Write(text, sh.At)
		if used == 0 || used >= len(args) {
			return
		}
		args = args[used:]
	}
}
