package audit

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
)

// This file gives the gate changes of clusters in which something does not work.

// rewrite has pairs of an old and a new text of some files.
type rewrite []string

// fixture is a working cluster, with what can break a part of it and what can weaken the rest.
type fixture struct {
	files      []string
	opt        importer.Options
	failures   string // those that are simulated without -exhaustive
	defects    map[string]rewrite
	weakenings map[string]rewrite
}

func (s fixture) audit(t *testing.T, fixes int, rewrites ...rewrite) *auditrecord.Cluster {
	files := slices.Clone(s.files)
	for pair := range slices.Chunk(slices.Concat(rewrites...), 2) {
		require.Contains(t, strings.Join(files, ""), pair[0])
		for i := range files {
			files[i] = strings.ReplaceAll(files[i], pair[0], pair[1])
		}
	}

	if testflag.Exhaustive() {
		s.failures = "dies loses-power disk-lost " + laggingID
	}
	p := only(read(t, s.opt, files...), strings.Fields(s.failures)...)
	p.opt.Rate = 1
	return audited(t, p, fixes)
}

const (
	ordersSpec = "partitions: 2, replicas: 3"
	debugSpec  = "partitions: 1, replicas: 3"
)

var shop = fixture{
	files: []string{`kafka.yaml
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    version: 3.6.1
    replicas: 3
    listeners: [{name: plain, port: 9092, type: internal, tls: false}]
    config: {default.replication.factor: 3, offsets.topic.replication.factor: 3, min.insync.replicas: 2, unclean.leader.election.enable: false}
    storage: {type: persistent-claim, size: 10Gi}
  zookeeper: {replicas: 5, storage: {type: persistent-claim, size: 10Gi}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
spec: {` + ordersSpec + `}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: debug, labels: {strimzi.io/cluster: shop}}
spec: {` + debugSpec + "}\n"},
	failures: "dies",
	defects: map[string]rewrite{
		"a topic rejects writes":   {debugSpec, "replicas: 1"},
		"its own minimum is high":  {debugSpec, "replicas: 3, config: {min.insync.replicas: 4}"},
		"it has too many replicas": {debugSpec, "replicas: 4"},
		"the port is reserved":     {"9092", "9091"},
	},
	weakenings: map[string]rewrite{
		"unclean elections":       {"enable: false", "enable: true"},
		"a lower minimum":         {ordersSpec, ordersSpec + ", config: {min.insync.replicas: 1}"},
		"no spare replica":        {ordersSpec, ordersSpec + ", config: {min.insync.replicas: 3}"},
		"a short retention":       {ordersSpec, ordersSpec + ", config: {retention.ms: 60000}"},
		"rejected writes":         {ordersSpec, ordersSpec + ", config: {min.insync.replicas: 4}"},
		"fewer replicas":          {ordersSpec, "replicas: 2"},
		"too many replicas":       {ordersSpec, "replicas: 4"},
		"fewer ZooKeeper servers": {"replicas: 5", "replicas: 3"},
	},
}

// The defects of RocketMQ and RabbitMQ are those of servers, because an audit finds no single topic or queue of theirs broken.
var fixtures = map[string]fixture{
	kafka: shop,
	rocketmq: {
		files: append(rocketFiles("a", 1, "brokerRole=SYNC_MASTER\nflushDiskType=SYNC_FLUSH\n"), `compose.yaml
services:
  x: {image: "apache/rocketmq:4.9.7", command: sh mqnamesrv}
  y: {image: "apache/rocketmq:4.9.7", command: sh mqnamesrv}
  a0: {image: "apache/rocketmq:4.9.7", container_name: first, command: sh mqbroker -c /b.conf, volumes: ["./a0.conf:/b.conf"]}
  a1: {image: "apache/rocketmq:4.9.7", container_name: second, command: sh mqbroker -c /b.conf, volumes: ["./a1.conf:/b.conf"]}
`),
		defects: map[string]rewrite{"two containers have one name": {"second", "first"}},
		weakenings: map[string]rewrite{
			"a late flush":     {"SYNC_FLUSH", "ASYNC_FLUSH"},
			"late replication": {"SYNC_MASTER", "ASYNC_MASTER"},
			"one NameServer":   {";y:9876", "", "  y:", "#"},
		},
	},
	"rocketmq without slaves": {
		files: rocketFiles("ab", 0, "brokerRole=ASYNC_MASTER\nflushDiskType=SYNC_FLUSH\n"), opt: importer.Options{Version: "4.9"}, failures: "disk-lost",
		defects:    map[string]rewrite{"a master waits for one": {"ASYNC_MASTER", "SYNC_MASTER"}},
		weakenings: map[string]rewrite{"a late flush": {"SYNC_FLUSH", "ASYNC_FLUSH"}, "one NameServer": {";y:9876", ""}},
	},
	rabbitmq: {
		files: append(rabbitFiles(3, "4.1.0", queue("orders", true, `"x-queue-type": "quorum"`), ""), `compose.yaml
x-node: &node
  image: rabbitmq:4.1
  environment: {RABBITMQ_ERLANG_COOKIE: secret}
  volumes: ["./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf"]
services:
  r1: {<<: *node, hostname: r1, container_name: first}
  r2: {<<: *node, hostname: r2, container_name: second}
  r3: {<<: *node, hostname: r3}
`),
		failures: "dies",
		defects:  map[string]rewrite{"two containers have one name": {"second", "first"}},
		weakenings: map[string]rewrite{
			"a classic queue": {"quorum", "classic"},
			"one member":      {`"quorum"`, `"quorum", "x-quorum-initial-group-size": 1`},
			"a TTL":           {`"quorum"`, `"quorum", "x-message-ttl": 1000`},
			"two nodes":       {"cluster_formation.classic_config.nodes.3 = rabbit@r3\n", "", "  r3:", "#"},
		},
	},
}

