package audit

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/report"
)

// readAdviceCase returns the plan of the files in testdata/advice that match a pattern.
func readAdviceCase(t *testing.T, pattern, version string) *plan {
	t.Helper()
	names, err := filepath.Glob("testdata/advice/" + pattern)
	require.NoError(t, err)

	var files []string
	for _, name := range names {
		data, err := os.ReadFile(name)
		require.NoError(t, err)
		files = append(files, filepath.Base(name)+"\n"+string(data))
	}
	return read(t, importer.Options{Version: version}, files...)
}

func printInOneLine(t *testing.T, c *auditrecord.Cluster, verbose bool) string {
	var b strings.Builder
	require.NoError(t, reportOf(c).Write(&b, "table", report.Options{Verbose: verbose}))
	return strings.Join(strings.Fields(b.String()), " ")
}

func TestASettingIsAFixAndAMigrationIsAPlan(t *testing.T) {
	testflag.Long(t)
	for _, c := range []struct{ files, version, failures, must, mustNot, setting string }{
		{"rabbit-operator.yaml", "", "dies freezes", "export_definitions.* Migration quorum queues .*migrate-mcq-to-qq",
			"default_queue_type|update_vhost|heartbeat", "default_queue_type = quorum"},
		{"strimzi-ephemeral.yaml", "", "start", "Migration a persistent volume.* https://strimzi.io/", "Fix|copy the data", "a volume for"},
		{"zookeeper.yml", "", "freezes coordinator", "Migration 3 ZooKeeper servers.* Fix KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS=18000 Where",
			"=6000 |Add them", "3 ZooKeeper servers"},
		{"async-flush/*", "4.9", "freezes", "Migration automatic failover with DLedger", "enableDLeger|upgrade", "enableDLegerCommitLog=true"},
		{"sync-flush/*", "4.7", "freezes", "DLedger.* an upgrade of the brokers to 4.9", "brokers to 5", "enableDLegerCommitLog=true"},
		{"two-modes/*", "5.3", "dies disk-lost", "Migration automatic failover in controller mode", "DLedger|act for|fixes above", "enableControllerMode=true"},
	} {
		t.Run(c.files, func(t *testing.T) {
			cluster := audited(t, only(readAdviceCase(t, c.files, c.version), strings.Fields(c.failures)...), maxFixes)
			text := printInOneLine(t, cluster, false)
			require.Regexp(t, c.must, text)
			require.NotRegexp(t, c.mustNot, regexp.MustCompile(`Settings .*? Result`).ReplaceAllString(text, ""))
			require.Equal(t, 1, strings.Count(text, "its steps can cause downtime or loss"))
			require.Contains(t, text, "Settings "+c.setting)

			advised := strings.Count(text, " Fix ") + strings.Count(text, " Migration ")
			require.Equal(t, []int{advised, advised}, []int{strings.Count(text, " Result "), strings.Count(text, " Cost ")})
		})
	}
}

// min.insync.replicas=3 stops nothing until the producers use acks=all.
func TestAProblemThatAFixCausesIsItsCostAndNoFinding(t *testing.T) {
	p := only(read(t, importer.Options{Version: "2.8"}, "topics.txt\n"+described("orders", "min.insync.replicas=3", "1,2,3")), "dies")
	s, err := examine(t.Context(), sharedPlayer, p, 0)
	require.NoError(t, err)

	x := &fix{mitigation: &mitigation{}}
	x.plan, x.edits = p.apply([]string{"producer.acks=all"}, 0)
	s.plans, s.fixes = append(s.plans, x.plan), []*fix{x}
	s.after, err = s.playAll(t.Context())
	require.NoError(t, err)

	require.False(t, s.collectProblems())
	require.NoError(t, s.blameFixes(t.Context()))
	require.Equal(t, "if a broker crashes, writes are down until the failure is repaired", s.wordCost(x).En)
}

// A slave can have served messages that its master loses with the power. The group then skips those that get their offsets.
func TestNoFixEndsAnOutageAtThePriceOfALoss(t *testing.T) {
	testflag.Long(t)
	p := read(t, importer.Options{Version: "5.3"}, rocketGroups("brokerRole=SYNC_MASTER\ninSyncReplicas=2\nflushDiskType=SYNC_FLUSH\n")...)
	c := audited(t, only(p, "dies", "loses-power"), 1)
	require.NotEmpty(t, c.Findings)
	for _, e := range c.Events {
		require.False(t, e.LostAfter, e.ID)
	}
}

