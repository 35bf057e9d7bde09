package report

import (
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/impact"
	"github.com/mqsim/mqsim/internal/explain/summary"
	"github.com/mqsim/mqsim/result"
)

func TestALossLineSaysWhichMessages(t *testing.T) {
	lost := func(first, last int64, s result.Storage) result.Harm {
		return result.Harm{Kind: result.HarmLost, Count: 10, First: result.Int(first), Last: result.Int(last), Storage: s, Reasons: because("why", 0)}
	}
	gone := result.Storage{Gone: 10}
	unconfirmed, skipped := lost(3, 3, gone), lost(3, 4, result.Storage{Readable: 10})
	older, corrupted := lost(3, 4, result.Storage{}), lost(3, 4, result.Storage{})
	unconfirmed.By, skipped.Kind, older.Kind, corrupted.Kind = "acks=0", result.HarmSkipped, result.HarmSkipped, result.HarmCorrupted
	undelivered := corrupted
	corrupted.Clients = []string{"consumer-0"}

	for want, harms := range map[string][]result.Harm{
		"20 lost acknowledged at 1.0–2.0 s and 5.0–9.0 s, no longer stored":      {lost(5, 9, gone), lost(1, 2, gone)},
		"10 lost acknowledged up to 2.0 s, no longer stored":                     {lost(-4, 2, gone)},
		"10 lost acknowledged at 3.0 s, still on a disk but not readable":        {lost(3, 3, result.Storage{Stranded: 10})},
		"10 lost acknowledged at 3.0 s, no longer readable":                      {lost(3, 3, result.Storage{})},
		"10 lost sent at 3.0 s, no longer stored":                                {unconfirmed},
		"10 skipped acknowledged at 3.0–4.0 s, still stored":                     {skipped},
		"10 skipped acknowledged at 3.0–4.0 s":                                   {older},
		"10 corrupted delivered at 3.0–4.0 s":                                    {corrupted},
		"10 corrupted found by the final read":                                   {undelivered},
		"4 of them still on a disk but not readable, 6 of them no longer stored": {lost(3, 3, result.Storage{Stranded: 4, Gone: 6})},
	} {
		r := draw{}.result(1)
		r.Harms = harms
		require.Contains(t, screenOf(t, r), want+": why Details")
	}
}

func TestEachPeriodOfALossHasItsLine(t *testing.T) {
	cause := func(rule string, from, to, count int64) result.Reason {
		return result.Reason{Rule: rule, Text: result.Text{En: rule}, From: result.Int(from), To: result.Int(to), Count: count}
	}
	crash, wipe := cause("tail", 5, 6, 60), cause("tail", 50, 51, 40)
	crash.Because, wipe.Because, wipe.Text.En = "crashed", "wiped", "wiped tail"

	for want, reasons := range map[string][]result.Reason{
		"60 lost acknowledged at 5.0–6.0 s, no longer stored: a 40 lost acknowledged at 50.0–51.0 s, no longer stored: b": {
			cause("a", 5, 6, 60), cause("b", 50, 51, 40),
		},
		"60 lost acknowledged at 5.0–6.0 s, no longer stored: tail 40 lost acknowledged at 50.0–51.0 s, no longer stored: wiped tail": {crash, wipe},
		"100 lost acknowledged at 5.0–20.0 s, no longer stored: for 40 of them, b; for 60 of them, a": {
			cause("a", 10, 20, 60), cause("b", 5, 10, 40),
		},

		// The first cause recurs after the second.
		"90 lost acknowledged at 5.0–80.0 s, no longer stored: a 10 lost acknowledged at 40.0 s, no longer stored: b": {
			cause("a", 5, 80, 90), cause("b", 40, 40, 10),
		},
		// The last line has all that remains.
		"no longer stored: b 30 lost acknowledged at 30.0 s and 40.0 s, no longer stored: for 20 of them, c; for 10 of them, d": {
			cause("a", 10, 10, 40), cause("b", 20, 20, 30), cause("c", 30, 30, 20), cause("d", 40, 40, 10),
		},
	} {
		r := draw{lost: 100}.result(1)
		r.Harms[0].Reasons, r.Harms[0].Storage = reasons, result.Storage{Gone: 100}
		require.Contains(t, screenOf(t, r), want+" Details")
	}
}

