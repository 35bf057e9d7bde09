package audit

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/gate"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
)

// This file gives the audits of changed files to the gate.

func store(t *testing.T, c *auditrecord.Cluster) *auditrecord.Report {
	var b bytes.Buffer
	require.NoError(t, reportOf(c).Write(&b, "json", report.Options{}))
	a, err := gate.ReadAudit("audit.json", b.Bytes())
	require.NoError(t, err)
	return a
}

// compareAudits returns the gate's report. It requires that the lines which a failed gate prints make it pass.
func compareAudits(t *testing.T, base, now *auditrecord.Cluster) (fails bool, text string) {
	judge := func(lines string) (bool, string) {
		accepted, err := gate.ParseAccepted("printed", lines)
		require.NoError(t, err)
		c := gate.CompareAudits(store(t, base), store(t, now))
		c.Enforce(accepted, true)

		var b strings.Builder
		require.NoError(t, c.Write(&b, "table", "en", false))
		return c.Verdict == "regression", b.String()
	}

	fails, text = judge("")
	var printed string
	for line := range strings.Lines(text) {
		_, hint, _ := strings.Cut(line, "mqsim-accepted.txt (--accept): ")
		printed += hint
	}
	stillFails, rest := judge(printed)
	require.False(t, stillFails, rest)
	return fails, text
}

func kafkaServices(prefix string, volumes ...bool) string {
	text, voters := "compose.yaml\nservices:\n", ""
	for i := range min(len(volumes), 3) {
		voters += fmt.Sprintf(",%d@%s%d:9093", i+1, prefix, i+1)
	}
	for i, hasVolume := range volumes {
		text += fmt.Sprintf("  %s%d:\n    image: apache/kafka:3.9.1\n    volumes: [%s]\n    environment: {KAFKA_NODE_ID: %[2]d, KAFKA_LOG_DIRS: /data, "+
			"KAFKA_PROCESS_ROLES: '%[4]s', KAFKA_CONTROLLER_QUORUM_VOTERS: '%s', KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, "+
			"KAFKA_LISTENERS: 'PLAINTEXT://%[1]s%[2]d:9092,CONTROLLER://%[1]s%[2]d:9093', KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1}\n",
			prefix, i+1, map[bool]string{true: fmt.Sprintf("'./%d:/data'", i)}[hasVolume], "broker,controller", voters[1:])
	}
	return text
}

func rabbitFiles(nodes int, version, queues, policy string) []string {
	conf := "rabbitmq.conf\ncluster_formation.peer_discovery_backend = classic_config\n"
	for n := range nodes {
		conf += fmt.Sprintf("cluster_formation.classic_config.nodes.%d = rabbit@r%[1]d\n", n+1)
	}
	if policy != "" {
		policy = `{"vhost": "/", "name": "ha", "pattern": "", "apply-to": "queues", "definition": {` + policy + `}}`
	}
	return []string{conf, fmt.Sprintf("definitions.json\n"+`{"rabbit_version": %q, "queues": [%s], "policies": [%s]}`, version, queues, policy)}
}

func queue(name string, durable bool, arguments string) string {
	return fmt.Sprintf(`{"name": %q, "vhost": "/", "durable": %t, "arguments": {%s}}`, name, durable, arguments)
}

func rocketFiles(groups string, slaves int, settings string) (files []string) {
	for _, group := range groups {
		for id := range slaves + 1 {
			text := fmt.Sprintf("%c%d.conf\nbrokerName=broker-%[1]c\nbrokerId=%[2]d\nnamesrvAddr=x:9876;y:9876\n%s", group, id, settings)
			if id > 0 {
				text = regexp.MustCompile(`brokerRole=.*\n`).ReplaceAllString(text, "") + "brokerRole=SLAVE\n"
			}
			files = append(files, text)
		}
	}
	return files
}

