package importer

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file finds the Helm charts that are among the user's files, with their dependencies. render.go renders them.

// localChart is a chart or a dependency with the values that it gets.
type localChart struct {
	release         // its folder is zero if only a repository has the chart
	name     string // its alias, if it has one
	metadata *tree
	children []*localChart
	disabled []*localChart // the other dependencies, each at the value that disables it
}

// chartIn returns the place of Chart.yaml in a folder, or zero if the folder holds no chart. werf needs no such file.
func (r *reader) chartIn(by Place, folder string) Place {
	at := Place{resolve(by, folder+"/Chart.yaml"), 1, 1}
	if r.exists(at, "Chart.yaml") || filepath.Base(filepath.Dir(at.File)) == ".helm" && len(r.entries(at, ".")) > 0 {
		return at
	}
	return Place{}
}

// chartAbove returns the first chart at a path below the folder of a file, or below one of some levels above it.
func (r *reader) chartAbove(by Place, folder string, levels int) Place {
	if folder == "" {
		defer r.searching()()
	}
	for up := range levels + 1 {
		if at := r.chartIn(by, path.Join(".", strings.Repeat("../", up), folder)); !at.IsZero() {
			return at
		}
	}
	return Place{}
}

// chartTemplate says that a file is a template of a chart. The whole chart is then read in its place.
func (r *reader) chartTemplate(at Place, text string) bool {
	if !strings.Contains(text, "{{") || !strings.Contains(filepath.ToSlash(at.File), "templates/") {
		return false
	}
	chart := r.chartAbove(at, "", 3)
	if !chart.IsZero() {
		r.chartFiles = append(r.chartFiles, chart)
	}
	return !chart.IsZero()
}

// yamlAt returns the first document of a file that no argument names; nil if it is missing or broken.
func (r *reader) yamlAt(by Place, name string) *tree {
	f := r.fromDisk(resolve(by, name))
	return cmp.Or((&notes{}).readYAML(f.text, f.at)...)
}

var bitnamiChart = lazyregexp.New(`(?i)name: (bitnami|vmware|broadcom)|github\.com/bitnami/|bitnami\.com/assets`)

// bitnamiCopy returns the name of Bitnami's chart of which a folder holds a copy, or "". Their templates need the
// scripts in the image, so their values are read instead.
func (r *reader) bitnamiCopy(chart Place) string {
	metadata := r.fromDisk(chart.File).text
	if !bitnamiChart.MatchString(metadata) {
		return ""
	}
	if r.yamlAt(chart, "Chart.yaml").str("name") == "zookeeper" {
		return "bitnami/zookeeper"
	}
	if p, marks := marked(r.yamlAt(chart, "values.yaml"), ""); marks > 2 && strings.HasPrefix(p.Name, "bitnami/") {
		return p.Name
	}
	return ""
}

// chartOfValues returns the chart for which a values file is: one that was given, the one in or above its folder, or one
// nearby that is named after its product.
func (r *reader) chartOfValues(rel release) Place {
	own := r.chartAbove(rel.at, "", 2)
	if len(r.chartFiles) > 0 && own.IsZero() {
		return r.chartFiles[0]
	}
	name := productName.FindString(strings.ToLower(rel.hint))
	if _, marks := marked(rel.values, name); !own.IsZero() || name == "" || marks > 1 || companion.MatchString(rel.hint) {
		return own
	}
	for _, parent := range []string{".", "charts", "helm"} {
		if at := r.chartAbove(rel.at, path.Join(parent, name), 2); !at.IsZero() {
			r.assume("", rel.at, "", "these values are assumed to be for the chart in %s", filepath.Dir(at.File))
			return at
		}
	}
	return Place{}
}

// inParent returns the release of the chart that contains that of rel in its folder charts and installs it, or else rel.
func (r *reader) inParent(rel release) release {
	folder, err := filepath.Abs(filepath.Dir(rel.folder.File))
	if rel.folder.IsZero() || err != nil || filepath.Base(filepath.Dir(folder)) != "charts" {
		return rel
	}
	parent := &localChart{release: release{at: rel.at, folder: r.chartIn(rel.folder, "../..")}}
	if parent.folder.IsZero() {
		return rel
	}
	r.probe().load(parent, 0)
	own := slices.Equal(filesOfValues(rel.values), []string{resolve(rel.folder, "values.yaml")})
	switch installs := slices.ContainsFunc(parent.children, func(c *localChart) bool { return sameFile(c.folder.File, rel.folder.File) }); {
	case installs && own:
		r.warn(parent.folder, "", "the given chart is a subchart of this one, which was read with its values")
		return release{at: rel.at, hint: rel.hint, folder: parent.folder}
	case installs:
		r.unread("", parent.folder, "", "the given chart is a subchart of this one, whose values were not read; pass them instead if you install it")
	default:
		for _, child := range parent.disabled {
			if sameFile(child.folder.File, rel.folder.File) {
				r.assume("", child.at, child.name, "the parent chart disables this subchart; it is simulated as if it were installed by itself")
			}
		}
	}
	return rel
}

