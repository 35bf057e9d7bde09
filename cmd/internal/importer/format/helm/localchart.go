package helm

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/helmtemplate"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file finds the Helm charts that are among the user's files, with their dependencies. templates.go renders them.

// localChart is a chart or a dependency with the values that it gets.
type localChart struct {
	deployment.Release        // its folder is zero if only a repository has the chart
	name               string // its alias, if it has one
	metadata           *source.Tree
	children           []*localChart
	disabled           []*localChart // the other dependencies, each at the value that disables it
}

// ChartTemplate says that a file is a template of a chart. The whole chart is then read in its place.
func (r *Reader) ChartTemplate(at source.Place, text string) bool {
	if !strings.Contains(text, "{{") || !strings.Contains(filepath.ToSlash(at.File), "templates/") {
		return false
	}
	chart := r.nearby.ChartAbove(at, "", 3)
	if !chart.IsZero() {
		r.ChartFiles = append(r.ChartFiles, chart)
	}
	return !chart.IsZero()
}

var bitnamiChart = lazyregexp.New(`(?i)name: (bitnami|vmware|broadcom)|github\.com/bitnami/|bitnami\.com/assets`)

// bitnamiCopy returns the name of Bitnami's chart of which a folder holds a copy, or "". Their templates need the
// scripts in the image, so their values are read instead.
func (r *Reader) bitnamiCopy(chart source.Place) string {
	metadata := r.Files.FromDisk(chart.File).Text
	if !bitnamiChart.MatchString(metadata) {
		return ""
	}
	if r.Files.YamlAt(chart, "Chart.yaml").Str("name") == "zookeeper" {
		return "bitnami/zookeeper"
	}
	if p, marks := marked(r.Files.YamlAt(chart, "values.yaml"), ""); marks > 2 && strings.HasPrefix(p.Name, "bitnami/") {
		return p.Name
	}
	return ""
}

// chartOfValues returns the chart for which a values file is: one that was given, the one in or above its folder, or one
// nearby that is named after its product.
func (r *Reader) chartOfValues(rel deployment.Release) source.Place {
	own := r.nearby.ChartAbove(rel.At, "", 2)
	if len(r.ChartFiles) > 0 && own.IsZero() {
		return r.ChartFiles[0]
	}
	name := product.Name.FindString(strings.ToLower(rel.Hint))
	if _, marks := marked(rel.Values, name); !own.IsZero() || name == "" || marks > 1 || product.Companion.MatchString(rel.Hint) {
		return own
	}
	for _, parent := range []string{".", "charts", "helm"} {
		if at := r.nearby.ChartAbove(rel.At, path.Join(parent, name), 2); !at.IsZero() {
			r.Log.Assume("", rel.At, "", "these values are assumed to be for the chart in %s", filepath.Dir(at.File))
			return at
		}
	}
	return source.Place{}
}

// inParent returns the release of the chart that contains that of rel in its folder charts and installs it, or else rel.
func (r *Reader) inParent(rel deployment.Release) deployment.Release {
	folder, err := filepath.Abs(filepath.Dir(rel.Folder.File))
	if rel.Folder.IsZero() || err != nil || filepath.Base(filepath.Dir(folder)) != "charts" {
		return rel
	}
	parent := &localChart{Release: deployment.Release{At: rel.At, Folder: r.nearby.ChartIn(rel.Folder, "../..")}}
	if parent.Folder.IsZero() {
		return rel
	}
	r.trial().load(parent, 0)
	own := slices.Equal(filesOfValues(rel.Values), []string{source.Resolve(rel.Folder, "values.yaml")})
	switch installs := slices.ContainsFunc(parent.children, func(c *localChart) bool { return source.SameFile(c.Folder.File, rel.Folder.File) }); {
	case installs && own:
		r.Log.Warn(parent.Folder, "", "the given chart is a subchart of this one, which was read with its values")
		return deployment.Release{At: rel.At, Hint: rel.Hint, Folder: parent.Folder}
	case installs:
		r.Log.Unread("", parent.Folder, "", "the given chart is a subchart of this one, whose values were not read; pass them instead if you install it")
	default:
		for _, child := range parent.disabled {
			if source.SameFile(child.Folder.File, rel.Folder.File) {
				r.Files.Cited = append(r.Files.Cited, child.At)
				r.Log.Assume("", child.At, child.name, "the parent chart disables this subchart; it is simulated as if it were installed by itself")
			}
		}
	}
	return rel
}

