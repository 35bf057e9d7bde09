package gate

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

func lossInCase(name string, was, is int64, class Class) Figure {
	return Figure{Situation: runPrefix + name, Label: i18n.Raw(name), Metric: "lost", Base: new(result.Int(was)), New: new(result.Int(is)), Class: class}
}

func TestASystemHasItsWorstCaseOnEachSide(t *testing.T) {
	for want, figures := range map[string][]Figure{
		"❌ 90 (was&nbsp;40)": {lossInCase("a", 40, 40, figureUnchanged), lossInCase("b", 0, 90, Regression)},
		"✅ 10 (was&nbsp;40)": {lossInCase("a", 40, 0, Improvement), lossInCase("b", 10, 10, figureUnchanged)},
		"40":                 {lossInCase("a", 40, 40, figureUnchanged), lossInCase("b", 0, 5, Regression)},
	} {
		c := &Comparison{Verdict: "ok", Benchmarks: []Benchmark{{Scenario: "shop", System: "kafka", Figures: figures}}}
		assert.Contains(t, c.Markdown("en", false, CommentLimit), "\n| kafka | "+want+" |\n")
	}
}

func TestTheLowestAvailabilityIsTheWorstCase(t *testing.T) {
	figures := []Figure{lossInCase("a", 90, 90, figureUnchanged), lossInCase("b", 100, 60, Regression)}
	for i := range figures {
		figures[i].Metric = "write_availability"
	}
	c := &Comparison{Verdict: "ok", Benchmarks: []Benchmark{{Scenario: "shop", System: "kafka", Figures: figures}}}
	assert.Contains(t, c.Markdown("en", false, CommentLimit), "\n| kafka | ❌ 60% (was&nbsp;90%) |\n")
}

// tabulateDowntime returns the comment on a scenario whose seeds have some write downtimes, in runs of 100 s.
func tabulateDowntime(was, is []int64) string {
	fileOf := func(downtimes []int64) *result.File {
		f := &result.File{}
		for i, seconds := range downtimes {
			metrics := result.Metrics{"write_downtime": result.Int(seconds), "write_outage": result.Int(seconds), "write_availability": result.Int(100 - seconds)}
			f.Results = append(f.Results, &result.Result{Scenario: "shop", System: "kafka", Seed: uint64(i + 1), Verdict: result.Pass, Metrics: metrics})
		}
		return f
	}

	c := Compare(fileOf(was), fileOf(is), Budgets(result.Int(5), nil), true)
	cluster := &auditedCluster{Name: "kafka", Record: &auditrecord.Record{Scenario: "shop"}}
	c.clusters = []*clusterPair{{Comparison: c, name: Run{Scenario: "shop", System: "kafka"}, now: cluster, throughput: &auditrecord.Throughput{}}}
	c.tabulate()
	return c.Markdown("en", false, CommentLimit)
}

func TestAScenarioHasTheResultsOfItsWorstSeed(t *testing.T) {
	comment := tabulateDowntime([]int64{10, 12, 10, 10}, []int64{40, 40, 46, 40})
	assert.Contains(t, comment, "| system | write availability | write downtime | lost | failed sends |")
	assert.Contains(t, comment, "| kafka | ❌ 54% (was&nbsp;88%) | ❌ 46 s (was&nbsp;12&nbsp;s) | 0 | 0 |")
	assert.Contains(t, comment, "the worst of up to 4 seeds")
}

func TestARegressionThatTheWorstSeedHidesIsListedBelowTheTable(t *testing.T) {
	comment := tabulateDowntime([]int64{10, 10, 10, 10, 10, 10, 10, 10, 10, 50}, []int64{45, 45, 45, 45, 45, 45, 45, 45, 45, 45})
	assert.Contains(t, comment, "| kafka | 55% | 45 s | 0 | 0 |")
	assert.Regexp(t, `(?s)Other figures that have moved.*\| ❌ \| shop \| kafka \| write downtime \|`, comment)
}

