package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file gives a shell the files of a container.

// ContainerShell is a shell in a container or on a host. It implements shell.System.
type ContainerShell struct {
	*shell.Shell
	r *Reader
	c *deployment.Container
}

// Variable returns a variable that the image, the runtime or the caller of a script sets.
func (sh ContainerShell) Variable(name string) (string, bool) {
	switch {
	case name == "ROCKETMQ_VERSION" && cmp.Or(sh.c.KnownImage(), &product.Preset{}).NoCommand:
		return cmp.Or(product.ImageVersion("rocketmq", sh.c.Image).Number, source.Opaque), true
	case name == "HOSTNAME":
		return cmp.Or(sh.c.Hostname, source.Opaque), true
	}
	return source.Opaque, !source.Digits.MatchString(name) && sh.c.Inputs.Has(name)
}

// OnPath says that a file of that name is mounted or copied anywhere.
func (sh ContainerShell) OnPath(name string) bool { return sh.c.OnPath(name) }

// Listed says that a path is in a ConfigMap or an emptyDir, all of whose files are known.
func (sh ContainerShell) Listed(file string) bool {
	m := sh.c.MountAt(file)
	return m != nil && m.Volume != "" && !m.Durable && m.Target != file
}

// Shared says that another container can write to a path.
func (sh ContainerShell) Shared(file string) bool {
	m := sh.c.MountAt(file)
	return m != nil && !m.PerPod
}

// Program evaluates the programs whose effect depends on the mounts, and reports whether it did.
func (sh ContainerShell) Program(c *shell.Call) bool {
	switch operands := c.Operands(); c.Name {
	case "cp", "mv", "ln", "install":
		return sh.transfer(c)
	case "supervisord":
		return sh.supervise()
	case "sed":
		m := sh.runtimeMount(source.FirstOr(operands[max(len(operands)-1, 0):], ""))
		if m != nil && !m.ReadOnly && c.Has("-i") && source.IsConfig(m.Target) {
			sh.Failing("sed", "sed -i cannot replace a file that is mounted by itself; the change is simulated as if it were made")
		}
	}
	return false
}

// transfer evaluates cp, mv, ln and install.
func (sh ContainerShell) transfer(c *shell.Call) bool {
	operands := c.Operands("-m", "-o", "-g")
	if len(operands) < 2 {
		return len(c.Operands()) > 1
	}
	to := operands[len(operands)-1]
	if c.Name == "cp" && c.Has("-n") && len(operands) == 2 && sh.Find(to) != nil {
		return true
	}
	for _, from := range operands[:len(operands)-1] {
		if c.Name == "ln" {
			sh.linkVolume(from, to)
		}
		sh.CopyFiles(from, to)
		if c.Name == "mv" {
			sh.Trace.Removed[sh.Absolute(from)] = sh.Doubt == 0
		}
	}
	return true
}

// FindScript returns the shell script that a command names, or nil.
func (sh ContainerShell) FindScript(c *shell.Call) *source.Document {
	if sh.knownProgram(c) {
		return nil
	}
	script := sh.lookUp(c.Path)
	startsJVM := c.Name == "runbroker" || c.Name == "runserver" || rocketClass.MatchString(shell.Joined(c.Args))
	if startsJVM && (script == nil || !CallsRocketMQ.MatchString(script.Text())) {
		return nil // it is RocketMQ's own, with other options for the JVM
	}
	if script == nil {
		sh.noteMissingScript(c)
		return nil
	}
	if script.Base != "" || len(script.Lines) == 0 {
		return nil
	}
	if first := script.Lines[0].Text; strings.HasPrefix(first, "#!") && !strings.Contains(first, "sh") {
		return nil
	}
	if text := script.Text(); !sh.Setup && !slices.Contains(sh.c.Trace.Scripts, text) {
		sh.c.Trace.Scripts = append(sh.c.Trace.Scripts, text)
	}
	return script
}

// knownProgram says that a program is not evaluated even if the files contain it.
func (sh ContainerShell) knownProgram(c *shell.Call) bool {
	harmless := shell.HarmlessProgram.MatchString(c.Name) && (path.Ext(c.Path) != ".sh" || shippedScript.MatchString(c.Name))
	return ownScript.MatchString(c.Name) || (sh.c.Like != nil && shell.StartsImage.MatchString(c.Path)) || harmless
}

