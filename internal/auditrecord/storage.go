package auditrecord

import (
	"slices"
	"strings"
)

// Storage is where a server, or several that are alike, keep their data.
type Storage struct {
	// Role is broker, controller or zookeeper, or else Resource. A broker that is also a controller counts as a broker.
	Role string `json:"role"`
	// Stream is the topic or queue of a Resource, as in Record.Declared.
	Stream  string     `json:"stream,omitempty"`
	Servers int        `json:"servers"`
	At      string     `json:"at"` // file:line
	Volumes []VolumeID `json:"volumes"`
	// Owner is the ID for which the data is written, or else the name of the server. Audits before 0.9.0 have none, and no Sizes.
	Owner string `json:"owner,omitempty"`
	// Sizes are those of the first Volumes, such as 100GiB. One that the files do not state is zero.
	Sizes []string `json:"sizes,omitempty"`
}

// Resource is the role of an object of Kubernetes or Terraform that creates a topic or a queue, whose messages are deleted with it.
const Resource = "resource"

// VolumeID is the whole address of some stored data: the names that together select it, such as those of a cluster, its namespace and
// its node pool, by their keys in the files. If one of them changes, the server gets other data.
type VolumeID map[string]string

// Unknown stands in a VolumeID for a name, or a part of one, that the files leave open.
const Unknown = "*"

// The qualifiers of an address. One counts only if both sides have it, because audits before 0.8.0 have none. They name a loss only if
// nothing else differs, so a further qualifier changes no line that accepts one.
const (
	Project     = "project"     // of a Compose volume; a slash follows if the name is that of the folder
	Folder      = "folder"      // of the Compose file, if a path on the host is relative to it
	NodeName    = "nodename"    // of RabbitMQ, also if only a part is known
	Component   = "component"   // which of a chart's StatefulSets has the claims
	StatefulSet = "statefulset" // of a chart's dependency
	SubPath     = "subPath"     // in a chart's claim

	Instance = "instance" // Terraform's address with its instance keys
	Formerly = "formerly" // the addresses from which moved blocks lead to Instance, with FormerlySeparator between them

	Region           = "region"
	KMSKey           = "kms_key" // DefaultKey or OwnKey
	AWSOwnedKey      = "use_aws_owned_key"
	StorageMode      = "storage_mode"
	KafkaVersion     = "kafka_version"
	ServerlessPrefix = "vpc_config." // of the arguments of MSK Serverless
)

// Parts of the qualifiers' values.
const (
	FormerlySeparator  = " | "
	DefaultKey, OwnKey = "default", "own"
)

var qualifiers = []string{
	Project, Folder, NodeName, Component, StatefulSet, SubPath,
	Instance, Formerly, Region, KMSKey, AWSOwnedKey, StorageMode, KafkaVersion,
}

// IsQualifier reports whether a key of a VolumeID is that of a qualifier.
func IsQualifier(key string) bool {
	return slices.Contains(qualifiers, key) || strings.HasPrefix(key, ServerlessPrefix)
}

// NameDeclared returns the name of a topic or queue in Record.Declared and in Storage.Stream.
func NameDeclared(vhost, name string) string {
	if vhost == "" || vhost == "/" {
		return name
	}
	return vhost + "/" + name
}