func TestARateGetsNoTickWithOfflinePartitionsOrBesideANewProblem(t *testing.T) {
	render := func(offline int, problems ...Problem) string {
		c := &Comparison{Verdict: "ok", Audited: problems}
		was := &auditrecord.Rates{States: [2]auditrecord.Rate{{Value: result.Int(100)}, {Value: result.Int(100)}}}
		is := &auditrecord.Rates{States: [2]auditrecord.Rate{{Value: result.Int(300)}, {Value: result.Int(200), Offline: offline}}}
		cluster := &auditedCluster{Name: "shop", Record: &auditrecord.Record{}}
		c.clusters = []*clusterPair{{Comparison: c, name: Run{Scenario: "shop", System: "kafka"}, base: cluster, now: cluster,
			throughput: &auditrecord.Throughput{Base: was, New: is}}}
		c.tabulate()
		return c.Markdown("en", false, CommentLimit)
	}

	assert.Contains(t, render(0), "| ✅ 300/s (was&nbsp;100/s) | ✅ 200/s (was&nbsp;100/s) |")
	assert.Contains(t, render(4), "| ✅ 300/s (was&nbsp;100/s) | 200/s (was&nbsp;100/s)<br>4 partitions or queues offline |")
	assert.Contains(t, render(0, Problem{Scenario: "shop", System: "kafka", Class: Regression}), "| 300/s (was&nbsp;100/s) | 200/s (was&nbsp;100/s) |")
}

func TestAChangeThatIsNotSimulatedStandsAmongTheChangedLines(t *testing.T) {
	edits := []auditrecord.Edit{{Name: "max.connections", New: "5", At: "server.properties:7"}}
	c := &Comparison{Verdict: "ok"}
	cluster := &auditedCluster{Name: "shop", Source: auditrecord.Source{Unsimulated: edits}}
	c.clusters = []*clusterPair{{Comparison: c, name: Run{Scenario: "shop", System: "kafka"}, now: cluster}}
	c.clusters[0].declineEdits(false)

	comment := c.Markdown("en", false, CommentLimit)
	assert.True(t, strings.HasPrefix(comment, "### ✅ mqsim compare: OK, but 1 item is not judged\n"), comment)
	assert.Contains(t, comment, "| `server.properties:7` | `max.connections` | (not set) | 5<br>⚠️ not simulated, or overridden |")
	assert.Equal(t, 1, strings.Count(comment, "max.connections"), comment)
}

func TestALongReportKeepsItsVerdictAndStaysWithinTheLimit(t *testing.T) {
	c := &Comparison{Verdict: "regression"}
	for i := range 60 {
		b := Benchmark{Scenario: fmt.Sprint("shop-", i), System: "kafka"}
		for k := range 100 {
			b.Figures = append(b.Figures, lossInCase(fmt.Sprint("a-case-with-a-long-name-", k), 0, 7, Regression))
		}
		c.Benchmarks = append(c.Benchmarks, b)
		c.Audited = append(c.Audited, Problem{Scenario: b.Scenario, System: b.System, Class: Regression, Why: i18n.Raw("messages are lost")})
	}

	whole := c.Markdown("en", false, SummaryLimit)
	require.Greater(t, len(whole), CommentLimit)
	assert.NotContains(t, whole, "not fit")

	comment := c.Markdown("en", false, CommentLimit)
	assert.LessOrEqual(t, len(comment), CommentLimit)
	assert.Greater(t, len(comment), CommentLimit/3)
	assert.Regexp(t, `(?s)\A### ❌ mqsim compare: REGRESSION\n\n60 new problems.*shop-0: kafka.*\d+ more do not fit here`, comment)

	c.Audited[0].Why = i18n.Raw(strings.Repeat("x", 2*CommentLimit))
	assert.LessOrEqual(t, len(c.Markdown("en", false, CommentLimit)), CommentLimit, "a single line exceeds the limit")
}
