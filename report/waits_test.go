package report

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

// outage is downtime of some of the partitions a and b, with one cause.
func outage(side result.Side, from, length int64, rule string, partitions ...string) result.Incident {
	in := result.Incident{
		Side: side, Kind: result.Down, From: result.Int(from), To: result.Int(from + length), Messages: 10 * length, Partitions: partitions, PartitionsOf: 2,
	}
	in.Reasons = []result.Reason{{Rule: rule, From: in.From, To: in.To, Text: result.Text{En: rule}}}
	return in
}

func slow(in result.Incident) result.Incident {
	in.Kind, in.LongestWait = result.Degraded, result.Int(3)
	return in
}

func TestABlockTellsTheWaitsInOrderOfTime(t *testing.T) {
	writes := func(from, length int64, rule string) result.Incident {
		return outage(result.WriteSide, from, length, rule, "a", "b")
	}
	reads := func(from, length int64, rule string) result.Incident {
		return outage(result.ReadSide, from, length, rule, "a", "b")
	}
	catchingUp := slow(reads(30, 20, "catching up"))
	catchingUp.Reasons[0].Blocker = "catching-up"
	open, ofOne := writes(10, 80, "no majority"), writes(0, 30, "stuck")
	open.Open, ofOne.Clients, ofOne.ClientsOf = true, []string{"producer-0"}, 2

	for want, incidents := range map[string][]result.Incident{
		"0–30 s No writes: election. 30–42 s No reads: stale route.": {
			reads(30, 12, "stale route"), writes(0, 30, "election"),
		},
		"0–9 s No writes: election. 9–49 s No reads: stale route.": {
			reads(9, 40, "stale route"), writes(0, 9, "election"),
		},
		"0–31 s Election.": {writes(0, 30, "election"), reads(0, 31, "election")},
		"0–30 s No writes: election. 30–50 s Slow reads: catching up.": {writes(0, 30, "election"), catchingUp},
		"0–30 s No writes (on 1 of 2 queues): election.":               {outage(result.WriteSide, 0, 30, "election", "a")},
		"0–30 s No writes (for 1 of 2 producers): stuck.":              {ofOne},
		"from 10 s No majority.":                                       {open},
		"0–35 s Slow writes: packet loss.":                             {slow(writes(0, 35, "packet loss"))},
		"0–61 s Slow writes: no slave. 61–67 s No writes: busy.": {
			slow(writes(0, 61, "no slave")), writes(61, 6, "busy"),
		},
		"0–7 s Restart; 2 more times, for 17 s in all.": {
			writes(0, 7, "restart"), writes(20, 9, "restart"), writes(40, 8, "restart"),
		},
		"0–10 s A. 10–20 s B. 20–30 s C. 30–40 s D. 2 more waits took 16 s in all; see --timeline.": {
			writes(0, 10, "a"), writes(10, 10, "b"), writes(20, 10, "c"), writes(30, 10, "d"), writes(40, 8, "e"), writes(48, 8, "f"),
		},
	} {
		r := draw{}.result(1)
		r.Incidents = incidents
		require.Regexp(t, `rocketmq: no message was lost; [a-z; ]+ `+regexp.QuoteMeta(want)+" Details", screenOf(t, r))
	}
}

func TestAWaitThatNothingGotThroughConcernsAllClients(t *testing.T) {
	r := draw{}.result(1)
	r.Incidents = []result.Incident{outage(result.WriteSide, 10, 20, "election", "a")}
	busy := slices.Repeat([]int64{5}, 90)
	r.Series = &result.Series{Step: second, Due: busy, Acked: slices.Clone(busy), Delivered: busy}
	r.Incidents = append(r.Incidents, outage(result.ReadSide, 40, 20, "rebalance", "a", "b"))
	require.Contains(t, screenOf(t, r), "No writes (on 1 of 2 queues): election")

	clear(r.Series.Acked[10:30])
	require.Contains(t, screenOf(t, r), "No writes: election", "the other queue only had no message waiting")

	r.Series.Delivered, r.Metrics["read_downtime"] = r.Series.Acked, result.Int(20)
	require.Contains(t, screenOf(t, r), "No service: election", "the table says that reads stopped too")
}

func TestAWaitDoesNotRepeatItsFault(t *testing.T) {
	r := draw{}.result(1)
	r.Incidents = []result.Incident{outage(result.WriteSide, 0, 10, "a", "a", "b"), outage(result.WriteSide, 10, 10, "b", "a", "b")}
	for i := range r.Incidents {
		r.Incidents[i].Reasons[0].Origin = result.Text{En: "a fault"}
	}
	require.Contains(t, screenOf(t, r), "0–10 s A. 10–20 s B. Details")
}

func TestABlockTellsTheChosenSeed(t *testing.T) {
	for want, own := range map[string]int64{
		`writes were down for 29 s.{1,30}0–29 s`:                                               29,
		`writes were down for 9.0 s.{1,30}0–9 s.{1,40}--seed 3.{1,3}Writes were down for 30 s`: 9,
		`there was no downtime.{1,30}--seed 3.{1,3}0–30 s, no writes: the master is down`:      0,
	} {
		f := &result.File{Results: []*result.Result{withSeeds(draw{writes: own}, draw{writes: 12}, draw{writes: 30})}}
		for _, format := range []string{"table", "markdown"} {
			require.Regexp(t, want, oneLine(render(t, format, f, Options{})), format)
		}
	}
}

