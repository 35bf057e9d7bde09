package image

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the Dockerfile of an image by the command that builds it.

var (
	builderName  = lazyregexp.New(`(?i)^readme|\.sh$|^makefile$`)
	buildCommand = lazyregexp.New(`(?:docker|podman) (?:image |buildx )?build ((?:\\\r?\n|[^\n;&|#>\x60])+)`)
	// buildOptions are the options of docker build that take a value.
	buildOptions = strings.Fields("-t --tag -f --file --build-arg --target --platform --network --label --cache-from --progress")
)

// taggedServer returns the container as the repository builds its image, if it then certainly runs a server; otherwise nil.
func (r *Reader) taggedServer(c *deployment.Container) *deployment.Container {
	if c.Builds || c.Built != nil || c.KnownImage() != nil || c.Image.Str() == "" {
		return nil
	}
	for _, b := range r.buildsNear(c.At)[strings.TrimSuffix(c.Image.Str(), ":latest")] {
		b.At = c.At
		probe, trial := r.trial(), c.Instance(c.Hostname) // a Dockerfile that is only tried does not count as read
		im := probe.Dockerfile(b)
		if im == nil {
			continue
		}
		im.Apply(trial)
		if model, _, _ := probe.Identify(trial); model != "" && (trial.KnownImage() != nil || slices.ContainsFunc(trial.Trace.Calls, shell.Starts)) {
			built := c.Instance(c.Hostname)
			cmp.Or(r.Dockerfile(b), im).Apply(built)
			return built
		}
	}
	return nil
}

// buildsNear returns, by image, the builds in the READMEs, scripts and Makefiles from a file's folder up to the root of its repository.
func (r *Reader) buildsNear(near source.Place) map[string][]Build {
	defer r.Files.Searching()()
	if known := r.taggedBuilds[near.File]; known != nil {
		return known
	}
	out := map[string][]Build{}
	r.taggedBuilds[near.File] = out
	for up := range r.nearby.DepthInRepository(near) + 1 {
		folder := path.Join(".", strings.Repeat("../", up))
		for _, name := range r.Files.List(near, folder) {
			if !builderName.MatchString(name) {
				continue
			}
			text := r.Files.FromDisk(source.Resolve(near, folder+"/"+name)).Text
			for _, found := range buildCommand.FindAllStringSubmatchIndex(text, source.MaxServers) {
				c := &shell.Call{Args: shell.CommandOf(&source.Tree{Text: text[found[2]:found[3]]})}
				for _, tag := range c.Options("-t", "--tag") {
					image := strings.TrimSuffix(tag.Text, ":latest")
					if moved := path.Join(folder, folderAfter(text[:found[0]])); moved != folder {
						out[image] = append(out[image], buildBy(c, moved))
					}
					out[image] = append(out[image], buildBy(c, folder)) // a README's cd may only enter the repository
				}
			}
		}
	}
	return out
}

// folderAfter returns the subfolder to which the cd commands of a text lead, or ".".
func folderAfter(text string) string {
	folder := "."
	for _, found := range ChangesFolder.FindAllStringSubmatch(text, source.MaxServers) {
		folder = path.Join(folder, found[1])
		if strings.HasPrefix(folder, "..") || path.IsAbs(found[1]) || strings.Contains(folder, "$") {
			folder = "."
		}
	}
	return folder
}

// buildBy reads the arguments of a docker build that runs in a folder.
func buildBy(c *shell.Call, folder string) Build {
	context := deployment.WorkingDirectory.ReplaceAllString(source.FirstOr(c.Operands(buildOptions...), "."), ".")
	b := Build{Context: path.Join(folder, context), target: c.Option("--target"), args: map[string]string{},
		File: path.Join(folder, cmp.Or(c.Option("-f", "--file"), context+"/Dockerfile"))}
	for _, w := range c.Options("--build-arg") {
		if name, value, _ := strings.Cut(w.Text, "="); !strings.Contains(value, "$") {
			b.args[name] = value
		}
	}
	return b
}
