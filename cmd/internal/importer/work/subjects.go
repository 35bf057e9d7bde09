package work

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file has the subjects of checks that readers describe. Those that need more than this package are image.Server,
// host.Installation and the clusters of package startup.

// ComposeProject is a Compose project with the servers among its services.
type ComposeProject struct {
	Project *deployment.Project
	Servers []*deployment.Machine
}

// KubernetesResource is any Kubernetes resource.
type KubernetesResource struct{ Content *source.Tree }

// StrimziKafka is a Kafka resource of Strimzi.
type StrimziKafka struct {
	Resource      *source.Tree
	Pools         []*source.Tree
	Brokers       *deployment.Machine // stands for all of them
	WithZooKeeper bool
}

// KafkaChart is a release of Bitnami's chart for Kafka.
type KafkaChart struct {
	deployment.Release              // its values include the chart's defaults
	User               *source.Tree // the user's values
	Servers            []*deployment.Machine
	Legacy             bool // the chart is older than version 24
	Since32            bool
}

// RabbitMQChart is a release of Bitnami's chart for RabbitMQ.
type RabbitMQChart struct {
	User      *source.Tree // the user's values
	Nodes     *deployment.Machine
	Clustered bool   // the chart generates the settings for a cluster
	OwnFile   string // the text that replaces the chart's rabbitmq.conf, if any
}

// ConfluentInventory are the servers of an inventory of Confluent's Ansible collection.
type ConfluentInventory []*deployment.Machine

// MSKCluster is a cluster of Amazon MSK.
type MSKCluster struct {
	Brokers       *deployment.Machine
	Subnets       int          // 0 if that is not known
	ExpressVolume *source.Tree // the size of the volumes that Express brokers are given
}

// ServerSetting is one setting of a server of RabbitMQ or RocketMQ.
type ServerSetting struct {
	Server    *deployment.Machine
	Item      source.Item
	Untrimmed bool // this version of the server keeps the blanks after a value
}
