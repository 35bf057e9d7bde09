package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// testServer is a server that any platform can run. In its name and its configuration, # stands for its number.
type testServer struct{ name, image, command, file, config string }

var testClusters = map[string][]testServer{
	"kraft": {{"kafka-#", "apache/kafka:3.9.0",
		"/opt/kafka/bin/kafka-storage.sh format -g -t MkU3OEVBNTcwNTJENDM2Qk -c /conf/server.properties; /opt/kafka/bin/kafka-server-start.sh /conf/server.properties",
		"/conf/server.properties", `node.id=# process.roles=broker,controller controller.listener.names=CONTROLLER log.dirs=/data
		listeners=PLAINTEXT://:9092,CONTROLLER://:9093 advertised.listeners=PLAINTEXT://kafka-#:9092
		controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093`}},
	"zookeeper": {
		{"kafka-#", "apache/kafka:3.9.0", "/opt/kafka/bin/kafka-server-start.sh /conf/server.properties", "/conf/server.properties",
			"broker.id=# log.dirs=/data listeners=PLAINTEXT://:9092 advertised.listeners=PLAINTEXT://kafka-#:9092 zookeeper.connect=zk-1:2181,zk-2:2181,zk-3:2181"},
		{"zk-#", "zookeeper:3.8", "echo # > /data/myid; zkServer.sh start-foreground /conf/zoo.cfg", "/conf/zoo.cfg",
			"dataDir=/data clientPort=2181 initLimit=5 syncLimit=2 server.1=zk-1:2888:3888 server.2=zk-2:2888:3888 server.3=zk-3:2888:3888"},
	},
	"rocketmq": {
		{"broker-#", "apache/rocketmq:4.9.4", "sh mqbroker -c /conf/broker.conf", "/conf/broker.conf",
			"brokerName=group-# brokerId=0 brokerIP1=broker-# storePathRootDir=/data namesrvAddr=ns-1:9876;ns-2:9876;ns-3:9876"},
		{"ns-#", "apache/rocketmq:4.9.4", "sh mqnamesrv -c /conf/namesrv.conf", "/conf/namesrv.conf", "listenPort=9876"},
	},
	"dledger": {
		{"broker-#", "apache/rocketmq:4.9.4", "sh mqbroker -c /conf/broker.conf", "/conf/broker.conf",
			`brokerName=a storePathRootDir=/data namesrvAddr=ns-1:9876;ns-2:9876;ns-3:9876 enableDLegerCommitLog=true dLegerGroup=a dLegerSelfId=n#
			dLegerPeers=n1-broker-1:40911;n2-broker-2:40911;n3-broker-3:40911`},
		{"ns-#", "apache/rocketmq:4.9.4", "sh mqnamesrv -c /conf/namesrv.conf", "/conf/namesrv.conf", "listenPort=9876"},
	},
	"rabbitmq": {{"rabbit-#", "rabbitmq:3.13", "echo cookie > /var/lib/rabbitmq/.erlang.cookie; chmod 400 /var/lib/rabbitmq/.erlang.cookie; rabbitmq-server", "/etc/rabbitmq/rabbitmq.conf",
		`cluster_formation.peer_discovery_backend=classic_config cluster_formation.classic_config.nodes.1=rabbit@rabbit-1
		cluster_formation.classic_config.nodes.2=rabbit@rabbit-2 cluster_formation.classic_config.nodes.3=rabbit@rabbit-3`}},
}

