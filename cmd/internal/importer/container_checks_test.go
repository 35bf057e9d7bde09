package importer

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"github.com/mqsim/mqsim/cmd/internal/importer/product"
)

// A flaw is one change of a deployment that works, with a part of the warning that it must cause.
type flaw struct{ old, new, warning string }

// requireFlawsFound reads the first file of an archive. It has no warning as it is, and each flaw has its own.
func requireFlawsFound(t *testing.T, working string, flaws []flaw) {
	t.Helper()
	warnings := func(text string) string {
		files := map[string][]byte{}
		for _, f := range txtar.Parse([]byte(text)).Files {
			files[f.Name] = f.Data
		}
		inv, err := Read(givenFiles(files, ".", txtar.Parse([]byte(text)).Files[0].Name), inFolder(files))
		require.NoError(t, err)
		return warningsOf(inv)
	}
	for line := range strings.Lines(strings.TrimSpace(warnings(working))) {
		require.Contains(t, line, "such a mode is assumed") // no file shows the mode of a mounted cookie
	}
	for _, f := range flaws {
		require.Contains(t, working, f.old)
		if got := warnings(strings.Replace(working, f.old, f.new, 1)); !strings.Contains(got, f.warning) {
			t.Errorf("%q for %q: want %q in\n%s", f.new, f.old, f.warning, got)
		}
	}
}