// lookUp returns the file of a program, or nil.
func (sh ContainerShell) lookUp(program string) *source.Document {
	script := sh.Find(program)
	if ending := path.Ext(program); script == nil && !sh.Remote && (ending == ".sh" || ending == ".env") {
		script = sh.FindBeside(program)
	}
	for _, folder := range []string{"/usr/local/bin/", "/usr/bin/", "/usr/local/sbin/"} { // the usual PATH
		if script == nil && !strings.Contains(program, "/") && len(sh.c.Layers) > 0 {
			script = sh.Find(folder + program)
		}
	}
	return script
}

// noteMissingScript has a mounted script that was not found reported in place of its call.
func (sh ContainerShell) noteMissingScript(c *shell.Call) {
	f, mounted := sh.c.File(sh.Absolute(c.Path))
	if mounted && (f.Below == "" || !f.Layer) && (strings.HasSuffix(c.Path, ".sh") || (f.Below == "" && path.IsAbs(c.Path))) {
		sh.c.Trace.Missing, c.Name = append(sh.c.Trace.Missing, f), "true"
	}
}

// Find returns a copy of a file of the container, or nil if the files do not have it.
func (sh ContainerShell) Find(name string) *source.Document {
	for _, candidate := range slices.Compact([]string{sh.Absolute(name), name}) {
		for _, f := range sh.c.Candidates(candidate) {
			if f.Layer && sh.hidden(f) {
				continue
			}
			if d := sh.r.Content(f); d != nil {
				sh.c.Trace.Files[f.Path()] = true
				return d.Clone()
			}
		}
	}
	return nil
}

// hidden reports whether a mount covers a file of the image. Docker copies such files into a new volume; Kubernetes does not.
func (sh ContainerShell) hidden(f deployment.MountedFile) bool {
	m := sh.runtimeMount(f.Path())
	return m != nil && (m.Source != "" || (sh.c.Pod && m.Durable))
}

// FindBeside returns a file by its path from a script that is run by hand, or nil.
func (sh ContainerShell) FindBeside(name string) *source.Document {
	if sh.c.Beside.IsZero() || path.IsAbs(name) {
		return nil
	}
	for _, file := range []string{shell.FromFolder(sh.Folder, name), strings.TrimPrefix(name, source.Opaque+"/")} { // it may be started elsewhere
		if text, at, ok := sh.r.Files.Open(sh.c.Beside, file); ok {
			return source.DocumentOf(text, at)
		}
	}
	return nil
}

// ReadFile returns a file of the container. Of a file of the image, only the name is known.
func (sh ContainerShell) ReadFile(name string) *source.Document {
	if d := sh.Find(name); d != nil {
		return d
	}
	if d := sh.FindBeside(name); d != nil {
		return d
	}
	if name == "/etc/hostname" {
		return source.DocumentOf(sh.Get("HOSTNAME").Str, sh.At)
	}
	if f, mounted := sh.c.File(sh.Absolute(name)); mounted && source.IsConfig(name) && !f.Layer && (!f.Durable || !MayHoldData(*f.Mount)) {
		sh.c.Trace.Missing = append(sh.c.Trace.Missing, f)
	}
	if sh.Doubt == 0 {
		sh.c.Trace.UnknownFiles = append(sh.c.Trace.UnknownFiles, shell.Word{Text: sh.Absolute(name), At: sh.At})
	}
	return &source.Document{Base: name}
}

// WriteFile replaces a file of the container, or appends to it.
func (sh ContainerShell) WriteFile(name string, d *source.Document, appends bool) {
	if strings.HasPrefix(name, "/dev/") || !sh.r.Budget.Spend(sh.At, d.Size()-sh.writtenSize(name, appends)) {
		return
	}
	d = d.Clone()
	if appends && (!sh.Trace.Removed[sh.Absolute(name)] || sh.runtimeMount(name) != nil) {
		more := d
		d = sh.ReadFile(name)
		d.Open = d.Open && sh.Trace.Unfinished == name
		d.Add(more)
	}
	if d.Cut {
		sh.NotRead("", source.FileTooLong)
	}
	delete(sh.Trace.Removed, sh.Absolute(name))
	if sh.Doubt > 0 && source.IsConfig(name) && !sh.changesOnlyAccess(name, d) {
		sh.NotRead(path.Base(name), "the file is written under a condition that cannot be evaluated; the condition is assumed to hold")
	}
	if m := sh.runtimeMount(name); m != nil && m.ReadOnly && source.IsConfig(name) {
		sh.Failing(path.Base(name), "the file is mounted read-only, so this command fails; the change is simulated as if it were made")
	}
	m := deployment.Mount{Target: sh.Absolute(name), Source: source.Revealed(path.Base(name)), At: sh.At, Written: d}
	if f, mounted := sh.c.File(m.Target); mounted {
		m.Target = f.Path()
	} else if !path.IsAbs(m.Target) {
		m.Target, m.Relative = path.Join("/", m.Target), true
	}
	delete(sh.c.Trace.Files, m.Target)
	sh.c.Mounts = append(slices.DeleteFunc(slices.Clone(sh.c.Mounts), func(old deployment.Mount) bool {
		return old.Written != nil && old.Target == m.Target
	}), m)
}