// testPlatforms return the names and the texts of the files that deploy some servers. The first file is the one to pass.
var testPlatforms = map[string]func([]testServer) []string{
	"compose": func(servers []testServer) []string {
		files := []string{"compose.yaml", "services:\n"}
		for _, s := range servers {
			files[1] += fmt.Sprintf("  %[1]s: {hostname: %[1]s, image: %q, entrypoint: [sh, -c, %q], volumes: ['./%[1]s.conf:%[4]s']}\n", s.name, s.image, s.command, s.file)
			files = append(files, s.name+".conf", s.config)
		}
		return files
	},
	"ansible": func(servers []testServer) []string {
		files := []string{"site.yml", "", "hosts", "[servers]\n"}
		for _, s := range servers {
			files[1] += fmt.Sprintf("- {hosts: %[1]s, tasks: [{copy: {src: %[1]s.conf, dest: %s}}, {shell: %q}]}\n", s.name, s.file, s.command)
			files[3] += s.name + "\n"
			files = append(files, s.name+".conf", s.config)
		}
		return files
	},
	"kubernetes": func(servers []testServer) []string {
		files := []string{"all.yaml", ""}
		for _, s := range servers {
			files[1] += fmt.Sprintf(`---
{apiVersion: v1, kind: Service, metadata: {name: %[1]s}, spec: {clusterIP: None, selector: {app: %[1]s}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: %[1]s}, data: {conf: %[5]q}}
---
{apiVersion: v1, kind: Pod, metadata: {name: %[1]s, labels: {app: %[1]s}}, spec: {volumes: [{name: c, configMap: {name: %[1]s}}],
  containers: [{name: main, image: %[2]q, command: [sh, -c, %[3]q], volumeMounts: [{name: c, mountPath: %[4]s, subPath: conf}]}]}}
`, s.name, s.image, s.command, s.file, s.config)
		}
		return files
	},
}

