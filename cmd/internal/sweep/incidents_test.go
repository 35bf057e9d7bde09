package sweep

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/testutil/fidelity"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/scenarios/random"
)

// incidentTable is the report of TestIncidentsAreFound -write.
var incidentTable = repo.Path("scenarios/incidents/README.md")

// incidentLimit bounds the schedules that are tried for one incident.
const incidentLimit = 2000

// notFound is the one published failure that none of these schedules shows.
const notFound = "#3015: a slave that is ahead of its restarted master"

// published are failures of real brokers that drawn schedules meet with the version or behaviour of then. The same
// schedule must not show the loss or anomaly when the defect alone is taken away.
var published = []struct {
	what, model    string
	sets           []string
	defect, mended string // --set
	causes         string // that count
}{
	{"KIP-101: a follower truncates its log to its own high watermark", "kafka", []string{"kafka.version=0.10", kafkaAll, kafkaMin2, kafkaClean}, "kafka.quirks=[truncate-hw]", "kafka.quirks=[-truncate-hw]", losses + " inconsistent-offset uncommitted-read"},
	{"Jepsen 2013: a replica from outside the ISR is elected", "kafka", []string{"kafka.version=3.9", kafkaAll}, "kafka.topic.unclean.leader.election.enable=true", kafkaClean, losses},
	{"KIP-966: the last replica of the ISR loses power", "kafka", []string{"kafka.version=3.9", kafkaAll, kafkaMin2, kafkaClean}, "kafka.topic.flush.messages=9223372036854775807", "kafka.topic.flush.messages=1", losses + " inconsistent-offset offset-backwards"},
	{"Jepsen 2014: a minority confirms before it pauses", "rabbitmq", []string{"rabbitmq.version=3.3", rabbitPause}, "rabbitmq.quirks=[no-confirm-guard]", "rabbitmq.quirks=[-no-confirm-guard]", losses},
	{"PR 4563: confirmed and dropped while the queue's node is down", "rabbitmq", []string{"rabbitmq.version=3.10"}, "rabbitmq.quirks=[drop-and-ack]", "rabbitmq.quirks=[-drop-and-ack]", "acked-while-home-down"},
	{"PR 1893: messages in flight to a dead queue are confirmed", "rabbitmq", []string{"rabbitmq.version=3.7"}, "rabbitmq.quirks=[ack-in-flight, -drop-and-ack]", "rabbitmq.quirks=[-ack-in-flight, -drop-and-ack]", "acked-while-home-down"},
	{"An unsynchronised mirror is promoted", "rabbitmq", []string{"rabbitmq.version=3.10", "rabbitmq.policy.ha-mode=all", "rabbitmq.policy.ha-sync-mode=manual"}, "rabbitmq.policy.ha-promote-on-failure=always", "rabbitmq.policy.ha-promote-on-failure=when-synced", "unsynced-mirror-promoted"},
	{"autoheal discards what one side accepted", "rabbitmq", []string{"rabbitmq.version=3.12", "rabbitmq.policy.ha-mode=all"}, "rabbitmq.broker.cluster_partition_handling=autoheal", rabbitPause, "discarded-after-partition"},
	{"ignore: one side of a split brain is discarded", "rabbitmq", []string{"rabbitmq.version=3.12", "rabbitmq.policy.ha-mode=all"}, "rabbitmq.broker.cluster_partition_handling=ignore", rabbitPause, "discarded-after-partition skipped stranded"},
	{"#3015: a slave that is ahead of its restarted master", "rocketmq", []string{"rocketmq.version=4.9", "rocketmq.broker.brokerRole=SYNC_MASTER"}, "rocketmq.quirks=[inflated-slave-offset]", "rocketmq.quirks=[-inflated-slave-offset]", losses},
	{"#8539: queue offsets are reused and consumers skip messages", "rocketmq", []string{"rocketmq.version=4.9"}, "rocketmq.broker.flushDiskType=ASYNC_FLUSH", "rocketmq.broker.flushDiskType=SYNC_FLUSH", "skipped inconsistent-offset"},
	{"#7017: two masters in controller mode", "rocketmq", []string{"rocketmq.version=5.3", "rocketmq.mode=controller", "rocketmq.slaves=2"}, "rocketmq.broker.allAckInSyncStateSet=false", "rocketmq.broker.allAckInSyncStateSet=true", losses},
}

const (
	kafkaAll    = "kafka.producer.acks=all"
	kafkaMin2   = "kafka.topic.min.insync.replicas=2"
	kafkaClean  = "kafka.topic.unclean.leader.election.enable=false"
	rabbitPause = "rabbitmq.broker.cluster_partition_handling=pause_minority"
	losses      = "unreplicated-tail truncated-by-new-leader stranded discarded-after-partition unsynced-page-cache"
)

// Published failures are found by drawn schedules that know nothing of them. The table says in which; only those are
// run here. With -write it is made anew.
func TestIncidentsAreFound(t *testing.T) {
	testflag.Long(t)
	known := incidentsFound(t)
	var rows [][]string
	for _, p := range published {
		if known[p.what] == 0 && !testflag.Update() {
			require.Equal(t, notFound, p.what, "%s has no row for this failure", incidentTable)
			continue
		}
		shows := func(l *Line) string {
			for _, a := range l.Anomalies {
				if strings.Contains(p.causes, a.Cause) {
					return fmt.Sprintf("%s (%s, %s)", a.Cause, a.Class, a.By)
				}
			}
			return ""
		}
		look := func(set string, from, to int) *catch {
			src, err := Random(random.Drawing{Model: p.model, Sets: append(p.sets[:len(p.sets):len(p.sets)], set)}, seeds(to)[from-1:], "")
			require.NoError(t, err)
			c, err := huntFor(context.Background(), src, Options{}, shows)
			require.NoError(t, err)
			return c
		}
		from, to := 1, incidentLimit
		if n := known[p.what]; n > 0 {
			from, to = n, n
		}
		for from <= to {
			c := look(p.defect, from, to)
			if c == nil {
				break
			}
			from = int(c.Line.Seed)
			if look(p.mended, from, from) == nil {
				rows = append(rows, []string{p.what, "`" + strings.Join(append(p.sets[:len(p.sets):len(p.sets)], p.defect), "` `") + "`", fmt.Sprint(from), c.Class})
				t.Logf("%s: schedule %d shows %s", p.what, from, c.Class)
				break
			}
			from++
		}
	}
	if testflag.Update() {
		writeIncidents(t, rows)
	}
	require.GreaterOrEqual(t, len(rows), len(published)-1)
}

// incidentsFound reads the table: the schedule that shows each incident.
func incidentsFound(t *testing.T) map[string]int {
	data, err := os.ReadFile(incidentTable)
	require.NoError(t, err)
	out := map[string]int{}
	for _, m := range regexp.MustCompile(`(?m)^\| ([^|]*?) *\| *(\d+) *\|`).FindAllStringSubmatch(string(data), -1) {
		out[m[1]], err = strconv.Atoi(m[2])
		require.NoError(t, err)
	}
	return out
}

func writeIncidents(t *testing.T, rows [][]string) {
	var b strings.Builder
	table := [][]string{{"failure", "first seed", "outcome"}}
	var settings strings.Builder
	for _, row := range rows {
		table = append(table, []string{row[0], row[2], row[3]})
		fmt.Fprintf(&settings, "- %s  \n  %s\n", row[0], row[1])
	}
	grid(&b, true, "lrl", table)
	b.WriteString("\n### Settings\n\nPass each setting with `--set`.\n\n" + settings.String())
	fidelity.Write(t, incidentTable, "sweeps", b.String())
}
