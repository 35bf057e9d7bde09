package report

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

func TestABlockTellsTheWaitsInOrderOfTime(t *testing.T) {
	writes := func(from, length int64, rule string) result.Incident {
		return outage(result.WriteSide, from, length, rule, "a", "b")
	}
	reads := func(from, length int64, rule string) result.Incident {
		return outage(result.ReadSide, from, length, rule, "a", "b")
	}
	open, ofOne := writes(10, 80, "no majority"), writes(0, 30, "stuck")
	open.Open = true
	ofOne.Clients, ofOne.ClientsOf = []string{"producer-0"}, 2
	var many []result.Incident
	for i, rule := range strings.Fields("a b c d e f g h") {
		many = append(many, writes(10*int64(i), 9-int64(i)%7, rule))
	}

	for want, incidents := range map[string][]result.Incident{
		"0–30 s Writes are down: election. 30–42 s Reads are down: stale route.": {reads(30, 12, "stale route"), writes(0, 30, "election")},
		"0–9 s Reads are down: stale route. 9–49 s Writes are down: election.":   {writes(9, 40, "election"), reads(0, 9, "stale route")},

		"0–30 s Writes and reads are down: election.":                                  {writes(0, 30, "election"), reads(0, 31, "election")},
		"0–30 s Writes are down: election. 0–50 s Reads are down for the same reason.": {writes(0, 30, "election"), reads(0, 50, "election")},
		"0–30 s Writes are down: election. 0–30 s Reads are down: rebalance.":          {writes(0, 30, "election"), reads(0, 30, "rebalance")},

		"0–30 s Writes are down: election. 30–50 s Reads are slow: catching up.": {writes(0, 30, "election"), slow(reads(30, 20, "catching up"))},
		"0–30 s Writes are down (on 1 of 2 queues): election.":                   {outage(result.WriteSide, 0, 30, "election", "a")},
		"0–30 s Writes are down (for 1 of 2 producers): stuck.":                  {ofOne},
		"from 10 s Writes are down: no majority.":                                {open},
		"0–35 s Writes are slow: packet loss.":                                   {slow(writes(0, 35, "packet loss"))},
		"0–61 s Writes are slow: no slave. 61–67 s Writes are down: busy.":       {slow(writes(0, 61, "no slave")), writes(61, 6, "busy")},

		"0–30 s Writes are down: until 10 s, a. From 10 s to 20 s, b. From 20 s, c.": {writes(0, 10, "a"), writes(10, 10, "b"), writes(20, 10, "c")},
		"0–7 s Writes are down: restart. It happens again at 20–29 s and 40–48 s.": {
			writes(0, 7, "restart"), writes(20, 9, "restart"), writes(40, 8, "restart"),
		},
		"0–7 s Writes are down: a. It happens 4 more times, for 20 s in all.": {
			writes(0, 7, "a"), writes(10, 5, "a"), writes(20, 5, "a"), writes(30, 5, "a"), writes(40, 5, "a"),
		},
		"0–9 s Writes are down: a. 10–18 s Writes are down: b. 20–27 s Writes are down: c. 30–36 s Writes are down: d. " +
			"40–45 s Writes are down: e. 70–79 s Writes are down: h. 2 more outages took 7.0 s in all; see -v.": many,
	} {
		r := draw{}.result(1)
		setIncidents(r, incidents...)
		assert.Equal(t, want, tell(r))
	}
}

func TestAnOutageOfTheWholeLoadConcernsAllClients(t *testing.T) {
	r := draw{}.result(1)
	setIncidents(r, outage(result.WriteSide, 10, 20, "election", "a"))
	r.Outages[0].Share = result.Int(50)
	require.Equal(t, "10–30 s Writes are down (on 1 of 2 queues): election.", tell(r))

	r.Outages[0].Share = result.Int(100)
	require.Equal(t, "10–30 s Writes are down: election.", tell(r), "the other queue only had no message waiting")

	r.Outages = append(r.Outages, result.Outage{Kind: "read", From: result.Int(10), To: result.Int(30), Share: result.Int(100)})
	require.Equal(t, "10–30 s Writes and reads are down: election.", tell(r), "the table says that reads stopped too")
}

func TestCausesThatHoldTogetherSayForWhom(t *testing.T) {
	ofProducers := func(length int64, rule string, clients ...string) result.Incident {
		in := outage(result.WriteSide, 10, length, rule, "a", "b")
		in.Clients, in.ClientsOf = clients, 3
		return in
	}
	tellWith := func(share int64, others result.Incident) string {
		r := draw{}.result(1)
		setIncidents(r, ofProducers(70, "cut off", "producer-2"), others)
		r.Outages[0].Share = result.Int(share)
		return tell(r)
	}

	require.Equal(t, "10–80 s Writes are down (for 89% of the load): for 1 of 3 producers, cut off. Until 70 s, for 2 of 3 producers, no confirms.",
		tellWith(89, ofProducers(60, "no confirms", "producer-0", "producer-1")))
	require.Equal(t, "10–80 s Writes are down (mostly for 1 of 3 producers): cut off.", tellWith(36, ofProducers(3, "cut off", "producer-0", "producer-1")))
}