func TestWiringMistakesAreFoundOnEveryPlatform(t *testing.T) {
	sound := map[[2]string]string{} // the warnings without a mistake, by cluster and platform
	for _, c := range []struct {
		cluster string
		replace []string
		want    string
	}{
		{"kraft", []string{"node.id=#", "node.id=1"}, "several brokers have the id"},
		{"kraft", []string{"//kafka-#", "//localhost"}, "advertises localhost"},
		{"kraft", []string{"//kafka-#", "//kafka-1"}, "the same address"},
		{"kraft", []string{"#:9092", "#:9094"}, "9094"},
		{"kraft", []string{"//:9092", "//localhost:9092"}, "localhost"},
		{"kraft", []string{"//:9093", "//localhost:9093"}, "localhost"},
		{"kraft", []string{"//:9093", "//:9095"}, "9093"},
		{"kraft", []string{"1@", "2@", "2@", "1@"}, "is addressed as"},
		{"kraft", []string{"@kafka-1", "@localhost", "@kafka-2", "@localhost", "@kafka-3", "@localhost"}, "localhost"},
		{"kraft", []string{"@kafka-3", "@kafka-2"}, "is addressed as"},
		{"kraft", []string{"MkU3", "MkU#"}, "different cluster ids"},
		{"kraft", []string{"-t MkU3OEVBNTcwNTJENDM2Qk", "-t $(kafka-storage.sh random-uuid)"}, "its own cluster id"},
		{"kraft", []string{"storage.sh format", "topics.sh --list"}, "format"},
		{"kraft", []string{"controller.listener.names=CONTROLLER", ""}, "controller.listener.names"},
		{"kraft", []string{"//kafka-#", "//0.0.0.0"}, "0.0.0.0"},
		{"kraft", []string{"PLAINTEXT", "INSIDE"}, "does not start"},
		{"kraft", []string{"node.id=#", "node.id=1#"}, "not among the voters"},
		{"kraft", []string{"node.id=#", ""}, "node.id"},
		{"kraft", []string{"1@", "", "2@", "", "3@", ""}, "voters"},
		{"zookeeper", []string{"echo #", "echo 1#"}, "id 11"},
		{"zookeeper", []string{"1=zk-1", "1=zk-2", "2=zk-2", "2=zk-1"}, "under its id"},
		{"zookeeper", []string{"initLimit=5", ""}, "initLimit"},
		{"zookeeper", []string{":2888:3888", ":2888"}, "server.1"},
		{"zookeeper", []string{":2888:", ":2181:"}, "2181"},
		{"zookeeper", []string{"clientPort=2181", "clientPort=2181 clientPortAddress=127.0.0.1"}, "localhost"},
		{"zookeeper", []string{"broker.id=#", "broker.id=200#"}, "reserved.broker.max.id"},
		{"zookeeper", []string{"zookeeper.connect", "zookeeper.conect"}, "zookeeper.con"},
		{"zookeeper", []string{",zk-2:2181,zk-3:2181", ""}, "only one of"},
		{"rocketmq", []string{"namesrvAddr=ns-1:9876;ns-2:9876;ns-3:9876", ""}, "names a NameServer"},
		{"rocketmq", []string{"brokerId=0", "brokerId=1 brokerRole=SLAVE"}, "master"},
		{"rocketmq", []string{"-c /conf/broker.conf", "-c /conf/other.conf"}, "other.conf"},
		{"dledger", []string{":40911", ":10911"}, "10911"},
		{"dledger", []string{"n3-broker-3", "n3-broker-2"}, "dLegerPeers"},
		{"rabbitmq", []string{"=classic_config", "=classic-config"}, "peer_discovery_backend"},
		{"rabbitmq", []string{"rabbit@", ""}, "classic_config"},
		{"zookeeper", []string{"broker.id=#", "broker.id=0"}, "several brokers have the id"},
		{"zookeeper", []string{"echo #", "echo 1"}, "id 1"},
		{"zookeeper", []string{"zk-1:2181,zk-2:2181,zk-3:2181", "localhost:2181"}, "localhost"},
		{"zookeeper", []string{"clientPort=2181", "clientPort=2182"}, "2181"},
		{"zookeeper", []string{"zk-1:28", "localhost:28", "zk-2:28", "localhost:28", "zk-3:28", "localhost:28"}, "localhost"},
		{"zookeeper", []string{"3=zk-3", "3=zk-2"}, "server.3"},
		{"rocketmq", []string{"group-#", "group"}, "displace each other"},
		{"rocketmq", []string{"IP1=broker-#", "IP1=broker-1"}, "the same address"},
		{"rocketmq", []string{"IP1=broker-#", "IP1=127.0.0.1"}, "brokerIP1"},
		{"rocketmq", []string{"ns-1:9876;ns-2:9876;ns-3:9876", "localhost:9876"}, "localhost"},
		{"rocketmq", []string{"listenPort=9876", "listenPort=9877"}, "9876"},
		{"rocketmq", []string{":9876", ""}, "no port"},
		{"rocketmq", []string{";ns", ",ns"}, "namesrvAddr"},
		{"dledger", []string{"Id=n#", "Id=n1"}, "dLegerSelfId"},
		{"dledger", []string{"Group=a", "Group=a#"}, "dLegerGroup"},
		{"dledger", []string{"n1-", "n2-", "n2-", "n1-"}, "dLeger"},
		{"dledger", []string{"broker-1:", "127.0.0.1:", "broker-2:", "127.0.0.1:", "broker-3:", "127.0.0.1:"}, "localhost"},
		{"rabbitmq", []string{"echo cookie", "echo cookie#"}, "cookie"},
		{"rabbitmq", []string{"rabbit@", "mq@"}, "classic_config"},
	} {
		for platform, deploy := range testPlatforms {
			warnings := func(replace ...string) string {
				var servers []testServer
				for _, s := range testClusters[c.cluster] {
					for _, n := range []string{"1", "2", "3"} {
						own := func(text string) string {
							return strings.ReplaceAll(strings.NewReplacer(replace...).Replace(text), "#", n)
						}
						servers = append(servers, testServer{own(s.name), s.image, own(s.command), s.file, strings.Join(strings.Fields(own(s.config)), "\n") + "\n"})
					}
				}
				_, notes := importedFrom(t, deploy(servers)...)
				return notes
			}
			key := [2]string{c.cluster, platform}
			if _, known := sound[key]; !known {
				sound[key] = warnings()
			}
			assert.NotContains(t, sound[key], c.want, "%s on %s", c.cluster, platform)
			assert.Contains(t, warnings(c.replace...), c.want, "%s on %s: %q", c.cluster, platform, c.replace)
		}
	}
}
