package product

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/sim"
)

var rocketProduct = Product{
	Model:      rocketmq.Model{},
	ModeKey:    "mode",
	Modes:      map[string][]string{"4.9": {"classic", "dledger"}, "5.3": {"classic", "dledger", "controller"}, "5.5": {"classic", "dledger", "controller"}},
	Operations: []string{"promote-slave", "wipe-write-perm", "add-write-perm"},
	Selectors:  []string{"master", "slave", "coordinator", "namesrv"},
	Respawn:    2 * sim.Second,
	// RocketMQ ignores a name that it does not know, so each of these was looked up among the setters of its classes.
	passed: models.Names{
		models.Topology: "*",
		models.Broker: `brokerRole flush* syncFlushTimeout mappedFileSize* maxMessageSize slaveTimeout slaveReadEnable offsetCheckInSlave
			haSlaveFallbehindMax haMaxGapNotInSync haSendHeartbeatInterval haHousekeepingInterval haTransferBatchSize haMaxTimeSlaveNotCatchup
			inSyncReplicas minInSyncReplicas allAckInSyncStateSet registerNameServerPeriod registerBrokerTimeoutMills
			waitTimeMillsIn* brokerFastFailureEnable sendThreadPoolQueueCapacity sendMessageThreadPoolNums longPollingEnable
			autoCreateTopicEnable brokerHeartbeatInterval controllerHeartBeatTimeoutMills syncBrokerMetadataPeriod checkSyncStateSetPeriod
			maxTransfer* serverSocket* osPageCacheBusyTimeOutMills accessMessageInMemoryMaxRatio shortPollingTimeMills checkCRCOnRecover
			messageIndexEnable maxHashSlotNum maxIndexNum recheckReputOffsetFromCq readUnCommitted commitLogRecoverMaxNum
			syncFromLastFile asyncLearner syncControllerMetadataPeriod brokerElectionPriority ` + controllerSettings,
		models.ProducerSection: `sendMsgTimeout retryTimesWhenSend* retryAnotherBrokerWhenNotStoreOK sendLatencyFaultEnable
			pollNameServerInterval heartbeatBrokerInterval maxMessageSize`,
		models.ConsumerSection: `consumeFromWhere pullBatchSize pullInterval pullThreshold* consumeConcurrentlyMaxSpan
			pullTimeDelayMillsWhenException persistConsumerOffsetInterval pollNameServerInterval heartbeatBrokerInterval`,
	},
	idle:  idleInRocketMQ,
	build: buildRocketMQ,
}

// controllerSettings are written among those of the brokers.
const controllerSettings = "enableElectUncleanMaster notifyBrokerRoleChanged scanNotActiveBrokerInterval scanInactiveMasterInterval electMasterMaxRetryCount"

// idleInRocketMQ names what only refused features would bring into play: the transient store pool, acting masters, transactions,
// delays, POP, and orderly or failing consumers. The cleaning of old files is idle if none gets old and the disk does not fill.
func idleInRocketMQ(l *Load) models.Names {
	idle := models.Names{
		models.Broker: `transientStorePoolSize commitIntervalCommitLog commitCommitLog* enableAutoInSyncReplicas enableRemoteEscape
			consumerOffsetUpdateVersionStep delayOffsetUpdateVersionStep transaction* messageDelayLevel rebalanceLockMaxLiveTime
			defaultPopShareQueueNum enablePopBufferMerge pop* revive*`,
		models.ProducerSection: "producerGroup",
		models.ConsumerSection: "maxReconsumeTimes suspendCurrentQueueTimeMillis rebalanceLock* pop*",
	}
	expires := slices.ContainsFunc(l.Hosts, func(host string) bool {
		return l.Set.ForHost(host).Int(models.Broker, "fileReservedTime") <= int64(l.Duration/sim.Hour)
	})
	if !expires && l.FitsInto(l.Hardware.Capacity) {
		idle[models.Broker] += ` fileReservedTime deleteWhen diskMaxUsedSpaceRatio diskSpace* deleteCommitLogFilesInterval cleanResourceInterval
			cleanFileForciblyEnable`
	}
	return idle
}

// logbackConfig sends all logs to standard output. RocketMQ 4 reads it from its home, and RocketMQ 5 from the class path.
const logbackConfig = `<configuration>
<appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%d %p %c %m%n</pattern></encoder></appender>
<root level="INFO"><appender-ref ref="out"/></root>
</configuration>
`

