package compose

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/credential"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the variables that a cluster uses, and the files that set them although Compose reads those only with --env-file.

var (
	// environmentFile matches the paths of files such as .env.production and env/prod.env.
	environmentFile = lazyregexp.New(`^((envs?|environments|config)/)?(\.env[.-][^/]+|[^/]+\.env)$`)
	exampleFile     = lazyregexp.New(`example|sample|template|\b(dist|default|tpl)\b`)
)

// clusterKeys are the keys of a service on which its cluster can depend.
var clusterKeys = strings.Fields("image build command entrypoint environment env_file volumes deploy scale hostname cpus cpuset cpu_quota cpu_period mem_limit")

// listReferences returns the variables to which a part of a Compose file refers.
func listReferences(p *deployment.Project, part *source.Tree) (names []string) {
	part.Walk(func(t *source.Tree) {
		names = append(names, p.References[source.Place{File: t.At.File, Line: t.At.Line}]...)
	})
	return names
}

// listVariables returns the variables to which the clusterKeys of a service refer.
func listVariables(p *deployment.Project, service *source.Tree) (names []string) {
	for _, key := range clusterKeys {
		names = append(names, listReferences(p, service.Peek(key))...)
	}
	return names
}

// readAndTrace reads a container, and notes the variables on which its servers, topics, queues and client settings depend.
func (r *Reader) readAndTrace(p *deployment.Project, c *deployment.Container) {
	parts, settings := r.Out.CountParts(), len(r.native.ApplicationVariables)
	r.images.ReadContainer(c)
	r.native.SpringVariables(c.Env)

	for _, it := range r.native.ApplicationVariables[settings:] {
		p.Used = append(p.Used, p.References[source.Place{File: it.At.File, Line: it.At.Line}]...)
	}
	if r.Out.CountParts() == parts {
		return
	}

	p.Used, p.EnvFiles = append(p.Used, listVariables(p, c.Definition)...), append(p.EnvFiles, c.EnvFiles...)
	for _, it := range c.Env {
		if filepath.Base(it.At.File) == ".env" && product.BrokerWord.MatchString(it.Name) { // it is the service's env_file too
			p.Used = append(p.Used, it.Name)
		}
	}
}

// listChosen returns the variables of the given files that stand in for .env.
func (r *Reader) listChosen() source.Items {
	return slices.DeleteFunc(slices.Clone(r.Variables), func(it source.Item) bool { return filepath.Base(it.At.File) == ".env" })
}

// accountForEnvFiles names the files for --env-file that set what the cluster uses. One that sets the same variables as a given file
// is an alternative, which the user has decided against.
func (r *Reader) accountForEnvFiles(p *deployment.Project) {
	defer r.Files.Searching()()
	used := slices.Concat(p.Used, listReferences(p, p.Volumes), listReferences(p, p.Name), []string{"COMPOSE_PROJECT_NAME", "COMPOSE_PROFILES"})
	chosen := r.listChosen()

	for _, name := range r.Files.FilesBelow(p.At, ".", 1) {
		if !environmentFile.MatchString(name) || exampleFile.MatchString(path.Base(name)) || slices.Contains(p.EnvFiles, source.Resolve(p.At, name)) {
			continue
		}

		var parts []source.Place
		f := r.Files.FromDisk(source.Resolve(p.At, name))
		for _, it := range r.native.ReadEnv(f.Text, f.At, nil) {
			if slices.Contains(used, it.Name) && !chosen.Has(it.Name) && !credential.IsName(it.Name) {
				parts = append(parts, it.At)
			}
		}
		r.Log.UnreadParts("", parts, "", nearby.UnreadVariables, p.At.File)
	}
}
