package helm

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/eval/helmtemplate"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/result"
)

// unrendered is a template that could not be rendered.
type unrendered struct {
	at       source.Place
	why      result.Text
	decisive bool // it seems to concern a broker
}

var harmlessTemplate = lazyregexp.New(`(?i)service|svc|ingress|route|secret|role|rbac|pdb|disruption|networkpolicy|monitor|metrics|tls|cert|hpa|user`)

var brokerTemplate = lazyregexp.New(`kind: *(Kafka(Topic|NodePool)?|RabbitmqCluster|Queue|Broker)\s|kafka-topics|rabbitmq(ctl|admin)`)

// stockTemplate matches the templates of Bitnami's charts that call the brokers' tools. Others were added to a copy.
var stockTemplate = source.AnyOf(`(statefulset|(kafka-provisioning|job)|(scripts-|init-)?configmap|configuration|config-secret|validation)\.yaml`)

// releaseName matches a name that is neither a placeholder nor the path of a chart.
var releaseName = source.AnyOf(`[a-z0-9-]+`)

// render returns the resources of a chart and of those of its dependencies that mention a broker.
func (r *Reader) render(root *localChart) (resources []*source.Tree, failures []unrendered) {
	e := helmtemplate.New(cmp.Or(releaseName.FindString(root.Name), root.name), r.Files, r.Budget, r.Log)
	var manifests []*helmtemplate.Template
	for _, c := range slices.DeleteFunc(root.all(), func(c *localChart) bool { return c.Folder.IsZero() }) {
		helpers, own := r.templatesOf(c)
		for _, f := range helpers {
			if failed := e.Add(f); c.rendered() {
				failures = append(failures, worthTelling(f, failed)...)
			}
		}
		relevant := c == root || product.BrokerWord.MatchString(c.name+imageIn(c.Values).Str()) ||
			slices.ContainsFunc(own, func(f *helmtemplate.Template) bool { return product.BrokerWord.MatchString(f.Text) })
		for _, f := range own {
			if failed := e.Add(f); relevant && failed == nil {
				manifests = append(manifests, f)
			} else if relevant {
				failures = append(failures, worthTelling(f, failed)...)
			}
		}
	}
	for _, f := range manifests {
		r.Out.Rendered[f.At.File] = f.Chart.Values
		docs, failed := e.Render(f)
		resources, failures = append(resources, docs...), append(failures, worthTelling(f, failed)...)
	}
	return resources, failures
}

// templatesOf returns the templates of a chart that define helpers, and those that are to be rendered.
func (r *Reader) templatesOf(c *localChart) (helpers, manifests []*helmtemplate.Template) {
	chart := &helmtemplate.Chart{Name: c.name, Folder: c.Folder, Metadata: c.metadata, Values: c.Values}
	for _, name := range r.Files.FilesBelow(c.Folder, "templates", 3) {
		f := &helmtemplate.Template{File: r.Files.FromDisk(source.Resolve(c.Folder, name)), Chart: chart, Name: c.name + "/" + name}
		switch {
		case strings.HasPrefix(path.Base(name), "_"):
			helpers = append(helpers, f)
		case strings.HasSuffix(name, ".txt") || strings.Contains(name, "/tests/"):
		case c.rendered() || (brokerTemplate.MatchString(f.Text) && !stockTemplate.MatchString(path.Base(name))):
			manifests = append(manifests, f)
		}
	}
	return helpers, manifests
}

// worthTelling returns the failures of a template unless it is harmless.
func worthTelling(f *helmtemplate.Template, failures []helmtemplate.Failure) (out []unrendered) {
	name, decisive := f.Chart.Name+"/"+path.Base(path.Dir(f.Name))+"/"+path.Base(f.Name), brokerTemplate.MatchString(f.Text)
	if !decisive && harmlessTemplate.MatchString(path.Base(name)) {
		return nil
	}
	for _, failure := range failures {
		out = append(out, unrendered{failure.At, failure.Why, decisive || (product.BrokerWord.MatchString(name) && !product.Companion.MatchString(name))})
	}
	return out
}
