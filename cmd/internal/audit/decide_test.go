package audit

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/cmd/internal/importer"
	"github.com/mqsim/mqsim/internal/auditrecord"
	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

// The tests of this file decide on plain data, and run no simulation.

func TestVerdictGivesAnAllClearOnlyWithoutFindingsAndDoubts(t *testing.T) {
	unread := func(item auditrecord.Item) auditrecord.Reading {
		item.Name = i18n.Raw("a.conf")
		return auditrecord.Reading{Unread: []auditrecord.Item{item}}
	}
	event := func(e auditrecord.Event) []auditrecord.Event {
		e.Text = i18n.Raw("it fails")
		return []auditrecord.Event{e}
	}
	const clear = "Nothing found: no simulated failure loses an acknowledged message or causes downtime of more than a minute."
	for _, c := range []struct {
		cluster     auditrecord.Cluster
		level, text string
	}{
		{auditrecord.Cluster{}, "clean", clear},
		{auditrecord.Cluster{Ignored: []auditrecord.Item{{}}}, "clean", clear + " 1 check was ignored."},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Inherent: true, Lost: true})}, "clean",
			clear + " This does not count the loss and the downtime if it fails."},
		{auditrecord.Cluster{Events: event(auditrecord.Event{LossOnly: true})}, "clean", clear + " This does not count the downtime if it fails."},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Inherent: true, Downtime: result.Downtime{Reads: longOutage + 1}})}, "clean",
			clear + " This does not count the downtime if it fails."},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Inherent: true, Downtime: result.Downtime{Reads: longOutage}})}, "clean", clear},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Lost: true, Reads: result.Never})}, "clean", clear},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Downtime: result.Downtime{Reads: longOutage + 1}})}, "clean",
			clear + " This does not count the downtime if it fails."},
		{auditrecord.Cluster{Events: event(auditrecord.Event{Unplayed: i18n.Raw("why")})}, "high", "No verdict: some failures could not be simulated."},
		{auditrecord.Cluster{Reading: unread(auditrecord.Item{OverLimit: true})}, "high",
			"No verdict: a part of the configuration exceeds a limit of mqsim and was left out."},
		{auditrecord.Cluster{Reading: unread(auditrecord.Item{})}, "medium",
			"Nothing found in what was read. This result is conditional: a.conf was not read and can change it."},
		{auditrecord.Cluster{Reading: unread(auditrecord.Item{Assumed: true})}, "medium",
			"Nothing found in what was simulated. This result is conditional: the real cluster can differ in what is listed as uncertain."},
		{auditrecord.Cluster{Findings: []auditrecord.Finding{{}, {Loss: true}}}, "critical", "2 findings: 1 critical, 1 medium."},
		{auditrecord.Cluster{Unseen: i18n.Raw("Unseen.")}, "medium", clear + " Unseen."},
		{auditrecord.Cluster{Events: []auditrecord.Event{{Seeds: 10}, {ID: healthyID, Seeds: 1}}}, "clean", clear + " Each failure ran with 10 seeds."},
		{auditrecord.Cluster{Events: []auditrecord.Event{{Seeds: 10}, {Seeds: 1}}}, "clean", clear},
		{auditrecord.Cluster{Events: []auditrecord.Event{{Seeds: 10}, {Inherent: true, Seeds: 1}}}, "clean", clear + " Each failure ran with 10 seeds."},
	} {
		text, level := wordVerdict(&c.cluster, "en")
		require.Equal(t, []string{c.level, c.text}, []string{level, text})
	}
}

func TestVerdictOfAGateIsReadFromItsWords(t *testing.T) {
	g, err := ParseGate("findings,loss, outage=1ns,uncertain")
	require.NoError(t, err)
	require.Equal(t, &Gate{Findings: true, Outage: 1, Uncertain: true}, g)
	g, err = ParseGate(NoGate)
	require.NoError(t, err)
	require.Nil(t, g)
	for _, text := range []string{"none,loss", "findings=1", "loss=1s", "uncertain=1s", "other", "other=1s"} {
		_, err := ParseGate(text)
		require.ErrorContains(t, err, "expected findings", text)
	}
	for text, want := range map[string]string{"outage": "expected findings", "outage=0s": "a duration", "outage=x": "a duration"} {
		_, err := ParseGate(text)
		require.ErrorContains(t, err, want)
	}
}

