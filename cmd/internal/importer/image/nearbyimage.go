package image

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the Dockerfile of an image that no file builds.

// nearbyImage looks for the Dockerfile of an unknown image on the command line and in the repository of the file that
// uses the image. It returns the container as that Dockerfile builds it, or nil.
func (r *Reader) nearbyImage(c *deployment.Container, model, role string) *deployment.Container {
	name, _ := source.SplitImage(c.Image.Str())
	var fallback *deployment.Container
	var fallbackUsed map[source.Place]bool
	used := r.Files.Used // a Dockerfile that is only tried does not count as read
	for _, file := range r.nearby.Dockerfiles(c.At, c.Name, model+"-"+role, path.Base(name),
		strings.TrimPrefix(path.Base(name), model+"-"), strings.TrimPrefix(c.Name, model+"-"), role, model) {
		r.Files.Used = maps.Clone(used)
		im := r.withContext(c.At, file)
		if im == nil {
			continue
		}
		alone, built := &deployment.Container{At: c.At}, c.Instance(c.Hostname)
		im.Apply(alone)
		im.Apply(built)
		m, as, _ := r.Identify(alone)
		if m == model && as == role {
			return built
		}
		// RocketMQ's servers can share an image, and a script may start the server only with certain variables.
		if fallback == nil && ((m == "rocketmq" && m == model) || (m == "" && role == "broker" && ServerStart[model].MatchString(r.ScriptsOf(alone)))) {
			fallback, fallbackUsed = built, r.Files.Used
		}
	}
	r.Files.Used = used
	if fallback != nil {
		r.Files.Used = fallbackUsed
	}
	return fallback
}

var (
	registryImage  = lazyregexp.New(`^([^/]*[.:][^/]*)/[^/]+$`)
	publicRegistry = lazyregexp.New(`docker|mirror|hub|proxy`)
)

// inOwnRegistry says that an image lies directly in a registry that is no mirror, so its name does not tell who built it.
func inOwnRegistry(image string) bool {
	m := registryImage.FindStringSubmatch(image)
	return m != nil && !publicRegistry.MatchString(m[1])
}

// ServerStart matches, by product, the text of a script that starts a server.
var ServerStart = map[string]*lazyregexp.Regexp{"kafka": lazyregexp.New(`kafka-server-start`), "rocketmq": CallsRocketMQ,
	"rabbitmq": lazyregexp.New(`(?m)rabbitmq-server( |$)`)}

// ScriptsOf returns the text of the scripts that the commands of a container run.
func (r *Reader) ScriptsOf(c *deployment.Container) string {
	return strings.Join(r.TraceOf(c).Scripts, "")
}

// withContext reads a Dockerfile with the context in which most of the files that it copies exist.
func (r *Reader) withContext(near source.Place, file string) (best *deployment.Image) {
	defer r.Files.Searching()()
	dir, most := path.Dir(file), -1
	contexts := []string{dir, dir + "/..", dir + "/../..", dir + "/../../.."}
	for _, folder := range []string{"config", "conf", "context"} {
		contexts = append(contexts, contexts[0]+"/"+folder, contexts[1]+"/"+folder)
	}
	for _, context := range contexts {
		im := r.Dockerfile(Build{At: near, Context: context, File: file})
		if im == nil {
			return nil
		}
		lacking := slices.DeleteFunc(slices.Clone(im.Layers), func(m deployment.Mount) bool {
			return r.Files.Exists(near, m.Source) || len(r.Files.List(near, m.Source)) > 0
		})
		if found := len(im.Layers) - len(lacking); found > most {
			best, most = im, found
		}
		if len(lacking) == 0 {
			break
		}
	}
	return best
}

// nearbyBase returns the base image of a Dockerfile if a folder of its name in the repository builds it, or else nil.
func (r *Reader) nearbyBase(b Build, from string) *deployment.Image {
	name, _ := source.SplitImage(from)
	if !product.BrokerWord.MatchString(strings.ReplaceAll(name, "-mq", "mq")) || product.PresetFor("image", name) != nil || r.bases >= source.MaxDepth {
		return nil
	}
	r.bases++
	defer func() { r.bases-- }()
	for _, file := range r.nearby.Dockerfiles(b.At, path.Base(name)) {
		if (nearby.DockerfileName(file) == path.Base(name) ||
			(strings.Contains(nearby.DockerfileName(file), "base") && strings.Contains(path.Base(name), "base"))) &&
			!strings.HasSuffix(path.Clean(b.File), path.Join(path.Base(name), "Dockerfile")) && file != path.Clean(b.File) {
			return r.withContext(b.At, file)
		}
	}
	return nil
}