// DLedger in 4.9 leaves gaps in the ConsumeQueues after a power loss, which is another failure than the freeze that it helps against.
func TestNoMigrationBringsANewLoss(t *testing.T) {
	testflag.Long(t)
	for failures, recommended := range map[string]bool{"freezes": true, "freezes loses-power": false} {
		p := read(t, importer.Options{Version: "4.4"}, rocketGroups("brokerRole=SYNC_MASTER\n")...)
		c := audited(t, only(p, strings.Fields(failures)...), maxFixes)
		assert.Equal(t, recommended, slices.ContainsFunc(c.Findings, func(f auditrecord.Finding) bool { return f.ID == "dledger" }), failures)
		if !recommended {
			assert.Regexp(t, `A change that would help \(automatic failover with DLedger.*\) is not recommended, because it brings a new loss: `+
				"if a master loses power, consumer groups skip acknowledged messages", printInOneLine(t, c, false))
		}
	}
}

// With acks=1, a leader that resumes after the failover acknowledges messages by itself. A crash loses such messages anyway.
func TestAShorterFailureDetectorTakesItsCompanionIfAPauseLosesMessages(t *testing.T) {
	testflag.Long(t)
	const session = "broker.zookeeper.session.timeout.ms=6000"
	p := read(t, importer.Options{Version: "2.8", Nodes: 3}, "server.properties\nzookeeper.connect=x:2181,y:2181,z:2181\ndefault.replication.factor=3\n")
	s, err := examine(t.Context(), sharedPlayer, only(p, "dies"), 0)
	require.NoError(t, err)
	outage := problem{failure: 1, effect: effect{0, writes}, impact: s.before[1].effects[effect{0, writes}]}
	candidates, _, err := p.mitigations(outage, s.failures[1], tuningScope)
	require.NoError(t, err)
	candidates = slices.DeleteFunc(candidates, func(c models.Cure) bool { return !slices.Equal(c.Set, []string{session}) })

	m, err := s.findMitigation(t.Context(), outage, candidates, tuningScope, map[string]bool{})
	require.NoError(t, err)
	require.NotNil(t, m)
	assert.Equal(t, []string{session, "producer.acks=all"}, m.declared.Set)
	require.Len(t, s.rejected, 1)
	assert.Equal(t, "if a broker freezes for 10 s, acknowledged messages are lost", s.rejected[0].loss.En)
}

// apache/rocketmq#9084 began in 5.2.0. This failure does not show the defect of 4.9.
func TestDLedgersRecoveryLosesMessages(t *testing.T) {
	for version, want := range map[string][]string{"4.9": {"known-defect"}, "5.3": {"controller"}, "5.5": {"controller"}} {
		var plans []string
		for _, f := range audited(t, only(read(t, importer.Options{Version: version}, dledgerMember), "group-dies"), 1).Findings {
			require.True(t, f.Loss)
			plans = append(plans, f.ID)
		}
		require.Equal(t, want, plans, version)
	}
}

func TestAFixOfASharedLineSaysSo(t *testing.T) {
	for line, warns := range map[int]bool{7: true, 8: false} {
		at := func(line int) []auditrecord.Setting {
			return []auditrecord.Setting{{From: importer.FromFile, At: auditrecord.Place{File: "compose.yaml", Line: line, Column: 1}}}
		}
		fixed := &auditrecord.Cluster{Reading: auditrecord.Reading{Settings: at(7)}, Findings: []auditrecord.Finding{{Settings: at(7), Change: raw([]string{"a=3"})}}}
		warnOfSharedLines([]*auditrecord.Cluster{fixed, {Reading: auditrecord.Reading{Settings: at(line)}}})
		require.Equal(t, warns, !fixed.Findings[0].Note.IsZero())
	}
}

func TestAPlanNamesTheControllersThatComeWithItsBrokers(t *testing.T) {
	p := read(t, importer.Options{}, "server.properties\nprocess.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093\n"+offsetsFactor+"=1")
	require.Contains(t, audited(t, only(p, "disk-lost"), 1).Findings[0].Plan.Goal.En, "3 controllers")
}

func TestAFixNamesTheFileThatAContainerLacks(t *testing.T) {
	p := read(t, importer.Options{}, "compose.yaml\nservices: {b: {image: 'apache/rocketmq:5.3.2', command: 'sh mqbroker -n n:9876'}}")
	_, edits := p.apply([]string{"broker.flushDiskType=SYNC_FLUSH"}, 0)
	require.Equal(t, "flushDiskType on the brokers, in a mounted broker.conf that mqbroker reads with -c", p.locate(edits).En)
}

