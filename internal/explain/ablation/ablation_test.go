package ablation

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/base/i18n"
	"github.com/mqsim/mqsim/models/blocker"
	"github.com/mqsim/mqsim/result"
)

func down(side result.Side, from, to int64, kind blocker.Kind) result.Incident {
	in := result.Incident{Side: side, Kind: result.Down, From: result.Int(from), To: result.Int(to), LongestWait: result.Int(to - from)}
	in.Reasons = []result.Reason{{Blocker: string(kind), From: in.From, To: in.To, Text: i18n.Raw(string(kind)), Setting: "broker.timeout", Value: "9000"}}
	return in
}

func runWith(incidents ...result.Incident) *result.Result {
	return &result.Result{Incidents: incidents, Faults: make([]result.Fault, 1), Ended: result.Int(100), EventsTotal: 1000}
}

func fault(action string, rerun *result.Result) Factor {
	return Factor{Condition: result.Condition{Kind: result.ConditionFault, Name: action}, Action: action, Without: func() *result.Result { return rerun }}
}

func noTimers(_, _ string) []Rerun { return nil }

func TestNeeds(t *testing.T) {
	const read, write = result.ReadSide, result.WriteSide
	rejects := runWith()
	rejects.Harms = []result.Harm{{Kind: result.HarmFailed, Count: 500}}
	for name, c := range map[string]struct {
		rerun *result.Result
		want  []result.Number // Remains of each condition
	}{
		"gone":             {runWith(), []result.Number{0}},
		"far shorter":      {runWith(down(read, 10, 15, blocker.Election)), []result.Number{result.Int(5)}},
		"a little shorter": {runWith(down(read, 10, 30, blocker.Election)), nil},
		"later":            {runWith(down(read, 50, 80, blocker.Election)), nil},
		"nothing to read":  {runWith(down(write, 10, 40, blocker.Election)), nil},
		"sends fail":       {rejects, nil},
		"invalid":          {nil, nil},
	} {
		r := runWith(down(read, 10, 40, blocker.Election))
		Check(Subject{Result: r, Factors: []Factor{fault("kill", c.rerun)}, Vary: noTimers})
		var got []result.Number
		for _, need := range r.Incidents[0].Needs {
			got = append(got, need.Remains)
		}
		require.Equal(t, c.want, got, name)
	}
}

func TestLossThatTurnsIntoSkippedMessagesIsNotGone(t *testing.T) {
	r, skips := runWith(), runWith()
	r.Harms, skips.Harms = []result.Harm{{Kind: result.HarmLost, Count: 50}}, []result.Harm{{Kind: result.HarmSkipped, Count: 50}}
	needed := fault("wipe", runWith())
	Check(Subject{Result: r, Factors: []Factor{fault("kill", skips), needed}, Vary: noTimers})
	require.Equal(t, []result.Condition{needed.Condition}, r.Harms[0].Needs)
}

func TestBystanderLosesTheBlame(t *testing.T) {
	for action, want := range map[string]blocker.Kind{"delay": blocker.Rebalance, "kill": blocker.SlowNetwork} {
		r := runWith(down(result.ReadSide, 10, 40, blocker.SlowNetwork))
		factors := []Factor{fault(action, runWith(down(result.ReadSide, 10, 40, blocker.Rebalance))), fault("pause", nil)}
		Check(Subject{Result: r, Factors: factors, Vary: noTimers, VetoOnly: true})
		require.Equal(t, string(want), r.Incidents[0].Reasons[0].Blocker, action)
	}
}

func TestTimerIsIncidentalOnlyIfNoValueMatters(t *testing.T) {
	until := func(to int64) Rerun {
		return func() *result.Result { return runWith(down(result.WriteSide, 10, to, blocker.Undetected)) }
	}
	for ends, want := range map[[2]int64]bool{{40, 40}: true, {40, 60}: false, {20, 40}: false} {
		r := until(40)()
		Check(Subject{Result: r, Vary: func(_, _ string) []Rerun { return []Rerun{until(ends[0]), until(ends[1])} }})
		require.Equal(t, want, r.Incidents[0].Reasons[0].Incidental, ends)
	}
}

func TestRerunsStayWithinTheBudget(t *testing.T) {
	r, rerun := runWith(down(result.WriteSide, 10, 40, blocker.Election)), runWith()
	r.EventsTotal, rerun.EventsTotal = budget/2, budget/2
	Check(Subject{Result: r, Factors: []Factor{fault("kill", rerun), fault("stop", rerun), fault("pause", rerun)}, Vary: noTimers})
	require.Len(t, r.Incidents[0].Needs, 2)
}