func TestVerdictOfEachGate(t *testing.T) {
	limit := result.Int(30)
	gates := []*Gate{{Findings: true}, {}, {Outage: limit}, {Uncertain: true}}
	finding := func(f auditrecord.Finding) auditrecord.Cluster {
		return auditrecord.Cluster{Findings: []auditrecord.Finding{f}}
	}
	event := func(e auditrecord.Event) auditrecord.Cluster {
		return auditrecord.Cluster{Events: []auditrecord.Event{e}}
	}
	for name, c := range map[string]struct {
		cluster auditrecord.Cluster
		fails   string // a letter for each gate that fails: findings, loss, outage, uncertain
	}{
		"broken without a failure":        {finding(auditrecord.Finding{Healthy: true}), "flou"},
		"loss":                            {finding(auditrecord.Finding{Loss: true}), "flou"},
		"does not recover":                {finding(auditrecord.Finding{Severity: auditrecord.High, HasObjection: true}), "flou"},
		"disk limit":                      {finding(auditrecord.Finding{ID: diskLimit}), "fo"},
		"probable fault":                  {finding(auditrecord.Finding{Outage: result.Never}), "fu"},
		"simulated outage":                {finding(auditrecord.Finding{Outage: result.Never, Failures: []string{"kill"}}), "f"},
		"replica out of sync":             {finding(auditrecord.Finding{ID: outOfSyncID}), "f"},
		"unread":                          {auditrecord.Cluster{Reading: auditrecord.Reading{Unread: []auditrecord.Item{{}}}}, "u"},
		"over a limit":                    {auditrecord.Cluster{Reading: auditrecord.Reading{Unread: []auditrecord.Item{{OverLimit: true}}}}, "flou"},
		"long outage":                     {event(auditrecord.Event{LongestOutage: limit + 1}), "o"},
		"several short outages":           {event(auditrecord.Event{LongestOutage: limit, Downtime: result.Downtime{Writes: 3 * limit}}), ""},
		"sends that fail again and again": {event(auditrecord.Event{Writes: limit + 1}), "o"},
		"outage at the limit":             {event(auditrecord.Event{Writes: limit, LongestOutage: limit}), ""},
		"inherent outage":                 {event(auditrecord.Event{Writes: result.Never, Inherent: true}), ""},
		"necessary outage":                {event(auditrecord.Event{Writes: result.Never, LossOnly: true}), ""},
		"not simulated":                   {event(auditrecord.Event{Writes: result.Never, Unplayed: i18n.Raw("why")}), "flou"},
	} {
		fails := ""
		for i, g := range gates {
			lines := reportOf(&c.cluster).Failures(g, "en")
			require.LessOrEqual(t, len(lines), 1, name)
			fails += "flou"[i : i+len(lines)]
		}
		require.Equal(t, c.fails, fails, name)

		r := reportOf(&c.cluster)
		r.gate = gates[0]
		all, _ := junitOf(t, r)
		require.Equal(t, strings.HasPrefix(fails, "f"), all.Failures+all.Errors > 0, "%s: JUnit agrees with the default gate", name)
	}
	require.Equal(t, "down until the failure is repaired", gates[2].excessOutage(&auditrecord.Event{LongestOutage: result.Never}).En)
}

func suffering(effects map[symptom]result.Number) *outcome {
	o := &outcome{}
	for s, size := range effects {
		o.add(effect{0, s}, impact{size: size})
	}
	return o
}

func TestOutcomeIsALossByThreeSymptoms(t *testing.T) {
	for s, want := range []bool{unready: false, lost: true, expired: true, skipped: true, writes: false} {
		require.Equal(t, want, symptom(s).isLoss())
	}
	require.True(t, suffering(map[symptom]result.Number{expired: 1, writes: 1}).onlyExpired())
	require.False(t, suffering(map[symptom]result.Number{expired: 1, skipped: 1}).onlyExpired())
	require.False(t, suffering(nil).onlyExpired())
}

func TestOutcomeTellsObjectionsFromLossesAndOutages(t *testing.T) {
	next := firstObjection + 1
	for s, family := range map[symptom]symptom{skipped: lost, unready: writes, joins: writes, firstObjection: firstObjection, next: next} {
		require.Equal(t, family, s.family())
		require.Equal(t, family == writes, s.isOutage())
	}
	require.True(t, (&failure{lossOnly: true}).intolerable(firstObjection, impact{size: 1}))
}