func TestTheHeadingHasTheFiguresOfTheTable(t *testing.T) {
	hit := func(from, length, share int64) result.Outage {
		return result.Outage{Kind: "write", From: result.Int(from), To: result.Int(from + length), Share: result.Int(share)}
	}
	open, lagging := outage(result.WriteSide, 10, 80, "no majority", "a"), outage(result.ReadSide, 0, 80, "busy", "a")
	open.Open, lagging.Kind = true, result.Lagging

	for want, c := range map[string]result.Result{
		"writes were down for 38 s in 2 outages":                   {Outages: []result.Outage{hit(0, 10, 100), hit(20, 28, 99)}},
		"writes were down for 78 s (1% of the load)":               {Outages: []result.Outage{hit(0, 78, 1)}},
		"writes were down for 40 s in 2 outages (40% of the load)": {Outages: []result.Outage{hit(0, 10, 100), hit(20, 30, 20)}},
		"writes were down for at least 80 s (50% of the load), and did not fully recover": {
			Outages: []result.Outage{hit(10, 80, 50)}, Incidents: []result.Incident{open},
		},
		"writes were down for 3.0 s; writes were degraded (34% available)": {
			Outages: []result.Outage{hit(61, 3, 100)}, Incidents: []result.Incident{slow(outage(result.WriteSide, 0, 61, "no slave", "a"))},
		},
		"reads lagged (peak lag 2,027)": {Incidents: []result.Incident{lagging}},
	} {
		r := draw{}.result(1)
		r.Outages, r.Incidents = c.Outages, c.Incidents
		r.Metrics["write_availability"], r.Metrics["peak_lag"] = result.Int(34), result.Int(2027)
		for _, o := range c.Outages {
			r.Metrics["write_downtime"] += o.To - o.From
		}
		require.Equal(t, "no message was lost; "+want, released(summary.Compose(summary.System{Chosen: r, Runs: []*result.Result{r, r}}).Heading.En))
	}
}

func TestAnOutageThatDoesNotEndOnAnotherSeedGetsOneLine(t *testing.T) {
	r := withSeeds(draw{writes: 20}, draw{})
	open := outage(result.WriteSide, 80, 10, "", "a", "b")
	open.Open, open.Reasons[0].Text = true, r.Incidents[0].Reasons[0].Text
	r.Spread.Runs[0].Incidents = []result.Incident{open}

	text := screenOf(t, r)
	require.Contains(t, text, "writes were down for 20 s 0–20 s The master is down. "+
		"--seed 2 From 80 s, no writes: the master is down; writes did not recover. Details")
	require.Equal(t, 1, strings.Count(text, "not recover"), text)
}

func TestTheStripOfWritesShowsAcknowledgements(t *testing.T) {
	r := draw{lost: 450}.result(1)
	busy := slices.Repeat([]int64{5}, 90)
	r.Ledger.Writes.Due, r.Series = 450, &result.Series{Step: second, Due: busy, Acked: busy, Lost: busy}
	require.Regexp(t, `writes 0 s █+ reads 0 s ·+ `, screenOf(t, r))
}

func TestAWaitOfAnotherSeedGetsItsCause(t *testing.T) {
	r := withSeeds(draw{writes: 20}, draw{})
	r.Spread.Runs[0].Incidents = []result.Incident{outage(result.ReadSide, 40, 25, "rebalance", "a", "b")}
	require.Contains(t, screenOf(t, r), "0–20 s The master is down. --seed 2 40–65 s, no reads: rebalance. Details")
}

func TestAWaitOfBothSidesNamesTheClientsOfBoth(t *testing.T) {
	r := draw{}.result(1)
	r.Incidents = []result.Incident{outage(result.WriteSide, 0, 30, "stuck", "a", "b"), outage(result.ReadSide, 0, 29, "stuck", "a", "b")}
	for i, host := range []string{"producer-0", "consumer-0"} {
		r.Incidents[i].Reasons[0].Host, r.Incidents[i].Reasons[0].Text = host, result.Text{En: host + " is stuck"}
	}
	require.Contains(t, screenOf(t, r), "0–30 s producer-0 is stuck (likewise for consumer-0). Details")

	r.Incidents[1] = outage(result.WriteSide, 40, 30, "stuck", "a", "b")
	r.Incidents[1].Reasons[0].Host, r.Incidents[1].Reasons[0].Text = "producer-1", result.Text{En: "producer-1 is stuck"}
	require.Contains(t, screenOf(t, r), "0–30 s producer-0 is stuck. 40–70 s producer-1 is stuck. Details")
}

func TestEachSystemHasAStripForEachSide(t *testing.T) {
	f := runText(t, `duration: 40s
streams: [{name: t, backlog: {messages: 2000}, producers: [{rate: 20}], consumers: [{process: 40ms}]}]
systems: {rocketmq: {version: "4.9", slaves: 1}}
faults: [{at: 10s, duration: 30s, action: partition, between: [producers, primary]}]`)
	for _, format := range []string{"table", "markdown"} {
		require.Regexp(t, `0 +40 s.*\n(.*\n)?.*writes.* \x60?█+.?·{10,}.*\n(.*available\n)?.*reads.* \x60?[▆▇█]{20}`, string(render(t, format, f, Options{})), format)
	}
	require.Regexp(t, `(?s)</table>\s*</div>\s*<div class="card bars">.*class="band".*class="gap[^"]* down".*<div class="brief"`,
		string(render(t, "html", f, Options{})))
}
