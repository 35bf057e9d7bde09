// Package product is what is known of the brokers and of the images, charts and operators that deploy them: names,
// versions, and the defaults in defaults.yaml.
package product

import (
	"strings"
	"sync"

	"github.com/mqsim/mqsim/cmd/internal/importer/source"
	"github.com/mqsim/mqsim/internal/base/lazyregexp"
	"github.com/mqsim/mqsim/models"
	kafka "github.com/mqsim/mqsim/models/kafka/profile"
	rabbitmq "github.com/mqsim/mqsim/models/rabbitmq/profile"
	rocketmq "github.com/mqsim/mqsim/models/rocketmq/profile"
)

// ServerRole matches the name of a broker product or of ZooKeeper.
var ServerRole = lazyregexp.New(`kafka|zookeeper|rabbitmq|rocketmq`)

// Dotted turns defaultReplicationFactor into default.replication.factor.
func Dotted(name string) string {
	if strings.Contains(name, ".") {
		return name
	}
	return strings.ToLower(capital.ReplaceAllString(name, ".$0"))
}

var capital = lazyregexp.New(`[A-Z]`)

var underscores = strings.NewReplacer("___", "-", "__", "_", "_", ".")

// SettingName returns the Kafka setting for the name of a variable without its prefix.
func SettingName(variable string) string { return underscores.Replace(strings.ToLower(variable)) }

// Name matches the name of a broker product.
var Name = lazyregexp.New(`kafka|rabbitmq|rocketmq`)

// Companion matches the images and services around a broker that are not brokers.
var Companion = lazyregexp.New(
	`(?i)ui\b|ui-|connect|exporter|-rest|registry|manager|mirror|bridge|ksql|kafkacat|kcat|drop|-lag|hq\b|magic|cruise|` +
		`control-center|console|dashboard|proxy|operator|perf|client|tool|init|setup|admin|conduktor|streams|examples|navigator|` +
		`producer|consumer|monitor|eagle|kafka-map|minion|-cli\b|-app\b|-api\b`)

// Tables returns the setting tables of the products.
var Tables = sync.OnceValue(func() map[string]*models.Table {
	return map[string]*models.Table{"kafka": kafka.Table(), "rocketmq": rocketmq.Table(), "rabbitmq": rabbitmq.Table()}
})

// The settings of Kafka that say who a machine is. They become keys of the entry.
var KafkaIdentity = []string{"broker.id", "node.id", "process.roles", "zookeeper.connect", "controller.quorum.voters",
	"controller.quorum.bootstrap.servers", "num.partitions", "log.dirs", "log.dir"}

// KraftSetting matches the settings that only KRaft has.
var KraftSetting = source.AnyOf(`process\.roles node\.id controller\.(quorum\..*|listener\.names) metadata\.log\..*`)

// LoadsDefinitions matches the settings with which RabbitMQ imports definitions at boot.
var LoadsDefinitions = source.AnyOf(`(management\.)?load_definitions definitions\.(local\.path|https\.url)`)

// QuorumSize is the setting for the default number of members of a quorum queue.
const QuorumSize = "quorum_queue.initial_cluster_size"

// GroupSize is the argument for the number of members of a quorum queue.
const GroupSize = "x-quorum-initial-group-size"

// StreamSize is the number of replicas of a stream.
const StreamSize = "x-initial-cluster-size"

// BrokerWord matches a word that suggests a broker or a coordinator.
var BrokerWord = lazyregexp.New(`(?i)kafka|zookeeper|rabbit|rocketmq|namesrv|nameserver|broker|kraft`)

// CoordinatorName matches the name of a ZooKeeper server or a NameServer.
var CoordinatorName = lazyregexp.New(`(?i)zookeeper|^zk$|namesrv|nameserver`)

// The settings of RocketMQ that say who a broker is. They become keys of the entry.
var RocketIdentity = []string{"brokerName", "brokerId", "brokerRole", "namesrvAddr", "enableDLegerCommitLog", "dLegerGroup", "dLegerPeers",
	"dLegerSelfId", "enableControllerMode", "controllerAddr", "enableSlaveActingMaster", "enableControllerInNamesrv", "brokerConfigPaths"}