// load completes a chart with its own values and its dependencies.
func (r *reader) load(c *localChart, depth int) {
	c.metadata = r.yamlAt(c.folder, "Chart.yaml")
	c.name = cmp.Or(c.name, c.metadata.str("name"), "chart")
	c.values = cmp.Or(r.yamlAt(c.folder, "values.yaml").overlay(c.values), &tree{kind: mapping, at: c.folder})
	if known := r.bitnamiCopy(c.folder); known != "" {
		c.chart, c.version, c.copied = known, c.metadata.str("version"), true
		return
	}
	if r.releases++; depth == maxDepth || r.releases > maxReleases {
		return
	}
	var folders []Place
	for _, name := range r.entries(c.folder, "charts") {
		if strings.HasSuffix(name, ".tgz") {
			if name += "/" + cmp.Or(r.entries(c.folder, "charts/"+name)...); r.chartIn(c.folder, "charts/"+name).IsZero() && brokerWord.MatchString(name) {
				r.unread("", Place{resolve(c.folder, "charts/"+name), 1, 1}, "", "the archive could not be unpacked")
			}
		}
		if at := r.chartIn(c.folder, "charts/"+name); !at.IsZero() {
			folders = append(folders, at)
		}
	}
	declared := slices.Concat(c.metadata.items("dependencies"), r.yamlAt(c.folder, "requirements.yaml").items("dependencies"))
	for _, at := range folders { // Helm also installs the subcharts that Chart.yaml does not list
		name := r.yamlAt(at, "Chart.yaml").get("name")
		if name != nil && !slices.ContainsFunc(declared, func(d *tree) bool { return d.str("name") == name.text }) {
			declared = append(declared, nested([]string{"name"}, name))
		}
	}
	for _, d := range declared {
		child := r.dependency(c, d, folders)
		if !child.folder.IsZero() {
			r.load(child, depth+1)
		}
		c.values = c.values.overlay(nested([]string{child.name}, child.values))
		on, at := isEnabled(d, c.values)
		if on {
			c.children = append(c.children, child)
			continue
		}
		child.at, c.disabled = at, append(c.disabled, child)
		if brokerKey.MatchString(d.str("name")) && depth == 0 {
			r.disabled(at, child.name)
		}
	}
}

// dependency describes an entry of dependencies:. folders are the subcharts that the parent contains.
func (r *reader) dependency(parent *localChart, d *tree, folders []Place) *localChart {
	c := &localChart{name: cmp.Or(d.str("alias"), d.str("name"))}
	c.chart, c.version, c.hint = d.str("repository")+"/"+d.str("name"), d.str("version"), c.name
	c.at = cmp.Or(parent.values.placeOf(c.name), d.at)
	c.values = cmp.Or(parent.values.get(c.name), &tree{kind: mapping, at: c.at})
	if c.values.kind != mapping {
		c.values = &tree{kind: mapping, at: c.at}
	}
	c.values = c.values.overlay(nested([]string{"global"}, parent.values.get("global")))
	for _, lock := range []string{"Chart.lock", "requirements.lock"} {
		for _, locked := range r.yamlAt(parent.folder, lock).items("dependencies") {
			if locked.str("name") == d.str("name") && !exactVersion.MatchString(c.version) {
				c.version = locked.str("version")
			}
		}
	}
	for _, at := range folders {
		if metadata := r.yamlAt(at, "Chart.yaml"); metadata.str("name") == d.str("name") && (c.folder.IsZero() || metadata.str("version") == c.version) {
			c.folder = at
		}
	}
	if folder, local := strings.CutPrefix(d.str("repository"), "file://"); local && c.folder.IsZero() {
		c.folder = r.chartIn(parent.folder, folder)
	}
	// A repository of charts often publishes the dependencies of its charts too.
	defer r.searching()()
	beside := r.chartIn(parent.folder, "../"+d.str("name"))
	if c.folder.IsZero() && !beside.IsZero() && beside != parent.folder && !strings.Contains(c.chart, "bitnami") && presetFor("chart", c.chart) == nil &&
		r.yamlAt(beside, "Chart.yaml").str("name") == d.str("name") {
		if c.folder = beside; brokerWord.MatchString(c.name) && c.values.str("enabled") != "false" {
			r.warn(d.at, c.name, "the dependency is assumed to be the chart in %s", filepath.Dir(beside.File))
		}
	}
	return c
}

var exactVersion = lazyregexp.New(`^v?\d+\.\d+\.\d+`)

