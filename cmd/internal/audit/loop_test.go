package audit

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/runner"
	"github.com/mqsim/mqsim/scenarios"
)

// This file follows the fixes of an audit as an operator would: by their printed text.

// deployment is a cluster's files, and what the command line says beside them.
type deployment struct {
	files []importer.File
	opt   importer.Options
	// clients are the changes of client code and of policies, as --set takes them.
	clients []string
}

var (
	printedSetting = regexp.MustCompile(`^([\w.]+) ?[=:] ?"?([\w.-]+)"?$`)
	printedPolicy  = regexp.MustCompile(`^(\S+): (\S+) in the policy of `)
	printedClient  = regexp.MustCompile(`^(\S+) in the (producer|consumer)s$`)
)

// follow makes the changes of a finding in each file that it names for the setting.
func (d *deployment) follow(t *testing.T, f auditrecord.Finding) {
	if f.Plan != nil {
		return
	}
	for _, change := range f.Change {
		if m := printedClient.FindStringSubmatch(change.En); m != nil {
			d.clients = append(d.clients, m[2]+"."+m[1])
			continue
		}
		if m := printedPolicy.FindStringSubmatch(change.En); m != nil {
			d.clients = append(d.clients, "policy."+m[1]+"="+m[2])
			continue
		}
		if strings.Contains(change.En, "SEND_OK") {
			d.clients = append(d.clients, "producer."+requireSendOK+"=true")
			continue
		}
		if f.ID == blockedPublish {
			d.clients = append(d.clients, "producer."+blockedPublish+"=true")
			continue
		}
		m := printedSetting.FindStringSubmatch(change.En)
		require.NotNil(t, m, "%q cannot be written into a file", change.En)
		for i, file := range d.files {
			if slices.ContainsFunc(f.Settings, func(s auditrecord.Setting) bool { return s.Key == m[1] && s.At.File == file.Name }) {
				d.files[i].Data = []byte(withLine(string(file.Data), m[1], change.En))
			}
		}
	}
}

// withLine replaces the lines of a key, and puts the new one before each line with the comment "end of the settings".
func withLine(text, key, line string) string {
	if strings.HasPrefix(text, "services:") {
		line = strings.Replace(line, "=", ": ", 1)
	}
	text = regexp.MustCompile(`(?m)^ *`+regexp.QuoteMeta(key)+` ?[=:].*\n`).ReplaceAllString(text, "")
	return regexp.MustCompile(`(?m)^( *)# end of the settings`).ReplaceAllString(text, "${1}"+line+"\n$0")
}

func (d *deployment) read(t *testing.T) (*importer.Inventory, *plan) {
	inv, err := importer.Read(d.files, d.opt)
	require.NoError(t, err)
	c := inv.Clusters[0]
	for _, set := range d.clients {
		change := parseChange(set)
		c = c.With(change.section, change.name, change.value)
	}
	inv.Clusters[0] = c
	p, err := newPlan(c, Options{})
	require.NoError(t, err)
	return inv, p
}

func hasFix(f auditrecord.Finding) bool { return len(f.Change) > 0 && f.Plan == nil }

const endOfSettings = "# end of the settings\n"

func nativeFile(name, text string) importer.File {
	return importer.File{Name: name, Data: []byte(text + endOfSettings)}
}

// composeFile has some services that are alike. In their text, % stands for their number.
func composeFile(count int, prefix, service string, others ...string) []importer.File {
	text := "services:\n" + strings.Join(others, "")
	for n := range count {
		own := "  " + prefix + "%:\n    hostname: " + prefix + "%\n" + service
		text += strings.ReplaceAll(own, "%", strconv.Itoa(n+1))
	}
	return []importer.File{{Name: "compose.yaml", Data: []byte(text)}}
}

func rocketMQFiles() (files []importer.File) {
	for n, group := range "aaabbb" {
		files = append(files, nativeFile("broker"+strconv.Itoa(n+1)+".conf", "brokerName=broker-"+string(group)+"\nenableControllerMode=true\n"+
			"controllerAddr=c1:9878;c2:9878;c3:9878\nnamesrvAddr=ns1:9876;ns2:9876\n"))
	}
	return files
}

