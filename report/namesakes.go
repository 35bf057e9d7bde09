package report

import (
	"slices"
	"strings"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file keeps the table and the expectations of a report from contradicting each other.

// namesake is a metric that counts more messages than the column of the same name.
type namesake struct {
	column string // its key
	// title replaces that of the column where the two differ, and surplus says what only the metric counts.
	title, surplus i18n.Msg
}

var namesakes = map[string]namesake{
	"lost":       {"lost", "lost\notherwise", "this metric includes messages that expired, or that retention or compaction deleted"},
	"skipped":    {"skipped", "passed\nover", "this metric includes messages that are still unread, or were filtered out or dead-lettered"},
	"throughput": {summary.Throughput, "kept\nthroughput", "this metric includes messages that were lost later"},
}

// differsFromColumn reports whether a metric has another value than the column of its name, on some seed of a system.
func (y *system) differsFromColumn(metric string) bool {
	n, known := namesakes[metric]
	return known && slices.ContainsFunc(y.everySeed, func(r *result.Result) bool {
		figure, ok := columnOfTable(n.column)(r)
		return ok && figure != r.Metrics[metric]
	})
}

// renameBeside gives a column another title if an expectation checks a metric of its name, whose value is another.
func (t *table) renameBeside(c summary.Column) summary.Column {
	metric := string(c.Title)
	if t.s.expects(metric) && slices.ContainsFunc(t.s.systems, func(y *system) bool { return y.differsFromColumn(metric) }) {
		c.Title, c.Name = namesakes[metric].title, namesakes[metric].title
	}
	return c
}

// explainValue returns the actual value of a check, and what it includes if the table has another.
func (t *table) explainValue(c *check) string {
	metric := c.Check[:strings.IndexAny(c.Check+" ", " <>=!")]
	if c.owner != nil && c.owner.differsFromColumn(metric) {
		return t.say(brackets, c.actual, namesakes[metric].surplus.Text())
	}
	return c.actual
}
