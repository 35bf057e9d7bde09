package checker

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/mqsim/mqsim/internal/checker/autopsy"
	"github.com/mqsim/mqsim/models"
	"github.com/mqsim/mqsim/models/workload"
	"github.com/mqsim/mqsim/result"
	"github.com/mqsim/mqsim/sim"
)

func TestOnlyADefectThatWasAtWorkPrecedesTheLossOfAllReplicas(t *testing.T) {
	seen := []string{models.EveryCopy, "defect"}
	for _, c := range []struct {
		line models.Promise
		want string
	}{
		{models.Promise{Class: models.Known, Needs: []string{"defect"}}, "own"},
		{models.Promise{Class: models.Known}, models.Circumstance("loss of all replicas")},
		{models.Promise{Class: models.Allowed, Needs: []string{"defect"}}, models.Circumstance("loss of all replicas")},
	} {
		c.line.Cause, c.line.By = autopsy.DiskLost, "own"
		require.Equal(t, c.want, Promised([]models.Promise{c.line}, autopsy.DiskLost, 0, seen).By)
	}
}

func TestLossWithoutALineOrWithAViolatedOneIsNotPromised(t *testing.T) {
	violated := models.Promise{Cause: autopsy.Retention, Class: models.Violation}
	require.Nil(t, Promised(nil, autopsy.Retention, 0, nil))
	require.Nil(t, Promised([]models.Promise{violated}, autopsy.Retention, 0, nil))
	require.Nil(t, afterOtherGroup(&violated))
}

func TestEachProducerHasItsOwnGuarantees(t *testing.T) {
	table := func(by string) []models.Promise { return []models.Promise{{Cause: "x", By: by}} }
	in := &Input{Promises: table("all"), PromisesOf: func(int) []models.Promise { return table("own") }}
	require.Equal(t, []string{"own", "all"}, []string{in.promiseOn(0, "x", 0, nil).By, in.promiseOn(-1, "x", 0, nil).By})

	r := judgeAll(&tell(t, "window 0s 4s 5s\npromise duplicate violation idempotence producer=1\n"+
		"send p1-0 due=1s acked=+1ms part=0\nrecv p1-0 at=+4ms part=0\nrecv p1-0 at=+9ms part=0").in)
	require.Equal(t, result.Violation, r.Anomalies[0].Class)
}

func TestSkippedMessageKeepsItsOwnLineIfThatSaysMoreThanItsLoss(t *testing.T) {
	plain := &models.Promise{}
	require.Equal(t, []bool{true, true, true, false}, []bool{
		outranksLoss(plain, autopsy.Retention), outranksLoss(plain, autopsy.Compaction),
		outranksLoss(&models.Promise{Needs: []string{models.Unsubscribed}}, autopsy.DiskLost), outranksLoss(plain, autopsy.DiskLost),
	})
}

func TestLossesAreGroupedByClassAndNameTheirQuirk(t *testing.T) {
	f := newFacts(&tell(t, "window 0s 4s 5s").in)
	f.Quirks, f.QuirkByIssue = []string{"needed"}, map[string]string{"#1": "by-issue"}
	var list []result.Loss
	for _, p := range []models.Promise{
		{Class: models.Known, By: "#1"}, {Class: models.Allowed, By: "#1"}, {Class: models.Allowed, By: "acks", Needs: []string{"needed", "other"}},
	} {
		list = f.add(list, "x", &p, sim.NewMsgID(0, 0), false)
	}
	require.Len(t, list, 3)
	require.Equal(t, []string{"by-issue", "", "needed"}, []string{list[0].Quirk, list[1].Quirk, list[2].Quirk})
}

// judged is the result of a story in which a message was acknowledged.
func judged(t *testing.T, lines ...string) result.Result {
	return judgeAll(&tell(t, "window 0s 10s 12s\nsend p0-0 due=1s acked=+5ms part=0\n"+strings.Join(lines, "\n")).in)
}

// anomaliesOf gives each anomaly with its class and the line that decides it.
func anomaliesOf(r result.Result) (out []string) {
	for _, a := range r.Anomalies {
		out = append(out, strings.TrimSpace(fmt.Sprint(a.Cause, " ", a.Class, " ", a.By)))
	}
	return out
}

func TestPhantomHasNoProducerWhoseGuaranteesCouldAllowIt(t *testing.T) {
	r := judged(t, "promise phantom allowed own producer=0", "recv p0-0 at=+8ms part=0", "recv p0-7 at=2s part=0")
	require.Equal(t, []string{"phantom violation"}, anomaliesOf(r))
}