// Each of these clusters has findings before the change.
func TestAWeakClusterFailsTheGateIfItGetsWeaker(t *testing.T) {
	type files = []string
	none, two, three := importer.Options{}, importer.Options{Nodes: 2}, importer.Options{Nodes: 3}
	const quorum, syncMaster = `"x-queue-type": "quorum"`, "brokerRole=SYNC_MASTER\nflushDiskType=SYNC_FLUSH\n"
	const handling = "rabbitmq.conf\ndefault_queue_type = quorum\ncluster_partition_handling = "
	zooKeeper := func(servers, settings string) files {
		return files{"server.properties\nzookeeper.connect=" + servers + "\n" + settings}
	}
	orders := func(replicas string) files {
		return files{asItComes, "topics.txt\n" + described("orders", "", replicas)}
	}
	terraform := func(settings string) files {
		return files{"main.tf\nresource \"rabbitmq_queue\" \"q\" {\n name = \"orders\"\n settings {\n" + settings + "\n }\n}\n"}
	}
	durable, members := queue("orders", true, ""), func(n string) string { return queue("orders", true, quorum+`, "x-quorum-initial-group-size": `+n) }
	renamed := strings.Replace(kafkaServices("b", false, true, true), "./2:", "./0:", 1) // with the same two folders

	for name, c := range map[string]struct {
		before, after files
		opt           importer.Options
		failures      string // those that are simulated
		want          string // "" if it passes in both directions; otherwise the reverse passes
	}{
		"more servers lack a volume": {files{kafkaServices("k", true, true, false)}, files{kafkaServices("k", true, false, false)}, none, "", "for k2: no volume"},
		"also under other names":     {files{kafkaServices("k", true, true, false)}, files{kafkaServices("b", false, false, false)}, none, "", "no volume"},
		"only other names":           {files{kafkaServices("k", true, true, false)}, files{renamed}, none, "", ""},
		"fewer brokers":              {files{kafkaServices("k", false, false, false)}, files{kafkaServices("k", false)}, none, "", "failures of brokers"},
		"fewer ZooKeeper servers":    {zooKeeper("a,b,c,d,e", ""), zooKeeper("a,b,c", ""), three, "", "or ZooKeeper servers"},
		"a useless one less":         {zooKeeper("a,b", ""), zooKeeper("a", ""), three, "", ""},
		"transactions":               {zooKeeper("a", ""), zooKeeper("a", transactionsFactor+"=2"), three, "", "for __transaction_state"},
		"that could not be created":  {zooKeeper("a", offsetsFactor+"=2"), zooKeeper("a", offsetsFactor+"=2\n"+transactionsFactor+"=1"), two, "", ""},
		"a topic":                    {orders("1,2,3"), orders("1,2"), three, "", "for orders: fewer failures of replicas"},
		"a longer timeout": {files{kraft + "broker.session.timeout.ms=65000\n" + defaultFactor + "=3"},
			files{kraft + "broker.session.timeout.ms=300000\n" + defaultFactor + "=3"}, three, "dies controller-dies", "writes are down for"},

		"it stays split":  {files{handling + "autoheal"}, files{handling + "ignore"}, importer.Options{Nodes: 3, Version: "3.13"}, "freezes", "not fully recover"},
		"fewer nodes":     {rabbitFiles(3, "4.1.0", durable, ""), rabbitFiles(2, "4.1.0", durable, ""), none, "", "failures of brokers or nodes"},
		"only capacity":   {rabbitFiles(5, "4.1.0", members("3"), ""), rabbitFiles(3, "4.1.0", members("3"), ""), none, "", ""},
		"fewer members":   {rabbitFiles(5, "4.1.0", members("5"), ""), rabbitFiles(5, "4.1.0", members("4"), ""), none, "", "for orders"},
		"a useless one":   {rabbitFiles(5, "4.1.0", members("4"), ""), rabbitFiles(5, "4.1.0", members("3"), ""), none, "", ""},
		"another type":    {rabbitFiles(3, "3.13.0", durable, `"ha-mode": "all"`), rabbitFiles(3, "3.13.0", members("3"), ""), none, "", ""},
		"a newer version": {rabbitFiles(3, "3.11.0", durable, ""), rabbitFiles(3, "4.1.0", durable, ""), none, "", ""},
		"fewer mirrors": {rabbitFiles(3, "3.13.0", "", `"ha-mode": "all"`), rabbitFiles(3, "3.13.0", "", `"ha-mode": "exactly", "ha-params": 2`),
			none, "", "failures of replicas"},
		"a transient queue": {rabbitFiles(3, "4.1.0", members("3")+","+queue("my #1", true, ""), ""),
			rabbitFiles(3, "4.1.0", members("3")+","+queue("my #1", false, ""), ""), none, "dies", "for my #1: the queue is no longer durable"},
		"one of Terraform": {terraform("durable = true"), terraform("durable = false"), three, "", "for orders: the queue is no longer durable"},
		"it was temporary": {terraform("durable = true\nauto_delete = true"), terraform("durable = false\nauto_delete = true"), three, "", ""},

		"fewer slaves":  {rocketFiles("ab", 2, ""), rocketFiles("ab", 1, ""), importer.Options{Version: "5.3"}, "", "failures of replicas"},
		"a third group": {rocketFiles("ab", 1, syncMaster), rocketFiles("abc", 1, syncMaster), importer.Options{Version: "5.3"}, "loses-power", ""},
		"a second group flushes late": {slices.Concat(rocketFiles("a", 0, ""), rocketFiles("b", 0, "flushDiskType=SYNC_FLUSH\n")), rocketFiles("ab", 0, ""),
			importer.Options{Version: "5.3"}, "loses-power", "messages are lost"},
	} {
		t.Run(name, func(t *testing.T) {
			if c.failures != "" {
				testflag.Long(t)
			}
			before := audited(t, only(read(t, c.opt, c.before...), strings.Fields(c.failures)...), 0)
			after := audited(t, only(read(t, c.opt, c.after...), strings.Fields(c.failures)...), 0)

			fails, text := compareAudits(t, before, after)
			require.Equal(t, c.want != "", fails, text)
			require.Contains(t, text, c.want)
			require.NotRegexp(t, "solved|Chance", text)

			fails, text = compareAudits(t, after, before)
			require.False(t, fails, text)
		})
	}
}

