package importer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/scenarios"
)

const (
	mskCluster     = "resource \"aws_msk_cluster\" \"a\" {\nkafka_version = \"3.9.x\"\nnumber_of_broker_nodes = 3\n%s\n}"
	strimziCluster = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nspec:\n  zookeeper: {replicas: 1}\n  kafka: {replicas: 1, %s}"
	rabbitResource = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nspec: {%s}"
)

func importText(t *testing.T, text string) *scenarios.Scenario {
	name := "f"
	if strings.HasPrefix(text, "resource") {
		name = "main.tf"
	}
	return fixture{given: []File{{name, []byte(text)}}}.scenario(t)()
}

func TestCPULimitsAndInstanceTypes(t *testing.T) {
	instance := func(name string) string {
		return fmt.Sprintf(mskCluster, "broker_node_group_info {\ninstance_type = \""+name+"\"\n}")
	}
	for text, want := range map[string][3]string{
		fmt.Sprintf(strimziCluster, "resources: {limits: {cpu: 200m, memory: 2Gi}}"):                {"0.2", "", "2GiB"},
		fmt.Sprintf(strimziCluster, "resources: {requests: {cpu: 2}}"):                              {},
		fmt.Sprintf(strimziCluster, "resources: {limits: {cpu: 1000}}"):                             {"256"},
		fmt.Sprintf(rabbitResource, ""):                                                             {"2", "", "2GiB"},
		"services:\n  a: {image: rabbitmq, cpus: 1.5}":                                              {"1.5"},
		"services:\n  a: {image: rabbitmq, cpus: NaN}":                                              {},
		"services:\n  a: {image: apache/kafka, deploy: {resources: {limits: {cpus: '3'}}}}":         {"3"},
		"controller: {replicaCount: 3, resourcesPreset: large}\nlisteners: {client: {name: PLAIN}}": {"1.5", "", "3GiB"},
		instance("kafka.t3.small"):                                                                  {"2", "", "2GiB"},
		instance("kafka.m7g.xlarge"):                                                                {"4", "", "16GiB"},
		instance("kafka.m5.24xlarge"):                                                               {"96", "", "384GiB"},
		instance("kafka.z9.large"):                                                                  {},
	} {
		sc := importText(t, text)
		keys := sc.Keys()
		require.Equal(t, want, [3]string{keys["cpu.cores"], keys["cpu.speed"], keys["cpu.memory"]}, text)
		require.True(t, sc.Assumed.Hardware && sc.Assumed.Load, text)
	}
}

func TestUnequalBrokersGetTheWeakestValues(t *testing.T) {
	const pool = "\n---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaNodePool\nmetadata: {name: %s, labels: {strimzi.io/cluster: c}}\n" +
		"spec: {replicas: 1, roles: [broker, controller], resources: {limits: {%s}}, storage: {type: persistent-claim, size: %s}}"
	keys := importText(t, "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: c}\nspec: {kafka: {version: 4.1.0}}"+
		fmt.Sprintf(pool, "a", "cpu: 8, memory: 16Gi", "100Gi")+
		fmt.Sprintf(pool, "b", "cpu: 2, memory: 8Gi", "10Gi")+
		fmt.Sprintf(pool, "c", "cpu: 4, memory: 4Gi", "50Gi")).Keys()
	require.Equal(t, []string{"2", "4GiB", "10GiB"}, []string{keys["cpu.cores"], keys["cpu.memory"], keys["disk.capacity"]})

	const service = "\n  k%d: {image: apache/kafka, environment: {KAFKA_NODE_ID: %[1]d, KAFKA_PROCESS_ROLES: 'broker,controller', " +
		"KAFKA_CONTROLLER_QUORUM_VOTERS: '1@k1:9093,2@k2:9093', KAFKA_CONTROLLER_LISTENER_NAMES: C, KAFKA_LISTENERS: 'PLAINTEXT://:1,C://:9093%s'}}"
	keys = importText(t, "services:"+fmt.Sprintf(service, 1, "")+fmt.Sprintf(service, 2, ",SSL://:2")).Keys()
	require.Equal(t, "clients", keys["network.tls"])
}

func TestTLS(t *testing.T) {
	const broker = "broker.id=1\n"
	for text, want := range map[string]string{
		broker + "listeners=PLAINTEXT://:1":                                          "",
		broker + "listeners=SSL://:1\nsecurity.inter.broker.protocol=SSL":            "all",
		broker + "listeners=PLAINTEXT://:1,SASL_SSL://:2":                            "clients",
		broker + "listeners=PLAINTEXT://:1,SSL://:2\ninter.broker.listener.name=SSL": "servers",
		broker + "listeners=IN://:1,OUT://:2,C://:3\ninter.broker.listener.name=in\ncontroller.listener.names=C\n" +
			"listener.security.protocol.map=IN:SSL, OUT:SASL_SSL, C:PLAINTEXT": "all",
		fmt.Sprintf(strimziCluster, "listeners: [{tls: true}, {tls: false}]"): "servers",
		fmt.Sprintf(strimziCluster, "listeners: [{tls: true}]"):               "all",
		fmt.Sprintf(mskCluster, ""):                                           "all",
		fmt.Sprintf(mskCluster, "encryption_info {\nencryption_in_transit {\nclient_broker = \"TLS_PLAINTEXT\"\nin_cluster = false\n}\n}"): "",
		"controller: {replicaCount: 3}\nlisteners: {client: {protocol: SASL_SSL}}":                                                         "clients",
		"listeners.ssl.default = 5671":                                                                                             "",
		"listeners.ssl.default = 5671\nlisteners.tcp = none":                                                                       "clients",
		fmt.Sprintf(rabbitResource, "tls: {disableNonTLSListeners: true}"):                                                         "clients",
		"services:\n  a: {image: rabbitmq, environment: {RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: -proto_dist inet_tls}}":              "servers",
		"services:\n  a: {image: apache/rocketmq, command: sh mqbroker, environment: {JAVA_OPT_EXT: -Dtls.server.mode=enforcing}}": "clients",
	} {
		require.Equal(t, want, importText(t, text).Keys()["network.tls"], text)
	}
}

func TestWhatIsMarkedAsAssumed(t *testing.T) {
	for text, want := range map[string][2]bool{ // partitions, version
		"broker.id=1":                              {true, true},
		"broker.id=1\nnum.partitions=6":            {false, true},
		"broker.id=1\nnum.partitions=900":          {true, true},
		"services:\n  a: {image: 'rabbitmq:3.13'}": {true, false},
	} {
		sc := importText(t, text)
		require.Equal(t, want, [2]bool{sc.Assumed.Partitions, sc.Systems[0].AssumedVersion}, text)
	}
}

func TestEachOfSeveralClustersKeepsItsSizes(t *testing.T) {
	var inv Inventory
	for _, text := range []string{"cpus: 1, environment: {KAFKA_NUM_PARTITIONS: 2}", "cpus: 8, environment: {KAFKA_NUM_PARTITIONS: 6}"} {
		one, err := Read([]File{{"compose.yaml", []byte("services:\n  a: {image: apache/kafka, " + text + "}")}}, Options{})
		require.NoError(t, err)
		inv.Add(one)
	}
	sc, problems := inv.Scenario([]File{{Name: "both"}}, "en").Load("both.yaml")
	require.Empty(t, problems)
	for name, want := range map[string][2]int{"kafka": {1, 2}, "kafka-2": {8, 6}} {
		sys := sc.System(name)
		require.Equal(t, want, [2]int{sc.HardwareOf(sys).Cores, sys.Streams[0].Partitions}, name)
	}
}
