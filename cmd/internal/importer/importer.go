// Package importer reads the files with which Kafka, RocketMQ and RabbitMQ are deployed: the brokers' own files, Compose
// files, Kubernetes resources, Helm values, Terraform, Ansible projects, Spring Boot's client settings, and the
// output of the brokers' tools. The result is a Cluster: an entry of a scenario in which each value has its origin,
// together with a Reading that says what was taken, skipped and not read.
//
// Reading has three steps. Files are sorted by their content (files.go). The reader of each format, a package in
// format, then adds servers, topics, queues and policies to a deployment (worklist.go). Last, the servers of each
// cluster become one entry (cluster.go, kafka.go, rocketmq.go, rabbitmq.go).
//
// Nothing is executed: shell code, Helm templates, Kustomize files and Ansible's tasks are evaluated in memory. What no
// reader took, and is not known to be harmless, is named as not read.
//
// A deployment that cannot start is simulated as if it had started, and a start-up check reports the fault. The check says
// "probably" if something outside the files may prevent it.
//
// Users, passwords and permissions are not read. Messages never quote a line, or a value of an unknown setting.
//
// It may import exit, limits and the packages outside cmd.
//
// Each of its parts imports only those that stand lower in this list:
//
//	inputs          the files and folders that a user names -> the inputs of each cluster
//	.               files -> a deployment -> clusters -> a scenario
//	edits           the changed keys of two revisions, and which of them concern a cluster
//	group, unread   which servers form a cluster; what no reader took
//	format/ansible, format/compose, format/helm, format/kube, format/terraform  a reader for each format
//	startup         the checks with which a broker would refuse to start
//	host            the servers that scripts and playbooks leave on a machine
//	manifest        Kubernetes resources and their references
//	image           a container -> its server
//	native, nearby  the brokers' own files and their tools' output; the search for nearby files
//	work            what readers share, and the tasks that they hand on
//	deployment      servers, containers, networks, topics and queues as plain data
//	product         names, versions, and the defaults of images and charts
//	eval            evaluators of shell, sed, Jinja, Helm and Kustomize that work in memory
//	source          places, trees, parsers, file access, diagnostics, limits
package importer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/format/helm"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/bug"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// File is one file as the user gave it.
type File struct {
	Name string
	Data []byte
}

// Options say what the files do not.
type Options struct {
	// Nodes is how many machines there are like the one that is described; 0: the files say it.
	Nodes int
	// Version of the broker where no file names one; "": a default, with a comment.
	Version string
	// Open reads a file that another one names, such as env_file: of a service; nil: they are not looked at.
	// The files choose the paths, so Open and List must confine untrusted ones; see ErrOutsideRoot.
	Open func(name string) ([]byte, error)
	// List returns the names of the files in a folder, and those of its folders with a slash at the end; nil: only
	// usual names are tried.
	List func(folder string) ([]string, error)
	// Executable reports whether a file has the permission to be executed; nil: every file is taken to have it.
	Executable func(name string) bool
	// NameFromRoot returns the path of a folder from the root of its repository, beginning with "./"; nil: the files may be copies, so
	// their folder names no storage.
	NameFromRoot func(name string) string
	// Chart is the Helm chart of values files, as NAME or NAME@VERSION with a name of Charts; "": the keys tell it.
	Chart string
	// Profiles are the active profiles of Compose files and of Spring Boot.
	Profiles []string
	// Ignore has the IDs of checks and omissions that are not to be reported; see Ignorable and Reading.Ignored.
	Ignore []string
	// SkipUnused leaves out the warning of a file from which nothing was taken. To find those, the others are read several times.
	SkipUnused bool
}

// Inventory is what the files describe.
type Inventory struct {
	NoBroker bool // no broker was found, and the problems only explain why
	// OverLimit says that the files were refused because they exceed a limit of mqsim, although they may be valid.
	OverLimit bool
	Clusters  []*Cluster
	// Unread is what could not be read if NoBroker is set. It may define one.
	Unread []Omission
	// Warnings are settings that are unknown or that the version no longer has, and facts that want a look.
	Warnings scenarios.Problems
	// Idle counts the settings that were left out because nothing here depends on them.
	Idle int
}

// Add takes the clusters and the notes of another deployment. A cluster whose name is taken gets another.
func (inv *Inventory) Add(other *Inventory) {
	for _, c := range other.Clusters {
		if slices.ContainsFunc(inv.Clusters, func(known *Cluster) bool { return known.Name == c.Name }) {
			c = new(*c)
			c.Name = entryName("", c.Model, inv.Clusters)
		}
		inv.Clusters = append(inv.Clusters, c)
	}
	inv.Warnings, inv.Idle = append(inv.Warnings, other.Warnings...), inv.Idle+other.Idle
}

// Read describes the clusters of the files. The error is scenarios.Problems: all that is wrong with them.
// Any other error is a bug of mqsim.
func Read(files []File, opt Options) (inv *Inventory, err error) {
	if len(files) == 0 {
		return &Inventory{NoBroker: true}, nil
	}
	if crash := bug.Catch(func() { inv, err = read(files, opt) }); crash != nil {
		return &Inventory{}, crash
	}
	return inv, err
}

// CopyWith returns a copy of the cluster that opens further files with other options. Read has to give the same result with those.
func (c *Cluster) CopyWith(opt Options) *Cluster {
	out := *c
	out.origin.options = opt
	return &out
}

