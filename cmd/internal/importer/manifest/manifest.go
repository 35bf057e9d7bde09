// Package manifest keeps the Kubernetes resources of all formats, resolves the references between them, and describes
// their pods as containers.
package manifest

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Store holds the resources.
type Store struct {
	work.Env
	nearby *nearby.Finder
	native *native.Reader
	images *image.Reader

	resourceList
	sought  map[string]bool           // the clusters that were looked for in neighbouring files
	Folders map[string][]*source.Tree // the Kubernetes resources in the folders of those that were given
	created map[string]*source.Tree   // the data of ConfigMaps that commands create
}

// New returns a Store that works in env.
func New(env work.Env, nearby *nearby.Finder, native *native.Reader, images *image.Reader) *Store {
	return &Store{Env: env, nearby: nearby, native: native, images: images, resourceList: newResourceList(),
		sought: map[string]bool{}, Folders: map[string][]*source.Tree{}, created: map[string]*source.Tree{}}
}

// Inherit gives a new store the resources of another one, which does not see what is added.
func (r *Store) Inherit(from *Store) {
	r.Folders, r.resourceList = from.Folders, from.fork()
}
