package advice

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/result"
)

type figures map[string]int64

func resultOf(f figures) *result.Result {
	r := &result.Result{System: "x", Seed: 1, Metrics: result.Metrics{"acked": result.Int(1000)}}
	for name, n := range f {
		r.Metrics[name] = result.Int(n)
	}
	return r
}

// find searches a run that has the same figures with every seed. after has those of the one mitigation, by seed.
func find(before figures, m models.Cure, after ...figures) []result.Advice {
	r := resultOf(before)
	r.Incidents = []result.Incident{{Reasons: []result.Reason{{Setting: "broker.timeout"}}}}
	return Find(Subject{
		Result: r, Mitigations: []models.Cure{m}, Changes: func([]string) bool { return true },
		Run: func(t Trial) *result.Result {
			if t.Set == nil {
				return resultOf(before)
			}
			return resultOf(after[min(int(t.Seed), len(after))-1])
		},
	}, false)
}

func TestWhatIsNoAdvice(t *testing.T) {
	general := models.Cure{Set: []string{"a=1"}, Against: append([]string{"duplicates"}, models.AgainstFailure...)}
	timeout := func(set string) models.Cure {
		setting, _, _ := strings.Cut(set, "=")
		return models.Cure{Set: []string{set}, Against: models.AgainstDowntime, Needs: []string{setting}}
	}
	lost, down := figures{"lost": 11}, figures{"write_downtime": 30}
	require.Len(t, find(lost, general, figures{}), 1)
	require.Len(t, find(down, timeout("broker.timeout=6000"), figures{"write_downtime": 6}), 1)

	require.Empty(t, find(lost, general, figures{}, figures{}, figures{"lost": 10}), "luck with two seeds")
	require.Empty(t, find(lost, general, figures{"acked": 0}), "nothing is acknowledged")
	require.Empty(t, find(down, general, figures{"lost": 1}), "loss for downtime")
	require.Empty(t, find(down, general, figures{"read_downtime": 30}), "the downtime only moves")
	require.Empty(t, find(figures{"duplicates": 1}, general, figures{}), "one duplicate is no problem")
	require.Empty(t, find(figures{"duplicates": 99}, general, down), "downtime for duplicates")
	require.Empty(t, find(lost, timeout("broker.timeout=6000"), figures{}), "it is not against loss")
	require.Empty(t, find(down, timeout("broker.other=1"), figures{}), "no client waited for it")
}

func TestLossComesFirstAndWorseningIsAnnounced(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: models.AgainstFailure}
	list := find(figures{"write_downtime": 30, "lost": 5}, m, figures{"write_downtime": 2}, figures{"write_downtime": 4, "failed_sends": 50})
	require.Len(t, list, 2)
	require.Equal(t, "lost", list[0].For)
	require.Equal(t, result.Advice{
		For: "write_downtime", Set: []string{"x.a=1"}, Before: result.Int(30), After: result.Int(2), Worst: result.Int(4),
		Seeds: []uint64{1, 2, 3}, Price: []result.Change{{Metric: "failed_sends", After: result.Int(50), Better: -1, Seed: 2}},
		Without: result.WorstSeed{Harms: result.Metrics{"lost": result.Int(5)}}, With: result.WorstSeed{Harms: result.Metrics{"failed_sends": result.Int(50)}},
	}, list[1])
}

func TestLatencyAndThroughputAreCosts(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: models.AgainstLoss}
	price := func(before, after figures) (metrics []string) {
		before["lost"] = 9
		for _, c := range find(before, m, after)[0].Price {
			metrics = append(metrics, c.Metric)
		}
		return metrics
	}
	require.Equal(t, []string{"p99"}, price(figures{"p99": 1, "e2e_p99": 1}, figures{"p99": 8, "e2e_p99": 8}))
	require.Equal(t, []string{"e2e_p99"}, price(figures{"p99": 1, "e2e_p99": 1}, figures{"p99": 1, "e2e_p99": 8}))
	require.Empty(t, price(figures{"p99": 10}, figures{"p99": 12}))
	require.Equal(t, []string{"throughput"}, price(figures{"throughput": 100}, figures{"throughput": 60, "acked": 600}))
	require.Equal(t, []string{"failed_sends"}, price(figures{"throughput": 100}, figures{"throughput": 60, "acked": 600, "failed_sends": 400}))
}