func TestAChangeThatFailsAloneFailsBesideADefectAndItsRepair(t *testing.T) {
	for name, s := range fixtures {
		for _, defect := range slices.Sorted(maps.Keys(s.defects))[:testflag.Size(min(2, len(s.defects)), len(s.defects))] {
			t.Run(name+"/"+defect, func(t *testing.T) {
				testflag.Long(t)
				sound, broken := s.audit(t, 0), s.audit(t, testflag.Size(0, maxFixes), s.defects[defect])
				require.True(t, broken.Events[0].Found, "the cluster works")

				fails, text := compareAudits(t, broken, sound)
				require.False(t, fails, text)

				for weakening, change := range s.weakenings {
					weak := s.audit(t, 0, change)
					for how, pair := range map[string][2]*auditrecord.Cluster{
						"alone": {sound, weak}, "beside the repair": {broken, weak}, "beside the defect": {broken, s.audit(t, 0, change, s.defects[defect])},
					} {
						if fails, text := compareAudits(t, pair[0], pair[1]); !fails {
							t.Errorf("%s passes %s:\n%s", weakening, how, text)
						}
					}
				}
			})
		}
	}
}

func TestARepairedTopicMayEraseItsOwnMessages(t *testing.T) {
	testflag.Long(t)
	s, single := shop, rewrite{debugSpec, "replicas: 1"}
	s.failures = "loses-power"

	repaired := s.audit(t, 0, single, rewrite{"replicas: 1", "replicas: 1, config: {min.insync.replicas: 1}"})
	require.Contains(t, fmt.Sprint(repaired.Record.Effects), "discarded")
	fails, text := compareAudits(t, s.audit(t, 0, single), repaired)
	require.False(t, fails, text)
}

func TestARepairMayOnlyCostWhatDidNotWork(t *testing.T) {
	testflag.Long(t)
	single, lower := rewrite{debugSpec, "replicas: 1"}, rewrite{"min.insync.replicas: 2", "min.insync.replicas: 1"}
	for name, c := range map[string]struct {
		defect, change rewrite
		fails          bool
	}{
		"the topic's minimum": {single, rewrite{"replicas: 1", "replicas: 1, config: {min.insync.replicas: 1}"}, false},
		"that of all topics":  {single, lower, true},
		"a weaker topic beside it": {single, rewrite{"replicas: 1", debugSpec, "enable: false", "enable: true",
			ordersSpec, ordersSpec + ", config: {min.insync.replicas: 1}"}, true},
		"all of which were broken": {rewrite{debugSpec, "replicas: 1", ordersSpec, "replicas: 1"}, lower, false},
		"clients could not start":  {rewrite{"offsets.topic.replication.factor: 3", "offsets.topic.replication.factor: 1"}, lower, false},
		"and unclean elections": {rewrite{"offsets.topic.replication.factor: 3", "offsets.topic.replication.factor: 1"},
			rewrite{"factor: 1", "factor: 3", "enable: false", "enable: true"}, true},
		"it stood for new topics": {rewrite{debugSpec, "replicas: 1", "default.replication.factor: 3", "default.replication.factor: 2"},
			rewrite{"replicas: 1", debugSpec}, false},
	} {
		t.Run(name, func(t *testing.T) {
			fails, text := compareAudits(t, shop.audit(t, testflag.Size(0, maxFixes), c.defect), shop.audit(t, 0, c.defect, c.change))
			require.Equal(t, c.fails, fails, text)
		})
	}
}
