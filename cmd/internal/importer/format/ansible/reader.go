// Package ansible reads Ansible projects: it evaluates their inventories, variables and tasks for each host.
//
// Only a real run knows gathered facts, the results of tasks and vaults. So a setting that depends on one keeps its default, with a warning,
// a task whose condition depends on one is taken to run, and so is every handler. The settings of a role outside the project are
// guessed from the names of its variables.
package ansible

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads an Ansible project.
type Reader struct {
	work.Env
	nearby    *nearby.Finder
	images    *image.Reader
	manifests *manifest.Store
	hosts     *host.Reader

	Deploys   bool     // the Ansible project has added a server, a resource or a release
	Playbooks []string // those that write a server's files
}

// New returns a Reader that works in env.
func New(env work.Env, nearby *nearby.Finder, images *image.Reader, manifests *manifest.Store, hosts *host.Reader) *Reader {
	return &Reader{Env: env, nearby: nearby, images: images, manifests: manifests, hosts: hosts}
}
