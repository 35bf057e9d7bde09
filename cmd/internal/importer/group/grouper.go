// Package group decides which servers form a cluster, and which files describe the same server.
package group

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Grouper sorts the servers of a Deployment.
type Grouper struct {
	work.Env
	nearby *nearby.Finder
}

// New returns a Grouper that works in env.
func New(env work.Env, nearby *nearby.Finder) *Grouper {
	return &Grouper{Env: env, nearby: nearby}
}