func TestLossOfAMessageExplainsThatAGroupSkippedItButNotADuplicate(t *testing.T) {
	r := judged(t, "consumer consumer-0 t0 g", "consumer consumer-1 t0 h",
		"promise skipped allowed auto-commit", "promise unsynced-page-cache allowed ASYNC_FLUSH",
		"recv p0-0 at=+8ms part=0 offset=0", "recv p0-0 at=+9ms part=0 offset=0", "vanished p0-0 unsynced-page-cache")
	require.Equal(t, []string{"duplicate allowed " + models.Circumstance("at-least-once delivery"), "skipped allowed ASYNC_FLUSH"}, anomaliesOf(r))
}

func TestGroupWithoutConsumersIsExcusedUnlessALineAllowsTheSkip(t *testing.T) {
	for _, c := range []struct{ class, by string }{{"allowed", "line"}, {"violation", models.Circumstance("no consumer left")}} {
		r := judged(t, "consumer consumer-0 t0 g gone", "promise skipped "+c.class+" line", "audit p0-0 part=0 offset=0")
		require.Equal(t, []string{"skipped allowed " + c.by}, anomaliesOf(r))
	}
}

func TestMessageThatTwoGroupsMissIsOneViolationButAllowedForBoth(t *testing.T) {
	for _, c := range []struct {
		class string
		want  []result.Class
	}{{"allowed", []result.Class{result.Allowed, result.Allowed}}, {"violation", []result.Class{result.Violation, ""}}} {
		r := judged(t, "consumer consumer-0 t0 g", "consumer consumer-1 t0 h", "promise skipped "+c.class+" line", "audit p0-0 part=0 offset=0")
		var classes []result.Class
		for _, harm := range r.Harms {
			classes = append(classes, harm.Class)
		}
		require.ElementsMatch(t, c.want, classes)
	}
}

func TestMessageWaitsOnlyForTheGroupWhoseQueueStillHasIt(t *testing.T) {
	r := judged(t, "stream t0 1", "stream t1 1", "producer producer-0 t0 to=t1", "consumer consumer-0 t0 g", "consumer consumer-1 t1 h", "audit p0-0 part=0")
	g, h := r.Ledger.Reads[0], r.Ledger.Reads[1]
	require.Equal(t, [][2]int64{{1, 0}, {0, 1}}, [][2]int64{{g.Waiting, g.Skipped}, {h.Waiting, h.Skipped}})
}

func TestProgressIsRequiredUnlessAFaultLastsOrALineAllowsTheState(t *testing.T) {
	stuckLine := []models.Promise{{Cause: stuck, By: "ignore"}}
	for name, c := range map[string]struct {
		in     Input
		excuse string
		failed bool
	}{
		"it has converged":  {Input{Promises: stuckLine}, "", false},
		"it is stuck":       {Input{Stuck: result.Text{En: "why"}}, "", true},
		"a line allows it":  {Input{Stuck: result.Text{En: "why"}, Promises: stuckLine}, "ignore", false},
		"a fault lasts":     {Input{Stuck: result.Text{En: "why"}, NeedsRepair: true}, "a fault that lasts", false},
		"only clients wait": {Input{NeedsRepair: true}, "a fault that lasts", false},
	} {
		require.Equal(t, c.excuse, cmp.Or(c.in.excuseWaiting(), &models.Promise{}).By, name)
		require.Equal(t, c.failed, c.in.failedToRecover(), name)
	}
}

func TestAClusterThatFailsToRecoverIsAViolationOrADrawnRunsFinding(t *testing.T) {
	for random, violations := range map[bool]int64{false: 1, true: 0} {
		j := Judge(&Input{History: workload.NewHistory(nil, nil, nil, nil, nil), Duration: sim.Second, Stuck: result.Text{En: "why"}, Random: random})
		require.Equal(t, result.Int(violations), j.Metrics()["violations"])
		require.Equal(t, random, len(j.invalid) == 1)
	}
}

func TestInterruptedRunHasNoFinalReadThatCouldMissAMessage(t *testing.T) {
	in := &tell(t, "window 0s 10s 12s\nsend p0-0 due=1s acked=+5ms part=0\nrecv p0-0 at=+8ms part=0 offset=0").in

	harms := judgeAll(in).Harms
	require.Len(t, harms, 1)
	require.Equal(t, result.HarmDiscarded, harms[0].Kind, "a final read that finds nothing")

	in.Interrupted = true
	require.Empty(t, judgeAll(in).Harms)
}
