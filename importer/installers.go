package importer

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file finds what installs a values file: a script, a manual, Terraform, Argo CD, Helmfile or Kustomize. It knows the
// chart and its version, which the values do not tell.

var (
	installerFolder = lazyregexp.New(`(?i)script|^(bin|ci|hack|tf|docs?|\.github|workflows|dev|prod\w*|stag\w+|base|overlays|modules)/|` +
		`deploy|install|terraform|infra|argo|app|flux|cluster|helm|k8s|kube|gitops|env|kafka|rabbit|rocketmq`)
	installerName = lazyregexp.New(`(?i)\.(sh|tf|md|txt|ps1|bat|ya?ml)$|^(makefile|readme|jenkinsfile|justfile)`)
	// helmLine matches a command of Helm with its continuation lines in a file that is no shell script.
	helmLine = lazyregexp.New("\\bhelm3? (?:.*\\\\\r?\n)*[^\n`]*")
	// computedInstall matches a command that sets values for a chart whose path is in a variable.
	computedInstall = lazyregexp.New(`helm (upgrade|install) .*\$\{?\w*CHART(?s:.*?)--set`)
	// blank matches what the reader of a manual, or make, fills in.
	blank = lazyregexp.New(`<[\w -]+>|\$\{\{.*?\}\}|\$\(\w+\)|\$\{\w+\}|\$\w+`)
)

// maxInstallers limits the files in which an installer is looked for.
const maxInstallers = 2000

// installerFiles returns the files that can install a chart, in the folders around a file up to the root of its repository.
func (r *reader) installerFiles(near Place) (out []string) {
	seen := map[string]bool{}
	var visit func(folder string, depth int)
	visit = func(folder string, depth int) {
		if absolute, _ := filepath.Abs(resolve(near, folder)); !seen[absolute] { // without a working directory, only one is visited
			seen[absolute] = true
			for _, name := range r.entries(near, folder) {
				switch {
				case len(out)+len(seen) > maxInstallers:
				case installerName.MatchString(name) && !strings.HasSuffix(name, "/"):
					out = append(out, resolve(near, path.Join(folder, name)))
				case depth > 0 && strings.HasSuffix(name, "/") && installerFolder.MatchString(name):
					visit(path.Join(folder, name), depth-1)
				}
			}
		}
	}
	for up := range maxDepth {
		root := path.Join(".", strings.Repeat("../", up))
		if visit(root, 3); slices.Contains(r.entries(near, root), ".git/") {
			break
		}
	}
	return out
}