// runtimeMount returns the mount of the container's definition that provides a file, or nil.
func (sh ContainerShell) runtimeMount(name string) *deployment.Mount {
	mounts := slices.DeleteFunc(slices.Clone(sh.c.Mounts), func(m deployment.Mount) bool { return m.Layer || m.Derived || m.Written != nil })
	return (&deployment.Container{Mounts: mounts}).MountAt(sh.Absolute(name))
}

// changesOnlyAccess says that a new content of a file differs from the old one only in credentials.
func (sh ContainerShell) changesOnlyAccess(name string, d *source.Document) bool {
	rest := func(d *source.Document) []string {
		return slices.DeleteFunc(strings.Split(d.Text(), "\n"), func(line string) bool { return line == "" || accessLine.MatchString(line) })
	}
	old := sh.Find(name)
	return old != nil && slices.Equal(rest(old), rest(d))
}

// MatchingFiles expands a pattern for the files of a mounted folder. Without a match it stays as it is, as in a shell.
func (sh ContainerShell) MatchingFiles(pattern string) (paths []string) {
	if folder, glob := path.Split(pattern); strings.Contains(glob, "*") && folder != "" {
		if f, mounted := sh.c.File(sh.Absolute(path.Clean(folder))); mounted && f.Below == "" {
			for _, name := range slices.Sorted(slices.Values(sh.r.filesOf(f.Mount))) {
				if name == path.Base(name) && name[0] != '.' && source.MatchesGlob(glob, name) {
					paths = append(paths, folder+name)
				}
			}
		}
	}
	if paths == nil {
		return []string{pattern}
	}
	return paths
}

// CopyFiles evaluates cp for a file, a pattern or a folder.
func (sh ContainerShell) CopyFiles(from, to string) {
	folder, glob := path.Clean(from), "*"
	if strings.Contains(path.Base(from), "*") {
		folder, glob = path.Split(from)
	} else if d := sh.Find(from); d != nil || source.IsConfig(from) {
		if (path.Ext(to) == "" && path.Ext(from) != "") || strings.HasSuffix(to, "/") || strings.HasSuffix(to, ".") {
			to = path.Join(to, path.Base(from))
		}
		sh.WriteFile(to, sh.ReadFile(from), false)
		return
	} else if sh.Setup && shell.StartsImage.MatchString(from) {
		sh.Trace.Renamed[sh.Absolute(to)] = from
	}
	if f, mounted := sh.c.File(sh.Absolute(folder)); mounted && f.Below == "" {
		for _, name := range sh.r.filesOf(f.Mount) {
			if name != "" && source.MatchesGlob(glob, name) {
				sh.WriteFile(path.Join(to, name), sh.ReadFile(path.Join(folder, name)), false)
			}
		}
	}
}

// linkVolume evaluates a link to a directory in a volume, which then holds what is written below the link.
func (sh ContainerShell) linkVolume(dir, link string) {
	if v := sh.runtimeMount(dir); v != nil && MayHoldData(*v) && path.IsAbs(dir) && path.IsAbs(link) && !notData.MatchString(dir) {
		m := deployment.Mount{Target: path.Clean(link), At: v.At, Durable: true, Size: v.Size}
		if v.Store != "" {
			m.Store = path.Join(v.Store, strings.TrimPrefix(dir, v.Target))
		}
		sh.c.Mounts = append(slices.Clone(sh.c.Mounts), m)
	}
}

// supervise evaluates the commands in the files of supervisord. It reports false if there are none.
func (sh ContainerShell) supervise() (found bool) {
	for _, m := range slices.Clone(sh.c.Mounts) {
		if m.Source == "" || !strings.Contains(m.Target, "supervisor") {
			continue
		}
		for _, name := range append(sh.r.filesOf(&m), "") {
			d := cmp.Or(sh.Find(path.Join(m.Target, name)), &source.Document{})
			for i, line := range d.Lines {
				if command := supervised.FindStringSubmatch(line.Text); command != nil {
					sh.Spawn(source.DocumentOf(command[1], d.Place(i+1, 1)))
					found = true
				}
			}
		}
	}
	return found
}

