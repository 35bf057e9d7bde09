package source

import "strings"

// SplitImage splits registry/name:tag@digest.
func SplitImage(image string) (name, tag string) {
	name, _, _ = strings.Cut(strings.ToLower(strings.TrimSpace(image)), "@")
	if i := strings.LastIndexByte(name, ':'); i > strings.LastIndexByte(name, '/') {
		name, tag = name[:i], name[i+1:]
	}
	if i := strings.LastIndex(name, "/docker.io/"); i >= 0 { // a mirror of Docker Hub
		name = name[i+1:]
	}
	return name, tag
}

// WorkloadKind matches the kinds of resources that run containers.
var WorkloadKind = AnyOf(`StatefulSet Deployment DeploymentConfig DaemonSet ReplicaSet ReplicationController Pod Job CronJob`)

// NameOf returns the name of a Kubernetes resource.
func NameOf(t *Tree) string { return t.Str("metadata", "name") }

// NamespaceOf returns the namespace of a Kubernetes resource, or "".
func NamespaceOf(t *Tree) string { return t.Str("metadata", "namespace") }

// KindOf returns the API group and the kind of a resource: "kafka.strimzi.io Kafka".
func KindOf(t *Tree) string {
	group, _, _ := strings.Cut(t.Str("apiVersion"), "/")
	return group + " " + t.Str("kind")
}
