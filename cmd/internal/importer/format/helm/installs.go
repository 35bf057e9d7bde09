package helm

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/kustomize"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/internal/base/sliceutil"
)

// This file reads the commands with which a script deploys to Kubernetes: helm install and kubectl apply.

var (
	// helmValued matches the options of helm install that take a value.
	helmValued = source.AnyOf(`-[fno] --(values|set(-\w+)?|namespace|name(-template)?|version|repo|timeout|kube-[\w-]+|kubeconfig|description|
		output(-dir)?|username|password|[\w-]+-file|keyring|labels|history-max|post-renderer(-args)?|api-versions|show-only|backend(-args)?)`)
	// assignments matches NAME=VALUE in the argument of --set, in which commas separate them.
	assignments = lazyregexp.New(`((?:\\.|[^=,])+)=(\{[^}]*\}|(?:\\.|[^,])*)`)
)

// installScript is a script with the calls that it makes.
type installScript struct {
	r *Reader
	source.File
	shell *deployment.Container
	bases []string // other folders in which it may run, relative to its own
}

// ReadScript reads what a script installs with Helm or applies with kubectl.
func (r *Reader) ReadScript(f source.File) {
	if !manifest.DeployCommand.MatchString(f.Text) {
		return
	}
	s := &installScript{r: r, File: f, shell: &deployment.Container{At: f.At, Command: image.InShell(f.Scalar())}}
	s.read(r.images.TraceOf(s.shell).Calls)
}

// read reads the calls of Helm and kubectl.
func (s *installScript) read(calls []*shell.Call) {
	repositories, done := map[string]string{}, map[shell.Word]bool{}
	for _, c := range calls {
		command := shell.Word{Text: shell.Joined(c.Args), At: c.At}
		if done[command] && c.Input == nil { // a loop repeats it
			continue
		}
		done[command] = true
		switch operands := c.Operands("-n", "--namespace", "--context", "--kubeconfig"); {
		case strings.HasPrefix(c.Name, "helm") && len(operands) > 3 && operands[0] == "repo":
			repositories[operands[2]] = operands[3]
		case strings.HasPrefix(c.Name, "helm"):
			s.helmCommand(c, repositories)
		case c.Name == "kustomize" && len(operands) > 1 && operands[0] == "build":
			s.apply(c, shell.Word{Text: operands[1], At: c.At})
		case (c.Name == "kubectl" || c.Name == "oc") && (c.Has("apply") || c.Has("create") || c.Has("replace")):
			for _, name := range c.Options("-f", "--filename", "-k", "--kustomize") {
				s.apply(c, name)
			}
		}
	}
}