// CheckSize returns the problem of a file that has more values than Read accepts. It does not parse the file.
func CheckSize(f File) scenarios.Problems {
	var n source.Notes
	if text, err := source.DecodeText(f.Data); err == nil {
		n.AdmitsData(text, Place{File: f.Name, Line: 1, Col: 1})
	}
	return n.Problems
}

func read(files []File, opt Options) (*Inventory, error) {
	r := newReader(opt)
	out := &Inventory{Clusters: r.readClusters(files)}
	if len(r.Log.Problems) == 0 && !r.Budget.Exceeded && len(out.Clusters) > 0 {
		r.accountForFiles(files, opt, out.Clusters)
		for _, m := range r.terraform.Deploying { // afterwards, because a mistake in a file is no sign that it was used
			m.Validate()
		}
	}
	switch { // beyond a limit values are missing, so any other note may be wrong
	case r.Log.Excess != nil:
		return &Inventory{OverLimit: true}, r.Log.Excess
	case r.Budget.Exceeded:
		return &Inventory{OverLimit: true}, r.Budget.Err(files[0].Name)
	}
	r.nameOmissions()
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	read, spans := r.filesRead(), r.findSpans()
	for _, name := range read {
		r.Log.WarnOfEncoding(name, r.Files.TextOf(name))
	}
	for i, c := range out.Clusters {
		c.Reading.Files, c.origin.asRead, c.origin.ignore = slices.Clone(read), new(*c), r.ignore
		c.origin.index = i
		r.noteSources(c, files, opt)
		c.origin.policies = describePolicies(&r.Out.Definitions)
		c.Title, c.streamsAsRead = result.Plain(c.Title), fmt.Sprint(c.Streams)
		c.Reading.Skipped, c.Reading.Unread = r.Log.OmissionsOf(c.Model)
		c.Reading.Spans = maps.Clone(spans)
		result.MakePlain(&c.Facts)
		result.MakePlain(&c.Reading)
		c.Reading.Warnings = r.otherWarnings(c)
		r.suppress(c)
		c.Reading.Warnings = source.Folded(source.InOrder(c.Reading.Warnings, names))
	}
	out.NoBroker = len(r.Log.Problems) == 0 && len(out.Clusters) == 0
	if out.NoBroker {
		for _, o := range r.Log.Omissions {
			if o.Unread {
				out.Unread = append(out.Unread, o.Omission)
			}
		}
		result.MakePlain(&out.Unread)
		r.refuseAll(Place{File: files[0].Name})
	}
	out.Warnings, out.Idle = source.Folded(source.InOrder(r.keptWarnings(), names)), len(r.Log.Idle)
	return out, source.InOrder(r.Log.Problems, names).Err()
}

// readClusters reads the files and checks their clusters.
func (r *reader) readClusters(files []File) []*Cluster {
	r.readFiles(files)
	r.Files.ReportRefusals()
	for _, m := range r.Out.Machines { // a refused file can hold what a server seems to lack
		m.Leftovers = m.Leftovers || len(r.Files.Refusals) > 0
	}
	if r.Files.Opened > source.MaxOpened || r.Out.Releases > deployment.MaxReleases {
		r.Log.OverLimit("", Place{File: files[0].Name}, "the files refer to too many others, so not all of those were read")
	}
	r.assumeBrokers()
	unread, told := len(r.Log.Problems), len(r.Log.Warnings)
	clusters := r.entries.clusters()
	r.account.AccountForMissing()
	r.entries.reportUnknownNames()
	r.account.AccountForPlaceholders()
	r.account.AccountForUnchecked()
	var products []string
	for _, c := range clusters {
		products = append(products, c.Model)
	}
	r.account.AccountForStatements(products)
	r.account.CrossCheck(products, func(name string) []string { return effectiveValues(clusters, name) })
	r.checks.CheckPluginSeries()
	if unread > 0 { // a part is missing, so what is odd about the rest may be right
		r.Log.Warnings = r.Log.Warnings[:told]
	}
	return clusters
}

// refuseAll explains why the files have no cluster: by the warnings, and by what was left out.
func (r *reader) refuseAll(at Place) {
	r.Log.Problems, r.Log.Warnings = r.Log.Warnings, nil
	if !slices.ContainsFunc(r.Log.Omissions, func(o source.Entry) bool { return o.Unread }) ||
		len(r.givenScripts) == len(r.Files.Given) {
		r.Log.Fail(at, "", "defines no broker; pass the brokers' configuration files too")
	}
	if related := slices.DeleteFunc(slices.Clone(r.Log.Omissions), func(o source.Entry) bool {
		return !product.BrokerWord.MatchString(o.Name)
	}); len(related) > 0 {
		r.Log.Omissions = related
	}
	for _, o := range r.Log.Omissions[:min(len(r.Log.Omissions), source.MaxSiblings)] {
		if !o.Unread && !slices.ContainsFunc(r.Log.Problems, func(p scenarios.Problem) bool { return p.Path == o.Name && strings.HasSuffix(p.Text.En, o.Why.En) }) {
			r.Log.Fail(o.At, o.Name, "%s", o.Why)
		}
	}
}

// Charts lists the charts that Options.Chart can name.
func Charts() []string { return helm.Charts() }
