// Package ansible reads Ansible projects: it evaluates their inventories, variables and tasks for each host.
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