// releasesOf returns the releases that a file installs, without reading them.
func (r *reader) releasesOf(f source) (found []release) {
	probe := newReader(r.opt)
	probe.found, probe.disk, probe.given = &found, r.disk, []source{f}
	switch ending := path.Ext(f.at.File); {
	case ending == ".sh":
		probe.installs(f)
	case ending == ".tf":
		probe.terraform(probe.given)
	case helmLine.MatchString(f.text):
		for _, span := range helmLine.FindAllStringIndex(f.text, maxSiblings) {
			command := blank.ReplaceAllLiteralString(strings.ReplaceAll(f.text[span[0]:span[1]], "\r", ""), "$$$$")
			probe.installs(source{f.at.below(strings.Count(f.text[:span[0]], "\n"), ""), strings.ReplaceAll(withoutClosingQuote(command), `.\`, "./")})
		}
	case valuesName.MatchString(f.at.File):
		for _, t := range probe.readTemplate(f.text, f.at) {
			if isHelmfile(t) {
				probe.helmfile(t)
			} else if isKustomization(t) {
				for _, chart := range t.items("helmCharts") {
					(&kustomizer{reader: probe}).inflate(t, chart)
				}
			}
			probe.releaseResource(t)
		}
	}
	return found
}

// withoutClosingQuote cuts a command off at the end of the string in which it stands, as in a Jenkinsfile.
func withoutClosingQuote(command string) string {
	for _, quote := range []string{"'''", `"""`, "'", `"`} {
		if strings.Count(command, quote)%2 == 1 {
			command = command[:strings.LastIndex(command, quote)]
		}
	}
	return command
}

// filesOfValues returns the files in which values stand.
func filesOfValues(values *tree) (files []string) {
	values.walk(func(t *tree) {
		if !t.at.IsZero() && !slices.Contains(files, t.at.File) {
			files = append(files, t.at.File)
		}
	})
	return files
}

func sameFile(a, b string) bool {
	x, errX := filepath.Abs(a)
	y, errY := filepath.Abs(b)
	return errX == nil && errY == nil && x == y
}

// installersOf returns the releases that use the values of rel, or the chart whose own values they are.
func (r *reader) installersOf(rel release) (out []release) {
	defer r.searching()()
	given := filesOfValues(rel.values)
	if len(given) == 0 {
		return nil
	}
	last := given[len(given)-1]
	mention, own := filepath.Base(last), r.chartIn(Place{File: last}, ".")
	if mention != "values.yaml" {
		own = Place{}
	} else if absolute, err := filepath.Abs(last); !own.IsZero() && err == nil {
		mention = filepath.Base(filepath.Dir(absolute))
	}
	for _, name := range r.installerFiles(Place{File: last}) {
		f := r.fromDisk(name)
		// The manual of a chart has examples, not the command that installs it.
		manual := strings.HasSuffix(name, ".md") && !r.chartAbove(Place{File: last}, "", 1).IsZero()
		if manual || len(f.text) > maxNeighbour || !strings.Contains(f.text, mention) || !strings.Contains(strings.ToLower(f.text), "helm") && !strings.Contains(f.text, "chart") ||
			slices.ContainsFunc(r.given, func(g source) bool { return sameFile(g.at.File, name) }) {
			continue
		}
		before := len(out)
		for _, found := range r.releasesOf(f) {
			if !own.IsZero() && sameFile(found.folder.File, own.File) ||
				slices.ContainsFunc(filesOfValues(found.values), func(file string) bool { return sameFile(file, last) }) {
				out = append(out, found)
			}
		}
		if span := computedInstall.FindStringIndex(f.text); span != nil && len(out) == before && !own.IsZero() && strings.Contains(f.text, "charts/"+mention+`"`) {
			r.unread("", f.at.below(strings.Count(f.text[:span[0]], "\n"), ""), "", "the chart is installed here with further values, which were not read; pass this file if you use it")
		}
	}
	return out
}

// asInstalled completes a release of values files with what the files that install it say.
func (r *reader) asInstalled(rel release) release {
	installers, given := r.installersOf(rel), filesOfValues(rel.values)
	further := func(installer release) (files []string) {
		return slices.DeleteFunc(filesOfValues(installer.values), func(file string) bool {
			return slices.ContainsFunc(given, func(g string) bool { return sameFile(g, file) })
		})
	}
	if len(installers) == 0 {
		return rel
	}
	first := installers[max(0, slices.IndexFunc(installers, func(i release) bool { return chartVersion.MatchString(i.version) }))]
	if !r.chartAbove(rel.at, "", 1).IsZero() {
		first.chart, first.folder = "", Place{}
	} else if slices.ContainsFunc(installers, func(i release) bool { return path.Base(i.chart) != path.Base(first.chart) }) || unset(first.chart) {
		return rel
	}
	if first.chart != "" {
		rel.chart, rel.version, rel.folder = first.chart, first.version, first.folder
		rel.pin = orPlace(first.pin, first.at)
		if chartVersion.MatchString(first.version) {
			r.warn(first.at, "", "the given values are installed here, so this chart and version are used")
		} else {
			r.warn(first.at, "", "the given values are installed here, so this chart is used; the command names no version")
		}
	}
	for _, installer := range installers {
		switch files := further(installer); {
		case installer.lacksValues:
			r.unread("", installer.at, "", "the chart is installed here with further values, which were not read; pass this file if you use it")
		case len(files) == 0 || len(installer.values.pairs()) == 0:
		case len(installers) == 1 && slices.Equal(files, []string{installer.at.File}):
			rel.values = rel.values.overlay(installer.values)
			r.warn(installer.at, "", "the chart is installed here with further values, which were read too")
		case !slices.ContainsFunc(installers, func(i release) bool { return len(further(i)) == 0 }):
			r.unread("", installer.at, "", "the chart is installed here with further values, which were not read; pass this file if you use it")
		}
	}
	if len(installers) == 1 && !slices.ContainsFunc(r.given, func(f source) bool {
		return !slices.Contains(given, f.at.File) && strings.Contains(f.at.File+f.text, "zookeeper")
	}) {
		r.installedZooKeeper(rel, first.at.File)
	}
	return rel
}

// installedZooKeeper reads the release of ZooKeeper that the values of rel name, if their installer has it too.
func (r *reader) installedZooKeeper(rel release, installer string) {
	hosts := hostsOf(strings.Join(rel.values.peek("externalZookeeper", "servers").texts(), ","))
	if len(hosts) != 1 || rel.values.peek("zookeeper", "enabled").str() == "true" {
		return
	}
	service, _, _ := strings.Cut(hosts[0], ".")
	for _, other := range r.releasesOf(r.fromDisk(installer)) {
		if strings.HasSuffix(other.chart, "/zookeeper") && (service == other.hint || service == other.hint+"-zookeeper") {
			r.warn(other.at, "", "the brokers' ZooKeeper is installed here, so this release was read too")
			r.zooKeeperRelease(other)
			return
		}
	}
}
