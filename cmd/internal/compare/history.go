package compare

import (
	"context"
	"encoding/json"
	"io"
	"slices"
	"strings"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/result"
)

// This file measures every row of the work tree, changed or not, for github-action-benchmark. That action takes one direction for
// each file, so there are two.

const (
	failureHistory = "benchmark-action"          // for the tool customSmallerIsBetter
	rateHistory    = "capacity-benchmark-action" // for customBiggerIsBetter
)

// historyFloors are the least values that are written. The action alerts on the ratio of two values, which means nothing near zero.
// Only no loss at all stays 0: the action takes two zeros as equal, and alerts on any loss after one.
var historyFloors = map[string]result.Number{"lost": result.Int(1), "write_downtime": result.Int(5), "read_downtime": result.Int(5)}

// tracked is an entry of such a file. Its name begins with a path, since two environments often name their clusters alike.
type tracked struct {
	Name  string        `json:"name"`
	Unit  string        `json:"unit"`
	Value result.Number `json:"value"`
	Extra string        `json:"extra,omitempty"`
}

// writeHistory writes such a file. The action fails on an empty list, so one without figures has an entry that says so.
func writeHistory(w io.Writer, entries []tracked) error {
	if len(entries) == 0 {
		entries = []tracked{{Name: "clusters that could be measured", Unit: "clusters"}}
	}

	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(entries)
}

// track returns the entries of those histories that an output asks for.
func (m *rateMeter) track(ctx context.Context, clusters []*gatedCluster, runs *result.File) (map[string][]tracked, error) {
	history := map[string][]tracked{}
	for _, format := range []string{failureHistory, rateHistory} {
		if !slices.Contains(m.opt.Formats, format) {
			continue
		}

		history[format] = nil
		for _, c := range clusters {
			var entries []tracked
			var err error
			if format == rateHistory {
				entries, err = m.trackRates(ctx, c)
			} else {
				entries, err = m.trackFailures(ctx, c)
				entries = append(entries, trackRuns(c, m.now, runs)...)
			}
			if err != nil {
				return nil, err
			}
			history[format] = append(history[format], entries...)
		}
	}
	return history, nil
}

func (c *gatedCluster) nameEntry(situation, metric string) string {
	system := c.Model
	if c.Scenario != "" {
		system = c.Name
	}
	return c.source.Path + " " + system + " / " + situation + " / " + metric
}

func (c *gatedCluster) trackFigure(situation, metric string, mean result.Number) tracked {
	entry := tracked{Name: c.nameEntry(situation, metric), Unit: "s", Value: max(mean, historyFloors[metric]), Extra: "mean: " + mean.Fixed(1)}
	if metric == "lost" {
		entry.Unit = "messages"
		if mean == 0 {
			entry.Value = 0
		}
	}
	return entry
}

func (m *rateMeter) trackRates(ctx context.Context, c *gatedCluster) (entries []tracked, _ error) {
	s, _ := m.now.loadSteady(c.Cluster, c.Cluster)
	rates, _, err := m.measure(ctx, c.audit.Name, s)
	if err != nil {
		return nil, err
	}
	if rates[0] == nil {
		m.notes = append(m.notes, i18n.Textf("%s has no sustainable throughput to record", c.audit.Name))
		return nil, nil
	}

	for i, rate := range rates[0].States {
		entries = append(entries, tracked{Name: c.nameEntry(auditrecord.States[i], "sustainable_throughput"), Unit: "messages/s", Value: rate.Value,
			Extra: "limit: " + rate.Limit.En + "\n" + rates[0].Setup.En})
	}
	return entries, nil
}

func (m *rateMeter) trackFailures(ctx context.Context, c *gatedCluster) (entries []tracked, _ error) {
	r, err := m.runAudit(ctx, m.now, []*importer.Cluster{c.Cluster}, auditrecord.Tracked)
	if err != nil {
		return nil, err
	}

	for _, mean := range r.Clusters[0].Record.Means {
		entries = append(entries, c.trackFigure(mean.Failure, mean.Metric, mean.Value))
	}

	// The main failures alone would miss a loss that takes two faults, such as followers that fall behind before their leader fails.
	var losing []string
	for _, e := range r.Clusters[0].Events {
		if e.Lost {
			losing = append(losing, e.ID)
		}
	}
	if len(r.Clusters[0].Events) > 0 {
		entries = append(entries, tracked{Name: c.nameEntry("all", "failures_with_loss"), Unit: "failures",
			Value: result.Int(int64(len(losing))), Extra: strings.Join(losing, ", ")})
	}
	return entries, nil
}

// trackRuns returns the means of a scenario's own runs. An outage that never ends counts with the length of the run.
func trackRuns(c *gatedCluster, now *side, runs *result.File) (entries []tracked) {
	for _, sc := range now.scenarios {
		i := slices.IndexFunc(runs.Results, func(r *result.Result) bool { return r.Scenario == sc.Name && r.System == c.Name })
		if i < 0 || c.Scenario == "" || sc.File != c.At.File || runs.Results[i].Verdict == result.Invalid {
			continue
		}

		first := runs.Results[i]
		seeds := append(first.OtherRuns(), result.SeedRun{Metrics: first.Metrics})
		seeds = slices.DeleteFunc(seeds, func(r result.SeedRun) bool { return r.Verdict == result.Invalid })
		for _, metric := range auditrecord.FailureMetrics {
			var sum result.Number
			for _, r := range seeds {
				if r.Metrics[metric].IsNever() {
					sum += result.Seconds(int64(sc.Duration))
				} else {
					sum += r.Metrics[metric]
				}
			}
			entries = append(entries, c.trackFigure("run:"+sc.Name, metric, sum/result.Number(len(seeds))))
		}
	}
	return entries
}
