package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// This file makes small results by hand, each with only what one rule of the report is about.

// draw is what one seed gives: seconds of downtime, and lost messages.
type draw struct{ writes, reads, lost int64 }

func (d draw) result(seed uint64) *result.Result {
	r := &result.Result{
		Scenario: "s", System: "rocketmq", Model: "rocketmq", Seed: seed, Verdict: result.Pass, Ledger: &result.Ledger{},
		Window: [2]result.Number{0, result.Int(90)}, Config: result.Config{Set: map[string]string{"version": "5.3.3"}},
		Metrics: result.Metrics{"attempted": result.Int(9000), "lost": result.Int(d.lost)},
	}

	var incidents []result.Incident
	for i, length := range []int64{d.writes, d.reads} {
		if length > 0 {
			incidents = append(incidents, outage(sides[i], 0, length, "the master is down", "a", "b"))
		}
	}
	setIncidents(r, incidents...)
	if d.lost > 0 {
		r.Harms = []result.Harm{{Kind: result.HarmLost, Count: d.lost, Reasons: []result.Reason{{Text: result.Text{En: "the slave lacked them"}}}}}
	}
	return r
}

// outage is downtime of some of the partitions a and b, with one cause.
func outage(side result.Side, from, length int64, rule string, partitions ...string) result.Incident {
	in := result.Incident{
		Side: side, Kind: result.Down, From: result.Int(from), To: result.Int(from + length), Messages: 10 * length, Partitions: partitions, PartitionsOf: 2,
	}
	in.Reasons = []result.Reason{{Rule: rule, Blocker: "server-down", From: in.From, To: in.To, Text: result.Text{En: rule}}}
	return in
}

func slow(in result.Incident) result.Incident {
	in.Kind, in.LongestWait = result.Degraded, result.Int(3)
	return in
}

// setIncidents gives a run some incidents, and the outages and metrics that follow from them. The shares of the load are not known.
func setIncidents(r *result.Result, incidents ...result.Incident) {
	r.Incidents, r.Outages = incidents, nil
	for _, side := range sides {
		var periods impact.Periods
		for _, in := range incidents {
			if in.Side == side && in.Kind == result.Down {
				periods = append(periods, [2]result.Number{in.From, in.To})
			}
		}

		var longest result.Number
		for _, p := range periods.Join(0) {
			isOpen := slices.ContainsFunc(incidents, func(in result.Incident) bool { return in.Side == side && in.Open && in.To == p[1] })
			r.Outages = append(r.Outages, result.Outage{Kind: string(side), From: p[0], To: p[1], Open: isOpen})
			longest = max(longest, p[1]-p[0])
		}
		r.Metrics[string(side)+"_downtime"] = periods.Total()
		r.Metrics[string(side)+"_outage"], r.Metrics[string(side)+"s_stopped"] = longest, longest
	}
}

// withSeeds returns the result of the first draw, with the others as seeds 2, 3 and so on. It shows its own seed, as with --seed.
func withSeeds(draws ...draw) *result.Result {
	r := draws[0].result(1)
	r.Spread = &result.SeedSpread{}
	for i, d := range draws[1:] {
		o := d.result(uint64(i + 2))
		run := result.SeedRun{Seed: o.Seed, Verdict: o.Verdict, Metrics: o.Metrics, Outages: o.Outages, Incidents: o.Incidents, Harms: o.Harms}
		r.Spread.Runs = append(r.Spread.Runs, run)
		if r.Missing() == 0 && d.lost > 0 && (r.Spread.Loss == nil || d.lost > r.Spread.Loss.Missing()) {
			r.Spread.Loss = o
		}
	}
	return r
}

// withWorstSeed is withSeeds for a command without --seed.
func withWorstSeed(worst uint64, draws ...draw) *result.Result {
	r := withSeeds(draws...)
	r.Spread.Worst, r.Spread.Loss = &worst, nil
	if worst != r.Seed {
		r.Spread.Others = []*result.Result{draws[worst-1].result(worst)}
	}
	return r
}

func screenOf(t *testing.T, results ...*result.Result) string {
	t.Helper()
	return oneLine(render(t, "table", &result.File{Results: results}, Options{}))
}

// tell returns the lines of the block of a run, each with its period.
func tell(r *result.Result) string {
	var parts []string
	for _, line := range summary.ComposeAlone(r).Lines {
		parts = append(parts, line.Figure.En, summary.WordSentence(line).En)
	}
	return oneLine([]byte(released(strings.Join(parts, " "))))
}