func TestSecondSeedHasToAgree(t *testing.T) {
	for to, want := range map[int64]int{12: 1, 38: 0} {
		r, x := runWith(down(result.ReadSide, 10, 40, blocker.Election)), fault("partition", runWith())
		x.Reseeded = func() *result.Result { return runWith(down(result.ReadSide, 10, to, blocker.Election)) }
		Check(Subject{Result: r, Factors: []Factor{x}, Vary: noTimers})
		require.Len(t, r.Incidents[0].Needs, want, to)
	}
}

func TestVetoOnlySkipsRerunsThatCannotRefuteOrShowJointFaults(t *testing.T) {
	setting := Factor{Condition: result.Condition{Kind: result.ConditionSetting, Name: "acks"}}
	for name, c := range map[string]struct {
		vetoOnly   bool
		factors    []Factor
		ran, needs []string
	}{
		"all reruns": {false, []Factor{fault("kill", nil), setting}, []string{"kill", "acks"}, []string{"kill", "acks"}},
		"one fault":  {true, []Factor{fault("delay", nil), setting}, []string{"delay"}, nil},
		"two faults": {true, []Factor{fault("kill", nil), fault("delay", nil), setting}, []string{"delay", "kill"}, []string{"kill", "delay"}},
	} {
		var ran, needs []string
		for i, x := range c.factors {
			c.factors[i].Without = func() *result.Result {
				ran = append(ran, x.Name)
				return runWith()
			}
		}

		r := runWith(down(result.ReadSide, 10, 40, blocker.SlowNetwork))
		Check(Subject{Result: r, Factors: c.factors, Vary: noTimers, VetoOnly: c.vetoOnly})
		for _, condition := range r.Incidents[0].Needs {
			needs = append(needs, condition.Name)
		}
		require.Equal(t, c.ran, ran, name)
		require.ElementsMatch(t, c.needs, needs, name)
	}
}

func TestOrigins(t *testing.T) {
	lag := func() *result.Result { return runWith(down(result.ReadSide, 10, 40, blocker.SlowConsumer)) }
	for name, c := range map[string]struct {
		proposed string
		factors  []Factor
		want     string
	}{
		"the only fault is needed": {"", []Factor{fault("crash", runWith())}, "crash"},
		"it makes no difference":   {"crash", []Factor{fault("crash", lag())}, ""},
		"one of two is needed":     {"", []Factor{fault("pause", lag()), fault("crash", runWith())}, "crash"},
		"it takes both":            {"", []Factor{fault("pause", runWith()), fault("crash", runWith())}, "pause crash"},
		"the rerun is invalid":     {"", []Factor{fault("crash", nil)}, ""},
	} {
		r := lag()
		r.Incidents[0].Reasons[0].Fault = c.proposed
		Check(Subject{Result: r, Factors: c.factors, Vary: noTimers, VetoOnly: true})
		why := r.Incidents[0].Reasons[0]
		require.Equal(t, c.want, strings.TrimSpace(why.Fault+" "+why.OtherFaults), name)
	}
}

func TestALossGetsNoFaultFromReruns(t *testing.T) {
	for kind, want := range map[result.HarmKind]string{result.HarmSkipped: "", result.HarmLost: "", result.HarmDuplicate: "deploy"} {
		r := runWith()
		r.Harms = []result.Harm{{Kind: kind, Count: 50, Reasons: []result.Reason{{Blocker: string(blocker.NotGuaranteed), Count: 50}}}}
		Check(Subject{Result: r, Factors: []Factor{fault("deploy", runWith())}, Vary: noTimers, VetoOnly: true})
		require.Equal(t, want, r.Harms[0].Reasons[0].Fault, kind)
	}
}

func TestASettingIsNamedOnlyIfASaferValueLosesLess(t *testing.T) {
	missing := func(kind result.HarmKind, at, count int64) *result.Result {
		r := runWith()
		why := result.Reason{Setting: "producer.acks", Value: "1", From: result.Int(at), To: result.Int(at + 5), Count: count}
		r.Harms = []result.Harm{{Kind: kind, Count: count, Reasons: []result.Reason{why}}}
		return r
	}
	for name, c := range map[string]struct {
		rerun *result.Result
		named bool
	}{
		"nothing is lost":          {runWith(), true},
		"half is lost":             {missing(result.HarmLost, 10, 50), true},
		"another failure loses":    {missing(result.HarmLost, 60, 100), true},
		"the sends fail instead":   {missing(result.HarmFailed, 10, 100), true},
		"there is no safer value":  {nil, true},
		"about as many are lost":   {missing(result.HarmLost, 10, 95), false},
		"more are lost":            {missing(result.HarmLost, 10, 150), false},
		"they are skipped instead": {missing(result.HarmSkipped, 10, 100), false},
	} {
		r := missing(result.HarmLost, 10, 100)
		Check(Subject{Result: r, Vary: noTimers, VetoOnly: true, Correct: func(_, _ string) *result.Result { return c.rerun }})
		require.Equal(t, c.named, !r.Harms[0].Reasons[0].Incidental, name)
	}
}