func TestALineClaimsOnlyWhatIsKnownOfItsOwnMessages(t *testing.T) {
	r := draw{lost: 100}.result(1)
	r.Load.Streams = 3
	h := &r.Harms[0]
	h.Partitions, h.Storage = []string{"a/logs-0", "a/pay-0"}, result.Storage{Gone: 70, Stranded: 30}
	h.Reasons = []result.Reason{
		{Rule: "a", Text: result.Text{En: "a"}, Count: 80}, {Rule: "b", Text: result.Text{En: "b"}, From: result.Int(50), To: result.Int(50), Count: 20},
	}
	require.Contains(t, screenOf(t, r), "80 lost acknowledged at 0.0 s, no longer readable: a 20 lost acknowledged at 50.0 s, no longer readable: b")
}

func TestGroupsThatSkipOtherMessagesForOneCauseShareALine(t *testing.T) {
	r := draw{}.result(1)
	r.Harms = []result.Harm{
		{Kind: result.HarmSkipped, Subscriber: "a", Count: 40, Reasons: because("reset", 0)},
		{Kind: result.HarmSkipped, Subscriber: "b", Count: 30, Reasons: because("reset", 0)},
	}
	require.Contains(t, screenOf(t, r), "70 skipped for groups a and b, acknowledged")

	r.Model, r.Harms = "rabbitmq", r.Harms[:1]
	r.Ledger.Reads = []result.ReadOutcomes{{Subscriber: "a"}, {Subscriber: "b"}}
	require.Contains(t, screenOf(t, r), "40 skipped for the consumers of a, acknowledged")
}

func TestAnotherSeedDoesNotBorrowTheCauseOfALine(t *testing.T) {
	r := withSeeds(draw{lost: 5}, draw{lost: 80})
	r.Spread.Runs[0].Harms[0].Cause = "stranded"
	require.Contains(t, screenOf(t, r), "the slave lacked them (80 with --seed 2, where the cause differs)")
}

func TestEachLossHasAFixOrSaysThatNoneWasFound(t *testing.T) {
	harms := func(lost, erased int64) result.WorstSeed {
		return result.WorstSeed{Harms: result.Metrics{"lost": result.Int(lost), "discarded": result.Int(erased)}}
	}
	fix := func(metric, set string, with result.WorstSeed) result.Advice {
		return result.Advice{For: metric, Set: []string{set}, Without: harms(9, 4), With: with}
	}

	for want, c := range map[string]struct {
		advice         []result.Advice
		noFix, limited bool
	}{
		"Fix x=1: lost 9 → 0, erased 4 → 0 Details":                                            {advice: []result.Advice{fix("lost", "x=1", harms(0, 0))}},
		"Fix none was found for the erased messages Fix x=1: lost 9 → 0, erased 4 → 4 Details": {advice: []result.Advice{fix("lost", "x=1", harms(0, 4))}},
		"Fix x=1: lost 9 → 0, erased 4 → 4 Fix y=1: lost 9 → 9, erased 4 → 0 Details": {
			advice: []result.Advice{fix("lost", "x=1", harms(0, 4)), fix("discarded", "y=1", harms(9, 0))},
		},
		"Fix none was found for the lost and erased messages Details":                             {noFix: true},
		"Fix none was found for the lost and erased messages before the search reached its limit": {noFix: true, limited: true},

		// A shorter outage moves the loss by chance.
		"Fix none was found for the lost and erased messages": {advice: []result.Advice{fix("write_downtime", "x=1", harms(0, 0))}},
		// Without a search, nothing is known about a fix.
		"truncated Details": {},
	} {
		r := draw{lost: 9}.result(1)
		r.Harms = append(r.Harms, result.Harm{Kind: result.HarmDiscarded, Count: 4, Reasons: because("truncated", 0)})
		r.Advice, r.NoFix, r.SearchLimited = c.advice, c.noFix, c.limited
		if c.noFix || c.advice != nil {
			require.NotContains(t, screenOf(t, r), "erased messages", "an earlier release sought no fix for them")
			for _, loss := range impact.ListUnfixed(r, r.Advice) {
				r.Unfixed = append(r.Unfixed, loss.Target())
			}
		}
		require.Contains(t, screenOf(t, r), want)
	}
}

