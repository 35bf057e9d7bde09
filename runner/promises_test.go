package runner

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/scenarios"
	"github.com/mqsim/mqsim/sim"
)

// promiseFile is generated: what each configuration does not promise, one table a model.
const promiseFile = "../docs/reference/guarantees.md"

// column is a configuration that the page shows: what it is, and what it changes of the usual settings.
type column struct{ title, is, change string }

// promised are the versions side by side, then single settings.
var promised = []struct {
	model, usual, intro string
	columns             []column
}{
	{"kafka", "topic: {min.insync.replicas: 2}, producer: {acks: all}",
		"Replication factor 3, `min.insync.replicas=2`, `acks=all`, unless the configuration says otherwise.", []column{
			{"0.10", `version: "0.10"`, ""}, {"2.4", `version: "2.4"`, ""}, {"2.8", `version: "2.8", coordination: zookeeper`, ""}, {"3.9", kafka39, ""}, {"4.1", `version: "4.1"`, ""},
			{"3.9, acks=1", kafka39, "producer: {acks: 1}"}, {"3.9, acks=0", kafka39, "producer: {acks: 0}"},
			{"3.9, min.insync.replicas=1", kafka39, "topic: {min.insync.replicas: 1}"}, {"3.9, unclean elections", kafka39, "topic: {unclean.leader.election.enable: true}"},
			{"3.9, flush.messages=1", kafka39, "topic: {flush.messages: 1}"}}},
	{"rocketmq", "broker: {brokerRole: SYNC_MASTER, flushDiskType: SYNC_FLUSH}", "`SYNC_MASTER`, `SYNC_FLUSH` and one slave, unless the configuration says otherwise.", []column{
		{"4.3", `version: "4.3"`, ""}, {"4.9", `version: "4.9"`, ""}, {"5.3", `version: "5.3"`, ""}, {"4.9, ASYNC_FLUSH", `version: "4.9"`, "broker: {flushDiskType: ASYNC_FLUSH}"},
		{"4.9, ASYNC_MASTER", `version: "4.9"`, "broker: {brokerRole: ASYNC_MASTER}"}, {"4.9, no slave", `version: "4.9"`, "slaves: 0, broker: {brokerRole: ASYNC_MASTER}"},
		{"4.9, DLedger", `version: "4.9", mode: dledger, slaves: 2`, ""}, {"5.3, controller", `version: "5.3", mode: controller, slaves: 2`, ""}}},
	{"rabbitmq", "queue: {durable: true}, producer: {confirms: true, delivery_mode: 2}", "Durable queues, persistent messages and confirms. Mirrored: on all nodes, synchronised automatically, " +
		"`ha-promote-on-failure: when-synced`, `pause_minority`.", []column{
		{"3.7, mirrored", `version: "3.7"`, mirrored}, {"3.10, mirrored", `version: "3.10"`, mirrored}, {"3.12, mirrored", `version: "3.12"`, mirrored}, {"3.13, mirrored", `version: "3.13"`, mirrored},
		{"3.12, promote always", `version: "3.12"`, strings.Replace(mirrored, "when-synced", "always", 1)}, {"3.12, ignore", `version: "3.12"`, strings.Replace(mirrored, "pause_minority", "ignore", 1)},
		{"3.10, unreplicated", `version: "3.10"`, ""}, {"3.12, unreplicated", `version: "3.12"`, ""}, {"4.2, unreplicated", `version: "4.2"`, ""},
		{"3.12, quorum", `version: "3.12"`, "queue: {x-queue-type: quorum}"}, {"4.2, quorum", `version: "4.2"`, "queue: {x-queue-type: quorum}"},
		{"3.12, no confirms", `version: "3.12"`, mirrored + ", producer: {confirms: false}"}}},
}

const (
	kafka39  = `version: "3.9", coordination: kraft`
	mirrored = "policy: {ha-mode: all, ha-sync-mode: automatic, ha-promote-on-failure: when-synced}, broker: {cluster_partition_handling: pause_minority}"
)

// promisesOf builds a cluster and asks it; nothing runs.
func promisesOf(t *testing.T, model, usual string, c column) []models.Promise {
	t.Helper()
	text := "name: x\nduration: 5s\nworkload: {topics: 1, partitionsPerTopic: 1, messageSize: 1KiB, producersPerTopic: 1, producerRate: 1, consumersPerTopic: 1}\n" +
		fmt.Sprintf("systems:\n  usual: {model: %s, %s, %s}\n  x: {like: usual, %s}\n", model, c.is, usual, c.change)
	sc, problems := scenarios.Load("x.yaml", []byte(strings.Replace(text, ", }", "}", 1)))
	require.Empty(t, problems, text)
	cluster, err := modelNamed(model).Build(sim.NewWorld(1, sc.Hardware.NetSpec()), sc.Config(sc.System("x")))
	require.NoError(t, err)
	return cluster.Promises()
}