func TestFiguresComeFromTheFullLoad(t *testing.T) {
	// light and full are the downtime with the mitigation, by seed.
	advised := func(light, full [3]int64) []result.Advice {
		down := figures{"write_downtime": 30}
		return Find(Subject{
			Result: resultOf(down), Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstDowntime}},
			Changes: func([]string) bool { return true }, LightRate: result.Int(20), LightShare: result.Int(10),
			Run: func(t Trial) *result.Result {
				switch {
				case t.Set == nil:
					return resultOf(down)
				case t.Light:
					return resultOf(figures{"write_downtime": light[t.Seed-1]})
				}
				return resultOf(figures{"write_downtime": full[t.Seed-1]})
			},
		}, false)
	}
	a := advised([3]int64{5, 5, 9}, [3]int64{6, 99, 10})[0]
	require.Equal(t, []result.Number{result.Int(6), result.Int(10)}, []result.Number{a.After, a.Worst})
	require.Equal(t, []uint64{2}, a.LightSeeds)
	require.Empty(t, advised([3]int64{5, 5, 5}, [3]int64{29, 5, 5}), "it helps only with a light load")
}

func TestARelabelledDelayIsNotCredited(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: models.AgainstReads}
	require.Empty(t, find(figures{"read_degraded": 277}, m, figures{"read_lagging": 252}))
	require.Empty(t, find(figures{"read_downtime": 40}, m, figures{"read_degraded": 130}))
	require.Equal(t, "read_lagging", find(figures{"read_degraded": 277}, m, figures{"read_lagging": 20})[0].Becomes.Metric)
}

func TestEachChangeKeepsItsTradeOff(t *testing.T) {
	m := models.Mitigation(nil, "first", "a=1").Plus(models.Cure{}, models.Mitigation(nil, "second", "b=1").Noting("Note."))
	require.Equal(t, []string{"first; second", "Note."}, []string{m.TradeOff.En, m.Note.En})
	require.Equal(t, "zero; first", models.Mitigation(nil, "zero", "z=1").Plus(m).Only([]string{"z=1", "a=1"}).TradeOff.En)
	m = m.Only([]string{"a=1"})
	require.Equal(t, []string{"first", ""}, []string{m.TradeOff.En, m.Note.En})
}

func TestAdviceIsMinimal(t *testing.T) {
	advised := func(m models.Cure) []string {
		return Find(Subject{
			Result: resultOf(figures{"lost": 9}), Mitigations: []models.Cure{m},
			Changes: func([]string) bool { return true }, Same: slices.Equal[[]string],
			Run: func(t Trial) *result.Result {
				switch {
				case t.Set == nil:
					return resultOf(figures{"lost": 9})
				case !slices.Contains(t.Set, "needed=1"):
					return resultOf(figures{"write_downtime": 30})
				}
				return resultOf(nil)
			},
		}, false)[0].Set
	}
	m := models.Cure{Set: []string{"a=1", "idle=1", "needed=1"}, Against: models.AgainstLoss}
	require.Equal(t, []string{"x.a=1", "x.needed=1"}, advised(m))
	require.Len(t, advised(m.Whole()), 3)
}

func TestLikeIsComparedWithLike(t *testing.T) {
	run := func(periods ...result.Incident) *result.Result {
		r := resultOf(nil)
		for _, in := range periods {
			metric := result.IncidentMetric(in.Side, in.Kind)
			r.Incidents, r.Metrics[metric] = append(r.Incidents, in), max(r.Metrics[metric], in.Length())
		}
		return r
	}
	reads := func(kind result.IncidentKind, from, to int64) result.Incident {
		return result.Incident{Side: result.ReadSide, Kind: kind, From: result.Int(from), To: result.Int(to)}
	}
	downtime := outcome{metric: "read_downtime"}
	split := pair{
		before: run(reads(result.Lagging, 0, 30), reads(result.Down, 30, 40), reads(result.Lagging, 40, 100)),
		after:  run(reads(result.Lagging, 0, 100)),
	}
	require.Empty(t, pairs{split}.price(), "the lag is no longer than before")
	require.Equal(t, &result.Change{Metric: "read_lagging", Before: result.Int(60), After: result.Int(100)}, split.becomes(downtime))

	shorter := pair{before: run(reads(result.Down, 10, 25)), after: run(reads(result.Lagging, 10, 13))}
	require.Equal(t, &result.Change{Metric: "read_lagging", After: result.Int(3)}, shorter.becomes(downtime))
}