func TestFlawsOfKRaft(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
x-env: &env
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@a:9093,2@b:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: C
  KAFKA_LISTENERS: PLAINTEXT://:9092,C://0.0.0.0:9093
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 2
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_OPTS: -javaagent:/agents/a.jar=7071:/agents/a.yml
services:
  a:
    image: apache/kafka:3.9.1
    volumes: [a:/var/lib/kafka/data, ./agents:/agents]
    environment: {<<: *env, KAFKA_NODE_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://a:9092"}
  b:
    image: apache/kafka:3.9.1
    volumes: [b:/var/lib/kafka/data, ./agents:/agents]
    environment: {<<: *env, KAFKA_NODE_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://b:9092"}
  other: {image: nginx}
volumes: {a: {}, b: {}}
-- agents/a.jar --
-- agents/a.yml --
`, []flaw{
		{"PLAINTEXT://:9092", "PLAINTEXT://a:9092", "a belongs to another service, so b cannot listen"},
		{"PLAINTEXT://:9092", "PLAINTEXT://192.168.1.5:9092", "no file gives the container the address 192.168.1.5"},
		{"C://0.0.0.0", "C://localhost", "port 9093 is open only on localhost"},
		{"  KAFKA_PROCESS_ROLES: broker,controller\n", "", "process.roles is not set"},
		{"3.9.1", "3.9.0", "Kafka 3.9.0 rejects 0.0.0.0"},
		{"1@a:9093", "1@a:9092", "port 9092 is not that of the controllers' listener of a"},
		{"1@a:9093", "1@other:9093", "the service other is not among the servers"},
		{"//a:9092", "//10.0.0.1:9092", "no server in the files has the address 10.0.0.1 or publishes port 9092"},
		{"//a:9092", "//b:9094", "a advertises the name of another broker"},
		{"VOTERS: 1@a:9093,2@b:9093", "BOOTSTRAP_SERVERS: a:9093,b:9093", "formats the storage without initial controllers"},
		{"  KAFKA_LISTENERS: PLAINTEXT://:9092,C://0.0.0.0:9093\n", "", "a controller lacks the listener"},
		{"NODE_ID: 1", "NODE_ID: 1, KAFKA_PROCESS_ROLES: controller", "with KAFKA_PROCESS_ROLES=controller, the image apache/kafka exits"},
		{"PLAINTEXT://a:9092", "SSL://a:9092", "KAFKA_SSL_KEYSTORE_FILENAME: the image apache/kafka exits without"},
		{"NODE_ID: 1", "NODE_ID: 1, KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer", "this authorizer needs ZooKeeper"},
		{"NODE_ID: 1", "NODE_ID: 1, KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.auth.SimpleAclAuthorizer", "removed in Kafka 3.0"},
		{", ./agents:/agents]\n    environment: {", "]\n    environment: {KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter, ", "only Confluent Server"},
		{"-- agents/a.jar --\n", "", "compose.yaml:12:38: KAFKA_OPTS: agents/a.jar was not found"},
		{", ./agents:/agents", "", "nothing puts /agents/a.jar into the container"},
		{"[a:/var/lib/kafka/data, ./agents:/agents]\n    environment: {", "[a:/data, ./agents:/agents]\n    environment: {KAFKA_LOG_DIRS: /data, ", "has no directory /data"},
		{"NODE_ID: 1", "NODE_ID: 1, KAFKA_PROCESS_ROLES: \"'broker,controller'\"", "treats the quotation marks"},
		{"NODE_ID: 1", "NODE_ID: '${ID}'", "no file sets the variable ID"},
		{"  a:\n", "  a:\n    network_mode: bridge\n", "Docker does not resolve the name b"},
		{"nginx", "apache/kafka, command: 'kafka-topics.sh --create --topic t --bootstrap-server localhost:9092'", "no server is at localhost"},
		{"nginx", "'apache/kafka:3.9.1', command: 'kafka-topics.sh --create --topic t --zookeeper a:2181'", "--zookeeper was removed"},
		{"nginx", "confluentinc/cp-kafka, command: 'kafka-topics.sh --create --topic t --bootstrap-server a:9092'", "kafka-topics.sh is not on the PATH"},
		{"  a:\n", "  a:\n    depends_on: [db]\n", "no service is called db, so Compose rejects"},
		{"  a:\n", "  a:\n    networks: [default, back]\n", "Compose rejects a network"},
		{"  other: {image: nginx}", "  c: {image: apache/kafka, ports: ['1:1'], command: [sh, -c, 'cd /opt kafka-server-start.sh']}", "c: it is configured like a server"},
	})
}

func TestFlawsOfAnEnsemble(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
services:
  y:
    image: zookeeper:3.4
    volumes: [./y:/data, ./ylog:/datalog]
    environment: {ZOO_MY_ID: 1, ZOO_SERVERS: "server.1=y:2888:3888 server.2=z:2888:3888"}
  z:
    image: zookeeper:3.4
    volumes: [./z:/data, ./zlog:/datalog]
    environment: {ZOO_MY_ID: 2, ZOO_SERVERS: "server.1=y:2888:3888 server.2=0.0.0.0:2888:3888"}
  k:
    image: confluentinc/cp-kafka:7.4.0
    volumes: [./k:/var/lib/kafka/data]
    environment:
      KAFKA_ZOOKEEPER_CONNECT: y:2181,z:2181
      KAFKA_LISTENERS: PLAINTEXT://:9092
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`, []flaw{
		{"ZOO_MY_ID: 1", "ZOO_MY_ID: 3", "the list does not name y under its id 3"},
		{"server.1=y:2888:3888 server.2=z", "server.2=y:2888:3888 server.1=z", "the list does not name y under its id 1"},
		{"ZOO_MY_ID: 2", "ZOO_SERVER_ID: 2", "several ZooKeeper servers have the id 1"},
		{"3888 server.2=z", "3888,server.2=z", "expects this list in another form"},
		{"z:2888:3888", "z:2889:3889", "z and y list different ids or ports"},
		{"server.2=z", "server.2=y", "has an id or an address twice"},
		{"zookeeper:3.4", "own/zookeeper:3.4", "it is assumed to form the ensemble"},
		{"[./y:/data, ./ylog:/datalog]", "[./k:/data]", "y and k use the same data directory"},
		{"./y:/data", "./k/y:/data", "the data of y lies in the log directory of k"},
		{", ./ylog:/datalog", "", "no volume holds the transaction log of y in /datalog"},
		{"zookeeper:3.4\n    volumes: [./y:/data, ./ylog:/datalog]\n    environment: {", "confluentinc/cp-zookeeper\n    volumes: [./y:/data]\n    environment: {ZOOKEEPER_DATA_DIR: /data, ",
			"ZOOKEEPER_DATA_DIR: the image confluentinc/cp-zookeeper ignores"},
		{"z:2181", "z:2182", "z listens on port 2181"},
		{"confluentinc/cp-kafka:7.4.0", "apache/kafka:3.8.0", "KAFKA_PROCESS_ROLES: the image apache/kafka exits"},
		{"localhost:9092", "localhost:29092", "nothing listens on port 29092 in the container"},
	})
}

const joinedNodes = `
-- compose.yaml --
services:
  a:
    image: rabbitmq:3.13
    hostname: a
    networks: {default: {ipv4_address: 10.0.0.1}}
    volumes: [./a:/var/lib/rabbitmq, ./cookie:/var/lib/rabbitmq/.erlang.cookie, ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf, ./d.json:/etc/d.json]
  b:
    image: rabbitmq:3.13
    hostname: b
    networks: {default: {ipv4_address: 10.0.0.2}}
    volumes: [./b:/var/lib/rabbitmq, ./cookie:/var/lib/rabbitmq/.erlang.cookie, ./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf:ro, ./d.json:/etc/d.json, ./join.sh:/join.sh]
    environment: [SEED=a]
    entrypoint: /join.sh
  metrics: {image: own/rabbitmq-prometheus, ports: ["9090:9090"]}
-- cookie --
one
-- other --
two
-- rabbitmq.conf --
load_definitions = /etc/d.json
-- d.json --
{"vhosts": [{"name": "v"}], "queues": [{"name": "q", "vhost": "v", "durable": true, "arguments": {"x-queue-type": "classic"}}]}
-- join.sh --
#!/bin/sh
if [ -z "$SEED" ]; then exit 1; fi
[ -f /broken ] && exit 1
rabbitmq-server -detached; sleep 20
rabbitmqctl stop_app
if [ ! -f /var/lib/rabbitmq/joined ]; then rabbitmqctl reset; fi
rabbitmqctl join_cluster rabbit@$SEED
rabbitmqctl start_app
tail -f /dev/null
`

func TestFlawsOfJoinedNodes(t *testing.T) {
	const loads = "load_definitions = /etc/d.json\n"
	requireFlawsFound(t, joinedNodes, []flaw{
		{loads, loads + "management.tcp.ip = 10.0.0.1\n", "rabbitmq.conf:2:1: management.tcp.ip: 10.0.0.1 belongs to another service, so b cannot"},
		{loads, loads + "cluster_formation.classic.nodes.1 = rabbit@a\n", "no such key, so the node does not start"},
		{loads, loads + "cluster_formation.peer_discovery_backend = dns\n", "what this peer discovery finds"},
		{loads, loads + "cluster_formation.classic_config.nodes.1 = rabbit@b\n", "the list lacks the node itself"},
		{`"classic"`, `"quorum"`, "rabbitmq.conf:1:1: load_definitions: the first node declares the quorum queues before"},
		{`true, "arguments": {"x-queue-type": "classic"`, `false, "arguments": {"x-queue-type": "quorum"`, "rejects a quorum queue that is not durable"},
		{`"vhost": "v"`, `"vhost": "w"`, "a virtual host that is not listed"},
		{"-- cookie --\n", "-- gone --\n", ".erlang.cookie: cookie was not found"},
		{" ./cookie:/var/lib/rabbitmq/.erlang.cookie,", "", "a: no variable or file gives the node an Erlang cookie"},
		{"rabbitmq-server", "export RABBITMQ_MNESIA_BASE=/m; rabbitmq-server", "no volume holds the data of b"},
		{"rabbitmq-server", "export RABBITMQ_NODENAME=rabbit@$(hostname -i); rabbitmq-server", "the value is computed when the container starts"},
		{"rabbit@$SEED", "rabbit@$OTHER", "names no NODE@HOST"},
		{"rabbit@$SEED", "rabbit@seed.example.org", "do not show which node this is"},
		{"tail", `rabbitmqctl set_policy p . '{"ha-mode":"exactly"}'; tail`, "exactly and nodes need ha-params"},
		{"10.0.0.2", "10.0.0.1", "a has the same address"},
		{"./cookie", "./other", "Erlang cookie"},
		{"[SEED=a]", "[OTHER=a]", "join.sh:2:25: exit: with the variables in the files, the script ends here"},
		{"[SEED=a]", "[SEED=a, RABBITMQ_USE_LONGNAME=true]", "with long names"},
		{"[SEED=a]", "[SEED=a, RABBITMQ_NODENAME=rabbit@c]", "c is not a name of this container"},
		{"hostname: a", "hostname: a\n    environment: [RABBITMQ_NODENAME=rabbit@a.local, RABBITMQ_USE_LONGNAME=true]", "the node of a is called rabbit@a.local"},
		{"rabbitmqctl start_app\n", "", "no rabbitmqctl start_app follows"},
		{"tail -f /dev/null\n", "", "the command then ends"},
		{"rabbitmqctl join", "rabbitmqctl reset; rabbitmqctl join", "erases the server's data whenever"},
		{"rabbitmq-server", "rm -rf /var/lib/rabbitmq/mnesia/*; rabbitmq-server", "rm: this command erases"},
		{"rabbitmq-server", "rabbitmqctl force_boot; rabbitmq-server", "force_boot: this setting can change the result"},
		{"rabbitmq-server", "echo heartbeat = 5 >> /etc/rabbitmq/rabbitmq.conf; rabbitmq-server", "mounted read-only"},
		{"rabbitmq-server", "sed -i s/q/r/ /etc/d.json; rabbitmq-server", "sed -i cannot replace"},
	})
}

// Since 3.13.0, rabbit_db_cluster:join/2 stops a running application, and restarts it only in that case.
func TestJoinByVersion(t *testing.T) {
	const stop, start = "rabbitmqctl stop_app\n", "rabbitmqctl start_app\n"
	for _, c := range []struct {
		tag     string
		without []string
		fault   string
	}{
		{"3.12.14", []string{stop, start}, "unless rabbitmqctl stop_app precedes it"},
		{"3.13.0", []string{stop, start}, ""},
		{"3", []string{stop, start}, ""},
		{"4.0", []string{stop, start}, ""},
		{"3.12.14", []string{start}, "no rabbitmqctl start_app follows"},
		{"4.1", []string{start}, "no rabbitmqctl start_app follows"},
	} {
		text := strings.ReplaceAll(joinedNodes, "rabbitmq:3.13", "rabbitmq:"+c.tag)
		for _, command := range c.without {
			text = strings.Replace(text, command, "", 1)
		}
		files := map[string][]byte{}
		for _, f := range txtar.Parse([]byte(text)).Files {
			files[f.Name] = f.Data
		}
		inv, err := Read(givenFiles(files, ".", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		if c.fault == "" {
			require.Empty(t, inv.Clusters[0].Facts, c.tag)
		} else {
			require.Contains(t, warningsOf(inv), c.fault, c.tag)
		}
	}
}

func TestQuorumQueuesThatTheFirstNodeDeclares(t *testing.T) {
	for change, members := range map[flaw]string{
		{old: "tail", new: "tail"}:                                                   "1",
		{old: "tail", new: "rabbitmq-queues grow rabbit@b all\ntail"}:                "",
		{old: "load_", new: "cluster_formation.target_cluster_size_hint = 2\nload_"}: "",
	} {
		files := map[string][]byte{}
		for _, f := range txtar.Parse([]byte(strings.NewReplacer(`"classic"`, `"quorum"`, change.old, change.new).Replace(joinedNodes))).Files {
			files[f.Name] = f.Data
		}
		inv, err := Read(givenFiles(files, ".", "compose.yaml"), inFolder(files))
		require.NoError(t, err)
		require.Len(t, inv.Clusters, 1)
		require.Equal(t, members, valueOf(inv.Clusters[0].Streams[0].Settings, product.GroupSize), change.new)
	}
}

func TestFlawsOfRocketMQ(t *testing.T) {
	requireFlawsFound(t, `
-- compose.yaml --
services:
  n: {image: "apache/rocketmq:5.3.1", command: sh mqnamesrv}
  m: {image: "apache/rocketmq:5.3.1", command: "sh mqbroker -n n:9876 -c /m.conf", volumes: [./m.conf:/m.conf, ./m:/home/rocketmq/store]}
  s: {image: "apache/rocketmq:5.3.1", command: "sh mqbroker -n n:9876 -c /s.conf", volumes: [./s.conf:/s.conf, ./s:/home/rocketmq/store]}
  console: {image: own/rocketmq-dashboard, environment: ["JAVA_OPTS=-Drocketmq.namesrv.addr=n:9876"]}
-- m.conf --
brokerName=a
brokerId=0
brokerIP1=m
-- s.conf --
brokerName=a
brokerId=1
brokerRole=SLAVE
`, []flaw{
		{"IP1=m", "IP1=127.0.0.1", "m.conf:3:1: brokerIP1: the broker registers localhost"},
		{"IP1=m", "IP1=10.0.0.1", "m registers port 10911 at an address of the host, which does not publish it"},
		{"-n n:9876", "-n n", "the address has no port"},
		{"IP1=m", "IP1=s", "m advertises the name of another broker"},
		{"IP1=m", "IP2=10.0.0.1", "slaves replicate from port 10912"},
		{"brokerIP1=m", "enableControllerMode=true", "controllerAddr is not set"},
		{"brokerName=a\nbrokerId=1\nbrokerRole=SLAVE", "brokerName=b\nenableDLegerCommitLog=true", "s: this group runs in dledger mode and another in classic mode"},
	})
}

func TestFilesWithTheSamePort(t *testing.T) {
	for second, collides := range map[string]bool{"": true, "listeners=PLAINTEXT://:9093": false} {
		inv, err := Read([]File{{"a.properties", []byte("broker.id=1\nzookeeper.connect=localhost:2181")},
			{"b.properties", []byte("broker.id=2\nzookeeper.connect=localhost:2181\n" + second)}}, Options{})
		require.NoError(t, err)
		require.Equal(t, collides, strings.Contains(warningsOf(inv), "listen on the same port 9092"))
	}
}

func TestFlawsOfAnImage(t *testing.T) {
	const start = "exec bin/"
	requireFlawsFound(t, `
-- compose.yaml --
services:
  z: {image: zookeeper, volumes: [./z:/data, ./zlog:/datalog]}
  one: {build: ., volumes: [./d:/data]}
-- Dockerfile --
FROM eclipse-temurin:17
RUN wget https://example.org/kafka_2.13-3.6.0.tgz
WORKDIR /kafka
COPY server.properties config/server.properties
COPY start.sh /start.sh
COPY programs.conf /etc/supervisor/conf.d/programs.conf
CMD ["supervisord", "-n"]
-- programs.conf --
[program:broker]
command=/start.sh
-- server.properties --
zookeeper.connect=z:2181
offsets.topic.replication.factor=1
log.dirs=/var/kafka
-- start.sh --
ln -s /data/kafka /var/kafka
exec bin/kafka-server-start.sh config/server.properties
`, []flaw{
		{"ln -s", "ls", "no volume holds the data of one"},
		{"CMD", "VOLUME /var/kafka/a\nRUN echo log.dirs=/var/kafka/a >> config/server.properties\nCMD", "no volume holds the data of one"},
		{start, "sed -i s/=1/=3/ config/*.properties; " + start, "sed: this command was not read"},
		{start, "find config -type f -exec sed -i s/=1/=3/ {} +; " + start, "find: this command was not read"},
		{start, "tar xf /more.tar -C config; " + start, "tar: this command was not read"},
		{start, "echo broker.id=$RANDOM >> config/server.properties; " + start, "broker.id: the value is computed when the container starts"},
	})
}

func TestNodeThatJoinsOneOutsideOfTheFiles(t *testing.T) {
	require.Contains(t, composeWarnings(t, "  b: {image: own/rabbitmq, environment: [CLUSTER_WITH=a]}"), "two nodes are assumed")
	require.Contains(t, composeWarnings(t, "  b: {image: rabbitmq, post_start: [{command: rabbitmqctl join_cluster rabbit@a}]}"), "two nodes are assumed")
}

func TestOneReachableNameServerIsEnough(t *testing.T) {
	for addresses, broken := range map[string]bool{"a:9876;b:9877": false, "a:9877;b:9877": true} {
		inv, err := Read([]File{{"compose.yaml", []byte(`services:
  a: {image: "apache/rocketmq:5.1.4", command: sh mqnamesrv}
  b: {image: "apache/rocketmq:5.1.4", command: sh mqnamesrv}
  broker: {image: "apache/rocketmq:5.1.4", command: sh mqbroker, environment: {NAMESRV_ADDR: "` + addresses + `"}}
`)}}, Options{})
		require.NoError(t, err)
		require.Contains(t, warningsOf(inv), "listens on port 9876")
		found := false
		for _, f := range inv.Clusters[0].Facts {
			found = found || f.Kind == "broken"
		}
		require.Equal(t, broken, found, addresses)
	}
}
