package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/result"
)

// This file keeps the table and the expectations of a report from contradicting each other.

// namesake is a metric that counts more messages than the column of the same name.
type namesake struct {
	column func(*result.Result) (result.Number, bool)
	// title replaces that of the column where the two differ, and surplus says what only the metric counts.
	title, surplus i18n.Msg
}

var namesakes = map[string]namesake{
	"lost":       {countHarm(result.HarmLost), "lost\notherwise", "this metric includes messages that expired, or that retention or compaction deleted"},
	"skipped":    {countHarm(result.HarmSkipped), "passed\nover", "this metric includes messages that are still unread, or were filtered out or dead-lettered"},
	"throughput": {keptThroughput, "kept\nthroughput", "this metric includes messages that were lost later"},
}

func countHarm(kind result.HarmKind) func(*result.Result) (result.Number, bool) {
	return (&harmColumn{Figure: impact.FigureOf(kind)}).count
}

// differsFromColumn reports whether a metric has another value than the column of its name, on some seed of a system.
func (y *system) differsFromColumn(metric string) bool {
	n, known := namesakes[metric]
	return known && slices.ContainsFunc(y.everySeed, func(r *result.Result) bool {
		figure, ok := n.column(r)
		return ok && figure != r.Metrics[metric]
	})
}

// nameBeside returns the title of a column. It is not the name of a metric that an expectation checks, and whose value is another.
func (t *table) nameBeside(title i18n.Msg) string {
	metric := string(title)
	if t.s.expects(metric) && slices.ContainsFunc(t.s.systems, func(y *system) bool { return y.differsFromColumn(metric) }) {
		title = namesakes[metric].title
	}
	return t.say(title)
}

// explainValue returns the actual value of a check, and what it includes if the table has another.
func (t *table) explainValue(c *check) string {
	metric := c.Check[:strings.IndexAny(c.Check+" ", " <>=!")]
	if c.owner != nil && c.owner.differsFromColumn(metric) {
		return t.say(brackets, c.actual, namesakes[metric].surplus.Text())
	}
	return c.actual
}

// remarkOnLostCheck says that a met `lost == 0` has not seen the messages that were skipped or erased.
func (t *table) remarkOnLostCheck(y *system) []string {
	shown := shownRun(y)
	if shown == nil || t.s.expects(impact.Metric) {
		return nil
	}

	i := slices.IndexFunc(shown.Expectations, func(e result.Expectation) bool {
		return e.Pass && slices.Contains([]string{"lost==0", "lost<=0", "lost<1"}, strings.Join(strings.Fields(e.Check), ""))
	})
	hasUnseen := func(r *result.Result) bool {
		return impact.Count(r, result.HarmSkipped)+impact.Count(r, result.HarmDiscarded) > 0
	}
	if i < 0 || !slices.ContainsFunc(y.everySeed, hasUnseen) {
		return nil
	}

	return []string{t.say("%s is met, but it counts neither skipped messages nor those lost after delivery. To fail on those too, expect %s",
		unbroken(shown.Expectations[i].Check), unbroken(impact.Metric+" == 0"))}
}
