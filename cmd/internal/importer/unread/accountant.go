// Package unread names what no reader has taken. It knows no format, so it also finds what a reader has overlooked.
package unread

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Accountant compares the files with the Deployment.
type Accountant struct {
	work.Env
	nearby *nearby.Finder
}

// New returns an Accountant that works in env.
func New(env work.Env, nearby *nearby.Finder) *Accountant {
	return &Accountant{Env: env, nearby: nearby}
}
