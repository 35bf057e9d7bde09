package helm

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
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

// installerFiles returns the files that can install a chart, in the folders around a file up to the root of its repository.
func (r *Reader) installerFiles(near source.Place) (out []string) {
	seen := map[string]bool{}
	var visit func(folder string, depth int)
	visit = func(folder string, depth int) {
		if absolute, _ := filepath.Abs(source.Resolve(near, folder)); !seen[absolute] { // without a working directory, only one is visited
			seen[absolute] = true
			for _, name := range r.Files.Entries(near, folder) {
				switch {
				case len(out)+len(seen) > nearby.MaxInstallers:
				case installerName.MatchString(name) && !strings.HasSuffix(name, "/"):
					out = append(out, source.Resolve(near, path.Join(folder, name)))
				case depth > 0 && strings.HasSuffix(name, "/") && installerFolder.MatchString(name):
					visit(path.Join(folder, name), depth-1)
				}
			}
		}
	}
	for up := range source.MaxDepth {
		root := path.Join(".", strings.Repeat("../", up))
		visit(root, 3)
		if slices.Contains(r.Files.Entries(near, root), ".git/") {
			break
		}
	}
	return out
}

// FindReleases reads the releases of a script, a manual, a Helmfile or a resource.
func (r *Reader) FindReleases(f source.File) {
	switch ending := path.Ext(f.At.File); {
	case ending == ".sh":
		r.ReadScript(f)
	case helmLine.MatchString(f.Text):
		for _, span := range helmLine.FindAllStringIndex(f.Text, source.MaxSiblings) {
			command := blank.ReplaceAllLiteralString(strings.ReplaceAll(f.Text[span[0]:span[1]], "\r", ""), "$$$$")
			r.ReadScript(source.File{At: f.At.Below(strings.Count(f.Text[:span[0]], "\n"), ""), Text: strings.ReplaceAll(withoutClosingQuote(command), `.\`, "./")})
		}
	case source.ValuesName.MatchString(f.At.File):
		for _, t := range r.Log.ReadTemplate(f.Text, f.At) {
			if IsHelmfile(t) {
				r.ReadHelmfile(t)
			} else if kustomize.IsKustomization(t) {
				for _, chart := range t.Items("helmCharts") {
					r.manifests.Inflate(t, chart)
				}
			}
			r.ReleaseResource(t)
		}
	}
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
func filesOfValues(values *source.Tree) (files []string) {
	values.Walk(func(t *source.Tree) {
		if !t.At.IsZero() && !slices.Contains(files, t.At.File) {
			files = append(files, t.At.File)
		}
	})
	return files
}

// installersOf returns the releases that use the values of rel, or the chart whose own values they are.
func (r *Reader) installersOf(rel deployment.Release) (out []deployment.Release) {
	defer r.Files.Searching()()
	given := filesOfValues(rel.Values)
	if len(given) == 0 {
		return nil
	}
	last := given[len(given)-1]
	mention, own := filepath.Base(last), r.nearby.ChartIn(source.Place{File: last}, ".")
	if mention != "values.yaml" {
		own = source.Place{}
	} else if absolute, err := filepath.Abs(last); !own.IsZero() && err == nil {
		mention = filepath.Base(filepath.Dir(absolute))
	}
	for _, name := range r.installerFiles(source.Place{File: last}) {
		f := r.Files.FromDisk(name)
		// The manual of a chart has examples, not the command that installs it.
		manual := strings.HasSuffix(name, ".md") && !r.nearby.ChartAbove(source.Place{File: last}, "", 1).IsZero()
		if manual || len(f.Text) > source.MaxNeighbour || !strings.Contains(f.Text, mention) || mentionsNoChart(f) ||
			slices.ContainsFunc(r.Files.Given, func(g source.File) bool { return source.SameFile(g.At.File, name) }) {
			continue
		}
		before := len(out)
		for _, found := range r.releasesOf(f) {
			if (!own.IsZero() && source.SameFile(found.Folder.File, own.File)) ||
				slices.ContainsFunc(filesOfValues(found.Values), func(file string) bool { return source.SameFile(file, last) }) {
				out = append(out, found)
			}
		}
		if span := computedInstall.FindStringIndex(f.Text); span != nil && len(out) == before && !own.IsZero() && strings.Contains(f.Text, "charts/"+mention+`"`) {
			r.Log.Unread("", f.At.Below(strings.Count(f.Text[:span[0]], "\n"), ""), "",
				"the chart is installed here with further values, which were not read; pass this file if you use it")
		}
	}
	return out
}

// mentionsNoChart says that a file cannot install a chart.
func mentionsNoChart(f source.File) bool {
	return !strings.Contains(strings.ToLower(f.Text), "helm") && !strings.Contains(f.Text, "chart")
}

// noteFurtherValues reports values that are deployed and were not read. It cites them, so that a change of one does not pass in silence.
func (r *Reader) noteFurtherValues(installer deployment.Release) {
	r.Log.Unread("", installer.At, "", "the chart is installed here with further values, which were not read; pass this file if you use it")
	installer.Values.Walk(func(t *source.Tree) { r.Files.Cited = append(r.Files.Cited, t.At) })
}

// asInstalled completes a release of values files with what the files that install it say.
func (r *Reader) asInstalled(rel deployment.Release) deployment.Release {
	installers, given := r.installersOf(rel), filesOfValues(rel.Values)
	further := func(installer deployment.Release) (files []string) {
		return slices.DeleteFunc(filesOfValues(installer.Values), func(file string) bool {
			return slices.ContainsFunc(given, func(g string) bool { return source.SameFile(g, file) })
		})
	}
	if len(installers) == 0 {
		return rel
	}
	first := installers[max(0, slices.IndexFunc(installers, func(i deployment.Release) bool { return chartVersion.MatchString(i.Version) }))]
	if !r.nearby.ChartAbove(rel.At, "", 1).IsZero() {
		first.Chart, first.Folder = "", source.Place{}
	} else if slices.ContainsFunc(installers, func(i deployment.Release) bool { return path.Base(i.Chart) != path.Base(first.Chart) }) ||
		source.Unset(first.Chart) {
		return rel
	}
	if first.Chart != "" {
		rel.Chart, rel.Version, rel.Folder = first.Chart, first.Version, first.Folder
		rel.Pin = source.OrPlace(first.Pin, first.At)
		if chartVersion.MatchString(first.Version) {
			r.Log.Warn(first.At, "", "the given values are installed here, so this chart and version are used")
		} else {
			r.Log.Warn(first.At, "", "the given values are installed here, so this chart is used; the command names no version")
		}
	}
	for _, installer := range installers {
		switch files := further(installer); {
		case installer.LacksValues:
			r.noteFurtherValues(installer)
		case len(files) == 0 || len(installer.Values.Pairs()) == 0:
		case len(installers) == 1 && slices.Equal(files, []string{installer.At.File}):
			rel.Values = rel.Values.Overlay(installer.Values)
			r.Log.Warn(installer.At, "", "the chart is installed here with further values, which were read too")
		case !slices.ContainsFunc(installers, func(i deployment.Release) bool { return len(further(i)) == 0 }):
			r.noteFurtherValues(installer)
		}
	}
	if len(installers) == 1 && !slices.ContainsFunc(r.Files.Given, func(f source.File) bool {
		return !slices.Contains(given, f.At.File) && strings.Contains(f.At.File+f.Text, "zookeeper")
	}) {
		r.installedZooKeeper(rel, first.At.File)
	}
	return rel
}

// installedZooKeeper reads the release of ZooKeeper that the values of rel name, if their installer has it too.
func (r *Reader) installedZooKeeper(rel deployment.Release, installer string) {
	hosts := deployment.HostsOf(strings.Join(rel.Values.Peek("externalZookeeper", "servers").Texts(), ","))
	if len(hosts) != 1 || rel.Values.Peek("zookeeper", "enabled").Str() == "true" {
		return
	}
	service, _, _ := strings.Cut(hosts[0], ".")
	for _, other := range r.releasesOf(r.Files.FromDisk(installer)) {
		if strings.HasSuffix(other.Chart, "/zookeeper") && (service == other.Hint || service == other.Hint+"-zookeeper") {
			r.Log.Warn(other.At, "", "the brokers' ZooKeeper is installed here, so this release was read too")
			r.zooKeeperRelease(other)
			return
		}
	}
}
