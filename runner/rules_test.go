package runner

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/mqsim/mqsim/internal/base/sliceutil"
	"github.com/mqsim/mqsim/internal/explain/sample"
	"github.com/mqsim/mqsim/internal/testutil/claims"
	"github.com/mqsim/mqsim/internal/testutil/testflag"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/scenarios"
)

// TestEveryRuleIsProduced requires testdata/rules.txt to name a run for each rule, and each run to produce its rules.
func TestEveryRuleIsProduced(t *testing.T) {
	index, err := os.ReadFile("testdata/rules.txt")
	require.NoError(t, err)
	listed := map[*blocker.Rule]bool{}
	for _, id := range []string{"client.never-returned", "kafka.not-at-leader", "rabbitmq.no-connection", "rabbitmq.not-publishing"} {
		listed[blocker.Lookup(id)] = true // it needs external clients; mqsimtest or serve produces it
	}
	claimed := readClaimedRules(t)
	for line := range strings.Lines(string(index)) {
		fields := strings.Fields(line)
		if len(fields) == 0 || fields[0] == "#" {
			continue
		}
		require.Greater(t, len(fields), 2, line)
		file, system, ids := fields[0], fields[1], fields[2:]
		assert.FileExists(t, "../"+file)
		for _, id := range ids {
			assert.NotNil(t, blocker.Lookup(id), "there is no rule %s", id)
			listed[blocker.Lookup(id)] = true
		}
		t.Run(ids[0], func(t *testing.T) {
			if sliceutil.ContainsAll(claimed, ids) {
				testflag.Campaign(t)
			}
			if strings.HasSuffix(system, "*") { // it may take many seeds
				testflag.Long(t)
			}
			testflag.OneIn(t, 16)
			t.Parallel()
			require.Subset(t, collectRules(t, "../"+file, system, ids), ids, file)
		})
	}
	for _, rule := range blocker.Rules() {
		assert.True(t, listed[rule], "name a scenario that produces %s in testdata/rules.txt, or delete the rule", rule.ID)
	}
}

// readClaimedRules returns the rules that a case of report.TestExplanations requires. That test simulates a case for each.
func readClaimedRules(t *testing.T) (ids []string) {
	files, err := filepath.Glob("../report/testdata/cases/*.yaml")
	require.NoError(t, err)

	for _, file := range files {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		var c struct {
			Must []claims.Claim `yaml:"x-must"`
		}
		require.NoError(t, yaml.Unmarshal(data, &c), file)
		for _, claim := range c.Must {
			ids = append(ids, claim["rule"]...)
		}
	}
	return ids
}

// collectRules returns the rules that a system of a scenario produces. A star, as in kafka*, says that the wanted ones need a
// race: they are then collected over seeds.
func collectRules(t *testing.T, file, system string, wanted []string) (ids []string) {
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	sc, problems := scenarios.Load(file, data)
	require.Empty(t, problems)
	system, hasRace := strings.CutSuffix(system, "*")
	require.NotNil(t, sc.System(system))
	if !hasRace {
		return producedBy(t, sc, system, sc.Seed)
	}

	claims.Search(sc.Seed, testflag.Size(1, 10), func(seed uint64) (raced, held bool) {
		ids = append(ids, producedBy(t, sc, system, seed)...)
		return true, !slices.ContainsFunc(wanted, func(id string) bool { return !slices.Contains(ids, id) })
	})
	slices.Sort(ids)
	return slices.Compact(ids)
}

// producedBy returns the rules that a run samples or reports, and checks that their messages got the right arguments.
func producedBy(t *testing.T, sc *scenarios.Scenario, system string, seed uint64) (ids []string) {
	x, err := execute(sc, sc.System(system), seed, "", nil)
	require.NoError(t, err)
	d, err := x.judge()
	require.NoError(t, err)
	add := func(reasons ...result.Reason) {
		for _, r := range reasons {
			require.NotContains(t, r.Text.En+r.Text.Zh, "%!", r.Rule)
			ids = append(append(ids, r.Rule), strings.Fields(r.Because)...)
		}
	}
	for _, log := range []sample.Log{x.sampler.Log, x.sampler.Concurrent, x.sampler.Failures} {
		for _, spans := range log {
			for _, s := range spans {
				add(s.Reason())
			}
		}
	}
	for _, in := range d.res.Incidents {
		add(in.Reasons...)
		for _, p := range in.ByPartition {
			add(p.Reasons...)
		}
	}
	for _, h := range d.res.Harms {
		add(h.Reasons...)
	}
	for _, o := range d.res.Outages {
		add(o.Reasons...)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

func TestRulesAreShortAndExplained(t *testing.T) {
	const maxWords = 28
	id, verb := regexp.MustCompile(`^[a-z]+\.[a-z]+(-[a-z]+)*$`), regexp.MustCompile(`%[!\[a-z]`)
	for _, rule := range blocker.Rules() {
		assert.Regexp(t, id, rule.ID)
		assert.LessOrEqual(t, len(strings.Fields(string(rule.Msg))), maxWords, rule.ID)
		for _, lang := range []string{"en", "zh"} {
			assert.NotRegexp(t, verb, rule.Explain(lang))
			assert.Contains(t, rule.Explain(lang), rule.Source)
		}
	}
}

func TestListOfRules(t *testing.T) {
	const path = "../docs/reference/causes.md"
	var b strings.Builder
	b.WriteString(strings.ReplaceAll(`# Causes

A report gives a cause for each loss and each period of downtime. This page lists every cause that mqsim can find, with its ID.
A run fills in the words in capitals, such as BROKER. CAUSE is the text of another cause, which led to this one.

'mqsim explain ID' shows a cause with its source, also in Chinese with '--lang zh'. In [JSON](json.md#causes), the ID is in the key 'rule'.
This page is generated by 'go test ./runner -run ListOfRules -update'.
`, "'", "`"))
	section := ""
	for _, rule := range blocker.Rules() {
		if table, _, _ := strings.Cut(rule.ID, "."); table != section {
			section = table
			fmt.Fprintf(&b, "\n## %s\n\n| ID | cause |\n|:---|:---|\n", table)
		}
		fmt.Fprintf(&b, "| `%s` | %s |\n", rule.ID, rule.Describe().En)
	}
	if testflag.Update() {
		require.NoError(t, os.WriteFile(path, []byte(b.String()), 0o644))
	}
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, b.String(), string(page))
}
