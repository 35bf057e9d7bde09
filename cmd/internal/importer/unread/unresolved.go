package unread

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/nearby"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
)

// This file names the placeholders that decide the shape of a cluster, in any format, if no reader has warned of them.

var (
	shapingSetting = source.AnyOf(`num\.partitions zookeeper\.connect controller\.quorum\.(voters|bootstrap\.servers)
		enableDLegerCommitLog enableController(Mode|InNamesrv) dLegerPeers controllerDLegerPeers controllerAddr namesrvAddr`)
)

// AccountForPlaceholders names the switches and the lists of servers that are not known. A list with separators still
// shows the number of servers.
func (r *Accountant) AccountForPlaceholders() {
	for _, m := range r.Out.Machines {
		for _, it := range m.Items {
			if it.From == "" && shapingSetting.MatchString(it.Name) && source.Unset(it.Value) && !strings.ContainsAny(it.Value, ",;:") &&
				m.Items.Find(it.Name).At == it.At && !r.Log.WarnedAt(it.At) {
				r.Log.Assume(m.Model, it.At, it.Spelling(), source.UnresolvedValue)
			}
		}
	}
}

// wiringSetting matches the settings from which the checks conclude that servers start and find each other.
var wiringSetting = source.AnyOf(`(broker|node)\.id process\.roles (advertised\.)?listeners listener\.security\.protocol\.map advertised\.host\.name
	controller\.(listener\.names|quorum\.voters) inter\.broker\.listener\.name zookeeper\.connect log\.dirs?
	broker(Name|Id|IP[12]) listenPort dLeger(SelfId|Group|Peers) namesrvAddr storePath(RootDir|CommitLog) cluster_formation\.classic_config\..*`)

// AccountForUnchecked names the values that have passed the checks only because they are not known.
func (r *Accountant) AccountForUnchecked() {
	for _, m := range r.Out.Machines {
		list := source.Items{m.Node.Written}
		if m.Contained && len(r.Out.Machines) > 1 { // a playbook gives its hosts one id, and any id suits a single server
			list = append(list, m.ClusterID)
		}
		for _, it := range m.Items {
			if wiringSetting.MatchString(it.Name) && it.From == "" && m.Items.Find(it.Name).At == it.At {
				list = append(list, it)
			}
		}
		for _, it := range list {
			if undetermined(m, it) && !r.Log.WarnedAt(it.At) && !slices.ContainsFunc(r.Out.Faults, func(f deployment.Fault) bool { return f.At == it.At }) {
				r.Log.Assume(m.Model, it.At, it.Spelling(),
					"the files do not determine this value, so it was not checked; the servers are assumed to start and find each other with it")
			}
		}
	}
}

// podField matches what Kubernetes fills in.
var podField = lazyregexp.New(`\$\{((metadata|status|spec)\.[^}]*|pod-index)\}`)

// undetermined says that a value is not known, apart from the name and address that a pod or a host usually looks up.
func undetermined(m *deployment.Machine, it source.Item) bool {
	value := podField.ReplaceAllString(it.Value, "")
	if m.InKubernetes || m.Installed {
		if strings.HasPrefix(it.Name, "brokerIP") || it.Name == "advertised.host.name" {
			return false
		}
		value, _, _ = strings.Cut(deployment.ListenerAddress.ReplaceAllString(value, ""), "@")
	}
	return source.Unset(value) && !m.Wired()
}

// AccountForMissing names the files that servers need and that were not found, and those in images that no server uses.
func (r *Accountant) AccountForMissing() {
	for _, f := range r.Out.Copied {
		if !r.Out.Loaded[source.Resolve(f.At, f.File)] && !slices.ContainsFunc(r.Out.Missing, func(m deployment.Missing) bool { return m.Machine == f.Machine }) {
			r.Log.Unread(f.Machine.Model, f.At, f.File, "the file is copied into the image but was not read, because nothing shows that a server uses it")
		}
	}
	for _, m := range r.Out.Missing {
		r.Files.NotFound(m.Machine.Model, m.At, "", m.File)
		if !source.IsConfig(m.File) {
			continue
		}
		if at := r.nearby.NearbyText(m.At, nearby.ScriptName,
			lazyregexp.New(`>\s*\S*`+regexp.QuoteMeta(strings.ToValidUTF8(path.Base(m.File), "")))); !at.IsZero() {
			if slices.ContainsFunc(r.Files.Given, func(f source.File) bool { return source.SameFile(f.At.File, at.File) }) {
				r.Log.Warn(at, path.Base(m.File), "a command computes the content of this file, so it was not read")
			} else {
				r.Log.Warn(at, path.Base(m.File), "this script writes the missing file; pass it too")
			}
		}
	}
}