func TestUpgradePastADefect(t *testing.T) {
	table := &models.Table{
		Quirks: []models.Quirk{{Name: "bug", Where: []models.QuirkRange{{Since: "1.0", Until: "1.2.0"}}}},
		Versions: []models.VersionLine{
			{Name: "1.0", Last: "1.0.9", Built: true}, {Name: "1.1", Last: "1.1.9", Built: true},
			{Name: "1.2", Last: "1.2.9", Built: true}, {Name: "1.3", Last: "1.3.9", Built: true},
		},
	}
	r := &result.Result{Config: result.Config{Set: map[string]string{"version": "1.0.9"}}, Losses: []result.Loss{{Quirk: "bug"}, {}}}
	list := Upgrades(r, table)
	require.Len(t, list, 1)
	require.Equal(t, []string{"version=1.2"}, list[0].Set)

	table.Quirks[0].Where = append(table.Quirks[0].Where, models.QuirkRange{Key: "mode", Value: "old"})
	r.Config.Set["mode"] = "new"
	require.Len(t, Upgrades(r, table), 1, "only another mode never got the fix")
	r.Config.Set["mode"] = "old"
	require.Empty(t, Upgrades(r, table))
	r.Config.Set = map[string]string{"version": "1.2.9", "mode": "new"}
	require.Empty(t, Upgrades(r, table), "the scenario forces the defect")
}

func TestDowntimeThatWidensIsACost(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: []string{"lost", "reordered"}}
	after := figures{"write_downtime": 49, "write_served": 51}
	require.Empty(t, find(figures{"reordered": 9, "write_downtime": 49, "write_served": 86}, m, after))
	list := find(figures{"lost": 9, "write_downtime": 49, "write_served": 86}, m, after)
	require.Equal(t, []result.Change{{Metric: "write_served", Before: result.Int(86), After: result.Int(51), Better: 1}}, list[0].Price)
}

func TestRejectionsInOtherIncidentsAreNoImprovement(t *testing.T) {
	run := func(degraded, failed int64) *result.Result {
		return &result.Result{
			Metrics:   result.Metrics{"write_degraded": result.Int(degraded), "failed_sends": result.Int(failed)},
			Incidents: []result.Incident{{Side: result.WriteSide, Kind: result.Degraded, Messages: failed, Failed: failed}},
		}
	}
	degraded := outcome{metric: "write_degraded", rank: rankDegraded}
	require.False(t, pair{before: run(20, 400), after: run(0, 390)}.improves(degraded))
	require.True(t, pair{before: run(20, 400), after: run(0, 0)}.improves(degraded))
}

func TestEveryOutcomeIsAnEffectAPriceOrARemainder(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: []string{"lost", "duplicates"}}
	list := find(figures{"lost": 9, "duplicates": 333, "write_downtime": 13, "failed_sends": 50, "read_lagging": 2},
		m, figures{"write_downtime": 13, "failed_sends": 30, "reordered": 4, "read_lagging": 2})
	require.Equal(t, []string{"lost", "duplicates"}, []string{list[0].For, list[1].For})
	require.Equal(t, []result.Change{{Metric: "reordered", After: result.Int(4), Better: -1}}, list[0].Price)
	require.Equal(t, []result.Change{
		{Metric: "write_downtime", Before: result.Int(13), After: result.Int(13), Better: -1},
		{Metric: "failed_sends", Before: result.Int(50), After: result.Int(30), Better: -1},
	}, list[0].Remains)
}

func TestDowntimeThatReachesMorePartitions(t *testing.T) {
	down := func(of int, partitions ...string) *result.Result {
		r := resultOf(figures{"write_downtime": 40})
		r.Incidents = []result.Incident{{Side: result.WriteSide, Kind: result.Down, To: result.Int(40), Partitions: partitions, PartitionsOf: of}}
		return r
	}
	require.Equal(t, []result.Widening{{Metric: "write_downtime", Before: 1, BeforeOf: 2, After: 2, AfterOf: 2}},
		pair{before: down(2, "a"), after: down(2, "a", "b")}.widens())
	require.Empty(t, pair{before: down(1, "a"), after: down(2, "a", "b")}.widens(), "all were down before too")
	brief := down(2, "a")
	brief.Incidents = append(brief.Incidents, result.Incident{Side: result.WriteSide, Kind: result.Down, To: result.Int(9), Partitions: []string{"b"}})
	require.Empty(t, pair{before: brief, after: down(2, "a", "b")}.widens(), "the other was down too, for a shorter time")
}

func TestAStallWithinSlowServiceIsNotEliminated(t *testing.T) {
	with := func(gap int64) pair {
		after := resultOf(figures{"read_degraded": 100, "read_outage_partial": gap})
		after.Incidents = []result.Incident{{Side: result.ReadSide, Kind: result.Degraded, To: result.Int(100)}}
		return pair{before: resultOf(figures{"read_downtime": 28, "read_degraded": 100, "read_outage_partial": 28}), after: after}
	}
	downtime := outcomeOf("read_downtime")
	require.False(t, with(28).improves(downtime))
	require.True(t, with(9).improves(downtime))
	require.Equal(t, result.Int(9), pairs{with(9)}.effect(result.Advice{}, downtime).Gap.After)
}