// isEnabled evaluates the condition and the tags of a dependency. at is the place of the value that decides.
func isEnabled(dependency, values *tree) (on bool, at Place) {
	for _, condition := range strings.Split(dependency.str("condition"), ",") {
		if v := values.get(strings.Split(strings.TrimSpace(condition), ".")...); v != nil && v.tag == "!!bool" {
			return v.text == "true", v.at
		}
	}
	for _, tag := range dependency.get("tags").texts() {
		if v := values.get("tags", tag); v.str() == "true" {
			return true, v.at
		} else if v.str() == "false" {
			at = v.at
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
func (c *localChart) rendered() bool { return !c.folder.IsZero() && !c.copied }

func (c *localChart) isZooKeeper() bool {
	return strings.HasSuffix(c.chart, "zookeeper") && !c.rendered()
}

// readLocal reads a release whose chart is among the user's files. It reports false if that told nothing, so that only the
// keys of the values are left to go by.
func (r *reader) readLocal(rel *release) bool {
	root, warnings := &localChart{release: *rel}, len(r.warnings)
	r.load(root, 0)
	rel.values, r.used[Place{resolve(rel.folder, "values.yaml"), 1, 1}] = root.values, true
	if root.isZooKeeper() {
		rel.chart = root.chart
		return false
	}
	if root.copied {
		r.warn(rel.folder, "", "this is a copy of %s; its values and added templates were read, and its own templates are assumed to be unchanged", root.chart)
	}
	resources, failures := r.render(root)
	// A workload shows that it runs a broker only with its ConfigMaps.
	probe := r.probe()
	probe.resources = append(probe.resources, resources...)
	own := slices.ContainsFunc(resources, probe.deploysBroker)
	var remote []*localChart
	for _, c := range root.all() {
		if isStrimziOperator(c.release) {
			r.noteStrimzi(cmp.Or(c.metadata.str("version"), c.version))
		}
		if !c.rendered() && !c.isZooKeeper() && (productOf(c.release) != "" || len(nestedReleases(c.values, 1)) > 0 || len(c.values.items("extraDeploy")) > 0 && brokerWord.MatchString(c.chart)) {
			remote = append(remote, c)
		}
	}
	found := own || len(remote) > 0 || slices.ContainsFunc(resources, func(t *tree) bool {
		return stateKind.MatchString(kindOf(t)) || releaseKind.MatchString(kindOf(t)) || probe.runs(t, "zookeeper") || probe.runs(t, "namesrv")
	})
	for _, t := range resources {
		if found {
			r.addResource(t)
		}
	}
	keepers := slices.DeleteFunc(root.all(), func(c *localChart) bool { return !c.isZooKeeper() })
	for _, c := range remote {
		if c.folder, c.installed = (Place{}), true; len(keepers) > 0 {
			c.siblingZooKeeper = keepers[0].values
		}
		if p, _ := r.chartOf(c.release, productOf(c.release)); own && p == nil && productOf(c.release) != "" {
			r.unread("", c.at, c.name, "this dependency is neither among the files nor a known chart, so it was not read")
			continue
		}
		r.helm(c.release)
	}
	if own && len(remote) == 0 && len(keepers) > 0 {
		r.zooKeeperRelease(keepers[0].release)
	}
	for _, f := range failures {
		if f.decisive || !found && (productOf(*rel) != "" || productName.MatchString(rel.hint)) {
			r.unread("", f.at, "", "%s", f.why)
		}
	}
	if !found && len(resources) > 0 && len(failures) == 0 {
		r.skip(rel.at, root.name, "the templates of this chart deploy no broker")
		for _, t := range resources {
			if !workloadKind.MatchString(t.str("kind")) {
				continue
			}
			for _, c := range probe.podContainers(t) {
				if _, _, why := probe.identify(c); why != "" && brokerWord.MatchString(c.name) {
					r.skip(c.at, c.name, why)
				}
			}
		}
		return true
	}
	return found || len(failures) == 0 && len(r.warnings) > warnings
}

// releaseKind matches the kinds of resources that install a chart.
var releaseKind = lazyregexp.New(` HelmRelease$|^argoproj\.io Application$`)

// deploysBroker says that a resource runs a broker, or has an operator run one.
func (r *reader) deploysBroker(t *tree) bool {
	return slices.Contains([]string{"Kafka", "KafkaNodePool", "KafkaCluster", "RabbitmqCluster", "Broker", "RabbitMQ"}, t.str("kind")) || r.runs(t, "broker")
}

// runs says that a resource is a workload with a server of a role.
func (r *reader) runs(t *tree, role string) bool {
	return workloadKind.MatchString(t.str("kind")) && slices.ContainsFunc(r.podContainers(t), func(c *container) bool {
		_, own, _ := r.identify(c)
		return own == role
	})
}