// Before 5.3, a master serves a message before it flushes it. Whether a consumer has one at the power loss is a matter of timing.
func TestAGateOnLossDoesNotRestOnOneSeed(t *testing.T) {
	testflag.Long(t)
	for version, loses := range map[string]bool{"4.5": true, "5.3": false} {
		p := only(readAdviceCase(t, "sync-flush/*", version), "loses-power")
		p.opt.SeeksLoss = true
		c := audited(t, p, 0)
		require.Equal(t, loses, fails(t, c, "loss"), version)
		require.Contains(t, printInOneLine(t, c, false), "10 seeds", version)
	}
}

func TestAnotherModeComesWithTheSettingsThatItNeeds(t *testing.T) {
	for _, c := range []struct{ has, mode, want string }{
		{"", "dledger", "enableDLegerCommitLog=true, dLegerPeers=<all members>, dLegerSelfId=<this member>, dLegerGroup=<group name>"},
		{"", "controller", "enableControllerMode=true, controllerAddr=<all controllers>"},
		{"controllerAddr=c:9878\n", "controller", "enableControllerMode=true"},
	} {
		_, edits := read(t, importer.Options{}, rocketGroups(c.has)...).apply([]string{"mode=" + c.mode}, 0)
		require.Equal(t, c.want, i18n.Join(spelt(edits), "; ").En)
	}
}

const mskInTwoZones = `main.tf
resource "aws_msk_cluster" "orders" {
  kafka_version          = "3.6.0"
  number_of_broker_nodes = 2
  broker_node_group_info { client_subnets = ["a", "b"] }
}`

func TestAnAdvisedNumberOfBrokersPassesTheStartUpChecks(t *testing.T) {
	for wanted, advised := range map[string]string{"3": "4", "4": "4", "5": "6"} {
		_, edits := read(t, importer.Options{}, mskInTwoZones).apply([]string{"brokers=" + wanted}, 0)
		require.Equal(t, advised+" brokers", edits[0].text.En)
		require.Empty(t, read(t, importer.Options{}, strings.Replace(mskInTwoZones, "= 2", "= "+advised, 1)).presentFaults())
	}

	_, edits := read(t, importer.Options{Ignore: []string{"msk"}}, mskInTwoZones).apply([]string{"brokers=3"}, 0)
	require.Equal(t, "3 brokers", edits[0].text.En)

	_, edits = read(t, importer.Options{}, strings.Replace(mskInTwoZones, `["a", "b"]`, "var.subnets", 1)).apply([]string{"brokers=3"}, 0)
	require.Equal(t, "4 brokers", edits[0].text.En, "two zones are assumed")
}

func TestWhatReplicasSolveGetsAPlan(t *testing.T) {
	testflag.Long(t)
	const pod = `pod.yaml
apiVersion: v1
kind: Pod
metadata: {name: queue}
spec:
  containers:
    - {name: routes, image: "apache/rocketmq:4.9.4", command: [sh, mqnamesrv]}
    - {name: store, image: "apache/rocketmq:4.9.4", command: [sh, mqbroker, -n, "localhost:9876"]}`
	const operator = "bus.yaml\napiVersion: rabbitmq.com/v1beta1\nkind: RabbitmqCluster\nmetadata: {name: bus}\nspec: {image: 'rabbitmq:3.8.34', replicas: 3}"

	for _, c := range []struct{ file, failures, plan string }{
		{mskInTwoZones, laggingID, "Migration 4 brokers"},
		{pod, "dies disk-lost", "Migration a separate machine for each server"},
		{operator, "dies freezes disk-lost", "Migration quorum queues"},
	} {
		text := printInOneLine(t, audited(t, only(read(t, importer.Options{}, c.file), strings.Fields(c.failures)...), maxFixes), true)
		assert.Contains(t, text, c.plan)
		assert.NotContains(t, text, "None of the simulated changes helps")
	}
}

func TestFewerReplicasComeWithAMinimumThatTheyCanReach(t *testing.T) {
	const one = "server.properties\nprocess.roles=broker,controller\nnode.id=1\ncontroller.quorum.voters=1@a:9093\nmin.insync.replicas=2\n"
	const factor = offsetsFactor + "=1"
	topic := "topics.txt\n" + described("orders", "min.insync.replicas=3", "1")
	for version, want := range map[string]string{"3.5": factor + ", min.insync.replicas=1, min.insync.replicas=1 for orders", "3.9": factor} {
		f := read(t, importer.Options{Version: version, Nodes: 1}, one, topic).tooFewBrokers()
		require.Equal(t, want, i18n.Join(f[0].Change, ", ").En)
	}
}
