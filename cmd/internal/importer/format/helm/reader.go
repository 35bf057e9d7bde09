// Package helm reads Helm releases: the values of known charts, the templates of local ones, and the commands and
// resources that install them.
package helm

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/native"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// Reader reads releases.
type Reader struct {
	work.Env
	nearby     *nearby.Finder
	native     *native.Reader
	images     *image.Reader
	manifests  *manifest.Store
	trial      func() *Reader                         // returns a reader of the same files whose results are dropped
	releasesOf func(source.File) []deployment.Release // returns those that a file of any format installs

	installed  map[string]int        // the releases of each product
	ChartFiles []source.Place        // of Chart.yaml, for each that is given or whose templates are
	Found      *[]deployment.Release // if it is set, releases are collected here and not read
}

// New returns a Reader that works in env.
func New(env work.Env, nearby *nearby.Finder, native *native.Reader, images *image.Reader,
	manifests *manifest.Store, trial func() *Reader, releasesOf func(source.File) []deployment.Release) *Reader {
	return &Reader{Env: env, nearby: nearby, native: native, images: images, manifests: manifests, trial: trial,
		releasesOf: releasesOf, installed: map[string]int{}}
}