func TestMitigationsAreCombined(t *testing.T) {
	advised := func(with func(a, b bool) figures, list ...models.Cure) []string {
		return Find(Subject{
			Result: resultOf(with(false, false)), Mitigations: list, Changes: func([]string) bool { return true }, Same: slices.Equal[[]string],
			Run: func(t Trial) *result.Result {
				return resultOf(with(slices.Contains(t.Set, "a=1"), slices.Contains(t.Set, "b=1")))
			},
		}, false)[0].Set
	}
	unless := map[bool]int64{false: 50}
	a, b := models.Mitigation(models.AgainstLoss, "", "a=1"), models.Mitigation(models.AgainstLoss, "", "b=1")
	require.Equal(t, []string{"x.a=1", "x.b=1"}, advised(func(a, b bool) figures { return figures{"lost": unless[a] + unless[b]} }, a, b))

	a = a.Accompanied(models.Mitigation([]string{"reordered"}, "", "b=1"))
	require.Equal(t, []string{"x.a=1"}, advised(func(a, _ bool) figures { return figures{"lost": unless[a]} }, a))
	require.Equal(t, []string{"x.a=1", "x.b=1"}, advised(func(a, b bool) figures { return figures{"lost": unless[a], "reordered": unless[!a || b]} }, a))
}

func TestAShorterBacklogOfAnotherKindIsNoPrice(t *testing.T) {
	m := models.Cure{Set: []string{"a=1"}, Against: []string{"duplicates"}}
	a := find(figures{"attempted": 300, "duplicates": 9, "read_degraded": 265}, m, figures{"read_lagging": 206})[0]
	require.Empty(t, a.Price)
	require.Equal(t, []result.Change{{Metric: "read_lagging", Before: result.Int(265), After: result.Int(206), Better: -1}}, a.Remains)
}

func TestALimitThatPostponesComesLast(t *testing.T) {
	limit := models.Mitigation(models.AgainstLoss, "", "limit=10").Outlasting()
	advised := func(behind bool, list ...models.Cure) result.Advice {
		return Find(Subject{
			Result: resultOf(figures{"lost": 9}), Mitigations: list, Changes: func([]string) bool { return true },
			FallsBehind: func(Trial) bool { return behind },
			Run: func(t Trial) *result.Result {
				if t.Set == nil {
					return resultOf(figures{"lost": 9})
				}
				return resultOf(nil)
			},
		}, false)[0]
	}
	remedy := models.Mitigation(models.AgainstLoss, "", "remedy=1")
	require.Contains(t, advised(false, limit, remedy).Note.En, "only raises a limit")
	require.Equal(t, []string{"x.remedy=1"}, advised(true, limit, remedy).Set)
	require.Contains(t, advised(true, limit).Note.En, "only postpones")
}

func TestAnotherLossMayVaryALittle(t *testing.T) {
	m, before := models.Cure{Set: []string{"a=1"}, Against: models.AgainstLoss}, figures{"lost": 400, "skipped": 27}
	require.Equal(t, "skipped", find(before, m, figures{"skipped": 30})[0].Price[0].Metric)
	require.Empty(t, find(before, m, figures{"skipped": 90}))
	require.Empty(t, find(figures{"lost": 400}, m, figures{"skipped": 1}), "a new kind of loss")
}

func TestOneDelayedMessageDeservesNoAdvice(t *testing.T) {
	r := resultOf(figures{"read_downtime": 9})
	r.Incidents = []result.Incident{{Side: result.ReadSide, Kind: result.Down, Messages: 1}}
	require.False(t, IsNeeded(r))
	r.Incidents[0].Messages = 90
	require.True(t, IsNeeded(r))
}

func TestAnUntargetedOutcomeIsNotCredited(t *testing.T) {
	require.Len(t, find(figures{"lost": 9, "read_downtime": 20, "duplicates": 497}, models.Cure{Set: []string{"a=1"}, Against: models.AgainstLoss}, figures{}), 1)
	m := models.Cure{Set: []string{"a=1"}, Against: models.AgainstDowntime}
	require.Len(t, find(figures{"lost": 9, "read_downtime": 20}, m, figures{}), 1, "nor is a loss")
}

