package startup

import (
	"github.com/mqsim/mqsim/cmd/internal/importer/deployment"
	"github.com/mqsim/mqsim/cmd/internal/importer/source"
)

// This file has the subjects that exist only when all files are read.

// Servers are all servers of one product, with their defaults among their settings.
type Servers []*deployment.Machine

// Members are the servers of one cluster.
type Members []*deployment.Machine

// Kafka is a Kafka cluster.
type Kafka struct {
	Servers     []*deployment.Machine // the brokers and the controllers
	Described   []*deployment.Machine // the brokers that the files describe, in the order of their ids
	Brokers     []*deployment.Machine // one for each that is simulated
	Controllers []*deployment.Machine
	Keepers     []*deployment.Machine // of ZooKeeper
	Ensemble    int                   // the number of ZooKeeper servers that are simulated
	KRaft       bool
	Version     string // "" if it is assumed
}

// RocketMQ is a RocketMQ cluster.
type RocketMQ struct {
	Brokers, NameServers, Controllers []*deployment.Machine
	Mode                              string // see deployment.RocketMode
	Simulated                         int    // the number of NameServers that are simulated
	Version                           string
	VersionAssumed                    bool
}

// Registration is how a RocketMQ broker with a fixed role registers at the NameServers.
type Registration struct {
	Broker   *deployment.Machine
	Name, ID string
	At       source.Place // of the id
	Taken    bool         // another running broker has this name and id
}

// RabbitMQ are RabbitMQ nodes that may be a cluster.
type RabbitMQ struct {
	Nodes   []*deployment.Machine
	First   *deployment.Machine // of the nodes, before those that join no other were removed
	Joining bool                // there are several nodes, and they are configured to join each other
}
