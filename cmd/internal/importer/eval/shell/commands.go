package shell

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file evaluates simple commands: builtins, scripts, and the programs that write files. Any other program is
// recorded as a call.

var (
	shellName = lazyregexp.New(`^(ba|da|a|z)?sh$`)
	// wrappers are the programs that run another one, each with the number of its own operands.
	wrappers = map[string]int{"exec": 0, "nohup": 0, "env": 0, "sudo": 0, "tini": 0, "dumb-init": 0, "setsid": 0, "time": 0,
		"__cacert_entrypoint.sh": 0, "nice": 0, "builtin": 0, "gosu": 1, "su-exec": 1, "timeout": 1, "chroot": 1}
	// mainClasses are the start scripts of the servers by the names of their Java classes.
	mainClasses = map[string]string{"Kafka": "kafka-server-start", "BrokerStartup": "mqbroker", "NamesrvStartup": "mqnamesrv",
		"ControllerStartup": "mqcontroller", "ProxyStartup": "mqproxy", "QuorumPeerMain": "zkServer"}
	// remoteShell matches the programs whose exec runs a command in another container.
	remoteShell = source.AnyOf(`docker docker-compose podman kubectl oc`)
	runsMore    = lazyregexp.New(`rabbitmq-server|server-start|mq(broker|namesrv)|entrypoint|/run\b|start-kafka|--create|join_cluster|set_policy`)
	shebang     = lazyregexp.New(`^#!.*`)
	waitScript  = lazyregexp.New(`^(wait-?for|wait-it|dockerize)`)
)

// run evaluates a simple command.
func (sh *Shell) run(words []Word) source.Status {
	c := &Call{Path: words[0].Text, Name: strings.TrimSuffix(path.Base(words[0].Text), ".sh"), Args: words[1:], At: sh.At, Folder: sh.Folder,
		Setup: sh.Setup, Remote: sh.Remote, Into: sh.into, Background: sh.background, Conditional: sh.Doubt > 0 || sh.mayHaveLeft}
	c.Interpreted = sh.operand
	c.File, sh.operand = sh.programFile(c.Path, sh.operand), false
	if sh.bitnamiFunction(c) {
		return source.Succeeds
	}
	if f, ok := sh.funcs[c.Path]; ok {
		return sh.function(f, TextsOf(c.Args))
	}
	if own, ok := wrappers[path.Base(c.Path)]; ok {
		return sh.wrapped(c, own)
	}
	if i := slices.IndexFunc(c.Args, StartsCommand); i >= 0 && remoteShell.MatchString(c.Name) && c.Has("exec") {
		sub := sh.subshell()
		sub.Remote, sub.into = true, TextsOf(c.Args[:i])
		return sub.run(c.Args[i:])
	}
	if result, ok := sh.builtin(c); ok {
		return result
	}
	if result, ok := sh.program(c); ok {
		return result
	}
	return sh.external(c, words[0])
}

// external evaluates a script that is among the files, and records any other program.
func (sh *Shell) external(c *Call, command Word) source.Status {
	if waitScript.MatchString(c.Name) {
		if i := slices.Index(TextsOf(c.Args), "--"); i >= 0 && i+1 < len(c.Args) {
			return sh.run(c.Args[i+1:])
		}
		// A script of that name can also start the server itself, or run its arguments.
		script := sh.system().Find(c.Path)
		if (script == nil && len(c.Args) > 0) || (script != nil && !runsMore.MatchString(script.Text()+Joined(c.Args))) {
			return source.Unsure
		}
	}
	if original := sh.Trace.Renamed[sh.Absolute(c.Path)]; original != "" {
		c.Path, c.Name, c.File = original, strings.TrimSuffix(path.Base(original), ".sh"), ""
	} else if script := sh.system().FindScript(c); script != nil && !sh.repeats(c) {
		var direct Word
		if sh.depth == 0 {
			direct = command
		}
		sh.system().CheckScript(c, script, direct)
		sub := sh.child()
		sub.setOptions(strings.Fields(shebang.FindString(script.Lines[0].Text)))
		sub.Args, sub.callers = TextsOf(c.Args), append(slices.Clip(sh.callers), sh.invocation(c))
		return sub.Script(script)
	}
	sh.record(c)
	if StartsImage.MatchString(c.Path) && len(c.Args) > 0 && !IsArgument(c.Args[0]) {
		return sh.run(c.Args) // an entrypoint ends with its arguments
	}
	return source.Unsure
}

