// Package nearby searches around the given files for those that nothing names: Dockerfiles, charts, examples of missing
// files, and notes that tell a version.
package nearby

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Finder searches the folders around the given files.
type Finder struct {
	work.Env

	GivenDockerfiles []source.File
}

// New returns a Finder that works in env.
func New(env work.Env) *Finder {
	return &Finder{Env: env}
}
