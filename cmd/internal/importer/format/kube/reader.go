// Package kube reads the servers, topics and queues in Kubernetes workloads and in the resources of the brokers' operators.
package kube

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads the resources in a Store.
type Reader struct {
	work.Env
	native    *native.Reader
	images    *image.Reader
	manifests *manifest.Store
	trial     func() *Reader // returns a reader of the same files whose results are dropped

}

// New returns a Reader that works in env.
func New(env work.Env, native *native.Reader, images *image.Reader, manifests *manifest.Store, trial func() *Reader) *Reader {
	return &Reader{Env: env, native: native, images: images, manifests: manifests, trial: trial}
}
