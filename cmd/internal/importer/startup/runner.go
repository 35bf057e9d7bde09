// Package startup finds what keeps a deployment from starting or from forming its cluster. table.go lists all checks.
package startup

import (
	"sync"

	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Runner runs the checks, and collects the faults in the Deployment.
type Runner struct {
	work.Env
	images    *image.Reader
	manifests *manifest.Store
	hosts     *host.Reader

	WarnedBy map[string]string // the ID of the check that gave a warning, by its text with its place

	subjects  []any // all that were checked
	rerunning sync.Mutex
}

// New returns a Runner that works in env.
func New(env work.Env, images *image.Reader, manifests *manifest.Store, hosts *host.Reader) *Runner {
	return &Runner{Env: env, images: images, manifests: manifests, hosts: hosts, WarnedBy: map[string]string{}}
}