// writtenSize returns the size of the content that writing a file replaces.
func (sh ContainerShell) writtenSize(name string, appends bool) int64 {
	if f, ok := sh.c.File(sh.Absolute(name)); ok && f.Written != nil && !appends {
		return f.Written.Size()
	}
	return 0
}

// ownScript matches the brokers' own scripts, which are not evaluated even if the files contain them.
var ownScript = lazyregexp.New(
	`^(kafka-(server|topics|configs|storage|run-class)|zookeeper-s|mq(broker(container)?|namesrv|controller|proxy|admin|` +
		`shutdown)$|rabbitmq(ctl|admin|-server|-plugins)$)`)

// shippedScript matches the harmless programs that distributions and images have as NAME.sh.
var shippedScript = lazyregexp.New(`^(kafka-|connect-|zookeeper-|zk|rabbitmq-|mq|lib)`)

// CallsRocketMQ matches a text that runs one of RocketMQ's programs.
var CallsRocketMQ = lazyregexp.New(`mq(broker|namesrv|controller)|(Broker|Namesrv)Startup`)

var rocketClass = lazyregexp.New(`rocketmq\.\w+\.(Broker|Namesrv)Startup`)

var accessLine = lazyregexp.New(`(?i)^\s*[\w.-]*(password|jaas|ssl|sasl|secret)[\w.-]*\s*=`)

var supervised = lazyregexp.New(`^\s*command\s*[=:]\s*(.+)`)

var convertsLineEnds = lazyregexp.New(`dos2unix|\\r|\\015|\\x0[dD]|ff=unix`)

// closesBlock matches a line that ends with a keyword, which a shell does not recognise before CR.
var closesBlock = lazyregexp.New(`(?m)^([^#\n]*;)?\s*(then|fi|do|done|esac)\n`)

// WindowsLineEnds is the failure of a script that was saved with CR LF.
const WindowsLineEnds i18n.Msg = "the script has Windows line ends, with which it fails in the container; it is read without them"

// CheckScript notes a script that Linux does not run as it is saved. direct is the command if no shell starts it.
func (sh ContainerShell) CheckScript(c *shell.Call, script *source.Document, direct shell.Word) {
	if !sh.c.Beside.IsZero() || (sh.c.Network == nil && !sh.c.Pod) {
		return
	}
	code := shell.Joined(sh.c.CommandLine())
	for _, step := range sh.c.Steps {
		code += shell.Joined(step.Command)
	}
	switch first := script.Lines[0]; {
	case first.At.Line == 1 && sh.r.Files.CRLF[first.At.File] && !convertsLineEnds.MatchString(code):
		// Linux finds no interpreter whose name ends with CR. A shell goes on after most other errors, but not after one of syntax.
		if (!c.Interpreted && strings.HasPrefix(first.Text, "#!")) || closesBlock.MatchString(script.Content()) {
			sh.Failing(programName(c), WindowsLineEnds)
		} else {
			sh.Failing(programName(c), "the script has Windows line ends, which the shell takes as part of the last word of each line; it is read without them")
		}
	case len(sh.c.Entrypoint) > 0 && sh.c.Entrypoint[0] == direct && !strings.HasPrefix(first.Text, "#!"):
		sh.Failing(programName(c), "the script does not begin with #!, so it cannot be an entrypoint; it is read as a shell script")
	case !c.Interpreted && sh.r.Files.Access.Executable != nil && first.At.Line == 1 && sh.keepsMode(c, code) && !sh.r.Files.Access.Executable(first.At.File):
		sh.Failing(programName(c), "the script is not executable, so on Linux it cannot be started; it is read as if it were")
	}
}

// keepsMode reports whether a script has the mode of the file that is mounted or copied. code builds and starts the container.
func (sh ContainerShell) keepsMode(c *shell.Call, code string) bool {
	if slices.ContainsFunc(sh.Trace.Calls, func(o *shell.Call) bool { return o.Name == "chmod" && (!o.Setup || sh.runtimeMount(c.Path) == nil) }) {
		return false
	}
	if sh.runtimeMount(c.Path) != nil {
		return !sh.c.Pod
	}
	f, found := sh.c.File(sh.Absolute(c.Path))
	return found && f.Layer && !f.Chmod && f.Written == nil && !strings.Contains(code, "chmod")
}
