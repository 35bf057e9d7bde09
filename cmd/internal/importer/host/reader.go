// Package host reads the servers of a machine from the files that a playbook or a script leaves on it, and from the
// commands that run there.
package host

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads hosts.
type Reader struct {
	work.Env
	native    *native.Reader
	images    *image.Reader
	manifests *manifest.Store

	Installations []Installation
}

// New returns a Reader that works in env.
func New(env work.Env, native *native.Reader, images *image.Reader, manifests *manifest.Store) *Reader {
	return &Reader{Env: env, native: native, images: images, manifests: manifests}
}
