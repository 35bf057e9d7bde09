package importer

import (
	"fmt"
	"path"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/image"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/auditrecord"
)

// This file says where the servers of a cluster keep their data, so that the gate notices a change that leaves it behind.

// listStorage returns Reading.Storage.
func listStorage(machines []*deploy.Machine) (list []auditrecord.Storage) {
	for _, m := range machines {
		s := auditrecord.Storage{Role: m.Role, Servers: max(m.Count, 1), At: fmt.Sprint(m.At.File, ":", m.At.Line)}
		if m.Role == "broker" && !deploy.IsBroker(m) {
			s.Role = "controller"
		}

		volumes := m.Volumes
		if volumes == nil {
			volumes = findDirectories(m)
		}
		for _, v := range volumes {
			s.Volumes = append(s.Volumes, markUnknown(v))
		}

		if s.Volumes != nil && m.Disk != deploy.DiskLost && m.Role != "namesrv" {
			list = append(list, s)
		}
	}
	return list
}

// findDirectories returns the data directories in the settings of a server that is installed on a host.
func findDirectories(m *deploy.Machine) (volumes []deploy.Volume) {
	if m.Disk != deploy.DiskUnknown {
		return nil
	}

	dirs := image.Directories(m.Items, "log.dirs", "log.dir", "dataDir", "storePathCommitLog")
	if root := image.Directories(m.Items, "storePathRootDir"); dirs == nil && root != nil {
		dirs = []string{path.Join(root[0], "commitlog")}
	}
	for _, dir := range dirs {
		volumes = append(volumes, deploy.Volume{"directory": dir})
	}
	return volumes
}

// markUnknown returns a volume without placeholders. The files need not name a namespace, because the command that applies them can.
func markUnknown(v deploy.Volume) deploy.Volume {
	marked := deploy.Volume{}
	for key, name := range v {
		name = deploy.PlaceholderText.ReplaceAllString(source.Revealed(name), auditrecord.Unknown)
		if source.Unset(name) || (key == "namespace" && name == "") {
			name = auditrecord.Unknown
		}
		if name != "" {
			marked[key] = name
		}
	}
	return marked
}