// load completes a chart with its own values and its dependencies.
func (r *Reader) load(c *localChart, depth int) {
	c.metadata = r.Files.YamlAt(c.Folder, "Chart.yaml")
	c.name = cmp.Or(c.name, c.metadata.Str("name"), "chart")
	c.Values = cmp.Or(r.Files.YamlAt(c.Folder, "values.yaml").Overlay(c.Values), source.Object(c.Folder))
	if known := r.bitnamiCopy(c.Folder); known != "" {
		c.Chart, c.Version, c.Copied = known, c.metadata.Str("version"), true
		return
	}
	r.Out.Releases++
	if depth == source.MaxDepth || r.Out.Releases > deployment.MaxReleases {
		return
	}
	var folders []source.Place
	for _, name := range r.Files.Entries(c.Folder, "charts") {
		if strings.HasSuffix(name, ".tgz") {
			name += "/" + cmp.Or(r.Files.Entries(c.Folder, "charts/"+name)...)
			if r.nearby.ChartIn(c.Folder, "charts/"+name).IsZero() &&
				product.BrokerWord.MatchString(name) {
				r.Log.Unread("", source.StartOf(source.Resolve(c.Folder, "charts/"+name)), "", "the archive could not be unpacked")
			}
		}
		if at := r.nearby.ChartIn(c.Folder, "charts/"+name); !at.IsZero() {
			folders = append(folders, at)
		}
	}
	declared := slices.Concat(c.metadata.Items("dependencies"), r.Files.YamlAt(c.Folder, "requirements.yaml").Items("dependencies"))
	for _, at := range folders { // Helm also installs the subcharts that Chart.yaml does not list
		name := r.Files.YamlAt(at, "Chart.yaml").Get("name")
		if name != nil && !slices.ContainsFunc(declared, func(d *source.Tree) bool { return d.Str("name") == name.Text }) {
			declared = append(declared, source.Nested([]string{"name"}, name))
		}
	}
	for _, d := range declared {
		child := r.dependency(c, d, folders)
		if !child.Folder.IsZero() {
			r.load(child, depth+1)
		}
		c.Values = c.Values.Overlay(source.Nested([]string{child.name}, child.Values))
		on, at := isEnabled(d, c.Values)
		if on {
			c.children = append(c.children, child)
			continue
		}
		child.At, c.disabled = at, append(c.disabled, child)
		if brokerKey.MatchString(d.Str("name")) && depth == 0 {
			r.disabled(at, child.name)
		}
	}
}