func buildRocketMQ(c *Cluster) {
	// By default a server also accepts TLS, and generates a key for that, which can take longer than the rest of its boot.
	java := c.useJava("RocketAgent", "-Drocketmq.home.dir=..", "-Dtls.server.mode=disabled", "--add-opens=java.base/java.nio=ALL-UNNAMED",
		"--add-opens=java.base/sun.nio.ch=ALL-UNNAMED", "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED")
	program := func(host, class, file string, layers ...settings) Program {
		c.Files[host+"/"+file] = configFile(layers...)
		return java("-Duser.home="+filepath.Join(c.Dir, host, DataDir), "org.apache.rocketmq."+class, "-c", file)
	}
	const ready = "boot success"
	c.Files["conf/logback_broker.xml"], c.Files["conf/logback_namesrv.xml"] = logbackConfig, logbackConfig
	c.Files["agent/rmq.logback.xml"] = strings.ReplaceAll(logbackConfig, "ch.qos", "org.apache.rocketmq.logging.ch.qos")
	c.contacts = c.named("namesrv-")
	for _, host := range c.contacts {
		c.Servers[host] = &Server{Program: program(host, "namesrv.NamesrvStartup", "namesrv.conf", settings{"listenPort": "9876"}), Ready: ready}
	}
	for i, host := range c.named("controller-") {
		own := settings{"controllerDLegerGroup": "controllers", "controllerDLegerSelfId": fmt.Sprint("n", i),
			"controllerDLegerPeers": c.peers(c.named("controller-"), 9878), "controllerStorePath": DataDir + "/store"}
		written := take(c.written(c.System.Set, models.Broker), strings.Fields(controllerSettings)...)
		c.Servers[host] = &Server{Program: program(host, "controller.ControllerStartup", "controller.conf", written, own), Ready: ready}
	}
	for _, host := range c.Brokers {
		written := c.written(c.System.Set.ForHost(host), models.Broker)
		own, stage := c.rocketBroker(host)
		s := &Server{Program: program(host, "broker.BrokerStartup", "broker.conf", written, own), Ready: ready, Stage: stage}
		if own["brokerRole"] == "SLAVE" && c.Mode(c.System.Set) == "classic" {
			s.Promoted = map[string][]string{}
			for _, role := range []string{"ASYNC_MASTER", "SYNC_MASTER"} {
				s.Promoted[role] = program(host, "broker.BrokerStartup", role+".conf", written, own, settings{"brokerId": "0", "brokerRole": role}).Args
			}
		}
		c.Servers[host] = s
	}
	for _, verb := range []string{"create-topic", "await-topic"} {
		for i := range c.System.Streams {
			c.Setup = append(c.Setup, c.topic(verb, i))
		}
	}
}

// rocketBroker returns the settings that give a broker its place in the cluster, and its Server.Stage.
func (c *Cluster) rocketBroker(host string) (own settings, stage int) {
	group := brokerGroup(host)
	members := c.named("broker-" + group + "-")
	id := slices.Index(members, host)
	own = settings{"brokerName": group, "brokerIP1": c.Address(host), "brokerIP2": c.Address(host), "namesrvAddr": c.endpoints(c.contacts, ":9876", ";")}
	own["timerWheelEnable"] = "false" // no agent sends timed messages, and RocketMQ 5 spends 40 % of a core on flushing the empty wheel
	switch c.Mode(c.System.Set) {
	case "dledger":
		own["enableDLegerCommitLog"], own["dLegerGroup"] = "true", group
		own["dLegerSelfId"], own["dLegerPeers"] = fmt.Sprint("n", id), c.peers(members, 40911)
		return own, 1
	case "controller":
		own["enableControllerMode"], own["controllerAddr"] = "true", c.endpoints(c.named("controller-"), ":9878", ";")
		own["brokerId"], own["brokerRole"] = "-1", "SLAVE"
	default:
		own["brokerId"] = fmt.Sprint(id)
		if id > 0 {
			own["brokerRole"] = "SLAVE"
		}
	}
	return own, 1 + min(id, 1) // a slave learns the address of its master when it registers
}

// brokerGroup returns a for broker-a-0.
func brokerGroup(host string) string {
	group, _, _ := strings.Cut(strings.TrimPrefix(host, "broker-"), "-")
	return group
}

// peers lists the members of a DLedger group.
func (c *Cluster) peers(hosts []string, port int) string {
	return join(hosts, ";", func(i int, host string) string { return fmt.Sprintf("n%d-%s:%d", i, c.Address(host), port) })
}