func TestOutcomeKeepsTheFirstWorstImpactAndAnyReason(t *testing.T) {
	e, o := effect{0, writes}, &outcome{}
	because := func(name string) []result.Reason { return []result.Reason{{Blocker: name}} }
	require.Equal(t, string(blocker.Unknown), o.effects[e].cause().Blocker)
	for _, c := range []struct {
		next  impact
		size  result.Number
		cause string
	}{
		{impact{size: 2, reasons: because("a")}, 2, "a"},
		{impact{size: 2, reasons: because("b")}, 2, "a"},
		{impact{size: 3}, 3, "a"},
		{impact{size: 4, reasons: because("c")}, 4, "c"},
		{impact{size: 9, timing: quickRepair}, 4, "c"},
	} {
		o.merge(outcome{effects: map[effect]impact{e: c.next}})
		require.Equal(t, []any{c.size, c.cause}, []any{o.worst(writes), o.effects[e].cause().Blocker})
	}
	o.merge(outcome{effects: map[effect]impact{{0, lost}: {size: 1, timing: quickRepair}}})
	require.Equal(t, result.Number(1), o.worst(lost))
}

func TestOutcomeWaitsOnlyForATimeoutThatHasNotExpired(t *testing.T) {
	undetected, other := result.Reason{Blocker: string(blocker.Undetected), To: 5}, result.Reason{To: 3}
	election := func(seconds int64, setting string) []result.Reason {
		return []result.Reason{{Setting: setting, To: result.Int(seconds)}}
	}
	for i, c := range []struct {
		x    impact
		want bool
	}{
		{impact{size: result.Never, reasons: []result.Reason{other, undetected}}, true},
		{impact{size: 9, reasons: []result.Reason{undetected}}, false},
		{impact{size: result.Never}, false},
		{impact{size: result.Never, reasons: election(11, "controller.quorum.fetch.timeout.ms")}, true},
		{impact{size: result.Never, reasons: election(10, "controller.quorum.fetch.timeout.ms")}, false},
		{impact{size: result.Never, reasons: election(11, "another")}, false},
	} {
		require.Equal(t, c.want, (&outcome{effects: map[effect]impact{{}: c.x}}).waitsForTimeout(), i)
	}
}

// measured is the outcome of a run whose failure ends after 100 s, in a cluster with two kinds of topics and two broker groups.
func measured(t *testing.T, f failure, r result.Result) *outcome {
	if twoGroups == nil {
		twoGroups = read(t, importer.Options{}, "broker-a.conf\nbrokerName=a\nbrokerId=0", "broker-b.conf\nbrokerName=b\nbrokerId=0")
		twoGroups.kinds = make([]kind, 2)
	}
	o := twoGroups.measure(&f, &r, 100)
	return &o
}

var twoGroups *plan

func TestOutcomeOfAnInvalidRunIsUnplayed(t *testing.T) {
	invalid := result.Result{Invalid: []string{"no effect", "refused"}, Harms: []result.Harm{{Kind: result.HarmLost, Count: 1}}}
	o := measured(t, failure{}, invalid)
	require.Equal(t, "no effect", o.unplayed.En)
	require.Empty(t, o.effects)
	invalid.InvalidZH = []string{"无效"}
	o = measured(t, failure{id: healthyID}, invalid)
	require.Equal(t, result.Text{En: "no effect", Zh: "无效"}, o.unplayed)
	require.True(t, o.worst(unready).IsNever())
	o = measured(t, failure{id: healthyID}, result.Result{Broken: []result.Broken{{Invariant: "I2"}}})
	require.Contains(t, o.unplayed.En, "I2")
	require.Empty(t, o.effects, "a bug of mqsim is no finding")
}

func TestOutcomeOfAHarm(t *testing.T) {
	erased := findSymptom(result.ObjectionKind(result.HarmDiscarded))
	for _, c := range []struct {
		harm    result.Harm
		lagging bool
		want    []effect
	}{
		{result.Harm{Kind: result.HarmLost}, true, []effect{{0, lost}, {1, lost}}},
		{result.Harm{Kind: result.HarmLost, By: "retention.ms", Partitions: []string{"other", "k1-peak0-0"}}, false, []effect{{1, lost}}},
		{result.Harm{Kind: result.HarmLost, Cause: "retention", By: "retention.ms", Partitions: []string{"k0-live0"}}, false, []effect{{0, expired}}},
		{result.Harm{Kind: result.HarmLost, By: "x-expires", Partitions: []string{"k0-live0"}}, false, []effect{{0, expired}}},
		{result.Harm{Kind: result.HarmSkipped, By: "retention.ms", Partitions: []string{"k0-live0"}}, false, []effect{{0, expired}}},
		{result.Harm{Kind: result.HarmSkipped, Partitions: []string{"k0-live0"}}, false, []effect{{0, skipped}}},
		{result.Harm{Kind: result.HarmSkipped}, true, nil},
		{result.Harm{Kind: result.HarmDiscarded}, false, []effect{{0, erased}, {1, erased}}},
	} {
		c.harm.Count = 1
		require.Equal(t, c.want, measured(t, failure{lagging: c.lagging}, result.Result{Harms: []result.Harm{c.harm}}).sorted(), "%+v", c)
	}
}