// dependency describes an entry of dependencies:. folders are the subcharts that the parent contains.
func (r *Reader) dependency(parent *localChart, d *source.Tree, folders []source.Place) *localChart {
	c := &localChart{name: cmp.Or(d.Str("alias"), d.Str("name"))}
	c.Chart, c.Version, c.Hint = d.Str("repository")+"/"+d.Str("name"), d.Str("version"), c.name
	c.At, c.Name, c.Namespace = cmp.Or(parent.Values.PlaceOf(c.name), d.At), parent.Name, parent.Namespace
	c.Values = cmp.Or(parent.Values.Get(c.name), source.Object(c.At))
	if c.Values.Kind != source.Mapping {
		c.Values = source.Object(c.At)
	}
	c.Values = c.Values.Overlay(source.Nested([]string{"global"}, parent.Values.Get("global")))
	for _, lock := range []string{"Chart.lock", "requirements.lock"} {
		for _, locked := range r.Files.YamlAt(parent.Folder, lock).Items("dependencies") {
			if locked.Str("name") == d.Str("name") && !exactVersion.MatchString(c.Version) {
				c.Version = locked.Str("version")
			}
		}
	}
	for _, at := range folders {
		if metadata := r.Files.YamlAt(at, "Chart.yaml"); metadata.Str("name") == d.Str("name") && (c.Folder.IsZero() || metadata.Str("version") == c.Version) {
			c.Folder = at
		}
	}
	if folder, local := strings.CutPrefix(d.Str("repository"), "file://"); local && c.Folder.IsZero() {
		c.Folder = r.nearby.ChartIn(parent.Folder, folder)
	}
	// A repository of charts often publishes the dependencies of its charts too.
	defer r.Files.Searching()()
	beside := r.nearby.ChartIn(parent.Folder, "../"+d.Str("name"))
	if c.Folder.IsZero() && !beside.IsZero() && beside != parent.Folder && !strings.Contains(c.Chart, "bitnami") && product.PresetFor("chart", c.Chart) == nil &&
		r.Files.YamlAt(beside, "Chart.yaml").Str("name") == d.Str("name") {
		c.Folder = beside
		if product.BrokerWord.MatchString(c.name) && c.Values.Str("enabled") != "false" {
			r.Log.Warn(d.At, c.name, "the dependency is assumed to be the chart in %s", filepath.Dir(beside.File))
		}
	}
	return c
}

var exactVersion = lazyregexp.New(`^v?\d+\.\d+\.\d+`)

// isEnabled evaluates the condition and the tags of a dependency. at is the place of the value that decides.
func isEnabled(dependency, values *source.Tree) (on bool, at source.Place) {
	for _, condition := range strings.Split(dependency.Str("condition"), ",") {
		v := values.Get(strings.Split(strings.TrimSpace(condition), ".")...)
		if on, ok := helmtemplate.Value(v).(bool); ok {
			return on, v.At
		}
	}
	for _, tag := range dependency.Get("tags").Texts() {
		v := values.Get("tags", tag)
		if on, ok := helmtemplate.Value(v).(bool); on {
			return true, v.At
		} else if ok {
			at = v.At
		}
	}
	return at.IsZero(), at
}

// all returns a chart and its enabled dependencies, the dependencies first.
func (c *localChart) all() (out []*localChart) {
	for _, child := range c.children {
		out = append(out, child.all()...)
	}
	return append(out, c)
}

// rendered says that the templates of a chart are there to be rendered.
func (c *localChart) rendered() bool { return !c.Folder.IsZero() && !c.Copied }

func (c *localChart) isZooKeeper() bool {
	return strings.HasSuffix(c.Chart, "zookeeper") && !c.rendered()
}

// readLocal reads a release whose chart is among the user's files. It reports false if that told nothing, so that only the
// keys of the values are left to go by.
func (r *Reader) readLocal(rel *deployment.Release) bool {
	root, warnings := &localChart{Release: *rel}, len(r.Log.Warnings)
	r.load(root, 0)
	rel.Values, r.Files.Used[source.StartOf(source.Resolve(rel.Folder, "values.yaml"))] = root.Values, true
	if root.isZooKeeper() {
		rel.Chart = root.Chart
		return false
	}
	if root.Copied {
		r.Log.Warn(rel.Folder, "", "this is a copy of %s; its values and added templates were read, and its own templates are assumed to be unchanged", root.Chart)
	}
	resources, failures := r.render(root)
	// A workload shows that it runs a broker only with its ConfigMaps.
	probe := r.trial()
	probe.manifests.Append(resources...)
	own := slices.ContainsFunc(resources, probe.manifests.DeploysBroker)
	remote := r.unrenderedCharts(root)
	found := own || len(remote) > 0 || slices.ContainsFunc(resources, func(t *source.Tree) bool {
		return concernsCluster(probe, t)
	})
	for _, t := range resources {
		if found {
			r.manifests.Add(t)
		}
	}
	r.readDependencies(root, own, remote)
	for _, f := range failures {
		if f.decisive || (!found && (productOf(*rel) != "" || product.Name.MatchString(rel.Hint))) {
			r.Log.Unread("", f.at, "", "%s", f.why)
		}
	}
	if !found && len(resources) > 0 && len(failures) == 0 {
		r.Log.Skip(rel.At, root.name, "the templates of this chart deploy no broker")
		r.skipWorkloads(resources, probe)
		return true
	}
	return found || (len(failures) == 0 && len(r.Log.Warnings) > warnings)
}

