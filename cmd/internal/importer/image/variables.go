package image

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file names the variables that Compose takes from the user's shell and that reach a command.

// UnsetVariables returns the variables in a value that have neither a value nor a default.
func UnsetVariables(p *deployment.Project, text string) (names []string) {
	for _, m := range native.WithoutDefault.FindAllStringSubmatch(strings.ReplaceAll(text, "$$", ""), source.MaxServers) {
		name := m[1] + m[2]
		if _, set := p.Env[name]; !set && namedVariable.MatchString(name) && WorthNaming(name) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// accountForShellVariables reports variables that no file sets, which Compose would take from the user's shell. It looks in a service's
// entrypoint and command, and in the values of the environment variables that its scripts read.
func (r *Reader) accountForShellVariables(c *deployment.Container, model string) {
	if c.Network == nil {
		return
	}
	for _, key := range []string{"entrypoint", "command"} {
		for _, t := range c.Definition.Peek(key).Scalars() {
			names := slices.DeleteFunc(slices.Clone(c.Network.Project.FromShell[t.At]), func(name string) bool {
				return strings.HasPrefix(name, source.TemplateVariable)
			})
			if len(names) > 0 {
				r.Log.Assume(model, t.At, key,
					"Compose replaces %s with values from your shell, or with nothing; the command is read as if it had $$, which leaves a variable to the container",
					"$"+strings.Join(names, ", $"))
			}
		}
	}
	for _, it := range c.Env {
		if variable := ShellVariable.FindStringSubmatch(it.Value); variable != nil && !it.Built && c.Trace.Variables[it.Name] && WorthNaming(it.Name) {
			r.Log.Warn(it.At, it.Name, "no file sets the variable %s, so this value was not checked", variable[1])
		}
	}
}