func TestABriefIncidentBesideALongOneComesLast(t *testing.T) {
	cures := []models.Cure{{Set: []string{"read_downtime"}, Against: []string{"read_downtime"}}, {Set: []string{"duplicates"}, Against: []string{"duplicates"}}}
	advised := func(before figures) string {
		list := Find(Subject{Result: resultOf(before), Mitigations: cures, Changes: func([]string) bool { return true },
			Run: func(t Trial) *result.Result {
				r := resultOf(before)
				for _, cured := range t.Set {
					r.Metrics[cured] = 0
				}
				return r
			},
		}, false)
		require.Len(t, list, 1)
		return list[0].For
	}
	require.Equal(t, "duplicates", advised(figures{"write_downtime": 30, "read_downtime": 2, "duplicates": 50}))
	require.Equal(t, "read_downtime", advised(figures{"write_downtime": 5, "read_downtime": 2, "duplicates": 50}))
	require.Equal(t, "read_downtime", advised(figures{"write_downtime": 30, "read_downtime": 2}), "or the report would say that no fix was found")
}

func TestAChangeIsNotKeptForAGainThatIsNotStated(t *testing.T) {
	before := figures{"lost": 9, "write_downtime": 50}
	for against, want := range map[string][]string{"lost": {"x.a=1"}, "write_downtime": {"x.a=1", "x.b=1"}} {
		list := Find(Subject{
			Result: resultOf(before), Mitigations: []models.Cure{{Set: []string{"a=1", "b=1"}, Against: []string{"lost", against}}},
			Changes: func([]string) bool { return true }, Same: slices.Equal[[]string],
			Run: func(t Trial) *result.Result {
				return resultOf([]figures{before, {"write_downtime": 50}, {"write_downtime": 20}}[len(t.Set)])
			},
		}, false)
		require.Equal(t, want, list[0].Set)
		require.Len(t, list, len(want))
	}
}

func TestAQuickSearchReportsItsLimit(t *testing.T) {
	for _, full := range []bool{false, true} {
		limited := false
		found := Find(Subject{
			Result: resultOf(figures{"lost": 11}), Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstLoss}},
			Changes: func([]string) bool { return true }, OnLimit: func() { limited = true },
			Run: func(t Trial) *result.Result {
				r := resultOf(figures{"lost": 11 * int64(1-len(t.Set))})
				r.EventsTotal = quickEvents
				return r
			},
		}, full)
		require.Equal(t, !full, limited)
		require.Equal(t, full, len(found) > 0)
	}
}

func TestReadsThatWereIdleAreNoPrice(t *testing.T) {
	down := func(side result.Side, from, to int64) *result.Result {
		r := resultOf(figures{result.IncidentMetric(side, result.Down): to - from})
		r.Incidents = []result.Incident{{Side: side, Kind: result.Down, From: result.Int(from), To: result.Int(to)}}
		return r
	}
	advised := func(after *result.Result) result.Advice {
		before := down(result.WriteSide, 10, 50)
		before.Metrics["delivery_downtime"] = result.Int(40)
		return Find(Subject{
			Result: before, Mitigations: []models.Cure{{Set: []string{"a=1"}, Against: models.AgainstDowntime}},
			Changes: func([]string) bool { return true },
			Run: func(t Trial) *result.Result {
				if t.Set == nil {
					return before
				}
				return after
			},
		}, false)[0]
	}
	during := advised(down(result.ReadSide, 10, 18))
	require.Empty(t, during.Price)
	require.Equal(t, []result.Change{{Metric: "read_downtime", Before: result.Int(40), After: result.Int(8), Better: -1}}, during.Remains)
}

func TestAFailedExpectationGetsItsOwnFix(t *testing.T) {
	r := resultOf(figures{"write_downtime": 30, "duplicates": 50})
	after := map[string]figures{"": {"write_downtime": 30, "duplicates": 50}, "quick=1": {"duplicates": 50}, "once=1": {"write_downtime": 30}}
	subject := Subject{
		Result: r, Changes: func([]string) bool { return true }, Run: func(t Trial) *result.Result { return resultOf(after[strings.Join(t.Set, "")]) },
		Mitigations: []models.Cure{{Set: []string{"quick=1"}, Against: models.AgainstDowntime}, {Set: []string{"once=1"}, Against: []string{"duplicates"}}},
	}
	require.Len(t, Find(subject, false), 1)

	r.Expectations = []result.Expectation{{Check: "duplicates == 0"}}
	list := Find(subject, false)
	require.Len(t, list, 2)
	require.Equal(t, []string{"write_downtime", "duplicates"}, []string{list[0].For, list[1].For})
}
