package product

import (
	"fmt"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/kafka/profile"
	"github.com/mqsim/mqsim/sim"
)

var kafkaProduct = Product{
	Model:      kafka.Model{},
	ModeKey:    "coordination",
	Modes:      map[string][]string{"3.9": {"zookeeper", "kraft"}, "4.1": {"kraft"}, "4.4": {"kraft"}},
	Operations: []string{"preferred-election", "unclean-election", "reassign"},
	Selectors:  []string{"leader", "coordinator", "controller", "zookeeper", "group-coordinator"},
	Respawn:    2 * sim.Second,
	passed: models.Names{
		models.Topology: "brokers coordination zookeepers controllers disks",
		models.Broker:   "*", models.Topic: "*", models.ProducerSection: "*", models.ConsumerSection: "*",
	},
	except: models.Names{ // a real run cannot tell a compacted message from a lost one
		models.Broker: "replica.selector.class eligible.leader.replicas.version leader.replication.* follower.replication.* " +
			"log.cleanup.policy=compact* log.cleanup.policy=delete,compact",
		models.Topic:           "cleanup.policy=compact* cleanup.policy=delete,compact",
		models.ProducerSection: "transaction*",
		models.ConsumerSection: "error.handler.*",
	},
	texts: []string{"controllers", "broker.rack", "group.instance.id", "group.coordinator.rebalance.protocols", assignmentStrategy},
	idle:  idleInKafka,
	build: buildKafka,
}

// idleInKafka names what only transactions, failing consumers and throttle rates, which are all refused, would bring into play.
func idleInKafka(l *Load) models.Names {
	idle := models.Names{
		models.Topic:           "leader.replication.throttled.replicas follower.replication.throttled.replicas",
		models.ProducerSection: "transaction.*",
		models.ConsumerSection: "error.handler.* client.rack",
	}
	if !hasConsumerInRack(l) {
		idle[models.Broker] = "replica.selector.class"
	}
	return idle
}

func hasConsumerInRack(l *Load) bool {
	return slices.ContainsFunc(l.Streams, func(s models.Stream) bool {
		return slices.ContainsFunc(s.Consumers, func(g models.ConsumerGroup) bool {
			return g.Zone != "" || l.Set.With(models.ConsumerSection, g.Settings).IsSet(models.ConsumerSection, "client.rack")
		})
	})
}

const assignmentStrategy = "partition.assignment.strategy"

// assignorClasses translates a value of assignmentStrategy. Only these classes of the client library can be in the result.
func assignorClasses(list string) string {
	classes := map[string]string{"range": "Range", "roundrobin": "RoundRobin", "sticky": "Sticky", "cooperative-sticky": "CooperativeSticky"}
	return join(profile.Assignors(list), ",", func(_ int, name string) string {
		return "org.apache.kafka.clients.consumer." + classes[name] + "Assignor"
	})
}

const (
	firstControllerID   = 3001 // KafkaAgent.java knows it too
	combinedControllers = 3
	log4jConfig         = `log4j.rootLogger=INFO,out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%d %p %c{1} %m%n
`
)

// zooKeeperSettings are written among those of the brokers.
var zooKeeperSettings = []string{"tickTime", "initLimit", "syncLimit"}

