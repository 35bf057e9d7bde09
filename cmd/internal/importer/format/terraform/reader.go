// Package terraform reads Terraform modules: managed services, releases, resources, containers and start scripts.
package terraform

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads Terraform files.
type Reader struct {
	work.Env
	nearby    *nearby.Finder
	native    *native.Reader
	manifests *manifest.Store
	hosts     *host.Reader
	trial     func() *Reader // returns a reader of the same files whose results are dropped

	containers   *deployment.Project // those of Terraform's provider for Docker
	modules      []string            // the folders of the Terraform modules that were read for a call
	Deploying    []*Module           // the Terraform modules that deploy a broker, or call a given one
	startedHosts int                 // virtual machines of Terraform that were read
	generated    int                 // elements that the function range of Terraform returned
}

// New returns a Reader that works in env.
func New(env work.Env, nearby *nearby.Finder, native *native.Reader, manifests *manifest.Store, hosts *host.Reader, trial func() *Reader) *Reader {
	return &Reader{Env: env, nearby: nearby, native: native, manifests: manifests, hosts: hosts, trial: trial}
}