// drawDeployment returns a cluster with random settings, and the same with one more server or group. The brokers and their
// versions take turns.
func drawDeployment(seed int) (d, grown *deployment) {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	version := func(values ...string) string { return values[seed/3%len(values)] }
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	build := func(opt importer.Options, texts []string) *deployment {
		d := &deployment{opt: opt}
		for _, text := range texts {
			name, text, _ := strings.Cut(text, "\n")
			d.files = append(d.files, nativeFile(name, text))
		}
		return d
	}

	switch size := 1 + random.IntN(3); seed % 3 {
	case 0:
		opt := importer.Options{Nodes: size, Version: version("2.8", "3.5", "3.9")}
		file := []string{fmt.Sprintf("server.properties\nzookeeper.connect=%s\n%s=%s\n%s=%s\n%s=%s\n%s=%s\n", pick("a", "a,b,c"),
			defaultFactor, pick("1", "2", "3"), offsetsFactor, pick("1", "3"), minISR, pick("1", "2"), uncleanElection, pick("true", "false"))}
		d = build(opt, file)
		opt.Nodes++
		return d, build(opt, file)
	case 1:
		opt, slaves := importer.Options{Version: version("4.9", "5.3")}, random.IntN(2)
		settings := "flushDiskType=" + pick("SYNC_FLUSH", "ASYNC_FLUSH") + "\nbrokerRole=" + pick("SYNC_MASTER", "ASYNC_MASTER") + "\n"
		groups := "abc"[:2+size/3]
		return build(opt, rocketFiles(groups[1:], slaves, settings)), build(opt, rocketFiles(groups, slaves, settings))
	default:
		opt, settings := importer.Options{Version: version("3.8", "3.12", "4.1")}, "cluster_partition_handling = "+pick("ignore", "pause_minority")+"\n"
		return build(opt, []string{rabbitFiles(size+1, "", "", "")[0] + settings}), build(opt, []string{rabbitFiles(size+2, "", "", "")[0] + settings})
	}
}

// Fixes build on each other, so each is applied with those before it. A further server is no fix, but weakens nothing either.
func TestOwnFixesPassTheGateAndPrintedLinesAcceptTheirReversal(t *testing.T) {
	testflag.Long(t)
	examineFiles := func(t *testing.T, d *deployment, fixes int) *auditrecord.Cluster {
		_, p := d.read(t)
		if !testflag.Exhaustive() {
			only(p, "dies", "loses-power", "disk-lost", "slave-dies", laggingID)
		}
		return audited(t, p, fixes)
	}

	for seed := range testflag.Size(6, 18) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			d, grown := drawDeployment(seed)
			base := examineFiles(t, d, maxFixes)
			fails, text := compareAudits(t, base, examineFiles(t, grown, 0))
			require.False(t, fails, "%s%s", d.files[0].Data, text)

			for _, f := range base.Findings {
				if !hasFix(f) {
					continue
				}
				d.follow(t, f)
				fixed := examineFiles(t, d, 0)
				fails, text := compareAudits(t, base, fixed)
				require.False(t, fails, "%s, %v:\n%s%s", base.Size.En, f.Change, d.files[0].Data, text)
				compareAudits(t, fixed, base)
			}
		})
	}
}