func TestAnOutageOfReadsIsNoNarrowerThanItsShare(t *testing.T) {
	in := outage(result.ReadSide, 10, 20, "no power", "a")
	in.PartitionsOf = 16
	r := draw{}.result(1)
	setIncidents(r, in)
	for share, want := range map[int64]string{6: "on 1 of 16 queues", 50: "for 50% of the load"} {
		r.Outages[0].Share = result.Int(share)
		require.Equal(t, "10–30 s Reads are down ("+want+"): no power.", tell(r))
	}
}

func TestACauseIsNotRepeatedForFewerHosts(t *testing.T) {
	one, both := outage(result.WriteSide, 10, 20, "slow", "a"), outage(result.WriteSide, 10, 20, "slow", "b")
	one.Reasons[0].Hosts, one.Reasons[0].Text.En = "n1", "n1 is slow"
	both.Reasons[0].Hosts, both.Reasons[0].Text.En = "n1 n2", "n1 is slow (likewise for n2)"
	r := draw{}.result(1)
	setIncidents(r, one, both)
	require.Equal(t, "10–30 s Writes are down: n1 is slow (likewise for n2).", tell(r))
}

func TestAFaultIsToldOnceAndBeforeItsOutage(t *testing.T) {
	r := draw{}.result(1)
	r.Faults = []result.Fault{{Name: "crash", From: ms(10_200), To: result.Int(40), TookHold: true}}
	r.Story = []result.Moment{{T: ms(10_200), Kind: result.MomentFault, Fault: "crash", Text: result.Text{En: "n1 is killed"}}}
	setIncidents(r, outage(result.WriteSide, 10, 10, "a", "a", "b"), outage(result.WriteSide, 2, 3, "b", "a", "b"))
	r.Incidents[0].Reasons[0].Origin = result.Text{En: "n1 is killed"}
	require.Equal(t, "2–5 s Writes are down: b. 10–40 s n1 is killed. 10–20 s Writes are down: a.", tell(r))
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
	open := outage(result.WriteSide, 80, 10, "the master is down", "a", "b")
	open.Open = true
	r.Spread.Runs[0].Incidents = []result.Incident{open}

	text := screenOf(t, r)
	require.Contains(t, text, "writes were down for 20 s. Writes had not recovered at the end (--seed 2).")
	require.Contains(t, text, "0–20 s Writes are down: the master is down. --seed 2 From 80 s, writes are down: the master is down; writes did not recover.")
	require.Equal(t, 1, strings.Count(text, "From 80 s"), text)
}

func TestTheStripOfWritesShowsAcknowledgements(t *testing.T) {
	r := draw{lost: 450}.result(1)
	busy := slices.Repeat([]int64{5}, 90)
	r.Ledger.Writes.Due, r.Series = 450, &result.Series{Step: second, Due: busy, Acked: busy, Lost: busy}
	require.Regexp(t, `writes █+ reads ·+ `, screenOf(t, r))
}

func TestEachSideNamesItsOwnClients(t *testing.T) {
	r := draw{}.result(1)
	setIncidents(r, outage(result.WriteSide, 0, 30, "producer-0 is stuck", "a", "b"), outage(result.ReadSide, 0, 29, "consumer-0 is stuck", "a", "b"))
	require.Equal(t, "0–30 s Writes are down: producer-0 is stuck. 0–29 s Reads are down: consumer-0 is stuck.", tell(r))

	setIncidents(r, r.Incidents[0], outage(result.WriteSide, 40, 30, "producer-1 is stuck", "a", "b"))
	require.Equal(t, "0–30 s Writes are down: producer-0 is stuck. 40–70 s Writes are down: producer-1 is stuck.", tell(r))
}

func TestEachSystemHasAStripForEachSide(t *testing.T) {
	f := runText(t, `duration: 40s
streams: [{name: t, backlog: {messages: 2000}, producers: [{rate: 20}], consumers: [{process: 40ms}]}]
systems: {rocketmq: {version: "4.9", slaves: 1}}
faults: [{at: 10s, duration: 30s, action: partition, between: [producers, primary]}]`)
	for _, format := range []string{"table", "markdown"} {
		require.Regexp(t, `0 .* 40 s\n *faults +├partition─+┤\n *writes +█+.?·{10,}\n *reads +[▆▇█]{20}`, string(render(t, format, f, Options{})), format)
	}
	require.Regexp(t, `(?s)</table>\s*</div>\s*<div class="card bars">.*class="band".*class="gap[^"]* down".*<div class="brief"`,
		string(render(t, "html", f, Options{})))
}
