package importer

import (
	"path"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/ansible"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/compose"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/helm"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/kube"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/terraform"
	"github.com/mqsim/mqsim/cmd/internal/importer/group"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/startup"
	"github.com/mqsim/mqsim/cmd/internal/importer/unread"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// This file connects the readers: it is the only place that knows which package reads which kind of task.

// reader holds the readers of all formats for one set of files, and is their work list.
type reader struct {
	work.Env
	pending
	ignore []string // see Options.Ignore

	// What the formats build on.
	nearby    *nearby.Finder
	native    *native.Reader
	images    *image.Reader
	manifests *manifest.Store
	hosts     *host.Reader

	// The formats.
	ansible   *ansible.Reader
	terraform *terraform.Reader
	compose   *compose.Reader
	helm      *helm.Reader
	kube      *kube.Reader

	// What uses their results.
	checks  *startup.Runner
	groups  *group.Grouper
	account *unread.Accountant
	entries *clusterReader
}

func newReader(opt Options) *reader {
	access := source.WithArchives(source.Access{Open: opt.Open, List: opt.List, Executable: opt.Executable})
	shared := work.Options{Nodes: opt.Nodes, Version: opt.Version, Chart: opt.Chart, Profiles: opt.Profiles, NameFromRoot: opt.NameFromRoot}
	r := connect(work.NewEnv(shared, access))
	r.ignore = opt.Ignore
	return r
}

// connect creates all readers.
func connect(env work.Env) *reader {
	r := &reader{Env: env}
	r.Work = r
	r.nearby = nearby.New(r.Env)
	r.native = native.New(r.Env)
	r.images = image.New(r.Env, r.nearby, r.native, func() *image.Reader { return r.trial().images })
	r.manifests = manifest.New(r.Env, r.nearby, r.native, r.images)
	r.hosts = host.New(r.Env, r.native, r.images, r.manifests)
	r.ansible = ansible.New(r.Env, r.nearby, r.images, r.manifests, r.hosts)
	r.terraform = terraform.New(r.Env, r.nearby, r.native, r.manifests, r.hosts, func() *terraform.Reader { return r.trial().terraform })
	r.compose = compose.New(r.Env, r.nearby, r.native, r.images, r.hosts, func() *compose.Reader { return r.trial().compose })
	r.helm = helm.New(r.Env, r.nearby, r.native, r.images, r.manifests, func() *helm.Reader { return r.trial().helm }, r.releasesOf)
	r.kube = kube.New(r.Env, r.native, r.images, r.manifests, func() *kube.Reader { return r.trial().kube })
	r.checks = startup.New(r.Env, r.images, r.manifests, r.hosts)
	r.groups = group.New(r.Env, r.nearby)
	r.account = unread.New(r.Env, r.nearby)
	r.entries = &clusterReader{Env: r.Env, nearby: r.nearby, native: r.native, images: r.images, checks: r.checks, groups: r.groups, concerns: map[int]*Cluster{}}
	return r
}

// trial returns a reader that sees the same files and resources, and whose results are dropped.
func (r *reader) trial() *reader {
	out := connect(r.trialEnv(r.Budget))
	out.manifests.Inherit(r.manifests)
	return out
}

// trialEnv returns an environment with the same files, and with a log and a deployment of its own.
func (r *reader) trialEnv(budget *source.Budget) work.Env {
	log := source.NewLog()
	return work.Env{Options: r.Options, Files: r.Files.Trial(log), Log: log, Budget: budget, Out: deployment.New()}
}

// Add implements work.List.
func (r *reader) Add(task work.Task) {
	switch t := task.(type) {
	case work.File:
		r.readFile(t.Content.At, t.Name, t.Content.Text)
	case work.Document:
		r.document(t.Content)
	case work.Settings:
		r.settingsFile(t.Content.Text, t.Content.At)
	case work.Services:
		r.compose.AddServices(t)
	case work.Release:
		r.helm.Read(t.Release)
	case work.Chart:
		r.manifests.Folders[t.Folder] = r.helm.RenderFolder(t.Folder)
	case work.Script:
		r.helm.ReadScript(t.Content)
	case work.Commands:
		r.helm.ReadCommands(t)
	case work.Resources:
		for i := 0; i < len(r.manifests.Resources()); i++ { // a release can add resources
			r.helm.ReleaseResource(r.manifests.Resources()[i])
		}
		r.kube.Read()
	}
}

// Check implements work.List.
func (r *reader) Check(subject any) { r.checks.Run(subject) }

// releasesOf returns the releases that a file installs, without reading them.
func (r *reader) releasesOf(f source.File) (found []deployment.Release) {
	trial := connect(r.trialEnv(&source.Budget{})) // nobody has asked for this file, so its size must not end the reading
	trial.Files.Given = []source.File{f}
	trial.helm.Found = &found
	if path.Ext(f.At.File) == ".tf" {
		trial.terraform.Read(trial.Files.Given)
	} else {
		trial.helm.FindReleases(f)
	}
	return found
}
