package compose

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file reads containers that are not in a Compose file: those of docker run in a script, and that of a Dockerfile.

var (
	// DockerfileStart matches the beginning of a Dockerfile, up to its first FROM.
	DockerfileStart = lazyregexp.New(`(?i)^(?:\s|#.*\n|ARG\s.*\n)*FROM[ \t]+(--\S+[ \t]+)?\S+([ \t]+AS[ \t]+\S+)?[ \t]*(#|\r?\n|$)`)
)

// ReadScript reads a script that is run by hand: the containers that it starts, and what its tools create.
// plain are the given files of settings.
func (r *Reader) ReadScript(f source.File, plain []source.File) {
	before, told := len(r.Out.Machines), len(r.Log.Warnings)
	h := r.hosts.HostWith(r.images.EvaluateScript(f))
	c := h.Container
	h.ReadContainers()
	if len(plain) == 0 && !slices.ContainsFunc(r.Out.Machines, func(m *deployment.Machine) bool { return !m.Loose }) { // it may install a server
		r.readInstalled(f, before, h)
	}
	if len(r.Out.Machines) == 0 && len(image.RunServices(c.Trace)) > 0 {
		r.Log.Warn(f.At, "", "no service was recognised as a broker; if one is, pass its configuration files instead")
	}
	r.noteOverrides(h, plain)
	r.accountForInputs(h, r.Out.Machines[before:])
	r.images.ReadTools(c)
	r.images.AccountForCommands(c, "")
	writes := slices.ContainsFunc(r.Out.Writers, func(name string) bool { return source.SameFile(name, f.At.File) })
	if len(r.Out.Machines) == before && before > 0 && !writes && len(r.Log.Warnings) == told && !slices.ContainsFunc(c.Trace.Calls, func(c *shell.Call) bool {
		return c.IsTool() || c.StartsProject() || c.Name == "helm" || c.Name == "kubectl"
	}) {
		r.Log.Unread("", f.At, "", "no other file uses this script, and no server, topic, queue or policy was found in it")
	}
}

// readInstalled reads the servers that a script installs on its host. before is the number of servers of other files.
func (r *Reader) readInstalled(f source.File, before int, h *host.Host) {
	h.StartUnits()
	addFilesBeside(h)
	for _, start := range h.Starts() {
		model, role := host.ServerOf(start)
		configured := h.Shell(nil, f.At).Find(h.FileOf(start)) != nil || (start.Name == "rabbitmq-server" && len(h.Written()) > 0) ||
			(role == "zookeeper" && slices.ContainsFunc(h.Written(), func(f deployment.Mount) bool { return path.Base(f.Target) == "zoo.cfg" }))
		if slices.ContainsFunc(r.Out.Machines[:before], func(m *deployment.Machine) bool { return m.Model == model && m.Role == role }) {
			if configured {
				r.Log.Unread(model, start.At, start.Name, "another script starts such a server, so this one was not read; pass the files that the scripts write")
			}
		} else if configured {
			h.ReadServer(start)
		} else if file := h.FileOf(start); file != "" && !shell.StartsZooKeeper.MatchString(start.Path) {
			r.Files.NotFound("", start.At, start.Name, shell.FromFolder(start.Folder, file))
		}
	}
	for _, m := range r.Out.Machines[before:] {
		m.Loose, m.Counted, m.Hosts = len(r.Out.Machines) == before+1, len(r.Out.Machines) > before+1, nil
		if m.Loose {
			m.Host = "" // the script may run on several machines
		}
	}
}

// noteOverrides assigns each start of Kafka with --override to the given file whose path ends most like the one that it names.
func (r *Reader) noteOverrides(h *host.Host, plain []source.File) {
	for _, start := range h.Starts() {
		if len(start.Options("--override")) == 0 {
			continue
		}
		byTail, longest := map[int][]source.Place{}, 1
		for _, f := range plain {
			n := source.CommonTail(f.At.File, shell.FromFolder(start.Folder, host.NamedFile(start)))
			byTail[n], longest = append(byTail[n], f.At), max(longest, n)
		}
		if best := byTail[longest]; len(best) == 1 {
			r.overriding[best[0]] = append(r.overriding[best[0]], start)
		}
	}
}

// OverridesOf returns the settings that a script adds to a file. Several commands may be alternatives or servers, so they are only named.
func (r *Reader) OverridesOf(file source.Place) source.Items {
	starts := r.overriding[file]
	if len(starts) == 1 {
		return r.images.Overrides(starts[0])
	}
	for _, start := range starts {
		r.Log.Unread("kafka", start.At, start.Name, "this command was not read, and it can change the configuration")
	}
	return nil
}

// addFilesBeside gives the host the files beside the script that its start commands name and that it does not write.
func addFilesBeside(h *host.Host) {
	for _, start := range slices.DeleteFunc(h.Starts(), func(c *shell.Call) bool { return h.Shell(nil, c.At).Find(h.FileOf(c)) != nil }) {
		sh, name := h.Shell(nil, start.At), host.NamedFile(start)
		sh.Folder = start.Folder
		if name != "" && sh.FindBeside(name) != nil {
			sh.WriteFile(name, sh.FindBeside(name), false)
		}
	}
}