func deployments() map[string]*deployment {
	const environment = "      " + endOfSettings
	rabbitConf := nativeFile("rabbitmq.conf", "default_queue_type = quorum\ncluster_formation.peer_discovery_backend = classic_config\n"+
		"cluster_formation.classic_config.nodes.1 = rabbit@r1\ncluster_formation.classic_config.nodes.2 = rabbit@r2\n"+
		"cluster_formation.classic_config.nodes.3 = rabbit@r3\n")
	nameServer := func(name string) string {
		return "  " + name + ": {image: \"apache/rocketmq:5.3.3\", command: sh mqnamesrv}\n"
	}
	controller := func(name string) string {
		return "  " + name + ": {image: \"apache/rocketmq:5.3.3\", command: sh mqcontroller, volumes: [\"./" + name + ":/home/rocketmq/DledgerController\"]}\n"
	}
	return map[string]*deployment{
		"kafka/native": {
			files: []importer.File{nativeFile("server.properties", "zookeeper.connect=z1:2181,z2:2181,z3:2181\n")},
			opt:   importer.Options{Nodes: 3, Version: "2.8"},
		},
		"kafka/compose": {files: composeFile(3, "k", `    image: apache/kafka:3.9.1
    volumes: ["./k%:/data"]
    environment:
      KAFKA_NODE_ID: %
      KAFKA_LOG_DIRS: /data
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: PLAINTEXT://k%:9092,CONTROLLER://k%:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
`+environment)},
		"rocketmq/native": {files: rocketMQFiles(), opt: importer.Options{Version: "5.3"}},
		"rocketmq/compose": {files: append(composeFile(6, "b", `    image: apache/rocketmq:5.3.3
    command: sh mqbroker -c /etc/broker.conf
    volumes: ["./broker%.conf:/etc/broker.conf", "./b%:/home/rocketmq/store"]
`, nameServer("ns1"), nameServer("ns2"), controller("c1"), controller("c2"), controller("c3")), rocketMQFiles()...)},
		"rabbitmq/native": {files: []importer.File{rabbitConf}, opt: importer.Options{Version: "4.2"}},
		"rabbitmq/compose": {files: append(composeFile(3, "r", `    image: rabbitmq:4.2
    environment: {RABBITMQ_ERLANG_COOKIE: secret}
    volumes: ["./rabbitmq.conf:/etc/rabbitmq/rabbitmq.conf", "./r%:/var/lib/rabbitmq"]
`), rabbitConf)},
	}
}

// With the printed fixes, an audit finds nothing more to fix than their stated costs, and run agrees on ten seeds of the scenario that import writes.
func TestFollowingTheFixesClosesTheLoop(t *testing.T) {
	testflag.Long(t)
	for name, d := range deployments() {
		t.Run(name, func(t *testing.T) {
			if slices.Contains([]string{"kafka/native", "rocketmq/compose", "rabbitmq/native"}, name) { // CI takes one form of each broker
				testflag.Campaign(t)
			}
			_, p := d.read(t)
			first := audited(t, p, maxFixes)
			findings := first.Findings
			require.NotEmpty(t, findings)
			for _, f := range findings {
				d.follow(t, f)
			}
			inv, p := d.read(t)
			fixesCost := false // an audit seeks no fix for the cost of a fix, so only the next one can find that, and those that build on it
			for _, f := range audited(t, p, maxFixes).Findings {
				if f.ID == auditrecord.KnownDefect { // only another version ends it
					require.Subset(t, first.Record.Subjects[f.ID], f.Checks, "no fix brings a defect")
					continue
				}
				require.NotEmpty(t, f.Failures, "the files have a mistake: %s", f.Title.En)
				hadNoFix := func(before auditrecord.Finding) bool {
					return !hasFix(before) && slices.Contains(before.Failures, f.Failures[0])
				}
				wasCost := func(before auditrecord.Finding) bool {
					return strings.Contains(before.Price.En, "if "+strings.ToLower(f.Title.En)+",")
				}
				wasTold := slices.ContainsFunc(findings, hadNoFix) || slices.ContainsFunc(findings, wasCost)
				fixesCost = fixesCost || (hasFix(f) && slices.ContainsFunc(findings, wasCost))
				require.True(t, wasTold && (!hasFix(f) || fixesCost), "%s remains: %v", f.Title.En, f.Change)
			}

			sc, problems := scenarios.Load("imported.yaml", []byte(inv.Scenario(d.files, "en").String()))
			require.Empty(t, problems)
			file, err := runner.Run(t.Context(), runner.Options{Scenarios: []*scenarios.Scenario{sc}, Plain: true, Brief: true, OtherSeeds: 9})
			require.NoError(t, err)
			runs := file.Results[0].WithOtherSeeds()
			require.Len(t, runs, 10)
			for _, r := range runs {
				require.Zero(t, r.Missing(), "seed %d", r.Seed)
				require.LessOrEqual(t, r.Metrics["write_outage"], longOutage, "seed %d", r.Seed)
			}
		})
	}
}

func rocketMQPair(group string) []string {
	const shared = "namesrvAddr=ns1:9876;ns2:9876\nflushDiskType=ASYNC_FLUSH\nbrokerName="
	return []string{
		group + "-master.conf\n" + shared + group + "\nbrokerId=0\nbrokerRole=ASYNC_MASTER",
		group + "-slave.conf\n" + shared + group + "\nbrokerId=1\nbrokerRole=SLAVE",
	}
}

func TestAFixNamesEveryFile(t *testing.T) {
	p := read(t, importer.Options{Version: "4.9"}, slices.Concat(rocketMQPair("a"), rocketMQPair("b"))...)
	for set, want := range map[string][]string{
		"broker.brokerRole=SYNC_MASTER":   {"a-master.conf", "b-master.conf"},
		"broker.flushDiskType=SYNC_FLUSH": {"a-master.conf", "a-slave.conf", "b-master.conf", "b-slave.conf"},
	} {
		_, edits := p.apply(strings.Fields(set), 0)
		var files []string
		for _, s := range edits[0].current {
			files = append(files, s.At.File)
		}
		require.ElementsMatch(t, want, files, set)
	}
}
