package compare

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/audit"
	"github.com/mqsim/mqsim/cmd/internal/compare/git"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/filetree"
)

// This file tests the changes that are not another value of one key: whole parts, empty values and renamed keys.

func writeBroker(id int, more string) string {
	return fmt.Sprintf(`  k%d:
    image: apache/kafka:3.9.0
    hostname: k%[1]d
    restart: always
    ports: ["909%[1]d:9092"]
    environment:
      KAFKA_NODE_ID: %[1]d
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://k%[1]d:9092
%s`, id, more)
}

func writeTopic(name, config string) string {
	return "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: {name: " + name + ", labels: {strimzi.io/cluster: shop}}\n" +
		"spec:\n  partitions: 3\n  replicas: 3\n  config: {" + config + "}\n"
}

const strimziCluster = `apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec:
  kafka:
    replicas: 3
    storage: {type: persistent-claim, size: 10Gi}
    livenessProbe: {timeoutSeconds: 1}
    jvmOptions: {}
  zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
`

func writeGroup(name string) string {
	return "brokerClusterName=shop\nbrokerName=" + name + "\nbrokerId=0\nnamesrvAddr=ns1:9876\nflushDiskType=SYNC_FLUSH\n"
}

func TestEditsOfEveryShapeAreAccountedFor(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	compose := func(services ...string) files { return files{"c.yml": "services:\n" + strings.Join(services, "")} }
	strimzi := func(topics ...string) files { return files{"k.yaml": strimziCluster + strings.Join(topics, "")} }
	script := func(lines string) files {
		return files{"s.properties": "broker.id=1\n", "t.sh": "#!/bin/sh\nkafka-topics.sh --create --topic a --bootstrap-server k:9092\n" + lines}
	}
	const create = "kafka-topics.sh --create --topic %s --bootstrap-server k:9092\n"
	one, limited := writeBroker(1, ""), writeBroker(2, "      KAFKA_MAX_CONNECTIONS: 5\n")
	logging := files{"c.yml": strings.ReplaceAll(compose(one)["c.yml"], "k1", "kafka-logging")}
	twin := "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec: {replicas: 3, image: \"rabbitmq:4.1\"}\n"

	for name, c := range map[string]struct {
		was, is files
		want    string
	}{
		"a broker like its peer":   {compose(one), compose(one, writeBroker(2, "")), ""},
		"a broker unlike its peer": {compose(one), compose(one, limited), "KAFKA_MAX_CONNECTIONS"},
		"a removed broker":         {compose(one, limited), compose(one), ""},
		"a broker in its own file": {files{"a.conf": writeGroup("a")}, files{"a.conf": writeGroup("a"), "b.conf": writeGroup("b")}, ""},
		"a topic":                  {strimzi(), strimzi(writeTopic("a", "")), ""},
		"a topic with more":        {strimzi(), strimzi(writeTopic("a", "compression.type: gzip")), "compression.type"},
		"a removed topic":          {strimzi(writeTopic("a", "compression.type: gzip")), strimzi(), ""},
		"topics in a script":       {script(""), script(fmt.Sprintf(create+create, "b", "c")), ""},
		"a removed twin":           {files{"r.yaml": twin + "---\n" + strings.Replace(twin, "bus", "dev", 1)}, files{"r.yaml": twin}, ""},

		"a renamed service": {compose(one), compose(one).Replacing("  k1:\n", "  first:\n"), ""},
		"a renamed key":     {strimzi(), strimzi().Replacing("liveness", "readiness"), "timeoutSeconds timeoutSeconds"},
		"an empty mapping":  {strimzi(), strimzi().Replacing("    jvm", "    tieredStorage: {}\n    jvm"), "tieredStorage"},
		"a null":            {compose(one), compose(one + "    healthcheck: !reset null\n"), "services.k1.healthcheck"},
		"a filled mapping":  {strimzi(), strimzi().Replacing("jvmOptions: {}", "jvmOptions: {gcLoggingEnabled: true}"), ""},
		"an empty text":     {script(""), script("").Replacing("id=1\n", "id=1\nssl.cipher.suites=\"\"\n"), "ssl.cipher.suites"},

		"a service with a harmless name": {logging, logging.Replacing("always", "'no'"), "services.kafka-logging.restart"},
		"an annotation that keeps data": {strimzi().Replacing("{name: shop}", "{name: shop, annotations: {helm.sh/resource-policy: keep}}"), strimzi(),
			"helm.sh/resource-policy"},
	} {
		t.Run(name, func(t *testing.T) {
			require.NotEqual(t, c.was, c.is)
			base, _ := readSide(tree, c.was, slices.Sorted(maps.Keys(c.was)))
			now, _ := readSide(tree, c.is, slices.Sorted(maps.Keys(c.is)))

			var named []string
			for _, e := range pairInOrder(base, now)[0].source.Unsimulated {
				named = append(named, e.Name)
			}
			require.Equal(t, c.want, strings.Join(named, " "))
		})
	}
}

func TestAKeyThatLosesStorageIsNotCalledUnsimulated(t *testing.T) {
	t.Chdir(filetree.NewRepository(t, files{"README": "-"}))
	tree, err := git.Open(t.Context(), "HEAD")
	require.NoError(t, err)

	was := files{"k.yaml": strimziCluster + "  entityOperator: {topicOperator: {}}\n" + writeTopic("a", "") + "  topicName: orders\n"}
	base, _ := readSide(tree, was, []string{"k.yaml"})
	now, _ := readSide(tree, was.Replacing("name: a,", "name: b,", "timeoutSeconds: 1", "timeoutSeconds: 2"), []string{"k.yaml"})

	var outlines []*auditrecord.Report
	for _, s := range []*side{base, now} {
		r, err := audit.Run(t.Context(), s.clusters, audit.Options{Extent: auditrecord.Outline, Open: s.reading.Open})
		require.NoError(t, err)
		r.Clusters[0].Source.Pair = 1
		outlines = append(outlines, &r.Report)
	}
	outlines[1].Clusters[0].Source = pairInOrder(base, now)[0].source

	c := gate.CompareAudits(outlines[0], outlines[1])
	require.Len(t, c.Audited, 1)
	var named []string
	for _, n := range c.NotJudged {
		if n.Reason == gate.NotSimulated {
			named = append(named, n.Keys...)
		}
	}
	require.Equal(t, []string{"timeoutSeconds"}, named)
}
