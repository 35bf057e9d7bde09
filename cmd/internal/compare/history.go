package compare

import (
	"context"
	"encoding/json"
	"io"
	"slices"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/report"
	"github.com/mqsim/mqsim/result"
)

// This file measures every row of the work tree, changed or not, for github-action-benchmark. That action takes one direction for
// each file, so there are two.

const (
	failureHistory = "benchmark-action"          // for the tool customSmallerIsBetter
	rateHistory    = "capacity-benchmark-action" // for customBiggerIsBetter
)

// writeHistory writes such a file. The action fails on an empty list, so one without figures has an entry that says so.
func writeHistory(w io.Writer, entries []report.Series) error {
	if len(entries) == 0 {
		entries = []report.Series{{Name: "clusters that could be measured", Unit: "clusters"}}
	}

	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(entries)
}

// track returns the entries of those histories that an output asks for.
func (m *rateMeter) track(ctx context.Context, clusters []*gatedCluster, runs *result.File) (map[string][]report.Series, error) {
	history := map[string][]report.Series{}
	for _, format := range []string{failureHistory, rateHistory} {
		if !slices.Contains(m.opt.Formats, format) {
			continue
		}

		history[format] = nil
		for _, c := range clusters {
			var entries []report.Series
			var err error
			if format == rateHistory {
				entries, err = m.trackRates(ctx, c)
			} else {
				entries, err = m.trackResults(ctx, c, runs)
			}
			if err != nil {
				return nil, err
			}
			history[format] = append(history[format], entries...)
		}
	}
	return history, nil
}

// nameSubject begins the names of some series with a path, since two environments often name their clusters alike.
func (c *gatedCluster) nameSubject(situation string) string {
	system := c.Model
	if c.Scenario != "" {
		system = c.Name
	}
	return c.source.Path + " " + system + " / " + situation
}

func (m *rateMeter) trackRates(ctx context.Context, c *gatedCluster) (entries []report.Series, _ error) {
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
		name := c.nameSubject(auditrecord.States[i]) + " / sustainable_throughput"
		entries = append(entries, report.Series{Name: name, Unit: "messages/s", Value: rate.Value, Extra: "limit: " + rate.Limit.En + "\n" + rates[0].Setup.En})
	}
	return entries, nil
}

// trackResults returns the row that the table of results has for the worst seed of a cluster. A deployment has no scenario, so it
// gets that of one failure of its audit.
func (m *rateMeter) trackResults(ctx context.Context, c *gatedCluster, runs *result.File) ([]report.Series, error) {
	if c.Scenario != "" {
		return trackScenario(c, m.now, runs), nil
	}

	r, err := m.runAudit(ctx, m.now, []*importer.Cluster{c.Cluster}, auditrecord.Tracked)
	if err != nil {
		return nil, err
	}
	seeds := r.Clusters[0].Record.Runs
	if len(seeds) == 0 {
		m.notes = append(m.notes, i18n.Textf("%s has no valid run to record", c.audit.Name))
		return nil, nil
	}
	return report.ListSeries(c.nameSubject(auditrecord.TrackedFailure), seeds), nil
}

// trackScenario returns a row for the scenario of a cluster, or for each of its cases.
func trackScenario(c *gatedCluster, now *side, runs *result.File) (entries []report.Series) {
	for _, sc := range now.scenarios {
		i := slices.IndexFunc(runs.Results, func(r *result.Result) bool { return r.Scenario == sc.Name && r.System == c.Name })
		if i < 0 || sc.File != c.At.File || runs.Results[i].Verdict == result.Invalid {
			continue
		}

		seeds := runs.Results[i].WithOtherSeeds()
		entries = append(entries, report.ListSeries(c.nameSubject("run:"+sc.Name), seeds)...)
	}
	return entries
}
