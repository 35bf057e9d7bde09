// Package image finds out what a container runs. It evaluates the Dockerfile and the commands, and applies the rules by
// which an image turns variables and mounted files into the settings of a server.
package image

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads containers.
type Reader struct {
	work.Env
	nearby *nearby.Finder
	native *native.Reader
	trial  func() *Reader // returns a reader of the same files whose results are dropped

	bases         int                           // of Dockerfiles that are being read
	taggedBuilds  map[string]map[string][]Build // the results of buildsNear
	scriptOutputs map[string][]deployment.Mount // the results of writtenBy
}

// New returns a Reader that works in env.
func New(env work.Env, nearby *nearby.Finder, native *native.Reader, trial func() *Reader) *Reader {
	return &Reader{Env: env, nearby: nearby, native: native, trial: trial, taggedBuilds: map[string]map[string][]Build{},
		scriptOutputs: map[string][]deployment.Mount{}}
}
