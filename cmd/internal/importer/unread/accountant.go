// Package account names what no reader has taken. It knows no format, so it also finds what a reader has overlooked.
package account

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Accountant compares the files with the Deployment.
type Accountant struct {
	work.Env
	nearby *discover.Finder
}

// New returns an Accountant that works in env.
func New(env work.Env, nearby *discover.Finder) *Accountant {
	return &Accountant{Env: env, nearby: nearby}
}