func down(from, to int64, edit func(*result.Incident)) result.Incident {
	in := result.Incident{Side: result.WriteSide, Kind: result.Down, From: result.Int(from), To: result.Int(to), Partitions: []string{"k0-live0-0"}}
	if edit != nil {
		edit(&in)
	}
	return in
}

func failing(in *result.Incident) { in.Failed, in.Messages = 1, 10 }
func reading(in *result.Incident) { in.Side = result.ReadSide }

func TestOutcomeHasTheLengthOfFailedSendsThatAreTooFewForAnOutage(t *testing.T) {
	for _, c := range []struct{ to, failed, want int64 }{{80, 1, 70}, {120, 1, 90}, {80, 0, 0}} {
		few := func(in *result.Incident) { in.Kind, in.Failed, in.Messages = "", c.failed, 11 }
		p := read(t, importer.Options{}, kraft)
		o := p.measure(&failure{}, &result.Result{Incidents: []result.Incident{down(10, c.to, few), down(20, 21, few)}}, 100)
		o.merge(outcome{})
		require.Equal(t, result.Int(c.want), o.failing)
		require.Empty(t, o.effects)
	}
}

func TestOutcomeIncludesTheIdleTimeOnlyIfProducersNoticeNoOutage(t *testing.T) {
	r := &result.Result{Incidents: []result.Incident{down(20, 30, func(in *result.Incident) { in.Idle = result.Int(5) })}}
	for acks, want := range map[string]int64{"0": 15, "all": 10} {
		o := read(t, importer.Options{}, kraft, "producer.properties\nacks="+acks).measure(&failure{}, r, 100)
		require.Equal(t, result.Int(want), o.worst(writes), acks)
	}
}

func TestOutcomeCountsTheSeedsOfAProblem(t *testing.T) {
	e := effect{0, lost}
	require.Equal(t, 2, (&outcome{bySeed: map[uint64][]effect{1: {e}, 2: nil, 3: {e}}}).countSeeds(e))
}

func TestOutcomeOfIncidents(t *testing.T) {
	const never, none = -1, 0
	type incidents = []result.Incident
	slow := func(failed, messages int64) func(*result.Incident) {
		return func(in *result.Incident) { in.Kind, in.Failed, in.Messages = "", failed, messages }
	}
	failingReads := func(in *result.Incident) { failing(in); reading(in) }
	joiner := func(in *result.Incident) { reading(in); in.Subscriber = "k0-live0" + joining }
	for name, c := range map[string]struct {
		failure      failure
		incidents    incidents
		symptom      symptom
		seconds      int64
		intermittent bool
	}{
		"writes":                     {failure{}, incidents{down(10, 30, nil)}, writes, 20, false},
		"a new group":                {failure{}, incidents{down(10, 30, joiner)}, joins, 20, false},
		"a new group while rolling":  {failure{id: rollingID}, incidents{down(10, 30, joiner)}, joins, none, false},
		"another timing":             {failure{timing: quickRepair}, incidents{down(10, 30, nil)}, writes, none, false},
		"no live stream":             {failure{}, incidents{down(10, 30, func(in *result.Incident) { in.Partitions[0] = "k0-peak0" })}, writes, none, false},
		"only slow":                  {failure{}, incidents{down(10, 30, slow(0, 0))}, writes, none, false},
		"few sends fail":             {failure{}, incidents{down(10, 30, slow(1, 11))}, writes, none, false},
		"a tenth fail":               {failure{}, incidents{down(10, 30, slow(1, 10))}, writes, 20, true},
		"the recovery":               {failure{}, incidents{down(95, 99, nil)}, writes, none, false},
		"past the last restart":      {failure{id: rollingID}, incidents{down(80, 110, nil)}, writes, 30, false},
		"a late restart":             {failure{planned: true}, incidents{down(95, 120, nil)}, writes, 25, false},
		"until the repair":           {failure{}, incidents{down(10, 100, nil)}, writes, never, false},
		"open":                       {failure{}, incidents{down(10, 30, func(in *result.Incident) { in.Open = true })}, writes, never, false},
		"nearly until the repair":    {failure{}, incidents{down(10, 95, nil)}, writes, 85, false},
		"failing nearly until then":  {failure{}, incidents{down(10, 95, failing)}, writes, never, false},
		"two stalls":                 {failure{}, incidents{down(10, 12, nil), down(40, 43, nil)}, writes, 3, false},
		"sends fail twice":           {failure{}, incidents{down(10, 12, failing), down(40, 43, failing)}, writes, 33, true},
		"and within a second":        {failure{}, incidents{down(10, 11, failing), down(11, 43, failing)}, writes, 33, false},
		"reads fail twice":           {failure{}, incidents{down(10, 12, failingReads), down(40, 43, failingReads)}, reads, 3, false},
		"sends fail at two restarts": {failure{planned: true}, incidents{down(10, 12, failing), down(40, 43, failing)}, writes, 3, false},
	} {
		x, want := measured(t, c.failure, result.Result{Incidents: c.incidents}).effects[effect{0, c.symptom}], result.Int(c.seconds)
		if c.seconds == never {
			want = result.Never
		}
		require.Equal(t, []any{want, c.intermittent}, []any{x.size, x.intermittent}, name)
	}
}

