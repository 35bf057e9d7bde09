package importer

import (
	"path"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/text/lazyregexp"
)

// This file finds where a KRaft server in a container gets its cluster id.

// clusterID returns the id with which a KRaft server formats its storage; see machine.clusterID.
func (s *server) clusterID(env items, p *preset) item {
	for _, call := range s.trace.calls {
		if call.name != "kafka-storage" || !call.has("format") {
			continue
		}
		if call.has("--standalone") && len(linksOf(voters(s.m.items))) > 1 {
			s.assume("kafka", call.at, "--standalone", "the quorum starts with this one voter; the other controllers are simulated as if they had been added")
		}
		id := item{name: "kafka-storage", value: call.option("-t", "--cluster-id"), at: call.at}
		if unset(id.value) {
			s.checkClusterIDFile()
		}
		if unset(id.value) && !s.takesSecrets() && slices.ContainsFunc(s.trace.calls, generatesID) && !s.env.has("CLUSTER_ID") && !s.env.has("KAFKA_CLUSTER_ID") &&
			!slices.ContainsFunc(s.mounts, func(m mount) bool { return m.written != nil && s.inSharedVolume(m.target) }) { // others may read it there
			id.value = ""
		}
		return id
	}
	if it := env.find(p.ClusterID); it != nil && it.value != "" {
		return *it
	}
	if p.Name == "bitnami/kafka" && !env.has("KAFKA_CLUSTER_ID") && !s.lacksFiles() && (len(s.trace.calls) == 0 || s.startsAsShipped() && len(s.inits) == 0) && !s.takesSecrets() {
		return item{name: p.ClusterID, at: s.at}
	}
	return item{}
}

// inSharedVolume says that a file is in a volume that other servers may mount.
func (s *server) inSharedVolume(name string) bool {
	return slices.ContainsFunc(s.mounts, func(m mount) bool { return m.durable && !s.isPrivate(m) && within(name, m.target) })
}

func generatesID(c *call) bool { return c.name == "kafka-storage" && c.has("random-uuid") && !c.setup }

var clusterIDFile = lazyregexp.New(`(?i)cluster.?id|uuid`)

// checkClusterIDFile warns of a server that expects the cluster id in a volume to which no other container can write.
func (s *server) checkClusterIDFile() {
	for _, file := range s.trace.unknownFiles {
		v := s.mountAt(file.text)
		if v != nil && v.written == nil && s.isPrivate(*v) && clusterIDFile.MatchString(path.Base(file.text)) && !s.trace.incomplete() {
			s.suspect(s.m, item{name: revealed(path.Base(file.text)), at: file.at}, "the server reads the cluster id from a volume that it does not share, and nothing writes it there; it is simulated as running")
			return
		}
	}
}

// isPrivate says that a volume starts empty, and that no other pod or service mounts it.
func (s *server) isPrivate(v mount) bool {
	if s.network == nil || v.volume == "" {
		return v.perPod
	}
	return s.m.count == 1 && s.network.project.ownsVolume(s.name, v.volume)
}

// ownsVolume says that Compose creates a named volume for one service alone.
func (p *project) ownsVolume(service, volume string) bool {
	return p.script == nil && !p.volumes.peek(volume).has("external") && !p.volumes.peek(volume).has("driver_opts") &&
		!slices.ContainsFunc(p.services.pairs(), func(other key) bool {
			return other.name != service && (strings.Contains(words(other.value.peek("volumes_from")), service) ||
				slices.ContainsFunc(other.value.items("volumes"), func(v *tree) bool { return p.volume(v, "").volume == volume }))
		})
}