// paths returns where a path in the script can lead, relative to the script. Scripts run in their own folder, in one above
// it, or in one to which they change.
func (s *installScript) paths(name string) (out []string) {
	name = image.UnknownFolder.ReplaceAllString(strings.ReplaceAll(name, `\`, "/"), "")
	folders := []string{"."}
	for _, cd := range image.ChangesFolder.FindAllStringSubmatch(s.Text, source.MaxSiblings) {
		folders = append(folders, image.UnknownFolder.ReplaceAllString(cd[1], ""))
	}
	if name == "." || name == "./" { // such a path is always there, so the last cd decides
		slices.Reverse(folders)
	}
	for _, up := range append([]string{".", "..", "../.."}, s.bases...) {
		for _, folder := range folders {
			out = append(out, path.Join(up, folder, name))
		}
	}
	return source.Distinct(out)
}

// file returns a file that a command names: its input, one that the script has written, or one on the disk.
func (s *installScript) file(c *shell.Call, name string) (f source.File) {
	d := s.r.images.ShellOf(s.shell, nil).Find(name)
	if name == "-" {
		d = c.Input
	}
	if d != nil && d.Base == "" {
		return source.File{At: d.Start(), Text: source.Revealed(d.Text())}
	}
	if d != nil { // it was made from a file on the disk
		name = d.Base
	}
	for _, candidate := range s.paths(name) {
		if s.r.Files.Exists(s.At, candidate) {
			name = candidate
			break
		}
	}
	f.Text, f.At, _ = s.r.Files.Open(s.At, name)
	return f
}

// helmCommand reads helm install, upgrade or template.
func (s *installScript) helmCommand(c *shell.Call, repositories map[string]string) {
	var valued []string
	for _, arg := range c.Args {
		if helmValued.MatchString(arg.Text) {
			valued = append(valued, arg.Text)
		}
	}
	operands := c.Operands(valued...)
	if source.FirstOr(operands, "") == "secrets" { // this plugin wraps the usual commands
		operands = operands[1:]
	}
	if len(operands) < 2 || !slices.Contains([]string{"install", "upgrade", "template"}, operands[0]) {
		return
	}
	chart := operands[min(2, len(operands)-1)]
	rel := deployment.Release{At: c.At, Hint: cmp.Or(c.Option("--name"), operands[1]), Chart: chart, Version: c.Option("--version")}
	rel.Name, rel.Namespace = rel.Hint, c.Option("-n", "--namespace")
	if alias, name, _ := strings.Cut(chart, "/"); c.Option("--repo") != "" {
		rel.Chart = c.Option("--repo") + "/" + chart
	} else if repositories[alias] != "" {
		rel.Chart = repositories[alias] + "/" + name
	} else {
		for _, folder := range s.paths(chart) {
			if rel.Folder.IsZero() {
				rel.Folder = s.r.nearby.ChartIn(s.At, folder)
			}
		}
	}
	for _, names := range c.Options("-f", "--values") {
		for name := range strings.SplitSeq(names.Text, ",") {
			f := s.file(c, name)
			if f.At.IsZero() {
				s.r.lacks(rel, c.At, "--values", name)
				rel.LacksValues = true
			}
			for _, doc := range s.r.Log.ReadTemplate(f.Text, f.At) {
				rel.Values = rel.Values.Overlay(doc)
			}
		}
	}
	for _, option := range c.Options("--set-json") {
		name, text, _ := strings.Cut(option.Text, "=")
		rel.Set(name, image.JsonAt(text, option.At))
	}
	for _, option := range c.Options("--set", "--set-string", "--set-literal") {
		for _, pair := range assignments.FindAllStringSubmatch(option.Text, -1) {
			rel.Set(pair[1], optionValue(pair[2], option.At))
		}
	}
	for _, option := range c.Options("--set-file") {
		name, file, _ := strings.Cut(option.Text, "=")
		if f := s.file(c, file); !f.At.IsZero() {
			rel.Set(name, f.Scalar())
		} else if !source.CommonKeys.MatchString(name) {
			s.r.lacks(rel, c.At, "--set-file", file)
		}
	}
	s.r.Read(rel)
}

// optionValue returns a value of --set, in which {a,b} is a list.
func optionValue(text string, at source.Place) *source.Tree {
	elements, isList := strings.CutPrefix(text, "{")
	if !isList {
		return &source.Tree{Text: strings.ReplaceAll(text, `\,`, ","), At: at, From: at}
	}
	out := &source.Tree{Kind: source.List, At: at}
	for element := range strings.SplitSeq(strings.TrimSuffix(elements, "}"), ",") {
		out.List = append(out.List, &source.Tree{Text: element, At: at, From: at})
	}
	return out
}

// apply adds the resources of a file, of a folder or of a Kustomization, unless they were given.
func (s *installScript) apply(c *shell.Call, name shell.Word) {
	if strings.Contains(name.Text, "://") || s.r.Found != nil {
		return
	}
	for _, folder := range s.paths(name.Text) {
		if name.Text == "-" || len(s.r.Files.List(s.At, folder)) == 0 {
			continue
		}
		resources := sliceutil.Filter(s.r.manifests.ResourcesIn(source.Resolve(s.At, folder)), func(t *source.Tree) bool {
			return t.Has("kind") || kustomize.IsKustomization(t)
		})
		if slices.ContainsFunc(kustomize.KustomizationFiles, func(file string) bool { return s.r.Files.Exists(s.At, folder+"/"+file) }) {
			resources = sliceutil.Filter(resources, kustomize.IsKustomization)
		}
		for _, t := range resources {
			s.r.Work.Add(work.Document{Content: t})
		}
		return
	}
	f := s.file(c, name.Text)
	if f.At.IsZero() && product.Name.MatchString(filepath.Base(name.Text)) && !product.Companion.MatchString(name.Text) {
		s.r.Files.NotFound("", c.At, "", name.Text)
	}
	if !slices.Contains(s.r.Files.Given, f) {
		for _, t := range s.r.Log.Quiet().ReadYAML(f.Text, f.At) {
			if t.Has("kind") {
				s.r.Work.Add(work.Document{Content: t})
			}
		}
	}
}

// ReadCommands reads calls of Helm and kubectl that another reader has evaluated.
func (r *Reader) ReadCommands(t work.Commands) {
	(&installScript{r: r, File: t.Script, shell: t.Host, bases: t.Folders}).read(t.Calls)
}
