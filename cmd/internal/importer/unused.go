package importer

import (
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/manifest"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file names the given files from which nothing was taken. It knows no format: a file can act through variables or
// patches, so the others are read again without it.

// runsCommands matches a file that can set up a server in a way that no reader follows.
var runsCommands = lazyregexp.New(`(?m)\A#!|^[ -]*(user_data\w*|custom_data|metadata_startup_script|provisioner|tasks|roles)\b`)

// maxRereadings keeps the time linear in the number of files. It suffices for any 16 files that nothing cites.
const maxRereadings = 32

// accountForFiles names each given file that no warning names and without which the clusters are the same.
func (r *reader) accountForFiles(files []File, opt Options, clusters []*Cluster) {
	var unused, unchecked []source.File // of two files that say the same, only one is unused
	readings := 0
	var search func(group []source.File)
	search = func(group []source.File) {
		readings++
		switch {
		case len(group) == 0:
		case readings > maxRereadings:
			unchecked = append(unchecked, group...)
		case r.sameWithout(slices.Concat(unused, group), files, opt, clusters):
			unused = append(unused, group...)
		case len(group) > 1:
			search(group[:len(group)/2])
			search(group[len(group)/2:])
		}
	}
	cited := r.citedFiles()
	search(slices.DeleteFunc(slices.Clone(r.Files.Given), func(f source.File) bool {
		return cited[filepath.Clean(f.At.File)] || declaresOnly(f) || (opt.SkipUnused && !r.maySetUp(f))
	}))
	name := func(f source.File, why i18n.Msg) {
		if r.maySetUp(f) {
			r.Log.Unread("", f.At, "", why)
		} else {
			r.Log.Warn(f.At, "", why)
		}
	}
	for _, f := range unused {
		name(f, "nothing that is simulated was taken from this file")
	}
	if len(unchecked) > 0 {
		name(unchecked[max(0, slices.IndexFunc(unchecked, r.maySetUp))],
			"there are too many files to check whether this one and others add anything to the simulation")
	}
}

var (
	terraformDeclaration = lazyregexp.New(`(?m)^\s*(output|variable|provider|terraform)\b`)
	terraformAction      = lazyregexp.New(`(?m)^\s*(resource|module)\s`)
)

// declaresOnly reports whether a file is one such as outputs.tf, which belongs to a Terraform module and deploys nothing.
func declaresOnly(f source.File) bool {
	return filepath.Ext(f.At.File) == ".tf" && terraformDeclaration.MatchString(f.Text) && !terraformAction.MatchString(f.Text)
}

// maySetUp says that a file which no other uses runs commands and mentions a broker.
func (r *reader) maySetUp(f source.File) bool {
	return !r.Files.Used[f.At] && product.BrokerWord.MatchString(f.Text) && (runsCommands.MatchString(f.Text) || slices.Contains(r.givenScripts, f))
}

// citedFiles returns the files in which a warning, a server, its setting or Service, a topic, a queue or a policy has its
// place, and the playbooks that write a server's files.
func (r *reader) citedFiles() map[string]bool {
	out := map[string]bool{}
	add := func(file string) { out[filepath.Clean(file)] = true }
	for _, p := range r.Log.Warnings {
		add(p.File)
	}
	for _, m := range r.Out.Machines {
		add(m.CountAt.File)
		if !m.Wired() { // a release has the place of its first values file, whatever that holds
			add(m.At.File)
		}
		for _, it := range m.Items {
			if it.From == "" && it.At != m.At {
				add(it.At.File)
			}
		}
	}
	for _, t := range r.Out.Topics {
		add(t.At.File)
	}
	for _, q := range r.Out.Definitions.Queues {
		add(q.At.File)
	}
	for _, p := range r.Out.Definitions.Policies {
		add(p.At.File)
	}
	for _, t := range r.manifests.ResourcesOf("v1 Service") {
		if slices.ContainsFunc(r.Out.Pods, func(p deployment.Pods) bool { return manifest.Selects(t, p.Workload) }) {
			add(t.At.File)
		}
	}
	for _, file := range r.ansible.Playbooks {
		add(file)
	}
	return out
}

// sameWithout reports whether the files yield the same clusters, with nothing more left unread, if some of them do not exist.
func (r *reader) sameWithout(group []source.File, files []File, opt Options, clusters []*Cluster) bool {
	folder, _ := filepath.Abs(".") // without a working directory, the paths stay relative
	absolute := func(name string) string {
		if filepath.IsAbs(name) {
			return filepath.Clean(name)
		}
		return filepath.Join(folder, name)
	}
	paths := map[string]bool{}
	for _, f := range group {
		paths[absolute(f.At.File)] = true
	}
	hidden := func(name string) bool { return paths[absolute(name)] }
	for _, kind := range [][]*source.Tree{r.ansibleFiles.Playbooks, r.ansibleFiles.Inventories} {
		if r.ansible.Deploys && len(kind) > 0 && !slices.ContainsFunc(kind, func(t *source.Tree) bool { return !hidden(t.At.File) }) {
			return false // a guess would replace them, and it may be right
		}
	}
	files = slices.DeleteFunc(slices.Clone(files), func(f File) bool { return hidden(f.Name) })
	if len(files) == 0 {
		return false
	}
	if open := opt.Open; open != nil {
		opt.Open = func(name string) ([]byte, error) {
			if hidden(name) {
				return nil, fs.ErrNotExist
			}
			return open(name)
		}
	}
	other := newReader(opt)
	return essence(other.readClusters(files)) == essence(clusters) && len(other.Log.Problems) == 0 &&
		!slices.ContainsFunc(other.Log.Omissions, func(o source.Entry) bool {
			return o.Unread && !o.Assumed && !slices.ContainsFunc(r.Log.Omissions, func(old source.Entry) bool { return old.Why == o.Why })
		})
}

// essence describes clusters without the places of their values.
func essence(clusters []*Cluster) string {
	var b strings.Builder
	for _, c := range clusters {
		fmt.Fprintln(&b, (&Inventory{Clusters: []*Cluster{c}}).Scenario([]File{{}}, "en"), c.ExplicitTopics)
		for _, f := range c.Facts {
			fmt.Fprintln(&b, f.Kind, f.Text.En)
		}
		for _, s := range c.Declared {
			fmt.Fprintln(&b, s.Names, s.signature())
		}
		for _, g := range c.Together {
			fmt.Fprintln(&b, g.Hosts)
		}
	}
	return b.String()
}
