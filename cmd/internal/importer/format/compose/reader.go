// Package compose reads what Docker runs: Compose projects, scripts with docker run, and single Dockerfiles.
package compose

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads Compose files, scripts and Dockerfiles.
type Reader struct {
	work.Env
	nearby *nearby.Finder
	native *native.Reader
	images *image.Reader
	hosts  *host.Reader
	trial  func() *Reader // returns a reader of the same files whose results are dropped

	ComposeFiles []*source.Tree
	Variables    source.Items                   // of .env files on the command line
	execs        []*shell.Call                  // the programs that a script runs in the containers of the Compose files
	composeHost  *deployment.Container          // has the files that a script writes before it starts the Compose files
	overriding   map[source.Place][]*shell.Call // by given file of settings, the commands that start Kafka with it and --override
}

// New returns a Reader that works in env.
func New(env work.Env, nearby *nearby.Finder, native *native.Reader, images *image.Reader, hosts *host.Reader, trial func() *Reader) *Reader {
	return &Reader{Env: env, nearby: nearby, native: native, images: images, hosts: hosts, trial: trial, overriding: map[source.Place][]*shell.Call{}}
}