// StartsCommand says that a word names a shell or one of the brokers' tools.
func StartsCommand(w Word) bool {
	name := strings.TrimSuffix(path.Base(w.Text), ".sh")
	return toolProgram.MatchString(name) || (strings.HasPrefix(name, "rabbitmq-") && HarmlessProgram.MatchString(name)) || shellName.MatchString(name)
}

// IsArgument says that a word is an option or a file, and not a program.
func IsArgument(w Word) bool { return strings.HasPrefix(w.Text, "-") || source.IsConfig(w.Text) }

// record adds a call to the trace. Its output is not known.
func (sh *Shell) record(c *Call) {
	c.Args, c.Input = slices.Clone(c.Args), sh.In
	for i := range c.Args {
		c.Args[i].Text = source.Revealed(c.Args[i].Text)
	}
	for i, arg := range c.Args {
		if script := mainClasses[arg.Text[strings.LastIndexByte(arg.Text, '.')+1:]]; script != "" && strings.Contains(arg.Text, ".") {
			c.Name, c.Path, c.File, c.Args = script, script, "", c.Args[i+1:]
			break
		}
	}
	c.Path = source.Revealed(c.Path)
	if Starts(c) || c.StartsProject() {
		for _, name := range source.SortedKeys(sh.vars) {
			if v := sh.vars[name]; v.Exported && v.Set {
				c.Env = append(c.Env, source.Item{Name: name, Value: source.Revealed(v.Str), At: v.at})
			}
		}
	}
	c.Behind = *sh.foreground
	if c.Behind == nil && sh.Doubt == 0 && !c.Remote && !sh.Trace.endless && c.StaysInForeground() {
		*sh.foreground = c
	}
	sh.Trace.Calls = append(sh.Trace.Calls, c)
	sh.out.Write(source.Opaque+"\n", sh.At)
}

func (sh *Shell) function(f function, args []string) source.Status {
	outerArgs, outerSource, outerShadowed := sh.Args, sh.source, sh.shadowed
	sh.Args, sh.source, sh.shadowed = args, f.source, map[string]variable{}
	sh.depth++
	result := sh.statement(f.body)
	maps.Copy(sh.vars, sh.shadowed)
	sh.shadowed = outerShadowed
	sh.Args, sh.source, sh.depth = outerArgs, outerSource, sh.depth-1
	if sh.Leaving == "return" {
		sh.Leaving = ""
	}
	return result
}

// wrapped evaluates a command such as exec, env or gosu, which has own operands before the command that it runs.
func (sh *Shell) wrapped(c *Call, own int) source.Status {
	for i, arg := range c.Args {
		switch name, value, assigns := strings.Cut(arg.Text, "="); {
		case strings.HasPrefix(arg.Text, "-"):
			if c.Name == "env" && arg.Text != "--" && arg.Text != "-0" {
				sh.unsupported(c.Name)
			}
			if arg.Text == "-u" {
				own++
			}
		case assigns && syntax.ValidName(name):
			defer func(old variable) { sh.vars[name] = old }(sh.vars[name])
			sh.Export(name, value)
		case own > 0:
			own--
		case arg.Text == source.Opaque && wrappers[c.Name] == 1: // gosu USER "$0": the script starts itself as another user
			return source.Succeeds
		default:
			result := sh.run(c.Args[i:])
			if c.Name == "exec" {
				sh.Leaving = "exit"
			}
			return result
		}
	}
	if c.Name == "env" {
		sh.Trace.ListsVariables = true
		sh.out.Write(source.Opaque+"\n", sh.At)
	}
	return source.Succeeds
}

// program evaluates a shell, or a program that produces text or files. ok is false if the command is none of them, or
// if its arguments are not supported.
func (sh *Shell) program(c *Call) (result source.Status, ok bool) {
	if shellName.MatchString(c.Name) || c.Name == "su" || c.Name == "runuser" {
		return sh.newShell(c), true
	}
	if sh.system().Program(c) {
		return source.Succeeds, true
	}
	switch c.Name {
	case "echo":
		sh.echo(TextsOf(c.Args))
	case "printf":
		sh.printfCommand(TextsOf(c.Args))
	case "hostname":
		return source.Succeeds, sh.hostname(c)
	case "pwd":
		sh.out.Write(cmp.Or(sh.Dir, sh.relativeDirectory(sh.Folder))+"\n", sh.At)
	case "cat", "tee", "rm", "truncate":
		return source.Succeeds, sh.fileProgram(c)
	case "envsubst":
		sh.envsubst(c.Operands())
	case "sed":
		return source.Succeeds, sh.sed(c)
	case "grep":
		return sh.grep(c)
	default:
		return sh.filter(c)
	}
	return source.Succeeds, true
}