func TestOutcomeIsPartialIfAnotherBrokerGroupWorks(t *testing.T) {
	in := down(10, 30, nil)
	for _, partial := range []bool{true, false} {
		require.Equal(t, partial, measured(t, failure{}, result.Result{Incidents: []result.Incident{in}}).effects[effect{0, writes}].partial)
		in.Partitions = append(in.Partitions, "k0-live0-1")
	}
}

func TestOutcomeHasTheKnownReasonsBeforeTheRepair(t *testing.T) {
	reason := func(name string, from, to int64) result.Reason {
		return result.Reason{Blocker: name, From: result.Int(from), To: result.Int(to)}
	}
	in := &result.Incident{Reasons: []result.Reason{reason("cut", 90, 900), reason("long", 0, 50), reason("late", 99, 900),
		reason(string(blocker.Unknown), 0, 90)}}
	require.Equal(t, []result.Reason{reason("long", 0, 50), reason("cut", 90, 100)}, reasonsBefore(in, result.Int(100)))
}

func TestOutcomeIsIntolerableBeyondItsLimit(t *testing.T) {
	for _, c := range []struct {
		failure failure
		symptom symptom
		limit   result.Number
	}{{failure{}, writes, longOutage}, {failure{planned: true}, writes, result.Int(10)}, {failure{lossOnly: true}, lost, 0}} {
		require.False(t, c.failure.intolerable(c.symptom, impact{size: c.limit}))
		require.True(t, c.failure.intolerable(c.symptom, impact{size: c.limit + 1}))
	}
	require.False(t, (&failure{inherent: true}).intolerable(lost, impact{size: 1}))
	require.False(t, (&failure{lossOnly: true}).intolerable(writes, impact{size: result.Never}))
}

func TestOutcomeHasDowntimeUntilTheRepairOnEachSideThatWaitedForIt(t *testing.T) {
	for name, c := range map[string]struct {
		writesUntil, readsUntil int64
		want                    result.Downtime
	}{
		"both recover":              {30, 35, result.Downtime{Writes: result.Int(20), Reads: result.Int(25)}},
		"only reads wait":           {30, 100, result.Downtime{Writes: result.Int(20), Reads: result.Never}},
		"only writes wait":          {100, 94, result.Downtime{Writes: result.Never, Reads: result.Int(84)}},
		"reads pause about as long": {100, 95, result.Downtime{Writes: result.Never, Reads: result.Never}},
	} {
		written, read := result.Int(c.writesUntil-10), result.Int(c.readsUntil-10)
		o := measured(t, failure{}, result.Result{
			Incidents: []result.Incident{down(10, c.writesUntil, nil), down(10, c.readsUntil, reading)},
			Metrics:   result.Metrics{"write_downtime": written, "write_outage": written, "read_downtime": read, "read_outage": read},
		})
		require.Equal(t, c.want, o.downtime, name)
		require.Equal(t, larger(c.want.Writes, c.want.Reads), o.longest, name)
	}
}

func TestOutcomeHasTheMetricsOfSeveralOutages(t *testing.T) {
	o := measured(t, failure{}, result.Result{
		Incidents: []result.Incident{down(10, 20, nil), down(40, 55, nil)},
		Metrics:   result.Metrics{"write_downtime": result.Int(25), "write_outage": result.Int(15)},
	})
	require.Equal(t, result.Int(25), o.downtime.Writes)
	require.Equal(t, result.Int(15), o.longest)
}

func TestVerdictOfAGateBlamesFailedWritesOnlyIfTheDowntimePasses(t *testing.T) {
	g := &Gate{Outage: result.Int(30)}
	for seconds, want := range map[int64]string{30: "some writes fail for", 31: "down for 31"} {
		e := &auditrecord.Event{Writes: result.Int(40), LongestOutage: result.Int(seconds)}
		require.Contains(t, g.excessOutage(e).En, want)
	}
}
