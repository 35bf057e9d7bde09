package cli

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/result"
)

// isolatedLeader loses what its leader acknowledges until the partition heals. The seed decides when that begins, and so how much it is.
const isolatedLeader = `name: isolated
duration: 30s
workload: {producerRate: 5}
systems:
  kafka: {version: "4.4", brokers: 3, topic: {replication.factor: 3}, producer: {acks: 1}}
faults: [{at: 2s..15s, action: partition, selector: primary, duration: 25s}]
`

// measureLosses writes that scenario into a new working directory. It returns what each of its first seeds loses, and the seed that loses most.
func measureLosses(t *testing.T, keys string) (lost map[uint64]int64, worst uint64) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("isolated.yaml", []byte(isolatedLeader+keys), 0o600))
	runIsolated(t, "--seeds", "1..4", "--advice=off", "-o", "seeds.json")

	runs := readResults(t, "seeds.json").Results
	lost = map[uint64]int64{}
	for _, r := range runs {
		lost[r.Seed] = r.Metrics["lost"].Whole()
	}
	worst = slices.MaxFunc(runs, func(a, b *result.Result) int { return a.Metrics["lost"].Cmp(b.Metrics["lost"]) }).Seed
	require.Greater(t, lost[worst], lost[1], "the scenario's own seed must not be the worst")
	return lost, worst
}

// runIsolated returns the report of a run of that file, which may fail for its loss.
func runIsolated(t *testing.T, flags ...string) string {
	t.Helper()
	var out, errs strings.Builder
	code := run(realEngine{}, append([]string{"run", "isolated.yaml"}, flags...), streams{out: &out, err: &errs, env: func(string) string { return "" }})
	require.Contains(t, []int{codeOK, codeFail}, code, errs.String())
	return out.String()
}

// requireShownLoss checks that the answer and the table have a loss, and that the lines of the explanation add up to it.
func requireShownLoss(t *testing.T, printed string, lost int64) {
	t.Helper()
	require.Contains(t, printed, fmt.Sprintf("\n%d messages were lost", lost))
	require.Regexp(t, fmt.Sprintf(`\nkafka +\S+%% +\S+%% +\S+ s +\S+ s +%d `, lost), printed)

	var explained int64
	for _, line := range regexp.MustCompile(` s  (\d+) messages? w\w+ lost`).FindAllStringSubmatch(printed, -1) {
		var n int64
		_, err := fmt.Sscan(line[1], &n)
		require.NoError(t, err)
		explained += n
	}
	require.Equal(t, lost, explained, printed)
}

func TestRunShowsTheWorstSeedUnlessOneIsNamed(t *testing.T) {
	lost, worst := measureLosses(t, "")

	for _, flags := range []string{"--other-seeds 3", "--seeds 1..4"} {
		printed := runIsolated(t, strings.Fields("--advice=off "+flags)...)
		requireShownLoss(t, printed, lost[worst])
		require.Contains(t, printed, fmt.Sprintf("kafka (seed %d):", worst), flags)
	}

	for _, flags := range []string{"--seed 1", "--picture", "--trace trace.txt", "--history history.jsonl", "--data-dir data"} {
		printed := runIsolated(t, strings.Fields("--advice=off --other-seeds 3 "+flags)...)
		requireShownLoss(t, printed, lost[1])
		require.Contains(t, printed, "; seed 1;", flags)
	}
	requireShownLoss(t, runIsolated(t, "--advice=off", "--other-seeds", "3", "--seed", "3"), lost[3])
}

// The command of a run that passes gives the whole report again. That of a failure names its seed, and shows the same run.
func TestReproduceShowsTheWorstSeedAgain(t *testing.T) {
	reproduce := func(printed string) string {
		_, flags, found := strings.Cut(printed, "\nReproduce: mqsim run isolated.yaml")
		require.True(t, found, printed)
		return runIsolated(t, strings.Fields(flags)...)
	}

	measureLosses(t, "allowProblems: {kafka: [lost]}\n")
	passed := runIsolated(t)
	require.Contains(t, passed, "worst of 10 seeds;")
	require.Equal(t, passed, reproduce(passed))

	measureLosses(t, "")
	failed := runIsolated(t)
	tableAndStrips := regexp.MustCompile(`(?s)\n\n\d+ messages were lost.*\nlag [^\n]*\n`)
	require.Regexp(t, tableAndStrips, failed)
	require.Contains(t, reproduce(failed), tableAndStrips.FindString(failed))
}
