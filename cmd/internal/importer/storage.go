package importer

import (
	"cmp"
	"fmt"
	"path"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/result"
)

// This file says where the servers of a cluster keep their data, so that the gate notices a change that leaves it behind.

// listStorage returns Reading.Storage.
func (r *clusterReader) listStorage(model, cluster string, machines []*deployment.Machine) []auditrecord.Storage {
	list := listVolumes(machines)
	add := func(stream string, at Place, resources ...deployment.Volume) {
		for _, v := range resources {
			list = append(list, auditrecord.Storage{Role: auditrecord.Resource, Stream: stream, Servers: 1, At: fmt.Sprint(at.File, ":", at.Line),
				Volumes: []auditrecord.VolumeID{markUnknown(v)}})
		}
	}

	switch model {
	case "kafka":
		for _, t := range r.topicsOf(cluster) {
			add(result.Plain(t.Name), t.At, t.Addresses...)
		}
	case "rabbitmq":
		for _, q := range r.Out.Definitions.Queues {
			add(result.Plain(auditrecord.NameDeclared(q.Vhost, q.Name)), q.At, q.Addresses...)
		}
	}
	return list
}

// listVolumes returns the volumes of the servers that keep their data.
func listVolumes(machines []*deployment.Machine) (list []auditrecord.Storage) {
	for _, m := range machines {
		s := auditrecord.Storage{Role: m.Role, Servers: max(m.Count, 1), At: fmt.Sprint(m.At.File, ":", m.At.Line),
			Owner: source.Starred(cmp.Or(m.DataOwner(), m.Name)), Sizes: listSizes(m)}
		if m.Role == "broker" && !deployment.IsBroker(m) {
			s.Role = "controller"
		}

		volumes := m.Volumes
		if volumes == nil {
			volumes = findDirectories(m)
		}
		for _, v := range volumes {
			s.Volumes = append(s.Volumes, markUnknown(v))
		}

		if s.Volumes != nil && m.Disk != deployment.DiskLost && m.Role != "namesrv" {
			list = append(list, s)
		}
	}
	return list
}

// listSizes returns Storage.Sizes.
func listSizes(m *deployment.Machine) (texts []string) {
	sizes := m.Sizes
	if cmp.Or(sizes...) == 0 {
		sizes = []int64{m.Space}
	}
	if cmp.Or(sizes...) == 0 {
		return nil
	}

	for _, size := range sizes {
		texts = append(texts, source.SizeText(size))
	}
	return texts
}

// findDirectories returns the data directories in the settings of a server that is installed on a host.
func findDirectories(m *deployment.Machine) (volumes []deployment.Volume) {
	if m.Disk != deployment.DiskUnknown {
		return nil
	}

	dirs := image.Directories(m.Items, "log.dirs", "log.dir", "dataDir", "storePathCommitLog")
	if root := image.Directories(m.Items, "storePathRootDir"); dirs == nil && root != nil {
		dirs = []string{path.Join(root[0], "commitlog")}
	}
	for _, dir := range dirs {
		volumes = append(volumes, deployment.Volume{"directory": dir})
	}
	return volumes
}

// markUnknown returns a volume without placeholders. The files need not name a namespace, because the command that applies them can.
func markUnknown(v deployment.Volume) deployment.Volume {
	marked := deployment.Volume{}
	for key, name := range v {
		name = deployment.PlaceholderText.ReplaceAllString(source.Revealed(name), auditrecord.Unknown)
		if source.Unset(name) || (key == "namespace" && name == "") {
			name = auditrecord.Unknown
		}
		if name != "" {
			marked[key] = name
		}
	}
	return marked
}