func TestATopicThatOmitsASettingHasTheBrokersValue(t *testing.T) {
	examine := func(config, spec string) *auditrecord.Cluster {
		return audited(t, only(read(t, importer.Options{}, `kafka.yaml
apiVersion: kafka.strimzi.io/v1beta2
kind: Kafka
metadata: {name: shop}
spec: {kafka: {version: 3.7.0, replicas: 3, config: {`+config+`}}, zookeeper: {replicas: 3}}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
spec: {`+spec+"}\n")), 0)
	}
	const two = defaultFactor + ": 2, " + offsetsFactor + ": 2, " + minISR + ": 2"
	base := examine(two, "replicas: 2, config: {"+minISR+": 2}")

	_, text := compareAudits(t, base, examine(two, "partitions: 1"))
	require.NotContains(t, text, "->")

	_, text = compareAudits(t, base, examine("", "partitions: 1"))
	require.Contains(t, text, defaultFactor+" 2 -> 1, kafka.broker."+minISR+" 2 -> 1: with this value")
	require.NotContains(t, text, "streams.orders")

	_, text = compareAudits(t, examine("", "replicas: 2"), examine("", "partitions: 1"))
	require.Contains(t, text, "streams.orders.replication.factor 2 -> 1")
}

func TestRemovingAManagedResourceFailsTheGate(t *testing.T) {
	const (
		strimzi = "apiVersion: kafka.strimzi.io/v1beta2\nkind: Kafka\nmetadata: {name: shop}\nspec: {kafka: {replicas: 3}, zookeeper: {replicas: 3}%s}\n"
		topic   = "---\napiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nspec: {replicas: 3}\n" +
			"metadata: {name: orders, labels: {strimzi.io/cluster: shop}, annotations: {%s}}\n"
		rabbit = "apiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: mq}\nspec: {replicas: 1}\n"
		queue  = "---\napiVersion: rabbitmq.com/v1beta1\nkind: Queue\nmetadata: {name: q}\nspec: {name: orders, rabbitmqClusterReference: {name: mq}, %s}\n"

		koperator = "k.yaml\napiVersion: kafka.banzaicloud.io/v1beta1\nkind: KafkaCluster\nmetadata: {name: shop}\n" +
			"spec: {zkAddresses: ['zk:2181'], brokers: [{id: 0}]}\n"
		koperatorTopic = "---\napiVersion: kafka.banzaicloud.io/v1alpha1\nkind: KafkaTopic\nmetadata: {name: t, annotations: {%s}}\n" +
			"spec: {name: orders, replicationFactor: 1, clusterRef: {name: shop}}\n"
	)
	operated := "k.yaml\n" + fmt.Sprintf(strimzi, ", entityOperator: {topicOperator: {}}")
	terraform := func(name string) string {
		return "resource \"rabbitmq_queue\" \"" + name + "\" {\n name = \"" + name + "\"\n settings {\n durable = true\n }\n}\n"
	}

	for name, c := range map[string]struct {
		rest, removed string
		fails         bool
	}{
		"a topic":          {operated, fmt.Sprintf(topic, ""), true},
		"an unmanaged one": {operated, fmt.Sprintf(topic, `strimzi.io/managed: "false"`), false},
		"without operator": {"k.yaml\n" + fmt.Sprintf(strimzi, ""), fmt.Sprintf(topic, ""), false},
		"Koperator's":      {koperator, fmt.Sprintf(koperatorTopic, ""), true},
		"another tool's":   {koperator, fmt.Sprintf(koperatorTopic, "managedBy: terraform"), false},
		"a queue":          {"k.yaml\n" + rabbit, fmt.Sprintf(queue, "durable: true"), true},
		"only if empty":    {"k.yaml\n" + rabbit, fmt.Sprintf(queue, "durable: true, deleteIfEmpty: true"), false},
		"a retained one":   {"k.yaml\n" + rabbit, fmt.Sprintf(queue, "durable: true, deletionPolicy: retain"), false},
		"a transient one":  {"k.yaml\n" + rabbit, fmt.Sprintf(queue, "durable: false"), false},
		"in another vhost": {"k.yaml\n" + rabbit + strings.Replace(fmt.Sprintf(queue, "durable: true"), "name: q", "name: r", 1),
			fmt.Sprintf(queue, "durable: true, vhost: eu"), true},
		"one with Terraform": {"main.tf\n" + terraform("mail"), terraform("orders"), true},
	} {
		outline := func(text string) *auditrecord.Cluster {
			out, err := read(t, importer.Options{}, text).outline()
			require.NoError(t, err, name)
			return out
		}

		_, text := compareAudits(t, outline(c.rest+c.removed), outline(c.rest))
		require.Equal(t, c.fails, strings.Contains(text, "orders: the resource was removed"), "%s\n%s", name, text)
	}
}
