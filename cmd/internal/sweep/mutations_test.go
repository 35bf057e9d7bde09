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

	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/kafka"
	"github.com/mqsim/mqsim/models/rabbitmq"
	"github.com/mqsim/mqsim/models/rocketmq"
	"github.com/mqsim/mqsim/scenarios/random"
)

// mutationTable ends with the report of TestMutations -update.
var mutationTable = repo.Path("cmd/dev/rules/mutate/README.md")

// mutationLimit bounds the schedules that are tried for one mutation.
const mutationLimit = 500

// narrowed are the mutations that need a setting which default schedules do not draw, or a fault beyond their bound.
var narrowed = map[string]random.Drawing{
	"rabbitmq/no-guard":     {Faults: []string{"partition"}, Sets: []string{"rabbitmq.broker.net_ticktime=10", "rabbitmq.broker.cluster_partition_handling=pause_minority", "rabbitmq.policy.ha-mode=all"}},
	"rabbitmq/commit-alone": {Faults: []string{"partition"}, Sets: []string{"rabbitmq.queue.x-queue-type=quorum"}},
	"rabbitmq/any-log":      {Sets: []string{"rabbitmq.queue.x-queue-type=quorum"}},
	"rocketmq/commit-alone": {Sets: []string{"rocketmq.mode=dledger", "rocketmq.slaves=2"}},
	"kafka/join-at-once":    {Faults: []string{"kill"}, Sets: []string{"kafka.topic.min.insync.replicas=1"}},
	"kafka/no-failover":     {Wide: true, Faults: []string{"kill"}, Sets: []string{"kafka.version=4.1"}},
	"rocketmq/no-failover":  {Wide: true, Faults: []string{"kill"}, Sets: []string{"rocketmq.version=4.9", "rocketmq.mode=dledger", "rocketmq.slaves=2"}},
	"rabbitmq/no-failover":  {Sets: []string{"rabbitmq.queue.x-queue-type=quorum"}},
	"kafka/no-flush":        {Unbounded: true, Faults: []string{"power-loss"}, Sets: []string{"kafka.topic.flush.messages=1"}},
}

// A check that never fails proves nothing: each rule of an engine, broken on purpose, must show in drawn
// schedules as what no setting excuses. The table says in which schedule; only if that one does not show it (any
// more) the others are tried. With -update the table is written; without the old one all are tried from the first on.
func TestMutations(t *testing.T) {
	known := mutationsCaught(t)
	var rows [][]string
	for _, m := range []struct {
		model string
		list  []models.Mutation
	}{{"kafka", kafka.Mutations()}, {"rocketmq", rocketmq.Mutations()}, {"rabbitmq", rabbitmq.Mutations()}} {
		for _, mut := range testflag.Sample(m.list, 15) {
			name := m.model + "/" + mut.Name
			t.Run(name, func(t *testing.T) {
				d := narrowed[name]
				d.Model = m.model
				opt := Options{Mutate: []string{name}}
				seed := known[name]
				c := notice(t, d, opt, seed)
				if c == nil {
					t.Fatalf("%d schedules show nothing wrong, although it does not hold that %s", mutationLimit, mut.Rule)
				}
				t.Logf("schedule %d shows %s", c.Schedules, c.Class)
				rows = append(rows, []string{name, mut.Rule, strconv.Itoa(c.Schedules), c.Class, flagsOf(d)})
			})
		}
	}
	if testflag.Update() && !t.Failed() {
		writeMutations(t, rows)
	}
}

// notice tries one seed, and if that shows nothing (or is 0) all from 1 on. A schedule that shows something without
// the mutation too does not count.
func notice(t *testing.T, d random.Drawing, opt Options, seed uint64) *catch {
	t.Helper()
	from, to := seed, seed
	if seed == 0 {
		from, to = 1, mutationLimit
	}
	for {
		c := hunt(t, d, opt, from, to)
		switch {
		case c != nil && hunt(t, d, Options{}, c.Line.Seed, c.Line.Seed) == nil:
			c.Schedules = int(c.Line.Seed)
			return c
		case c != nil && c.Line.Seed < to:
			from = c.Line.Seed + 1
		case to == mutationLimit:
			return nil
		default:
			from, to = 1, mutationLimit
		}
	}
}

func hunt(t *testing.T, d random.Drawing, opt Options, from, to uint64) *catch {
	t.Helper()
	var list []uint64
	for seed := from; seed <= to; seed++ {
		list = append(list, seed)
	}
	src, err := Random(d, list, "")
	require.NoError(t, err)
	c, err := huntFor(context.Background(), src, opt, func(l *Line) string { return strings.Join(l.classes(), ", ") })
	require.NoError(t, err)
	return c
}

// flagsOf returns the options of mqsim sweep --random that draw so.
func flagsOf(d random.Drawing) string {
	var out []string
	if d.Wide {
		out = append(out, "--wide")
	}
	if d.Unbounded {
		out = append(out, "--unbounded")
	}
	if len(d.Faults) > 0 {
		out = append(out, "--faults "+strings.Join(d.Faults, ","))
	}
	for _, s := range d.Sets {
		out = append(out, "--set "+s)
	}
	return strings.Join(out, " ")
}

// mutationsCaught reads the table: the seed that shows each mutation.
func mutationsCaught(t *testing.T) map[string]uint64 {
	data, err := os.ReadFile(mutationTable)
	require.NoError(t, err)
	out := map[string]uint64{}
	for _, m := range regexp.MustCompile("(?m)^\\| `?([a-z]+/[a-z0-9-]+)`? +\\| [^|]*\\| *(\\d+) *\\|").FindAllStringSubmatch(string(data), -1) {
		out[m[1]], err = strconv.ParseUint(m[2], 10, 64)
		require.NoError(t, err)
	}
	return out
}

// writeMutations replaces the end of the page, from the table on.
func writeMutations(t *testing.T, rows [][]string) {
	page, err := os.ReadFile(mutationTable)
	require.NoError(t, err)
	before, _, _ := strings.Cut(string(page), "\n| mutation ")
	var b strings.Builder
	b.WriteString(before + "\n")
	table := [][]string{{"mutation", "the rule that it breaks", "first seed", "finding"}}
	var options strings.Builder
	for _, row := range rows {
		table = append(table, row[:4])
		if row[4] != "" {
			fmt.Fprintf(&options, "- %s: `%s`\n", row[0], row[4])
		}
	}
	grid(&b, true, "llrl", table)
	b.WriteString("\nSome mutations need options that a default sweep does not draw:\n\n" + options.String())
	require.NoError(t, os.WriteFile(mutationTable, []byte(b.String()), 0o644))
}
