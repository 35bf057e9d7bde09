package image

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// TraceOf evaluates the commands of a container: those that build its image, its init containers, its own command and
// its hooks.
func (r *Reader) TraceOf(c *deployment.Container) *deployment.Trace {
	if c.Trace != nil {
		return c.Trace
	}
	c.Trace = deployment.NewTrace()
	mounts := c.Mounts
	r.buildImage(c)
	c.Mounts = slices.DeleteFunc(c.Mounts, func(layer deployment.Mount) bool { // a mount hides the files of the image
		return slices.ContainsFunc(mounts, func(m deployment.Mount) bool { return m.Source != "" && source.Within(layer.Target, m.Target) })
	})
	c.Mounts = append(c.Mounts, mounts...)
	for _, init := range c.Inits {
		r.initContainer(c, init.Instance(c.Hostname))
	}
	command := withRole(c, c.CommandLine())
	if i := slices.IndexFunc(c.Mounts, func(m deployment.Mount) bool { return replacesStart(c, m) }); i >= 0 &&
		(len(command) == 0 || (c.Entrypoint == nil && strings.HasSuffix(c.Mounts[i].Target, "entrypoint.sh"))) {
		if p := c.KnownImage(); len(command) == 0 && p != nil && p.Name == "rabbitmq" {
			command = []shell.Word{{Text: "rabbitmq-server", At: c.Mounts[i].At}} // the image's CMD
		}
		command = append([]shell.Word{{Text: c.Mounts[i].Target, At: c.Mounts[i].At}}, command...) // the file replaces the image's start script
	} else if len(command) > 0 && shell.IsArgument(command[0]) && !strings.Contains(command[0].Text, " ") {
		command = append([]shell.Word{{Text: "docker-entrypoint.sh", At: command[0].At}}, command...)
	}
	for _, m := range mounts { // Bitnami's images run these scripts before they start the server
		for _, name := range r.initScripts(&m) {
			r.ShellOf(c, c.Env).Start([]shell.Word{{Text: name, At: m.At}})
		}
	}
	r.ShellOf(c, c.Env).Start(c.Prelude)
	r.ShellOf(c, c.Env).Start(command)
	own := len(c.Trace.Calls)
	for _, hook := range c.Hooks {
		r.ShellOf(c, c.Env).Start(hook)
	}
	for _, command := range c.Execs {
		sh := r.ShellOf(c, c.Env)
		sh.Remote = true
		sh.Start(command)
	}
	for _, call := range c.Trace.Calls[own:] {
		call.Hook = true
	}
	return c.Trace
}

// buildImage evaluates COPY and RUN in their order, and makes the resulting files the container's mounts.
func (r *Reader) buildImage(c *deployment.Container) {
	copied := 0
	copyUpTo := func(end int) {
		for _, layer := range c.Layers[copied:end] {
			c.Mounts = append(slices.DeleteFunc(c.Mounts, func(m deployment.Mount) bool {
				return m.Written != nil && source.Within(m.Target, layer.Target) && r.Files.Exists(layer.At, path.Join(layer.Source, m.Target[len(layer.Target):]))
			}), layer)
			maps.DeleteFunc(c.Trace.Removed, func(name string, _ bool) bool { return source.Within(name, layer.Target) })
		}
		copied = end
	}
	c.Mounts = nil
	for _, step := range c.Steps {
		copyUpTo(step.Layers)
		sh := r.ShellOf(c, step.Env)
		sh.Dir, sh.Setup = step.Dir, true
		first := len(c.Trace.Calls)
		sh.Start(step.Command)
		for _, call := range c.Trace.Calls[first:] {
			if shell.Starts(call) || !deployment.Understood(call) || call.Name == "service" || call.Name == "systemctl" {
				break
			}
			call.Serverless = true
		}
	}
	copyUpTo(len(c.Layers))
}

// replacesStart says that a mount can replace the start script of the container's image.
func replacesStart(c *deployment.Container, m deployment.Mount) bool {
	p := c.KnownImage()
	return shell.StartsImage.MatchString(m.Target) && (p == nil || strings.Contains(m.Target, p.Start))
}

const initFolder = "/docker-entrypoint-initdb.d"