// unrenderedCharts returns the dependencies that may deploy a broker and of which only the values are read.
func (r *Reader) unrenderedCharts(root *localChart) []*localChart {
	var remote []*localChart
	for _, c := range root.all() {
		if isStrimziOperator(c.Release) {
			r.Out.NoteStrimzi(cmp.Or(c.metadata.Str("version"), c.Version))
		}
		if !c.rendered() && !c.isZooKeeper() && (productOf(c.Release) != "" || len(nestedReleases(c.Values, 1)) > 0 ||
			(len(c.Values.Items("extraDeploy")) > 0 && product.BrokerWord.MatchString(c.Chart))) {
			remote = append(remote, c)
		}
	}
	return remote
}

// readDependencies reads such dependencies. own says that the rendered templates deploy a broker too.
func (r *Reader) readDependencies(root *localChart, own bool, remote []*localChart) {
	keepers := slices.DeleteFunc(root.all(), func(c *localChart) bool { return !c.isZooKeeper() })
	for _, c := range remote {
		folder, first := c.Folder, len(r.Out.Machines)
		c.Folder, c.Installed = (source.Place{}), true
		if len(keepers) > 0 {
			c.SiblingZooKeeper = keepers[0].Values
		}
		if p, _ := r.chartOf(c.Release, productOf(c.Release)); own && p == nil && productOf(c.Release) != "" {
			r.Log.Unread("", c.At, c.name, "this dependency is neither among the files nor a known chart, so it was not read")
			continue
		}
		r.Read(c.Release)
		if c.Copied && len(r.Out.Machines) > first {
			r.applyEdits(folder, r.Out.Machines[first].Model, r.Out.Machines[first:])
		}
	}
	if own && len(remote) == 0 && len(keepers) > 0 {
		r.zooKeeperRelease(keepers[0].Release)
	}
}

// skipWorkloads says why the containers that are named after a broker are none.
func (r *Reader) skipWorkloads(resources []*source.Tree, probe *Reader) {
	for _, t := range resources {
		if !source.WorkloadKind.MatchString(t.Str("kind")) {
			continue
		}
		for _, c := range probe.manifests.PodContainers(t) {
			if _, _, why := probe.images.Identify(c); why != "" && product.BrokerWord.MatchString(c.Name) {
				r.Log.Skip(c.At, c.Name, why)
			}
		}
	}
}

// concernsCluster says that a resource is a topic, a queue, a policy, a release or a coordinator.
func concernsCluster(probe *Reader, t *source.Tree) bool {
	return manifest.StateKind.MatchString(source.KindOf(t)) || releaseKind.MatchString(source.KindOf(t)) ||
		probe.manifests.Runs(t, "zookeeper") || probe.manifests.Runs(t, "namesrv")
}

// releaseKind matches the kinds of resources that install a chart.
var releaseKind = lazyregexp.New(` HelmRelease$|^argoproj\.io Application$`)

// RenderFolder returns the resources of the chart in a folder, with its own values.
func (r *Reader) RenderFolder(folder string) []*source.Tree {
	chart := &localChart{Release: deployment.Release{Folder: source.StartOf(filepath.Join(folder, "Chart.yaml"))}}
	r.load(chart, 0)
	resources, _ := r.render(chart)
	return resources
}
