package cli

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/testutil/repo"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file checks the comparison beyond its default seeds and settings.

var (
	firstFreshSeed = flag.Int("first", 0, "the first seed on which the comparison's conclusions on loss are checked; 0 skips that")
	freshSeeds     = flag.Int("seeds", 20, "how many seeds that takes")
)

var failureCases = []string{"crash", "dead", "isolated", "rolling", "destroyed", "blackout"}

// shownFailures are those of the manual and the page.
var shownFailures = append(slices.Clone(failureCases), "split")

// worseFile has the outcomes that the default seeds miss, by SCENARIO/SYSTEM. Finding them takes minutes.
const worseFile = "testdata/comparison-worse.json"

func readWorse(t *testing.T) (worse map[string][]i18n.Text) {
	require.NoError(t, json.Unmarshal([]byte(read(worseFile)), &worse))
	return worse
}

// composeComparison returns the matrix as the manual and the web UI have it, with those outcomes in the details of its cells.
func composeComparison(t *testing.T, lang string) *report.Matrix {
	worse := readWorse(t)
	runComparison(t)
	m := report.Matrices(comparisonRun.file, lang)[0]
	for _, row := range m.Rows {
		for k, c := range row.Cells {
			for _, text := range worse[m.Columns[k].Scenario+"/"+row.System] {
				c.Causes = slices.Insert(c.Causes, 0, text.In(lang))
			}
		}
	}
	return m
}

func TestWorseOutcomesOfFurtherSeeds(t *testing.T) {
	testflag.Campaign(t)
	// Of the first 200 seeds, only 157 makes rocketmq-sync-2m2s skip messages in `dead`.
	// The scenario allows only the problems of its own seeds, and this test looks for others.
	const anyProblem = "allowProblems.all=[lost, skipped, discarded, waiting, stuck, exited, writes-unrecovered, reads-unrecovered]"
	args := []string{"run", "--seeds", "1..30,157", "--advice", "off", "--set", anyProblem}
	for _, name := range shownFailures {
		args = append(args, "comparison."+name)
	}
	var further oneRun
	further.print(t, args...)

	runComparison(t)
	worse := map[string][]i18n.Text{}
	for _, show := range []result.Show{result.ShowDowntime, result.ShowLoss} {
		published := indexEntries(comparisonRun.file, "en", show)
		chinese := indexEntries(further.file, "zh", show)
		for cell, e := range indexEntries(further.file, "en", show) {
			if isWorse(e, published[cell]) {
				worse[cell] = append(worse[cell], wordWorse(e, chinese[cell]))
			}
		}
	}

	require.Contains(t, fmt.Sprint(worse["comparison.dead/rocketmq-sync-2m2s"]), "skipped", "docs/comparison.md tells of this race")
	text, err := json.MarshalIndent(worse, "", " ")
	require.NoError(t, err)
	requireCurrent(t, worseFile, string(text)+"\n")
}

// indexEntries returns the entries of one table by SCENARIO/SYSTEM. That of the losses has all failures, also those that show availability.
func indexEntries(f *result.File, lang string, show result.Show) map[string]report.MatrixEntry {
	own := *f
	own.Scenarios = slices.Clone(f.Scenarios)
	for i, s := range f.Scenarios {
		if show == result.ShowLoss && s.Case.Show == result.ShowDowntime {
			own.Scenarios[i].Case = new(*s.Case)
			own.Scenarios[i].Case.Show = show
		}
	}

	s, entries := overview{report.Matrices(&own, lang)[0], lang}, map[string]report.MatrixEntry{}
	table := s.findTable(show)
	for i, row := range s.Rows {
		for j, k := range table.Columns {
			entries[s.Columns[k].Scenario+"/"+row.System] = table.Entries[i][j]
		}
	}
	return entries
}

// isWorse reports whether more seeds change what an entry tells: a loss at all, a run that does not recover, or half as many late messages again.
func isWorse(e, published report.MatrixEntry) bool {
	switch e.Tone {
	case "":
		return false
	case "lost":
		return published.Value == 0
	case "stuck":
		return published.Tone != "stuck"
	}

	all := result.Int(100)
	return all-e.Value > (all-published.Value)/2*3
}

func wordWorse(en, zh report.MatrixEntry) i18n.Text {
	switch en.Tone {
	case "lost":
		en.Text, zh.Text = en.Text+" lost or skipped", "丢失或漏消费 "+zh.Text+" 条"
	case "short", "long":
		en.Text, zh.Text = en.Text+" available", "可用率 "+zh.Text
	}
	return i18n.Text{
		En: fmt.Sprintf("a further seed is worse: %s (--seed %d)", en.Text, en.Seed),
		Zh: fmt.Sprintf("另有种子的结果更糟：%s（--seed %d）", zh.Text, zh.Seed),
	}
}

// The seconds depend on the partitions and on the clients' timeouts. What a setup can lose must not.
func TestConclusionsOnLossHoldInVariations(t *testing.T) {
	if *firstFreshSeed == 0 {
		t.Skip("it needs -first, which .ci/nightly passes")
	}

	original := read(repo.Path("scenarios/comparison.yaml"))
	require.Contains(t, original, "partitions: 3")
	single := filepath.Join(t.TempDir(), "single.yaml")
	require.NoError(t, os.WriteFile(single, []byte(strings.ReplaceAll(original, "partitions: 3", "partitions: 1")), 0o600))

	short := []string{"comparison", "--set", "rabbitmq-classic.broker.heartbeat=10"} // the other rows inherit these
	for _, client := range []string{"producer", "consumer"} {
		short = append(short, "--set", "kafka-acks-1."+client+".request.timeout.ms=10000",
			"--set", "rocketmq-async."+client+".pollNameServerInterval=10000", "--set", "rocketmq-dledger."+client+".pollNameServerInterval=10000")
	}

	seeds := fmt.Sprintf("%d..%d", *firstFreshSeed, *firstFreshSeed+*freshSeeds-1)
	for variation, args := range map[string][]string{"one partition": {single}, "short timeouts": short} {
		for _, name := range failureCases {
			t.Run(variation+"/"+name, func(t *testing.T) {
				var e oneRun
				var out strings.Builder
				to := streams{out: &out, err: &out, env: func(string) string { return "" }}
				run(&e, append([]string{"run", "--case", name, "--seeds", seeds, "--advice", "off"}, args...), to) // bounds on downtime may fail
				require.NotNil(t, e.file, out.String())
				assertConclusionsOnLoss(t, e.file)
			})
		}
	}
}

// assertConclusionsOnLoss requires "loses nothing" of every seed, and "can lose" of one.
func assertConclusionsOnLoss(t *testing.T, f *result.File) {
	loses, safe := map[string]bool{}, 0
	for _, r := range f.Results {
		assert.NotEqual(t, result.Invalid, r.Verdict, "%s, seed %d", r.System, r.Seed)
		for _, e := range r.Expectations {
			switch {
			case e.Check == "lost == 0", e.Check == "skipped == 0":
				safe++
				assert.True(t, e.Pass, "%s, seed %d: %s, was %s", r.System, r.Seed, e.Check, e.Actual)
			case strings.HasPrefix(e.Check, "lost "): // a race has only an upper bound
				loses[r.System] = loses[r.System] || r.Metrics["lost"] > 0
			}
		}
	}

	assert.Positive(t, safe)
	for system, lost := range loses {
		assert.True(t, lost, "%s loses nothing", system)
	}
}
