package startup

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/host"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/cmd/internal/importer/work"
)

// This file checks that the servers which playbooks and scripts install on machines can start and find each other.

// checkMyID reads the id of a member of a ZooKeeper ensemble from the file in its data directory.
func (r *Runner) checkMyID(in host.Installation) {
	links, dir := in.Machine.Links(), in.Machine.Items.Find("dataDir")
	if in.Machine.Role != "zookeeper" || len(links) < 2 || dir == nil {
		return
	}
	files := slices.DeleteFunc(in.Host.Written(), func(f deployment.Mount) bool { return path.Base(f.Target) != "myid" })
	name := in.Host.Path(path.Join(strings.TrimSpace(dir.Value), "myid"))
	i := slices.IndexFunc(files, func(f deployment.Mount) bool { // Debian's package links the two
		return f.Target == name || (name == "/var/lib/zookeeper/myid" && strings.HasPrefix(f.Target, "/etc/zookeeper/conf"))
	})
	switch {
	case i >= 0:
		id := strings.TrimSpace(files[i].Written.Text())
		if !source.Digits.MatchString(id) {
			return
		}
		in.Machine.Items = append(in.Machine.Items, source.Item{Name: "myid", Value: id, At: files[i].At})
	case in.Host.Steps["ln -s"]:
	case in.Lacks("myid") || (len(files) > 0 && path.IsAbs(name) && !source.Unset(name) &&
		!slices.ContainsFunc(files, func(f deployment.Mount) bool { return f.Relative || source.Unset(source.Revealed(f.Target)) })):
		r.suspect(in.Machine, *dir, "nothing writes the file myid into this directory, so the server does not start; it is simulated as running")
	}
}

// installedWhole says that the files write all of the configuration of a server on a host, and that all of it was read.
func (r *Runner) installedWhole(m *deployment.Machine) bool {
	return m.Installed && !r.HasUnread(m.Model) && !slices.ContainsFunc(m.Items, func(it source.Item) bool { return source.Unset(it.Name) || it.Guessed }) &&
		!slices.ContainsFunc(r.hosts.Installations, func(in host.Installation) bool {
			return in.Machine.Name == m.Name && slices.ContainsFunc(in.Host.Written(), func(f deployment.Mount) bool {
				return f.Written.Base != "" && source.ConfigName.MatchString(f.Target)
			})
		})
}

// checkStorage checks the storage of a broker or a controller.
func (r *Runner) checkStorage(in host.Installation) {
	m := in.Machine
	if m.Model != "kafka" || m.Role == "zookeeper" {
		return
	}
	if roles := m.Items.Find("process.roles"); roles != nil && in.Lacks("kafka-storage") {
		r.suspect(m, *roles, "nothing runs kafka-storage format, without which a KRaft server does not start; it is simulated as running")
	}
	if dir := cmp.Or(m.Items.Find("log.dirs"), m.Items.Find("log.dir")); dir != nil && strings.HasPrefix(dir.Value, "/tmp/") {
		r.Log.Assume("kafka", dir.At, dir.Name, "many systems empty /tmp when they boot; the simulated server keeps its data")
	}
}

// checkConfluentIDs reports servers of an inventory that share an id. Brokers and controllers have one range of ids.
func (r *Runner) checkConfluentIDs(machines work.ConfluentInventory) {
	taken := map[string]*deployment.Machine{}
	for _, m := range machines {
		all := slices.Concat(m.Defaults, m.Items)
		it := cmp.Or(all.Find("node.id"), all.Find("broker.id"), all.Find("myid"))
		if it == nil || !source.Digits.MatchString(it.Value) {
			continue
		}
		if other := taken[m.Role+it.Value]; other != nil {
			r.suspect(m, *it,
				"%s and %s both have the id %s, so only one of them can join the cluster; they are simulated with distinct ids", other.Label(), m.Label(), it.Value)
		}
		taken[m.Role+it.Value] = m
	}
}