// initScripts returns the paths of the scripts that a mount puts into initFolder.
func (r *Reader) initScripts(m *deployment.Mount) (paths []string) {
	if !source.Within(m.Target, initFolder) || m.Source == "" {
		return nil
	}
	for _, name := range append(r.filesOf(m), "") {
		name = path.Join(m.Target, name)
		if strings.HasSuffix(name, ".sh") {
			paths = append(paths, name)
		}
	}
	return paths
}

// initContainer evaluates an init container, and gives c the files that it writes to shared volumes.
func (r *Reader) initContainer(c, init *deployment.Container) {
	init.Mounts = append(init.Mounts, sharedFiles(c, init)...)
	t := r.TraceOf(init)
	known := len(init.CommandLine()) > 0 && !t.Incomplete()
	if len(init.CommandLine()) == 0 && slices.ContainsFunc(init.Mounts, func(m deployment.Mount) bool {
		return m.Durable || deployment.ConfigFolder.MatchString(m.Target)
	}) {
		c.Trace.Problems = append(c.Trace.Problems, shell.Problem{At: source.OrPlace(init.Image.Place(), init.At),
			Name: "initContainers", Why: "this container runs the program of its image on the server's files, and that was not read"})
	}
	for _, call := range t.Calls {
		call.Setup = true
	}
	c.Trace.Calls, c.Trace.Problems = append(c.Trace.Calls, t.Calls...), append(c.Trace.Problems, t.Problems...)
	c.Trace.Missing = append(c.Trace.Missing, t.Missing...)
	c.Mounts = append(c.Mounts, sharedFiles(init, c)...)
	files, unlisted := r.ConfigFiles(init)
	for _, f := range files {
		shared := slices.ContainsFunc(c.Mounts, func(m deployment.Mount) bool { return m.Source == f.Source })
		if !t.Files[f.Path()] && f.Written == nil && !shared && !known && !strings.HasSuffix(f.Path(), ".sh") {
			// The image's own program may copy the file to where the server reads it.
			copied := *f.Mount
			copied.Target, copied.Derived = path.Join("/init", copied.Target), true
			c.Mounts = append(c.Mounts, copied)
		}
	}
	for _, m := range unlisted {
		c.Trace.Missing = append(c.Trace.Missing, deployment.MountedFile{Mount: m})
	}
}

// sharedFiles returns the files that commands of one container wrote, at the paths at which another one sees them.
func sharedFiles(from, to *deployment.Container) []deployment.Mount {
	var out []deployment.Mount
	for _, f := range from.Mounts {
		for _, m := range from.Mounts {
			if f.Written == nil || m.Volume == "" || !source.Within(f.Target, m.Target) {
				continue
			}
			inVolume := path.Join(m.Volume, f.Target[len(m.Target):])
			for _, other := range to.Mounts {
				if other.Volume != "" && source.Within(inVolume, other.Volume) {
					file := f
					file.Target = path.Join(other.Target, inVolume[len(other.Volume):])
					out = append(out, file)
				}
			}
		}
	}
	return out
}

// ShellOf returns a new shell in a container.
func (r *Reader) ShellOf(c *deployment.Container, env source.Items) ContainerShell {
	sh := shell.New(func(sh *shell.Shell) shell.System { return ContainerShell{sh, r, c} }, c.Trace.Trace, r.Budget)
	sh.Dir, sh.ByHand = c.Dir, !c.Beside.IsZero()
	for _, it := range env {
		sh.At = it.At
		switch {
		case !c.Pod && it.Value == "${"+it.Name+"}": // Compose passes it on only if the user's shell has it
		case source.Unset(it.Value):
			sh.Export(it.Name, deployment.PlaceholderText.ReplaceAllString(it.Value, source.Opaque))
		default:
			sh.Export(it.Name, it.Value)
		}
	}
	return ContainerShell{sh, r, c}
}

// InShell returns the command that gives a script to a shell. Templates in the script become opaque.
func InShell(script *source.Tree) []shell.Word {
	return []shell.Word{{Text: "sh", At: script.At}, {Text: "-c", At: script.At},
		{Text: source.QuotedTemplate.ReplaceAllString(script.Get().Text, source.Opaque), At: script.From}}
}
