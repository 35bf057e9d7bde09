package migration

import "cmp"

const (
	kafkaOperations  = "https://kafka.apache.org/39/operations/"
	strimziDeploying = "https://strimzi.io/docs/operators/latest/deploying#"
	rocketMQDocs     = "https://rocketmq.apache.org/docs/"
	rabbitMQDocs     = "https://www.rabbitmq.com/docs/"

	// otherKinds is the key of a platform's page on deploying servers, which stands in where it has no page of its own.
	otherKinds = "*"
)

// manuals has the vendor's page by platform and kind of migration. Each page and anchor was checked in the source of its
// manual, which the comments name.
var manuals = map[string]map[string]string{
	"kafka": { // apache/kafka-site, content/en; apache/zookeeper, zookeeper-docs
		otherKinds:    kafkaOperations + "basic-kafka-operations/#expanding-your-cluster",
		"zones":       kafkaOperations + "basic-kafka-operations/#balancing-replicas-across-racks",
		"partitions":  kafkaOperations + "basic-kafka-operations/#modifying-topics",
		"controllers": kafkaOperations + "kraft/#controller-membership-changes",
		"storage":     kafkaOperations + "hardware-and-os/#disks-and-filesystem",
		"zookeepers":  "https://zookeeper.apache.org/doc/r3.8.4/zookeeperReconfig.html#sc_reconfig_modifying",
		"version":     "https://kafka.apache.org/39/getting-started/upgrade/",
		"clients":     "https://kafka.apache.org/40/getting-started/upgrade/",
	},
	Strimzi: { // strimzi/strimzi-kafka-operator, documentation
		otherKinds:    strimziDeploying + "assembly-scaling-kafka-clusters-str",
		"controllers": strimziDeploying + "assembly-kraft-mode-str",
		"storage":     strimziDeploying + "proc-managing-storage-node-pools-str",
		"machines":    strimziDeploying + "assembly-scheduling-str",
		"version":     strimziDeploying + "assembly-upgrade-str",
		"clients":     strimziDeploying + "assembly-upgrade-str",
		"zookeepers":  "https://strimzi.io/docs/operators/0.45.1/deploying", // the last release with ZooKeeper
	},
	"rocketmq": { // apache/rocketmq-site, branch asf-site; apache/rocketmq, docs
		otherKinds:      rocketMQDocs + "deploymentOperations/01deploy/",
		"dledger":       rocketMQDocs + "4.x/bestPractice/02dledger/",
		"controller":    rocketMQDocs + "deploymentOperations/03autofailover/",
		"controllers":   rocketMQDocs + "deploymentOperations/03autofailover/",
		"clients":       rocketMQDocs + "sdk/01overview/#remoting-sdk",
		"version":       "https://rocketmq.apache.org/release-notes/",
		"storage":       "https://docs.docker.com/engine/storage/volumes/", // docker/docs; RocketMQ has no such page
		"acting-master": "https://github.com/apache/rocketmq/blob/develop/docs/cn/SlaveActingMasterMode.md",
	},
	"rabbitmq": { // rabbitmq/rabbitmq-website, versioned_docs
		otherKinds:                    rabbitMQDocs + "clustering#creating",
		"x-queue-type":                rabbitMQDocs + "3.13/migrate-mcq-to-qq",
		"x-quorum-initial-group-size": rabbitMQDocs + "quorum-queues#member-management",
		"declarations":                rabbitMQDocs + "queues",
		"version":                     rabbitMQDocs + "upgrade",
		"storage":                     rabbitMQDocs + "relocate#locations",
	},
}

// findManual returns the page about a kind of migration; "" for a change that is none.
func findManual(platform, kind string) string {
	if kind == "" {
		return ""
	}
	return cmp.Or(manuals[platform][kind], manuals[platform][otherKinds])
}