func buildKafka(c *Cluster) {
	java := c.useJava("KafkaAgent", "-Dlog4j2.level=INFO")
	c.Files["agent/log4j.properties"] = log4jConfig // Kafka 3 finds it on the class path
	c.contacts = c.Brokers
	for i, host := range c.named("zk-") {
		c.Files[host+"/zoo.cfg"], c.Files[host+"/data/myid"] = c.zooKeeperConfig(), fmt.Sprintln(i+1)
		c.Servers[host] = &Server{Program: java("org.apache.zookeeper.server.quorum.QuorumPeerMain", "./zoo.cfg"), Ready: "binding to port"}
	}
	for _, host := range slices.Concat(c.named("controller-"), c.Brokers) {
		s := &Server{Program: java("kafka.Kafka", "server.properties")}
		own := c.kafkaStorage(host)
		if c.Mode(c.System.Set) == "kraft" {
			c.kraftNode(host, own)
			s.Ready = "Kafka Server started"
			s.Format = java("kafka.tools.StorageTool", "format", "-t", "4L6g3nShT-eMCtK--X86sw", "-c", "server.properties").Args
		} else {
			own["broker.id"], own["listeners"] = c.nodeID(host), "PLAINTEXT://"+host+":9092"
			own["zookeeper.connect"] = c.endpoints(c.named("zk-"), ":2181", ",")
			s.Ready, s.Stage = "[KafkaServer id="+c.nodeID(host)+"] started", 2
			if slices.Contains(c.Roles["controller"], host) {
				s.Stage = 1 // the first broker becomes the controller
			}
		}
		written := c.written(c.System.Set.ForHost(host), models.Broker)
		take(written, zooKeeperSettings...)
		delete(written, "broker.rack") // an empty one means none
		if rack := profile.Rack(c.System.System, c.System.Set.ForHost(host), host); rack != "" && inert.MatchString(rack) {
			own["broker.rack"] = rack
		}
		factor := min(c.System.Set.Int(models.Broker, "offsets.topic.replication.factor"), int64(len(c.Brokers))) // as simulated
		c.Files[host+"/server.properties"] = configFile(settings{"offsets.topic.replication.factor": fmt.Sprint(factor)}, written, own)
		c.Servers[host] = s
	}
	for i := range c.System.Streams {
		written := c.written(c.System.Set.ForStream(&c.System.Streams[i]), models.Topic)
		delete(written, "replication.factor") // the assignment says it
		m := c.topic("create-topic", i).With("set.", written)
		for _, p := range c.Partitions[i] {
			m.Set("replicas."+p, strings.Join(slices.Concat(c.Roles[Role("primary", p)], c.Roles[Role("replica", p)]), ","))
		}
		c.Setup = append(c.Setup, m)
	}
}

// kafkaStorage returns a log directory for each disk of a broker.
func (c *Cluster) kafkaStorage(host string) settings {
	dirs := "data/log"
	for disk := int64(2); disk <= c.System.Set.Int(models.Topology, "disks") && slices.Contains(c.Brokers, host); disk++ {
		dirs += fmt.Sprint(",data/log", disk)
	}
	return settings{"log.dirs": dirs}
}

func (c *Cluster) zooKeeperConfig() string {
	own := settings{"dataDir": "./data", "clientPort": "2181", "admin.enableServer": "false"}
	for _, name := range zooKeeperSettings {
		own[name] = c.System.Set.Str(models.Broker, name)
	}
	for i, host := range c.named("zk-") {
		own[fmt.Sprint("server.", i+1)] = host + ":2888:3888"
	}
	return configFile(own)
}

func (c *Cluster) nodeID(host string) string {
	if i := slices.Index(c.named("controller-"), host); i >= 0 {
		return fmt.Sprint(firstControllerID + i)
	}
	return strings.TrimPrefix(host, "broker-")
}

func (c *Cluster) kraftNode(host string, own settings) {
	voters := c.named("controller-")
	if len(voters) == 0 {
		voters = c.Brokers[:min(combinedControllers, len(c.Brokers))]
	}
	var roles, listeners []string
	if slices.Contains(c.Brokers, host) {
		roles, listeners = append(roles, "broker"), append(listeners, "PLAINTEXT://"+host+":9092")
	}
	if slices.Contains(voters, host) {
		roles, listeners = append(roles, "controller"), append(listeners, "CONTROLLER://"+host+":9093")
	}
	own["node.id"], own["process.roles"], own["listeners"] = c.nodeID(host), strings.Join(roles, ","), strings.Join(listeners, ",")
	own["controller.listener.names"] = "CONTROLLER"
	own["controller.quorum.voters"] = join(voters, ",", func(_ int, voter string) string { return c.nodeID(voter) + "@" + voter + ":9093" })
}