// breakers are what can cost a message so: each line that holds where a run shows what it needs, up to one that always
// does.
func breakers(table []models.Promise, cause string) (out []string) {
	for _, l := range table {
		if l.Cause != cause {
			continue
		}
		name := l.By
		if l.Class == models.Known {
			name = "*" + name + "*"
		}
		if l.Class != models.Violation && !slices.Contains(out, name) {
			out = append(out, name)
		}
		if len(l.Needs) == 0 {
			break
		}
	}
	return out
}

// columnsWhere names the columns to which something applies, or those to which it does not if they are fewer.
func columnsWhere(columns []column, applies func(column int) bool) string {
	var with, without []string
	for i, c := range columns {
		if applies(i) {
			with = append(with, c.title)
		} else {
			without = append(without, c.title)
		}
	}
	switch {
	case len(without) == 0:
		return "all"
	case len(without) < len(with):
		return "all except " + strings.Join(without, "; ")
	}
	return strings.Join(with, "; ")
}

// The page of promises is that of the code, and every line of every table names a cause or anomaly that the
// judge knows, a setting or defect, and a reason with its source.
func TestPromises(t *testing.T) {
	var b strings.Builder
	b.WriteString(strings.ReplaceAll(`# Guarantees

A broker guarantees different things in different configurations. For example, Kafka may lose an acknowledged message with 'acks=1'.
mqsim therefore puts every lost, duplicated, skipped or reordered message into one of three classes:

- **allowed**: a setting or a circumstance permits it;
- **known defect**: the version has a published bug or design gap that explains it (in italics below);
- **violation**: the configuration guarantees that it cannot happen, so the run fails.

A row of the tables names an outcome, a cause that can lead to it, and the configurations in which it can. mqsim accepts most causes only if the run shows that
they applied to the message. No configuration guarantees a message whose replicas were all destroyed.

Most outcomes are [causes of loss](metrics.md#causes-of-loss-and-send-statuses). These three concern the offsets of a log:

- 'inconsistent-offset': two messages had the same offset;
- 'offset-backwards': a consumer group received a new message below an offset that it had already read;
- 'uncommitted-read': a consumer read a message beyond the final end of the log.

'mqsim run NAME -v' prints the guarantees of your own configuration, with reasons and sources.
This page is generated by 'go test ./runner -run TestPromises -update'.
`, "'", "`"))
	for _, p := range promised {
		fmt.Fprintf(&b, "\n## %s\n\n%s\n\n| outcome | cause | configurations |\n|---|---|---|\n", p.model, p.intro)
		tables := make([][]models.Promise, len(p.columns))
		for i, c := range p.columns {
			tables[i] = promisesOf(t, p.model, p.usual, c)
			for _, line := range tables[i] {
				require.Contains(t, checker.PromiseWords(), line.Cause, c.title)
				require.NotEmpty(t, line.By, "%s: %s", c.title, line.Cause)
				require.Regexp(t, `\(.+\)\.?$|\.$`, line.Why.En, "%s: %s", c.title, line.Cause)
			}
		}
		for _, outcome := range checker.PromiseWords() {
			var causes []string
			for _, table := range tables {
				causes = append(causes, breakers(table, outcome)...)
			}
			label := outcome
			for i, cause := range causes {
				if slices.Index(causes, cause) == i {
					applies := func(column int) bool { return slices.Contains(breakers(tables[column], outcome), cause) }
					fmt.Fprintf(&b, "| %s | %s | %s |\n", label, cause, columnsWhere(p.columns, applies))
					label = ""
				}
			}
		}
		var titles []string
		for _, c := range p.columns {
			titles = append(titles, c.title)
		}
		fmt.Fprintf(&b, "\nThe configurations are: %s.\n", strings.Join(titles, "; "))
	}
	if testflag.Update() {
		require.NoError(t, os.WriteFile(promiseFile, []byte(b.String()), 0o644))
	}
	want, err := os.ReadFile(promiseFile)
	require.NoError(t, err)
	require.Equal(t, string(want), b.String(), "run go test ./runner -run Promises -update")
}