func TestTheTimelineHasTheFixOfEachLoss(t *testing.T) {
	r := draw{lost: 9}.result(1)
	r.Harms = append(r.Harms, result.Harm{Kind: result.HarmDiscarded, Count: 4})
	r.Advice = []result.Advice{{For: "lost", Set: []string{"x=1"}}, {For: "lost", Set: []string{"y=1"}}}
	r.Unfixed = []string{"discarded"}
	lines := fixLines(r, "en", 1)
	require.Len(t, lines, 2)
	require.Equal(t, "No fix was found for erased messages.", lines[0])

	r.Advice = append(r.Advice, result.Advice{For: "discarded", Set: []string{"z=1"}})
	lines = fixLines(r, "en", 1)
	require.Len(t, lines, 2)
	require.Contains(t, lines[1], "z=1 eliminates erased messages")
}

func TestFailedSendsAreToldApart(t *testing.T) {
	failed := func(kind result.HarmKind, status string, n int64) result.Harm {
		return result.Harm{Kind: kind, Status: status, Count: n, Reasons: because("why", 0)}
	}
	refused, unknown, unsent := failed(result.HarmFailed, "busy", 20), failed(result.HarmUnknown, "", 30), failed(result.HarmFailed, result.Unsent, 40)

	r := draw{writes: 9}.result(1)
	r.Harms = []result.Harm{refused, unknown, unsent}
	r.Flow = []result.Flow{{Told: "unknown", Received: "once", Count: 7}, {Told: "unknown", Received: "never", Count: 23}, {Told: "acked", Count: 5}}
	require.Contains(t, screenOf(t, r), "writes stopped for 9.0 s; sends: 20 refused, 30 unknown (7 delivered), 40 never sent")

	for want, harms := range map[string][]result.Harm{
		"20 refused why (--seed 2)": {refused}, "30 unknown why (--seed 2)": {unknown}, "40 never sent why (--seed 2)": {unsent},
		"50 failed why (sends: 20 refused, 30 unknown; --seed 2)": {refused, unknown},
	} {
		r := withSeeds(draw{}, draw{})
		r.Spread.Runs[0].Harms = harms
		require.Contains(t, screenOf(t, r), want)
	}
}

func TestAPlanNamesTheSettingsWithWhichItWasTested(t *testing.T) {
	r := draw{lost: 9}.result(1)
	r.Advice = []result.Advice{{
		For: "lost", Plan: &result.Plan{Goal: result.Text{En: "quorum queues"}},
		Set: []string{r.System + ".queue.x-queue-type=quorum", r.System + ".broker.net_ticktime=20", r.System + ".producer.mandatory=true"},
	}}
	require.Contains(t, screenOf(t, r), "Plan quorum queues, with net_ticktime=20 on the brokers + mandatory=true in the producers: ")
}

func TestAFixForAnOutageSaysThatItRemovesALoss(t *testing.T) {
	lost := result.WorstSeed{Harms: result.Metrics{"lost": result.Int(9)}}
	outage := result.Advice{For: "write_downtime", Set: []string{"x=1"}, Without: lost}
	loss := result.Advice{For: "lost", Set: outage.Set, Without: lost}

	for want, advice := range map[string][]result.Advice{"": {outage}, "lost 9 → 0": {outage, loss}} {
		r := draw{lost: 9}.result(1)
		r.Advice = advice
		text := newTable(io.Discard, &result.File{}, Options{}, 80).wordOutcome(summary.Fix{Run: r, Advice: outage})
		require.Equal(t, want, strings.ReplaceAll(text, glue, " "))
	}
}
