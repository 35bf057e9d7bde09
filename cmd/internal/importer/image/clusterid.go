package image

import (
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/eval/shell"
	"github.com/mqsim/mqsim/cmd/internal/importer/product"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file finds where a KRaft server in a container gets its cluster id.

// clusterID returns the id with which a KRaft server formats its storage; see machine.clusterID.
func (s *Server) clusterID(env source.Items, p *product.Preset) source.Item {
	for _, call := range s.Trace.Calls {
		if call.Name != "kafka-storage" || !call.Has("format") {
			continue
		}
		if call.Has("--standalone") && len(deployment.LinksOf(deployment.Voters(s.Machine.Items))) > 1 {
			s.r.Log.Assume("kafka", call.At, "--standalone", "the quorum starts with this one voter; the other controllers are simulated as if they had been added")
		}
		id := source.Item{Name: "kafka-storage", Value: call.Option("-t", "--cluster-id"), At: call.At}
		s.ComputesID = source.Unset(id.Value)
		if s.generatesOwnID(id) { // others may read it there
			id.Value = ""
		}
		return id
	}
	if it := env.Find(p.ClusterID); it != nil && it.Value != "" {
		return *it
	}
	if p.Name == "bitnami/kafka" && !env.Has("KAFKA_CLUSTER_ID") && !s.LacksFiles() &&
		(len(s.Trace.Calls) == 0 || (s.StartsAsShipped() && len(s.Inits) == 0)) && !s.TakesSecrets() {
		return source.Item{Name: p.ClusterID, At: s.At}
	}
	return source.Item{}
}

// generatesOwnID says that the server formats its storage with a random id that it shares with no other.
func (s *Server) generatesOwnID(id source.Item) bool {
	return source.Unset(id.Value) && !s.TakesSecrets() && slices.ContainsFunc(s.Trace.Calls, generatesID) &&
		!s.Env.Has("CLUSTER_ID") && !s.Env.Has("KAFKA_CLUSTER_ID") &&
		!slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return m.Written != nil && s.inSharedVolume(m.Target) })
}

// inSharedVolume says that a file is in a volume that other servers may mount.
func (s *Server) inSharedVolume(name string) bool {
	return slices.ContainsFunc(s.Mounts, func(m deployment.Mount) bool { return m.Durable && !s.IsPrivate(m) && source.Within(name, m.Target) })
}

func generatesID(c *shell.Call) bool {
	return c.Name == "kafka-storage" && c.Has("random-uuid") && !c.Setup
}

// IsPrivate says that a volume starts empty, and that no other pod or service mounts it.
func (s *Server) IsPrivate(v deployment.Mount) bool {
	if s.Network == nil || v.Volume == "" {
		return v.PerPod
	}
	return s.Machine.Count == 1 && s.Network.Project.OwnsVolume(s.Name, v.Volume)
}