func (sh *Shell) hostname(c *Call) bool {
	name := sh.Get("HOSTNAME").Str
	switch c.flags() {
	case "":
	case "s", "-short":
		name, _, _ = strings.Cut(name, ".")
	case "f", "-fqdn", "-long":
		name += "." + source.Opaque
	default:
		return false
	}
	sh.out.Write(name+"\n", sh.At)
	return true
}

// fileProgram evaluates cat, tee, rm and truncate. It reports false if the command is left to be recorded as a call.
func (sh *Shell) fileProgram(c *Call) bool {
	switch c.Name {
	case "cat":
		if d := sh.input(c.Operands()); c.flags() == "" {
			sh.out.Add(d)
		} else {
			sh.out.Write(source.Opaque+"\n", sh.At)
		}
	case "tee":
		for _, file := range c.Operands() {
			sh.system().WriteFile(file, sh.input(nil), c.Has("-a") || c.Has("--append"))
		}
		sh.out.Add(sh.input(nil))
	case "rm":
		for _, file := range c.Operands() {
			sh.Trace.Removed[sh.Absolute(file)] = sh.Doubt == 0
		}
		return false // the checks look for the call
	case "truncate":
		if c.Option("-s", "--size") != "0" && !c.Has("-s0") {
			sh.unsupported(c.Name)
		}
		for _, file := range c.Operands("-s", "--size") {
			sh.system().WriteFile(file, &source.Document{}, false)
		}
	}
	return true
}

// newShell evaluates sh -c CODE and sh SCRIPT.
func (sh *Shell) newShell(c *Call) source.Status {
	sub, code := sh.child(), false
	for i, arg := range c.Args {
		switch {
		case strings.HasPrefix(arg.Text, "-") && !strings.Contains(arg.Text, "\n"):
			code = code || (!strings.HasPrefix(arg.Text, "--") && strings.Contains(arg.Text, "c"))
		case arg.Text == "pipefail" || (!code && !shellName.MatchString(c.Name)):
		case code:
			sub.setOptions(TextsOf(c.Args[:i]))
			sub.Args = TextsOf(c.Args[min(i+2, len(c.Args)):])
			return sub.Script(source.DocumentOf(arg.Text, arg.At))
		default:
			sub.operand = true
			return sub.run(c.Args[i:])
		}
	}
	if sh.In != nil {
		sub.In = nil
		return sub.Script(sh.In)
	}
	sh.record(c) // an interactive shell
	return source.Unsure
}

var variableReference = lazyregexp.New(`\$(?:\{(\w+)\}|(\w+))`)

func (sh *Shell) envsubst(only []string) {
	d, listed := sh.input(nil), variableReference.FindAllString(source.FirstOr(only, ""), -1)
	if strings.Contains(source.FirstOr(only, ""), source.Opaque) {
		sh.unsupported("envsubst")
	}
	for i, line := range d.Lines {
		d.Lines[i].Text = variableReference.ReplaceAllStringFunc(line.Text, sh.budget.Replacing(sh.At, func(reference string) string {
			name := strings.Trim(reference, "${}")
			if len(only) > 0 && !slices.Contains(listed, "$"+name) && !slices.Contains(listed, "${"+name+"}") {
				return reference
			}
			if v := sh.vars[name]; v.Set && !v.Exported && name != "HOSTNAME" {
				sh.NotRead(name, "the variable is not exported, so envsubst replaces it with nothing unless the environment has it too")
				return ""
			}
			return sh.Get(name).Str
		}))
	}
	sh.out.Add(d)
}

// input returns the concatenated files, or the standard input if there are none.
func (sh *Shell) input(files []string) *source.Document {
	d := &source.Document{}
	if len(files) == 0 {
		files = []string{"-"}
	}
	for _, name := range files {
		if name == "-" {
			d.Add(cmp.Or(sh.In, &source.Document{}))
		} else {
			d.Add(sh.system().ReadFile(name))
		}
	}
	return d
}