var dockerCommand = lazyregexp.New(`^\s*(sudo )?(docker|podman) `)

// DockerCommands turns notes, or a script for Windows, into a shell script with their docker commands on the same lines.
func DockerCommands(text string) string {
	lines, continues := strings.Split(text, "\n"), false
	for i, line := range lines {
		lines[i] = ""
		if continues || dockerCommand.MatchString(line) {
			line = strings.TrimRight(line, " \t\r")
			code := strings.TrimRight(line, "\\`^")
			lines[i] = strings.NewReplacer(`\"`, `\"`, `\`, "/").Replace(code)
			continues = code != line
			if continues {
				lines[i] += `\`
			}
		}
	}
	return strings.Join(lines, "\n")
}

// ComposeScript prepares the Compose files of a script that starts them. One that the script writes replaces its
// template, and is read with the script. The others get the variables that it exports and the files that it writes.
func (r *Reader) ComposeScript(f source.File) {
	if !strings.Contains(f.Text, "compose") && !strings.Contains(f.Text, "stack deploy") {
		return
	}
	probe := r.trial()
	h := probe.images.EvaluateScript(f)
	if written := slices.DeleteFunc(h.Written(), func(m deployment.Mount) bool { return !host.IsComposeFile(m) }); len(written) > 0 {
		r.ComposeFiles = slices.DeleteFunc(r.ComposeFiles, func(t *source.Tree) bool {
			replaced := slices.ContainsFunc(written, func(m deployment.Mount) bool { return path.Base(m.Target) == filepath.Base(t.At.File) })
			if replaced {
				r.Log.Warn(t.At, "", "%s writes this file, so it was read as the script writes it", source.Short(f.At.File))
			}
			return replaced || probe.Files.Used[source.StartOf(t.At.File)]
		})
		return
	}
	r.execs = append(r.execs, slices.DeleteFunc(slices.Clone(h.Trace.Calls), func(c *shell.Call) bool { return !c.Remote || deployment.Understood(c) })...)
	i := slices.IndexFunc(h.Trace.Calls, (*shell.Call).StartsProject)
	if i < 0 {
		return
	}
	up := h.Trace.Calls[i]
	r.Variables = append(r.Variables, up.Env...)
	if len(h.Written()) > 0 {
		r.composeHost = h
	}
	if len(r.ComposeFiles) > 0 {
		return
	}
	names := shell.TextsOf(up.Options("-f", "--file", "-c", "--compose-file"))
	if len(names) == 0 {
		names = []string{"compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"}
	}
	for _, name := range names {
		if moved := shell.FromFolder(up.Folder, name); r.Files.Exists(f.At, moved) {
			name = moved
		}
		if text, at, ok := r.Files.Open(f.At, image.UnknownFolder.ReplaceAllString(name, "")); ok {
			r.ComposeFiles = append(r.ComposeFiles, sliceutil.Filter(r.Log.ReadYAML(text, at), IsCompose)...)
		}
	}
}

// pathOf returns the path on the script's host of a file that a service names.
func pathOf(p *deployment.Project, name string) string {
	name = deployment.PlaceholderText.ReplaceAllString(name, "")
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join("/", p.Dir, name)
}

// writtenFiles gives the mounts of a container the files that the script which starts it has written.
func writtenFiles(p *deployment.Project, c, script *deployment.Container) {
	if script == nil {
		return
	}
	for _, m := range slices.Clone(c.Mounts) {
		for _, f := range script.Mounts {
			sourceName := pathOf(p, m.Source)
			f.Target = path.Clean(strings.ReplaceAll(f.Target, source.Opaque, ""))                                               // as in source
			if _, rest, found := strings.Cut(m.Source, source.UnknownValue+"/"); found && !source.Within(f.Target, sourceName) { // see shell.absolute
				sourceName = pathOf(p, "/"+rest)
			}
			if m.Source != "" && sourceName != "/" && f.Written != nil && source.Within(f.Target, sourceName) {
				f.Target, f.Relative = path.Join(m.Target, f.Target[len(sourceName):]), false
				c.Mounts = append(c.Mounts, f)
			}
		}
	}
}

// ReadDockerfile reads a Dockerfile that no other file uses as one container. Its volumes are not known.
func (r *Reader) ReadDockerfile(f source.File) {
	im := r.images.Dockerfile(image.Build{At: f.At, Context: ".", File: filepath.Base(f.At.File)})
	if im == nil {
		return
	}
	c, before := &deployment.Container{Name: filepath.Base(f.At.File), At: f.At, Builds: true}, len(r.Out.Machines)
	im.Apply(c)
	if source.Unset(c.Image.Str()) { // an argument names the base, so only the folder tells the product
		c.Name = cmp.Or(product.Name.FindString(nearby.DockerfileName(filepath.ToSlash(f.At.File))), c.Name)
	}
	r.images.ReadContainer(c)
	if len(r.Out.Machines) == before {
		r.Log.Warn(f.At, "", "no other file uses this Dockerfile, and no server was recognized in its base image or its command")
	}
	for _, m := range r.Out.Machines[before:] {
		m.Disk, m.Contained, m.Loose, m.Counted = deployment.DiskUnknown, false, true, false
	}
}
